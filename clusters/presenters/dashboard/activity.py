"""What has happened in clusters, and what is planned. Times are those of the console, as those of readings are."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Count, Max, Q, QuerySet, Value
from django.db.models.functions import Coalesce, NullIf
from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.commands import (
    ClearFault,
    InjectFault,
    PauseNode,
    ResumeNode,
    SetClock,
    SetLife,
    StartCluster,
    StopCluster,
)
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Node
from clusters.domain.operations import Status
from clusters.incidents.records import without_roles
from clusters.models import Cluster, Incident, Operation
from clusters.presenters.current_state import state_of
from clusters.presenters.details.places import selected
from clusters.presenters.incidents.listing import joined_paths, title_of_paths
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.circumstances import records_of
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.planned_work import upcoming_work
from clusters.presenters.lists.summary import summarize
from clusters.presenters.words import states
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.durations import duration
from clusters.presenters.words.incident_texts import incident_title, level_mark
from clusters.presenters.words.names import names_of, subject_name

MINUTE = timedelta(minutes=1)
RECENT = timedelta(days=7)
MAX_RECENT = 4
KEPT_INCIDENTS = 2
"""So many of the recent entries are reserved for incidents, critical ones first."""
MAX_ROWS = 200
"""Of more incidents or drains in a week, only the newest are marked."""

POWER_SYMBOLS = {StopCluster.name: "i-power", StartCluster.name: "i-player-play"}

SIMULATION = (InjectFault.name, ClearFault.name, SetClock.name, SetLife.name)
"""These steer a simulation. The incidents say what they caused."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Activity:
    """An incident, a request or planned work. `symbol` is an id in the sprite. Only an open incident has a `tone`."""

    at: datetime
    title: str
    href: str
    symbol: str
    detail: str = ""
    until: datetime | None = None
    tone: str = ""
    is_worst: bool = False  # the first cause of its cluster
    is_critical: bool = False


def recent_incidents(clusters: Mapping[int, Cluster], now: datetime) -> list[Activity]:
    """Return the incidents that were open in the last week. A failed operation is listed as an operation."""
    rows = Incident.objects.filter(Q(ended_at=None) | Q(changed_at__gte=now - RECENT), cluster__in=clusters)
    rows = rows.exclude(rule=RuleCode.OPERATION_FAILED).defer("roles", "earlier").order_by("-recorded_at", "-pk")
    return [_incident(clusters, same, now) for same in joined_paths(list(rows[:MAX_ROWS]))]


def recent_drains(clusters: Mapping[int, Cluster], now: datetime) -> list[Activity]:
    pauses = _operations(clusters, now).filter(action=PauseNode.name)[:MAX_ROWS]
    return [_request(clusters, row, 1) for row in pauses if _is_drain(row)]


def newest(clusters: Mapping[int, Cluster], incidents: Sequence[Activity], now: datetime) -> tuple[Activity, ...]:
    """Return the newest incidents and requests. Operations that were requested together are one entry."""
    requests = _operations(clusters, now).values(request=Coalesce(NullIf("batch", Value("")), "key"))
    # An operation that has not succeeded stands for its request, so that a failure is not hidden.
    shown = Coalesce(Max("pk", filter=~Q(status=Status.SUCCEEDED)), Max("pk"))
    counted = requests.annotate(shown=shown, subjects=Count("subject", distinct=True)).order_by("-shown")
    subjects = dict(counted.values_list("shown", "subjects")[:MAX_RECENT])
    rows = Operation.objects.filter(cluster__in=clusters, pk__in=subjects)
    ranked = sorted(incidents, key=lambda entry: (entry.is_critical, entry.at), reverse=True)
    others = [*ranked[KEPT_INCIDENTS:], *(_request(clusters, row, subjects[row.pk]) for row in rows)]
    others.sort(key=lambda entry: entry.at, reverse=True)
    found = [*ranked[:KEPT_INCIDENTS], *others][:MAX_RECENT]
    return tuple(sorted(found, key=lambda entry: entry.at, reverse=True))


def next_planned(clusters: Sequence[Cluster], now: datetime) -> Activity | None:
    work = next((work for work in upcoming_work(clusters) if work.ends_at > now), None)
    if work is None:
        return None
    title = work.reason or work.title
    if node := state_of(work.cluster).find(Node, work.node):
        title = f"{title}: {node.name}"
    elif len(clusters) > 1:
        title = f"{title}: {work.cluster.name}"
    return Activity(at=work.begins_at, title=title, href=work.href, symbol="i-calendar-event")


