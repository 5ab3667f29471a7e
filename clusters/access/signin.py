"""Asks for the password again before a destructive action, if the user entered it too long ago.

The time is stored in the session. Wrong passwords are counted as at the sign-in, but for this session only, so that
somebody who guesses the password elsewhere does not block a signed-in user.
"""

from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Any

from django.conf import settings
from django.contrib.auth import authenticate
from django.contrib.auth.models import AbstractBaseUser, User
from django.http import HttpRequest
from django.utils import timezone

from clusters.access import failed_logins, programs, throttle
from clusters.access.throttle import Attempt, MustWait
from clusters.audit.recording import record
from clusters.domain import pauses
from clusters.domain.actions.definition import Action
from clusters.domain.audit_events import AuditEvent
from clusters.models import CompanyAccount

PROVED_AT = "proved_at"  # seconds of the epoch
SEEN_AT = "seen_at"  # the same, of the last request that was recorded
WAY = "way"  # a SignInWay
FACTOR = "factor"  # what gave the second factor: "code", "passkey" or the way itself; "" if there was none


class SignInWay(StrEnum):
    """How a person was identified. The values are stored in sessions."""

    PASSWORD = "password"
    PASSKEY = "passkey"
    DIRECTORY = "directory"
    OPENID = "openid"
    PROXY = "proxy"


LOCAL_WAYS = frozenset({SignInWay.PASSWORD, SignInWay.PASSKEY})


class DirectoryUnavailable(Exception):
    """Raised by an authentication backend that cannot tell whether a password is right."""


class WrongPassword(Exception):
    """This is not the password of the signed-in user."""


def way_of(request: HttpRequest) -> SignInWay:
    """Return how the user signed in. Sessions without a way began with a password."""
    return SignInWay(request.session.get(WAY, SignInWay.PASSWORD))


def may_sign_in(user: User, way: SignInWay) -> bool:
    """Whether the account is open to this way. Company accounts never sign in without their source."""
    if not user.is_active or programs.is_program(user):
        return False
    account = CompanyAccount.objects.filter(user=user).first()
    if account is None:
        return way in LOCAL_WAYS
    return account.removed_at is None and account.source.partition("-")[0] == way


def remember_confirmation(request: HttpRequest) -> None:
    """Store and record that the signed-in user has just confirmed that it is them."""
    request.session[PROVED_AT] = int(timezone.now().timestamp())
    record(AuditEvent.IDENTITY_CONFIRMED, request.user)


def remember_password_entry(sender: object, request: HttpRequest, user: AbstractBaseUser, **also: Any) -> None:
    """Receiver of `user_logged_in`: store in the session when the password was entered."""
    request.session[PROVED_AT] = int(timezone.now().timestamp())


def needs_password(request: HttpRequest, action: Action) -> bool:
    """Whether the action is destructive and the password was entered too long ago."""
    return action.wants_name and is_password_entry_old(request)


def is_password_entry_old(request: HttpRequest) -> bool:
    """Whether the password was entered too long ago for a destructive action."""
    # A session without this time needs the password, too.
    proved_at = datetime.fromtimestamp(request.session.get(PROVED_AT, 0), UTC)
    return pauses.is_over(timedelta(minutes=settings.PROOF_MINUTES), proved_at, timezone.now())


def check_password(request: HttpRequest, password: str) -> None:
    """Check the password of the signed-in user and remember the time. Raises WrongPassword, MustWait."""
    assert isinstance(request.user, AbstractBaseUser)
    attempt = Attempt(request.user.get_username(), address_of(request), f"session {request.session.session_key}")
    try:
        throttle.count_attempt(attempt, timezone.now())
    except MustWait:
        failed_logins.record(attempt, timezone.now())
        raise
    # Through Django's authentication backends, so that this also works with another sign-in service.
    if authenticate(request, username=request.user.get_username(), password=password) != request.user:
        failed_logins.record(attempt, timezone.now())
        raise WrongPassword
    throttle.forget_failures(attempt)
    remember_confirmation(request)


def address_of(request: HttpRequest) -> str:
    """Return the address of the browser. In X-Forwarded-For, only the entries of our own proxies can be trusted."""
    forwarded = [part.strip() for part in request.headers.get("X-Forwarded-For", "").split(",") if part.strip()]
    if settings.PROXIES and forwarded:
        return forwarded[-settings.PROXIES :][0]
    return str(request.META.get("REMOTE_ADDR", ""))
