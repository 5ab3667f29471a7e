"""The step of a sign-in between the password and the session. Meanwhile the browser is not signed in.

`allauth_internals` is imported lazily, because another version of allauth may lack what it imports.
"""

import logging
from functools import cache

from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse

from clusters.access import signin
from clusters.domain.versions.libraries import difference_of
lazy from clustermgr.accounts.services.factors import allauth_internals

log = logging.getLogger(__name__)


@cache
def allauth_difference() -> str:
    """Return why this step does not work with the installed allauth, or ""."""
    difference = difference_of(_check)
    if difference:
        log.error("Sign-ins that need a second factor are refused, because django-allauth has changed: %s", difference)
    return difference


def _check() -> None:
    allauth_internals.check()


def begin(request: HttpRequest, user: User, next_url: str) -> HttpResponse:
    """Sign in, or return the redirect to the second factor. Call this only without `allauth_difference`."""
    return allauth_internals.begin(request, user, next_url)


def pending(request: HttpRequest) -> allauth_internals.FactorStage | None:
    """Return the sign-in that waits for its factor. None if it is too old, or the account was closed meanwhile."""
    if allauth_difference():
        return None
    stage = allauth_internals.waiting(request)
    return stage if stage and stage.user and signin.may_sign_in(stage.user, signin.method_of(request)) else None
