"""Gives a session a new key when the rights of its user have changed, so that a copy of the old key gains nothing."""

from datetime import timedelta
from hashlib import sha256
from importlib import import_module
from typing import Any

from django.conf import settings
from django.contrib.auth.models import User
from django.http import HttpRequest
from django.utils import timezone

from clusters.access import permissions
from clusters.access.signin import PROVED_AT, REPLACED

RIGHTS = "rights"  # a digest
OVERLAP = timedelta(seconds=10)


def remember_rights(sender: object, request: HttpRequest, user: User, **also: Any) -> None:
    """Receiver of `user_logged_in`: store for which rights the key was made."""
    request.session[RIGHTS] = _digest(user)


def renew_if_rights_changed(request: HttpRequest, user: User) -> None:
    """Replace the key, also that of a session whose earlier rights are unknown."""
    rights = _digest(user)
    if request.session.get(RIGHTS) != rights:
        request.session[RIGHTS] = rights
        _renew(request)


def _renew(request: HttpRequest) -> None:
    """Keep the old key for some seconds. Django would answer requests that are under way by deleting the cookie."""
    store = import_module(settings.SESSION_ENGINE).SessionStore
    old = request.session
    new = store()
    new.update(dict(old.items()))
    new.create()
    old[REPLACED] = True
    old.pop(PROVED_AT, None)
    old.set_expiry(timezone.now() + OVERLAP)
    old.save()
    request.session = new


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
