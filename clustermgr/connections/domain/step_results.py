"""Continues an action test after a step, and says what its results prove."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.connections.domain.action_test import (
    REMOVALS,
    ActionStep,
    ActionTest,
    StepKind,
    StepResult,
    StepVerdict,
)
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import Status
from clusters.domain.times import pauses
from clusters.domain.verdicts.verdict import REFUSALS

PATIENCE = timedelta(seconds=20)
REMOVAL_PATIENCE = timedelta(minutes=2)
"""How long a step waits while it is refused: the state of the machine may be read later than that of its role."""
FINAL_OBSTACLES = frozenset({"action-test-machine-changed", "action-test-machine-missing"})
VERDICTS = {
    Status.SUCCEEDED: StepVerdict.PASSED,
    Status.FAILED: StepVerdict.FAILED,
    Status.CANCELLED: StepVerdict.NOT_TESTED,
}


def with_result(test: ActionTest, result: StepResult) -> ActionTest:
    """Return the test at its next step."""
    if result.step.kind is StepKind.CREATE and result.verdict is not StepVerdict.PASSED:
        test = stop(test, say("action-test-not-created"))
    return replace(test, waiting=test.waiting[1:], results=(*test.results, result), obstacle=NOTHING, blocked_at=None)


def after_operation(test: ActionTest, status: Status, message: Message) -> ActionTest:
    """Return the test after the operation of its step has ended."""
    step = test.step
    verdict = VERDICTS.get(status, StepVerdict.INCONCLUSIVE)
    if message.code in REFUSALS:  # it was never sent
        return with_result(test, StepResult(step, StepVerdict.NOT_TESTED, message))
    if status is Status.CANCELLED:
        test = stop(test, say("action-test-cancelled"))
    if step.kind is StepKind.CREATE:
        params = dict(message.params)
        unfinished = params.get("unfinished", "")
        test = replace(test, uuid=params.get("uuid", unfinished), may_exist=True, is_unfinished=bool(unfinished))
    elif step.kind is StepKind.DELETE and "files" in dict(message.params):  # those that it has kept
        verdict = StepVerdict.FAILED
    elif step.kind in (StepKind.DELETE, StepKind.DISCARD) and verdict is StepVerdict.PASSED:
        test = replace(test, may_exist=test.is_unfinished and step.kind is StepKind.DELETE)
    return with_result(test, _result(step, verdict, message))


def _result(step: ActionStep, verdict: StepVerdict, message: Message) -> StepResult:
    if not step.needs_guest or verdict is StepVerdict.NOT_TESTED:
        return StepResult(step, verdict, message)
    if verdict is StepVerdict.PASSED:
        return StepResult(step, StepVerdict.INCONCLUSIVE, say("action-test-moved-without-guest"))
    why = to_parameter([message])
    return StepResult(step, StepVerdict.INCONCLUSIVE, say("action-test-failed-without-guest", why=why))


def blocked(test: ActionTest, obstacle: Message, now: datetime) -> ActionTest:
    """Return the test whose step cannot begin. After some time, it continues without that step."""
    patience = REMOVAL_PATIENCE if test.step.kind in REMOVALS else PATIENCE
    if test.blocked_at is None or not pauses.is_over(patience, test.blocked_at, now):
        return replace(test, obstacle=obstacle, blocked_at=test.blocked_at or now)
    test = stop(test, obstacle) if obstacle.code in FINAL_OBSTACLES else test
    return with_result(test, StepResult(test.step, StepVerdict.NOT_TESTED, obstacle))


def stop(test: ActionTest, why: Message) -> ActionTest:
    """Return the test that only removes its machine."""
    return replace(test, stopped=test.stopped or why)


def abandon(test: ActionTest, why: Message) -> ActionTest:
    """Return the test as ended, without knowing how far it came."""
    rest = (StepResult(step, StepVerdict.NOT_TESTED) for step in dict.fromkeys(test.waiting))
    may_exist = test.may_exist or not test.results
    return replace(test, waiting=(), results=(*test.results, *rest), stopped=why, may_exist=may_exist)


def remains(test: ActionTest) -> Message:
    """Return what an ended test may have left and why, or NOTHING."""
    if not test.may_exist:
        return NOTHING
    reasons = [result.message for result in test.results if result.step.kind in REMOVALS and result.message]
    return say("action-test-left", name=test.machine, folder=test.folder, why=to_parameter(dict.fromkeys(reasons)))


def proofs(results: Iterable[StepResult]) -> dict[StepKind, bool]:
    """Return for each kind of step with a clear result whether it has passed every time."""
    found: dict[StepKind, bool] = {}
    for result in results:
        if result.verdict in (StepVerdict.PASSED, StepVerdict.FAILED):
            found[result.step.kind] = found.get(result.step.kind, True) and result.verdict is StepVerdict.PASSED
    return found


def command_proofs(results: Iterable[StepResult]) -> dict[StepKind, bool]:
    """Return `proofs` with CHANGE for both steps that change settings. It has passed only if both have."""
    found = proofs(results)
    settings = {found.pop(kind, None) for kind in (StepKind.CHANGE, StepKind.RESIZE)}
    if False in settings or all(settings):
        found[StepKind.CHANGE] = all(settings)
    return found


def overall_result(test: ActionTest) -> str:
    """Return the result of an ended test, as the audit log names it."""
    verdicts = {result.verdict for result in test.results if not result.step.needs_guest} - {StepVerdict.NOT_NEEDED}
    if StepVerdict.FAILED in verdicts:
        return "failed"
    return "succeeded" if verdicts == {StepVerdict.PASSED} else "incomplete"
