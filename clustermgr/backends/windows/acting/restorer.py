"""Restores the temporary changes that operations have left behind, and tries again until that has succeeded."""

import asyncio
import logging
from collections import Counter
from collections.abc import Callable

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.endings import Ended, Failed
from clustermgr.backends.windows.acting.handlers import Handlers
from clustermgr.backends.windows.acting.job import Abandoned, Job
from clustermgr.backends.windows.acting.journal import Journal
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.temporary import Entry, TemporaryChanges
from clustermgr.backends.windows.observing.timing import Timing
from clusters.domain.commands import Command
from clusters.domain.messages import say
from clusters.domain.state import State

ATTEMPT_SECONDS = 180.0
MAX_RETRY_SECONDS = 600.0

log = logging.getLogger(__name__)


class Restorer:
    """Restores one change at a time. `is_busy` says whether an operation works on the object with this id."""

    def __init__(
        self,
        changes: TemporaryChanges,
        handlers: Handlers,
        timing: Timing,
        new_run: Callable[[Job], Run],
        is_busy: Callable[[str], bool],
    ) -> None:
        self._changes = changes
        self._settings = {one.temporary.name: one.temporary for one in handlers.values() if one.temporary}
        self._timing = timing
        self._new_run = new_run
        self._is_busy = is_busy
        self._failures = Counter[str]()
        self._retry_at: dict[str, float] = {}
        self._task: asyncio.Task[None] | None = None
        self._job: Job | None = None

    def start_next(self, state: State) -> None:
        if not self._changes.entries or not state.cluster.has_quorum or (self._task and not self._task.done()):
            return
        # A second change of a setting has the first one as its former value, so it is restored first.
        by_age = sorted(self._changes.entries.items(), key=lambda pair: pair[1].at)
        newest = {(entry.change.setting, entry.change.subject): (name, entry) for name, entry in by_age}
        for name, entry in newest.values():
            if self._is_due(name, entry, state):
                self._task = asyncio.create_task(self._attempt(name, entry))
                return

    async def admit(self, command: Command) -> None:
        """Forget the changes of a setting that the command sets. Raises Failed while its object is being restored."""
        if self._job and self._job.has_begun and self._job.command.subject == command.subject:
            raise Failed(say("windows-restoring-setting"))
        for name, entry in list(self._changes.entries.items()):
            setting = self._settings.get(entry.change.setting)
            if setting and entry.change.subject == command.subject.id and setting.is_replaced_by(command):
                await self._changes.remove(name)

    async def close(self) -> None:
        if self._task:
            self._task.cancel()
            await asyncio.gather(self._task, return_exceptions=True)

    def _is_due(self, name: str, entry: Entry, state: State) -> bool:
        setting = self._settings.get(entry.change.setting)
        if setting is None or clock.monotonic() < self._retry_at.get(name, 0):
            return False
        if setting.delay and clock.now() - entry.at < setting.delay:
            return False
        return not self._is_busy(entry.change.subject) and setting.is_ready(state, entry.change.subject)

    async def _attempt(self, name: str, entry: Entry) -> None:
        change = entry.change
        setting = self._settings[change.setting]
        try:
            guard = _Guard(self._changes, self._is_busy)
            self._job = Job(name, setting.like(change.subject), Journal(), guard, lambda: None)
            async with asyncio.timeout(ATTEMPT_SECONDS):
                await setting.restore(self._new_run(self._job), change)
            await self._changes.remove(name)
            if self._job.has_begun:
                log.warning("restored what an operation had left behind: %s", change)
        except Exception as error:
            is_fault = not isinstance(error, Abandoned | Ended | TimeoutError)
            log.warning("%s is not restored yet: %r", change, error, exc_info=is_fault)
            self._failures[name] += 1
            pause_s = self._timing.retry_after_s(self._failures[name], MAX_RETRY_SECONDS)
            self._retry_at[name] = clock.monotonic() + pause_s
        finally:
            self._job = None


class _Guard:
    """Takes the place of the store: an attempt needs no journal, but the same permission before each call."""

    def __init__(self, changes: TemporaryChanges, is_busy: Callable[[str], bool]) -> None:
        self._changes = changes
        self._is_busy = is_busy

    async def save(self, key: str, journal: bytes) -> bool:
        entry = self._changes.entries.get(key)
        if entry is None or self._is_busy(entry.change.subject):
            return False
        await self._changes.save(key)  # proves that this process still controls the cluster
        return True

    async def save_report(self, key: str, suffix: str, packed: bytes) -> bool:
        return False
