"""Sends a test message."""

import time
from datetime import datetime

from django.contrib.auth.models import User
from django.utils import translation
from django.utils.translation import gettext as _

from clustermgr.alerts.models import AlertAddress
from clustermgr.alerts.services import addresses, channels, events, mails, outbox
from clustermgr.alerts.services.transport import NotDelivered, Parcel
from clusters.audit.recording import record
from clusters.credentials.keyring import UnreadableSecret
from clusters.domain import codec
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import NOTHING, Message


def request(receiver: AlertAddress, by: User, now: datetime) -> Message:
    """Record who wants a test message, and send it. Return why it was not delivered, or NOTHING."""
    record(AuditEvent.DELIVERY_REQUESTED, by, receiver.name, object="test message")
    return send(receiver, now)


def send(receiver: AlertAddress, now: datetime) -> Message:
    """Send a test message and store its result with the receiver. Return why it was not delivered, or NOTHING."""
    began = time.monotonic()
    reason = NOTHING
    try:
        channels.send(_parcel(receiver, now))
    except (NotDelivered, UnreadableSecret) as failure:
        reason = failure.message
    receiver.tested_at, receiver.test_s = now, time.monotonic() - began
    receiver.test_error = codec.encode(reason) if reason else {}
    receiver.save(update_fields=["tested_at", "test_s", "test_error"])
    if not reason:
        outbox.end_pauses(receiver.pk, now)
    return reason


def _parcel(receiver: AlertAddress, now: datetime) -> Parcel:
    url = addresses.decrypt(receiver)
    with translation.override(receiver.language):
        text = _("This is a test. Alerts will arrive here in the same way.")
        is_for_events = channels.SERVICES[receiver.service].is_for_events
        return Parcel(
            service=receiver.service,
            url=url,
            subject=_("Test message from the Cluster Console"),
            text=events.body("test", now, None, {}) if is_for_events else f"{text}\n\n{mails.alerts_url()}",
            id=f"test-{receiver.pk}-{now:%Y%m%d%H%M%S%f}@{outbox.mail_domain()}",
        )
