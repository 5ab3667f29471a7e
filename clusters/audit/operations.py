"""Records operations and runs: who requested them, and how they ended."""

import json
import re
from collections.abc import Mapping
from typing import Any

from django.db.models.signals import post_save

from clustermgr.maintenance.models import PatchingRun, StoredRun, ValidationRun
from clustermgr.maintenance.services import audit_details
from clusters.audit import entries
from clusters.domain.audit.events import AuditEvent
from clusters.ledger.endings import operation_ended
from clusters.models import Operation

SECRET = re.compile("password|secret")
WITHOUT_COMMAND = {"open-screen": AuditEvent.SCREEN_SHOWN, "validate-cluster": None}  # None: its run is recorded


def connect() -> None:
    """Receive the signals of operations and runs."""
    post_save.connect(_operation_saved, sender=Operation)
    operation_ended.connect(_operation_ended)
    for model in (PatchingRun, ValidationRun):
        post_save.connect(_run_saved, sender=model)


def _operation_saved(instance: Operation, created: bool, raw: bool, **also: Any) -> None:
    event = WITHOUT_COMMAND.get(instance.action, AuditEvent.OPERATION_REQUESTED)
    if created and not raw and event:
        details = {"action": instance.action, "operation": instance.key, "reason": instance.reason}
        _store(event, instance, instance.subject_name, {**details, "values": _values(instance.command)})


def _operation_ended(operation: Operation, **also: Any) -> None:
    details = {"action": operation.action, "operation": operation.key, "result": str(operation.status)}
    cause = operation.message.get("code", "") if isinstance(operation.message, dict) else ""
    _store(AuditEvent.OPERATION_ENDED, operation, operation.subject_name, {**details, "cause": cause})


def _run_saved(instance: StoredRun, created: bool, raw: bool, **also: Any) -> None:
    if raw or not (created or instance.ended_at):
        return
    subject = f"{'patching' if isinstance(instance, PatchingRun) else 'validation'} {instance.pk}"
    event, reason = (AuditEvent.RUN_STARTED, instance.reason) if created else (AuditEvent.RUN_ENDED, "")
    _store(event, instance, subject, {"reason": reason, **audit_details.of_run(instance, is_new=created)})


def _store(event: AuditEvent, row: Operation | StoredRun, subject: str, details: Mapping[str, object]) -> None:
    stated = {name: value for name, value in details.items() if value}
    entries.store(entries.compose(event, row.requested_by_name, row.token_name, subject, row.cluster.slug, stated))


def _values(command: object) -> list[str]:
    """Return the fields of a stored command that have a value, without passwords."""
    fields = command.items() if isinstance(command, dict) else ()
    return [
        f"{name}: {value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)}"
        for name, value in fields
        if name != "$" and value not in (None, "", []) and not SECRET.search(name)
    ]
