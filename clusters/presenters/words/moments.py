"""Writes earlier moments as text."""

from datetime import datetime
from zoneinfo import ZoneInfo

from django.utils.dateformat import format as format_date
from django.utils.translation import gettext as _


def clock_text(at: datetime, time_zone: str) -> str:
    """Return a text such as "03:12:40". In the hour that is repeated in autumn, the name of the zone follows."""
    local = at.astimezone(ZoneInfo(time_zone))
    is_repeated = local.replace(fold=0).utcoffset() != local.replace(fold=1).utcoffset()
    return f"{local:%H:%M:%S} {local.tzname()}" if is_repeated else f"{local:%H:%M:%S}"


def moment_text(at: datetime, time_zone: str) -> str:
    """Return a text such as "19 December 2026 at 03:12:40"."""
    day = format_date(at.astimezone(ZoneInfo(time_zone)).date(), "j F Y")
    return _("%(day)s at %(time)s") % {"day": day, "time": clock_text(at, time_zone)}


def short_time(at: datetime, moment: datetime, time_zone: str) -> str:
    """Return a time, with its day if that is not the day of the moment."""
    local = at.astimezone(ZoneInfo(time_zone))
    day = moment.astimezone(ZoneInfo(time_zone)).date()
    text = format_date(local, "H:i:s" if local.date() == day else "j M, H:i")
    is_repeated = local.replace(fold=0).utcoffset() != local.replace(fold=1).utcoffset()
    return f"{text} {local.tzname()}" if is_repeated else text
