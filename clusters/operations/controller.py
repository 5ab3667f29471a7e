"""Controls one cluster: observes it, decides, stores the decisions, and only then sends commands.

The process may be killed at any moment: everything that a controller keeps in memory can be lost, and the next step
repairs what is missing. The database is used in threads, the backend in the event loop. New requests and cancellations
are handled immediately, also while an observation takes long.
"""

import asyncio
import logging
from collections.abc import Callable, Sequence, Set
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from math import inf
from time import perf_counter

from django.conf import settings
from django.utils import timezone

from clusters.contract.backend import MAIN_SOURCE, Backend, BackendError, Observation, Refused, Source
from clusters.contract.submitting import submit_to
from clusters.domain.items import ClusterInfo, GroupSet, key_of
from clusters.domain.limits import refuse_all
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Cancel, Effect, Operation, Phase, Status, Submit, Task
from clusters.domain.requests.restarts import sent_key
from clusters.domain.times import pauses
from clusters.ledger import interruptions, ledger, notify, snapshots, sources
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.ledger.pace import Pace
from clusters.ledger.readings.recorder import Recorder
from clusters.operations.decisions import Decision, advance_all, advance_without_time, is_progress_only
from clusters.operations.offline_actions import with_offline_actions
from clusters.operations.replaced_roles import without_replaced
from clusters.operations.risen_risks import without_risen
from clusters.operations.unsafe_starts import without_unsafe

OBSERVE_SECONDS = 30  # reading a large real cluster takes seconds
SEND_SECONDS = 20  # to send a command, not to carry it out
MIN_PAUSE_SECONDS = 0.05  # between observations, so that a busy backend leaves processor time to the others
MAX_RETRY_SECONDS = 4  # well below the 15 seconds after which the quorum is shown as unknown
CURRENT_SECONDS = 1.0  # after this time, a quiet cluster is observed again before a request is read
GRACE = timedelta(seconds=10)  # an observation that starts this long after a command was sent must know its key
FIRST_READING = timedelta(minutes=2)  # after their first observation, backends read details in the background

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Attempt:
    """An attempt to observe the cluster: the observation, or the reason why there is none."""

    started_at: datetime  # wall time
    observation: Observation | None
    error: Message = NOTHING


