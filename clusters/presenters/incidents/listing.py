"""The list of incidents of all clusters: open ones first, by harm, then those that are over."""

from collections.abc import Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlencode

from django.db.models import Max, Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.causes import by_cause, lost_paths
from clusters.domain.incidents.downtimes import are_roles_known
from clusters.domain.incidents.incident import Incident, IncidentOutcome
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.incidents.records import incident_of, summary_of
from clusters.ledger import retentions
from clusters.models import Cluster
from clusters.models import Incident as Row
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.gap_phrases import gap_phrase, is_told_afterwards
from clusters.presenters.incidents.phrases import Phrase
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.down import are_down
from clusters.presenters.lists.summary import ContactSummary, summarize
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.durations import duration
from clusters.presenters.words.incident_texts import (
    cause_text,
    incident_title,
    level_mark,
    paths_title,
    restarted_text,
    unsettled_text,
)
from clusters.presenters.words.names import names_of
from clusters.presenters.words.states import StateMark

USUAL_DAYS = 30
MAX_CLOSED = 100
DOWN = frozenset({IncidentOutcome.FAILED, IncidentOutcome.WAITING})


@dataclass(frozen=True, slots=True)
class IncidentFilter:
    """What the user entered above the list."""

    query: str = ""
    cluster: str = ""  # slug
    days: int = USUAL_DAYS


@dataclass(frozen=True, slots=True)
class IncidentLine:
    """One incident of the list. `at` is cluster time, which the browser compares with `contact` and `speed`."""

    number: int
    href: str
    title: str
    text: str
    level: StateMark
    cluster: str
    slug: str
    at: datetime
    contact: ContactSummary
    speed: float
    lasted: str
    roles: str
    acknowledged_by: str
    note: str
    meanwhile: Phrase = ()  # what happened while the console could not see the cluster


@dataclass(frozen=True, slots=True)
class IncidentList:
    """The content of `clusters/incidents/_list.html`."""

    headline: str
    open: tuple[IncidentLine, ...]
    closed: tuple[IncidentLine, ...]
    days: int
    has_more: bool  # older ones are not listed
    is_filtered: bool


def periods() -> list[int]:
    """Return the periods that the list offers, in days. Ended incidents are deleted after the longest one."""
    kept = retentions.history_days()
    return [*(days for days in (USUAL_DAYS, 365) if days < kept), kept]


def parse_filter(query: Mapping[str, Any]) -> IncidentFilter:
    """Return the filter of a query string. Invalid values are replaced by the default."""
    days = str(query.get("days", ""))
    return IncidentFilter(
        str(query.get("q", "")).strip()[:100],
        str(query.get("cluster", "")),
        int(days) if days and days in map(str, periods()) else USUAL_DAYS,
    )


def present_incidents(clusters: Collection[Cluster], chosen: IncidentFilter) -> IncidentList:
    """Return the incidents of these clusters that match the filter. Copies count only if the filter names one."""
    named = (cluster for cluster in clusters if cluster.slug == chosen.cluster)
    by_id = {cluster.pk: cluster for cluster in (named if chosen.cluster else all_clusters(clusters))}
    matching = Row.objects.filter(matching_words(chosen.query), cluster__in=by_id)
    still_open = dict(matching.filter(ended_at=None).values_list("pk", "cluster"))
    causes = [cause for cluster in set(still_open.values()) for cause in open_causes(by_id[cluster])]
    causes.sort(key=lambda cause: (cause.rank, cause.number))
    # The period ends with the newest incident, not now: the page must not depend on the time.
    newest = matching.aggregate(newest=Max("recorded_at"))["newest"]
    closed = matching.filter(ended_at__isnull=False).order_by("-recorded_at", "-id")
    if newest:
        closed = closed.filter(recorded_at__gte=newest - timedelta(days=chosen.days))
    closed_rows = list(closed[: MAX_CLOSED + 1])
    lines = tuple(
        replace(present_cause(by_id[cause.rows[0].cluster_id], cause.rows), acknowledged_by=cause.seen_by)
        for cause in causes
        if any(row.pk in still_open for row in cause.rows)
    )
    return IncidentList(
        _headline(lines),
        lines,
        tuple(present_cause(by_id[rows[0].cluster_id], rows) for rows in joined_paths(closed_rows[:MAX_CLOSED])),
        chosen.days,
        len(closed_rows) > MAX_CLOSED,
        bool(chosen.query or chosen.cluster),
    )


