"""Django's sessions in the database, read with SQL that is built once: each page that connects reads its session."""

from contextlib import nullcontext
from copy import deepcopy
from typing import Any

from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.utils import timezone

from clusters.access.signin import SEEN_AT
from clusters.ledger.database.faults import stored_if_possible
from clusters.models.query_internals import Prepared

_unexpired = Prepared(lambda key, now: Session.objects.filter(session_key=key, expire_date__gt=now))


class SessionStore(db.SessionStore):
    """A stored session. The class must keep its name, because that is part of the signature of each session."""

    _loaded: dict[str, Any] | None = None

    def load(self) -> dict[str, Any]:
        session: dict[str, Any] = super().load()
        self._loaded = deepcopy(session)
        return session

    def save(self, must_create: bool = False) -> None:
        """Store the session. If only the time of its last activity is new, an outage does not fail the request."""
        is_note = self._loaded is not None and self._loaded | {SEEN_AT: self.get(SEEN_AT)} == dict(self.items())
        with stored_if_possible("The activity of a session") if is_note and not must_create else nullcontext():
            super().save(must_create)

    def _get_session_from_db(self) -> Session | None:
        for session in _unexpired(self.session_key or "", timezone.now()):
            return session
        self._session_key = None  # as Django does, so that an unknown key is never taken over
        return None
