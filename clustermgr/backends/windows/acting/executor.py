"""Runs the procedures of one cluster in the background, and continues those that a restart has interrupted."""

import asyncio
import logging
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import groupby

from clustermgr.backends.answer_file import no_password
from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.endings import Ended
from clustermgr.backends.windows.acting.handlers import Handlers
from clustermgr.backends.windows.acting.inspector import Inspector
from clustermgr.backends.windows.acting.job import Abandoned, Job
from clustermgr.backends.windows.acting.journal import LEFT, Journal, Store
from clustermgr.backends.windows.acting.restorer import Restorer
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.sender import Sender
from clustermgr.backends.windows.acting.temporary import TemporaryChanges
from clustermgr.backends.windows.observing.observer import Observer
from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.remoting.account import Account
from clusters.contract.access_checks import Secrets
from clusters.domain.commands import Command, Replay
from clusters.domain.events.attribution import LeavingRoles
from clusters.domain.items import key_of
from clusters.domain.log import Transition
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Operation, Phase, Task
from clusters.domain.placement.leaving_nodes import marked_as_shutting_down
from clusters.domain.requests.announced_stops import LEAVING
from clusters.domain.state import State
from clusters.domain.values.impact import Impact
from clusters.domain.values.node_states import IN_SERVICE

CLEAN_UP_SECONDS = 60.0
FIRST_LOOK_SECONDS = 8.0
CANCELLED_EARLY = say("cancelled-before-start")

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Acting:
    """What a backend needs to change its cluster. `commands` are all that the console has.

    Without `may_send`, operations that began earlier only read their results.
    """

    handlers: Handlers
    commands: Sequence[type[Command]]
    store: Store
    may_send: bool = True
    guest_password: Secrets = no_password  # by the key of an answer file


