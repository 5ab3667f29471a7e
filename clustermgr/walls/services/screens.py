"""The screens that show walls.

The browser of a screen has a key in a cookie. The key opens one wall and nothing else, without a user or a session.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from hashlib import sha256

from django.conf import settings
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpResponseBase
from django.utils import timezone

from clustermgr.walls.models import Screen
from clusters.audit.changes import record_change
from clusters.domain.times import pauses
from clusters.ledger import notify
from clusters.ledger.database.faults import stored_if_possible
from clusters.ledger.notify import Account
from clusters.operations import retention

ACCESS_WITHOUT_USE = timedelta(days=90)
RECORD_INTERVAL = timedelta(minutes=1)  # of the time when a screen was last seen
ACCOUNT = "screen "
MAX_COOKIE_AGE = timedelta(days=400)  # browsers keep no cookie for longer; `access_until` ends the access earlier


def cookie_name() -> str:
    """Return the name of the cookie with the key."""
    # With this prefix, a browser refuses the cookie from any other server, also from one of the same domain.
    return "__Host-screen" if settings.BEHIND_HTTPS else "screen"


def digest(key: str) -> str:
    """Return the digest under which a key is stored. Keys are random, so it needs no secret."""
    return sha256(key.encode()).hexdigest()


def screen_of(cookies: Mapping[str, str]) -> Screen | None:
    """Return the screen whose browser sent these cookies, with its wall; None if it has no access."""
    key = cookies.get(cookie_name())
    if not key:
        return None
    return _with_access(timezone.now()).select_related("wall").filter(key_digest=digest(key)).first()


def record_use(screen: Screen, accounts: Iterable[Account | None] = ()) -> None:
    """Store that the screen is in use, which renews its access. At most once a minute.

    `accounts` have open pages in this process. The screens among them are stored with the same statement, so that many
    screens need no more writes than one.
    """
    now = timezone.now()
    if pauses.is_over(RECORD_INTERVAL, screen.seen_at, now):
        in_use = {account(screen), *accounts}
        ids = [int(name.removeprefix(ACCOUNT)) for name in in_use if isinstance(name, str)]
        # The access of another screen may have ended a moment ago, and its page is still open.
        with stored_if_possible("The use of a screen"):
            _with_access(now).filter(pk__in=ids).update(seen_at=now, access_until=now + ACCESS_WITHOUT_USE)


def _with_access(now: datetime) -> QuerySet[Screen]:
    """Return the screens with access. If the clock is wrong, or the console was off, none has lost it by its age."""
    paired = Screen.objects.filter(revoked_at=None)
    return paired.filter(access_until__gt=now) if retention.are_ages_right(now) else paired


def revoke(screen: Screen, now: datetime) -> None:
    """End the access of a screen, also on its open page."""
    with transaction.atomic():
        if Screen.objects.filter(pk=screen.pk, revoked_at=None).update(revoked_at=now):
            record_change(screen, "revoked", {"wall": screen.wall.name})
    transaction.on_commit(lambda: notify.account_changed(account(screen)))


def delete(screen: Screen) -> None:
    """Forget a screen. Its open page loses its access."""
    name = account(screen)
    screen.delete()
    transaction.on_commit(lambda: notify.account_changed(name))


def account(screen: Screen) -> str:
    """Return the name of the screen in notifications, where users have their id."""
    return f"{ACCOUNT}{screen.pk}"


def set_key(answer: HttpResponseBase, key: str, keep_for: timedelta = MAX_COOKIE_AGE) -> None:
    """Store the key in the browser, or renew its cookie."""
    answer.set_cookie(
        cookie_name(),
        key,
        max_age=int(keep_for.total_seconds()),
        secure=settings.BEHIND_HTTPS,
        httponly=True,
        samesite="Lax",  # not Strict, so that a link from the start page of a kiosk browser works
    )
