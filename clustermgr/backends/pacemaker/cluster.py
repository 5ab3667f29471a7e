"""The connections to a Pacemaker cluster, its last observation, and the questions that it answers."""

import asyncio
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.forecasting.forecasting import forecast
from clustermgr.backends.pacemaker.forecasting.harm_checks import HarmChecks
from clustermgr.backends.pacemaker.forecasting.node_choice import NodeChoice
from clustermgr.backends.pacemaker.forecasting.refusals import expected_refusals
from clustermgr.backends.pacemaker.node_journal import read_node_log
from clustermgr.backends.pacemaker.observing.membership import InOtherCluster, NotConfigured
from clustermgr.backends.pacemaker.observing.notifications import (
    FOLLOW_LOG,
    Notifications,
    ObservationTrigger,
    reports_change,
)
from clustermgr.backends.pacemaker.observing.observer import Observer
from clustermgr.backends.pacemaker.observing.reuse import Kept, inputs_of_state
from clustermgr.backends.pacemaker.observing.source_status import SourceStatus
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View, choose_view
from clustermgr.backends.pacemaker.state.instances import with_several_owners
from clustermgr.backends.pacemaker.state.moves import MAX_CLOCK_DIFFERENCE, read_moves
from clustermgr.backends.pacemaker.state.nodes import cluster_time
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clustermgr.backends.pacemaker.supervision import leases
from clusters.contract.backend import Answer, Pixels, Question, Refused, Stream, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.addresses import with_differences
from clusters.domain.commands import StartNode
from clusters.domain.incidents.node_logs import NODE_LOG, NodeLog
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State

CLOCKS_COMPARED_EVERY = timedelta(minutes=1)
STRANGERS = (InOtherCluster, NotConfigured)
NOTIFYING_NODES = 2  # every node reports every change; the second takes over if the first fails


def wall_time() -> datetime:
    return datetime.now(UTC)


def _same_partition(answers: Mapping[str, View], chosen: ChosenView | None) -> set[str]:
    """Return the nodes that answer and are members of the observed cluster. Only their logs show its changes."""
    members = {node.name for node in chosen.view.monitor.nodes if node.online} if chosen else set()
    return members & answers.keys()


