"""Asks whether people have confirmed that it is them. The tag `confirm_identity` shows the fields."""

from collections.abc import Callable

from django.http import HttpRequest
from django.utils.translation import gettext as _

from clusters.domain.values.registries import ListRegistry

IDENTITY_CHECKS: ListRegistry[Callable[[HttpRequest], str]] = ListRegistry()
"""Functions that check what the person has entered, and return what is wrong, or "". All must accept it."""


def password_error(request: HttpRequest) -> str:
    """Check the password, the code or the other confirmation of the request, and return what is wrong, or "".

    Without any check, every confirmation is refused.
    """
    if not IDENTITY_CHECKS:
        return _("Confirm that it is you first.")
    return next((error for check in IDENTITY_CHECKS if (error := check(request))), "")
