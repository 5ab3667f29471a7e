"""A restart is one operation, for which the cluster gets two commands: a stop, and then a start with another key.

Backends know nothing of restarts. The end of the stop is stored before the start is sent, so no stop follows a start.
"""

from collections.abc import Container
from dataclasses import replace
from datetime import datetime

from clusters.domain.commands import Command, RestartOfRole, StartRole
from clusters.domain.messages import NOTHING, say, to_parameter
from clusters.domain.operations import OPEN, Effect, Operation, Status, Submit, Task, advance
from clusters.domain.state import State
from clusters.domain.values.impact import Impact, combined, of_interruptions

OF_START = "-restart"
"""The ending of the key with which the start is sent."""
STARTED_BY_CLUSTER = frozenset({"guest-keeps-running", "guest-shutdown-not-awaited"})
"""Endings of a stop on Pacemaker, which say themselves that the cluster starts a guest that shuts down later."""

Step = tuple[Operation, tuple[Effect, ...]]


def sent_key(key: str, has_stopped: bool) -> str:
    """Return the key of the command that an operation is waiting for."""
    return key + OF_START if has_stopped else key


def operation_key(sent: str) -> str:
    return sent.removesuffix(OF_START)


def sent_command(command: Command, key: str) -> Command:
    """Return what the cluster gets under this key for the command of an operation."""
    if not isinstance(command, RestartOfRole):
        return command
    return StartRole(command.role) if key.endswith(OF_START) else command.stop


def sent_impact(command: Command, key: str, confirmed: Impact | None) -> Impact | None:
    """Return what the cluster may do for that. For all it knows, the roles stay off after the stop."""
    if confirmed is None or not isinstance(command, RestartOfRole):
        return confirmed
    if key.endswith(OF_START):
        return None
    return combined(confirmed, of_interruptions(replace(one, is_lost=True) for one in confirmed.interruptions()))


def as_sent(operation: Operation) -> Operation:
    """Return the operation as its backend knows it. A stopped role is started however long the console was away."""
    if not isinstance(operation.command, RestartOfRole):
        return operation
    key = sent_key(operation.key, operation.has_stopped)
    is_overdue = operation.is_overdue and not operation.has_stopped
    return replace(operation, key=key, command=sent_command(operation.command, key), is_overdue=is_overdue)


def advance_restart(operation: Operation, task: Task | None, now: datetime, ours: Container[str], state: State) -> Step:
    """Do what `advance` does for other operations. `task` is that of the sent command."""
    sent = as_sent(operation)
    if task is None and operation.status is not Status.QUEUED and sent.key not in ours:
        return _after_interruption(operation, now, state)
    after, effects = advance(sent, task, now, ours)
    after = replace(after, key=operation.key, command=operation.command, is_overdue=operation.is_overdue)
    if operation.status is Status.QUEUED and after.status not in OPEN:
        return after, effects
    if operation.has_stopped:
        return _with_result_of_start(after), effects
    if after.status in OPEN:
        return replace(after, cancellable=True), effects  # the start can always be left out
    if after.message.code in STARTED_BY_CLUSTER:
        return after, ()
    if after.status is not Status.SUCCEEDED:
        return replace(after, message=say("restart-ends-with-stop", why=to_parameter([after.message]))), ()
    if operation.cancel_requested:
        return replace(after, status=Status.CANCELLED, message=say("restart-cancelled-while-off")), ()
    return _send(replace(operation, has_stopped=True, progress=None, message=NOTHING), now)


def _with_result_of_start(operation: Operation) -> Operation:
    if operation.status in OPEN or operation.status is Status.SUCCEEDED:
        return operation
    return replace(operation, message=say("restart-only-stopped", why=to_parameter([operation.message])))


def _after_interruption(operation: Operation, now: datetime, state: State) -> Step:
    """The cluster does not know the command: it may not have arrived, or its backend has been restarted."""
    command = operation.command
    assert isinstance(command, RestartOfRole)
    if operation.cancel_requested:
        return replace(operation, status=Status.UNKNOWN, message=say("outcome-unknown")), ()
    if operation.has_stopped:
        return _send(operation, now)
    may_repeat = command.may_repeat_stop(state, operation.submitted_at or now, is_overdue=operation.is_overdue)
    if may_repeat:
        return _send(operation, now)
    if may_repeat is None:  # the next observation may tell
        return operation, ()
    return replace(operation, status=Status.UNKNOWN, message=say("restart-not-repeated")), ()


def _send(operation: Operation, now: datetime) -> Step:
    sent = as_sent(operation)
    running = replace(operation, status=Status.RUNNING, deadline=now + sent.command.time_limit)
    return running, (Submit(sent.key, sent.command),)
