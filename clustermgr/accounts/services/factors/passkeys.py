"""Passkeys (WebAuthn). The device must always verify the person, by PIN, fingerprint or face.

`webauthn` is imported lazily, because its cryptography would slow down every start.
"""

import json
import struct
from datetime import datetime, timedelta
from ipaddress import ip_address
from typing import Any

from allauth.mfa.models import Authenticator
from django.contrib.auth.models import User
from django.http import HttpRequest
from django.http.request import split_domain_port

from clustermgr.accounts.services.factors import stored
from clusters.domain.times import pauses
lazy from clustermgr.accounts.services.factors import webauthn

ASKED_AT = "passkey_asked_at"  # in the session
ANSWER_TIME = timedelta(minutes=5)
MAX_NAME_LENGTH = 60
_MALFORMED = (ValueError, TypeError, LookupError, AttributeError, RecursionError, struct.error)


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
    return webauthn.ask_to_create(request, user)


def add(request: HttpRequest, user: User, name: str, answer: str, now: datetime) -> None:
    """Store the passkey that the device has created. Raises NotAccepted."""
    _use_challenge(request, now)
    try:
        credential = json.loads(answer)
        webauthn.check_created(request, credential)
    except _MALFORMED as error:
        raise NotAccepted from error
    stored.add(user, stored.PASSKEY, {"name": name[:MAX_NAME_LENGTH], "credential": credential})


def begin_check(request: HttpRequest, user: User | None, now: datetime) -> dict[str, Any]:
    """Return the options for `navigator.credentials.get`. Without a user, the device offers all its passkeys."""
    request.session[ASKED_AT] = now.isoformat()
    return webauthn.ask_to_sign(request, user)


def check(request: HttpRequest, user: User | None, answer: str, now: datetime) -> User:
    """Return the owner of the passkey, who must be `user` if there is one. Raises NotAccepted."""
    _use_challenge(request, now)
    try:
        credential = json.loads(answer)
        owner = user or webauthn.claimed_owner(credential)
        factor = webauthn.check_signed(request, owner, credential)
    except _MALFORMED as error:
        raise NotAccepted from error
    factor.last_used_at = now
    factor.save(update_fields=["last_used_at"])
    return owner


def _use_challenge(request: HttpRequest, now: datetime) -> None:
    asked = request.session.pop(ASKED_AT, None)
    if asked is None or pauses.is_over(ANSWER_TIME, datetime.fromisoformat(asked), now):
        raise NotAccepted
