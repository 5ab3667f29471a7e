"""Begins, continues and ends incidents during one step, and gives each interrupted role to one of them.

Each role that does not run belongs to one incident: that of the quorum, node or volume whose loss interrupted it, or
one of its own.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain.incidents import outcomes
from clusters.domain.incidents.circumstances import Last, Latest
from clusters.domain.incidents.conditions.problems import NOT_RUNNING, is_healthy, partners
from clusters.domain.incidents.failures import beginning, continued, has_room, interrupted, new, returned, stopped_at
from clusters.domain.incidents.incident import (
    SETTLED,
    AffectedRole,
    Identity,
    Incident,
    IncidentOutcome,
    ObjectProblem,
)
from clusters.domain.incidents.interruptions import QUORUM, RoleChange, possible_causes, restart_problems
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.incidents.orderly_stops import ROLES_STOP_WITHIN
from clusters.domain.incidents.questions import with_waiting_time
from clusters.domain.incidents.rules import IncidentLevel, RuleCode, family, is_node_failure
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.messages import NOTHING
from clusters.domain.values.role_statuses import RoleStatus

RETURNS_WITHIN = timedelta(hours=1)
"""A problem that returns within this time after its end opens the same incident again."""
NOT_NEEDED_AFTER = timedelta(days=1)
"""A role that only an operator starts no longer keeps an incident open if nobody does so within this time."""

ROLE_RULES = (RuleCode.ROLE_FAILED, RuleCode.RUNNING_TWICE, RuleCode.DRIFT, RuleCode.REPLICATION)
"""The rules whose incidents follow the changes of their role."""


def follows_role(identity: Identity) -> bool:
    return identity[1].kind == Role.kind and identity[0] in ROLE_RULES


class StepIncidents:
    """The incidents during one step."""

    def __init__(
        self,
        known: Mapping[Identity, Incident],
        step: ObservedStep,
        changes: Sequence[RoleChange],
        due: Sequence[ObjectProblem],
        latest: Latest,
    ) -> None:
        self.incidents = dict(known)
        self._state = step.after
        self._at = step.at
        self._until = step.until or step.at
        self._missing_since = step.missing_since
        self._latest = latest
        self._causes = {problem.identity: problem for problem in due if not follows_role(problem.identity)}
        self._of_role: dict[str, dict[Identity, ObjectProblem]] = {}
        for problem in due:
            if follows_role(problem.identity):
                self._of_role.setdefault(problem.subject.id, {})[problem.identity] = problem
        # Roles that depend on others come last: they belong to the incident of those.
        self._changes = sorted(changes, key=lambda change: change.after is not None and any(partners(change.after)))
        # By incident that this step changes: its roles.
        self._roles: dict[Identity, dict[str, AffectedRole]] = {}
        # By incident whose cause began or returned in this step, or whose volume stops a role: when that was.
        self._beginnings: dict[Identity, datetime] = {}
        # By role that does not run: the incident that waits for it.
        self._incident_of = {
            role.id: identity
            for identity, incident in known.items()
            if incident.is_open
            for role in incident.roles
            if role.state not in SETTLED
        }

    def update_causes(self) -> None:
        """Begin and continue the incidents of the problems, and note which causes are gone."""
        causes = self._causes.values()
        present = [problem.subject for problem in causes if self._begins(problem) or self._returns(problem)]
        last = self._latest(present) if present else {}
        for problem in causes:
            self._record(problem, last)
        for identity in [*self.incidents]:
            if identity not in self._causes and not follows_role(identity):
                self._end_cause(identity)

    def add_roles(self, identity: Identity, roles: Iterable[Role]) -> None:
        """Those that did not come back leave the incident of the shutdown, if it had one."""
        for role in roles:
            if self._incident_of.get(role.id) == QUORUM:
                del self._incident_of[role.id], self._roles_of(QUORUM)[role.id]
            if role.id not in self._incident_of:
                self._add_role(identity, RoleChange(role.id, role, role))

    def update_roles(self, starting: Collection[str]) -> None:
        """Follow the changed roles: in the incident that interrupted them, or in incidents of their own.

        Those that are `starting` with their cluster have not run yet, so nothing has interrupted them.
        """
        involved = [change.key for change in self._changes if self._is_involved(change)]
        last = self._latest(involved) if involved else {}
        for change in self._changes:
            is_interrupted = change.is_interrupted and change.id not in starting
            self._correct_cause(change)
            if change.id not in self._incident_of and is_interrupted:
                self._assign(change)
            self._update_own_incidents(change, last, is_interrupted=is_interrupted)
            if identity := self._incident_of.get(change.id):
                self._follow(identity, change, last.get(change.key))

    def merge_into_shutdown(self) -> None:
        """In a long shutdown from outside, roles get incidents of their own first. They had not failed."""
        shutdown = self.incidents.get(QUORUM)
        if QUORUM not in self._causes or shutdown is None or shutdown.summary.code != SHUT_DOWN_OUTSIDE:
            return
        for role, identity in self._incident_of.items():
            own = self.incidents[identity]
            is_part = own.summary.code == NOT_RUNNING and own.began_at >= shutdown.began_at - ROLES_STOP_WITHIN
            if identity[0] == RuleCode.ROLE_FAILED and is_part and role in self._roles_of(identity):
                self._roles_of(QUORUM)[role] = self._roles_of(identity).pop(role)
                self.incidents[identity] = replace(own, cause_ended_at=max(self._at, own.began_at))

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
            # No Auto Start means just that after a shutdown.
            patience = timedelta(0) if incident.summary.code == SHUT_DOWN_OUTSIDE else NOT_NEEDED_AFTER
            if incident.is_open and ended_at and self._at - ended_at >= patience:
                roles = self._roles_of(identity)
                for role in incident.roles:
                    if roles.get(role.id) == role and role.reason == outcomes.NEEDS_OPERATOR:
                        roles[role.id] = replace(role, state=IncidentOutcome.STOPPED, reason=NOTHING, since=self._at)

    # --- one problem ---

    def _record(self, problem: ObjectProblem, last: Last) -> None:
        """Begin or continue the incident of a problem."""
        former = self.incidents.get(problem.identity)
        if self._begins(problem) or self._returns(problem):
            began_at = beginning(problem, last.get(problem.subject), self._state, self._at)
            if is_node_failure(problem.rule):  # without quorum, Windows cannot report it
                began_at = min(began_at, self._missing_since.get(problem.subject, began_at))
            self._beginnings[problem.identity] = began_at
        if self._begins(problem):
            if former and former.is_open:
                former = replace(former, began_at=began_at)
            elif former is None or _is_quorum_lost(problem, former) or not _can_open_again(former, problem, self._at):
                former = new(problem, began_at)
            else:
                former = returned(former, problem, began_at)
        assert former
        self.incidents[problem.identity] = with_waiting_time(continued(former, problem), self._until)
        self._roles_of(problem.identity)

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
        return change.id in self._incident_of or change.id in self._of_role or change.is_interrupted

    def _assign(self, change: RoleChange) -> None:
        """Add an interrupted role to the incident of the quorum, node, volume or other role that interrupted it."""
        others = (self._incident_of.get(role) for role in partners(change.after)) if change.after else ()
        for identity in (*possible_causes(change, self._state), *filter(None, others)):
            incident = self.incidents.get(identity)
            if incident and incident.is_open and incident.cause_ended_at in (None, self._at):
                if identity[0] == RuleCode.VOLUME_FAILED:
                    self._note_beginning(identity)
                self._add_role(identity, change)
                return

    def _note_beginning(self, volume: Identity) -> None:
        """A role has been without its storage since the volume failed, however late the cluster gives it up."""
        if volume in self._beginnings:
            return
        incident = self.incidents[volume]
        has_returned = incident.times > 1 and incident.cause_ended_at is None
        last = self._latest([incident.subject]).get(incident.subject) if has_returned else None
        self._beginnings[volume] = max(last.at, incident.began_at) if last else incident.began_at

    def _correct_cause(self, change: RoleChange) -> None:
        """Move a role between the incidents of its node and its volume, if the other one turns out to have stopped it.

        A cluster notices a dead node later than a failed volume, and sees no failure on an isolated node.
        """
        present = self._incident_of.get(change.id)
        if present is None or change.before is None or change.after is None:
            return
        node = family(RuleCode.NODE_DOWN), Key(Node.kind, change.before.owner)
        role = self._roles_of(present)[change.id]
        if present[0] == RuleCode.VOLUME_FAILED and self._is_lost(node):
            began_at = self._beginnings.get(node, self.incidents[node].began_at)
            if role.state is not IncidentOutcome.STARTING and role.stopped_at and began_at <= role.stopped_at:
                self._hand_over(change, node, began_at)
        elif (
            present == node
            and role.state is IncidentOutcome.UNKNOWN
            and _was_paused_unseen(change.before, change.after)
        ):
            volumes = (one for one in possible_causes(change, self._state) if one[0] == RuleCode.VOLUME_FAILED)
            if volume := next(filter(self._is_open, volumes), None):
                self._note_beginning(volume)
                self._hand_over(change, volume, self._beginnings[volume])

    def _is_lost(self, node: Identity) -> bool:
        """Return whether the node has failed, and its roles with it."""
        return node in self._causes and self._causes[node].rule != RuleCode.NODE_ISOLATED

    def _hand_over(self, change: RoleChange, identity: Identity, stopped: datetime) -> None:
        """Its former incident keeps the interruptions that were over."""
        former_roles = self._roles_of(self._incident_of[change.id])
        role = former_roles.pop(change.id)
        if role.former:
            former_roles[change.id] = replace(role.former[-1], former=role.former[:-1])
        self._incident_of[change.id] = identity
        roles = self._roles_of(identity)
        unknown = AffectedRole(role.id, role.name, IncidentOutcome.UNKNOWN, role.node, self._at)
        roles[change.id] = interrupted(roles.get(change.id, unknown), stopped)

    def _update_own_incidents(self, change: RoleChange, last: Last, *, is_interrupted: bool) -> None:
        """Begin, continue and end the incidents of the role itself."""
        own = (RuleCode.ROLE_FAILED.value, change.key)
        problems = self._of_role.get(change.id, {})
        present = frozenset(problems)
        if self._incident_of.get(change.id, own) != own:
            problems.pop(own, None)
        elif own not in problems and is_interrupted and not self._is_told(own, last.get(change.key)):
            problems = problems | {one.identity: one for one in restart_problems(change.after, last.get(change.key))}
        for problem in problems.values():
            self._record(problem, last)
        if own in problems and self._is_open(own) and not _runs_on(change):
            self._add_role(own, change)
        for rule in ROLE_RULES:
            if (rule.value, change.key) not in present:
                self._end_cause((rule.value, change.key))

    def _is_told(self, identity: Identity, change: Transition | None) -> bool:
        """A role that has moved unseen has no new change of state. Its last one can be that of an ended incident."""
        incident = self.incidents.get(identity)
        return bool(change and incident and incident.ended_at and change.at <= incident.ended_at)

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


def _runs_on(change: RoleChange) -> bool:
    """Return whether the role was not interrupted, although it has a problem."""
    return not change.is_interrupted and change.after is not None and outcomes.is_running(change.after)


def _was_paused_unseen(before: Role, after: Role) -> bool:
    """Return whether the machine is found paused on the node that was isolated."""
    return after.status == RoleStatus.PAUSED_CRITICAL and after.owner == before.owner


def _is_quorum_lost(problem: ObjectProblem, former: Incident) -> bool:
    """Return whether the quorum is lost that was only at risk until now."""
    return problem.identity == QUORUM and problem.level > former.highest_level


def _can_open_again(incident: Incident, problem: ObjectProblem, now: datetime) -> bool:
    """Lists show only the last failure, so a lesser problem must not replace it. That of a node worsens in stages."""
    if problem.level < incident.highest_level and not is_node_failure(problem.rule):
        return False
    return incident.ended_at is not None and now - incident.ended_at <= RETURNS_WITHIN and has_room(incident)
