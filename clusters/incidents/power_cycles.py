"""Reads from the history when a whole cluster last stopped and formed again, and whether that was a shutdown."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import QuerySet

from clusters.domain.commands import CLUSTER, StartCluster, StopCluster
from clusters.domain.incidents.circumstances import Departure, PowerCycle
from clusters.domain.incidents.orderly_stops import EVENTS, STOPPED_TOGETHER, have_left_in_order
from clusters.domain.items import Node, key_of
from clusters.domain.operations import OPEN, Status
from clusters.domain.values.impact import ANY_ROLE
from clusters.domain.values.node_states import IN_SERVICE
from clusters.incidents import history
from clusters.models import LogEntry, Operation, Transition

MAX_CHANGES = 40
MAX_DOUBTS = 3
"""Pacemaker's quorum is unknown during each election. Only the last of these times are searched for a shutdown."""
NODES_LEAVE_WITHIN = timedelta(minutes=30)
NOT_FAILED = (*OPEN, Status.SUCCEEDED)


@dataclass(frozen=True, slots=True)
class ClusterStop:
    """`loss` is the change with which the quorum was lost, and `formed` that with which it returned."""

    loss: Transition
    formed: Transition | None
    operation: Operation | None = None
    is_orderly: bool = False

    @property
    def departure(self) -> Departure:
        return Departure(self.loss.at, str(self.operation.pk) if self.operation else "")

    @property
    def formed_at(self) -> datetime | None:
        return self.formed.at if self.formed else None


def last_stop(changes: QuerySet[Transition], events: QuerySet[LogEntry], nodes: Sequence[Node]) -> ClusterStop | None:
    """Return the last stop, for whatever reason. If a server was silent, no quorum was reported as lost."""
    of_quorum = changes.filter(kind=CLUSTER.kind, key=CLUSTER.id, what="has_quorum")
    newest = list(of_quorum.select_related("operation").order_by("-id")[:MAX_CHANGES])
    for place, (without, formed) in enumerate(_interruptions(newest)):
        loss = next((change for change in without if change.after == "false"), None)
        if operation := _operation(without, loss):
            return ClusterStop(loss or without[0], formed, operation, is_orderly=True)
        is_orderly = bool(loss or place < MAX_DOUBTS) and _is_orderly(without[0], formed, changes, events, nodes)
        if loss or is_orderly:
            return ClusterStop(loss or without[0], formed, is_orderly=is_orderly)
    return None


def _interruptions(newest_first: Sequence[Transition]) -> Iterator[tuple[list[Transition], Transition | None]]:
    """Yield the changes of each time without a known quorum, and the change that ended it. The last time is first."""
    without: list[Transition] = []
    formed = None
    for change in newest_first:
        if change.after != "true":
            without.insert(0, change)
            continue
        if without:
            yield without, formed
        without, formed = [], change
    if without:
        yield without, formed


def _operation(without: Sequence[Transition], loss: Transition | None) -> Operation | None:
    if loss and announces_stop(loss.operation):
        return loss.operation
    operations = (change.operation for change in without if change.operation)
    return next((one for one in operations if one.action == StopCluster.name and one.status in NOT_FAILED), None)


def announces_stop(operation: Operation | None) -> bool:
    """If a node fails while another one is being stopped, the lost quorum is attributed to that operation as well."""
    if operation is None or operation.action == StartCluster.name:
        return False
    is_confirmed = ANY_ROLE in (operation.impact or {}).get("objects", ())
    return is_confirmed or operation.action == StopCluster.name or bool(operation.command.get("stops_cluster"))


def _is_orderly(
    first: Transition,
    formed: Transition | None,
    changes: QuerySet[Transition],
    events: QuerySet[LogEntry],
    nodes: Sequence[Node],
) -> bool:
    """`nodes` are as they are now. One whose state has never changed has no transition."""
    if first.evidence.get("code") == STOPPED_TOGETHER:
        return True
    since = first.at - NODES_LEAVE_WITHIN
    logged = events.filter(at__gte=since, code__in=EVENTS)
    of_nodes = changes.filter(kind=Node.kind, what="state")
    if formed:
        logged, of_nodes = logged.filter(at__lt=formed.at), of_nodes.filter(seq__lt=formed.seq)
    found = list(logged.order_by("at", "id").values_list("code", "subject", "at"))
    if not found:
        return False
    last = history.latest(of_nodes, [key_of(node) for node in nodes])
    states = (last[key_of(node)].after if key_of(node) in last else node.state for node in nodes)
    if any(state in IN_SERVICE for state in states):
        return False
    recent = of_nodes.filter(at__gte=since, key__in=[node.id for node in nodes]).order_by("id")
    joined = recent.filter(after__in=list(IN_SERVICE)).exclude(before__in=list(IN_SERVICE))
    joins = dict(joined.values_list("key", "at"))
    left = set(recent.filter(before__in=list(IN_SERVICE)).values_list("key", flat=True))
    return have_left_in_order(left, [(code, node) for code, node, at in found if at >= joins.get(node, since)])


def cycle_of(stop: ClusterStop, operations: QuerySet[Operation]) -> PowerCycle | None:
    """Return None if the stop was a failure."""
    if not stop.is_orderly:
        return None
    requested = stop.operation.submitted_at if stop.operation and stop.operation.action == StopCluster.name else None
    starts = operations.filter(action=StartCluster.name, submitted_at__gte=stop.loss.at, status__in=NOT_FAILED)
    if stop.formed:
        starts = starts.filter(submitted_at__lte=stop.formed.at)
    start = starts.order_by("-pk").first()
    return PowerCycle(
        stop=Departure(requested or stop.loss.at, stop.departure.operation),
        stopped_at=stop.loss.at,
        start=Departure(start.submitted_at, str(start.pk)) if start and start.submitted_at else None,
        formed_at=stop.formed_at,
        is_starting=start is not None and start.status in OPEN,
    )