class ObservedCluster:
    """Has one transport for each node. `name` is shown until the cluster reports its own.

    `transports` has only the servers that belong to the cluster now. All parts of the backend share it.
    """

    def __init__(self, transports: Iterable[Transport], name: str, now: Callable[[], datetime]) -> None:
        self.transports = {transport.node: transport for transport in transports}
        self._all_transports = dict(self.transports)
        self._strangers = frozenset[str]()  # members whose address leads to a server that is not in the cluster
        self.chosen: ChosenView | None = None
        self.observation_trigger = ObservationTrigger()
        self.harm_checks = HarmChecks(self.transports, now)
        self._node_choice = NodeChoice(self.transports, self.harm_checks)
        self._answers: dict[str, View] = {}
        self._name = name
        self._now = now
        self._executor = Executor(self.transports)
        self._observer = Observer(self.transports.values())
        self._notifications = Notifications(self.transports.values(), FOLLOW_LOG, reports_change, NOTIFYING_NODES)
        self._newest_config = (0, 0)
        self._source_status = SourceStatus(self.transports)
        self._state = State()
        self._built = Kept[State]()
        self.builds = 0  # rises whenever something that follows from the view may have changed
        self._stored_at = 0.0  # the loop's time
        self._is_observed = False
        self._clock_offset = timedelta()
        self._clocks_compared_at: datetime | None = None

    @property
    def view(self) -> View | None:
        """The view of the last observation, trusted or not."""
        return self.chosen.view if self.chosen else None

    def moves_in_progress(self) -> dict[str, str]:
        """Return the moves in the cluster's configuration: their roles by operation key."""
        return {move.key: move.role for move in read_moves(self.chosen.view.cib)} if self.chosen else {}

    async def _read(self) -> tuple[dict[str, View], dict[str, TransportError], ChosenView | None]:
        """Return the views and errors of the nodes, and the chosen view.

        State and history come from two programs. At the end of a live migration they can disagree, so that a role seems
        to run on two nodes. That is believed only if a second reading confirms it.
        """
        known = with_several_owners(self.chosen.view) if self.chosen else frozenset()
        for _ in range(2):
            answers, errors = await self._observer.gather()
            chosen = choose_view(list(answers.values()), self._newest_config, not errors, self._executor.trusted_node)
            if chosen is None or with_several_owners(chosen.view) <= known:
                break
        self._strangers = frozenset(node for node, error in errors.items() if isinstance(error, STRANGERS))
        self._notifications.take_silent(self._all_transports.keys() - _same_partition(answers, chosen))
        return answers, errors, chosen

    def _use_only_members(self) -> None:
        unused = self._observer.membership.former | self._strangers
        used = {node: transport for node, transport in self._all_transports.items() if node not in unused}
        if used.keys() != self.transports.keys():
            self.transports.clear()
            self.transports.update(used)

    async def _store(self, chosen: ChosenView, answers: dict[str, View]) -> None:
        chosen = replace(chosen, estimated_time=self._now() + self._clock_offset)
        inputs = inputs_of_state(chosen, answers)
        state = self._built.get(inputs)
        if state is None:
            state = await asyncio.to_thread(build_state, chosen, answers, self._name, self._state)
            state = self._built.keep(inputs, with_differences(state, self._all_transports))
            self.builds += 1
        self.chosen, self._answers, self._executor.trusted_node = chosen, answers, chosen.view.node
        if chosen.trusted:
            self._newest_config = chosen.view.cib.config_version()
            self._observer.membership.learn(state, self._observer.cluster_name(chosen.view.node))
        self._use_only_members()
        self._stored_at = asyncio.get_running_loop().time()
        self._source_status.record(chosen, answers, self._now(), self._stored_at)
        self._state = state

    def _cluster_time(self, view: View) -> datetime:
        """A request can come seconds after the last observation, and must not count as that old."""
        age_s = int(asyncio.get_running_loop().time() - self._stored_at) if view.monitor.at else 0
        return cluster_time(view.monitor, self._now() + self._clock_offset) + timedelta(seconds=age_s)

    async def _compare_clocks(self, view: View) -> None:
        """Measure how far the cluster's clock is ahead, if Pacemaker does not report its time."""
        last = self._clocks_compared_at
        if view.monitor.at or (last and abs(self._now() - last) < CLOCKS_COMPARED_EVERY):
            return
        self._clocks_compared_at = self._now()
        with suppress(Unreachable):
            if reported := await leases.cluster_clock(view, self.transports[view.node]):
                offset = reported - self._now()
                self._clock_offset = offset if abs(offset) > MAX_CLOCK_DIFFERENCE else timedelta()

    def why_untrusted(self, command: type | None = None) -> Message:
        """Return why the last observation cannot be trusted, for that kind of command if there is one, or NOTHING."""
        if self.chosen is None:
            return say("not-observed-yet")
        # Starting a node needs no quorum, and may be what the others wait for.
        return NOTHING if self.chosen.trusted or command is StartNode else self.chosen.reason

    def _trusted_view(self, command: type | None = None) -> View:
        if self.chosen is None or self.why_untrusted(command):
            raise Unreachable(self.why_untrusted(command))
        return self.chosen.view

    async def ask(self, question: Question) -> Answer:
        """Answer "forecast" with Pacemaker's scheduler, "node-log" with the node's journal, and "reach" with the nodes
        that do not respond."""
        if question.kind == NODE_LOG and question.subject and question.since:
            return Answer(node_log=await self._node_log(question.subject.id, question.since))
        if question.kind == "forecast" and question.command:
            view = self._trusted_view()
            transport = self.transports[self._executor.trusted_node]
            assert self.chosen is not None
            chosen = self.chosen
            at = self._cluster_time(view)
            commands, preferences = await self._node_choice.for_forecast((question.command, *question.also), view, at)
            targets = self.harm_checks.hypervisor.drain_targets(commands)
            down = self.harm_checks.hypervisor.down_nodes()
            planned = [*commands, *preferences]
            answer = await forecast(planned, transport, chosen, self._answers, self._state, at, targets, down)
            if answer.state is None:
                return answer
            refusals = await expected_refusals(commands, self.harm_checks, view, at)
            return replace(answer, messages=(*refusals, *answer.messages))
        if question.kind != "reach":
            return Answer((say("request-not-supported", kind=question.kind),))
        answers, errors = await self._observer.gather()
        if errors:
            return Answer(tuple(error.message for _, error in sorted(errors.items())))
        return Answer((say("all-nodes-answer", nodes=", ".join(sorted(answers))),))

    async def _node_log(self, identity: str, since: datetime) -> NodeLog:
        node = self._state.find(Node, identity)
        if node is None:
            raise Unreachable(say("not-observed-yet"))
        if node.name not in self.transports:
            return NodeLog(gap=say("logs-node-without-address", node=node.name))
        return await read_node_log(self.transports[node.name], since)

    async def open_screen(self, role: str, state: State) -> Stream:
        """Refuse it: only virtual machines have a screen, and their backend opens it."""
        raise Refused(say("no-screen"))

    async def read_screen(self, role: str, state: State) -> Pixels:
        raise Refused(say("no-screen"))

    async def _close_transports(self) -> None:
        for transport in self._all_transports.values():
            await transport.close()

    def watch(self, wake: Callable[[], None]) -> None:
        """Call `wake` after changes of the configuration or the status. Observations at intervals continue."""
        self.observation_trigger.watch(wake)
        self._notifications.begin(self.observation_trigger.trigger)
