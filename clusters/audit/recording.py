"""Stores entries of the audit log, in the transaction of their event."""

from django.contrib.auth.models import AbstractBaseUser, AnonymousUser
from django.utils import timezone

from clusters.domain.audit_events import AuditEvent
from clusters.models import AuditEntry, Cluster

Detail = str | int | bool | list[str] | None


def record(
    event: AuditEvent,
    by: AbstractBaseUser | AnonymousUser | None,
    subject: str = "",
    cluster: Cluster | None = None,
    **details: Detail,
) -> None:
    """Store that the user did this. Without a user, the console did it. Never pass secrets."""
    AuditEntry.objects.create(
        at=timezone.now(),
        event=event,
        person=by.get_username() if by else "",
        cluster=cluster.slug if cluster else "",
        subject=subject[:255],
        details=details,
    )
