"""Stores which first steps each user has tried, and whether the user has dismissed them."""

from django.contrib.auth.models import User

from clusters.models import FirstSteps


def stored_steps(user: User) -> FirstSteps:
    """Return the user's row, or an unsaved one."""
    return FirstSteps.objects.filter(user=user.pk).first() or FirstSteps()


def record_tried(user: User, name: str) -> None:
    FirstSteps.objects.update_or_create(
        user=user, defaults={"tried_steps": sorted({*stored_steps(user).tried_steps, name})}
    )


def set_dismissed(user: User, dismissed: bool) -> None:
    FirstSteps.objects.update_or_create(user=user, defaults={"dismissed": dismissed})
