"""Stores when failed nodes left and returned, and what the console saw of them meanwhile."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache, partial

from django.db.models import Max, Q, QuerySet

from clusters.domain import codec
from clusters.domain.incidents.failed_nodes import failed_nodes, was_stopped, with_signs
from clusters.domain.incidents.failures import silence
from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.lost_quorum import is_missing
from clusters.domain.incidents.node_evidence import Absence, Peer
from clusters.domain.incidents.node_logs import NodeLog
from clusters.domain.incidents.rules import OF_QUORUM
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.incidents.history import Moment
from clusters.ledger import outages
from clusters.ledger.sources import MAIN, NEGLECTED_AFTER
from clusters.models import Incident as IncidentRow
from clusters.models import NodeAbsence, Transition

JUST_BEFORE = timedelta(seconds=1)  # an outage ends with the commit that shows the failure

Joins = Mapping[str, datetime]
"""When each node last joined the cluster, if that is in the history."""


class Absences:
    """The absences of one cluster that have not ended. Following a change twice, as after a crash, has no effect."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self._open: dict[str, NodeAbsence] = {}  # by node

    def load(self) -> None:
        """Continue where the last process stopped."""
        rows = NodeAbsence.objects.filter(cluster_id=self._cluster_id, returned_at=None)
        self._open = {row.node: row for row in rows}

    def missing_from_quorum(self) -> dict[Key, datetime]:
        """Return since when each node is away that the cluster lacked while it had no quorum."""
        return {Key(Node.kind, node): row.began_at for node, row in self._open.items() if row.observed["lacked_quorum"]}

    def follow(
        self, before: State | None, moment: Moment, incidents: Iterable[Incident], now: datetime
    ) -> list[Absence]:
        """Begin, continue and end absences. Return those that have changed. `now` is wall time."""
        changed = []
        joins = cache(partial(self._joins, moment))
        for row in [row for row in self._open.values() if row.seq <= moment.seq]:
            node = moment.state.find(Node, row.node)
            if node is None or node.state in IN_SERVICE:
                changed.append(self._end(self._open.pop(row.node), node, moment, joins(), now))
        for identity, incident in failed_nodes(incidents, moment.state).items():
            node = moment.state.find(Node, identity)
            assert node
            is_new = identity not in self._open
            row = self._begin(node, incident, before, moment, joins()) if is_new else self._open[identity]
            if row.returned_at or row.seq > moment.seq:
                continue
            self._open[identity] = row
            stored = absence_of(row)
            absence = with_signs(stored, node, incident, moment.at)
            if is_new or absence != stored:
                row.observed = codec.encode(absence)
                row.save(update_fields=["observed"])
                changed.append(absence)
        return changed

    def _begin(self, node: Node, incident: Incident, before: State | None, moment: Moment, joins: Joins) -> NodeAbsence:
        left = self._changes(moment).filter(key=node.id, before__in=IN_SERVICE).exclude(after__in=IN_SERVICE).last()
        former = before.find(Node, node.id) if before else None
        unobserved_since = None
        was_waiting = former is not None and former.state not in IN_SERVICE and not is_missing(former)
        has_left_alone = before is not None and before.cluster.has_quorum and was_stopped(former)
        if was_waiting and not has_left_alone and is_missing(node):
            began_at = moment.at  # until now, it only waited for the quorum
        elif left and left.at >= joins.get(node.id, left.at):
            began_at = left.at - silence(codec.decode(left.evidence))
            unobserved_since = self._unobserved_since(left, moment.state)
        else:  # it was found in the records of the cluster, or had failed before the history
            began_at = unobserved_since = max(incident.began_at, joins.get(node.id, incident.began_at))
        others = (other for other in moment.state.nodes() if other.id != node.id and not is_missing(other))
        peers = tuple(Peer(other.name, joins.get(other.id)) for other in others)
        absence = Absence(node.id, node.name, began_at, None, joins.get(node.id), unobserved_since, peers)
        if was_stopped(former):
            absence = replace(absence, stopped_at=began_at)
        values = {"seq": moment.seq, "observed": codec.encode(absence)}
        rows = NodeAbsence.objects
        return rows.get_or_create(cluster_id=self._cluster_id, node=node.id, began_at=began_at, defaults=values)[0]

    def _end(self, row: NodeAbsence, node: Node | None, moment: Moment, joins: Joins, now: datetime) -> Absence:
        joined_at = joins.get(row.node)
        row.returned_at = joined_at if joined_at and joined_at > row.began_at else max(moment.at, row.began_at)
        if node is None:
            row.log = codec.encode(NodeLog(gap=say("node-cause-evicted")))
        else:
            row.due_at = now
        absence = replace(absence_of(row), returned_at=row.returned_at)
        values = {"returned_at": row.returned_at, "log": row.log, "due_at": row.due_at}
        NodeAbsence.objects.filter(pk=row.pk, returned_at=None).update(**values)
        return absence

    def _changes(self, moment: Moment) -> QuerySet[Transition]:
        of_nodes = Transition.objects.filter(cluster_id=self._cluster_id, kind=Node.kind, what="state")
        return of_nodes.filter(seq__lte=moment.seq).order_by("id")

    def _joins(self, moment: Moment) -> Joins:
        joins = self._changes(moment).filter(after__in=IN_SERVICE).exclude(before__in=IN_SERVICE)
        return dict(joins.order_by().values_list("key").annotate(Max("at")))

    def _unobserved_since(self, left: Transition, state: State) -> datetime | None:
        """Return when the console last observed the cluster, if that was long before it noticed the failure."""
        if Trait.SIMULATED in state.cluster.traits:  # which records the exact time
            return None
        found = outages.during(self._cluster_id, left.recorded_at - JUST_BEFORE)
        since = min((outage.failing_since for outage in found if outage.name == MAIN), default=left.recorded_at)
        unobserved = left.recorded_at - since
        return left.at - unobserved if unobserved > NEGLECTED_AFTER else None


def absence_of(row: NodeAbsence) -> Absence:
    absence: Absence = codec.decode_as(Absence, row.observed)
    return replace(absence, returned_at=row.returned_at)


def mark_incidents(cluster_id: int, absences: Collection[Absence], number: int) -> None:
    """Give the incidents of these absences a new sequence number, so that pages and programs get their cause."""
    if not absences:
        return
    about = Q(kind=Node.kind, key__in={absence.node for absence in absences})
    if any(absence.lacked_quorum for absence in absences):
        about |= Q(rule__in=OF_QUORUM)
    is_current = Q(ended_at=None) | Q(ended_at__gte=min(absence.began_at for absence in absences))
    IncidentRow.objects.filter(about, is_current, cluster_id=cluster_id).exclude(seq=number).update(seq=number)
