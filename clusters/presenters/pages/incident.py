"""The page of an incident: what is down, why, and what to do."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.urls import reverse

from clusters.domain.incidents.rules import is_node_failure
from clusters.domain.times.moments import with_moment
from clusters.incidents.records import incident_of
from clusters.models import Cluster
from clusters.models import Incident as Row
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.answer import IncidentAnswer, present_answer
from clusters.presenters.incidents.diagnosis import Diagnosis, present_diagnosis
from clusters.presenters.incidents.failed_nodes import failed_nodes_of
from clusters.presenters.incidents.listing import earlier_incidents_href
from clusters.presenters.incidents.node_advice import advice_step
from clusters.presenters.incidents.role_table import RoleTable, present_role_table
from clusters.presenters.incidents.step_list import NextStep, StepList
from clusters.presenters.incidents.steps import next_steps
from clusters.presenters.incidents.timeline import Happening, timeline
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words.durations import duration
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.names import names_of

BEFORE_FAILURE = timedelta(seconds=30)
"""The copy for a rehearsal is from so long before the incident began."""


@dataclass(frozen=True, slots=True)
class IncidentDetails:
    """The content of `clusters/incidents/_incident.html`."""

    number: int
    title: str
    cluster: str
    slug: str
    began_at: datetime
    lasted: str  # "" while it is open
    times: int
    subject: str
    subject_href: str
    rehearse_href: str
    earlier_href: str
    answer: IncidentAnswer
    diagnosis: Diagnosis | None
    steps: tuple[NextStep, ...]
    table: RoleTable
    happenings: tuple[Happening, ...]
    acknowledged_by: str
    acknowledged_at: datetime | None
    note: str

    @property
    def to_do(self) -> StepList:
        return StepList(self.steps)


def present_incident(cluster: Cluster, row: Row, *, is_operator: bool = False) -> IncidentDetails:
    """Return the page of a stored incident. Only operators may download the logs of nodes, and see the accounts."""
    incident = incident_of(row)
    names = names_of(state_of(cluster))
    failures = failed_nodes_of(cluster, incident)
    advice = None
    if failures and is_node_failure(incident.rule):
        advice = advice_step(cluster, row.pk, failures[-1], names, is_operator=is_operator)
    steps = next_steps(cluster, incident, names, advice)
    return IncidentDetails(
        number=row.pk,
        title=incident_title(incident, names),
        cluster=cluster.name,
        slug=cluster.slug,
        began_at=incident.began_at,
        lasted="" if incident.lasted is None else duration(incident.lasted),
        times=incident.times,
        subject=incident.name,
        subject_href=subject_href(cluster, incident.subject),
        rehearse_href=with_moment(
            f"{reverse('copy', args=[cluster.slug])}?incident={row.pk}", incident.began_at - BEFORE_FAILURE
        ),
        earlier_href=earlier_incidents_href(cluster, incident.name),
        answer=present_answer(cluster, incident, failures, names),
        diagnosis=present_diagnosis(cluster, incident, failures, names, is_operator=is_operator),
        steps=steps,
        table=present_role_table(cluster, incident, failures, names, {step.role for step in StepList(steps).shown}),
        happenings=timeline(cluster, incident, failures, names, is_operator=is_operator),
        acknowledged_by=row.acknowledged_by_name if row.acknowledged_at else "",
        acknowledged_at=row.acknowledged_at,
        note=row.note,
    )
