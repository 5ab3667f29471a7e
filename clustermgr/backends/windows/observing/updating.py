"""Reads whether Cluster-Aware Updating is at work: regularly where the cluster has its role, otherwise on request."""

import asyncio
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing.interpreter import Interpreter
from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Step
from clustermgr.backends.windows.remoting.causes import shortened, with_error
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost, RemotingError, WrongPassword
from clustermgr.backends.windows.remoting.pool import SessionPool
from clustermgr.backends.windows.state.updating import Checked, report_in, run_in
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.updating import HAS_ROLE, Updating

RUN: Step = ("Get-CauRun", {})
REPORT: Step = ("Get-CauReport", {"Last": True})  # the details are nested objects, which arrive only as texts
IDLE_SECONDS = 60.0
RUNNING_SECONDS = 15.0
REPORT_VALID_FOR = timedelta(minutes=10)
RUN_ASSUMED_FOR = timedelta(hours=1)
"""A run that was seen counts for so long while it cannot be read: it restarts the nodes that the console asks."""
MAX_NODES_TRIED = 3


class UpdatingReader:
    """`candidates` returns the addresses of all nodes, the best first."""

    def __init__(
        self, pool: SessionPool, interpreter: Interpreter, timing: Timing, candidates: Callable[[], Sequence[Address]]
    ) -> None:
        self._pool = pool
        self._interpreter = interpreter
        self._timing = timing
        self._candidates = candidates
        self._loop = asyncio.get_running_loop()
        self._due = asyncio.Event()
        self._reading = asyncio.Lock()
        self._known: Updating | None = None
        self._report_read_at: datetime | None = None
        self._had_role = False
        self._followers = 0

    def request(self) -> None:
        """Begin a check. Any thread may call this."""
        self._loop.call_soon_threadsafe(self._due.set)

    def notice_role(self) -> None:
        """Begin a check if the role has appeared or disappeared."""
        if self._has_role != self._had_role:
            self._had_role = self._has_role
            self._due.set()

    @contextmanager
    def following(self) -> Iterator[None]:
        """Check every few seconds during the block."""
        self._followers += 1
        self._due.set()
        try:
            yield
        finally:
            self._followers -= 1

    async def run(self) -> None:
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(self._pause_s()):
                    await self._due.wait()
            is_requested = self._due.is_set()
            self._due.clear()
            await self.check(is_requested=is_requested)

    async def check(self, *, is_requested: bool = True) -> Updating:
        """Read now, and return the result when the state contains it. A regular check that finds nothing new leaves
        the state as it is."""
        async with self._reading:
            before = self._known
            found = await self._read_run()
            if before:
                found = replace(found, report=before.report, report_error=before.report_error)
            if is_requested or before is None or replace(found, checked_at=before.checked_at) != before:
                self._publish(found)  # before the report, which may take long
            if self._needs_report(before, found) and (complete := await self._with_report(found)) != found:
                self._publish(found := complete)
        await self._interpreter.catch_up()
        return found

    @property
    def _has_role(self) -> bool:
        snapshot = self._interpreter.snapshot
        return snapshot is not None and HAS_ROLE in snapshot.state.cluster.remarks

    def _pause_s(self) -> float | None:
        if self._followers:
            return self._timing.longest_check_s
        if self._known and self._known.is_running:
            return RUNNING_SECONDS
        return IDLE_SECONDS if self._has_role else None

    def _publish(self, updating: Updating) -> None:
        self._known = updating
        self._interpreter.add(Checked(updating))

    async def _read_run(self) -> Updating:
        try:
            output = await self._call(RUN)
            return run_in(output, clock.now())
        except (RemotingError, ValueError) as error:
            return self._failed(_reason(error), clock.now())

    def _failed(self, reason: Message, now: datetime) -> Updating:
        known = self._known or Updating(now)
        since = known.failing_since or now
        kept = known if now - since < RUN_ASSUMED_FOR else Updating(now)
        return replace(kept, checked_at=now, error=reason, failing_since=since)

    def _needs_report(self, before: Updating | None, found: Updating) -> bool:
        if before is None or self._report_read_at is None or before.is_running != found.is_running:
            return True
        is_old = abs(found.checked_at - self._report_read_at) > REPORT_VALID_FOR
        return is_old or bool(self._followers) or bool(before.error) != bool(found.error)

    async def _with_report(self, found: Updating) -> Updating:
        self._report_read_at = found.checked_at
        try:
            return replace(found, report=report_in(await self._call(REPORT)), report_error=NOTHING)
        except (RemotingError, ValueError) as error:
            return replace(found, report=None, report_error=_reason(error))

    async def _call(self, step: Step) -> list[Any]:
        """Return the output of the first node that has one. Raises RemotingError."""
        errors: list[RemotingError] = []
        for address in self._candidates()[:MAX_NODES_TRIED]:
            try:
                async with self._pool.session(address, "") as session:
                    return await session.call(step)
            except WrongPassword:
                raise
            except RemotingError as error:
                errors.append(error)
        raise errors[0] if errors else Lost(say("windows-no-node-responds"))


def _reason(error: RemotingError | ValueError) -> Message:
    if isinstance(error, CallRefused) and error.error_id == "CommandNotFoundException":
        return say("updating-tools-missing")
    if isinstance(error, CallRefused):
        return say("updating-read-refused", node=error.node, text=shortened(error.text))
    if isinstance(error, RemotingError):
        return error.message
    return with_error(say("updating-answer-unknown"), error)
