"""Stores the hidden columns and the chosen view of each user's lists. They apply in all browsers."""

from collections.abc import Collection

from django.contrib.auth.models import User

from clusters.models import HiddenColumns


def chosen_columns(user: User, kind: str) -> tuple[Collection[str], Collection[str]]:
    """Return the names of the columns that the user has hidden, and switched on, in lists of that kind."""
    return HiddenColumns.objects.filter(user=user, kind=kind).values_list("names", "shown").first() or ((), ())


def choose_columns(user: User, kind: str, hidden: Collection[str], shown: Collection[str]) -> None:
    """Store the names in place of the former ones."""
    HiddenColumns.objects.update_or_create(user=user, kind=kind, defaults={"names": list(hidden), "shown": list(shown)})


def chosen_view(user: User, kind: str) -> str:
    """Return how the user wants to see objects of that kind, or ""."""
    return HiddenColumns.objects.filter(user=user, kind=kind).values_list("view", flat=True).first() or ""


def choose_view(user: User, kind: str, view: str) -> None:
    """Store how the user wants to see objects of that kind."""
    HiddenColumns.objects.update_or_create(user=user, kind=kind, defaults={"view": view})
