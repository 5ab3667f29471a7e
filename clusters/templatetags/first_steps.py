"""Lets the help pages bring the first steps back."""

from django import template
from django.contrib.auth.models import User

from clusters.access import permissions, selectors
from clusters.access.first_steps import stored_steps
from clusters.presenters.pages.first_steps import demo_of

register = template.Library()


@register.filter
def has_dismissed_steps(user: User) -> bool:
    """Return whether the start page would have first steps, if the user had not dismissed them."""
    return stored_steps(user).dismissed and demo_of(list(selectors.clusters(permissions.audience(user)))) is not None
