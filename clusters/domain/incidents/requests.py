"""Failed operations as problems, unless the failure of their object is an incident already."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from clusters.domain.commands import PatchNode
from clusters.domain.incidents.conditions.problems import Thresholds, find_causes, role_problems
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.rules import NO_FAILURES, RULES, IncidentLevel, RuleCode
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State

RESULT_UNKNOWN = "incident-result-unknown"


@dataclass(frozen=True, slots=True)
class FailedOperation:
    """An operation that failed, or whose result is unknown. Operations of one request have the same `request`."""

    request: str
    action: str
    subject: Key
    name: str
    since: datetime  # cluster time
    reason: Message = NOTHING
    is_unknown: bool = False


def without_incident(
    failed: Sequence[FailedOperation], state: State, thresholds: Thresholds
) -> tuple[FailedOperation, ...]:
    """Return the operations whose objects have no failure of their own now. Changed settings explain no failure.

    A failed operation ends the plan of a node that is down, except while a patching run waits for that node.
    """
    problems = find_causes(state, thresholds) if failed else ()
    causes = {problem.subject for problem in problems if not _is_small_margin(problem)}
    return tuple(
        operation
        for operation in failed
        if operation.action == PatchNode.name
        or (operation.subject not in causes and not _has_failed(operation.subject, state))
    )


def _is_small_margin(problem: ObjectProblem) -> bool:
    """That explains no failure, and has no incident during planned work."""
    return problem.rule == RuleCode.QUORUM and problem.level is IncidentLevel.WARNING


def _has_failed(subject: Key, state: State) -> bool:
    role = state.find(Role, subject.id) if subject.kind == Role.kind else None
    return any(problem.rule not in NO_FAILURES for problem in role_problems(role, state))


def failed_requests(failed: Iterable[FailedOperation]) -> Iterator[ObjectProblem]:
    """Return one problem for each request with failed operations."""
    by_request: dict[str, list[FailedOperation]] = {}
    for operation in failed:
        by_request.setdefault(operation.request, []).append(operation)
    rule = RULES[RuleCode.OPERATION_FAILED]
    for request, operations in by_request.items():
        first = operations[0]
        summary = say("incident-operation-failed", action=first.action, count=len(operations))
        if first.reason and len(operations) == 1:
            why = to_parameter((first.reason,))
            if first.is_unknown:
                summary = say(RESULT_UNKNOWN, action=first.action, why=why)
            else:
                summary = say("incident-operation-failed-because", action=first.action, why=why)
        yield ObjectProblem(rule.code.value, Key("operation", request), first.name, rule.level, summary, first.since)
