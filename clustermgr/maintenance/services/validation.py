"""Starts validation runs, continues them and cancels them. When a run has ended, its row is the report."""

from datetime import datetime
from functools import partial

from django.db import transaction
from django.utils import timezone

from clustermgr.maintenance.domain.validation import run as validation
from clustermgr.maintenance.domain.validation.failover import DiskFailover, Progress
from clustermgr.maintenance.domain.validation.run import Validation
from clustermgr.maintenance.models import ValidationRun
from clusters.access import permissions
from clusters.access.permissions import Denied, User
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.actions.definition import Risk
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import CLUSTER
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.approvals import Topic
from clusters.domain.values.delays import MAX_DELAY_MINUTES
from clusters.ledger import interruptions, snapshots
from clusters.models import Cluster
from clusters.operations import approvals, services
from clusters.operations.services import Refused
from clusters.operations.stored_runs import StoredRuns

RECORDED_AS = "validate-cluster"
"""The name with which the list of operations shows a run."""
RUNS = StoredRuns(ValidationRun, "validation", say("validation-is-open"), lambda _row: Validation())
run_of = RUNS.read


def start(
    cluster: Cluster, run: Validation, user: User, reason: str, now: datetime, *, is_approved: bool = False
) -> ValidationRun:
    """Store a run. It begins within seconds. `reason` is that of the operations of the failover. `now` is wall time.

    Raises Denied, Refused or AwaitsApproval.
    """
    permissions.require_operator(user, cluster)
    if not run.total:
        raise Refused(say("validation-needs-tests"))
    if refusal := services.unavailable_reason(cluster):
        raise Refused(refusal)
    if run.failover and not is_approved:  # the only test that interrupts
        content = {"run": codec.encode(run)}
        approvals.require(
            cluster, user, approvals.Proposal(Topic.VALIDATION, Risk.INTERRUPTS, content, [run.failover.name]), reason
        )
    with transaction.atomic():
        row = RUNS.start(cluster, run, user, reason, now)
        services.record(cluster, CLUSTER, RECORDED_AS, user)
    return row


def cancel(row: ValidationRun, user: User) -> None:
    """Keep the results so far, and leave out the other tests. A disk that was moved still returns. Raises Denied."""
    permissions.require_operator(user, row.cluster)

    def cancelled(run: Validation) -> Validation:
        if run.cancelled:
            return run
        record(AuditEvent.RUN_DECIDED, user, f"validation {row.pk}", row.cluster, decision="cancel")
        return validation.cancel(run)

    RUNS.change(row, cancelled)


def step(row: ValidationRun) -> bool:
    """Continue a run: run the tests of the next category, or the next move of the failover.

    Return whether another step is possible now. While the cluster does not respond, nothing is known about it: the
    remaining tests then have no result.
    """
    run = run_of(row)
    if run.waiting:
        after = _run_tests(row.cluster, run)
        # Not in the transaction, because some tests take a while. If the run was cancelled meanwhile, that counts.
        RUNS.change(row, lambda stored: after if stored == run else stored)
        return True
    if run.failover and run.failover.place is not None:
        return _move_disk(row, run.failover, run.failover.place)
    RUNS.change(row, validation.end_failover)
    return False


def _run_tests(cluster: Cluster, run: Validation) -> Validation:
    if refusal := services.unavailable_reason(cluster):
        return validation.give_up(run, refusal)
    snapshot = snapshots.current(cluster.pk)
    if snapshot.at is None:
        return validation.give_up(run, say("found-never-observed"))
    return validation.run_next_category(run, snapshot.state, snapshot.at)


def _move_disk(row: ValidationRun, failover: DiskFailover, place: int) -> bool:
    """Request a move of the failover, or store its result. Return whether it has ended."""
    operation = RUNS.operations(row).get(str(place))
    if operation is None and interruptions.was_interrupted(row.cluster_id, row.requested_at, timezone.now()):
        RUNS.change(row, partial(validation.abandon, reason=say("validation-interrupted", minutes=MAX_DELAY_MINUTES)))
        return False
    if operation is None:
        refusal = _request(row, failover, place)
        if not refusal:
            return False
        RUNS.change(row, partial(validation.after_move, place=place, progress=Progress.FAILED, message=refusal))
        return True
    if operation.status in OPEN:
        return False
    progress = Progress.DONE if operation.status == Status.SUCCEEDED else Progress.FAILED
    message = codec.decode(operation.message) if operation.message else NOTHING
    RUNS.change(row, partial(validation.after_move, place=place, progress=progress, message=message))
    return True


def _request(row: ValidationRun, failover: DiskFailover, place: int) -> Message:
    """Request the move. Return why it was refused, or NOTHING."""
    try:
        RUNS.request(row, failover.command(place), str(place), accept=frozenset())
    except (Denied, Refused) as refused:
        return refused.message
    return NOTHING
