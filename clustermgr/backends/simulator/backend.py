"""The backend of simulated clusters. Cluster time advances with the wall clock, multiplied by the cluster's speed.

The time at which a command takes effect is stored before the command is applied. A checkpoint and the later commands
therefore restore the same cluster, whenever the process was killed. So operations that are newer than the checkpoint
must not be deleted. Their own times are not exact enough, because the controller writes them from an earlier copy.
"""

import asyncio
import time
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, tzinfo
from typing import Any, Protocol

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.cluster.catching_up import catch_up
from clustermgr.backends.simulator.cluster.older_clusters import complete_older
from clustermgr.backends.simulator.engine import checkpoint, readings
from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.forecast import FORECAST_THREADS, forecast
from clustermgr.backends.simulator.nodes import system_log
from clusters.contract.backend import (
    MAIN_SOURCE,
    Answer,
    Observation,
    Pixels,
    Question,
    Refused,
    Source,
    Stream,
    Unreachable,
)
from clusters.domain.actions import registry
from clusters.domain.commands import Command
from clusters.domain.incidents.node_logs import NODE_LOG
from clusters.domain.items import Limits
from clusters.domain.limits import ANY, name_of
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.impact import Impact

CHECKPOINT_SECONDS = 600.0  # between checkpoints, in wall time; a restart repeats what happened since, but much faster
MIN_CHECKPOINT_SECONDS = 30.0
MAX_REPEATED = 10_000  # changes and timers after which a checkpoint is saved earlier: about two seconds of work
SLOW_RECOVERY_SECONDS = 2.0
MAX_STEP_SECONDS = 60.0  # maximum time that one observation adds, for example after the computer was suspended
# Between observations. Changes are never late, because the next timer is known. Pages show that the state is less than
# 20 seconds old, and they learn its age every 10 seconds.
MIN_INTERVAL_SECONDS = 0.25
MAX_INTERVAL_SECONDS = 8.0


@dataclass(frozen=True, slots=True)
class Input:
    """A command, or a cancellation if `command` is None. `at` is the cluster time at which it took effect, or None."""

    at: datetime | None
    key: str
    command: Command | None
    confirmed: Impact | None = None


@dataclass(frozen=True, slots=True)
class Saved:
    """What is stored of a simulated cluster. `at` is the cluster time of the last observation, None for a new cluster;
    `inputs` are the commands since the checkpoint (all, if there is none), in the order in which they take effect."""

    checkpoint: bytes | None = None
    at: datetime | None = None
    inputs: Sequence[Input] = ()


class Store(Protocol):
    """Stores simulated clusters."""

    async def load(self) -> Saved: ...
    async def save(self, checkpoint: bytes, at: datetime) -> None: ...
    async def record_arrivals(self, at: datetime, requests: Sequence[tuple[str, bool]]) -> None: ...


class Partner(Protocol):
    """The cluster with which a simulated one replicates."""

    async def has_news(self, engine: Engine) -> bool:
        """Read its state, and return whether the engine has to be told."""
        ...

    def tell(self, engine: Engine) -> bool:
        """Apply what was read, and return whether that has changed the engine."""
        ...


