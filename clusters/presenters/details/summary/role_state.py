"""The state of a role in its summary: the headline, its problem with the first step, and a move that is under way."""

from dataclasses import replace

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.incidents.incident import Incident as OpenIncident
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node, Role
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import CHANGING, MOVING_STATUSES, WARNING, RoleStatus
from clusters.incidents.records import incident_of
from clusters.models import Incident
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.last_move import current_move
from clusters.presenters.details.summary.parts import Headline, Phrase, Problem, Progress, linked
from clusters.presenters.details.why import changes_of
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.incidents.steps import first_step, next_steps
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.circumstances import assessed_at
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.words import states
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.moves import step_sentence
from clusters.presenters.words.sentences import sentence

ELSEWHERE = frozenset({RoleStatus.RUNNING_TWICE, RoleStatus.RUNNING_OUTSIDE, RoleStatus.UNKNOWN})
"""With these, the owner node does not say where the role runs."""
UNOBSERVED = frozenset({RoleStatus.UNMONITORED, RoleStatus.UNKNOWN})
"""With these, what the role has reported last may no longer be true."""


def role_headline(subject: TabSubject) -> Headline:
    """Return the state and the node. A role that should run and does not is critical, whatever its status."""
    role: Role = subject.item
    mark = states.mark(states.ROLE, role.status, fallback=states.role_mark(role).tone)
    if _is_down(subject):
        mark = replace(mark, shape="crit", tone="crit")
    if role.target:
        wording = _("Migration to %(link)s queued") if role.status == RoleStatus.QUEUED else _("%(state)s to %(link)s")
        remarks = (_with_node(subject, _("Still on %(link)s"), role.owner),) if role.owner else ()
        return Headline(mark, _with_node(subject, wording, role.target, state=mark.word), remarks)
    if role.owner and role.state is RoleState.ONLINE and role.status not in ELSEWHERE:
        return Headline(mark, _with_node(subject, _("%(state)s on %(link)s"), role.owner, state=mark.word))
    remarks = (_with_node(subject, _("Owner node %(link)s"), role.owner),) if role.owner else ()
    return Headline(mark, Phrase(mark.word), remarks)


def with_last_change(subject: TabSubject, headline: Headline) -> Headline:
    """Return the headline with the time since which the role has its state, if the history has it."""
    if subject.item.status in MOVING_STATUSES:
        return headline
    changes = changes_of(subject.cluster, subject.kind, subject.id).filter(what="status")
    last = changes.order_by("-at", "-id").values_list("after", "before", "at").first()
    if last is None or last[0] != subject.item.status or last[1] in MOVING_STATUSES:
        return headline
    return replace(headline, since=last[2])


def _with_node(subject: TabSubject, wording: str, node: str, **values: str) -> Phrase:
    return linked(wording, subject.names.get(node, node), reverse("node", args=[subject.slug, node]), **values)


def _is_down(subject: TabSubject) -> bool:
    return any(role.id == subject.id for role in down_roles(subject.cluster))


def role_problem(subject: TabSubject) -> Problem | None:
    """Return what the cluster and the open incident say about a role that needs attention."""
    role: Role = subject.item
    is_down = _is_down(subject)
    information = sentence(role.information, subject.names) if is_down or role.severity >= WARNING else ""
    row = _incident(subject)
    if row is None:
        text = information or (_("The role should be running.") if is_down else "")
        return Problem(text, _step_to_start(subject) if is_down else None) if text else None
    incident = incident_of(row)
    title = f"{incident_title(incident, subject.names)}."
    text = (information or title) if _is_own(subject, row) else f"{title} {information}".strip()
    return Problem(text, _first_action(subject, incident), reverse("incident", args=[subject.slug, row.pk]))


def _is_own(subject: TabSubject, row: Incident) -> bool:
    return (row.kind, row.key) == (Role.kind, subject.id)


def _incident(subject: TabSubject) -> Incident | None:
    """Return the open incident that explains the role: its own, or that of its node or volume.

    One whose cause has ended comes last. A change outside the cluster has its own note.
    """
    role: Role = subject.item
    causes = open_causes(subject.cluster)
    open_rows = [row for cause in causes for row in cause.rows]
    rows = [row for row in open_rows if _is_own(subject, row) and row.rule != RuleCode.DRIFT]
    rows += (cause.rows[0] for cause in causes if any(down.id == role.id for down in cause.down))
    if role.status in UNOBSERVED:
        rows += (row for row in open_rows if (row.kind, row.key) == (Node.kind, role.owner))
    return min(rows, key=lambda row: row.cause_ended_at is not None, default=None)


def _first_action(subject: TabSubject, incident: OpenIncident) -> NextStep | None:
    """Return the incident's step for this role, or else that for its cause. A role that is starting needs none."""
    if subject.item.severity == CHANGING:
        return None
    steps = next_steps(subject.cluster, incident, subject.names)
    fitting = [step for step in steps if step.is_action and step.role in (subject.id, "")]
    return min(fitting, key=lambda step: not step.role, default=None)


def _step_to_start(subject: TabSubject) -> NextStep | None:
    if subject.item.severity == CHANGING:
        return None
    step = first_step(subject.cluster, subject.item, subject.names, assessed_at(subject.cluster))
    return step if step.is_action else None


def role_progress(subject: TabSubject) -> Progress | None:
    """Return the move that is under way, with who or what has caused it."""
    role: Role = subject.item
    if role.status not in MOVING_STATUSES and role.progress is None:
        return None
    percent = None if role.status == RoleStatus.QUEUED else role.progress
    text = step_sentence(role) or (sentence(role.information, subject.names) if role.severity < WARNING else "")
    move = current_move(subject)
    if move is None:
        return Progress(percent, text, "", None)
    if move.from_console and move.cause_name == "user":
        cause = _("by %(who)s") % {"who": move.who}
    elif move.from_console:
        cause = _("%(cause)s, by %(who)s") % {"cause": move.cause, "who": move.who}
    else:
        cause = move.cause
    return Progress(percent, text, cause, move.at)
