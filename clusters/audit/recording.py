"""Stores entries of the audit log, in the transaction of their event."""

from clusters.audit import entries, origin, refusals
from clusters.domain.audit.entry import Detail
from clusters.domain.audit_events import REFUSALS, AuditEvent
from clusters.models import Cluster

__all__ = ("Detail", "record")


def record(
    event: AuditEvent,
    by: origin.Person,
    subject: str = "",
    cluster: Cluster | None = None,
    **details: Detail,
) -> None:
    """Store that the user did this. Without a user, it is the user of the request, or the console itself.

    Never pass secrets. Refusals are limited in number, and stay if the transaction of their request is rolled back.
    """
    user = origin.current().user() if by is None else by
    slug = cluster.slug if cluster else ""
    entry = entries.compose(event, entries.name_of(user), entries.token_of(user), subject, slug, details)
    (refusals.add if event in REFUSALS else entries.store)(entry)
