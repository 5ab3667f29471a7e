"""When a failure began, and how an incident continues when its problem changes or returns."""

from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain.incidents.incident import AffectedRole, EarlierFailure, Incident, IncidentOutcome, ObjectProblem
from clusters.domain.incidents.interruptions import QUORUM
from clusters.domain.incidents.rules import STATE_RULES, RuleCode
from clusters.domain.log import Transition
from clusters.domain.messages import Message
from clusters.domain.state import State

MAX_EARLIER = 20
"""More earlier failures are only counted."""
MAX_EARLIER_ROLES = 2_500
"""The earlier failures of an incident have at most this many roles, because each of its changes writes them.

That suffices for a flapping node of the largest cluster, whose alerts are only slowed down within one incident.
"""
MAX_FORMER_RESTARTS = 3
"""An incident keeps this many former restarts of each role."""
NOTICED_WITHIN = timedelta(minutes=1)
"""A role whose change is noticed this soon after a failure stopped with it."""
SILENT = "silent_s"
"""The parameter of evidence that says how long the cluster had heard nothing of a node when it removed it."""


def beginning(problem: ObjectProblem, last: Transition | None, state: State, at: datetime) -> datetime:
    """Return when the problem began. `last` is the last change of the object's state, if known."""
    if problem.since:
        return problem.since
    # A small margin is no change of the quorum itself.
    has_changed = problem.rule in STATE_RULES and not (problem.identity == QUORUM and state.cluster.has_quorum)
    return last.at - silence(last.evidence) if last and has_changed and last.at <= at else at


def new(problem: ObjectProblem, began_at: datetime) -> Incident:
    """Return a new incident."""
    level = problem.level
    return Incident(problem.rule, problem.subject, problem.name, level, level, began_at, problem.summary)


def has_room(incident: Incident) -> bool:
    """Return whether the incident can keep the roles of all its failures if it opens again."""
    return len(incident.roles) + sum(len(failure.roles) for failure in incident.earlier) <= MAX_EARLIER_ROLES


def returned(incident: Incident, problem: ObjectProblem, began_at: datetime) -> Incident:
    """Return an incident that was over and whose problem has returned, with nothing of the former failure."""
    earlier = _most_important([*incident.earlier, as_earlier(incident)])
    # A cluster that is starting can respond for a moment only. What that gap has hidden is still to be told.
    is_untold = incident.gap is not None and incident.gap.is_reading and not incident.roles
    gap = incident.gap if is_untold else None
    return replace(incident, began_at=began_at, highest_level=problem.level, roles=(), earlier=earlier, gap=gap)


def as_earlier(incident: Incident) -> EarlierFailure:
    """Return the last failure of an incident that has ended."""
    assert incident.ended_at
    workloads = incident.workloads
    return EarlierFailure(
        incident.began_at,
        incident.ended_at,
        incident.summary,
        len(workloads),
        sum(role.state is IncidentOutcome.RESTARTED for role in workloads),
        incident.roles,
        incident.cause_ended_at,
        replace(incident.gap, is_final=True, is_reading=False, found_down=()) if incident.gap else None,
    )


def former_incidents(incident: Incident) -> list[Incident]:
    """Return the incident as it was at the end of each earlier failure, the oldest first."""
    first_time = incident.times - len(incident.earlier)
    return [
        replace(
            incident,
            began_at=failure.began_at,
            summary=failure.summary,
            roles=failure.roles,
            cause_ended_at=failure.cause_ended_at,
            ended_at=failure.ended_at,
            times=first_time + place,
            earlier=incident.earlier[:place],
            gap=failure.gap,
        )
        for place, failure in enumerate(incident.earlier)
    ]


def _most_important(failures: list[EarlierFailure]) -> tuple[EarlierFailure, ...]:
    """Drop the oldest failure that did no harm. The first harmful one always stays, because it has emptied the node."""
    if len(failures) > MAX_EARLIER:
        harmless = (place for place, failure in enumerate(failures) if not failure.affected)
        del failures[next(harmless, 1)]
    return tuple(failures)


def continued(incident: Incident, problem: ObjectProblem) -> Incident:
    """Return the incident with the present stage of its problem."""
    has_returned = incident.cause_ended_at is not None
    if not has_returned and incident.rule == RuleCode.NODE_DOWN and problem.rule == RuleCode.NODE_ISOLATED:
        # The node is starting: it responds, but has not joined the cluster yet.
        return incident
    return replace(
        incident,
        rule=problem.rule,
        level=problem.level,
        summary=problem.summary,
        cause_ended_at=None,
        ended_at=None,
        times=incident.times + has_returned,
    )


def stopped_at(began_at: datetime, noticed_at: datetime) -> datetime:
    """Return when a failure that began at that time interrupted a role."""
    return began_at if noticed_at - began_at <= NOTICED_WITHIN else noticed_at


def interrupted(role: AffectedRole, at: datetime) -> AffectedRole:
    """Return the role as interrupted at this time. If it had been restarted in this incident, that is kept."""
    restarts = (replace(role, former=()),) if role.state is IncidentOutcome.RESTARTED else ()
    former = (*role.former, *restarts)[-MAX_FORMER_RESTARTS:]
    keeps_memory = role.keeps_memory and not restarts
    return replace(role, stopped_at=at, former=former, keeps_memory=keeps_memory, is_estimated=False)


def silence(evidence: Message) -> timedelta:
    """Return how long the node had already sent nothing when the cluster noticed its failure."""
    return timedelta(seconds=float(dict(evidence.params).get(SILENT, 0)))
