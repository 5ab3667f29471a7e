"""Stores entries of the audit log, in the transaction of their event."""

import json
from collections.abc import Iterator, Sequence

from clusters.audit import entries, origin, refusals
from clusters.domain.audit.entry import Detail
from clusters.domain.audit.events import REFUSALS, AuditEvent
from clusters.models import Cluster

__all__ = ("Detail", "record", "record_about", "record_refused_change")

MAX_REASONS = 20
MAX_SUBJECT = 255
# These leave room for the other details, so that no list of names is shortened.
MAX_NAMES = 200
MAX_CHARACTERS = 3000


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


def record_about(
    event: AuditEvent, by: origin.Person, names: Sequence[str], cluster: Cluster | None, **details: Detail
) -> None:
    """Store an event with the names of all its objects. If they do not fit into its entry, further entries list them.

    These repeat the details `approval` and `actions`, by which people and programs find what they belong to.
    """
    subject = ", ".join(names)
    with_names: dict[str, Detail] = {**details, "names": list(names)}
    if len(subject) <= MAX_SUBJECT:
        record(event, by, subject, cluster, **details)
    elif len(names) <= MAX_NAMES and len(json.dumps(with_names)) <= MAX_CHARACTERS:
        record(event, by, subject, cluster, **with_names)
    else:
        record(event, by, subject, cluster, **details)
        shared = {name: details[name] for name in ("approval", "actions") if name in details}
        for part in _parts(names):
            record(
                AuditEvent.OBJECTS_LISTED,
                by,
                f"{part[0]} … {part[-1]}",
                cluster,
                belongs_to=event.value,
                names=part,
                **shared,
            )


def _parts(names: Sequence[str]) -> Iterator[list[str]]:
    part: list[str] = []
    size = 0
    for name in names:
        length = len(json.dumps(name)) + len(", ")
        if part and (len(part) == MAX_NAMES or size + length > MAX_CHARACTERS):
            yield part
            part, size = [], 0
        part.append(name)
        size += length
    yield part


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
