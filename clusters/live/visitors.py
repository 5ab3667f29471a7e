"""The visitor of a live page: a user who has signed in, or a screen that shows a wall.

Users, sessions and screens are read again at each check, because all of them can end while the page is open.
"""

from collections.abc import Mapping
from importlib import import_module
from typing import Any
from urllib.parse import urlsplit

from channels.db import database_sync_to_async
from django.conf import settings
from django.contrib.auth import HASH_SESSION_KEY, get_user_model
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import User
from django.urls import Resolver404, resolve
from django.utils import timezone
from django.utils.crypto import constant_time_compare

from clusters.access import permissions, view_as
from clusters.ledger.notify import Account
from clusters.live import page_limit, page_views, wall_view
from clusters.live.regions import View
from clusters.models import Screen
from clusters.people.factors import requirement
from clusters.walls import screens

Scope = Mapping[str, Any]


async def find_account(scope: Scope, address: str) -> Account | None:
    """Return the id of the screen or user that has opened this page; None for others."""
    if screens.cookie_name() in scope.get("cookies", {}) and (screen := await _find_screen(scope, address)):
        return screens.account(screen)
    user_id: int | None = scope["user"].pk
    return user_id


def _find_view_now(scope: Scope, address: str, language: str) -> View | None:
    """Return what the visitor may see at this address now."""
    if screen := _find_screen_now(scope, address):
        screens.record_use(screen, page_limit.accounts())
        return wall_view.view_of_wall(screen.wall)
    user = _shown_user(scope)
    supported = language if language in dict(settings.LANGUAGES) else settings.LANGUAGE_CODE
    return page_views.view_of(address, permissions.audience(user), supported) if user else None


def signed_in_user(scope: Scope) -> AbstractBaseUser | None:
    """Return the user as stored now; None if the account or the session has ended meanwhile."""
    user = scope["user"]
    fresh = get_user_model().objects.filter(pk=user.pk, is_active=True).first() if user.is_authenticated else None
    return fresh if fresh and _is_signed_in(scope, fresh) else None


def acting_user(scope: Scope) -> AbstractBaseUser | None:
    """Return the signed-in user; None also during "View as", in which nothing can be changed."""
    user = signed_in_user(scope)
    return user if user and (not permissions.may_configure(user) or _shown_user(scope) == user) else None


def _shown_user(scope: Scope) -> AbstractBaseUser | None:
    """Return the user whose permissions the page shows: during "View as", the other person."""
    user, session = signed_in_user(scope), scope.get("session")
    if user is None or session is None or not permissions.may_configure(user):
        return user
    stored = import_module(settings.SESSION_ENGINE).SessionStore(session.session_key)
    return view_as.viewed_person(user, stored) if view_as.VIEWED in stored else user


def _find_screen_now(scope: Scope, address: str) -> Screen | None:
    """Return the screen, if the address is that of its wall. Its key opens no other page."""
    screen = screens.screen_of(scope.get("cookies", {}))
    return screen if screen and _is_wall(address, screen.wall.slug) else None


find_view = database_sync_to_async(_find_view_now, thread_sensitive=False)
_find_screen = database_sync_to_async(_find_screen_now, thread_sensitive=False)


def _is_wall(address: str, slug: str) -> bool:
    try:
        match = resolve(urlsplit(address).path)
    except Resolver404:
        return False
    return match.url_name == "wall" and match.kwargs == {"slug": slug}


def _is_signed_in(scope: Scope, user: User) -> bool:
    """Return whether the session still exists, the password is the same, and no second factor is overdue."""
    session = scope.get("session")
    if session is None:
        return True
    stored = import_module(settings.SESSION_ENGINE).SessionStore(session.session_key)
    is_valid = constant_time_compare(stored.get(HASH_SESSION_KEY, ""), user.get_session_auth_hash())
    return is_valid and not requirement.is_overdue(user, stored, timezone.now())
