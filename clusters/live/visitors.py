"""The visitor of a live page: a user who has signed in, or a screen that shows a wall.

Users, sessions and screens are read again at each check, because all of them can end while the page is open.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from importlib import import_module
from typing import Any

from channels.db import database_sync_to_async
from django.conf import settings
from django.contrib.auth import HASH_SESSION_KEY
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import User
from django.contrib.sessions.backends.base import SessionBase
from django.utils import timezone
from django.utils.crypto import constant_time_compare

from clusters.access import permissions, view_as
from clusters.domain.values.registries import ListRegistry
from clusters.ledger.notify import Account
from clusters.live import page_views
from clusters.live.regions import View
from clusters.models.query_internals import rows

Scope = Mapping[str, Any]
Cookies = Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyHolder:
    """A kind of visitor without a user, whose browser has a key in a cookie.

    Both functions get the cookies and the URL of the page, and return None unless the key opens this page.
    """

    cookie_name: Callable[[], str]
    find_account: Callable[[Cookies, str], Account | None]
    find_view: Callable[[Cookies, str], View | None]


KEY_HOLDERS: ListRegistry[KeyHolder] = ListRegistry()

SESSION_REFUSALS: ListRegistry[Callable[[User, SessionBase, datetime], bool]] = ListRegistry()
"""Functions that return whether a session must not see live pages now. While there is none, no session may."""


async def find_account(scope: Scope, url: str) -> Account | None:
    """Return the id of the screen or user that has opened this page; None for others."""
    for holder in _key_holders(scope):
        find = database_sync_to_async(holder.find_account, thread_sensitive=False)
        account: Account | None = await find(scope["cookies"], url)
        if account is not None:
            return account
    user_id: int | None = scope["user"].pk
    return user_id


def _find_view_now(scope: Scope, url: str, language: str) -> View | None:
    """Return what the visitor may see at this URL now."""
    for holder in _key_holders(scope):
        if view := holder.find_view(scope["cookies"], url):
            return view
    user = _shown_user(scope)
    supported = language if language in dict(settings.LANGUAGES) else settings.LANGUAGE_CODE
    return page_views.view_of(url, permissions.audience(user), supported) if user else None


find_view = database_sync_to_async(_find_view_now, thread_sensitive=False)


def _key_holders(scope: Scope) -> list[KeyHolder]:
    """Return the kinds of visitor whose cookie the browser has sent."""
    return [holder for holder in KEY_HOLDERS if holder.cookie_name() in scope.get("cookies", {})]


def acting_user(scope: Scope) -> AbstractBaseUser | None:
    """Return the signed-in user; None also during "View as", in which nothing can be changed."""
    user = _shown_user(scope)
    return user if user and user.pk == scope["user"].pk else None


def _shown_user(scope: Scope) -> AbstractBaseUser | None:
    """Return the user whose permissions the page shows: during "View as", the other person."""
    stored = _stored_session(scope)
    user = _signed_in_user(scope, stored)
    if user is None or stored is None or not permissions.may_configure(user):
        return user
    return view_as.viewed_person(user, stored) if view_as.VIEWED in stored else user


def _stored_session(scope: Scope) -> SessionBase | None:
    """Return the session as it is stored now. It is read when it is first used."""
    session = scope.get("session")
    return None if session is None else import_module(settings.SESSION_ENGINE).SessionStore(session.session_key)


def _signed_in_user(scope: Scope, stored: SessionBase | None) -> User | None:
    """Return the user as stored now; None if the account or the session has ended meanwhile."""
    found = rows(User, "pk", scope["user"].pk) if scope["user"].is_authenticated else []
    return next((user for user in found if user.is_active and (stored is None or _is_signed_in(user, stored))), None)


def _is_signed_in(user: User, stored: SessionBase) -> bool:
    """Return whether the session still exists, the password is the same, and nothing refuses the session."""
    is_valid = constant_time_compare(stored.get(HASH_SESSION_KEY, ""), user.get_session_auth_hash())
    if not is_valid or not SESSION_REFUSALS:
        return False
    return not any(refuses(user, stored, timezone.now()) for refuses in SESSION_REFUSALS)
