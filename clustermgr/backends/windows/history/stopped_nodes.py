"""Tells a node whose Cluster service was stopped from one that has failed. The cluster reports both as down."""

from datetime import datetime, timedelta

from clustermgr.backends.windows.history.log_choice import Choice
from clustermgr.backends.windows.history.past import Past
from clustermgr.backends.windows.history.records import CLUSTER_LOGS
from clusters.domain.bookings import may_run
from clusters.domain.incidents.orderly_stops import NODE_STOPPED, QUORUM_LOST, SERVICE_STOPPED, STOP_UNREAD
from clusters.domain.items import Node
from clusters.domain.log import LogEntry
from clusters.domain.messages import NOTHING, say
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DrainState, NodeState

NODE_JOINED = 1062
RECENT = timedelta(minutes=2)
"""An older event belongs to an earlier stop."""


class StoppedNodes:
    """Asks a node that goes down while it is empty or being drained. Any other has not left in order."""

    def __init__(self, past: Past) -> None:
        self._past = past
        self._before = State()
        self._unplanned: list[Choice] = []
        self._unread: dict[str, set[str]] = {}  # by the id of the node: its logs
        self._times: dict[tuple[str, int], datetime] = {}  # of the last event, by node and code

    def follow(self, state: State) -> None:
        before = self._before
        self._before = state
        if state is before:
            return
        for node in state.all(Node):
            if node.state is not NodeState.DOWN:
                self._unread.pop(node.id, None)
            elif state.cluster.has_quorum and _may_leave_in_order(node.id, before):
                self._unread[node.id] = set(CLUSTER_LOGS)
                self._unplanned += [(node.id, log) for log in CLUSTER_LOGS]
                self._past.add_information(node.id, say(STOP_UNREAD))

    def new_logs(self) -> list[Choice]:
        """Return the logs that have to be read, each once."""
        logs = self._unplanned
        self._unplanned = []
        return logs

    def add_event(self, entry: LogEntry) -> None:
        if entry.code in (SERVICE_STOPPED, QUORUM_LOST, NODE_JOINED):
            self._times[entry.node, entry.code] = entry.at

    def confirm(self, node: str, log: str, at: datetime) -> None:
        """Note that the log has been read to its end."""
        if node not in self._unread:
            return
        self._unread[node].discard(log)
        if not self._unread[node]:
            del self._unread[node]
            self._past.add_information(node, say(NODE_STOPPED, node=node) if self._was_stopped(node, at) else NOTHING)

    def give_up(self, node: str) -> None:
        """A node that does not answer counts as failed."""
        if self._unread.pop(node, None):
            self._past.add_information(node, NOTHING)

    def _was_stopped(self, node: str, at: datetime) -> bool:
        """The service also stops when its node is cut off from the others."""
        recent = {code: time for (one, code), time in self._times.items() if one == node and at - time < RECENT}
        if SERVICE_STOPPED not in recent or QUORUM_LOST in recent:
            return False
        return NODE_JOINED not in recent or recent[NODE_JOINED] < recent[SERVICE_STOPPED]


def _may_leave_in_order(identity: str, state: State) -> bool:
    """Nobody needs to know that of a paused node, which may go down in any way."""
    node = state.find(Node, identity)
    if node is None or node.state is not NodeState.UP:
        return False
    roles = (role for role in state.roles_on(identity) if role.type not in INTERNAL_ROLES)
    return node.drain is not DrainState.NONE or not any(map(may_run, roles))
