"""Sends a critical alert when the audit log was changed, or no longer reaches one of its receivers."""

import logging
from functools import partial

from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.alerts.services.announcements import Words, tell_everybody
from clusters.domain.audit.events import AuditEvent
from clusters.models import AuditEntry

log = logging.getLogger(__name__)


def report(entry: AuditEntry) -> None:
    """Store the alert for an entry about a broken seal, or about a receiver that was removed or changed."""
    if entry.event != AuditEvent.SETTING_CHANGED:
        _tell("audit.seal-broken", _seal_words)
    elif entry.details["change"] == "removed" or _has_new_address(entry):
        _tell("audit.receiver-changed", partial(_receiver_words, entry))


def _has_new_address(entry: AuditEntry) -> bool:
    changed = {
        text.partition(":")[0] for text in (*entry.details.get("before", ()), *entry.details.get("replaced", ()))
    }
    return not changed.isdisjoint({"host", "port", "path"})


def _tell(event: str, words: Words) -> None:
    try:
        with transaction.atomic():
            tell_everybody(event, words, reverse("audit-log"), timezone.now())
    except Exception:  # the entry must stay
        log.exception("the alert about the audit log could not be stored")


def _seal_words() -> tuple[str, str]:
    return _("The audit log is not intact"), _(
        "Entries were changed, removed or inserted in the database, or the key of the audit log is missing. Run "
        "manage.py checkaudit on the server, and compare the log with the copy of a receiver."
    )


def _receiver_words(entry: AuditEntry) -> tuple[str, str]:
    values = {"receiver": entry.subject, "name": entry.person or entry.details.get("system_user") or "?"}
    if entry.details["change"] == "removed":
        subject = _("The receiver %(receiver)s of the audit log was removed")
    else:
        subject = _("The receiver %(receiver)s of the audit log has another address")
    text = _("%(name)s has made this change. If it is unexpected, find out why: the old address gets no more entries.")
    return subject % values, text % values
