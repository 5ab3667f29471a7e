"""Reads what is stored about a gap that has ended, and has the logs of its nodes read."""

from collections import defaultdict
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta

from django.db.models import Max, Q

from clusters.domain import codec
from clusters.domain.incidents.gap_failures import NodeInGap
from clusters.domain.incidents.gaps import RESTORED, START_TIMES, GapFacts
from clusters.domain.incidents.incident import Gap
from clusters.domain.incidents.node_causes import CLOCK_ERROR
from clusters.domain.incidents.node_evidence import FENCED, RESOURCE_FAILED, Absence
from clusters.domain.incidents.node_logs import NodeLog
from clusters.domain.items import Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.state import State
from clusters.incidents.absences import absence_of
from clusters.models import Change, LogEntry, NodeAbsence

REMOVED = (1135, 1177, FENCED)  # a node was removed from the membership, has lost the quorum, or was fenced
FORMED = 1061
JUST_BEFORE = timedelta(milliseconds=1)  # an inquiry must not take the row of a failure that is noticed with the end


def inquire(cluster_id: int, gap: Gap, state: State, now: datetime) -> None:
    """Have the log of each node read that has no absence at the end of the gap. `now` is wall time."""
    assert gap.until
    at = gap.until - JUST_BEFORE
    covered = {row.node for row in _absences(cluster_id, gap) if row.returned_at is None or row.returned_at >= at}
    rows = []
    for node in _nodes(state):
        if node.id not in covered:
            observed = codec.encode(Absence(node.id, node.name, at, unobserved_since=gap.since, is_inquiry=True))
            times = {"began_at": at, "returned_at": at, "due_at": now}
            rows.append(NodeAbsence(cluster_id=cluster_id, node=node.id, seq=gap.seq, observed=observed, **times))
    NodeAbsence.objects.bulk_create(rows, ignore_conflicts=True)


def read_facts(cluster_id: int, gap: Gap, state: State, before: Callable[[], State], at: datetime) -> GapFacts:
    """Return the facts at this cluster time."""
    assert gap.until
    by_node = defaultdict[str, list[NodeAbsence]](list)
    absences = _absences(cluster_id, gap)
    for row in absences:
        by_node[row.node].append(row)
    logged = LogEntry.objects.filter(cluster_id=cluster_id, at__gt=gap.since)
    failures = logged.filter(at__lte=gap.until + CLOCK_ERROR, code__in=(*REMOVED, FORMED, RESOURCE_FAILED))
    events = set(failures.values_list("code", "subject"))
    resources = (state.find(Resource, subject) for code, subject in events if code == RESOURCE_FAILED)
    restored = logged.filter(code=RESTORED, subject_kind=Role.kind).order_by("-at")
    was_formed = any(code == FORMED for code, _subject in events)
    return GapFacts(
        at,
        state,
        before,
        tuple(_in_gap(node, gap.since, gap.until, by_node[node.id]) for node in _nodes(state)),
        removed_nodes=frozenset(subject for code, subject in events if code in REMOVED),
        failed_roles=frozenset(resource.role for resource in resources if resource),
        restored=dict(restored.values_list("subject", "at")),
        had_stopped=was_formed or any(absence_of(row).lacked_quorum for row in absences),
    )


def state_before(cluster_id: int, gap: Gap, state: State) -> State:
    """Return the state with the roles and machines as they were before the gap. Only changed ones are read."""
    changes = Change.objects.filter(cluster_id=cluster_id).order_by()
    former: dict[Key, codec.Json] = {}
    for kind in (Role.kind, *START_TIMES):
        changed = changes.filter(kind=kind, seq__gt=gap.seq).values_list("key", flat=True)
        former |= {Key(kind, key): None for key in changed.distinct()}
        last = changes.filter(kind=kind, key__in=changed, seq__lte=gap.seq).values("key").annotate(last=Max("id"))
        rows = Change.objects.filter(pk__in=last.values("last"))
        former |= {Key(kind, key): after for key, after in rows.values_list("key", "after")}
    return state.with_changes((key, codec.decode(stored) if stored else None) for key, stored in former.items())


def _nodes(state: State) -> list[Node]:
    return sorted((node for node in state.nodes() if not is_guest_node(node)), key=lambda node: node.name)


def _absences(cluster_id: int, gap: Gap) -> Sequence[NodeAbsence]:
    """Return the absences and inquiries that overlap the gap."""
    assert gap.until
    has_lasted = Q(returned_at=None) | Q(returned_at__gt=gap.since)
    return list(NodeAbsence.objects.filter(has_lasted, cluster_id=cluster_id, began_at__lte=gap.until + CLOCK_ERROR))


def _in_gap(node: Node, since: datetime, until: datetime, rows: Sequence[NodeAbsence]) -> NodeInGap:
    returns = (row.returned_at for row in rows if row.returned_at)
    return NodeInGap(
        node.id,
        node.name,
        since,
        max((until, *returns)) + CLOCK_ERROR,
        tuple(codec.decode_as(NodeLog, row.log) for row in rows if row.log),
        awaits_log=any(row.due_at for row in rows),
        was_absent=any(not absence_of(row).is_inquiry for row in rows),
    )
