"""The backend of Windows Server failover clusters. It observes them, and refuses every command."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime

from clusters.backends.base import Answer, Observation, Question, Refused, Stream, Unreachable
from clusters.backends.windows.history.history import History
from clusters.backends.windows.mirror import Mirror
from clusters.backends.windows.observing.observer import Observer
from clusters.backends.windows.observing.timing import Timing
from clusters.backends.windows.remoting.account import Account
from clusters.domain.commands import Command
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.state import State

INTERVAL_S = 3.0  # between observations while nothing changes: they bring readings and the age of the data
READ_ONLY = say("windows-read-only")


class Windows:
    """One cluster. The first observation starts to read it in the background; later ones return what was read.

    `last_seen` returns the stored state, from which the mirror takes what it has not read yet.
    """

    def __init__(
        self,
        account: Account,
        mirror: Callable[[State], Mirror],
        last_seen: Callable[[], Awaitable[State]],
        timing: Timing | None = None,
    ) -> None:
        self._account = account
        self._mirror = mirror
        self._last_seen = last_seen
        self._timing = timing or Timing()
        self._observer: Observer | None = None
        self._observing: asyncio.Task[None] | None = None
        self._starting = asyncio.Lock()
        self._wake: Callable[[], None] = lambda: None
        self._has_state = False
        self._limited = State(), State()  # the last state, and the same with its limits
        self._at = datetime.now(UTC)

    @property
    def node(self) -> str:
        """The node from which the cluster is read, or ""."""
        return self._observer.node if self._observer else ""

    async def observe(self, cursor: str) -> Observation:
        """Return the latest state. Raises Unreachable."""
        observer = await self._started(cursor)
        if not self._has_state:
            await self._wait_for_reads(observer)
        if failure := observer.failure:
            raise Unreachable(failure)
        if observer.interpreter.snapshot is None:
            raise Unreachable(say("windows-still-reading"))
        self._has_state, self._at = True, max(self._at, datetime.now(UTC))
        sources = observer.sources(INTERVAL_S)
        snapshot, report = await observer.interpreter.report(cursor, self._at)
        if snapshot.state is not self._limited[0]:
            self._limited = snapshot.state, refuse_all(snapshot.state, READ_ONLY)
        return Observation(
            at=self._at, state=self._limited[1], transitions=report.transitions, explained=report.explained,
            log=report.log, has_own_log=True, cursor=report.cursor, sources=sources, readings=snapshot.readings,
            interval_s=0.1 if report.has_more else INTERVAL_S,
        )  # fmt: skip

    async def submit(self, key: str, command: Command) -> None:
        raise Refused(READ_ONLY)

    async def cancel(self, key: str) -> None:
        """No operation is ever in progress."""

    async def ask(self, question: Question) -> Answer:
        """For "reach", read everything now and return the errors. For "details", read more about a role."""
        observer = self._observer
        if question.kind == "forecast":
            return Answer((READ_ONLY,))
        if observer and question.kind == "details" and question.subject:
            await observer.read_details(question.subject.id)
            return Answer()
        if observer is None or question.kind != "reach":
            return Answer((say("request-not-supported", kind=question.kind),))
        observer.read_everything()
        await self._wait_for_reads(observer)
        errors = filter(None, (observer.failure, *(source.error for source in observer.sources(INTERVAL_S))))
        return Answer(tuple(errors) or (say("windows-all-read" if observer.is_idle else "windows-still-reading"),))

    async def open_screen(self, role: str, state: State) -> Stream:
        raise Refused(READ_ONLY)

    def watch(self, wake: Callable[[], None]) -> None:
        self._wake = wake

    async def close(self) -> None:
        """End all sessions."""
        observing, self._observing, self._observer, self._has_state = self._observing, None, None, False
        if observing:
            observing.cancel()
            await asyncio.gather(observing, return_exceptions=True)

    async def _started(self, cursor: str) -> Observer:
        async with self._starting:
            if (ended := self._observing) and ended.done():
                await self.close()
                ended.result()  # a fault of the console: the controller logs it, and observes again
            if self._observer is None:
                last_seen = await self._last_seen()
                mirror, history = self._mirror(last_seen), History(cursor, last_seen)
                self._observer = Observer(self._account, self._timing, mirror, history, lambda: self._wake())
                self._observing = asyncio.create_task(self._observer.run())
            return self._observer

    async def _wait_for_reads(self, observer: Observer) -> None:
        """Wait until all is read, for a limited time. A failure ends this only when the nodes were tried again."""
        end, observing = time.monotonic() + self._timing.start_s, self._observing
        while observing and not observing.done() and not observer.is_idle and time.monotonic() < end:
            await asyncio.wait([observing], timeout=0.02)
        if observing and observing.done() and not observing.cancelled():
            await self._started("")
