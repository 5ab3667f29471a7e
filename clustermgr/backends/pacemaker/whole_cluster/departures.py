"""Reports the nodes that were seen to leave in order. That tells a shutdown from a power cut.

After a boot, Pacemaker is not running either. So a node counts only if it has answered ever since it was a member,
or if the running cluster has seen it leave.
"""

import time
from collections.abc import Callable, Collection, Mapping
from datetime import datetime

from clusters.contract.ssh.errors import AnswerUnreadable, ProgramFailed, ServiceStopped, TimedOut, TransportError
from clusters.domain.incidents.orderly_stops import SERVICE_STOPPED
from clusters.domain.items import key_of
from clusters.domain.log import Level, LogEntry
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE

LEFT_IN_ORDER = (ServiceStopped.code, "node-left")
MAX_LATE_SECONDS = 10.0  # a node that saves its machines may answer late, but no server boots in this time
ANSWERS = (ServiceStopped, ProgramFailed, AnswerUnreadable)  # the last two while Pacemaker ends


class Departures:
    """Remembers the members, by name."""

    def __init__(self, now: Callable[[], float] = time.monotonic) -> None:
        self._members: set[str] = set()
        self._serving: set[str] = set()  # in the last state, whether they have answered or not
        self._late_since: dict[str, float] = {}
        self._now = now

    def notice_silence(self, errors: Mapping[str, TransportError]) -> None:
        """Forget the members that do not answer. Call this for every observation, also for one that fails."""
        now = self._now()
        self._members -= {node for node, since in self._late_since.items() if now - since > MAX_LATE_SECONDS}
        self._members -= {node for node, error in errors.items() if not isinstance(error, (TimedOut, *ANSWERS))}
        late = (node for node, error in errors.items() if isinstance(error, TimedOut))
        self._late_since = {node: self._late_since.get(node, now) for node in late}

    def events_of_running_cluster(
        self, state: State, answering: Collection[str], stopped: Collection[str], at: datetime
    ) -> list[LogEntry]:
        """Return the events for a trusted state. The node need not answer: a server that shuts down stops sshd before
        Pacemaker, and the others record how it has left."""
        gone = {node.name for node in state.nodes() if node.state is NodeState.DOWN} & self._serving
        self._members |= gone
        return self.events(state, answering, gone.union(stopped), at)

    def events(
        self, state: State, answering: Collection[str], stopped: Collection[str], at: datetime
    ) -> list[LogEntry]:
        """Return an event for each member that has left. Pacemaker runs on `answering`, and has ended on `stopped`."""
        self._serving = {node.name for node in state.nodes() if node.state in IN_SERVICE}
        entries = []
        for node in state.nodes():
            if node.state in IN_SERVICE and node.name in answering:
                self._members.add(node.name)
            if node.state is not NodeState.DOWN or node.name not in stopped or node.name not in self._members:
                continue
            self._members.remove(node.name)
            if node.information.code in LEFT_IN_ORDER:
                entry = LogEntry(
                    at=at,
                    level=Level.INFORMATION,
                    code=SERVICE_STOPPED,
                    subject=key_of(node),
                    params=(("node", node.name),),
                    node=node.id,
                    native_id=f"stopped:{node.name}:{at.isoformat()}",
                    text=f"Pacemaker was stopped on {node.name}",
                )
                entries.append(entry)
        return entries
