"""Records who has seen the picture of a screen."""

from datetime import timedelta

from django.contrib.auth.models import User
from django.utils import timezone

from clusters.audit import entries
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.models import AuditEntry, Cluster
from vms.domain.items import VirtualMachine

RECORDED_EVERY = timedelta(hours=1)


def record_picture(cluster: Cluster, machine: VirtualMachine, user: User) -> None:
    """Store an entry in the audit log, unless it has a recent one for this person and machine."""
    now = timezone.now()
    event = AuditEvent.SCREEN_PICTURE_SHOWN
    own = AuditEntry.objects.filter(event=event, person=entries.name_of(user), cluster=cluster.slug)
    if not own.filter(at__range=(now - RECORDED_EVERY, now), details__role=machine.id).exists():
        record(event, user, machine.name, cluster, role=machine.id)
