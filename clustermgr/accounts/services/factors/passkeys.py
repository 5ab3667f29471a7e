"""Passkeys (WebAuthn), checked by allauth. The device must always verify the person, by PIN, fingerprint or face.

allauth's module is imported when it is needed, because its cryptography would slow down every start.
"""

import json
import struct
from datetime import datetime, timedelta
from importlib import import_module
from ipaddress import ip_address
from types import ModuleType
from typing import Any

from allauth.mfa.models import Authenticator
from django.contrib.auth.models import User
from django.core.exceptions import ValidationError
from django.http import HttpRequest
from django.http.request import split_domain_port

from clustermgr.accounts.services.factors import stored
from clusters.domain.times import pauses

ASKED_AT = "passkey_asked_at"  # in the session
ANSWER_TIME = timedelta(minutes=5)
MAX_NAME_LENGTH = 60
_MALFORMED = (ValidationError, ValueError, TypeError, LookupError, AttributeError, RecursionError, struct.error)


class NotAccepted(Exception):
    """The answer of the device is wrong, too late, or for a passkey that the console does not know."""


def is_opened_by_address(request: HttpRequest) -> bool:
    """Whether the browser uses an IP address. Browsers offer passkeys only for host names."""
    try:
        ip_address(split_domain_port(request.get_host())[0].strip("[]"))
    except ValueError:
        return False
    return True


def any_for_sign_in() -> bool:
    """Whether a local account has a passkey."""
    return bool(Authenticator.objects.filter(type=stored.PASSKEY, user__company_account=None).exists())


def begin_adding(request: HttpRequest, user: User, now: datetime) -> dict[str, Any]:
    """Return the options for `navigator.credentials.create`."""
    request.session[ASKED_AT] = now.isoformat()
    return dict(_allauth().begin_registration(user, passwordless=True))


def add(request: HttpRequest, user: User, name: str, answer: str, now: datetime) -> None:
    """Store the passkey that the device has created. Raises NotAccepted."""
    _use_challenge(request, now)
    try:
        credential = json.loads(answer)
        _allauth().complete_registration(credential)
    except _MALFORMED as error:
        raise NotAccepted from error
    stored.add(user, stored.PASSKEY, {"name": name[:MAX_NAME_LENGTH], "credential": credential})


def begin_check(request: HttpRequest, user: User | None, now: datetime) -> dict[str, Any]:
    """Return the options for `navigator.credentials.get`. Without a user, the device offers all its passkeys."""
    request.session[ASKED_AT] = now.isoformat()
    return dict(_allauth().begin_authentication(user))


def check(request: HttpRequest, user: User | None, answer: str, now: datetime) -> User:
    """Return the owner of the passkey, who must be `user` if there is one. Raises NotAccepted."""
    _use_challenge(request, now)
    try:
        credential = json.loads(answer)
        owner: User = user or _allauth().extract_user_from_response(credential)
        _allauth().complete_authentication(owner, credential).record_usage()
    except _MALFORMED as error:
        raise NotAccepted from error
    return owner


def _use_challenge(request: HttpRequest, now: datetime) -> None:
    asked = request.session.pop(ASKED_AT, None)
    if asked is None or pauses.is_over(ANSWER_TIME, datetime.fromisoformat(asked), now):
        raise NotAccepted


def _allauth() -> ModuleType:
    return import_module("allauth.mfa.webauthn.internal.auth")
