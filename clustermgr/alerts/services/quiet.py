"""The stored quiet hours."""

from datetime import datetime
from zoneinfo import ZoneInfo

from clustermgr.alerts.domain.quiet_hours import Hours
from clustermgr.alerts.models import AlertMessage, QuietHours
from clusters.domain.incidents.rules import IncidentLevel


def held_until(level: int, now: datetime) -> datetime | None:
    """Return until when quiet hours hold a message of this level back, or None if it is sent now."""
    hours = QuietHours.enabled_hours()
    if hours is None or (hours.critical_passes and level == IncidentLevel.CRITICAL):
        return None
    return ends_at(hours, now)


def ends_at(hours: QuietHours, now: datetime) -> datetime | None:
    """Return when the present quiet hours end, or None if they are not on now."""
    if not hours.enabled:
        return None
    return Hours(hours.begins, hours.ends, ZoneInfo(hours.time_zone)).end_at(now)


def reschedule(now: datetime) -> None:
    """Apply changed quiet hours to the messages that are held back."""
    for message in AlertMessage.objects.filter(held=True):
        AlertMessage.objects.filter(pk=message.pk, held=True).update(due_at=held_until(message.level, now) or now)
