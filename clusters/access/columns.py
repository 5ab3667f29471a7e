"""Stores the hidden columns and the chosen view of each user's lists. They apply in all browsers."""

from collections.abc import Collection

from django.contrib.auth.models import User

from clusters.models import HiddenColumns


def hidden_columns(user: User, kind: str) -> frozenset[str]:
    """Return the names of the columns that the user has hidden in lists of that kind."""
    stored = HiddenColumns.objects.filter(user=user, kind=kind).values_list("names", flat=True).first()
    return frozenset(stored or ())


def hide_columns(user: User, kind: str, names: Collection[str]) -> None:
    """Store the names of the hidden columns in place of the former ones."""
    HiddenColumns.objects.update_or_create(user=user, kind=kind, defaults={"names": list(names)})


def chosen_view(user: User, kind: str) -> str:
    """Return how the user wants to see objects of that kind, or ""."""
    return HiddenColumns.objects.filter(user=user, kind=kind).values_list("view", flat=True).first() or ""


def choose_view(user: User, kind: str, view: str) -> None:
    """Store how the user wants to see objects of that kind."""
    HiddenColumns.objects.update_or_create(user=user, kind=kind, defaults={"view": view})
