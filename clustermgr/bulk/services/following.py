"""Follows the operations of a bulk edit, and stores the outcome of each line until all have ended."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import cached_property

from clustermgr.bulk.domain.lines import Line
from clustermgr.bulk.domain.outcomes import (
    OPEN_STAGES,
    LineOutcome,
    OperationReport,
    Stage,
    outcome_of,
    outcome_of_start,
)
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services.edits import first_of_same, outcome_fields, outcomes_of
from clustermgr.bulk.services.sending import line_number
from clusters.domain import codec
from clusters.domain.commands import StartRole
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Status
from clusters.domain.requests.approvals import Outcome as Decision
from clusters.domain.times import pauses
from clusters.ledger import snapshots
from clusters.models import Approval, Operation
from clusters.operations import approvals
from vms.domain.shared_settings import PresentValues

TIME_TO_STORE = timedelta(minutes=10)
"""How long after an approval its operations may appear."""


class Follower:
    """Reads only the operations that have changed since its last step."""

    def __init__(self, part: BulkEdit, lines: Sequence[Line]) -> None:
        self._part = part
        self._lines = lines
        self._outcomes = outcomes_of(part)
        self._reports = defaultdict[int, dict[str, OperationReport]](dict)
        self._seq = -1

    def step(self, now: datetime) -> bool:
        """Store what has changed. Return whether all lines have ended."""
        part = self._part
        # In this order: a line that counts as sent has its operations, and the state is not older than these.
        part.refresh_from_db(fields=["sent", "stop_reason", "stopped_by", "approval"])
        without_operation = self._without_operation(now)
        self._read_operations()
        values = PresentValues(snapshots.current(part.cluster_id).state)
        unsent = (
            LineOutcome(Stage.STOPPED, codec.decode(part.stop_reason))
            if part.stop_reason
            else LineOutcome(Stage.WAITING)
        )
        outcomes = list(self._outcomes)
        for number, outcome in enumerate(outcomes):
            if outcome.stage not in OPEN_STAGES:
                continue
            if reports := self._reports.get(number):
                reported = outcome_of(self._lines[number], reports.values(), values, now)
                outcomes[number] = outcome_of_start(reported) if part.action == StartRole.name else reported
            else:
                outcomes[number] = without_operation if number < part.sent else unsent
        is_sent = bool(part.stop_reason) or part.sent == len(self._lines)
        has_ended = is_sent and not any(outcome.stage in OPEN_STAGES for outcome in outcomes)
        if has_ended or outcomes != self._outcomes:
            row = BulkEdit.objects.filter(pk=part.pk, idle_since=None)
            row.update(**outcome_fields(outcomes), idle_since=now if has_ended else None)
            self._outcomes = outcomes
        return has_ended

    @cached_property
    def _is_repetition(self) -> bool:
        """Only for a part that has its approval request."""
        return bool(first_of_same(self._part))

    def _read_operations(self) -> None:
        part = self._part
        changed = Operation.objects.filter(cluster=part.cluster_id, seq__gt=self._seq, batch=part.batch).order_by()
        for token, seq, status, message, ended_at in changed.values_list(
            "token", "seq", "status", "message", "ended_at"
        ):
            self._seq = max(self._seq, seq)
            if (number := line_number(part, token)) is not None:
                why = codec.decode(message) if message else NOTHING
                self._reports[number][token] = OperationReport(Status(status), why, ended_at)

    def _without_operation(self, now: datetime) -> LineOutcome:
        """Return the outcome of a line that counts as sent, and has no operation."""
        approval = Approval.objects.filter(pk=self._part.approval_id or 0).only("outcome", "decided_at").first()
        if approval is None:
            return LineOutcome(Stage.UNKNOWN, say("bulk-operation-missing"))
        if self._is_repetition:
            return LineOutcome(Stage.STOPPED, say("bulk-requested-before"))
        if approvals.waiting(now).filter(pk=approval.pk).exists():
            return LineOutcome(Stage.APPROVAL)
        approval.refresh_from_db(fields=["outcome", "decided_at"])
        if approval.outcome not in (Decision.APPROVED, Decision.SKIPPED):
            stop_reason = self._part.stop_reason
            return LineOutcome(Stage.STOPPED, codec.decode(stop_reason) if stop_reason else say("bulk-not-approved"))
        is_late = pauses.is_over(TIME_TO_STORE, approval.decided_at or now, now)
        return LineOutcome(Stage.UNKNOWN, say("bulk-operation-missing")) if is_late else LineOutcome(Stage.WAITING)


def end_after_restore(part: BulkEdit, now: datetime) -> None:
    """End an edit that was open in a backup: it may have been carried out or stopped since."""
    unknown = LineOutcome(Stage.UNKNOWN, say("bulk-restored"))
    outcomes = [unknown if outcome.stage in OPEN_STAGES else outcome for outcome in outcomes_of(part)]
    BulkEdit.objects.filter(pk=part.pk).update(**outcome_fields(outcomes), idle_since=now)
