"""Follows a shutdown or a start of the whole cluster, from one observation to the next. Pure, apart from the clock."""

import time
from collections.abc import Callable, Collection
from dataclasses import replace
from typing import NamedTuple

from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state.nodes import why_down
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.whole_cluster import hold, refusals, services
from clustermgr.backends.pacemaker.whole_cluster.outage import Outage
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from clusters.domain.state import State
from clusters.domain.states import NodeState

PATIENCE_SECONDS = 180.0  # far more than an election takes, or the end of a service without resources
STOP_BY_HAND = "pcs cluster stop --all"
START_BY_HAND = "pcs cluster start --all"


class Step(NamedTuple):
    """The task of the operation, and a program that is due on some nodes (by name). It may be repeated."""

    task: Task
    program: Argv = ()
    nodes: Collection[str] = ()


class Shutdown:
    """Pacemaker stops the roles and ends, also without a console. Corosync is stopped only when it has ended on all
    nodes, because the last ones need the quorum. `members` are the ids of the nodes at the beginning."""

    def __init__(self, key: str, members: Collection[str] = (), now: Callable[[], float] = time.monotonic) -> None:
        self.failure = NOTHING  # of the last program
        self._key = key
        self._members = members
        self._now = now
        self._progress_at = now()
        self._fenced = NOTHING

    def in_cluster(self, chosen: ChosenView) -> Step:
        view = chosen.view
        members = hold.members(view)
        if not members or not hold.is_written(self._key, view):
            return self._waiting(chosen.reason or say("shutdown-not-begun"))
        if has_started_again(self._key, view):
            return Step(replace(SUCCEEDED, message=say("started-after-shutdown")))
        for node in view.monitor.nodes:
            if node.id in self._members and node.online is False and why_down(node, view).code == "node-fenced":
                self._fenced = why_down(node, view)
        if staying := [node.name for node in members if not node.shutdown]:
            reason = self.failure or say("pacemaker-still-runs", nodes=", ".join(staying))
            return Step(self._waiting(reason).task, services.STOP_PACEMAKER, staying)
        if held := refusals.held_roles(view):
            return self._waiting(say("shutdown-held", roles=", ".join(held)))
        self._progress_at = self._now()  # each stop has a timeout of its own
        return Step(RUNNING)

    def in_outage(self, outage: Outage, state: State) -> Step:
        running = [node.name for node in state.nodes() if node.state is not NodeState.DOWN]
        running += [node for node, states in outage.stopped.items() if states.pacemaker not in services.ENDED]
        if running:
            return self._waiting(say("pacemaker-may-still-run", nodes=", ".join(sorted(running))))
        if left := sorted(node for node, states in outage.stopped.items() if states.corosync not in services.ENDED):
            reason = self.failure or say("corosync-still-runs", nodes=", ".join(left))
            return Step(self._waiting(reason).task, services.STOP_COROSYNC, left)
        return Step(Task(Phase.FAILED, message=self._fenced) if self._fenced else SUCCEEDED)

    def _waiting(self, reason: Message) -> Step:
        if self._now() - self._progress_at < PATIENCE_SECONDS:
            return Step(Task(Phase.RUNNING, message=reason))
        remains = say("shutdown-unfinished", why=to_parameter([reason]), command=STOP_BY_HAND)
        return Step(Task(Phase.FAILED, message=remains))


def has_started_again(key: str, view: View) -> bool:
    """Return whether Pacemaker has ended on all nodes since this shutdown began, and now runs again."""
    return hold.is_written(key, view) and bool(hold.members(view)) and not hold.marked_members(key, view)


class Start:
    """Ends when the cluster has quorum, and the `started` nodes (by name) have joined or have had their time."""

    def __init__(self, started: Collection[str], now: Callable[[], float] = time.monotonic) -> None:
        self.failure = NOTHING
        self._started = started
        self._now = now
        self._until = now() + PATIENCE_SECONDS

    def wait_longer(self) -> None:
        self._until = self._now() + PATIENCE_SECONDS

    def in_cluster(self, chosen: ChosenView) -> Step:
        if not chosen.trusted:
            return self._waiting(chosen.reason)
        joined = {node.name for node in hold.members(chosen.view) if node.unclean is not True}
        missing = sorted({node.name for node in chosen.view.monitor.nodes if node.type in MEMBERS} - joined)
        if not missing:
            return Step(SUCCEEDED)
        if self._now() < self._until and any(node in self._started for node in missing):
            return Step(RUNNING)
        return Step(replace(SUCCEEDED, message=say("started-without-nodes", nodes=", ".join(missing))))

    def in_outage(self, outage: Outage, state: State) -> Step:
        return self._waiting(say("pacemaker-not-started", nodes=", ".join(sorted(outage.stopped))))

    def _waiting(self, reason: Message) -> Step:
        return Step(RUNNING if self._now() < self._until else Task(Phase.FAILED, message=reason))
