"""What the app for alerts adds to the core."""

from django.db.models.signals import post_save

from clustermgr.alerts import admin, words
from clusters.domain.audit.events import AuditEvent
from clusters.extending import Extension, on
from clusters.models import AuditEntry
from clusters.presenters.words.sentences import catalogue_plus


def _report_entry(instance: AuditEntry, created: bool, raw: bool, **also: object) -> None:
    is_broken = instance.event in (AuditEvent.SEAL_BROKEN, AuditEvent.CHAIN_BROKEN)
    is_receiver = instance.event == AuditEvent.SETTING_CHANGED and instance.details.get("object") == "audit receiver"
    if created and not raw and (is_broken or is_receiver):
        from clustermgr.alerts.services import audit_alarms  # late, because the modules that send are slow to load

        audit_alarms.report(instance)


EXTENSION = Extension(
    texts=(*catalogue_plus(words.SENTENCES), *admin.TEXTS),
    signals=(on(post_save, _report_entry, sender=AuditEntry),),
    api=("clustermgr.alerts.api",),
    workers=("clustermgr.alerts.worker.alerts.AlertWorker", "clustermgr.alerts.worker.token_reminders.TokenWorker"),
)
