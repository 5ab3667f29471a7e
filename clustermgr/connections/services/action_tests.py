"""Starts, continues and cancels action tests. Each step is an ordinary operation of the user who started the test."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from secrets import token_hex
from typing import Any

from django.db import transaction
from django.utils import timezone

from clustermgr.connections.domain import step_commands, step_results
from clustermgr.connections.domain.action_test import MIGRATIONS, ActionTest, StepResult
from clustermgr.connections.models import ActionTestRun
from clusters.access import permissions
from clusters.access.permissions import Denied, User
from clusters.audit.operations import record_as_requester
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.actions.definition import Risk
from clusters.domain.audit.events import AuditEvent
from clusters.domain.incidents.trials import NAME_PREFIX, RANDOM_BYTES
from clusters.domain.items import ClusterInfo
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.approvals import Topic
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation
from clusters.operations import approvals, services
from clusters.operations.services import Refused
from clusters.operations.stored_runs import StoredRuns

Change = Callable[[ActionTest], ActionTest]

KEPT_TESTS = 10
UNREADABLE = ActionTest("", waiting=(), stopped=say("self-test-unreadable"))
RUNS = StoredRuns(ActionTestRun, "action-test", say("action-test-open"), lambda _row: UNREADABLE)


def recent(cluster: Cluster) -> list[ActionTestRun]:
    """Return the stored tests, the latest first."""
    return list(ActionTestRun.objects.filter(cluster=cluster)[:KEPT_TESTS])


def start_refusal(cluster: Cluster) -> Message:
    """Return why no test can start now, or NOTHING."""
    if ActionTestRun.objects.filter(cluster=cluster, ended_at=None).exists():
        return RUNS.is_open
    state = snapshots.current(cluster.pk).state
    if not state.all(ClusterInfo):
        return services.unavailable_reason(cluster) or say("action-test-not-read")
    return services.expected_refusal(cluster, step_commands.creation(_new_test(cluster)), state)


def start(cluster: Cluster, user: User, now: datetime, *, is_approved: bool = False) -> ActionTestRun:
    """Store a new test. One approval covers all steps, also the deletion. Raises Denied, Refused, AwaitsApproval."""
    permissions.require_operator(user, cluster)
    if refusal := start_refusal(cluster):
        raise Refused(refusal)
    if not is_approved:
        approvals.require(cluster, user, approvals.Proposal(Topic.ACTION_TEST, Risk.DESTROYS, {}, [cluster.name]))
    row = RUNS.start(cluster, _new_test(cluster), user, "", now)
    ActionTestRun.objects.filter(cluster=cluster, pk__lt=recent(cluster)[-1].pk).delete()
    return row


def _new_test(cluster: Cluster) -> ActionTest:
    return step_commands.begin(NAME_PREFIX + token_hex(RANDOM_BYTES), snapshots.current(cluster.pk).state)


def cancel(cluster: Cluster, user: User) -> None:
    """Let the open test remove its machine in the name of this user, and end. Raises Denied."""
    permissions.require_operator(user, cluster)
    for row in ActionTestRun.objects.filter(cluster=cluster, ended_at=None):
        with transaction.atomic():
            RUNS.change(row, partial(step_results.stop, why=say("action-test-cancelled")))
            ActionTestRun.objects.filter(pk=row.pk).update(requested_by=user.pk)
            record(AuditEvent.RUN_DECIDED, user, f"{RUNS.name} {row.pk}", cluster, decision="cancel")


def step(row: ActionTestRun) -> bool:
    """Continue the test once. Return whether its next step can begin now."""
    test = RUNS.read(row)
    if test.has_ended:  # another version of the console wrote it
        RUNS.change(row, lambda stored: stored)
        return False
    operation = RUNS.operations(row).get(test.token)
    change = _follow(row, test, operation) if operation else _request(row, test)
    if change is None or change(test) == test:
        return False
    # Another process may have taken this step meanwhile.
    after = RUNS.change(row, lambda stored: change(stored) if stored.waiting == test.waiting else stored)
    return after.waiting != test.waiting and not after.has_ended


def _follow(row: ActionTestRun, test: ActionTest, operation: Operation) -> Change | None:
    if operation.status not in OPEN:
        message = codec.decode_as(Message, operation.message) if operation.message else NOTHING
        return partial(step_results.after_operation, status=Status(operation.status), message=message)
    can_cancel = test.step.kind in MIGRATIONS and operation.cancellable and not operation.cancel_requested
    if test.stopped and can_cancel and row.requested_by:
        with suppress(Denied, Refused):  # then the migration runs to its end
            services.cancel(operation, row.requested_by)
    return None


def _request(row: ActionTestRun, test: ActionTest) -> Change:
    if reason := services.unavailable_reason(row.cluster):
        return partial(_waiting, reason=reason)  # without a time limit, because the machine must still be removed
    wanted = step_commands.next_command(test, snapshots.current(row.cluster_id).state)
    if isinstance(wanted, StepResult):
        return partial(step_results.with_result, result=wanted)
    if isinstance(wanted, Message):
        return partial(step_results.blocked, obstacle=wanted, now=timezone.now())
    try:
        RUNS.request(row, wanted, test.token, accept=frozenset())
    except (Denied, Refused) as refused:
        return partial(step_results.blocked, obstacle=refused.message, now=timezone.now())
    return partial(_waiting, reason=NOTHING)


def _waiting(test: ActionTest, reason: Message) -> ActionTest:
    return replace(test, obstacle=reason, blocked_at=None)


def record_run(instance: ActionTestRun, created: bool, raw: bool, **also: Any) -> None:
    """Record a test in the audit log that was just saved, if it is new or has ended."""
    if raw or not (created or instance.ended_at):
        return
    test = RUNS.read(instance)
    details: dict[str, object] = {"values": [f"machine: {test.machine}"]}
    if not created:
        details["result"] = step_results.overall_result(test)
    event = AuditEvent.RUN_STARTED if created else AuditEvent.RUN_ENDED
    record_as_requester(event, instance, f"{RUNS.name} {instance.pk}", details)
