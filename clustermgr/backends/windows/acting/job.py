"""A command that the console has accepted: its journal, and what the controller is told about it."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.journal import JobStore, Journal, restored, storable
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, Phase, Task

NOT_CANCELLABLE = say("cannot-be-cancelled")
NEVER = datetime.max.replace(tzinfo=UTC)


class Abandoned(Exception):
    """The operation has ended, or another process continues it: nothing more may be sent."""


class Job:
    """`changed` is called when `task` is different."""

    def __init__(
        self, key: str, command: Command, journal: Journal, store: JobStore, changed: Callable[[], None]
    ) -> None:
        self.key = key
        self.command = command
        self.journal = journal
        self.call_refusal = NOTHING  # why it may only read the results of earlier calls, and cancel them
        self.may_clean_up = False  # in spite of `call_refusal`
        self.was_interrupted = self.has_begun
        self.cancel_requested = asyncio.Event()
        self.has_looked = asyncio.Event()  # it has ended, or has read that the cluster is still at work
        self._store = store
        self._changed = changed
        self._saving = asyncio.Lock()
        self._reported = RUNNING
        self._before_turn: Task | None = None
        self._cancellable_blocks = 0
        self._cleaning_blocks = 0
        self._sent_at = datetime.min.replace(tzinfo=UTC) if self.has_begun else NEVER  # of its first call
        self._ended_at = clock.now() if journal.end else NEVER
        if journal.is_cancel_requested:
            self.cancel_requested.set()

    @property
    def has_begun(self) -> bool:
        """Whether a call may have changed the cluster."""
        return self.journal.has_changed_cluster or bool(self.journal.sent)

    @property
    def task(self) -> Task:
        if self.journal.end:
            phase, message = restored(self.journal.end)
            return Task(Phase(phase), 1.0 if phase == Phase.SUCCEEDED else None, message)
        is_cancellable = self._cancellable_blocks or not self.has_begun
        return self._reported if is_cancellable else replace(self._reported, against_cancelling=NOT_CANCELLABLE)

    def was_at_work(self, at: datetime) -> bool:
        """Return whether a change that the console noticed at this time can be an effect of the command."""
        return self._sent_at <= at <= self._ended_at

    def report(self, message: Message = NOTHING, progress: float | None = None, *, is_waiting: bool = False) -> None:
        """Say what is happening. `progress` is from 0 to 1. `is_waiting`: the cluster has not begun yet."""
        share = None if progress is None else min(max(progress, 0.0), 1.0)
        self._show(Task(Phase.WAITING if is_waiting else Phase.RUNNING, share, message))

    def wait_for_turn(self, reason: Message) -> None:
        """Show the operation as waiting until its next call leaves."""
        self._before_turn = self._before_turn or self._reported
        self.report(reason, self._reported.progress, is_waiting=True)

    async def note_sending(self, call: str, is_sent: bool) -> None:
        """Store that a call leaves now, or that the last try had no effect. Raises Abandoned or Failed."""
        is_exempt = self.journal.is_cancel_requested or (self.may_clean_up and self._cleaning_blocks > 0)
        if is_sent and self.call_refusal and not is_exempt:
            raise Failed(self.call_refusal)
        sent = self.journal.sent
        self._sent_at = min(self._sent_at, clock.now())
        sent[call] = sent.get(call, 0) + (1 if is_sent else -1)
        if not sent[call]:
            del sent[call]
        await self.save()
        self._reported = self._before_turn or self._reported
        self._before_turn = None
        self._changed()

    async def request_cancel(self) -> None:
        self.journal.is_cancel_requested = True
        self.cancel_requested.set()
        await self.save()

    @contextmanager
    def allowing_cancellation(self) -> Iterator[None]:
        self._cancellable_blocks += 1
        self._changed()
        try:
            yield
        finally:
            self._cancellable_blocks -= 1

    @contextmanager
    def cleaning_up(self) -> Iterator[None]:
        """Send the calls of the block also if the operation is overdue. They must interrupt nothing."""
        self._cleaning_blocks += 1
        try:
            yield
        finally:
            self._cleaning_blocks -= 1

    def end(self, phase: Phase, message: Message) -> None:
        self.journal.end, self._ended_at = storable((phase, message)), clock.now()
        self.has_looked.set()
        self._changed()

    async def save(self) -> None:
        """Raises Abandoned."""
        async with self._saving:
            if not await self._store.save(self.key, self.journal.to_bytes()):
                raise Abandoned

    async def save_report(self, suffix: str, packed: bytes) -> None:
        """Keep a file, compressed with gzip, for users to download. Raises Abandoned."""
        if not await self._store.save_report(self.key, suffix, packed):
            raise Abandoned

    def _show(self, task: Task) -> None:
        if task != self._reported:
            self._reported = task
            self._changed()
