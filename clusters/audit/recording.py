"""Stores entries of the audit log, in the transaction of their event."""

from collections.abc import Sequence

from clusters.audit import entries, origin, refusals
from clusters.domain.audit.entry import Detail
from clusters.domain.audit.events import REFUSALS, AuditEvent
from clusters.models import Cluster

__all__ = ("Detail", "record", "record_refused_change")

MAX_REASONS = 20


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


def record_refused_change(
    subject: str, cluster: Cluster | None, reasons: Sequence[origin.Reason], **details: Detail
) -> None:
    """Store that the present request or command was refused. Its reasons replace the detail `reason`."""
    messages = list(dict.fromkeys(reason.message for reason in reasons))[:MAX_REASONS]
    if messages:
        details["reason"] = ", ".join(dict.fromkeys(message.code for message in messages))
    if values := [f"{name}: {value}" for message in messages for name, value in message.params if value]:
        details["values"] = values
    is_about_rights = any(reason.is_about_rights for reason in reasons)
    record(
        AuditEvent.ACCESS_REFUSED if is_about_rights else AuditEvent.CHANGE_REFUSED, None, subject, cluster, **details
    )
