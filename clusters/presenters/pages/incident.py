"""The page of an incident: what happened to its roles, what is wrong now, and what to do next."""

from collections import Counter
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.incident import SETTLED, AffectedRole, EarlierFailure, Incident, IncidentOutcome
from clusters.domain.times.moments import with_moment
from clusters.incidents.records import incident_of
from clusters.models import Cluster
from clusters.models import Incident as Row
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.steps import NextStep, next_steps, subject_href, waits_for_quorum
from clusters.presenters.incidents.timeline import Happening, timeline
from clusters.presenters.lists.facts import Meter
from clusters.presenters.lists.meters import memory_meter
from clusters.presenters.pages.status_strip import present_strip
from clusters.presenters.words.durations import duration
from clusters.presenters.words.incident_texts import (
    BY_SEVERITY,
    cause_text,
    count_outcomes,
    incident_title,
    level_mark,
    restarted_count,
    restarted_text,
    role_outcome,
)
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_TILES = 200
"""More affected roles are only counted."""
BEFORE_FAILURE = timedelta(seconds=30)
"""The copy for a rehearsal is from so long before the incident began."""


@dataclass(frozen=True, slots=True)
class RoleOutcome:
    """An affected role. `text` says why it does not run; `restarted_after` is the time since the failure."""

    name: str
    href: str
    mark: StateMark
    text: str
    node: str
    since: datetime
    restarted_after: str


@dataclass(frozen=True, slots=True)
class NodeCount:
    """How many roles were restarted on a node."""

    name: str
    href: str
    count: int


@dataclass(frozen=True, slots=True)
class Earlier:
    """An earlier failure that belongs to the same incident."""

    at: datetime
    lasted: str
    text: str


@dataclass(frozen=True, slots=True)
class RiskLine:
    """A sentence about what the cluster can still lose."""

    text: str
    tone: str


@dataclass(frozen=True, slots=True)
class IncidentDetails:
    """The content of `clusters/incidents/_incident.html`."""

    number: int
    title: str
    cluster: str
    slug: str
    level: StateMark
    is_open: bool
    began_at: datetime
    ended_at: datetime | None
    lasted: str
    times: int
    earlier: tuple[Earlier, ...]  # newest first
    summary: str
    outcome: str
    subject: str
    subject_href: str
    rehearse_href: str
    tiles: tuple[StateMark, ...]
    counts: tuple[StateMark, ...]
    restarted_after: str
    not_running: tuple[RoleOutcome, ...]
    restarted: tuple[RoleOutcome, ...]
    restarted_on: tuple[NodeCount, ...]
    steps: tuple[NextStep, ...]
    risks: tuple[RiskLine, ...]
    meters: tuple[Meter, ...]
    happenings: tuple[Happening, ...]
    acknowledged_by: str
    acknowledged_at: datetime | None
    note: str


def present_incident(cluster: Cluster, row: Row) -> IncidentDetails:
    """Return the page of a stored incident."""
    incident = incident_of(row)
    state = state_of(cluster)
    names = names_of(state)
    roles = sorted(incident.roles, key=lambda role: (BY_SEVERITY.index(role.state), role.name))
    settled = [role for role in roles if role.state in SETTLED]
    return IncidentDetails(
        number=row.pk,
        title=incident_title(incident, names),
        cluster=cluster.name,
        slug=cluster.slug,
        level=StateMark("running", "calm", _("Over")) if incident.ended_at else level_mark(incident.level),
        is_open=incident.ended_at is None,
        began_at=incident.began_at,
        ended_at=incident.ended_at,
        lasted="" if incident.lasted is None else duration(incident.lasted),
        times=incident.times,
        earlier=tuple(_earlier(failure, names) for failure in reversed(incident.earlier)),
        summary="" if _is_said(incident) else cause_text(incident, names),
        outcome=restarted_text(incident.roles),
        subject=incident.name,
        subject_href=subject_href(cluster, incident.subject),
        rehearse_href=with_moment(
            f"{reverse('copy', args=[cluster.slug])}?incident={row.pk}", incident.began_at - BEFORE_FAILURE
        ),
        tiles=tuple(role_outcome(role, state) for role in roles) if len(roles) <= MAX_TILES else (),
        counts=tuple(
            StateMark(mark.shape, mark.tone, f"{count} {mark.word.lower()}")
            for mark, count in count_outcomes(roles, state)
        ),
        restarted_after=_average_restart(incident),
        not_running=tuple(_present_role(cluster, incident, role, names) for role in roles if role not in settled),
        restarted=tuple(_present_role(cluster, incident, role, names) for role in settled),
        restarted_on=_restarted_on(cluster, incident, names),
        steps=next_steps(cluster, incident, names),
        risks=_risks(cluster),
        meters=tuple(memory_meter(node) for node in state.nodes()),
        happenings=timeline(cluster, incident, names),
        acknowledged_by=row.acknowledged_by_name if row.acknowledged_at else "",
        acknowledged_at=row.acknowledged_at,
        note=row.note,
    )


def _is_said(incident: Incident) -> bool:
    """Return whether the summary only repeats the title, and is not needed or no longer true."""
    is_general = incident.summary.code == f"incident-{incident.rule}"
    return is_general and bool(incident.roles or incident.ended_at)


def _present_role(cluster: Cluster, incident: Incident, role: AffectedRole, names: Names) -> RoleOutcome:
    reason = sentence(role.reason, names)
    if role.state is IncidentOutcome.WAITING and not reason and waits_for_quorum(incident):
        reason = _("This role can start when the cluster has its quorum again.")
    return RoleOutcome(
        role.name,
        reverse("role", args=[cluster.slug, role.id]),
        role_outcome(role, state_of(cluster)),
        reason,
        names.get(role.node, role.node),
        role.since,
        duration(incident.restarted_after(role)) if _is_timed(incident, role) else "",
    )


def _is_timed(incident: Incident, role: AffectedRole) -> bool:
    """Return whether the role was restarted, and it is known how long that took."""
    return role.state is IncidentOutcome.RESTARTED and incident.is_observed and bool(incident.restarted_after(role))


def _earlier(failure: EarlierFailure, names: Names) -> Earlier:
    outcome = restarted_count(failure.restarted, failure.affected)
    return Earlier(failure.began_at, duration(failure.lasted), outcome or sentence(failure.summary, names))


def _average_restart(incident: Incident) -> str:
    """Return how long after the failure the roles were running again; "" if none was restarted."""
    spans = [incident.restarted_after(role) for role in incident.roles if _is_timed(incident, role)]
    if not spans:
        return ""
    text = ngettext("restarted after %(time)s", "restarted after %(time)s on average", len(spans))
    return text % {"time": duration(sum(spans, timedelta(0)) / len(spans))}


def _restarted_on(cluster: Cluster, incident: Incident, names: Names) -> tuple[NodeCount, ...]:
    roles_by_node = Counter(
        role.node for role in incident.roles if role.state is IncidentOutcome.RESTARTED and role.node
    )
    return tuple(
        NodeCount(names.get(node, node), reverse("node", args=[cluster.slug, node]), count)
        for node, count in sorted(roles_by_node.items(), key=lambda pair: names.get(pair[0], pair[0]))
    )


def _risks(cluster: Cluster) -> tuple[RiskLine, ...]:
    """Return what the status strip says about quorum, witness and memory."""
    strip = present_strip(cluster)
    texts = (
        (strip.quorum, strip.quorum_tone),
        (strip.witness, strip.witness_tone),
        (strip.capacity, strip.capacity_tone),
    )
    return tuple(RiskLine(f"{text.removesuffix('.')}.", tone) for text, tone in texts if text)
