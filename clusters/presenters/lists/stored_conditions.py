"""Conditions of lists of events and operations, as conditions of database queries."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from functools import reduce
from operator import or_

from django.db.models import Q
from django.utils import timezone

from clusters.domain.events.ids import EventIds, IdRange, parse_ids
from clusters.domain.events.logs import LOGS, SYSTEM
from clusters.domain.events.origins import CATEGORIES, CLUSTER_SERVICE, OTHER, SOURCES
from clusters.domain.events.subjects import event_subjects
from clusters.domain.items import Resource
from clusters.domain.keys import Key, parse_key
from clusters.domain.state import State
from clusters.domain.times.periods import TimePeriod
from clusters.ledger.clocks import present_time
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of, snapshot_of, state_of
from clusters.presenters.lists.conditions import Conditions


def matching_events(cluster: Cluster, conditions: Conditions) -> Q:
    """Return the condition for events. Raises ValueError if one of the conditions is wrong."""
    condition = _period("at", conditions.period, _cluster_now(cluster)) & _ids(parse_ids(conditions.ids))
    if conditions.nodes:
        condition &= Q(node__in=conditions.nodes)
    for names, groups, others in (
        (conditions.logs, LOGS, SYSTEM),
        (conditions.sources, SOURCES, CLUSTER_SERVICE),
        (conditions.categories, CATEGORIES, OTHER),
    ):
        if names:
            condition &= reduce(or_, (_group(name, groups, others) for name in names))
    return condition & about(state_of(cluster), parse_key(conditions.about)) if conditions.about else condition


def matching_operations(conditions: Conditions, now: datetime | None = None) -> Q:
    """Return the condition for operations. Raises ValueError if the period is wrong."""
    return _period("requested_at", conditions.period, now or timezone.now())


def about(state: State, key: Key) -> Q:
    """Return the condition for the events of an object and its parts; for a node also what it wrote itself."""
    if key.kind == "cluster":
        return Q()
    by_kind: dict[str, list[str]] = {}
    for subject in event_subjects(state, key):
        by_kind.setdefault(subject.kind, []).append(subject.id)
    condition = reduce(or_, (Q(subject_kind=kind, subject__in=ids) for kind, ids in by_kind.items()))
    if key.kind == "node":
        return condition | Q(node=key.id)
    resource = state.find(Resource, key.id) if key.kind == "resource" else None
    # Pacemaker's failures of a resource are events of its role that name the resource.
    return condition | Q(subject_kind="role", subject=resource.role, params__resource=key.id) if resource else condition


def _cluster_now(cluster: Cluster) -> datetime:
    """Return the present time of the cluster, whose clock may differ from that of the console."""
    if moment := moment_of(cluster):
        return moment.end
    snapshot = snapshot_of(cluster)
    now = timezone.now()
    return present_time(cluster.pk, snapshot, now) if snapshot.at else now


def _period(field: str, period: TimePeriod, now: datetime) -> Q:
    since, until = period.bounds(now)
    return (Q(**{f"{field}__gte": since}) if since else Q()) & (Q(**{f"{field}__lt": until}) if until else Q())


def _ids(ids: EventIds) -> Q:
    included = _in_ranges(ids.included) if ids.included else Q()
    return included & ~_in_ranges(ids.excluded) if ids.excluded else included


def _in_ranges(ranges: Iterable[IdRange]) -> Q:
    return reduce(or_, (Q(code__range=codes) if codes[0] < codes[1] else Q(code=codes[0]) for codes in ranges))


def _group(name: str, groups: Mapping[str, EventIds], others: str) -> Q:
    """Return the condition for the events of a group. `others` is the name of the one with all remaining events."""
    if name != others:
        return _in_ranges(groups[name].included)
    return ~_in_ranges(codes for ids in groups.values() for codes in ids.included)
