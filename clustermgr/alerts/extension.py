"""What the app for alerts adds to the core."""

from collections.abc import Callable
from datetime import datetime

from django.db.models.signals import post_save

from clustermgr.alerts import admin, words
from clustermgr.alerts.presenters import handover, search
from clustermgr.alerts.presenters.planned_work import planned_silences
from clustermgr.alerts.services import rules
from clusters.access.signin import ALARMS
from clusters.domain.audit.events import AuditEvent
from clusters.extending import Extension, on
from clusters.incidents.thresholds import THRESHOLD_READERS
from clusters.models import AuditEntry
from clusters.presenters.lists.planned_work import PLANNERS
from clusters.presenters.pages.handover import FURTHER_SECTIONS
from clusters.presenters.search.places import CONSOLE_PAGES
from clusters.presenters.words.sentences import register_sentences
lazy from clustermgr.alerts.services import announcements, audit_alarms


def _report_entry(instance: AuditEntry, created: bool, raw: bool, **also: object) -> None:
    is_broken = instance.event in (AuditEvent.SEAL_BROKEN, AuditEvent.CHAIN_BROKEN)
    is_receiver = instance.event == AuditEvent.SETTING_CHANGED and instance.details.get("object") == "audit receiver"
    if created and not raw and (is_broken or is_receiver):
        audit_alarms.report(instance)


def _report_sign_in(event: str, words: Callable[[], tuple[str, str]], path: str, now: datetime) -> None:
    announcements.tell_everybody(event, words, path, now)


EXTENSION = Extension(
    rules=(THRESHOLD_READERS.register(rules.changed_thresholds), ALARMS.register(_report_sign_in)),
    texts=(*register_sentences(words.SENTENCES), *admin.TEXTS),
    pages=(
        PLANNERS.register(planned_silences),
        FURTHER_SECTIONS.register(handover.silences_section),
        CONSOLE_PAGES.register(*search.PAGES, at=3),  # after Handover
    ),
    signals=(on(post_save, _report_entry, sender=AuditEntry),),
    api=("clustermgr.alerts.api",),
    workers=("clustermgr.alerts.worker.alerts.AlertWorker", "clustermgr.alerts.worker.token_reminders.TokenWorker"),
)
