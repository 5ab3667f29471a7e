"""Keeps the refusals of one password: in the database, and in this process while that is not possible."""

import logging
import threading
from collections.abc import Callable
from typing import Protocol

from clusters.domain.times.refused_logons import RefusedLogons

Change = Callable[[RefusedLogons], RefusedLogons]

log = logging.getLogger(__name__)


class RefusalStore(Protocol):
    """Shared by all processes, and by all clusters with the same account of a domain. The methods block."""

    def refused_password(self) -> str:
        """Return the password that `Secrets` withholds after a refusal."""

    def refusals(self, password: str) -> RefusedLogons: ...

    def change(self, password: str, change: Change) -> RefusedLogons | None:
        """Change the refusals in one step, and return the former ones; None if no cluster has this password."""


class RefusalRecord:
    """`latest` is what was last read or written."""

    def __init__(self, password: str, store: RefusalStore | None) -> None:
        self.latest = RefusedLogons()
        self._password = password
        self._store = store
        self._is_stored = True
        self._lock = threading.RLock()

    def read(self) -> RefusedLogons:
        with self._lock:
            if self._store and self._is_stored:
                try:
                    self.latest = self._store.refusals(self._password)
                except Exception as error:  # the database is away
                    log.warning("refused logons could not be read: %s", type(error).__name__)
            elif self._store:
                self.change(lambda refusals: refusals)
            return self.latest

    def change(self, change: Change) -> RefusedLogons:
        """Return the refusals before the change."""
        with self._lock:
            stored = None
            try:
                if self._store:
                    stored = self._store.change(self._password, lambda found: change(self._valid(found)))
            except Exception as error:  # the next read stores it
                log.warning("refused logons could not be stored: %s", type(error).__name__)
            before = self._valid(stored) if stored else self.latest
            self.latest = change(before)
            self._is_stored = stored is not None
            return before

    def _valid(self, stored: RefusedLogons) -> RefusedLogons:
        return stored if self._is_stored else self.latest
