"""Continues the incidents of a cluster from one state to the next.

The time for a step depends on the number of changed roles.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from clusters.domain.incidents.assessment import assess
from clusters.domain.incidents.circumstances import Circumstances, Latest, OpenProblem, Records, Transitions
from clusters.domain.incidents.conditions.power import MISSING_ROLES, PowerPhase, PowerStage, awaited_roles, phase_of
from clusters.domain.incidents.conditions.problems import Thresholds
from clusters.domain.incidents.incident import (
    Identity,
    Incident,
    Standing,
)
from clusters.domain.incidents.interruptions import QUORUM, RoleChange, role_changes
from clusters.domain.incidents.observed_step import ObservedStep, Waiting
from clusters.domain.incidents.step_incidents import StepIncidents, follows_role
from clusters.domain.items import Role
from clusters.domain.state import State


class StepResult(NamedTuple):
    """`incidents` began, changed or ended in the step."""

    incidents: tuple[Incident, ...]
    waiting: Waiting


def continue_incidents(
    known: Iterable[Incident], step: ObservedStep, thresholds: Thresholds, latest: Latest
) -> tuple[Incident, ...]:
    """Return the changed incidents of a cluster that has no other records than its last changes."""
    return follow_step(known, step, thresholds, Transitions(latest)).incidents


def follow_step(known: Iterable[Incident], step: ObservedStep, thresholds: Thresholds, records: Records) -> StepResult:
    """Assess the state, and continue an incident for each problem that is due.

    `known` are all open incidents, and those that ended within RETURNS_WITHIN.
    """
    before = {incident.identity: incident for incident in known}
    changes = {change.id: change for change in role_changes(step.before, step.after)}
    assessed = changes.keys() | _roles_to_check(before, step)
    roles = filter(None, map(step.after.finder(Role), sorted(assessed)))
    losing = {change.before.owner for change in changes.values() if change.before and change.is_interrupted}
    open_now = open_problems(before.values())
    circumstances = Circumstances(records, step.reported, open_now, step.waiting, losing, step.margin, step.notable)
    problems = assess(step.after, roles, circumstances, thresholds, step.until or step.at)
    due = [problem for problem in problems if problem.standing is Standing.DUE]
    for problem in due:
        is_new = follows_role(problem.identity) and problem.identity not in open_now
        if is_new and problem.subject.id not in changes:  # its plan has ended
            role = step.after.find(Role, problem.subject.id)
            changes[problem.subject.id] = RoleChange(problem.subject.id, role, role)
    phase = phase_of(step.after, circumstances, step.until or step.at)
    identity, held = _held_by(phase, step.after, circumstances, before)
    changes |= {role.id: RoleChange(role.id, role, role) for role in held if role.id not in changes}
    evaluation = StepIncidents(before, step, list(changes.values()), due, records.latest)
    evaluation.update_causes()
    evaluation.add_roles(identity, held)
    evaluation.update_roles({role.id for role in phase.coming} if phase else ())
    evaluation.merge_into_shutdown()
    evaluation.finish()
    changed = tuple(incident for identity, incident in evaluation.incidents.items() if before.get(identity) != incident)
    waiting = {key: one for key, one in step.waiting.items() if key[1].kind == Role.kind and key[1].id not in assessed}
    waiting |= {problem.identity: problem for problem in problems if problem.standing is not Standing.DUE}
    return StepResult(changed, waiting)


def _held_by(
    phase: PowerPhase | None, state: State, known: Circumstances, incidents: Mapping[Identity, Incident]
) -> tuple[Identity, Sequence[Role]]:
    """Return the incident of the phase, and the roles that it does not wait for yet. They have stopped in order."""
    if phase is None:
        return QUORUM, ()
    if phase.stage is PowerStage.OFF_FROM_OUTSIDE:
        identity, roles = QUORUM, tuple(awaited_roles(state, known).values())
    else:
        identity, roles = MISSING_ROLES, phase.lost if state.cluster.has_quorum else ()
    incident = incidents.get(identity)
    present = {role.id for role in incident.roles} if incident and incident.is_open else set()
    return identity, [role for role in roles if role.id not in present]


def open_problems(incidents: Iterable[Incident]) -> dict[Identity, OpenProblem]:
    """Return the causes that have not ended."""
    present = (incident for incident in incidents if incident.is_open and incident.cause_ended_at is None)
    return {incident.identity: OpenProblem(incident.highest_level, incident.summary) for incident in present}


def _roles_to_check(incidents: Mapping[Identity, Incident], step: ObservedStep) -> set[str]:
    """Return the roles whose time is over, and those with an incident that does not follow their changes."""
    now = step.until or step.at
    over = [identity for identity, problem in step.waiting.items() if problem.due_at and problem.due_at <= now]
    lasting = [key for key, incident in incidents.items() if incident.is_open and not follows_role(key)]
    return {*step.recheck, *(subject.id for _rule, subject in (*over, *lasting) if subject.kind == Role.kind)}
