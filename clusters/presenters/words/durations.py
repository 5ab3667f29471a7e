"""Formats durations for all pages: "22 min 45 s", "30 min", "1.4 s".

Long durations are rounded: from ten minutes to 5 seconds, from an hour to minutes, and from a day to hours.
"""

from datetime import timedelta
from math import ceil

from django.utils.formats import number_format
from django.utils.translation import gettext as _

MINUTE = 60
HOUR = 3600
DAY = 86400
STEPS = ((10 * MINUTE, 1), (HOUR, 5), (DAY, MINUTE))
"""Upper limits, and the seconds to which shorter durations are rounded. Longer ones are rounded to hours."""

IN_SECONDS = {"seconds": 1.0, "blackout_ms": 0.001}
"""Parameters of messages and events that are durations, with their unit in seconds."""


def duration(span: timedelta | float) -> str:
    """Return a duration in its two largest units that matter. If clocks disagree about it, it is 0 s, never less."""
    seconds = max(0.0, span.total_seconds() if isinstance(span, timedelta) else span)
    if seconds < 10:
        return _short_duration(seconds)
    step = next((step for below, step in STEPS if seconds < below), HOUR)
    whole = int(seconds / step + 0.5) * step
    figures = (whole // DAY, whole % DAY // HOUR, whole % HOUR // MINUTE, whole % MINUTE)
    words = (_("%(figure)s d"), _("%(figure)s h"), _("%(figure)s min"), _("%(figure)s s"))
    return " ".join(word % {"figure": figure} for word, figure in zip(words, figures, strict=True) if figure)


def upper_limit(span: timedelta) -> str:
    """Return the longest possible duration of something, rounded up to minutes."""
    return duration(max(ceil(span.total_seconds() / MINUTE), 1) * MINUTE)


def parameter(name: str, value: str) -> str:
    """Return a parameter of a message as text. A duration gets its units."""
    try:
        return duration(float(value) * IN_SECONDS[name]) if name in IN_SECONDS else value
    except ValueError:
        return value


def _short_duration(seconds: float) -> str:
    """Return a duration below ten seconds, with tenths of a second or in milliseconds."""
    if 0 < seconds < 1:
        return _("%(figure)s ms") % {"figure": int(seconds * 1000 + 0.5)}
    tenths = int(seconds * 10 + 0.5)
    return _("%(figure)s s") % {"figure": number_format(tenths / 10, 0 if tenths % 10 == 0 else 1)}
