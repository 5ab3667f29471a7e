"""The states of an operation, and how it gets from one to the next.

The controller stores what `advance` returns before it carries out the effects, so that it can be killed at any moment.
docs/developers/architecture.md explains the replay rules.
"""

from collections.abc import Container
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import Any, Literal

from clusters.domain.commands import Command, CopyOfRole, PauseNode, Replay
from clusters.domain.commands.latest_start import late_start_refusal
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.delays import MAX_DELAY_MINUTES
from clusters.domain.values.impact import Impact


class Status(StrEnum):
    QUEUED = "queued"  # stored, not yet handed to the cluster
    WAITING = "waiting"  # accepted by the cluster, but not started; the message says what it waits for
    RUNNING = "running"
    CANCELLING = "cancelling"
    SUCCEEDED = "succeeded"
    FAILED = "failed"
    CANCELLED = "cancelled"
    LOST = "lost"  # the cluster reported no result before the deadline
    UNKNOWN = "unknown"  # the result cannot be determined, and the command must not be sent twice
    REFUSED = "refused"  # not accepted: the cluster never received it


OPEN = frozenset({Status.QUEUED, Status.WAITING, Status.RUNNING, Status.CANCELLING})

ENDS = frozenset({Status.SUCCEEDED, Status.FAILED, Status.CANCELLED, Status.LOST, Status.UNKNOWN})
"""The results of operations that the console has accepted."""

NEXT: dict[Status, frozenset[Status]] = {
    Status.QUEUED: frozenset({Status.RUNNING, Status.CANCELLED, Status.FAILED}),
    # Never back to queued: the cluster may have received the command.
    Status.WAITING: ENDS | OPEN - {Status.QUEUED},
    Status.RUNNING: ENDS | OPEN - {Status.QUEUED},
    # Any end: if the cancellation comes too late, the operation succeeds or fails (D04).
    Status.CANCELLING: ENDS | {Status.CANCELLING},
    Status.SUCCEEDED: frozenset(),
    Status.FAILED: frozenset(),
    Status.CANCELLED: frozenset(),
    Status.LOST: frozenset(),
    Status.UNKNOWN: frozenset(),
    Status.REFUSED: frozenset(),
}
"""The allowed next states."""


class UsedOfflineAction(StrEnum):
    """How an operation takes its virtual machine offline. The values are stored."""

    SAVE = "save"
    SHUT_DOWN = "shut-down"
    SHUT_DOWN_FORCED = "shut-down-forced"
    TURN_OFF = "turn-off"  # also of a guest that cannot be asked to shut down
    NONE = "none"  # the machine was not running
    UNKNOWN = "unknown"


class Phase(StrEnum):
    """Progress of a command, as the cluster reports it."""

    WAITING = "waiting"
    RUNNING = "running"
    SUCCEEDED = "succeeded"
    FAILED = "failed"
    CANCELLED = "cancelled"
    UNKNOWN = "unknown"  # it was sent, and its result cannot be determined


@dataclass(frozen=True, slots=True)
class Task:
    """What a backend reports of a command. `progress` is from 0 to 1, or None if unknown. `against_cancelling` is the
    reason why it cannot be cancelled now, or NOTHING."""

    phase: Phase
    progress: float | None = None
    message: Message = NOTHING
    against_cancelling: Message = NOTHING


RUNNING = Task(Phase.RUNNING)
SUCCEEDED = Task(Phase.SUCCEEDED, progress=1.0)


@dataclass(frozen=True, slots=True)
class Operation:
    """A stored command with its progress."""

    key: str
    command: Command
    status: Status = Status.QUEUED
    progress: int | None = None  # percent
    message: Message = NOTHING
    cancel_requested: bool = False
    deadline: datetime | None = None  # cluster time
    submitted_at: datetime | None = None  # cluster time
    cancel_sent_at: datetime | None = None  # cluster time
    cancellable: bool = True
    batch: str = ""  # the same for operations of one request
    is_overdue: bool = False  # it has waited through a long interruption, so its command is not sent any more
    has_stopped: bool = False  # of a restart: it has come to its start
    offline_action: UsedOfflineAction | Literal[""] = ""

    @property
    def queue(self) -> str:
        """Return a key that is the same for operations that run one after the other, or "".

        These are the drains of one request, its changes of the same object, and all copies of roles.
        """
        if isinstance(self.command, CopyOfRole):
            return "copies"
        if not self.batch or self.is_drain:
            return self.batch if self.is_drain else ""
        return f"{self.batch}/{self.command.subject}"

    @property
    def is_drain(self) -> bool:
        return isinstance(self.command, PauseNode) and self.command.drain


