"""The fields that Windows does not report, and that follow from what happened before."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from clustermgr.backends.windows.history.evidence import FAILOVER, ISOLATED, QUARANTINED, RESOURCE_FAILED
from clustermgr.backends.windows.history.explanations import SAME_MOMENT
from clusters.domain.incidents.lost_quorum import SERVICES_STOPPED
from clusters.domain.incidents.orderly_stops import NODE_STOPPED
from clusters.domain.items import Item, Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.log import LogEntry
from clusters.domain.messages import NOTHING, Message
from clusters.domain.observing.changes import diff
from clusters.domain.placement.recovery import recent
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.domain.values.role_statuses import NORMAL, RoleStatus

FIELDS = {Node.kind: ("until",), Role.kind: ("failovers", "home"), Resource.kind: ("restarts",)}
BEGINNINGS = {QUARANTINED: NodeState.QUARANTINED, ISOLATED: NodeState.ISOLATED}
DURATIONS = {NodeState.QUARANTINED: "QuarantineDuration", NodeState.ISOLATED: "ResiliencyDefaultPeriod"}
"""The property of the cluster that says for how many seconds a node has this state."""
UNLIMITED = 4294967295
ROLE_ONLINE = 1201
ROLE_OFFLINE = 1204
STOPPED_ROLE = {"state": RoleState.OFFLINE, "status": RoleStatus.OFFLINE, "severity": NORMAL}


class Past:
    """Adds failovers, restarts, the node before a drain, why a node is down, and when a quarantine or isolation ends.

    The last machines of a cluster that shuts down stop between two reads. Only the log of their node says so.
    """

    def __init__(self, last_seen: State) -> None:
        self._values: dict[Key, dict[str, Any]] = {}
        self._outdated: set[Key] = set()
        self._stopped: set[Key] = set()
        self._given = self._completed = State()
        self._ends: dict[tuple[Key, NodeState], datetime] = {}
        for kind, names in FIELDS.items():
            for key, item in last_seen.kinds.get(kind, {}).items():
                for name in names:
                    self._set(key, name, getattr(item, name))
        for node in last_seen.all(Node):
            if node.information.code == NODE_STOPPED:
                self.add_information(node.id, node.information)

    def complete(self, state: State) -> State:
        """Return the state with these fields; the same object while nothing changes."""
        if state is self._given and not self._outdated:
            return self._completed
        changes = diff(self._given, state)
        for change in changes:
            if change.after is None:
                self._values.pop(change.key, None)
            elif isinstance(change.after, Node):
                self._follow_node(change.key, change.before, change.after)
        if self._stopped and state.cluster.has_quorum:
            self._outdated |= self._stopped
            self._stopped = set()
        keys = [*(change.key for change in changes), *self._outdated]
        self._given = state
        self._outdated = set()
        if not self._values and not self._stopped:
            self._completed = state
        elif items := [*self._different(keys, state)]:
            self._completed = self._completed.with_changes(items)
        return self._completed

    def add_event(self, entry: LogEntry, state: State) -> None:
        key = entry.subject
        item = state.get(entry.subject) if entry.subject else None
        if key and isinstance(item, Role) and entry.code == FAILOVER:
            self._set(key, "failovers", tuple(sorted({*self._get(key, "failovers"), entry.at})))
        elif isinstance(item, Role) and entry.code in (ROLE_ONLINE, ROLE_OFFLINE):
            self._note_stop(item, entry, state)
        elif key and isinstance(item, Resource) and entry.code == RESOURCE_FAILED:
            restarts = recent(self._get(key, "restarts"), entry.at, timedelta(seconds=item.restart_period_s))
            # After that many, a failure is not followed by a restart.
            if item.restart_action and len(restarts) < item.restart_threshold:
                self._set(key, "restarts", tuple(sorted({*restarts, entry.at})))
        elif key and isinstance(item, Node) and entry.code in BEGINNINGS:
            self.add_beginning(item, BEGINNINGS[entry.code], entry.at, state)

    def _note_stop(self, role: Role, entry: LogEntry, state: State) -> None:
        if state.cluster.has_quorum is not False or entry.node != role.owner:
            return
        key = key_of(role)
        self._outdated.add(key)
        if entry.code == ROLE_OFFLINE:
            self._stopped.add(key)
        else:
            self._stopped.discard(key)

    def add_beginning(self, node: Node, begins: NodeState, at: datetime, state: State) -> None:
        """Note when a node got this state, as an event says or as the console saw."""
        seconds = dict(state.cluster.properties).get(DURATIONS.get(begins, ""), "")
        if not (seconds.isdecimal() and 0 < int(seconds) < UNLIMITED):
            return
        key = key_of(node)
        end = at + timedelta(seconds=int(seconds))
        known = self._ends.get((key, begins), end)
        # Of two reports about the same moment, the earlier one is more exact.
        self._ends[key, begins] = end = min(end, known) if abs(end - known) <= SAME_MOMENT else max(end, known)
        if node.state is begins:
            self._set(key, "until", end)

    def add_information(self, node: str, information: Message) -> None:
        """Note why the node is down. That holds until it has another state."""
        self._set(Key(Node.kind, node), "information", information)

    def add_drained(self, role: Key, node: Node) -> None:
        """Note that a drain has moved the role from this node."""
        if node.paused:
            self._set(role, "home", node.id)

    def forget(self, now: datetime, state: State) -> None:
        """Forget the failures whose period is over."""
        self._ends = {what: end for what, end in self._ends.items() if end > now}
        for key in [*self._values]:
            item = state.get(key)
            if isinstance(item, Role):
                period = timedelta(hours=item.failover_period_h)
                self._set(key, "failovers", recent(self._get(key, "failovers"), now, period))
            elif isinstance(item, Resource):
                period = timedelta(seconds=item.restart_period_s)
                self._set(key, "restarts", recent(self._get(key, "restarts"), now, period))
            elif isinstance(item, Node) and (until := self._get(key, "until")) and until <= now:
                self._set(key, "until", None)

    def _follow_node(self, key: Key, before: Item | None, node: Node) -> None:
        if isinstance(before, Node) and before.state is not node.state:
            self._ends.pop((key, before.state), None)
            self._set(key, "until", self._ends.get((key, node.state)))
        elif node.state not in DURATIONS:
            self._set(key, "until", None)
        if node.state is not NodeState.DOWN:
            self.add_information(node.id, NOTHING)
        if node.state is NodeState.UP and not node.paused:
            for role in [role for role, values in self._values.items() if values.get("home") == node.id]:
                self._set(role, "home", "")

    def _different(self, keys: list[Key], state: State) -> Iterator[tuple[Key, Item | None]]:
        for key in keys:
            item: Any = state.get(key)
            if item is not None and key in self._values:
                item = _with_values(item, self._values[key])
            if key in self._stopped and item is not None and item.state is RoleState.UNKNOWN:
                item = replace(item, **STOPPED_ROLE)
            if item != self._completed.get(key):
                yield key, item

    def _get(self, key: Key, name: str) -> Any:
        return self._values.get(key, {}).get(name, ())

    def _set(self, key: Key, name: str, value: object) -> None:
        """Set a field. An empty value removes it."""
        if (value or ()) == self._get(key, name):
            return
        values = {other: kept for other, kept in {**self._values.pop(key, {}), name: value}.items() if kept}
        if values:
            self._values[key] = values
        self._outdated.add(key)


def _with_values(item: Any, values: dict[str, Any]) -> Any:
    """A node's present answer counts more than its log, because only the answer shows that the server responds."""
    if isinstance(item, Node) and item.information.code in SERVICES_STOPPED:
        values = values | {"information": item.information}
    return replace(item, **values)
