"""Keeps this process registered, and suspends its work while the database has another stored format."""

import asyncio
import logging
from collections.abc import Callable, Coroutine
from contextlib import suppress
from time import monotonic

from django.db import connection

from clustermgr.server import database_in_use
from clustermgr.server.upgrades import refusals, registry, shared_files
from clustermgr.server.upgrades.stored_format import Difference, difference
from clustermgr.server.upgrades.version import own_version
from clusters.ledger import retentions
from clusters.ledger.database.faults import ERRORS
from clusters.ledger.database.threads import in_database_thread

WATCH_SECONDS = 5
SHARE_SECONDS = 3600

Work = Callable[[], Coroutine[None, None, None]]

log = logging.getLogger(__name__)

_mismatch = Difference()


def mismatch() -> Difference:
    """Return how the database differed from this version at the last comparison. False while the process can work."""
    return _mismatch


class Watch:
    """Runs the work of a process, such as its controllers. `on_mismatch` is called while the work is suspended."""

    def __init__(self, work: Work | None, on_mismatch: Callable[[], None] = lambda: None) -> None:
        self._work = work
        self._on_mismatch = on_mismatch
        self._address = ""
        self._share_at = 0.0
        self._has_recorded_database = False
        self._has_stored_retentions = False
        self._lacks_database = False

    def prepare_pages(self) -> None:
        """Call this before the first page is served, because other processes must have its static files, too."""
        own_version()
        with suppress(*ERRORS):  # the next look tries again
            self._share()
        connection.close()

    async def run(self, address: str = "") -> None:
        """Run until cancelled, or until the work fails. `address` is where the process serves pages."""
        self._address = address
        try:
            await in_database_thread(self._look)
            while True:
                await self._work_until_mismatch()
                while _mismatch:
                    self._on_mismatch()
                    await self._look_later()
        finally:
            with suppress(*ERRORS):  # without a sign of life, the row is soon ignored
                await in_database_thread(registry.report_stopped)

    async def _work_until_mismatch(self) -> None:
        async with asyncio.TaskGroup() as group:
            working = group.create_task(self._work()) if self._work and not _mismatch else None
            while not _mismatch:
                await self._look_later()
            if working:
                working.cancel()

    async def _look_later(self) -> None:
        await asyncio.sleep(WATCH_SECONDS)
        await in_database_thread(self._look)

    def _look(self) -> None:
        try:
            _remember(difference())
            registry.report_alive(self._address, controls=self._work is not None and not _mismatch)
            if not self._has_recorded_database:  # only now, so that a mistyped address is not recorded
                database_in_use.record()
                self._has_recorded_database = True
            if not self._has_stored_retentions and not _mismatch:
                retentions.store()
                self._has_stored_retentions = True
            if self._address and not _mismatch:
                self._share()
        except ERRORS as error:
            log.warning("this process could not record its sign of life: %s", error)
            self._lacks_database = True
        else:
            if self._lacks_database:
                log.warning("The database can be used again.")
            self._lacks_database = False

    def _share(self) -> None:
        if monotonic() >= self._share_at:
            shared_files.share()
            self._share_at = monotonic() + SHARE_SECONDS


def _remember(found: Difference) -> None:
    global _mismatch
    if found and found != _mismatch:
        reason = refusals.newer_database(found) if found.unknown else refusals.older_database(found)
        log.error("This process no longer controls clusters or shows pages. %s", reason)
    elif _mismatch and not found:
        log.warning("The database has the stored format of this version again. This process continues its work.")
    _mismatch = found
