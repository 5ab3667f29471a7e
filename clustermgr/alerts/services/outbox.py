"""The stored messages that are not sent yet. Each is sent by one process at a time, and kept until it is delivered."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.conf import settings
from django.db.models import Exists, Min, OuterRef, Q, QuerySet

from clustermgr.alerts.domain import attempts
from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.models import AlertAddress, AlertMessage, Silence
from clustermgr.alerts.services import addresses
from clustermgr.alerts.services.events import OF_OPERATION
from clustermgr.alerts.services.transport import UNCONFIRMED, Parcel, Urgency
from clusters.credentials.keyring import UnreadableSecret
from clusters.domain import codec
from clusters.domain.messages import NOTHING, Message
from clusters.domain.times import pauses
from clusters.ledger import processes
from clusters.models import Incident, Process
from clusters.models.query_internals import Prepared
from clusters.workers.claims import Claims

SENDER_TIME = timedelta(minutes=5)  # much longer than all time limits of one attempt together
ABSENT_TIME = timedelta(seconds=30)  # a process that has not renewed its row for so long has ended
EXAMINED = 200  # messages in one query
CLAIMS = Claims(AlertMessage.objects.filter(sent_at=None), marks=("attempts",))


@dataclass(frozen=True, slots=True)
class Claimed:
    """A message that only this process may send now, or the reason why that is impossible."""

    message_id: int
    address_id: int
    parcel: Parcel | None
    reason: Message = NOTHING


def claim(now: datetime, busy: frozenset[int], is_steady: bool = False) -> Claimed | None:
    """Reserve the next message that is due for this process. `busy` are receivers to which it is already sending.

    `is_steady`: the database has been available for a while, so that a process that is absent has ended.
    """
    if busy.issuperset(receiver for (receiver,) in _waiting_addresses()):
        return None  # as usual, and the next query takes long to build
    for message in _due(now).exclude(address__in=busy)[:EXAMINED]:
        if message.sender and not _is_free(message, now) and not (is_steady and _is_absent(message.sender, now)):
            continue
        until = now + SENDER_TIME
        if CLAIMS.take(message, sender=processes.own_name(), sender_until=until, attempts=message.attempts + 1):
            return _prepare(message)
    return None


def record(claimed: Claimed, now: datetime, took_s: float, reason: Message = NOTHING) -> None:
    """Store the result of an attempt. After a failure, the next one follows later."""
    message = AlertMessage.objects.filter(pk=claimed.message_id, sender=processes.own_name()).first()
    if message is None:
        return  # the receiver was removed meanwhile
    message.sender = ""
    message.sender_until = None
    if not reason:
        message.sent_at = now
        message.sent_s = took_s
        message.error = {}
        message.failing_since = None
        message.due_at = None
    else:
        message.error = codec.encode(reason)
        message.failing_since = message.failing_since or now
        pause = attempts.pause(message.attempts, was_taken=reason.code == UNCONFIRMED)
        message.due_at = now + pause if pause else None
    message.save()
    if not reason:
        end_pauses(message.address_id, now)
    elif message.event:
        _give_up_oldest(message)


def end_pauses(receiver_id: int, now: datetime) -> None:
    """Try the failed messages of a receiver again now, because it works again or has another URL."""
    AlertMessage.objects.filter(address=receiver_id, due_at__gt=now).exclude(error={}).update(due_at=now)


def _give_up_oldest(failed: AlertMessage) -> None:
    """Limit the messages about operations that wait for this webhook: they can come faster than attempts fail."""
    waiting = _waiting().filter(address=failed.address_id, event__startswith=OF_OPERATION)
    if last := waiting.order_by("-id").values_list("id", flat=True)[attempts.MAX_WAITING_OPERATIONS :].first():
        oldest = waiting.filter(id__lte=last, sender="")
        oldest.update(due_at=None, error=failed.error, failing_since=failed.failing_since)


def retry(message: AlertMessage, now: datetime) -> None:
    """Send the message again as soon as possible, also if it was given up."""
    AlertMessage.objects.filter(pk=message.pk, sent_at=None).update(due_at=now, attempts=0)


def undelivered() -> QuerySet[AlertMessage]:
    """Return the messages of which at least one attempt failed, the newest first."""
    return AlertMessage.objects.filter(sent_at=None, summary=None).exclude(error={}).select_related("address")


def first_failures() -> dict[int, AlertMessage]:
    """Return the oldest undelivered message by the id of its receiver, without loading the thousands after it."""
    oldest = undelivered().order_by().values("address").annotate(first=Min("id")).values("first")
    return {message.address_id: message for message in undelivered().filter(pk__in=oldest)}


def delete_old(before: datetime) -> None:
    """Delete what was delivered before that moment. Messages about open incidents stay, so that none is repeated."""
    old = AlertMessage.objects.filter(created_at__lt=before, due_at=None)
    old.filter(Q(incident=None) | Q(incident__ended_at__lt=before)).delete()
    Silence.objects.filter(ends_at__lt=before).delete()


def _waiting() -> QuerySet[AlertMessage]:
    return AlertMessage.objects.filter(due_at__isnull=False, held=False)


_waiting_addresses = Prepared(lambda: _waiting().order_by().values_list("address_id").distinct())


def _due(now: datetime) -> QuerySet[AlertMessage]:
    waiting = _waiting()
    # "It is over" must not arrive before "it has begun".
    earlier = waiting.filter(address=OuterRef("address"), incident=OuterRef("incident"), pk__lt=OuterRef("pk"))
    ready = waiting.filter(~Exists(earlier)).exclude(_pausing(now))
    return ready.select_related("address", "incident").order_by("due_at", "id")


def _pausing(now: datetime) -> Q:
    """Return the condition for messages whose next attempt is still to come. Only a failed attempt causes a pause."""
    condition = Q(attempts__gt=len(attempts.PAUSES), due_at__range=pauses.ending(attempts.PAUSES[-1], now))
    for number, pause in enumerate(attempts.PAUSES, 1):
        condition |= Q(attempts=number, due_at__range=pauses.ending(pause, now))
    return condition


def _is_free(message: AlertMessage, now: datetime) -> bool:
    """Whether the process that reserved the message has ended, or had enough time."""
    first, last = pauses.ending(SENDER_TIME, now)
    has_time = message.sender_until is not None and first <= message.sender_until <= last
    # This process is not sending to the receiver, so the database has failed just after the reservation.
    return not has_time or message.sender == processes.own_name() or processes.is_dead(message.sender)


def _is_absent(sender: str, now: datetime) -> bool:
    return Process.objects.filter(name=sender).exclude(seen_at__range=pauses.begun(ABSENT_TIME, now)).exists()


def _prepare(message: AlertMessage) -> Claimed:
    receiver = message.address
    try:
        url = addresses.decrypt(receiver)
    except UnreadableSecret as unreadable:
        return Claimed(message.pk, receiver.pk, None, unreadable.message)
    earlier = AlertMessage.objects.filter(address=receiver, incident=message.incident_id, pk__lt=message.pk)
    first = earlier.exclude(incident=None).order_by("id").first()
    parcel = Parcel(
        service=receiver.service,
        url=url,
        subject=message.subject,
        text=message.text,
        html=message.html,
        id=mail_id(message),
        thread=mail_id(first) if first else "",
        incident=incident_id(message.incident) if message.incident else "",
        urgency=_urgency(message),
    )
    return Claimed(message.pk, receiver.pk, parcel)


def _urgency(message: AlertMessage) -> Urgency:
    if message.stage == AlertStage.OVER:
        return Urgency.OVER
    return Urgency.CRITICAL if message.level == AlertAddress.Level.CRITICAL else Urgency.WARNING


def mail_id(message: AlertMessage) -> str:
    """Return the id of the message in e-mails. With its time, because another console may have the same numbers."""
    return f"alert-{message.pk}-{message.created_at:%Y%m%d%H%M%S%f}@{mail_domain()}"


def incident_id(incident: Incident) -> str:
    """Return the id of the incident in messages."""
    return f"incident-{incident.pk}-{incident.recorded_at:%Y%m%d%H%M%S%f}@{mail_domain()}"


def mail_domain() -> str:
    """Return the domain of the sender."""
    return settings.DEFAULT_FROM_EMAIL.rpartition("@")[2].strip("<> ")
