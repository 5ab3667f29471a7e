"""Shuts a whole Pacemaker cluster down and starts it, and observes it while it is stopped.

The order is that of `pcs cluster stop --all` and `crm cluster stop --all`: Pacemaker on all nodes, then Corosync.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from functools import partial

from clustermgr.backends.pacemaker.acting.background import SingleTask
from clustermgr.backends.pacemaker.acting.migration_queue import ANY, QueuedRequest
from clustermgr.backends.pacemaker.acting.operation_tracker import CANNOT_BE_CANCELLED
from clustermgr.backends.pacemaker.observing.queries import query_corosync_conf
from clustermgr.backends.pacemaker.parsing.corosync_identity import read_identity
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.starting import StartingCluster
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.whole_cluster import hold, refusals, services
from clustermgr.backends.pacemaker.whole_cluster.departures import Departures
from clustermgr.backends.pacemaker.whole_cluster.outage import STOPPED, Outage, stopped_node
from clustermgr.backends.pacemaker.whole_cluster.runs import (
    START_BY_HAND,
    STOP_BY_HAND,
    Shutdown,
    Start,
    Step,
    has_started_again,
)
from clusters.contract.backend import MAIN_SOURCE, Answer, Observation, Question, Refused, Unreachable
from clusters.contract.ssh.errors import ServiceStopped, TransportError, common_reason
from clusters.contract.ssh.transport import Transport
from clusters.domain.addresses import is_remote
from clusters.domain.commands import StartCluster, StopCluster
from clusters.domain.items import key_of
from clusters.domain.log import LogEntry
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import ENDINGS, RUNNING, Task
from clusters.domain.state import State

LastSeen = Callable[[], Awaitable[State]]
"""Returns the state that the console has stored."""
STOPPED_INTERVAL_SECONDS = 2.0


class PoweringCluster(StartingCluster):
    """The part of the Pacemaker backend for the whole cluster. `outage` is set while Pacemaker runs nowhere."""

    def __init__(
        self,
        transports: Iterable[Transport],
        name: str,
        own: str,
        now: Callable[[], datetime],
        last_seen: LastSeen | None,
    ) -> None:
        super().__init__(transports, name, own, now)
        self.outage: Outage | None = None
        self._last_seen = last_seen
        self._departures = Departures()
        self._errors: Mapping[str, TransportError] = {}
        self._runs: dict[str, Shutdown | Start] = {}  # by operation key
        self._sending = SingleTask()

    # observing

    async def _read(self) -> tuple[dict[str, View], dict[str, TransportError], ChosenView | None]:
        """After a restart of the console, the stored state tells which servers belong to the cluster."""
        if self._last_seen and not self._is_observed:
            self._observer.membership.learn(await self._last_seen())
        return await super()._read()

    def _notice(self, errors: Mapping[str, TransportError]) -> None:
        """Begin an observation, with the errors of its nodes."""
        self._errors = errors
        self._departures.notice_silence(errors)

    def _stopped_nodes(self) -> list[str]:
        """Return the names of the nodes that answer that Pacemaker is not running."""
        stopped = (node for node, error in self._errors.items() if isinstance(error, ServiceStopped))
        return sorted(node for node in stopped if node in self.transports)

    async def _observe_outage(self, cursor: str) -> Observation:
        """Observe a cluster that no node returns. Raises Unreachable unless one says that Pacemaker is stopped."""
        self._use_only_members()
        stopped = self._stopped_nodes()
        before = self._state
        if stopped and not before.nodes() and self._last_seen:
            before = await self._last_seen()
        if not stopped or not before.nodes():
            self.outage = None
            raise Unreachable(common_reason(self._errors))
        states = await services.read_states(self.transports, stopped)
        votes = await services.read_corosync_votes(self.transports, states)
        outage = self.outage = Outage(states, self._errors, votes)
        state = outage.applied_to(before)
        self._state = before if state == before else state
        self._newest_config = (0, 0)  # the node that stopped last may be the one that stays off
        error = outage.error(state)
        at = self._now() + self._clock_offset
        self._source_status.record_answers(stopped if error else (MAIN_SOURCE, *stopped), self._now())
        silent = {node: reason for node, reason in self._errors.items() if node not in stopped}
        orderly = [node for node, states in outage.stopped.items() if states.is_orderly]
        tasks = await self._continue_runs(lambda run: run.in_outage(outage, state))
        return Observation(
            at=at,
            state=self._state,
            tasks={**dict.fromkeys(self._operations.goals, RUNNING), **tasks, **self._operations.ended},
            log=tuple(self._departures.events(state, (), orderly, at)),
            logs_transitions=False,
            cursor=cursor,
            sources=tuple(self._source_status.sources(error, silent, STOPPED_INTERVAL_SECONDS, pushes=False)),
            interval_s=1.0 if self._runs else STOPPED_INTERVAL_SECONDS,
        )

    def _with_stopped_nodes(self, state: State) -> State:
        """Return the state of an untrusted view with the nodes that are known to be stopped."""
        stopped = self._stopped_nodes()
        return state.with_changes((key_of(one), stopped_node(one)) for one in state.nodes() if one.name in stopped)

    def _departure_events(self, state: State, at: datetime) -> list[LogEntry]:
        if self.chosen is None or not self.chosen.trusted:  # a crash is not known as such
            return []
        return self._departures.events_of_running_cluster(state, self._answers, self._stopped_nodes(), at)

    async def _continue_runs(self, step_of: Callable[[Shutdown | Start], Step]) -> dict[str, Task]:
        """Take the next step of each shutdown and start, and return their tasks."""
        tasks = {}
        for key, run in list(self._runs.items()):
            if isinstance(run, Start) and await self._waits_for_sbd():
                run.wait_longer()
            step = step_of(run)
            tasks[key] = replace(step.task, against_cancelling=CANNOT_BE_CANCELLED)
            if step.task.phase in ENDINGS:
                tasks[key] = step.task
                del self._runs[key], self._operations.goals[key]
                self._operations.end(key, step.task)
            elif step.program:
                await self._sending.begin(partial(self._send_step, run, step))
        return tasks

    async def _waits_for_sbd(self) -> bool:
        return await services.waits_for_sbd([self.transports[node] for node in self._stopped_nodes()])

    async def _send_step(self, run: Shutdown | Start, step: Step) -> None:
        programs = {node: step.program for node in step.nodes if node in self.transports}
        run.failure = await services.run_together(self.transports, programs, STOP_BY_HAND)

    # commands

    def why_untrusted(self, command: type | None = None) -> Message:
        if self.chosen is None and self.outage:
            return self.outage.error(self._state) or STOPPED
        return super().why_untrusted(command)

    def _shutdown_refusal(self) -> Message:
        if reason := self.why_untrusted():
            return reason
        return refusals.shutdown_refusal(
            self._trusted_view(), self.transports, self.harm_checks.hypervisor.down_nodes()
        )

    def _start_refusal(self) -> Message:
        """Return why no missing node can be started, or NOTHING."""
        return common_reason(self._errors) if self._errors and not self._stopped_nodes() else NOTHING

    async def _shut_down(self, key: str) -> None:
        """Begin a shutdown, or continue it after a restart of the console. Raises Refused or Unreachable."""
        view = self.view
        if view is None and self.outage is None:
            raise Unreachable(self.why_untrusted())
        if view is None or has_started_again(key, view) or any(one.shutdown for one in hold.marked_members(key, view)):
            self._follow(key, Shutdown(key))
            return
        view = self._trusted_view()
        if reason := self._shutdown_refusal():
            raise Refused(reason)
        if self._has_to_wait(QueuedRequest(key, ANY, partial(self._shut_down, key), command=StopCluster()), view):
            return
        self.harm_checks.confirmations.require(key)
        members = hold.members(view)
        if reason := await self.harm_checks.shutdown_refusal(view):
            raise Refused(reason)
        # Corosync runs already, so this only proves that each node answers, and that the account has the right.
        tests = {node.name: services.START_COROSYNC for node in members if not node.shutdown}
        if reason := await services.run_together(self.transports, tests, STOP_BY_HAND):
            raise Refused(reason)
        run = Shutdown(key, [node.id for node in members])
        with self._operations.starting(key):
            pace = self.harm_checks.hypervisor.stop_pace(view)
            await self._executor.change_or_raise(hold.write(key, pace, view, self._cluster_time(view)))
            await self._send_step(run, Step(RUNNING, services.STOP_PACEMAKER, [*self._answers]))
        self._follow(key, run)

    async def _start(self, key: str) -> None:
        """Start the stopped nodes. Corosync comes first on all of them, so that Pacemaker starts on none if one fails,
        which the others would fence. Raises Refused or Unreachable."""
        if self.chosen is None and self.outage is None:
            raise Unreachable(self.why_untrusted())
        self.harm_checks.confirmations.require(key)
        remote = {node.name for node in self._state.nodes() if is_remote(node)}
        nodes = {node: self.transports[node] for node in self._stopped_nodes() if node not in remote}
        programs = await asyncio.gather(*map(self._corosync_start, nodes.values()))
        corosync = dict(zip(nodes, programs, strict=True))
        if reason := await services.run_together(nodes, corosync, START_BY_HAND, services.start_gap_s(len(nodes))):
            raise Refused(reason)
        if reason := await services.run_together(nodes, dict.fromkeys(nodes, services.START_PACEMAKER), START_BY_HAND):
            raise Refused(reason)
        self._follow(key, Start(nodes))

    async def _corosync_start(self, node: Transport) -> Argv:
        """Return the program that starts Corosync. The server may have left since it was observed, so its
        configuration is read again. Raises Refused."""
        try:
            printed = await query_corosync_conf(node)
        except TransportError as silence:
            raise Refused(silence.message) from silence
        if error := self._observer.membership.error(node.node, read_identity(printed), is_running=False):
            raise Refused(error.message)
        return services.corosync_start(printed.out)

    def _follow(self, key: str, run: Shutdown | Start) -> None:
        self._runs[key] = run
        self._operations.goals[key] = lambda view: RUNNING  # keeps its settings; `_continue_runs` ends it

    async def ask(self, question: Question) -> Answer:
        if question.kind == "forecast" and isinstance(question.command, StopCluster):
            return await self._forecast_shutdown(self._trusted_view())
        if question.kind == "forecast" and isinstance(question.command, StartCluster):
            return Answer((say("scheduler-cannot-simulate", command=StartCluster.name),))
        return await super().ask(question)

    async def _forecast_shutdown(self, view: View) -> Answer:
        findings = self.harm_checks.hypervisor.stop_pace(view).warnings
        if reason := self._shutdown_refusal() or await self.harm_checks.shutdown_refusal(view):
            findings = (say("would-be-refused", why=to_parameter([reason])), *findings)
        ended = services.ServiceStates("inactive", "inactive")
        outage = Outage({node.name: ended for node in self._state.nodes()}, {})
        return Answer(findings, outage.applied_to(self._state))