class Executor:
    """`wake` is called when a task has changed."""

    def __init__(
        self, acting: Acting, account: Account, observer: Observer, timing: Timing, wake: Callable[[], None]
    ) -> None:
        self._handlers = acting.handlers
        self._store = acting.store
        self._guest_password = acting.guest_password
        self._may_send = acting.may_send
        self._observer = observer
        self._inspector = Inspector(observer, timing)
        self._sender = Sender(account, timing.patience_s, observer.candidates, lambda: observer.cluster_id)
        self._timing = timing
        self._wake = wake
        self._jobs: dict[str, Job] = {}
        self._running: dict[str, asyncio.Task[None]] = {}
        self._temporary = TemporaryChanges(acting.store)
        self._restorer = Restorer(self._temporary, acting.handlers, timing, self._run_of, self._is_busy)
        self._loading = asyncio.Lock()
        self._is_loaded = False
        self._leaving = LeavingRoles()
        self._cleaned_at = clock.monotonic()

    def knows(self, key: str) -> bool:
        return key in self._jobs

    async def tasks(self) -> dict[str, Task]:
        if self._jobs and clock.monotonic() - self._cleaned_at > CLEAN_UP_SECONDS:
            await self._forget_ended()
        if self._is_loaded and self._may_send:
            self._restorer.start_next(self._inspector.state)
        return {key: job.task for key, job in self._jobs.items()}

    def with_shutdowns(self, state: State) -> State:
        """Return the state in which the nodes that a procedure is stopping say so. Windows does not report that."""
        jobs = (self._jobs[key] for key in self._running if key in self._jobs)
        stopping = (job.command for job in jobs if not job.journal.end and LEFT not in job.journal.values)
        leaving = {command.subject.id for command in stopping if isinstance(command, LEAVING)}
        nodes = [node for node in state.nodes() if node.id in leaving and node.state in IN_SERVICE]
        return state.with_changes((key_of(node), marked_as_shutting_down(node)) for node in nodes) if nodes else state

    def attribute(self, transitions: Sequence[Transition], before: State) -> tuple[Transition, ...]:
        """Return the transitions, with the operations that caused them. `before` is the last observed state."""
        attributed: list[Transition] = []
        for at, changes in groupby(transitions, key=lambda transition: transition.at):
            operations = [Operation(key, job.command) for key, job in self._jobs.items() if job.was_at_work(at)]
            attributed += self._leaving.attribute(list(changes), before, operations)
        return tuple(attributed)

    async def load(self) -> None:
        """Continue the stored commands, once. Those that have ended meanwhile get a moment to find their result: the
        controller would report them as lost if their time is over."""
        async with self._loading:
            if not self._is_loaded:
                await self._store.delete_ended()
                await self._temporary.load()
                for operation, body in await self._store.load():
                    self._resume(operation, body)
                self._is_loaded = True
                await _first_looks(self._jobs.values())

    def start(self, key: str, command: Command, confirmed: Impact | None = None) -> None:
        self._start(self._add(key, command, Journal.new(confirmed)))

    def reading_run(self, like: Command) -> Run:
        """Return a run that can only read, and is no operation. Refusals are explained like those of this command."""
        job = Job("", like, Journal(), self._store, lambda: None)
        job.call_refusal = say("cluster-read-only")
        return Run(job, (), self._inspector, self._sender, self._timing, no_password, self._temporary)

    async def cancel(self, key: str) -> None:
        """Stop a procedure that has sent nothing, also one that waits for its turn. Others get the request."""
        if (running := self._running.get(key)) is None or (job := self._jobs[key]).journal.end:
            return
        if not job.has_begun:
            running.cancel()
            job.end(Phase.CANCELLED, CANCELLED_EARLY)
        with suppress(Abandoned):
            await job.request_cancel()

    async def close(self) -> None:
        running = list(self._running.values())
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)
        await self._restorer.close()
        await self._sender.close()

    def _run_of(self, job: Job) -> Run:
        jobs = self._jobs.values()
        return Run(job, jobs, self._inspector, self._sender, self._timing, self._guest_password, self._temporary)

    def _is_busy(self, subject: str) -> bool:
        return any(job.command.subject.id == subject for key, job in self._jobs.items() if key in self._running)

    def _add(self, key: str, command: Command, journal: Journal) -> Job:
        self._jobs[key] = Job(key, command, journal, self._store, self._wake)
        return self._jobs[key]

    def _start(self, job: Job) -> None:
        self._running[job.key] = asyncio.create_task(self._carry_out(job))
        self._running[job.key].add_done_callback(lambda _: self._running.pop(job.key))

    def _resume(self, operation: Operation, body: bytes | None) -> None:
        try:
            job = self._add(operation.key, operation.command, Journal.parse(body) if body else Journal())
        except TypeError, ValueError:
            self._add(operation.key, operation.command, Journal()).end(Phase.UNKNOWN, say("outcome-unknown"))
            return
        job.call_refusal = self._observer.endpoint_refusal
        if operation.is_overdue or (operation.deadline is not None and operation.deadline <= clock.now()):
            job.call_refusal = say("windows-interrupted-too-long")
        job.call_refusal = job.call_refusal if self._may_send else say("windows-made-read-only")
        job.may_clean_up = self._may_send
        if job.journal.end:
            return
        if operation.cancel_requested and not job.has_begun:
            job.end(Phase.CANCELLED, CANCELLED_EARLY)
        elif not job.has_begun and (operation.command.replay is Replay.ONCE or job.call_refusal):
            job.end(Phase.FAILED, say("windows-never-sent"))
        elif body:
            self._start(job)
        else:
            del self._jobs[job.key]  # the controller submits it again

    async def _carry_out(self, job: Job) -> None:
        try:
            with suppress(Abandoned):
                await self._follow_procedure(job)
                await job.save()
        except Exception:
            log.exception("the result of %s could not be stored", job.key)

    async def _follow_procedure(self, job: Job) -> None:
        run = self._run_of(job)
        try:
            await self._restorer.admit(job.command)
            remark = await self._handlers[type(job.command)].procedure(run, job.command)
        except Ended as ended:
            job.end(ended.phase, ended.message)
        except Abandoned:
            raise
        except Exception:
            log.exception("%s (%s) failed in the console", job.key, job.command.name)
            job.end(Phase.UNKNOWN if job.has_begun else Phase.FAILED, say("windows-procedure-failed"))
        else:
            job.end(Phase.SUCCEEDED, remark or NOTHING)

    async def _forget_ended(self) -> None:
        """Forget the operations whose end the controller has stored, also those that it has given up."""
        self._cleaned_at, known = clock.monotonic(), set(self._jobs)
        for key in known.difference(await self._store.delete_ended()):
            self._jobs.pop(key, None)
            if task := self._running.get(key):
                task.cancel()


async def _first_looks(jobs: Iterable[Job]) -> None:
    with suppress(TimeoutError):
        async with asyncio.timeout(FIRST_LOOK_SECONDS):
            for job in [job for job in jobs if not job.journal.end]:
                await job.has_looked.wait()
