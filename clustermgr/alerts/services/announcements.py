"""Sends a message that is about no incident, such as an emergency sign-in. Rules do not apply."""

from collections.abc import Callable, Iterable
from datetime import datetime
from uuid import uuid4

from django.conf import settings
from django.utils import translation

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import events
from clustermgr.alerts.services.channels import SERVICES
from clustermgr.alerts.services.quiet import held_until
from clustermgr.alerts.services.report import mark_simulated
from clusters.domain.values.legible import legible
from clusters.models import Cluster

Words = Callable[[], tuple[str, str]]
"""Return the subject and the text. It is called in the language of each receiver."""


def tell_everybody(event: str, words: Words, path: str, now: datetime, cluster: Cluster | None = None) -> int:
    """Store a critical message for every receiver of alerts, and return their number.

    `event` is the type for signed webhooks, such as "emergency.sign-in". `path` is the page that says more.
    """
    return _store(AlertAddress.objects.all(), AlertAddress.Level.CRITICAL, event, words, path, now, cluster)


def tell_receivers(
    event: str, words: Words, path: str, now: datetime, cluster: Cluster, *, may_wait: bool = False
) -> int:
    """Do the same with a warning, for those who receive the warnings of this cluster.

    With `may_wait`, people get it after the quiet hours.
    """
    level = AlertAddress.Level.WARNING
    addresses = AlertAddress.objects.filter(least_level__lte=level).prefetch_related("clusters")
    receivers = (address for address in addresses if address.receives(cluster))
    return _store(receivers, level, event, words, path, now, cluster, held_until(level, now) if may_wait else None)


def _store(
    addresses: Iterable[AlertAddress],
    level: int,
    event: str,
    words: Words,
    path: str,
    now: datetime,
    cluster: Cluster | None,
    later: datetime | None = None,
) -> int:
    url = settings.CONSOLE_URL + path
    key = f"{event} {uuid4().hex}"
    rows = []
    for address in addresses:
        with translation.override(address.language):
            subject, text = (legible(" ".join(part.split())) for part in words())
            marked = mark_simulated(subject, cluster)
        message = AlertMessage(address=address, place=None, level=level, created_at=now, due_at=now)
        message.subject, message.text = marked[:255], f"{text}\n\n{url}\n"
        if SERVICES[address.service].is_for_events:
            data = {"subject": subject, "text": text, "url": url}
            message.event, message.text = key, events.body(event, now, cluster, data)
        elif later:
            message.due_at = later
        rows.append(message)
    return len(AlertMessage.objects.bulk_create(rows))
