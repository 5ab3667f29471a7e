"""Stops the work that was open in a backup: it may have been carried out or called off since.

Each function returns the lines that `restore` prints.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from clustermgr.alerts.models import AlertMessage, Silence
from clustermgr.alerts.services import silences
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services.following import end_after_restore
from clustermgr.connections.domain import step_results
from clustermgr.connections.models import ActionTestRun
from clustermgr.connections.services import action_tests
from clustermgr.maintenance.domain.patching.restarting import left_off
from clustermgr.maintenance.domain.patching.run import RESTORED, hold
from clustermgr.maintenance.domain.validation.run import abandon
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule, ValidationRun
from clustermgr.maintenance.services import patching, schedules, validation
from clustermgr.server.backups.previous import SILENCE, Restore
from clusters.domain import codec
from clusters.domain.messages import say
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.approvals import Outcome
from clusters.domain.values.legible import legible
from clusters.ledger import ledger
from clusters.ledger.endings import end_operations
from clusters.models import Approval, Operation
from clusters.models.run import StoredRun
from clusters.operations import approvals

MAX_NAMED_OPERATIONS = 5
"""For each cluster. More are only counted, because a bulk edit has hundreds."""


def end_operations_as_unknown(restore: Restore) -> Iterator[str]:
    """End queued operations in this way, too: they may have been sent after the backup."""
    message = codec.encode(say("open-in-backup"))
    names_by_cluster: defaultdict[str, list[str]] = defaultdict(list)
    for row in Operation.objects.filter(status__in=list(OPEN)).select_related("cluster").order_by("pk"):
        number = ledger.next_seq(row.cluster_id)
        rows = Operation.objects.filter(pk=row.pk)
        end_operations(rows, status=Status.UNKNOWN, message=message, ended_at=restore.now, seq=number)
        names_by_cluster[row.cluster.slug].append(legible(str(row)))
    for slug, names in names_by_cluster.items():
        if len(names) > MAX_NAMED_OPERATIONS:
            yield f"{slug}: {len(names)} operations do not continue. Their results are unknown."
        else:
            for name in names:
                yield f"{slug}: the operation {name} does not continue. Its result is unknown."


def end_bulk_edits(restore: Restore) -> Iterator[str]:
    """Also delete the previews: they may have been confirmed after the backup."""
    BulkEdit.objects.filter(confirmed_at=None).delete()
    for part in BulkEdit.objects.filter(idle_since=None).select_related("cluster").order_by("pk"):
        end_after_restore(part, restore.now)
        yield f"{part.cluster.slug}: a bulk edit of {legible(part.requested_by_name)} does not continue."


def hold_patching_runs(restore: Restore) -> Iterator[str]:
    for row in _not_known_as_ended(PatchingRun, restore):
        run = patching.RUNS.change(row, partial(hold, why=RESTORED))
        if not run.has_ended:
            yield f"{row.cluster.slug}: patching run {row.pk} is paused. Check the nodes, then resume or stop it."
        for shutdown in left_off(run):
            machine = legible(shutdown.machine.name)
            yield f"{row.cluster.slug}: patching run {row.pk} may have left {machine} off. Check that machine."


def hold_patching_schedules(restore: Restore) -> Iterator[str]:
    why = say("schedule-restored")
    for row in _not_known_as_ended(PatchingSchedule, restore):
        schedules.SCHEDULES.change(row, lambda schedule: replace(schedule, is_restored=True, obstacle=why))
        yield f"{row.cluster.slug}: the patching schedule starts no run until you confirm it on the page Patching."


def cancel_validation_runs(restore: Restore) -> Iterator[str]:
    for row in _not_known_as_ended(ValidationRun, restore):
        validation.RUNS.change(row, partial(abandon, reason=say("validation-restored")))
        yield f"{row.cluster.slug}: validation run {row.pk} is cancelled."


def end_action_tests(restore: Restore) -> Iterator[str]:
    for row in ActionTestRun.objects.filter(ended_at=None).select_related("cluster"):
        test = action_tests.RUNS.change(row, partial(step_results.abandon, why=say("action-test-restored")))
        left = f" Delete {test.machine} and {legible(test.folder)} if they still exist." if test.may_exist else ""
        yield f"{row.cluster.slug}: the action test is cancelled.{left}"


def _not_known_as_ended[Row: StoredRun](model: type[Row], restore: Restore) -> Iterator[Row]:
    """Give the open runs their reports from the previous database, and yield those that have none."""
    rows = model._default_manager
    for row in rows.filter(ended_at=None).select_related("cluster"):
        if report := restore.previous.ended_runs.get((model, row.pk, row.requested_at)):
            rows.filter(pk=row.pk).update(**report, seq=ledger.next_seq(row.cluster_id))
        else:
            yield row


def end_requests(restore: Restore) -> Iterator[str]:
    """Give waiting requests for approval their later decisions. The others expire."""
    for key in list(Approval.objects.filter(outcome=Outcome.WAITING).values_list("key", flat=True)):
        if decision := restore.previous.decisions.get(key):
            Approval.objects.filter(key=key).update(**decision)
    if count := approvals.waiting(restore.now).update(outcome=Outcome.EXPIRED, decided_at=restore.now):
        yield f"Requests for approval that have expired with the restore: {count}. Request these actions again."


def give_up_alerts(restore: Restore) -> Iterator[str]:
    """Programs may act on a message, so none is sent a second time by itself."""
    error = codec.encode(say("alert-open-in-backup"))
    unsent = AlertMessage.objects.filter(due_at__isnull=False)
    if count := unsent.update(due_at=None, held=False, error=error, failing_since=restore.now, sender_until=None):
        yield f"Alerts that may have been sent after the backup: {count}. You can send them again on the page Alerts."


def end_unconfirmed_silences(restore: Restore) -> Iterator[str]:
    """A silence that was ended early would hide failures again."""
    remaining = Silence.objects.filter(ends_at__gt=restore.now).values_list(*SILENCE)
    unconfirmed = [row[0] for row in remaining if row not in restore.previous.silences]
    if unconfirmed and restore.ends_unconfirmed:
        for silence in Silence.objects.filter(pk__in=unconfirmed):
            silences.end(silence, restore.now)
        yield f"Silences that may have been ended after the backup, and are ended: {len(unconfirmed)}."
