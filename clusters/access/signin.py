"""What a session knows about its sign-in: the way, the second factor, and when the user last proved who they are.

A destructive action needs a confirmation if that was too long ago.
"""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Any

from django.conf import settings
from django.contrib.auth.models import AbstractBaseUser, User
from django.http import HttpRequest
from django.utils import timezone

from clusters.access import programs
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.times import pauses
from clusters.domain.values.registries import ListRegistry
from clusters.models import CompanyAccount

PROVED_AT = "proved_at"  # seconds of the epoch
SEEN_AT = "seen_at"  # the same, of the last request that was recorded
METHOD = "way"  # a SignInMethod
FACTOR = "factor"  # what gave the second factor: "code", "passkey" or the way itself; "" if there was none
REPLACED = "replaced"  # marks a session that has a successor with a new key, and ends in some seconds

PROVIDER_NAMES: ListRegistry[Callable[[str], str]] = ListRegistry()
"""Functions that return the name of the OpenID provider for the source of a company account, or ""."""

ALARMS: ListRegistry[Callable[[str, Callable[[], tuple[str, str]], str, datetime], object]] = ListRegistry()
"""Functions that report a sign-in to everybody. They get the event, a function for subject and text, and a page."""


class SignInMethod(StrEnum):
    """How a person was identified. The values are stored in sessions."""

    PASSWORD = "password"  # noqa: S105 (the name of a way)
    PASSKEY = "passkey"
    DIRECTORY = "directory"
    OPENID = "openid"
    PROXY = "proxy"


LOCAL_WAYS = frozenset({SignInMethod.PASSWORD, SignInMethod.PASSKEY})


def method_of(request: HttpRequest) -> SignInMethod:
    """Return how the user signed in. Sessions without a way began with a password."""
    return SignInMethod(request.session.get(METHOD, SignInMethod.PASSWORD))


def may_sign_in(user: User, method: SignInMethod) -> bool:
    """Whether the account is open to this way. Company accounts never sign in without their source."""
    if not user.is_active or programs.is_program(user):
        return False
    account = CompanyAccount.objects.filter(user=user).first()
    if account is None:
        return method in LOCAL_WAYS
    return account.removed_at is None and account.source.partition("-")[0] == method


def remember_confirmation(request: HttpRequest, factor: str = "") -> None:
    """Store and record that the signed-in user has just confirmed that it is them, perhaps with a second factor."""
    request.session[PROVED_AT] = int(timezone.now().timestamp())
    details = {"second_factor": factor} if factor else {}
    record(AuditEvent.IDENTITY_CONFIRMED, request.user, "", None, **details)


def remember_password_entry(sender: object, request: HttpRequest, user: AbstractBaseUser, **also: Any) -> None:
    """Receiver of `user_logged_in`: store in the session when the password was entered."""
    request.session[PROVED_AT] = int(timezone.now().timestamp())


def is_password_entry_old(request: HttpRequest) -> bool:
    """Whether the password was entered too long ago for a destructive action."""
    # A session without this time needs the password, too.
    proved_at = datetime.fromtimestamp(request.session.get(PROVED_AT, 0), UTC)
    return pauses.is_over(timedelta(minutes=settings.PROOF_MINUTES), proved_at, timezone.now())


def client_ip(request: HttpRequest) -> str:
    """Return the address of the browser. In X-Forwarded-For, only the entries of our own proxies can be trusted."""
    forwarded = [part.strip() for part in request.headers.get("X-Forwarded-For", "").split(",") if part.strip()]
    if settings.PROXIES and forwarded:
        return _without_port(forwarded[-settings.PROXIES :][0])
    return str(request.META.get("REMOTE_ADDR", ""))


def _without_port(address: str) -> str:
    """Remove the port that some proxies add, such as Azure Application Gateway."""
    if address.startswith("["):
        return address[1:].partition("]")[0]
    return address.partition(":")[0] if address.count(":") == 1 else address