class Simulator:
    """One simulated cluster. `build` creates it in its first state; `clock` is the wall clock in seconds, `zone` the
    time zone of the hours that administrators set (P13). Checkpoints are `checkpoint_s` apart. `complete` adds to
    each observed state what the engine does not simulate. One observation adds at most `max_step_s`. If the
    cluster `catches_up`, the first one also adds the time by which it is behind the wall clock."""

    def __init__(
        self,
        build: Callable[[], Engine],
        tables: Tables,
        store: Store,
        clock: Callable[[], float] = time.monotonic,
        zone: tzinfo = UTC,
        checkpoint_s: float = CHECKPOINT_SECONDS,
        complete: Callable[[State], State] = lambda state: state,
        partner: Partner | None = None,
        max_step_s: float = MAX_STEP_SECONDS,
        catches_up: bool = False,
    ) -> None:
        self._build = build
        self._tables = tables
        self._store = store
        self._clock = clock
        self._zone = zone
        self._checkpoint_s = checkpoint_s
        self._complete = complete
        self._partner = partner
        self._max_step_s = max_step_s
        self._catches_up = catches_up
        self._has_unsaved_news = False
        self._engine: Engine | None = None
        self._recovery: asyncio.Task[Engine] | None = None
        self._thread_work: asyncio.Future[Any] | None = None
        self._inbox: deque[Input] = deque()
        self._lock = asyncio.Lock()
        self._observed_at = 0.0
        self._submitted_at = 0.0
        self._fraction_ms = 0.0
        self._saved_at = 0.0
        self._saved_count = -1
        self._wake: Callable[[], None] = lambda: None

    async def observe(self, cursor: str) -> Observation:
        """Advance the cluster by the time that has passed, and return its state. Raises Unreachable if the stored data
        cannot be read."""
        async with self._lock:
            engine = await self._ready()
            position = int(cursor or 0)
            # Before time advances, so that it contains only what is stored or will be reported again.
            engine.journal.forget(position)
            if self._partner and await self._partner.has_news(engine):
                await self._in_thread(self._listen, self._partner, engine)
            if self._is_checkpoint_due(engine) or self._has_unsaved_news:
                await self._store.save(await self._in_thread(checkpoint.save, engine), engine.moment())
                self._has_unsaved_news = False
            batch = tuple(self._inbox)
            if batch:  # stays in the inbox until it has taken effect, because this observation may be cancelled
                # An idle cluster is seconds behind the clock, and a command must not take effect before it was sent.
                if self._submitted_at > self._observed_at:
                    await self._in_thread(engine.run_until, engine.now + self._passed_ms(engine, self._submitted_at))
                await self._store.record_arrivals(engine.moment(), [(one.key, one.command is None) for one in batch])
            if batch or self._is_timer_due(engine):
                return await self._in_thread(self._observe, engine, position, len(batch))
            # Nothing to calculate: starting a thread would take longer.
            return self._observe(engine, position, 0)

    async def submit(self, key: str, command: Command, confirmed: Impact | None = None) -> None:
        """Carry out the command at the next observation; a known key has no effect."""
        self._receive(Input(None, key, command, confirmed))

    async def cancel(self, key: str) -> None:
        """Cancel the command at the next observation."""
        self._receive(Input(None, key, None))

    def _receive(self, entry: Input) -> None:
        self._inbox.append(entry)
        self._submitted_at = self._clock()
        self._wake()

    async def ask(self, question: Question) -> Answer:
        """Return a forecast, or the log of a node. For a forecast, the lock is only needed for the copy."""
        if question.kind == NODE_LOG and question.subject and question.since:
            return await self._node_log(question.subject.id, question.since)
        if question.kind != "forecast" or question.command is None:
            return Answer((say("request-not-supported", kind=question.kind),))
        async with self._lock:
            ahead = await self._in_thread(checkpoint.fork, await self._ready())
        commands = (question.command, *question.also)
        return await asyncio.get_running_loop().run_in_executor(FORECAST_THREADS, forecast, ahead, commands)

    async def _node_log(self, node: str, since: datetime) -> Answer:
        async with self._lock:
            engine = await self._ready()
            if node not in engine.world.powered:
                raise Unreachable(say("node-has-no-power", node=node))
            return Answer(node_log=system_log.read(engine, node, since))

    async def open_screen(self, role: str, state: State) -> Stream:
        """Refuse it: pages draw the screens of simulated machines."""
        raise Refused(say("screen-simulated"))

    async def read_screen(self, role: str, state: State) -> Pixels:
        raise Refused(say("screen-simulated"))

    def watch(self, wake: Callable[[], None]) -> None:
        """Call `wake` after each command, because its effect can be observed immediately."""
        self._wake = wake

    async def close(self) -> None:
        """Save a checkpoint, so that the next start is quick."""
        async with self._lock:
            await self._wait_for_thread()
            if self._engine is not None and not self._inbox:
                body = await self._in_thread(checkpoint.save, self._engine)
                await self._store.save(body, self._engine.moment())

    async def _in_thread[T](self, function: Callable[..., T], *arguments: object) -> T:
        """Call a function that uses the engine. It continues if the caller is cancelled, such as after a timeout."""
        work = asyncio.ensure_future(asyncio.to_thread(function, *arguments))
        self._thread_work = work
        return await asyncio.shield(work)

    async def _wait_for_thread(self) -> None:
        """Wait for the work of a cancelled caller, because only one thread may use the engine."""
        if self._thread_work is not None:
            await asyncio.wait([self._thread_work])

    async def _ready(self) -> Engine:
        await self._wait_for_thread()
        if self._engine is None:
            # An observation that takes too long is cancelled. The next one waits for the same recovery: if each began a
            # new one on a busy computer, none would ever end.
            if self._recovery is None:
                self._recovery = asyncio.create_task(self._recover())
            recovery = self._recovery
            try:
                self._engine = await asyncio.shield(recovery)
            finally:
                if recovery.done():
                    self._recovery = None
        return self._engine

    async def _recover(self) -> Engine:
        """Return the cluster as it was stored. Raises Unreachable."""
        began = self._clock()
        try:
            saved = await self._store.load()
            engine = await asyncio.to_thread(recover, saved, self._build, self._tables, self._zone)
        except checkpoint.UnreadableCheckpoint as unreadable:
            # Creating the cluster again would delete data that an administrator may still want to rescue.
            raise Unreachable(unreadable.message) from unreadable
        _set_limits(engine)
        engine.nodes_changed()
        unapplied = [entry for entry in saved.inputs if entry.at is None]
        self._inbox.extendleft(reversed(unapplied))  # a repeated key has no effect
        catches_up = self._catches_up and engine.facts.cluster.speed == 1
        if catches_up and _behind_s(engine) > self._max_step_s:
            await asyncio.to_thread(self._catch_up, engine, unapplied)
        self._observed_at = self._saved_at = self._clock()
        # After a slow recovery, a checkpoint is due soon, because another crash would repeat it.
        unsaved = MAX_REPEATED + 1 if self._observed_at - began > SLOW_RECOVERY_SECONDS else 1
        self._saved_count = engine.journal.count + engine.timeline.count - unsaved
        if catches_up:
            self._observed_at -= max(0, _behind_s(engine))
        return engine

    def _catch_up(self, engine: Engine, unapplied: Sequence[Input]) -> None:
        """Advance to the wall clock. A restart cannot repeat this, so a checkpoint has to follow."""
        for entry in unapplied:  # first, or they would begin after their deadlines
            _apply(engine, entry)
        catch_up(engine, _ms(engine, datetime.now(UTC)))
        self._has_unsaved_news = True

    def _listen(self, partner: Partner, engine: Engine) -> None:
        """A restart cannot repeat what the partner has said, so a checkpoint has to follow before time advances."""
        self._has_unsaved_news |= partner.tell(engine)

    def _observe(self, engine: Engine, cursor: int, arrived: int) -> Observation:
        for _ in range(arrived):
            _apply(engine, self._inbox.popleft())
        engine.run_until(engine.now + self._passed_ms(engine, self._clock()))
        transitions, log = engine.journal.since(cursor)
        at = engine.moment()
        state = engine.state()
        copying = tuple(copying for of in engine.tables.copying for copying in of(engine))
        return Observation(
            at=at, state=self._complete(state), tasks=dict(engine.tasks), transitions=transitions, log=log,
            cursor=str(engine.journal.count), sources=(Source(MAIN_SOURCE, datetime.now(UTC)),),
            interval_s=self._interval_s(engine), readings=readings.Readings(engine.tables.usage, state, at, copying),
            last_copies=next((of(engine) for of in engine.tables.last_copies), {}),
        )  # fmt: skip

    def _is_timer_due(self, engine: Engine) -> bool:
        """Return whether a timer has expired since the last observation."""
        at = engine.timeline.next_at()
        passed_ms = (self._clock() - self._observed_at) * 1000 * engine.facts.cluster.speed
        return at is not None and at <= engine.now + passed_ms + 1  # and a fraction of a millisecond from before

    def _passed_ms(self, engine: Engine, now: float) -> int:
        """Return the cluster time from the last observation until `now`, and keep the fraction of a millisecond."""
        passed = min(now - self._observed_at, self._max_step_s)
        self._observed_at = now
        self._fraction_ms += passed * 1000 * engine.facts.cluster.speed
        whole = int(self._fraction_ms)
        self._fraction_ms -= whole
        return whole

    def _interval_s(self, engine: Engine) -> float:
        """Return the time until the next timer expires, within limits."""
        speed = engine.facts.cluster.speed
        at = engine.timeline.next_at()
        # Idle clusters are observed together, at full seconds: waking the process takes longer than an observation.
        longest = MAX_INTERVAL_SECONDS - self._clock() % 1
        if not speed or at is None:
            return longest
        return min(max((at - engine.now) / 1000 / speed, MIN_INTERVAL_SECONDS), longest)

    def _is_checkpoint_due(self, engine: Engine) -> bool:
        now = self._clock()
        count = engine.journal.count + engine.timeline.count
        # A restart repeats everything since the last checkpoint. After a storm of failures, that would take minutes.
        has_much_to_repeat = count - self._saved_count > MAX_REPEATED
        wait_s = min(MIN_CHECKPOINT_SECONDS, self._checkpoint_s) if has_much_to_repeat else self._checkpoint_s
        if now - self._saved_at < wait_s or count == self._saved_count:
            return False
        self._saved_at = now
        self._saved_count = count
        return True


