"""Ends sessions: after `SESSION_COOKIE_AGE` without activity, and at the latest `PROOF_DAYS` after the password.

Only requests of the user count as activity. Websockets do not, and pages mark their automatic requests with a header.
The time of the last activity is not written at every request, but a few dozen times within `SESSION_COOKIE_AGE`.
"""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta

from django.conf import settings
from django.contrib.auth import SESSION_KEY, logout
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest, HttpResponseBase
from django.utils import timezone

from clusters.access.signin import PROVED_AT, SEEN_AT
from clusters.domain.times import pauses

DAY_SECONDS = 24 * 3600
UPDATES_PER_SESSION = 24  # a session may end early by this part of its time
AUTOMATIC = "live"


def expire_sessions(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: end old sessions, and remember the activity of the others."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if SESSION_KEY in request.session:
            now = int(timezone.now().timestamp())
            if _is_too_old(request.session, now):
                logout(request)
            # A false header does no harm: it only makes the sender's own session end sooner.
            elif request.headers.get("X-Requested-With") != AUTOMATIC:
                _remember_activity(request.session, now)
        return respond(request)

    return answer


def _is_too_old(session: SessionBase, now: int) -> bool:
    """Return whether the session ends now. Its cookie and its row may be valid for longer, if the clock was ahead."""
    is_idle = _has_passed(settings.SESSION_COOKIE_AGE, session.get(SEEN_AT, now), now)
    return is_idle or _has_passed(settings.PROOF_DAYS * DAY_SECONDS, session.get(PROVED_AT, now), now)


def _remember_activity(session: SessionBase, now: int) -> None:
    if _has_passed(settings.SESSION_COOKIE_AGE // UPDATES_PER_SESSION, session.get(SEEN_AT, 0), now):
        session[SEEN_AT] = now


def _has_passed(seconds: int, since: int, now: int) -> bool:
    return pauses.is_over(
        timedelta(seconds=seconds), datetime.fromtimestamp(since, UTC), datetime.fromtimestamp(now, UTC)
    )