class Controller:
    """Controls one cluster for one term of its lease. Its methods raise LeaseLost when another process took over."""

    def __init__(
        self,
        cluster_id: int,
        backend: Backend,
        term: int,
        cursor: str = "",
        clock: Callable[[], datetime] = timezone.now,
        writes: DeferredWrites | None = None,
        stopwatch: Callable[[], float] = perf_counter,
    ) -> None:
        self.cluster_id = cluster_id
        self.number = 0  # the last sequence number that this controller knows
        self.has_begun = asyncio.Event()  # its first attempt to observe is stored
        self._backend = backend
        self._term = term
        self._cursor = cursor
        self._clock = clock
        self._pace = Pace()
        self._writes = writes or DeferredWrites()
        self._recorder = Recorder(cluster_id, term, self._writes, stopwatch)
        # By operation key. A task is what the cluster reports about a command.
        self._tasks: dict[str, Task] = {}
        self._sent: dict[str, datetime | None] = {}  # None while the command is being sent
        self._refused: dict[str, Task] = {}
        self._cancelled: set[str] = set()
        self._background: set[asyncio.Task[None]] = set()  # the event loop keeps only weak references
        self._work = asyncio.Event()  # the next two fields say which; a single event costs least while nothing happens
        self._has_requests = False
        self._observe_soon = False
        self._cluster_time: datetime | None = None  # of the last observation
        self._responded_at = clock()
        self._first_observed_at: datetime | None = None
        self._failed_attempts = 0
        self._stored_sources: tuple[Source, ...] = ()  # without their times
        self._may_have_operations = True  # until the database was read
        self._may_end = False

    async def run(self) -> None:
        """Control the cluster until cancelled, or until `end_if_idle` has an effect."""
        loop = asyncio.get_running_loop()
        self._backend.watch(partial(_call_from_any_thread, loop, self._request_observation))
        try:
            await self._control(loop)
        finally:
            for task in self._background:
                task.cancel()

    def wake(self) -> None:
        """Read the new requests and cancellations from the database soon."""
        self._has_requests = True
        self._work.set()

    def end_if_idle(self) -> None:
        """Let `run` return after its present step, unless an operation is open then."""
        self._may_end = True
        self._work.set()

    def _request_observation(self) -> None:
        self._observe_soon = True
        self._work.set()

    async def step(self) -> int | None:
        """Observe once and wait for all that follows from it. Return the new sequence number, if there is one."""
        self._may_have_operations = True
        number = await self.process(await self._observe())
        await asyncio.gather(*self._background)
        await in_database_thread(self._writes.write)
        return number

    async def _observe(self) -> Attempt:
        """Observe the cluster. Every error becomes a part of the result."""
        started_at = self._clock()
        try:
            async with asyncio.timeout(OBSERVE_SECONDS):
                return Attempt(started_at, await self._backend.observe(self._cursor))
        except BackendError as error:
            return Attempt(started_at, None, error.message)
        except TimeoutError:
            return Attempt(started_at, None, say("no-answer-in-time", seconds=OBSERVE_SECONDS))
        except Exception:
            # A fault in one backend must not stop the other clusters, and must be in the log.
            log.exception("cluster %s: the backend failed", log_name(self.cluster_id))
            return Attempt(started_at, None, say("backend-failed"))

    async def process(self, attempt: Attempt | None) -> int | None:
        """Store what follows from the attempt and the open requests, notify other processes, then send the commands."""
        # Other processes store requests, and wake this controller to read them without an observation.
        is_read = attempt is None or self._may_have_operations
        if is_read:
            # Before the database is read, so that a request that is stored meanwhile is not missed.
            self._has_requests = False
        number, effects = await in_database_thread(self._commit, attempt, is_read)
        if number is not None:
            if number != self.number + 1:
                # A request was stored after the database was read for requests.
                self.wake()
            self.number = number
            await notify.position_changed(self.cluster_id, number, is_progress=number == self._pace.progress_commit)
        for effect in effects:
            self._send(effect)
        if attempt and attempt.observation:
            self._record_readings(attempt.observation, attempt.started_at)
        return number

    async def _process_observation(self, attempt: Attempt) -> None:
        """Do the same for an attempt to observe, with less work if it brought nothing new."""
        observation = attempt.observation
        at = attempt.started_at
        if observation is None or not self._is_known(observation):
            await self.process(attempt)
            return
        self._remember(observation, at)
        sources.record_times(self.cluster_id, observation.sources, at, self._writes)
        self._record_readings(observation, at)

    def _record_readings(self, observation: Observation, at: datetime) -> None:
        if self._recorder.start_if_due(at):
            self._writes.prepare(partial(self._recorder.record, observation, at))

    async def _control(self, loop: asyncio.AbstractEventLoop) -> None:
        observing: asyncio.Task[Attempt] | None = None
        due = loop.time()
        outdated_at = inf  # when the last observation of a quiet cluster is too old for a new operation
        try:
            while True:
                if observing is None and loop.time() >= due:
                    # Before the observation starts: it may miss a change that is reported from now on.
                    self._observe_soon = False
                    observing = asyncio.create_task(self._observe())
                    observing.add_done_callback(lambda _: self._work.set())
                await self._wait_for_work(loop, None if observing else due)
                if observing is not None and observing.done():
                    attempt = observing.result()
                    observing = None
                    await self._process_observation(attempt)
                    self.has_begun.set()
                    due = loop.time() + self._pause_after(attempt)
                    is_quiet = attempt.observation is not None and attempt.observation.quiet_interval_s is not None
                    outdated_at = loop.time() + CURRENT_SECONDS if is_quiet else inf
                if self._has_requests and loop.time() > outdated_at:
                    due = loop.time()
                    continue
                if self._has_requests:
                    await self.process(None)
                    due = min(due, outdated_at) if self._may_have_operations else due
                if self._may_end and not self._may_have_operations:
                    return
                self._may_end = False
                if self._observe_soon:
                    due = min(due, loop.time() + MIN_PAUSE_SECONDS)
        finally:
            if observing is not None:
                observing.cancel()

    async def _wait_for_work(self, loop: asyncio.AbstractEventLoop, until: float | None) -> None:
        """Wait until there is work, or until that time of the event loop."""
        timer = loop.call_at(until, self._work.set) if until is not None else None
        try:
            await self._work.wait()
        finally:
            if timer is not None:
                timer.cancel()
        # Before the work is done, so that work that arrives meanwhile is not missed.
        self._work.clear()

    def _pause_after(self, attempt: Attempt) -> float:
        """Return the seconds until the next observation."""
        if observation := attempt.observation:
            quiet_s = None if self._may_have_operations else observation.quiet_interval_s
            return max(quiet_s or observation.interval_s, MIN_PAUSE_SECONDS)
        return float(min(2 ** min(self._failed_attempts, 8) / 2, MAX_RETRY_SECONDS))

    def _is_known(self, observation: Observation) -> bool:
        """Return whether everything in the observation is stored, and no operation waits for it."""
        return (
            not self._may_have_operations
            and _without_times(observation.sources) == self._stored_sources
            and ledger.is_stored(self.cluster_id, observation, self._clock())
        )

    def _remember(self, observation: Observation, at: datetime) -> None:
        self._cluster_time = observation.at
        self._responded_at = at
        self._first_observed_at = self._first_observed_at or at
        self._failed_attempts = 0
        self._tasks = {**observation.tasks}

    def _commit(self, attempt: Attempt | None, is_read: bool) -> tuple[int | None, tuple[Effect, ...]]:
        """Do the part of a step that uses the database, and read the open operations if `is_read`. Runs in a thread."""
        now = self._clock()
        observation = attempt.observation if attempt else None
        if attempt and observation:
            self._remember(observation, attempt.started_at)
        elif attempt:
            self._failed_attempts += 1
        open_operations = ledger.open_operations(self.cluster_id) if is_read else ()
        decision = self._decide(open_operations, attempt, now)
        if observation and open_operations:
            decision = without_replaced(self.cluster_id, observation.state, open_operations, decision)
        observed = observation.state if observation else None
        is_reading = not pauses.is_over(FIRST_READING, self._first_observed_at or now, now)
        decision = without_risen(self.cluster_id, observed, open_operations, decision, may_wait=is_reading)
        decision = without_unsafe(self.cluster_id, observed, open_operations, decision, now, is_reading=is_reading)
        if decision.changed:
            state = snapshots.current(self.cluster_id).state if observed is None else observed
            decision = with_offline_actions(state, open_operations, decision)
        to_store = observation
        if attempt and not observation:
            to_store = self._last_known(attempt.error, now)
        changed = decision.changed
        number = ledger.commit(self.cluster_id, self._term, to_store, changed, now, self._pace, open_operations)
        self._may_have_operations = bool(open_operations)
        if to_store:
            self._stored_sources = _without_times(to_store.sources)
        # After the commit, so that events that could not be stored are read again.
        if observation:
            self._cursor = observation.cursor
        return number, decision.effects

    def _decide(self, open_operations: Sequence[Operation], attempt: Attempt | None, now: datetime) -> Decision:
        by_key = {operation.key: operation for operation in open_operations}
        self._forget_all_but({sent_key(one.key, one.has_stopped) for one in open_operations})
        is_fresh = attempt is not None and attempt.observation is not None
        silence = timedelta(0)
        if open_operations and attempt is not None and attempt.observation is None:
            silence = sources.time_without_response(self.cluster_id, now)
        if self._cluster_time is None:
            return advance_without_time(open_operations, silence)
        sent = self._recently_sent(attempt.started_at if attempt else now)
        # The cluster never reports a command that it refused, so the controller remembers the refusal itself.
        tasks = {**self._tasks, **self._refused}
        if any(one.status is Status.QUEUED or one.key not in tasks for one in open_operations):
            overdue = interruptions.overdue_operations(self.cluster_id, now)
            by_key = {key: replace(one, is_overdue=key in overdue) for key, one in by_key.items()}
        has_queue = any(one.batch and one.status is Status.QUEUED for one in open_operations)
        sets = snapshots.current(self.cluster_id).state.all(GroupSet) if has_queue else ()
        decision = advance_all(
            by_key.values(),
            tasks,
            now=self._cluster_time,
            sent=sent,
            cancelled=self._cancelled,
            fresh=is_fresh,
            silence=silence,
            sets=sets,
            state=attempt.observation.state if attempt and attempt.observation else None,
        )
        due = tuple(
            operation
            for operation in decision.changed
            if not is_progress_only(by_key[operation.key], operation) or self._pace.is_operation_due(operation.key, now)
        )
        return replace(decision, changed=due)

    def _recently_sent(self, started_at: datetime) -> frozenset[str]:
        """Return the keys that an observation started at that time may not know yet."""
        # An observation may take long, so the command may also have been sent after it started.
        first = started_at - GRACE
        last = started_at + 2 * timedelta(seconds=OBSERVE_SECONDS + SEND_SECONDS)
        sent = self._sent.copy()  # the event loop changes it while this thread runs
        return frozenset(key for key, at in sent.items() if at is None or first < at < last)

    def _forget_all_but(self, open_keys: Set[str]) -> None:
        for memory in (self._sent, self._refused):
            for key in set(memory) - set(open_keys):
                del memory[key]
        self._cancelled &= set(open_keys)

    def _last_known(self, error: Message, now: datetime) -> Observation:
        """Return the last known state for a cluster that does not respond: every action is refused with the reason, and
        after a while the quorum is unknown."""
        snapshot = snapshots.current(self.cluster_id)
        state = refuse_all(snapshot.state, error)
        info = state.find(ClusterInfo, "self")
        patience = timedelta(seconds=settings.STALE_AFTER_SECONDS)
        if info is not None and pauses.is_over(patience, self._responded_at, now):
            state = state.with_changes([(key_of(info), replace(info, has_quorum=None))])
        return Observation(snapshot.at or now, state, cursor=self._cursor, sources=(Source(MAIN_SOURCE, None, error),))

    def _send(self, effect: Effect) -> None:
        """Send in the background. The key is recorded here, because the next step can run before the task starts."""
        if isinstance(effect, Submit):
            self._sent[effect.key] = None
            task = asyncio.create_task(self._submit(effect))
        else:
            self._cancelled.add(effect.key)
            task = asyncio.create_task(self._cancel(effect))
        self._background.add(task)
        task.add_done_callback(self._background.discard)

    async def _submit(self, submit: Submit) -> None:
        try:
            async with asyncio.timeout(SEND_SECONDS):
                await submit_to(self._backend, submit.key, submit.command, submit.confirmed)
            self._sent[submit.key] = self._clock()
        except Refused as refused:
            self._refused[submit.key] = Task(Phase.FAILED, message=refused.message)
        except Exception as error:
            # The command may have arrived. The first observation that starts from now on decides, by the replay rule.
            self._sent[submit.key] = self._clock() - GRACE
            self._log_failure("submit", submit.key, error)
        self._request_observation()

    async def _cancel(self, cancel: Cancel) -> None:
        try:
            async with asyncio.timeout(SEND_SECONDS):
                await self._backend.cancel(cancel.key)
        except Exception as error:
            self._cancelled.discard(cancel.key)  # so that it is sent again
            self._log_failure("cancel", cancel.key, error)
        self._request_observation()

    def _log_failure(self, call: str, key: str, error: Exception) -> None:
        if isinstance(error, BackendError | TimeoutError):
            log.warning(
                "cluster %s: %s of %s did not reach the cluster: %r", log_name(self.cluster_id), call, key, error
            )
        else:
            log.error("cluster %s: %s of %s failed", log_name(self.cluster_id), call, key, exc_info=error)


def _without_times(observed: Sequence[Source]) -> tuple[Source, ...]:
    return tuple(replace(source, seen_at=None) for source in observed)


def _call_from_any_thread(loop: asyncio.AbstractEventLoop, function: Callable[[], None]) -> None:
    # Backends may call this from threads of their drivers, where an asyncio event must not be used.
    loop.call_soon_threadsafe(function)
