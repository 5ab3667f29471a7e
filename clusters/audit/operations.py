"""Records operations: who requested them, and how they ended."""

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from django.db.models.signals import post_save

from clusters.audit import entries
from clusters.domain import codec
from clusters.domain.actions.origins import action_of
from clusters.domain.actions.registry import spec_of
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import Command
from clusters.domain.state import State
from clusters.extending import on
from clusters.ledger.endings import operation_ended
from clusters.models import Operation
from clusters.models.run import StoredRun

SECRET = re.compile("password|secret")
WITHOUT_COMMAND = {"open-screen": AuditEvent.SCREEN_SHOWN, "validate-cluster": None}  # None: its run is recorded


def _operation_saved(instance: Operation, created: bool, raw: bool, **also: Any) -> None:
    event = WITHOUT_COMMAND.get(instance.action, AuditEvent.OPERATION_REQUESTED)
    if created and not raw and event:
        details = {"action": instance.action, "operation": instance.key, "reason": instance.reason}
        settings = (instance.setting_lines or {}).get("en")
        said = {"values": _values(instance.command), "settings": settings, "chosen": _chosen(instance.command)}
        record_as_requester(event, instance, instance.subject_name, {**details, **said})


def _operation_ended(operation: Operation, **also: Any) -> None:
    details = {"action": operation.action, "operation": operation.key, "result": str(operation.status)}
    cause = operation.message.get("code", "") if isinstance(operation.message, dict) else ""
    outcome = {"cause": cause, "offline_action": operation.offline_action}
    record_as_requester(AuditEvent.OPERATION_ENDED, operation, operation.subject_name, {**details, **outcome})


def record_as_requester(
    event: AuditEvent, row: Operation | StoredRun, subject: str, details: Mapping[str, object]
) -> None:
    """Store an entry in the name of the account that requested the operation or run. Empty details are left out."""
    stated = {name: value for name, value in details.items() if value}
    entries.store(entries.compose(event, row.requested_by_name, row.token_name, subject, row.cluster.slug, stated))


def _chosen(stored: codec.Json) -> str:
    """Return the name of the action, if actions as different as a start and a forced start share the command."""
    with suppress(codec.Unreadable):
        command = codec.decode(stored) if stored else None
        if isinstance(command, Command) and spec_of(command).chooses_action and (action := action_of(command, State())):
            return action.name
    return ""


def _values(command: object) -> list[str]:
    """Return the fields of a stored command that have a value, without passwords."""
    fields = command.items() if isinstance(command, dict) else ()
    return [
        f"{name}: {value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)}"
        for name, value in fields
        if name != "$" and value not in (None, "", []) and not SECRET.search(name)
    ]


RECEIVERS = (on(post_save, _operation_saved, sender=Operation), on(operation_ended, _operation_ended))
