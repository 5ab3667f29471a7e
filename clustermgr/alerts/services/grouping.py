"""Stores messages, and puts several into one: those that are due together, and what quiet hours have held back."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db import IntegrityError, transaction
from django.utils import translation
from django.utils.translation import ngettext

from clustermgr.alerts.domain.quiet_hours import DAY
from clustermgr.alerts.domain.stages import AlertStage, SentMessage
from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import quiet
from clustermgr.alerts.services.channels import SERVICES
from clustermgr.alerts.services.report import Report, incident_url, report, summary
from clusters.domain.times import pauses
from clusters.models import Incident


@dataclass(frozen=True, slots=True)
class Due:
    """A message that has to be written."""

    incident: Incident
    stage: AlertStage
    earlier: tuple[SentMessage, ...]

    @property
    def level(self) -> int:
        """Return the level of the message. The end of an incident is as important as what was reported of it."""
        if self.stage is not AlertStage.OVER:
            return self.incident.level
        return max((message.level for message in self.earlier), default=self.incident.highest_level)


def store(receiver: AlertAddress, messages: Sequence[Due], now: datetime) -> int:
    """Store messages that are due together. Return their number; 0 if another process has stored them."""
    with translation.override(receiver.language):
        rows = [_message(receiver, due, now) for due in messages]
        try:
            with transaction.atomic():
                for row in rows:
                    row.save()
                if (ready := [row for row in rows if not row.held]) and not _follows_incidents(receiver):
                    _combine(receiver, ready, now)
        except IntegrityError:
            return 0
    return len(rows)


def release(now: datetime) -> None:
    """Send what quiet hours have held back, in one message for each receiver."""
    due = AlertMessage.objects.filter(held=True).exclude(due_at__range=pauses.ending(DAY, now))
    for receiver in AlertAddress.objects.filter(pk__in=due.values("address")):
        with transaction.atomic(), translation.override(receiver.language):
            held = list(due.filter(address=receiver).select_for_update().order_by("id"))
            if _follows_incidents(receiver):
                for incident in {row.incident_id for row in held}:
                    _release(receiver, [row for row in held if row.incident_id == incident], now)
            elif held:
                _release(receiver, held, now)


def _follows_incidents(receiver: AlertAddress) -> bool:
    """Return whether the receiver needs a message for each incident, because its service closes them one by one."""
    return receiver.shown in SERVICES[receiver.service].incident_services


def _release(receiver: AlertAddress, held: Sequence[AlertMessage], now: datetime) -> None:
    """Send one message in place of these."""
    # Only the last message of each incident: the others are outdated.
    newest = _combine(receiver, list({row.incident_id: row for row in held}.values()), now)
    rows = AlertMessage.objects.filter(pk__in=[row.pk for row in held])
    rows.exclude(pk=newest.pk).update(held=False, summary=newest, due_at=None)
    rows.filter(pk=newest.pk).update(held=False)


def _combine(receiver: AlertAddress, rows: Sequence[AlertMessage], now: datetime) -> AlertMessage:
    """Store one message in place of several, and return it. A single message stays as it is."""
    if len(rows) < 2:
        return rows[0]
    level = max(row.level for row in rows)
    # A real alert must not hide behind a subject that says "Simulated".
    real = [row for row in rows if row.incident and not row.incident.cluster.is_simulated]
    first = max(real or rows, key=lambda row: row.level)
    rest = len(rows) - 1
    title = ngettext("%(first)s, and %(count)s more alert", "%(first)s, and %(count)s more alerts", rest)
    links = [(row.subject, incident_url(row.incident)) for row in rows if row.incident]
    together = _row(receiver, summary(links, title % {"first": first.subject, "count": rest}, level), level, now)
    together.save()
    AlertMessage.objects.filter(pk__in=[row.pk for row in rows]).update(summary=together, due_at=None)
    return together


def _message(receiver: AlertAddress, due: Due, now: datetime) -> AlertMessage:
    first_at = due.earlier[0].at if due.earlier else None
    row = _row(receiver, report(due.incident, due.stage, first_at), due.level, now)
    row.incident, row.stage, row.place = due.incident, due.stage.value, len(due.earlier) + 1
    if until := quiet.held_until(due.level, now):
        row.held = True
        row.due_at = until
    return row


def _row(receiver: AlertAddress, content: Report, level: int, now: datetime) -> AlertMessage:
    channel = SERVICES[receiver.service]
    return AlertMessage(
        address=receiver,
        level=level,
        subject=content.subject,
        text=channel.text(content),
        html=channel.html(content) if channel.html else "",
        created_at=now,
        due_at=now,
    )
