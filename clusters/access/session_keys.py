"""Gives a session a new key when the rights of its user have changed, so that a copy of the old key gains nothing."""

from datetime import timedelta
from hashlib import sha256
from importlib import import_module
from typing import Any

from django.conf import settings
from django.contrib.auth.models import User
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest
from django.utils import timezone

from clusters.access import permissions
from clusters.access.signin import PROVED_AT, REPLACED
from clusters.ledger.database.faults import stored_if_possible

RIGHTS = "rights"  # a digest
OVERLAP = timedelta(seconds=10)


def remember_rights(sender: object, request: HttpRequest, user: User, **also: Any) -> None:
    """Receiver of `user_logged_in`: store for which rights the key was made."""
    request.session[RIGHTS] = _digest(user)


def renew_if_rights_changed(request: HttpRequest, user: User) -> None:
    """Replace the key, also that of a session whose earlier rights are unknown.

    If the new key cannot be stored, a later request tries again.
    """
    rights = _digest(user)
    if request.session.get(RIGHTS) != rights:
        with stored_if_possible("The new key of a session") as writing:
            renewed = _renewed(request.session, rights)
        if writing.is_stored:
            request.session = renewed


def _renewed(present: SessionBase, rights: str) -> SessionBase:
    """Keep the old key for some seconds. Django would answer requests that are under way by deleting the cookie."""
    store = import_module(settings.SESSION_ENGINE).SessionStore
    new: SessionBase = store()
    new.update({**dict(present.items()), RIGHTS: rights})
    new.create()
    old = store(present.session_key)  # a copy, because the request continues with `present` after a failure
    old[RIGHTS] = rights
    old[REPLACED] = True
    old.pop(PROVED_AT, None)
    old.set_expiry(timezone.now() + OVERLAP)
    old.save()
    return new


def _digest(user: User) -> str:
    groups = frozenset(user.groups.values_list("pk", flat=True))
    rights = (user.is_superuser, user.is_staff, groups, permissions.audience(user))
    return sha256(_text(rights).encode()).hexdigest()[:32]


def _text(value: object) -> str:
    """Return the same text in every process, although their sets have different orders."""
    if isinstance(value, frozenset):
        return repr(sorted(_text(member) for member in value))
    if hasattr(value, "__dataclass_fields__"):
        return _text(tuple(getattr(value, name) for name in value.__dataclass_fields__))
    return repr([_text(member) for member in value]) if isinstance(value, tuple) else repr(value)
