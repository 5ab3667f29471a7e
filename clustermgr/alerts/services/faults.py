"""Finds the receivers that alerts do not reach now."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Max, Q

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import outbox
from clusters.domain import codec


@dataclass(frozen=True, slots=True)
class ReceiverFault:
    """A failing receiver, with the stored message that says why."""

    receiver: AlertAddress
    error: codec.Json
    since: datetime | None


def receiver_faults() -> Iterator[ReceiverFault]:
    """Return the faults. A failed test, or a message that was given up, counts until something else has arrived."""
    suspects = ~Q(test_error={}) | Q(pk__in=outbox.undelivered().values("address"))
    for receiver in AlertAddress.objects.filter(suspects):
        worked_at = _last_delivery(receiver)
        failed = outbox.undelivered().filter(address=receiver)
        if worked_at:
            failed = failed.filter(Q(due_at__isnull=False) | Q(failing_since__gt=worked_at))
        if message := failed.order_by("id").first():
            yield ReceiverFault(receiver, message.error, message.failing_since)
        elif receiver.test_error and not is_test_outdated(receiver, worked_at):
            yield ReceiverFault(receiver, receiver.test_error, receiver.tested_at)


def is_test_outdated(receiver: AlertAddress, last_sent_at: datetime | None) -> bool:
    """Return whether an alert has arrived after a failed test."""
    return bool(receiver.test_error and receiver.tested_at and last_sent_at and last_sent_at > receiver.tested_at)


def _last_delivery(receiver: AlertAddress) -> datetime | None:
    sent_at = AlertMessage.objects.filter(address=receiver).aggregate(last=Max("sent_at"))["last"]
    tested_at = None if receiver.test_error else receiver.tested_at
    return max(filter(None, (sent_at, tested_at)), default=None)
