"""Reads from the history since when nodes or the cluster are out of service, so that no restart resets that time."""

from collections.abc import Collection, Iterator, Mapping
from datetime import datetime
from typing import Any

from django.db.models import Max, Min, QuerySet

from clusters.domain import codec
from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.plans import Departure, Failure, Past
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.operations import Status
from clusters.domain.requests.operation_names import shown_name
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.ledger.snapshots import Snapshot, cluster_time
from clusters.models import Change, Operation, Transition

FAILURES = (Status.FAILED, Status.LOST, Status.UNKNOWN)


def read_past(cluster_id: int, snapshot: Snapshot) -> Past:
    """Return what `plans` needs. A cluster whose nodes are all in service costs no query."""
    state = snapshot.state
    nodes = state.nodes() if state.cluster.has_quorum else ()
    down = [node.id for node in nodes if node.state is NodeState.DOWN]
    paused = [node.id for node in nodes if node.paused and node.id not in down]
    changes = Transition.objects.filter(cluster_id=cluster_id)
    of_nodes = changes.filter(kind=Node.kind)
    pauses = _last_of_nodes(cluster_id, paused, of_nodes.filter(what="paused"))
    paused_at = {node: departure.at for node, departure in pauses.items()}
    if not down and state.cluster.has_quorum is not False:
        return Past(pauses=paused_at)
    left = _last_of_nodes(cluster_id, down, of_nodes.filter(what="state", before__in=list(IN_SERVICE)))
    departures = {Key(Node.kind, node): departure for node, departure in left.items()}
    stop, formed_at = _last_stop(changes.filter(kind=CLUSTER.kind, key=CLUSTER.id, what="has_quorum"))
    if stop:
        departures[CLUSTER] = stop
    subjects = [Key(Node.kind, node) for node in down] or [CLUSTER]
    return Past(departures, formed_at, paused_at, dict(_failures(cluster_id, snapshot, subjects)))


def _last_of_nodes(cluster_id: int, nodes: Collection[str], changes: QuerySet[Transition]) -> Mapping[str, Departure]:
    """Without such a change, the time counts from when the node was first seen."""
    if not nodes:
        return {}
    rows = Transition.objects.filter(pk__in=_newest(changes.filter(key__in=nodes), "key", "id"))
    found = {row.key: Departure(row.at, is_requested=row.operation_id is not None) for row in rows}
    if others := set(nodes).difference(found):
        stored = Change.objects.filter(cluster_id=cluster_id, kind=Node.kind, key__in=others)
        found |= {node: Departure(at) for node, at in stored.order_by().values_list("key").annotate(Min("at"))}
    return found


def _last_stop(of_quorum: QuerySet[Transition]) -> tuple[Departure | None, datetime | None]:
    """Return the last stop of the cluster, and when it was formed again. Meanwhile, its quorum may be unknown."""
    known = of_quorum.filter(after__in=("true", "false")).order_by("id")
    latest = known.filter(after="false").last()
    if latest is None:
        return None, None
    running = known.filter(after="true", id__lt=latest.pk).last()
    stop = known.filter(id__gt=running.pk if running else 0).first() or latest
    formed = known.filter(id__gt=latest.pk).first()
    return Departure(stop.at, is_requested=stop.operation_id is not None), formed.at if formed else None


def _failures(cluster_id: int, snapshot: Snapshot, subjects: list[Key]) -> Iterator[tuple[Key, Failure]]:
    ids = [key.id for key in subjects]
    operations = Operation.objects.filter(cluster_id=cluster_id, subject_kind=subjects[0].kind, subject__in=ids)
    ended = operations.filter(status__in=(*FAILURES, Status.SUCCEEDED))
    for row in Operation.objects.filter(pk__in=_newest(ended, "subject", "pk"), status__in=FAILURES):
        reason = codec.decode_as(Message, row.message) if row.message else NOTHING
        failure = Failure(cluster_time(snapshot, row.ended_at), shown_name(row.action, row.command), reason)
        yield Key(row.subject_kind, row.subject), failure


def _newest(rows: QuerySet[Any], group: str, number: str) -> QuerySet[Any]:
    newest: QuerySet[Any] = rows.order_by().values(group).annotate(last=Max(number))
    return newest.values("last")
