"""Reads the planned work of a cluster from its history, so that no restart of the console resets a time limit."""

from collections.abc import Collection, Iterator, Mapping
from copy import copy
from dataclasses import replace
from datetime import UTC, datetime
from functools import cached_property, partial
from typing import Any

from django.db.models import Max, Min, Q, QuerySet

from clusters.domain import codec
from clusters.domain.commands import (
    CLUSTER,
    BringDiskOnline,
    Command,
    MaintainCluster,
    MaintainNode,
    ManageRole,
    SetDisk,
    ShutDownNode,
    StartRole,
    StopCluster,
    TakeDiskOffline,
)
from clusters.domain.incidents.circumstances import Departure, Failure, Last, MissingRole, Past, PowerCycle
from clusters.domain.incidents.conditions.power import START
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.log import Cause
from clusters.domain.messages import NOTHING, Message
from clusters.domain.operations import OPEN, Status
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.requests.operation_names import shown_name
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.incidents import history
from clusters.incidents.history import Moment
from clusters.incidents.power_cycles import ClusterStop, announces_stop, cycle_of, last_stop
from clusters.incidents.returning_roles import ReturningRoles
from clusters.ledger.past.states import PastMoment
from clusters.ledger.snapshots import Snapshot, cluster_time
from clusters.models import Change, LogEntry, Operation, Transition
from clusters.models.query_internals import Prepared
from clusters.operations.verdicts import NODES_IN_WORK

END_OF_TIME = datetime(9999, 1, 1, tzinfo=UTC)
FAILURES = (Status.FAILED, Status.LOST, Status.UNKNOWN)
MODE_ACTIONS = tuple(
    command.name for command in (MaintainCluster, MaintainNode, ManageRole, SetDisk, TakeDiskOffline, BringDiskOnline)
)


