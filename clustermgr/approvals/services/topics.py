"""For each topic of a request: what is against it now, and how it is carried out."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from django.contrib.auth.models import User

from clustermgr.approvals.services import levels
from clustermgr.approvals.services.contents import commands_of, impact_of, keys_of
from clustermgr.connections.services import action_tests, registration
from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.validation.run import Validation, begin
from clustermgr.maintenance.services import patching, schedules, validation
from clusters.domain import codec, protections
from clusters.domain.actions.command_risks import Assessment, risk_of
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.requests.accepted_limits import limits_in
from clusters.domain.requests.approvals import CLOCK_TOLERANCE, ApprovalLevel, Outcome, Topic
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.requests.confirmed import beyond, beyond_by_command
from clusters.domain.values.impact import MORE_THAN_CONFIRMED
from clusters.ledger import clocks, snapshots
from clusters.models import Approval, Cluster
from clusters.operations import approvals, batches, protecting, services, undoing
from clusters.operations.services import Refused

Result = dict[str, codec.Json]


@dataclass(frozen=True, slots=True)
class Case:
    """A waiting request, with the account in whose name it is carried out. `now` is wall time."""

    approval: Approval
    cluster: Cluster
    requester: User
    now: datetime


def obstacle(case: Case) -> Message:
    """Return why nothing of the request can be carried out now, or NOTHING."""
    try:
        return HANDLERS[Topic(case.approval.topic)].obstacle(case)
    except ValueError:  # also codec.Unreadable
        return say("approval-unreadable")


def carry_out(case: Case) -> Result:
    """Do what was requested, and return what the request stores about it. Raises Refused, Denied."""
    if reason := obstacle(case):
        raise Refused(reason)
    return HANDLERS[Topic(case.approval.topic)].carry_out(case)


def _commands_refusal(case: Case) -> Message:
    commands = commands_of(case.approval)
    state = snapshots.current(case.cluster.pk).state
    confirmed = impact_of(case.approval)
    # The others are left out. What these do only together cannot be left out for one of them.
    requests = list(_requests(case))
    within = [request.command for request in requests if not request.refusal]
    if not within and requests[0].refusal.code != MORE_THAN_CONFIRMED:
        return requests[0].refusal
    if difference := beyond(confirmed, Assessment(within or commands, state), is_whole_request=True):
        return say("approval-risk-has-risen", why=dict(difference.params)["why"])
    if worse := [command for command in within if risk_of(command, state) > case.approval.risk]:
        return say("approval-risk-has-risen", why=to_parameter(Assessment(worse, state).content_effects))
    if together := Assessment(commands, state).refusals_together():
        return together[0]
    # One possible command is enough: as without approval, the others are then refused one by one.
    reasons = (one.refusal or services.expected_refusal(case.cluster, one.command, state) for one in requests)
    first = next(reasons)
    return first if first and all(reasons) else NOTHING


def _requests(case: Case) -> Iterator[CommandRequest]:
    only_if_safe = bool(case.approval.content.get("only_if_safe"))
    accept = limits_in(case.approval.content["accept"]) if "accept" in case.approval.content else None
    confirmed = impact_of(case.approval)
    commands = commands_of(case.approval)
    differences = beyond_by_command(confirmed, commands, snapshots.current(case.cluster.pk).state)
    for token, command, difference in zip(case.approval.content["tokens"], commands, differences, strict=True):
        refusal = undoing.late_refusal(case.cluster, token) or difference
        yield CommandRequest(token, command, refusal, only_if_safe, confirmed, accept=accept)


def _request_commands(case: Case) -> Result:
    content = case.approval.content
    requests = list(_requests(case))
    refused = batches.request_cleared(case.cluster, requests, case.requester, case.approval.reason, content["batch"])
    if len(refused) == len(requests):
        raise Refused(codec.decode(next(iter(refused.values())).message))
    return {"left_out": approvals.refusals(refused.values())}


def _patching_run(case: Case) -> Run:
    """Return the run. One that was to begin immediately does so now."""
    run: Run = codec.decode(case.approval.content["run"])
    return run if case.approval.content["is_planned"] else replace(run, begins_at=_cluster_time(case))


def _cluster_time(case: Case) -> datetime:
    return clocks.present_time(case.cluster.pk, snapshots.current(case.cluster.pk), case.now)


def _patching_refusal(case: Case) -> Message:
    run = _patching_run(case)
    if run.begins_at < _cluster_time(case) - CLOCK_TOLERANCE:  # its maintenance window may be over
        return say("approval-time-passed")
    return patching.start_refusal(case.cluster, run, case.now)


def _start_patching(case: Case) -> Result:
    reason = case.approval.reason
    return {
        "run": patching.start(case.cluster, _patching_run(case), case.requester, reason, case.now, is_approved=True).pk
    }


def _schedule_refusal(case: Case) -> Message:
    return schedules.refusal(case.cluster, codec.decode(case.approval.content["routine"]))


def _save_schedule(case: Case) -> Result:
    if case.approval.outcome == Outcome.SKIPPED:  # one emergency would clear all later runs
        raise Refused(say("schedule-needs-second-person"))
    routine = codec.decode(case.approval.content["routine"])
    schedules.save(case.cluster, routine, case.requester, case.approval.reason, case.now, is_approved=True)
    return {}


def _validation_run(case: Case) -> Validation:
    """Return the run with the same tests, and with the moves from the present owner of the disk."""
    run: Validation = codec.decode(case.approval.content["run"])
    state = snapshots.current(case.cluster.pk).state
    return begin(state, frozenset(run.waiting), run.failover.disk if run.failover else "")


def _validation_refusal(case: Case) -> Message:
    cannot_move = _validation_run(case).failover is None
    return services.unavailable_reason(case.cluster) or (
        say("validation-disk-cannot-move", name=case.approval.names[0]) if cannot_move else NOTHING
    )


def _start_validation(case: Case) -> Result:
    run = _validation_run(case)
    reason = case.approval.reason
    return {"run": validation.start(case.cluster, run, case.requester, reason, case.now, is_approved=True).pk}


def _action_test_refusal(case: Case) -> Message:
    return action_tests.start_refusal(case.cluster)


def _start_action_test(case: Case) -> Result:
    action_tests.start(case.cluster, case.requester, case.now, is_approved=True)
    return {}


def _removal_refusal(case: Case) -> Message:
    if registration.count_unfinished(case.cluster, case.now):
        return say("approval-unfinished-operations")
    return protections.cluster_refusal(snapshots.current(case.cluster.pk).state)


def _remove_cluster(case: Case) -> Result:
    registration.remove(case.cluster, case.requester, is_approved=True)
    return {}


def _lowering_refusal(case: Case) -> Message:
    return levels.lowering_refusal(case.cluster, ApprovalLevel(case.approval.content["level"]))


def _lower_level(case: Case) -> Result:
    level = ApprovalLevel(case.approval.content["level"])
    if level.is_lower_than(approvals.level_of(case.cluster)):  # another request may have lowered it further
        levels.store(case.cluster, level, case.requester)
    return {}


def _unprotect(case: Case) -> Result:
    for key in keys_of(case.approval):
        protecting.switch_off(case.cluster, key, case.requester, case.approval.decided_by_name, case.approval.reason)
    return {}


@dataclass(frozen=True, slots=True)
class Handler:
    """The functions of one topic."""

    carry_out: Callable[[Case], Result]
    obstacle: Callable[[Case], Message] = lambda case: NOTHING


HANDLERS = {
    Topic.COMMANDS: Handler(_request_commands, _commands_refusal),
    Topic.PATCHING: Handler(_start_patching, _patching_refusal),
    Topic.PATCHING_SCHEDULE: Handler(_save_schedule, _schedule_refusal),
    Topic.VALIDATION: Handler(_start_validation, _validation_refusal),
    Topic.REMOVE_CLUSTER: Handler(_remove_cluster, _removal_refusal),
    Topic.LOWER_LEVEL: Handler(_lower_level, _lowering_refusal),
    Topic.UNPROTECT: Handler(_unprotect),
    Topic.ACTION_TEST: Handler(_start_action_test, _action_test_refusal),
}