def recover(saved: Saved, build: Callable[[], Engine], tables: Tables, zone: tzinfo) -> Engine:
    """Return the cluster as it was at the last observation: from a checkpoint or its first state, with the later
    commands."""
    engine = checkpoint.restore(saved.checkpoint, tables) if saved.checkpoint else build()
    complete_older(engine)
    engine.zone = zone  # first, because it decides when roles fail back
    for entry in saved.inputs:
        if entry.at is not None:
            engine.run_until(_ms(engine, entry.at))
            _apply(engine, entry)
    if saved.at is not None:
        engine.run_until(_ms(engine, saved.at))
    engine.state()  # here, because this runs in a thread: the first snapshot contains every object
    return engine


def _set_limits(engine: Engine) -> None:
    """Refuse the commands that have no handler, for every object."""
    handlers = engine.tables.commands
    missing = dict.fromkeys(name_of(command) for command, _ in registry.commands() if command not in handlers)
    engine.facts.put(Limits(ANY, refuses=tuple((name, say("not-supported", command=name)) for name in missing)))


def _apply(engine: Engine, entry: Input) -> None:
    if entry.command is None:
        engine.cancel(entry.key)
    else:
        gate.submit(engine, entry.key, entry.command, entry.confirmed)


def _ms(engine: Engine, at: datetime) -> int:
    return (at - engine.origin) // timedelta(milliseconds=1)


def _behind_s(engine: Engine) -> float:
    return (datetime.now(UTC) - engine.moment()).total_seconds()