def _incident(clusters: Mapping[int, Cluster], same: Sequence[Incident], now: datetime) -> Activity:
    cluster = clusters[same[0].cluster_id]
    row = next((row for row in same if row.ended_at is None), same[0])
    incident = without_roles(row)
    began, ended = _times(cluster, row)
    mark = level_mark(IncidentLevel(row.highest_level if ended else row.level))
    lasted = incident.lasted if incident.is_observed else None
    title = title_of_paths(cluster, same) if len(same) > 1 else incident_title(incident, names_of(state_of(cluster)))
    is_shutdown = incident.summary.code == SHUT_DOWN_OUTSIDE
    if is_shutdown:
        title = _of_cluster(clusters, cluster, _("Shut down from outside"))
    elif incident.rule == RuleCode.NOT_BACK:
        title = _of_cluster(clusters, cluster, _("Roles missing after the start"))
    return Activity(
        at=min(began, now),
        until=ended or now,
        title=title,
        detail=_("for %(duration)s") % {"duration": _rounded(lasted)} if lasted else "",
        href=reverse("incident", args=[cluster.slug, row.pk]),
        symbol="s-power" if is_shutdown else f"s-{mark.shape}",
        tone="" if ended or row.acknowledged_at else mark.tone,
        is_critical=row.highest_level == IncidentLevel.CRITICAL,
        is_worst=any(row in cause.rows for cause in open_causes(cluster)[:1]),
    )


def _of_cluster(clusters: Mapping[int, Cluster], cluster: Cluster, title: str) -> str:
    return f"{cluster.name}: {title}" if len(clusters) > 1 else title


def _times(cluster: Cluster, row: Incident) -> tuple[datetime, datetime | None]:
    """Return beginning and end. The clock of a simulation may have been paused, or have run faster."""
    if not summarize(cluster).simulated:
        return row.began_at, row.ended_at
    if row.ended_at is None:
        return min(wall_time(cluster, row.began_at), row.changed_at), None
    # A lost quorum begins after its record, which is from when the quorum was at risk.
    return max(row.recorded_at, row.changed_at - (row.ended_at - row.began_at)), row.changed_at


def _rounded(lasted: timedelta) -> str:
    """Return a duration that is short, and stays on one line."""
    if lasted > 10 * MINUTE:
        lasted = round(lasted / MINUTE) * MINUTE
    return duration(lasted).replace(" ", "\N{NO-BREAK SPACE}")


def _operations(clusters: Mapping[int, Cluster], now: datetime) -> QuerySet[Operation]:
    rows = Operation.objects.filter(cluster__in=clusters, requested_at__gte=now - RECENT)
    return rows.exclude(status=Status.REFUSED).exclude(action__in=SIMULATION)


def _is_drain(row: Operation) -> bool:
    return row.action == PauseNode.name and bool(row.command.get("drain", True))


def _request(clusters: Mapping[int, Cluster], row: Operation, subjects: int) -> Activity:
    cluster = clusters[row.cluster_id]
    name = subject_name(row, {})
    title, detail = f"{operation_label(row.action, row.command)}: {name}", ""
    if row.action in POWER_SYMBOLS and len(clusters) == 1:
        title = operation_label(row.action, row.command)
    if row.status != Status.SUCCEEDED:
        detail = states.mark(states.OPERATION, row.status).word.lower()
    elif _is_drain(row):
        title = _("%(node)s drained") % {"node": name}
    elif row.action == ResumeNode.name:
        title = _("%(node)s resumed") % {"node": name}
    elif row.action in POWER_SYMBOLS:
        wording = _("Shut down by %(name)s") if row.action == StopCluster.name else _("Started by %(name)s")
        title = _of_cluster(clusters, cluster, wording % {"name": row.requested_by_name})
        detail = _time_off(cluster, row)
    if subjects > 1:
        detail = ", ".join(filter(None, (detail, _("and %(count)s more") % {"count": subjects - 1})))
    return Activity(
        at=row.requested_at,
        title=title,
        detail=detail,
        href=selected("operations", cluster.slug, row.key),
        symbol="s-drain" if _is_drain(row) else POWER_SYMBOLS.get(row.action, "i-arrow-right"),
    )


def _time_off(cluster: Cluster, row: Operation) -> str:
    """Return how long the cluster was off, if this operation was its last shutdown and that is over."""
    cycle = records_of(cluster).power if row.action == StopCluster.name else None
    if cycle is None or cycle.formed_at is None or cycle.stop.operation != str(row.pk):
        return ""
    return _("for %(duration)s") % {"duration": _rounded(cycle.formed_at - cycle.stop.at)}
