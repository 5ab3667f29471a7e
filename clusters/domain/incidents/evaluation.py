"""Continues the incidents of a cluster from one state to the next.

Each role that does not run belongs to one incident: that of the quorum, node or volume whose loss interrupted it, or
one of its own. The time for a step depends on the number of changed roles.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from clusters.domain.incidents import maintenance, outcomes, plans
from clusters.domain.incidents.failures import beginning, continued, interrupted, new, returned, stopped_at
from clusters.domain.incidents.incident import SETTLED, AffectedRole, Identity, Incident, IncidentOutcome, ObjectProblem
from clusters.domain.incidents.interruptions import QUORUM, RoleChange, possible_causes, restart_problems, role_changes
from clusters.domain.incidents.patching import patching_explains
from clusters.domain.incidents.problems import Thresholds, find_causes, is_healthy, partners, role_problems
from clusters.domain.incidents.rules import IncidentLevel, RuleCode, family, is_node_failure
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.messages import NOTHING
from clusters.domain.state import State
from clusters.domain.values.role_statuses import RoleStatus

RETURNS_WITHIN = timedelta(hours=1)
"""A problem that returns within this time after its end opens the same incident again."""
NOT_NEEDED_AFTER = timedelta(days=1)
"""A role that only an operator starts no longer keeps an incident open if nobody does so within this time."""

Latest = Callable[[Collection[Key]], Mapping[Key, Transition]]
"""Returns the last change of state of each object, if it is known."""

ROLE_RULES = (RuleCode.ROLE_FAILED, RuleCode.RUNNING_TWICE, RuleCode.DRIFT, RuleCode.REPLICATION)


@dataclass(frozen=True, slots=True)
class ObservedStep:
    """A change of a cluster. `before` is None if the former state is not known.

    `reported` are problems that the state does not contain: no response, failed operations, drains without progress.
    `overdue` are those of the plans that have ended.
    """

    before: State | None
    after: State
    at: datetime  # cluster time
    reported: tuple[ObjectProblem, ...] = ()
    patched: frozenset[str] = frozenset()  # the nodes that a patching run has taken out of service
    missing_since: Mapping[Key, datetime] = field(default_factory=dict)  # the nodes that the quorum has lacked
    starting: frozenset[str] = frozenset()  # the roles whose start is an open operation
    starting_before: frozenset[str] = frozenset()
    overdue: tuple[ObjectProblem, ...] = ()


def continue_incidents(
    known: Iterable[Incident], step: ObservedStep, thresholds: Thresholds, latest: Latest
) -> tuple[Incident, ...]:
    """Return the incidents that began, changed or ended in this step.

    `known` are all open incidents, and those that ended within RETURNS_WITHIN.
    """
    before = {incident.identity: incident for incident in known}
    evaluation = _Evaluation(before, step, latest)
    meetings = (one.summary for one in before.values() if one.rule == RuleCode.ROLES_TOGETHER and one.is_open)
    evaluation.update_causes((*find_causes(step.after, thresholds, next(meetings, NOTHING)), *step.reported))
    evaluation.update_roles()
    evaluation.finish()
    return tuple(incident for identity, incident in evaluation.incidents.items() if before.get(identity) != incident)


class _Evaluation:
    """The incidents during one step."""

    def __init__(self, known: Mapping[Identity, Incident], step: ObservedStep, latest: Latest) -> None:
        self.incidents = dict(known)
        self._state = step.after
        self._at = step.at
        self._patched = step.patched
        self._missing_since = step.missing_since
        self._starting = step.starting
        self._overdue = [problem for problem in step.overdue if plans.holds_in(problem, step.after)]
        self._latest = latest
        # Roles that depend on others come last: they belong to the incident of those.
        changes = _changes_to_follow(step)
        self._changes = sorted(changes, key=lambda change: change.after is not None and any(partners(change.after)))
        # By incident that this step changes: its roles.
        self._roles: dict[Identity, dict[str, AffectedRole]] = {}
        # By incident whose cause began or returned in this step: when that was.
        self._beginnings: dict[Identity, datetime] = {}
        # By role that does not run: the incident that waits for it.
        self._incident_of = {
            role.id: identity
            for identity, incident in known.items()
            if incident.is_open
            for role in incident.roles
            if role.state not in SETTLED
        }

    def update_causes(self, problems: Iterable[ObjectProblem]) -> None:
        """Begin and continue the incidents of these problems, and note which causes are gone."""
        by_identity = {problem.identity: problem for problem in problems}
        by_identity |= {problem.identity: problem for problem in self._overdue if self._is_told(problem)}
        causes = by_identity.values()
        present = [problem.subject for problem in causes if self._begins(problem) or self._returns(problem)]
        last = self._latest(present) if present else {}
        losing = {change.before.owner for change in self._changes if change.before and change.is_interrupted}
        for problem in causes:
            self._record(problem, last, losing)
        # Last, because an object that has really failed has its incident by now.
        for problem in self._overdue:
            if self._begins(problem) and not self._has_failed(problem.subject):
                by_identity[problem.identity] = problem
                self._record(problem, last, is_overdue=True)
        for identity in [*self.incidents]:
            if identity not in by_identity and identity[1].kind != Role.kind:
                self._end_cause(identity)

    def update_roles(self) -> None:
        """Follow the changed roles: in the incident that interrupted them, or in incidents of their own."""
        involved = [change.key for change in self._changes if self._is_involved(change)]
        last = self._latest(involved) if involved else {}
        for change in self._changes:
            if change.id not in self._incident_of and change.is_interrupted:
                self._assign(change)
            self._update_own_incidents(change, last)
            if identity := self._incident_of.get(change.id):
                self._follow(identity, change, last.get(change.key))

    def finish(self) -> None:
        """Set the levels of the changed incidents, and end those whose cause is gone and whose roles run."""
        self._stop_waiting_for_operators()
        for identity, roles in self._roles.items():
            incident = self.incidents[identity]
            is_over = incident.cause_ended_at is not None and all(role.state in SETTLED for role in roles.values())
            levels = [incident.level if incident.cause_ended_at is None else IncidentLevel.WARNING]
            level = incident.level if is_over else max(levels + [outcomes.level_of(role) for role in roles.values()])
            self.incidents[identity] = replace(
                incident,
                roles=tuple(roles.values()),
                level=level,
                highest_level=max(level, incident.highest_level),
                # The clock of the cluster may have gone back.
                ended_at=max(self._at, incident.began_at) if is_over else None,
            )

    def _stop_waiting_for_operators(self) -> None:
        for identity, incident in self.incidents.items():
            ended_at = incident.cause_ended_at
            if incident.is_open and ended_at and self._at - ended_at >= NOT_NEEDED_AFTER:
                roles = self._roles_of(identity)
                for role in incident.roles:
                    if roles.get(role.id) == role and role.reason == outcomes.NEEDS_OPERATOR:
                        roles[role.id] = replace(role, state=IncidentOutcome.STOPPED, reason=NOTHING, since=self._at)

    # --- one problem ---

    def _record(
        self, problem: ObjectProblem, last: maintenance.Last, losing: Collection[str] = (), *, is_overdue: bool = False
    ) -> None:
        """Begin or continue the incident of a problem, unless maintenance explains it."""
        former = self.incidents.get(problem.identity)
        if self._begins(problem) or self._returns(problem):
            began_at = beginning(problem, last.get(problem.subject), self._state, self._at)
            if is_node_failure(problem.rule):  # without quorum, Windows cannot report it
                began_at = min(began_at, self._missing_since.get(problem.subject, began_at))
            self._beginnings[problem.identity] = began_at
        if self._begins(problem):
            if not is_overdue and self._is_planned(problem, last, losing):
                return
            if former and former.is_open:
                former = replace(former, began_at=began_at)
            elif former is None or _is_quorum_lost(problem, former) or _is_long_over(former, self._at):
                former = new(problem, began_at)
            else:
                former = returned(former, problem, began_at)
        assert former
        self.incidents[problem.identity] = continued(former, problem)
        self._roles_of(problem.identity)

    def _is_planned(self, problem: ObjectProblem, last: maintenance.Last, losing: Collection[str]) -> bool:
        return (
            maintenance.explains(problem, self._state, last, losing)
            or maintenance.is_about_to_start(problem, self._state, self._starting)
            or patching_explains(problem, self._state, self._patched, losing)
        )

    def _is_told(self, overdue: ObjectProblem) -> bool:
        """Return whether an open incident is about this end of a plan. That of a real failure keeps its own summary."""
        if not self._is_open(overdue.identity):
            return False
        summary = self.incidents[overdue.identity].summary
        return overdue.rule == RuleCode.OUT_OF_SERVICE or summary.code == overdue.summary.code

    def _has_failed(self, subject: Key) -> bool:
        """Return whether the node has an open incident for having left, or the cluster for its lost quorum."""
        if subject != QUORUM[1]:
            return self._is_open((family(RuleCode.NODE_DOWN), subject))
        return self._is_open(QUORUM) and self.incidents[QUORUM].highest_level is IncidentLevel.CRITICAL

    def _begins(self, problem: ObjectProblem) -> bool:
        """Return whether the problem is new, or the loss of a quorum that was only at risk."""
        former = self.incidents.get(problem.identity)
        return former is None or not former.is_open or _is_quorum_lost(problem, former)

    def _returns(self, problem: ObjectProblem) -> bool:
        """Return whether the cause was gone, although the incident is still open because of its roles."""
        former = self.incidents.get(problem.identity)
        return former is not None and former.is_open and former.cause_ended_at is not None

    def _end_cause(self, identity: Identity) -> None:
        """Note that the cause of an open incident is gone, unless that is uncertain."""
        incident = self.incidents.get(identity)
        if incident is None or not incident.is_open or incident.cause_ended_at:
            return
        if is_healthy(incident.rule, self._state.get(incident.subject), self._state):
            self.incidents[identity] = replace(incident, cause_ended_at=max(self._at, incident.began_at))
            self._roles_of(identity)

    def _is_open(self, identity: Identity) -> bool:
        incident = self.incidents.get(identity)
        return incident is not None and incident.is_open

    # --- one role ---

    def _is_involved(self, change: RoleChange) -> bool:
        """Return whether the cause of the role's last change matters."""
        if change.id in self._incident_of or change.is_interrupted:
            return True
        return any(role_problems(change.after, self._state))

    def _assign(self, change: RoleChange) -> None:
        """Add an interrupted role to the incident of the quorum, node, volume or other role that interrupted it."""
        others = (self._incident_of.get(role) for role in partners(change.after)) if change.after else ()
        for identity in (*possible_causes(change, self._state), *filter(None, others)):
            incident = self.incidents.get(identity)
            if incident and incident.is_open and incident.cause_ended_at in (None, self._at):
                self._add_role(identity, change)
                return

    def _update_own_incidents(self, change: RoleChange, last: maintenance.Last) -> None:
        """Begin, continue and end the incidents of the role itself."""
        own = (RuleCode.ROLE_FAILED.value, change.key)
        problems = {problem.identity: problem for problem in role_problems(change.after, self._state)}
        present = frozenset(problems)
        if self._incident_of.get(change.id, own) != own:
            problems.pop(own, None)
        elif own not in problems and change.is_interrupted:
            problems |= {problem.identity: problem for problem in restart_problems(change.after, last.get(change.key))}
        for problem in problems.values():
            self._record(problem, last)
        if own in problems and self._is_open(own) and not _runs_on(change):
            self._add_role(own, change)
        for rule in ROLE_RULES:
            if (rule.value, change.key) not in present:
                self._end_cause((rule.value, change.key))

    def _add_role(self, identity: Identity, change: RoleChange) -> None:
        role = change.before or change.after
        if role is not None and self._incident_of.setdefault(role.id, identity) == identity:
            began_at = self._beginnings.get(identity, self.incidents[identity].began_at)
            if identity[1] == change.key and role.status == RoleStatus.MOVE_BLOCKED:
                began_at = self._at  # its own incident began with a failed live migration, which did not stop it
            unknown = AffectedRole(role.id, role.name, IncidentOutcome.UNKNOWN, role.owner, self._at)
            # One step can contain both the failure and the restarts, however long after the failure it is observed.
            stopped = began_at if identity in self._beginnings else stopped_at(began_at, self._at)
            roles = self._roles_of(identity)
            roles[role.id] = interrupted(roles.get(role.id, unknown), stopped)

    def _follow(self, identity: Identity, change: RoleChange, last: Transition | None) -> None:
        """Update the outcome of a role in its incident."""
        roles = self._roles_of(identity)
        outcome = outcomes.follow(roles[change.id], change.after, last, self._at)
        if outcome is None:
            del roles[change.id]
        else:
            roles[change.id] = outcome

    def _roles_of(self, identity: Identity) -> dict[str, AffectedRole]:
        """Return the roles of an incident, which `finish` stores."""
        if identity not in self._roles:
            self._roles[identity] = {role.id: role for role in self.incidents[identity].roles}
        return self._roles[identity]


def _changes_to_follow(step: ObservedStep) -> list[RoleChange]:
    """Return the changed roles, and those whose start has ended without a change."""
    changes = {change.id: change for change in role_changes(step.before, step.after)}
    for identity in sorted(step.starting_before - step.starting):
        if role := step.after.find(Role, identity):
            changes.setdefault(identity, RoleChange(identity, role, role))
    return list(changes.values())


def _runs_on(change: RoleChange) -> bool:
    """Return whether the role was not interrupted, although it has a problem."""
    return not change.is_interrupted and change.after is not None and outcomes.is_running(change.after)


def _is_quorum_lost(problem: ObjectProblem, former: Incident) -> bool:
    """Return whether the quorum is lost that was only at risk until now."""
    return problem.identity == QUORUM and problem.level > former.highest_level


def _is_long_over(incident: Incident, now: datetime) -> bool:
    return incident.ended_at is not None and now - incident.ended_at > RETURNS_WITHIN
