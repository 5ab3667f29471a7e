"""An operation as the API shows it."""

from collections.abc import Iterable
from datetime import datetime
from typing import Annotated, cast

from pydantic import Field

from clusters.api.acting.impact_values import StoredImpact, stored_impact_text
from clusters.api.schemas import Output
from clusters.domain import codec
from clusters.domain.actions.origins import action_of
from clusters.domain.commands import Command, CopyOfRole, target_in
from clusters.domain.messages import NOTHING, Message
from clusters.domain.operations import OPEN, Status, UsedOfflineAction
from clusters.domain.state import State
from clusters.domain.values.impact import stored_impact
from clusters.models import Operation
from clusters.presenters.operations.description import describe
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import Names, names_of, subject_name
from clusters.presenters.words.sentences import original_message, sentence


class OperationValue(Output):
    """A request for one object, with its progress and result."""

    id: str
    cluster: str
    action: Annotated[
        str, Field(description="The name of the action; the same as `command` if no single action does this.")
    ]
    command: Annotated[
        str, Field(description="What the console sends to the cluster. Several actions can share a command.")
    ]
    title: str
    kind: Annotated[str, Field(description="The kind of the object. For a virtual machine, it is `role`.")]
    object: Annotated[str, Field(description="The id of the object.")]
    name: Annotated[
        str,
        Field(description="The name of the object at the time of the request; a text for people if it has none."),
    ]
    target: Annotated[str | None, Field(description="The id of the node or volume that was chosen for a move.")]
    target_name: str | None
    status: Annotated[Status, Field(description="`lost` and `unknown`: the cluster may have carried it out, or not.")]
    ended: bool
    progress: Annotated[int | None, Field(description="In percent.")]
    code: Annotated[str | None, Field(description="Of the message: why it failed, or what it waits for.")]
    params: dict[str, str]
    detail: str
    remedy: Annotated[str, Field(description="What to do, if `detail` does not say it already.")]
    original_message: Annotated[str | None, Field(description="What the cluster said in its own words.")]
    reason: str
    owner: Annotated[str, Field(description="The account that requested it.")]
    token: Annotated[str | None, Field(description="The name of the token, if it was requested through the API.")]
    batch: Annotated[str | None, Field(description="The same for the operations of one request.")]
    can_cancel: bool
    cancel_requested: bool
    requested_at: datetime
    ended_at: datetime | None
    clone_name: Annotated[str | None, Field(description="The name of the machine that a clone operation creates.")]
    settings: Annotated[list[str], Field(description="What was requested, with the old and new values, for people.")]
    offline_action: Annotated[
        UsedOfflineAction | None,
        Field(description="How a machine was taken offline, also for a move. `none`: it was not running."),
    ]
    impact: StoredImpact


def command_in(stored: codec.Json) -> Command | None:
    """Return the stored command. None if there is none, as for a download of logs, or if it is of another version."""
    try:
        command = codec.decode(stored) if stored else None
    except codec.Unreadable:
        return None
    return command if isinstance(command, Command) else None


def action_name(operation: Operation, state: State) -> str:
    """Return the name under which the operation can be requested."""
    command = command_in(operation.command)
    action = action_of(command, state) if command else None
    return action.name if action else operation.action


def operation_json(operation: Operation, state: State) -> OperationValue:
    """Describe one operation."""
    return _fields(operation, state, names_of(state))


def operations_json(operations: Iterable[Operation], state: State) -> list[OperationValue]:
    """Do the same for many operations of one cluster."""
    names = names_of(state)
    return [_fields(operation, state, names) for operation in operations]


def _fields(operation: Operation, state: State, names: Names) -> OperationValue:
    is_open = operation.status in OPEN
    message = _message(operation)
    target = target_in(command) if (command := command_in(operation.command)) else ""
    return {
        "id": operation.key,
        "cluster": operation.cluster.slug,
        "action": action_name(operation, state),
        "command": operation.action,
        "title": operation_label(operation.action, operation.command),
        "kind": operation.subject_kind,
        "object": operation.subject,
        "name": subject_name(operation, names),
        "target": target or None,
        "target_name": names.get(target),
        "status": cast(Status, operation.status),
        "ended": not is_open,
        "progress": operation.progress,
        "code": message.code or None,
        "params": dict(message.params),
        "detail": sentence(message, names),
        "remedy": "",
        "original_message": original_message(message) or None,
        "reason": operation.reason,
        "owner": operation.requested_by_name,
        "token": operation.token_name or None,
        "batch": operation.batch or None,
        "can_cancel": is_open and operation.cancellable and not operation.cancel_requested,
        "cancel_requested": operation.cancel_requested,
        "requested_at": operation.requested_at,
        "ended_at": operation.ended_at,
        "clone_name": command.copy.id if isinstance(command, CopyOfRole) else None,
        "settings": list(describe(operation, state, names).lines),
        "offline_action": UsedOfflineAction(operation.offline_action) if operation.offline_action else None,
        "impact": stored_impact_text(stored_impact(operation.impact)),
    }


def _message(operation: Operation) -> Message:
    try:
        return codec.decode(operation.message) if operation.message else NOTHING
    except codec.Unreadable:
        return NOTHING
