"""The incidents of which the next shift must know, and what is left to do about each."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from django.db.models import Q
from django.utils.translation import gettext as _

from clusters.domain.incidents.incident import IncidentOutcome
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node
from clusters.incidents.records import incident_of, without_roles
from clusters.models import Cluster, Incident
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.answer import outcome_headline
from clusters.presenters.incidents.diagnosis import causes_text
from clusters.presenters.incidents.failed_nodes import FailedNode, failed_nodes_of_each, latest_failures
from clusters.presenters.incidents.listing import IncidentLine, joined_paths, present_cause
from clusters.presenters.incidents.moves_back import FAILURES_OF_NODES, UNFINISHED_STAYS, moves_back
from clusters.presenters.incidents.role_table import DowntimeLine, by_downtime, role_line
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.incidents.timeline import Happening, earlier_failures
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.words.names import names_of

RECENT = timedelta(hours=24)
MAX_INCIDENTS = 100  # of the open ones, and of those that have ended
MAX_ROLES = 12
MAX_EARLIER = 3


@dataclass(frozen=True, slots=True)
class ShiftIncident:
    line: IncidentLine
    causes: str  # why its nodes failed
    roles: tuple[DowntimeLine, ...]
    more_roles: int
    acknowledged_at: datetime | None
    steps: tuple[NextStep, ...]
    earlier: tuple[Happening, ...] = ()  # failures that interrupted roles


@dataclass(frozen=True, slots=True)
class Shift:
    """Open incidents by harm, and then the others, newest first. `recent` counts those of the last 24 hours."""

    incidents: tuple[ShiftIncident, ...]
    recent: int
    more: int

    @property
    def steps(self) -> tuple[NextStep, ...]:
        """Incidents that only lack an acknowledgement come last."""
        first: list[NextStep] = []
        last: list[NextStep] = []
        for incident in self.incidents:
            if incident.line.lasted and not any(step.is_action for step in incident.steps):
                last += incident.steps
            else:
                first += incident.steps
        return *first, *last


def present_shift(clusters: Mapping[int, Cluster], now: datetime) -> Shift:
    causes = [cause for cluster in clusters.values() for cause in open_causes(cluster)]
    causes.sort(key=lambda cause: (cause.rank, cause.number))
    ended, more = _ended(clusters, now)
    groups: list[Sequence[Incident]] = [*(cause.rows for cause in causes[:MAX_INCIDENTS]), *ended]
    failures = failed_nodes_of_each((clusters[rows[0].cluster_id], without_roles(rows[0])) for rows in groups)
    shown = zip(groups, failures, strict=True)
    return Shift(
        incidents=tuple(_present(clusters[rows[0].cluster_id], rows, failed) for rows, failed in shown),
        recent=len(causes) + sum(rows[0].changed_at >= now - RECENT for rows in ended),
        more=more + len(causes[MAX_INCIDENTS:]),
    )


def _ended(clusters: Mapping[int, Cluster], now: datetime) -> tuple[list[list[Incident]], int]:
    """Return the incidents by cause, and how many are left out. Warnings never displace a failure."""
    rows = Incident.objects.filter(cluster__in=clusters, ended_at__isnull=False, changed_at__gte=now - UNFINISHED_STAYS)
    with_failures = set(rows.filter(FAILURES_OF_NODES).values_list("cluster", flat=True))
    with_moves = [row.pk for cluster in with_failures for row in moves_back(clusters[cluster])]
    unseen = Q(acknowledged_at=None) & ~Q(rule=RuleCode.DRIFT)
    rows = rows.filter(Q(changed_at__gte=now - RECENT) | unseen | Q(pk__in=with_moves))
    shown = list(rows.order_by("-highest_level", "-recorded_at", "-pk")[:MAX_INCIDENTS])
    shown.sort(key=lambda row: (row.recorded_at, row.pk), reverse=True)
    return joined_paths(shown), rows.count() - len(shown)


def _present(cluster: Cluster, rows: Sequence[Incident], failures: tuple[FailedNode, ...]) -> ShiftIncident:
    first = rows[0]
    line = present_cause(cluster, rows)
    if first.ended_at is None and not all(row.acknowledged_at for row in rows):
        line = replace(line, acknowledged_by="")
    incident = incident_of(first)
    roles = tuple(role_line(cluster, incident, role) for role in by_downtime(incident)[:MAX_ROLES])
    if (
        incident.roles
        and incident.times == 1
        and all(role.state is IncidentOutcome.RESTARTED for role in incident.roles)
    ):
        line = replace(line, text=f"{outcome_headline(incident)}.")
    causes = causes_text(latest_failures(failures))
    if causes and incident.rule == RuleCode.NO_RESPONSE and not incident.is_open:
        line = replace(line, text=_("The quorum may have been lost") + ".")
    elif causes and not incident.roles and len(rows) == incident.times == 1:
        line = replace(line, text="")  # the cause says more than the summary
    steps = _steps(cluster, first, line)
    harmful = tuple(failure for failure in incident.earlier if failure.affected)[-MAX_EARLIER:]
    earlier = tuple(earlier_failures(cluster, replace(incident, earlier=harmful), names_of(state_of(cluster))))
    more_roles = len(incident.roles) - len(roles)
    return ShiftIncident(line, causes, roles, more_roles, first.acknowledged_at, steps, earlier[::-1])


def _steps(cluster: Cluster, row: Incident, line: IncidentLine) -> tuple[NextStep, ...]:
    moves = moves_back(cluster).get(row, ()) if row.kind == Node.kind or row.rule == RuleCode.QUORUM else ()
    if row.ended_at is None:
        title = _("Incident %(number)s is still open")
    elif moves or line.acknowledged_by or row.rule == RuleCode.DRIFT:
        return moves
    else:
        title = _("Nobody has acknowledged incident %(number)s")
    label = _("Open incident %(number)s") % {"number": row.pk}
    return NextStep(title % {"number": row.pk}, f"{line.title}.", label, line.href), *moves
