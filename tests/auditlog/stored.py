"""Writes and reads entries for tests."""

from contextlib import contextmanager

from django.utils import timezone

from clustermgr.auditlog.services import sealing
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.models import AuditEntry


def write(count, sealed_at=None):
    """Store and seal this many entries."""
    for place in range(count):
        record(AuditEvent.SETTING_CHANGED, None, f"setting {place} é", after=["on"], place=place)
    sealing.seal_all(sealed_at or timezone.now())


@contextmanager
def new_entries(event=None):
    """Return a list that has the entries of the block after its end."""
    found, last = [], AuditEntry.objects.order_by("pk").last()
    yield found
    rows = AuditEntry.objects.filter(pk__gt=last.pk if last else 0).order_by("pk")
    found += rows.filter(event=event) if event else rows
