"""Lists and ends the sessions of a user.

Browser, address and time of the sign-in are stored in the session itself, so that they are deleted with it. A session
key works like a password, so pages identify a session by a digest of its key.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from typing import Any

from asgiref.sync import async_to_sync
from django.contrib.auth import HASH_SESSION_KEY, SESSION_KEY
from django.contrib.auth.models import AbstractBaseUser, User
from django.contrib.sessions.models import Session
from django.db import transaction
from django.http import HttpRequest
from django.utils import timezone
from django.utils.crypto import constant_time_compare, salted_hmac

from clusters.access.signin import PROVED_AT, REPLACED, SEEN_AT, client_ip
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.ledger import notify

BEGAN = "began"
MAX_AGENT_LENGTH = 300  # browsers may send any text


@dataclass(frozen=True, slots=True)
class SignedInSession:
    """One session. `agent` is the name that its browser sends; `here` marks the session of the current request."""

    id: str
    agent: str
    address: str
    since: datetime | None
    seen_at: datetime | None
    here: bool


def remember_sign_in(sender: object, request: HttpRequest, user: AbstractBaseUser, **also: Any) -> None:
    """Receiver of `user_logged_in`: store browser, address and time in the session."""
    request.session[BEGAN] = {
        "agent": request.headers.get("User-Agent", "")[:MAX_AGENT_LENGTH],
        "address": client_ip(request),
        "at": int(timezone.now().timestamp()),
    }


def close_pages_on_sign_out(
    sender: object, request: HttpRequest | None, user: AbstractBaseUser | None, **also: Any
) -> None:
    """Receiver of `user_logged_out`: close the open pages of this session immediately."""
    if request is not None and user is not None:
        # Django ends the session only after this signal, so open pages would still find it.
        request.session.flush()
        notify.account_changed(user.pk)


def close_pages_on_account_change(
    sender: object, instance: AbstractBaseUser, update_fields: Collection[str] | None = None, **also: Any
) -> None:
    """Receiver of signals about users: close open pages when a user is disabled, deleted or has a new password."""
    if set(update_fields or ()) != {"last_login"}:  # every sign-in changes this field
        transaction.on_commit(partial(notify.account_changed, instance.pk))


def end_sessions_of_disabled_user(sender: object, instance: AbstractBaseUser, **also: Any) -> None:
    """Receiver of `post_save` of users. Django only ignores these sessions, until the account is enabled again."""
    if not instance.is_active:
        end_others(instance, None)


def end_sessions_before_enabling(
    sender: object, instance: User, update_fields: Collection[str] | None = None, **also: Any
) -> None:
    """Receiver of `pre_save` of users. Earlier versions kept the sessions of an account that they disabled."""
    saves_state = update_fields is None or "is_active" in update_fields
    if saves_state and instance.is_active and User.objects.filter(pk=instance.pk, is_active=False).exists():
        end_others(instance, None)


def check_pages_on_group_change(sender: object, action: str = "post_save", **also: object) -> None:
    """Receiver of signals about groups: make open pages check their permissions."""
    if action.startswith("post_"):
        transaction.on_commit(async_to_sync(notify.clusters_changed))


def list_sessions(user: AbstractBaseUser, key: str | None) -> tuple[SignedInSession, ...]:
    """Return the user's sessions: first the one with that key, then the last used ones."""
    return _listed(_valid_sessions(user), key)


def list_all(key: str | None) -> list[tuple[User, tuple[SignedInSession, ...]]]:
    """Return all users who are signed in, by name, with their sessions."""
    stored = defaultdict(list)
    for session in Session.objects.filter(expire_date__gt=timezone.now()):
        data = session.get_decoded()
        stored[data.get(SESSION_KEY)].append((session, data))
    found = (
        (user, _listed((pair for pair in stored[str(user.pk)] if _has_current_password(user, pair[1])), key))
        for user in User.objects.filter(is_active=True).order_by("username")
    )
    return [(user, sessions) for user, sessions in found if sessions]


def end(user: AbstractBaseUser, identity: str) -> int:
    """End one of the user's sessions, and return how many have ended. Sessions of other users are never ended."""
    return _end(user, lambda key: constant_time_compare(_digest(key), identity))


def end_others(user: AbstractBaseUser, key: str | None) -> int:
    """End all of the user's sessions except the one with that key, and return how many have ended."""
    return _end(user, lambda other: other != key)


def record_end(by: User, user: User, count: int) -> None:
    """Record that a person has ended sessions of this user."""
    if count:
        record(AuditEvent.SESSION_ENDED, by, user.username, count=count)


def _end(user: AbstractBaseUser, is_meant: Callable[[str], bool]) -> int:
    keys = [session.session_key for session, _data in _valid_sessions(user) if is_meant(session.session_key)]
    if count := Session.objects.filter(session_key__in=keys).delete()[0]:
        notify.account_changed(user.pk)
    return count


def _listed(stored: Iterable[tuple[Session, dict[str, Any]]], key: str | None) -> tuple[SignedInSession, ...]:
    sessions = [_describe(session.session_key, data, key) for session, data in stored if REPLACED not in data]
    long_ago = datetime.min.replace(tzinfo=UTC)
    return tuple(sorted(sessions, key=lambda session: (session.here, session.seen_at or long_ago))[::-1])


def _valid_sessions(user: AbstractBaseUser) -> Iterator[tuple[Session, dict[str, Any]]]:
    """Return the sessions that still work, with their data. Those from before a change of the password do not."""
    for session in Session.objects.filter(expire_date__gt=timezone.now()):
        data = session.get_decoded()
        if data.get(SESSION_KEY) == str(user.pk) and _has_current_password(user, data):
            yield session, data


def _has_current_password(user: AbstractBaseUser, data: dict[str, Any]) -> bool:
    return constant_time_compare(str(data.get(HASH_SESSION_KEY, "")), user.get_session_auth_hash())


def _describe(key: str, data: dict[str, Any], current: str | None) -> SignedInSession:
    sign_in = data.get(BEGAN, {})
    since = sign_in.get("at")
    seen = data.get(SEEN_AT) or data.get(PROVED_AT)
    return SignedInSession(
        _digest(key),
        str(sign_in.get("agent", "")),
        str(sign_in.get("address", "")),
        datetime.fromtimestamp(since, UTC) if since else None,
        datetime.fromtimestamp(seen, UTC) if seen else None,
        key == current,
    )


def _digest(key: str) -> str:
    return salted_hmac(BEGAN, key, algorithm="sha256").hexdigest()[:32]