class StoredRecords:
    """The `Records` of a snapshot, or of an `earlier` moment. Each part is read when it is first needed."""

    def __init__(self, cluster_id: int, snapshot: Snapshot, earlier: PastMoment | None = None) -> None:
        self._cluster_id = cluster_id
        self._snapshot = snapshot
        self._earlier = earlier
        self._until = Q(seq__lte=earlier.last_seq, at__lt=earlier.end) if earlier else Q(seq__lte=snapshot.seq)
        self._seq = earlier.last_seq if earlier else snapshot.seq
        self._present = self
        self._returning: dict[PowerCycle, ReturningRoles] = {}

    def at(self, moment: Moment) -> StoredRecords:
        """Return the records with the last changes of a moment that led to the snapshot."""
        records = copy(self)
        records._seq = moment.seq
        records._until = Q(seq__lte=moment.seq, at__gte=moment.since) if moment.since else Q(seq__lte=moment.seq)
        return records

    @property
    def past(self) -> Past:
        return self._present._past

    @property
    def patched(self) -> frozenset[str]:
        return self._present._patched

    @property
    def starting(self) -> frozenset[str]:
        return self._present._starting

    @property
    def stopping(self) -> Departure | None:
        return self._present._stopping

    @property
    def power(self) -> PowerCycle | None:
        return self._present._power

    def not_back(self, roles: Collection[str]) -> Mapping[str, MissingRole]:
        return self.returning(self.power).not_back(roles, self._seq) if self.power else {}

    def returning(self, cycle: PowerCycle) -> ReturningRoles:
        if cycle not in self._returning:
            stop = self._present._stop if cycle.formed_at else None
            formed = stop.formed.seq if stop and stop.formed else None
            awaited = partial(self._present._awaited_at, cycle.stop.at)
            self._returning[cycle] = ReturningRoles(self._present._changes(), cycle, formed, awaited)
        return self._returning[cycle]

    def _awaited_at(self, time: datetime) -> frozenset[str]:
        """Return the roles that a start of the cluster still waited for at that time."""
        changes = self._changes().filter(at__lt=time)
        if not changes.filter(kind=CLUSTER.kind, key=CLUSTER.id, what="has_quorum", at__gt=time - START).exists():
            return frozenset()
        events = LogEntry.objects.filter(self._until, cluster_id=self._cluster_id, at__lt=time)
        stop = last_stop(changes, events, hosts_among(self._snapshot.state.nodes()))
        cycle = cycle_of(stop, self._operations()) if stop else None
        if stop is None or cycle is None or stop.formed is None or stop.formed.at + START <= time:
            return frozenset()
        earlier = ReturningRoles(changes, cycle, stop.formed.seq, partial(self._awaited_at, cycle.stop.at))
        return earlier.stopped.difference(earlier.first_runs(time))

    def latest(self, keys: Collection[Key]) -> Last:
        last = dict(history.latest(self._changes(), keys)) if keys else {}
        change = last.get(CLUSTER)
        if change and change.operation and not announces_stop(self._operations().filter(pk=change.operation).first()):
            last[CLUSTER] = replace(change, operation="")
        return last

    def failures(self, keys: Collection[Key]) -> Mapping[Key, Failure]:
        if not keys:
            return {}
        ended = self._operations().filter(status__in=(*FAILURES, Status.SUCCEEDED))
        if self._earlier:
            ended = ended.filter(ended_at__lt=self._earlier.wall)
        rows = (row for row in _last_operations(ended, keys) if row.status in FAILURES)
        return {Key(row.subject_kind, row.subject): self._failure(row) for row in rows}

    def mode_requests(self, keys: Collection[Key]) -> Mapping[Key, Departure]:
        if not keys:
            return {}
        sent = self._operations().filter(action__in=MODE_ACTIONS, status__in=(*OPEN, Status.SUCCEEDED))
        return {
            Key(row.subject_kind, row.subject): Departure(row.submitted_at, str(row.pk))
            for row in _last_operations(sent, keys)
            if row.submitted_at and (row.status in OPEN or _begins_mode(codec.decode(row.command)))
        }

    @cached_property
    def _patched(self) -> frozenset[str]:
        """How far a run was at an earlier moment is not stored."""
        finders = () if self._earlier else NODES_IN_WORK
        return frozenset(node for find in finders for node in find(self._cluster_id))

    @cached_property
    def _starting(self) -> frozenset[str]:
        starts = self._operations().filter(status__in=OPEN, action=StartRole.name)
        return frozenset(starts.values_list("subject", flat=True))

    @cached_property
    def _stopping(self) -> Departure | None:
        """An operation that has ended after the snapshot was read was still open in its state."""
        if self._earlier:
            sent = self._operations().filter(action=StopCluster.name, submitted_at__lt=self._earlier.end)
            found = list(sent.filter(seq__gt=self._snapshot.seq).values_list("submitted_at", "pk"))
        else:
            found = _open_shutdowns(self._cluster_id, self._snapshot.seq)
        return next((Departure(at, str(number)) for at, number in found if at), None)

    @cached_property
    def _stop(self) -> ClusterStop | None:
        events = LogEntry.objects.filter(self._until, cluster_id=self._cluster_id)
        return last_stop(self._changes(), events, hosts_among(self._snapshot.state.nodes()))

    @cached_property
    def _power(self) -> PowerCycle | None:
        return cycle_of(self._stop, self._operations()) if self._stop else None

    @cached_property
    def _past(self) -> Past:
        state = self._snapshot.state
        nodes = state.nodes() if state.cluster.has_quorum else ()
        down = [node.id for node in nodes if node.state in (NodeState.DOWN, NodeState.UNKNOWN)]
        paused = [node.id for node in nodes if node.paused and node.id not in down]
        pauses = self._pauses(paused)
        if not down and state.cluster.has_quorum:
            return Past(pauses=pauses)
        changes = self._changes()
        leavings = changes.filter(kind=Node.kind, what="state", before__in=list(IN_SERVICE))
        left = _last_of_nodes(self._cluster_id, down, leavings)
        departures = {Key(Node.kind, node): departure for node, departure in left.items()}
        if self._stop is None:
            return Past(departures, pauses=pauses)
        return Past({**departures, CLUSTER: self._stop.departure}, self._stop.formed_at, pauses)

    def _pauses(self, nodes: Collection[str]) -> Mapping[str, Departure]:
        if not nodes:
            return {}
        until = (self._earlier.last_seq, self._earlier.end) if self._earlier else (self._snapshot.seq, END_OF_TIME)
        found = {row.key: _departure(row) for row in _last_pauses(self._cluster_id, *until) if row.key in nodes}
        return _with_first_seen(self._cluster_id, nodes, found)

    def _changes(self) -> QuerySet[Transition]:
        return Transition.objects.filter(self._until, cluster_id=self._cluster_id)

    def _operations(self) -> QuerySet[Operation]:
        operations = Operation.objects.filter(cluster_id=self._cluster_id)
        return operations.filter(requested_at__lt=self._earlier.wall) if self._earlier else operations

    def _failure(self, row: Operation) -> Failure:
        reason = codec.decode_as(Message, row.message) if row.message else NOTHING
        return Failure(cluster_time(self._snapshot, row.ended_at), shown_name(row.action, row.command), reason)


