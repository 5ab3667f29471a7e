"""The result of a bulk edit for one role. It is done only when the cluster reports the new values."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, NamedTuple

from clustermgr.bulk.domain.lines import Line, message_json, read_message
from clusters.domain.commands import StartRole
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import OPEN, Status
from clusters.domain.times import pauses
from clusters.domain.values.impact import MORE_THAN_CONFIRMED
from vms.domain.shared_settings import PresentValues, is_reached

TIME_TO_REPORT = timedelta(minutes=5)
"""How long after its operation a value may appear. Some backends read the settings of machines separately."""
LEFT_OUT_CODES = frozenset({"bulk-changed-meanwhile", "role-was-replaced", MORE_THAN_CONFIRMED})


class Stage(StrEnum):
    """The progress of a line. The values are stored."""

    WAITING = "waiting"
    APPROVAL = "approval"
    WORKING = "working"
    DONE = "done"
    NEXT_START = "next-start"
    FAILED = "failed"
    PARTLY = "partly"
    UNKNOWN = "unknown"
    STOPPED = "stopped"
    LEFT_OUT = "left-out"
    REFUSED = "refused"  # in the preview
    UNCHANGED = "unchanged"


OPEN_STAGES = frozenset({Stage.WAITING, Stage.APPROVAL, Stage.WORKING})
SUCCESSES = frozenset({Stage.DONE, Stage.NEXT_START})
NEVER_SENT = frozenset({Stage.REFUSED, Stage.UNCHANGED})
MAY_HAVE_CHANGED = SUCCESSES | {Stage.PARTLY, Stage.UNKNOWN, Stage.FAILED}
"""A failed operation may have changed some settings that the cluster reported later."""


class LineOutcome(NamedTuple):
    """How far a line has come, and why it went no further."""

    stage: Stage
    why: Message = NOTHING


@dataclass(frozen=True, slots=True)
class OperationReport:
    """The state of one operation."""

    status: Status
    message: Message
    ended_at: datetime | None


def first_outcome(line: Line) -> LineOutcome:
    if line.refusal:
        return LineOutcome(Stage.REFUSED, line.refusal)
    return LineOutcome(Stage.UNCHANGED if line.is_unchanged else Stage.WAITING)


def outcome_of(line: Line, reports: Collection[OperationReport], values: PresentValues, now: datetime) -> LineOutcome:
    """Return the outcome of a line that has operations."""
    statuses = {report.status for report in reports}
    if statuses & OPEN:
        return LineOutcome(Stage.WAITING if statuses <= {Status.QUEUED, Status.WAITING} else Stage.WORKING)
    why = next((report.message for report in reports if report.status is not Status.SUCCEEDED), NOTHING)
    if statuses == {Status.REFUSED} or all(report.message.code == MORE_THAN_CONFIRMED for report in reports):
        return LineOutcome(Stage.LEFT_OUT if why.code in LEFT_OUT_CODES else Stage.FAILED, why)
    reached = [is_reached(name, values.of(name, line.role), after) for name, _before, after in line.changes]
    if statuses == {Status.SUCCEEDED}:
        if all(reached):
            return LineOutcome(Stage.NEXT_START if _waits_for_next_start(line, values) else Stage.DONE)
        is_late = all(pauses.is_over(TIME_TO_REPORT, report.ended_at or now, now) for report in reports)
        return LineOutcome(Stage.UNKNOWN, say("bulk-not-reported")) if is_late else LineOutcome(Stage.WORKING)
    if statuses & {Status.UNKNOWN, Status.LOST}:
        return LineOutcome(Stage.UNKNOWN, why)
    if Status.SUCCEEDED in statuses or any(reached):
        return LineOutcome(Stage.PARTLY, why)
    return LineOutcome(Stage.STOPPED if statuses == {Status.CANCELLED} else Stage.FAILED, why)


def outcome_of_start(outcome: LineOutcome) -> LineOutcome:
    """Return the outcome of a start. A role that something else has started counts as unchanged."""
    why = outcome.why
    is_requested = why.code == "operation-in-progress" and ("action", StartRole.name) in why.params
    if is_requested or why.code == "already-running":
        return LineOutcome(Stage.UNCHANGED, say("bulk-already-started"))
    return outcome


def _waits_for_next_start(line: Line, values: PresentValues) -> bool:
    machine = values.machine(line.role)
    return machine is not None and not dict(machine.pending).keys().isdisjoint(name for name, *_ in line.changes)


def retryable_stages(has_settings: bool) -> frozenset[Stage]:
    """Return the stages that *Try again* takes."""
    unsuccessful = frozenset({Stage.FAILED, Stage.PARTLY, Stage.STOPPED})
    if has_settings:  # setting a value twice is harmless, but one that was left out needs a new decision
        return unsuccessful | {Stage.UNKNOWN}
    return unsuccessful | {Stage.LEFT_OUT}  # a move or a shutdown with an unknown result may have happened


def outcome_json(outcome: LineOutcome) -> list[Any]:
    return [outcome.stage.value, *message_json(outcome.why)]


def read_outcome(stored: list[Any]) -> LineOutcome:
    return LineOutcome(Stage(stored[0]), read_message(stored[1:]))
