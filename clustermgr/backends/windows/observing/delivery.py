"""Finds out that a cluster accepts the subscription, but does not announce its changes."""

from collections.abc import Iterable
from math import inf

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing.notifications import NODE
from clustermgr.backends.windows.reads import Part, Reply
from clustermgr.backends.windows.tables import Row, rows_of

BEATS_OF_GRACE = 3  # a read can be faster than the notification
CHANGES_FOR_TRUST = 10  # announced in a row


class Delivery:
    """Compares the changes of nodes and roles that reads show with the notifications about them."""

    def __init__(self) -> None:
        self._since = inf
        self._positions: dict[tuple[str, str], tuple[object, float]] = {}  # each with the begin of its read
        self._heard_at: dict[str, float] = {}
        self._awaited: dict[str, int] = {}  # the beats that are left
        self._owed = 0

    @property
    def is_unreliable(self) -> bool:
        return self._owed > 0

    def begin(self) -> None:
        """Note a new subscription. Earlier changes need no notification."""
        self._since = clock.monotonic()
        self._positions, self._heard_at, self._awaited = {}, {}, {}

    def hear(self, events: Iterable[Row]) -> None:
        for event in events:
            for name in filter(None, (event.get("EventObjectName"), event.get("EventGroup"))):
                self._heard_at[str(name).casefold()] = clock.monotonic()
                self._awaited.pop(str(name).casefold(), None)

    def is_unread(self, difference: Row) -> bool:
        """Return whether the last read differs from what the watch has found by comparing states."""
        table = "nodes" if difference.get("EventObjectType") == NODE else "groups"
        known = self._positions.get((table, str(difference.get("EventObjectName")).casefold()))
        return known is None or known[0] != (difference.get("EventNewState"), difference.get("EventNode"))

    def compare(self, reply: Reply, began: float) -> None:
        """Note the changes in a read that began at this time."""
        if reply.read.part not in (Part.CLUSTER, Part.GROUPS) or began < self._since:
            return
        for table in ("nodes", "groups"):
            for row in rows_of(reply.tables, table):
                self._place(table, str(row.get("Name")).casefold(), (row.get("State"), row.get("OwnerNode")), began)

    def beat(self) -> bool:
        """Note a heartbeat, and return whether a notification is overdue now."""
        is_overdue = 1 in self._awaited.values()
        self._awaited = {name: left - 1 for name, left in self._awaited.items() if left > 1}
        if is_overdue:
            self._owed = CHANGES_FOR_TRUST
        return is_overdue

    def _place(self, table: str, name: str, position: object, began: float) -> None:
        former, read_at = self._positions.get((table, name), (position, began))
        if read_at > began:
            return
        self._positions[table, name] = position, began
        if former == position:
            return
        if self._heard_at.get(name, -inf) >= read_at:
            self._owed = max(self._owed - 1, 0)
        else:
            self._awaited.setdefault(name, BEATS_OF_GRACE)
