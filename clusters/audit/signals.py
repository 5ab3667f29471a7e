"""Connects the audit log to what Django reports: sign-ins, and changes in its administration."""

from typing import Any

from django.contrib.admin.models import ADDITION, CHANGE, LogEntry
from django.contrib.auth.signals import user_logged_in, user_logged_out, user_login_failed
from django.db.models.signals import post_save
from django.http import HttpRequest
from django.utils import translation

from clusters.audit import changes, operations, origin, refusals
from clusters.audit.changes import RECORDED
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.extending import on


def _signed_in(request: HttpRequest, user: origin.Person, **also: Any) -> None:
    if pending := origin.current().refusals:  # a backend that was asked earlier did not know the person
        pending[:] = [entry for entry in pending if entry.details.get("reason") != refusals.NOT_ACCEPTED]
    browser = request.META.get("HTTP_USER_AGENT", "")[:300]
    method = request.session.get("way", "password")
    factor = request.session.get("factor", "")
    further = {"second_factor": factor} if factor not in ("", method) else {}
    record(AuditEvent.SIGNED_IN, user, "", None, method=method, browser=browser, **further)


def _signed_out(user: origin.Person, **also: Any) -> None:
    if user is not None:
        record(AuditEvent.SIGNED_OUT, user)


def _sign_in_failed(credentials: dict[str, Any], **also: Any) -> None:
    refusals.record_refused_sign_in(str(credentials.get("username", "")))


def _changed_in_administration(instance: LogEntry, created: bool, raw: bool, **also: Any) -> None:
    """Record the change, unless the table is in `RECORDED`: then it has an entry with the values."""
    model = instance.content_type.model_class() if created and not raw and instance.content_type else None
    if model is None or model._meta.label in RECORDED:
        return
    change = {ADDITION: "added", CHANGE: "changed"}.get(instance.action_flag, "removed")
    with translation.override("en"):
        text = instance.get_change_message()
    event = AuditEvent.ADMINISTRATION_CHANGED
    name = model._meta.model_name
    record(event, instance.user, instance.object_repr, object=name, change=change, text=text)


RECEIVERS = (
    on(user_logged_in, _signed_in),
    on(user_logged_out, _signed_out),
    on(user_login_failed, _sign_in_failed),
    on(post_save, _changed_in_administration, sender=LogEntry),
    *changes.receivers(),
    *operations.RECEIVERS,
)
"""For all signals that lead to entries."""