def joined_paths(rows: Sequence[Row]) -> list[list[Row]]:
    """Return each incident by itself, except those of paths that the same nodes were missing at the same time."""
    first_of: dict[Row, Row] = {}
    latest: dict[Hashable, list[Row]] = {}
    for row in sorted(rows, key=lambda row: row.began_at):
        if nodes := lost_paths(row.rule, summary_of(row)):
            same = latest.setdefault((row.cluster_id, nodes), [])
            if all(other.ended_at and other.ended_at < row.began_at for other in same):
                same.clear()
            same.append(row)
            first_of[row] = same[0]
    return by_cause(rows, lambda row: first_of.get(row, row))


def present_cause(cluster: Cluster, rows: Sequence[Row]) -> IncidentLine:
    """Return the incidents of one cause as one line, which leads to the first."""
    first, *others = (present_incident_line(cluster, row) for row in rows)
    nodes = lost_paths(rows[0].rule, summary_of(rows[0]))
    if not (others and nodes):
        return replace(first, text=" ".join((first.text, *(line.text for line in others))))
    return replace(
        first,
        title=title_of_paths(cluster, rows),
        text=", ".join(sorted(row.name for row in rows)),
        at=min(row.began_at for row in rows),
    )


def title_of_paths(cluster: Cluster, rows: Sequence[Row]) -> str:
    """Return one title for the incidents of several volumes to which the same nodes lost their path."""
    return paths_title(lost_paths(rows[0].rule, summary_of(rows[0])), len(rows), names_of(state_of(cluster)))


def earlier_incidents_href(cluster: Cluster, name: str) -> str:
    """Return the URL of the list with all incidents of this object."""
    return f"{reverse('incidents')}?{urlencode({'q': name, 'cluster': cluster.slug, 'days': periods()[-1]})}"


def matching_words(query: str) -> Q:
    """Match incidents that contain every word in the name of their object, of a role or in the note."""
    condition = Q()
    for word in query.split():
        condition &= Q(name__icontains=word) | Q(roles__icontains=word) | Q(note__icontains=word)
    return condition


def _headline(lines: Sequence[IncidentLine]) -> str:
    if not lines:
        return _("No open incidents")
    waiting = sum(not line.acknowledged_by for line in lines)
    text = ngettext("%(count)s open incident", "%(count)s open incidents", len(lines)) % {"count": len(lines)}
    rest = _("%(count)s not acknowledged") % {"count": waiting}
    return f"{text}, {rest}" if waiting else text


def present_incident_line(cluster: Cluster, row: Row) -> IncidentLine:
    """Return a stored incident as a line of the list."""
    incident = incident_of(row)
    summary = summarize(cluster)
    return IncidentLine(
        number=row.pk,
        href=reverse("incident", args=[cluster.slug, row.pk]),
        title=incident_title(incident, names_of(state_of(cluster))),
        text=_text(cluster, incident),
        level=level_mark(incident.highest_level if incident.ended_at else incident.level),
        cluster=marked_name(cluster),
        slug=cluster.slug,
        at=incident.began_at,
        contact=summary.contact,
        speed=summary.info.speed if summary.info else 1.0,
        lasted="" if incident.lasted is None else duration(incident.lasted),
        roles=_role_count(incident),
        acknowledged_by=row.acknowledged_by_name if row.acknowledged_at else "",
        note=row.note,
        meanwhile=gap_phrase(incident),
    )


def _role_count(incident: Incident) -> str:
    count = len(incident.workloads)
    if are_roles_known(incident):
        return str(count) if count else _("none")
    return _("at least %(count)s") % {"count": count} if count else _("unknown")


def _text(cluster: Cluster, incident: Incident) -> str:
    """Return what happened to the roles, or what is wrong if there are none, and how often the problem occurred."""
    happened = (restarted_text(incident.roles), unsettled_text(incident.roles, state_of(cluster)))
    if is_told_afterwards(incident) and incident.gap:
        happened = ("", "")
    elif not incident.workloads:
        # The title says the same, and is in the past tense after the end.
        is_said = incident.ended_at and incident.summary.code == f"incident-{incident.rule}"
        happened = ("" if is_said else cause_text(incident, names_of(state_of(cluster))), "")
    others = (role for role in incident.workloads if Key(Role.kind, role.id) != incident.subject)
    down = [role.name for role in others if role.state in DOWN]
    often = _("Occurred %(times)s times. The last failure is shown.") % {"times": incident.times}
    if incident.rule == RuleCode.PATCHING_WAITS:
        often = _("The run has asked %(times)s questions. The last one is shown.") % {"times": incident.times}
    return " ".join(
        filter(
            None, (*happened, "" if incident.ended_at else are_down(sorted(down)), often if incident.times > 1 else "")
        )
    )
