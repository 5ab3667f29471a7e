"""The incidents of which the next shift must know, and what is left to do about each."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.incidents.failures import as_earlier
from clusters.domain.incidents.incident import EarlierFailure, IncidentOutcome
from clusters.domain.incidents.incident import Incident as IncidentValue
from clusters.domain.incidents.rules import RuleCode
from clusters.incidents.acknowledging import UNFINISHED_STAYS
from clusters.incidents.records import incident_of, without_roles
from clusters.models import Cluster, Incident
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.answer import outcome_headline
from clusters.presenters.incidents.diagnosis import causes_text
from clusters.presenters.incidents.failed_nodes import FailedNode, failed_nodes_of_each, latest_failures
from clusters.presenters.incidents.gap_phrases import is_told_afterwards
from clusters.presenters.incidents.listing import IncidentLine, earlier_incidents_href, joined_paths, present_cause
from clusters.presenters.incidents.moves_back import FAILURES_OF_NODES, moves_back
from clusters.presenters.incidents.repetitions import Repetition, repetitions
from clusters.presenters.incidents.role_table import DowntimeLine, by_downtime, role_line
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.incidents.timeline import Happening, earlier_failures
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.words.names import names_of

MAX_INCIDENTS = 100  # of the open ones, and of the problems that have ended
MAX_ROLES = 12
MAX_EARLIER = 3

Moves = Mapping[int, tuple[NextStep, ...]]
"""The steps that move roles back, by the number of their incident."""


@dataclass(frozen=True, slots=True)
class ShiftIncident:
    line: IncidentLine
    causes: str  # why its nodes failed
    roles: tuple[DowntimeLine, ...]
    more_roles: int
    acknowledged_at: datetime | None
    earlier: tuple[Happening, ...]  # failures that interrupted roles
    steps: tuple[NextStep, ...] = ()
    noted: tuple[Incident, ...] = ()  # earlier incidents of the same problem that have a note
    all_href: str = ""  # the list of the object's incidents, if the line stands for several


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
    moves = _moves(clusters, now)
    beyond_limit = causes[MAX_INCIDENTS:]
    with_moves = [cause for cause in beyond_limit if cause.rows[0].pk in moves]
    ended, more = repetitions(clusters, moves, MAX_INCIDENTS, now)
    by_last = {repetition.last: repetition for repetition in ended}
    joined = joined_paths(list(by_last))
    groups: list[Sequence[Incident]] = [*(cause.rows for cause in (*causes[:MAX_INCIDENTS], *with_moves)), *joined]
    failures = failed_nodes_of_each((clusters[rows[0].cluster_id], without_roles(rows[0])) for rows in groups)
    incidents = []
    for rows, failed in zip(groups, failures, strict=True):
        cluster = clusters[rows[0].cluster_id]
        shown = _present(cluster, rows, failed)
        if repetition := by_last.get(rows[0]):
            incidents.append(_as_ended(cluster, shown, repetition, moves))
        else:
            incidents.append(_as_open(shown, rows, moves))
    return Shift(
        incidents=tuple(incidents),
        recent=len(causes) + sum(by_last[rows[0]].recent for rows in joined),
        more=more + len(beyond_limit) - len(with_moves),
    )


def _moves(clusters: Mapping[int, Cluster], now: datetime) -> Moves:
    recent = Q(ended_at=None) | Q(changed_at__gte=now - UNFINISHED_STAYS)
    rows = Incident.objects.filter(recent, FAILURES_OF_NODES, cluster__in=clusters)
    with_failures = rows.order_by().values_list("cluster", flat=True).distinct()
    return {row.pk: steps for cluster in with_failures for row, steps in moves_back(clusters[cluster]).items()}


def _present(cluster: Cluster, rows: Sequence[Incident], failures: tuple[FailedNode, ...]) -> ShiftIncident:
    first = rows[0]
    line = present_cause(cluster, rows)
    incident = incident_of(first)
    roles = tuple(role_line(cluster, incident, role) for role in by_downtime(incident)[:MAX_ROLES])
    if (
        incident.workloads
        and not is_told_afterwards(incident)
        and incident.times == 1
        and all(role.state is IncidentOutcome.RESTARTED for role in incident.roles)
    ):
        line = replace(line, text=f"{outcome_headline(incident)}.")
    causes = causes_text(latest_failures(failures))
    if causes and incident.rule == RuleCode.NO_RESPONSE and not incident.is_open and not incident.workloads:
        line = replace(line, text=_("The quorum may have been lost") + ".")
    elif causes and not incident.roles and len(rows) == incident.times == 1:
        line = replace(line, text="")  # the cause says more than the summary
    earlier = _harmful_failures(cluster, incident, incident.earlier)
    return ShiftIncident(line, causes, roles, len(incident.workloads) - len(roles), first.acknowledged_at, earlier)


def _harmful_failures(
    cluster: Cluster, incident: IncidentValue, failures: Sequence[EarlierFailure]
) -> tuple[Happening, ...]:
    """Return the last ones that interrupted roles, newest first."""
    harmful = tuple(failure for failure in failures if failure.affected)[-MAX_EARLIER:]
    return tuple(earlier_failures(cluster, replace(incident, earlier=harmful), names_of(state_of(cluster))))[::-1]


def _as_open(shown: ShiftIncident, rows: Sequence[Incident], moves: Moves) -> ShiftIncident:
    line = shown.line
    if not all(row.acknowledged_at for row in rows):
        line = replace(line, acknowledged_by="")
    title = _("Incident %(number)s is still open") % {"number": line.number}
    step = NextStep(title, f"{line.title}.", _open_label(line.number), line.href)
    return replace(shown, line=line, steps=(step, *moves.get(line.number, ())))


def _as_ended(cluster: Cluster, shown: ShiftIncident, repetition: Repetition, moves: Moves) -> ShiftIncident:
    """While roles can be moved back, that is the only step."""
    if repetition.incidents > 1:
        shown = _as_repeated(cluster, shown, repetition)
    steps = tuple(step for row in (*repetition.others, repetition.last) for step in moves.get(row.pk, ()))
    if repetition.unseen and not steps:
        if repetition.incidents > 1:
            title = _("Nobody has acknowledged this repeated problem")
        else:
            title = _("Nobody has acknowledged incident %(number)s") % {"number": repetition.unseen}
        href = reverse("incident", args=[cluster.slug, repetition.unseen])
        steps = (NextStep(title, f"{shown.line.title}.", _open_label(repetition.unseen), href),)
    return replace(shown, steps=steps)


def _as_repeated(cluster: Cluster, shown: ShiftIncident, repetition: Repetition) -> ShiftIncident:
    """Return the last incident as the line of all, with the harm that the others did, and with their notes."""
    last = repetition.last
    words = {"name": last.name, "title": shown.line.title, "times": repetition.failures}
    if last.rule == RuleCode.NODE_DOWN:
        title = _("%(name)s was down %(times)s times this week") % words
    else:
        title = _("%(title)s (%(times)s times this week)") % words
    line = replace(shown.line, title=title, acknowledged_by="" if repetition.unseen else shown.line.acknowledged_by)
    others = map(incident_of, repetition.others)
    failures = [failure for other in others for failure in (*other.earlier, as_earlier(other))]
    incident = incident_of(last)
    return replace(
        shown,
        line=line,
        earlier=_harmful_failures(cluster, incident, [*failures, *incident.earlier]),
        noted=tuple(row for row in reversed(repetition.others) if row.note)[:MAX_EARLIER],
        all_href=earlier_incidents_href(cluster, last.name),
    )


def _open_label(number: int) -> str:
    return _("Open incident %(number)s") % {"number": number}