@dataclass(frozen=True, slots=True)
class Submit:
    """Tells the controller to send the command to the backend."""

    key: str
    command: Command
    confirmed: Impact | None = None


@dataclass(frozen=True, slots=True)
class Cancel:
    """Tells the controller to cancel the command in the backend."""

    key: str


Effect = Submit | Cancel

ENDINGS = {
    Phase.SUCCEEDED: Status.SUCCEEDED,
    Phase.FAILED: Status.FAILED,
    Phase.CANCELLED: Status.CANCELLED,
    Phase.UNKNOWN: Status.UNKNOWN,
}


def advance(
    operation: Operation, task: Task | None, now: datetime, ours: Container[str] = ()
) -> tuple[Operation, tuple[Effect, ...]]:
    """Return the operation's next state, and the effects to carry out after it is stored.

    `task` is what the cluster reports. `ours` are the keys that this controller has submitted. `now` is cluster time.
    """
    if operation.status not in OPEN:
        return operation, ()
    if operation.status is Status.QUEUED:
        return _start(operation, now)
    if task is not None and task.phase in ENDINGS:
        progress = 100 if task.phase is Phase.SUCCEEDED else operation.progress
        return _move(operation, ENDINGS[task.phase], message=task.message, progress=progress), ()
    # Checked after the result: a command that ended in time may be reported late.
    if operation.deadline is not None and now >= operation.deadline:
        return _move(operation, Status.LOST, message=say("deadline-passed")), ()
    if task is None:
        return _missing(operation, ours)
    return _follow(operation, task, now)


def advance_unreachable(operation: Operation, given_up: bool) -> Operation:
    """Return the operation's next state while the cluster does not respond. With `given_up`, the operation ends."""
    if operation.status is Status.QUEUED:
        if operation.cancel_requested:
            return _move(operation, Status.CANCELLED, message=say("cancelled-before-start"))
        return _move(operation, Status.FAILED, message=say("not-read-yet")) if given_up else operation
    return _move(operation, Status.LOST, message=say("deadline-passed")) if given_up else operation


def _start(operation: Operation, now: datetime) -> tuple[Operation, tuple[Effect, ...]]:
    if operation.cancel_requested:
        return _move(operation, Status.CANCELLED, message=say("cancelled-before-start")), ()
    if operation.is_overdue:
        return _move(operation, Status.FAILED, message=say("overdue-not-sent", minutes=MAX_DELAY_MINUTES)), ()
    if too_late := late_start_refusal(operation.command, now):
        return _move(operation, Status.FAILED, message=too_late), ()
    # Running before the command is sent: if this process is killed now, the next controller applies the replay rule.
    started = _move(operation, Status.RUNNING, submitted_at=now, message=NOTHING)
    return started, (Submit(operation.key, operation.command),)


def _missing(operation: Operation, ours: Container[str]) -> tuple[Operation, tuple[Effect, ...]]:
    """Continue an operation that the cluster does not know."""
    # This process has just submitted it. The next observation will contain it.
    if operation.key in ours:
        return operation, ()
    # The cluster may have carried it out, or never received it. Sending it twice is too dangerous.
    if operation.command.replay is Replay.ONCE:
        return _move(operation, Status.UNKNOWN, message=say("outcome-unknown")), ()
    if operation.is_overdue:
        return _move(operation, Status.UNKNOWN, message=say("overdue-not-sent-again", minutes=MAX_DELAY_MINUTES)), ()
    # Backends start nothing twice for the same key.
    return operation, (Submit(operation.key, operation.command),)


def _follow(operation: Operation, task: Task, now: datetime) -> tuple[Operation, tuple[Effect, ...]]:
    # Keep the last known progress, so that the progress bar does not jump back.
    percent = operation.progress if task.progress is None else int(task.progress * 100)
    if operation.status is Status.CANCELLING:
        return replace(operation, progress=percent, message=task.message), ()
    if operation.cancel_requested and not task.against_cancelling:
        cancelling = _move(operation, Status.CANCELLING, progress=percent, cancel_sent_at=now)
        return cancelling, (Cancel(operation.key),)
    status = Status.WAITING if task.phase is Phase.WAITING else Status.RUNNING
    # If cancelling became impossible after the request, say why the operation continues.
    message = task.against_cancelling if operation.cancel_requested else task.message
    return _move(operation, status, progress=percent, message=message, cancellable=not task.against_cancelling), ()


def _move(operation: Operation, status: Status, **values: Any) -> Operation:
    if status is not operation.status and status not in NEXT[operation.status]:
        raise ValueError(f"operation {operation.key}: {operation.status} cannot become {status}")
    return replace(operation, status=status, **values)