@Prepared
def _open_shutdowns(cluster_id: int, seq: int) -> QuerySet[Operation, tuple[datetime | None, int]]:
    shutdowns = Operation.objects.filter(cluster_id=cluster_id, action=StopCluster.name)
    is_open = Q(status__in=sorted(OPEN)) | Q(seq__gt=seq)
    return shutdowns.filter(is_open, subject=CLUSTER.id).values_list("submitted_at", "pk")


def _begins_mode(command: Command) -> bool:
    match command:
        case MaintainCluster() | MaintainNode():
            return command.on
        case ManageRole():
            return not command.on
        case SetDisk():
            return any(name != "shared" and value == "on" for name, value in command.values)
        case _:
            return isinstance(command, TakeDiskOffline)


def _last_operations(operations: QuerySet[Operation], keys: Collection[Key]) -> Iterator[Operation]:
    for kind, ids in history.batches(keys):
        of_objects = operations.filter(subject_kind=kind, subject__in=ids)
        yield from Operation.objects.filter(pk__in=_newest(of_objects, "subject", "pk"))


def _departure(row: Transition) -> Departure:
    return Departure(row.at, str(row.operation_id or ""), is_from_outside=row.cause == Cause.OUTSIDE)


def _departure_of_node(row: Transition) -> Departure:
    operation = row.operation
    is_restart = operation is not None and operation.action == ShutDownNode.name and operation.command.get("restart")
    return replace(_departure(row), is_restart=bool(is_restart))


def _last_of_nodes(cluster_id: int, nodes: Collection[str], changes: QuerySet[Transition]) -> Mapping[str, Departure]:
    if not nodes:
        return {}
    rows = Transition.objects.filter(pk__in=_newest(changes.filter(key__in=nodes), "key", "id"))
    found = {row.key: _departure_of_node(row) for row in rows.select_related("operation")}
    return _with_first_seen(cluster_id, nodes, found)


@Prepared
def _last_pauses(cluster_id: int, seq: int, before: datetime) -> QuerySet[Transition]:
    """A node can stay paused for days, and every change of its cluster needs this."""
    pauses = Transition.objects.filter(cluster_id=cluster_id, kind=Node.kind, what="paused")
    return Transition.objects.filter(pk__in=_newest(pauses.filter(seq__lte=seq, at__lt=before), "key", "id"))


def _with_first_seen(cluster_id: int, nodes: Collection[str], found: dict[str, Departure]) -> Mapping[str, Departure]:
    """Without a change in the history, the time counts from when the node was first seen."""
    if others := set(nodes).difference(found):
        stored = Change.objects.filter(cluster_id=cluster_id, kind=Node.kind, key__in=others)
        found |= {node: Departure(at) for node, at in stored.order_by().values_list("key").annotate(Min("at"))}
    return found


def _newest(rows: QuerySet[Any], group: str, number: str) -> QuerySet[Any]:
    newest: QuerySet[Any] = rows.order_by().values(group).annotate(last=Max(number))
    return newest.values("last")
