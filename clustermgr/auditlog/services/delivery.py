"""Decides what a receiver gets next, and stores its position. An entry may arrive twice, but is never skipped."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from socket import gethostname
from uuid import uuid4

from django.utils import timezone

from clustermgr.auditlog.domain.formats import Format, framed, seal_notice
from clustermgr.auditlog.services import connections, sealing
from clustermgr.auditlog.services.connections import Failure, NotDelivered, Target
from clusters.audit import entries
from clusters.credentials import stored_secrets
from clusters.credentials.keyring import UnreadableSecret
from clusters.domain.times import pauses
from clusters.ledger import lease
from clusters.models import AuditEntry, AuditReceiver
from clusters.models.query_internals import Prepared
from clusters.workers.claims import Claims

BATCH = 1000
SEAL_INTERVAL = timedelta(hours=1)
CLAIM_TIME = timedelta(minutes=1)  # then another process takes over; also the longest pause after a failure
FIRST_PAUSE = timedelta(seconds=2)
DOUBT_TIME = timedelta(minutes=1)  # a receiver that fails so soon after a delivery may have had it in memory only
SECRETS = ("identity", "authorization")
CLAIMS = Claims(AuditReceiver.objects.all(), marks=("sender", "position"))

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Parcel:
    """What one attempt sends: the entries up to `position`, and perhaps the last seal."""

    receiver: AuditReceiver
    content: bytes
    position: int
    has_seal: bool
    target: Target | None  # None if its secrets cannot be decrypted


def secret_name(receiver: AuditReceiver, name: str) -> str:
    """Return the name under which a secret of the receiver is stored."""
    return f"audit-receiver-{receiver.pk}-{name}"


_receivers = Prepared(lambda: AuditReceiver.objects.all())


def due_receivers() -> list[AuditReceiver]:
    """Return the receivers for which something can be sent now. Without receivers, this is one query."""
    if not (receivers := _receivers()):
        return []
    now = lease.clock()
    last = sealing.chain().last_number
    return [
        receiver
        for receiver in receivers
        if not _must_wait(receiver, now)
        and (receiver.position != last or receiver.failure or _needs_seal(receiver, now))
    ]


def claim(receiver: AuditReceiver) -> Parcel | None:
    """Return what to send, or None if another process has begun since the receiver was read."""
    now = lease.clock()
    if not CLAIMS.take(receiver, sender=uuid4().hex, due_at=now + CLAIM_TIME):
        return None
    last = sealing.last_link(sealing.chain())
    # Beyond the end only if entries were cut off. Those that have their numbers now must be sent, too.
    start = receiver.position if receiver.position <= last.number else max(0, last.number - BATCH)
    sent = entries.read(AuditEntry.objects.filter(number__gt=start, number__lte=last.number).order_by("number")[:BATCH])
    position = (sent[-1].number or 0) if len(sent) == BATCH else last.number
    has_seal = not sent or _needs_seal(receiver, now)
    form = Format(receiver.format)
    host = gethostname()
    content = b"".join(framed(entry, form, host) for entry in sent + [seal_notice(last, now)] * has_seal)
    return Parcel(receiver, content, position, has_seal, _target(receiver))


def send(parcel: Parcel) -> NotDelivered | None:
    """Send the parcel, and return why that failed. This takes no database connection."""
    if parcel.target is None:
        return NotDelivered(Failure.SECRET)
    transport = connections.post if parcel.receiver.format == Format.HTTPS else connections.send_stream
    try:
        transport(parcel.target, parcel.content)
    except NotDelivered as error:
        return error
    return None


def finish(parcel: Parcel, error: NotDelivered | None) -> None:
    """Store the result, unless the receiver was changed or taken over meanwhile."""
    receiver = parcel.receiver
    now = lease.clock()
    is_recent = receiver.delivered_at is not None and not pauses.is_over(DOUBT_TIME, receiver.delivered_at, now)
    if error is None:
        CLAIMS.own(receiver).update(
            position=parcel.position, previous_position=min(receiver.position, parcel.position), delivered_at=now,
            seal_sent_at=now if parcel.has_seal else receiver.seal_sent_at,
            sender="", due_at=None, failing_since=None, failure="", failure_detail="",
        )  # fmt: skip
        return
    if receiver.failing_since is None:
        log.warning("The audit log could not be sent to %s: %s %s", receiver.name, error.failure, error.detail)
    since = receiver.failing_since or now
    is_in_doubt = is_recent and receiver.format != Format.HTTPS
    CLAIMS.own(receiver).update(
        position=receiver.previous_position if is_in_doubt else receiver.position,
        sender="", due_at=now + min(CLAIM_TIME, max(FIRST_PAUSE, (now - since) / 4)),
        failing_since=since, failure=error.failure.value, failure_detail=error.detail,
    )  # fmt: skip


def deliver(receiver: AuditReceiver) -> None:
    """Make one attempt now, also during the pause after a failure, but not beside another attempt."""
    if not (receiver.sender and _must_wait(receiver, lease.clock())) and (parcel := claim(receiver)):
        finish(parcel, send(parcel))


@contextmanager
def last_delivery(receiver: AuditReceiver) -> Iterator[None]:
    """After a block that removes the receiver, try once to send it the newest entries, with that of its removal."""
    target = _target(receiver)
    position = receiver.position
    yield
    sealing.seal_all(timezone.now())
    newest = AuditEntry.objects.filter(number__gt=position).order_by("-number")[:BATCH]
    form = Format(receiver.format)
    host = gethostname()
    content = b"".join(framed(entry, form, host) for entry in reversed(entries.read(newest)))
    if error := send(Parcel(receiver, content, position, has_seal=False, target=target)):
        log.warning("The removed receiver %s did not get its last entries: %s", receiver.name, error.failure)


def _must_wait(receiver: AuditReceiver, now: datetime) -> bool:
    # A later time was stored while the clock was wrong.
    return receiver.due_at is not None and now < receiver.due_at <= now + CLAIM_TIME


def _needs_seal(receiver: AuditReceiver, now: datetime) -> bool:
    return receiver.seal_sent_at is None or pauses.is_over(SEAL_INTERVAL, receiver.seal_sent_at, now)


def _target(receiver: AuditReceiver) -> Target | None:
    try:
        identity, authorization = (stored_secrets.read(secret_name(receiver, name)) for name in SECRETS)
    except UnreadableSecret:
        return None
    return Target(receiver.host, receiver.port, receiver.authority, receiver.path, identity, authorization)
