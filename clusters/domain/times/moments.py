"""Earlier moments of a cluster as URLs contain them: `?at=2026-12-19T02:12:40Z`, in the time of its clock.

A moment is a whole second. It includes everything that changed during this second.
"""

from datetime import UTC, datetime, timedelta, tzinfo
from urllib.parse import unquote_plus

PARAMETER = "at"
SECOND = timedelta(seconds=1)
YEARS = range(1970, 9000)


def whole_second(at: datetime) -> datetime:
    """Return the moment that contains this time."""
    return at.astimezone(UTC).replace(microsecond=0)


def end_of(at: datetime) -> datetime:
    """Return the first time that is later than this moment."""
    return whole_second(at) + SECOND


def write_moment(at: datetime) -> str:
    """Return the moment in UTC. The text needs no escaping in a URL."""
    return f"{at.astimezone(UTC).isoformat()[:19]}Z"


def parse_moment(text: str, zone: tzinfo = UTC) -> datetime | None:
    """Return the moment of a date and time in ISO 8601, or None. A time without an offset is in `zone`."""
    text = text.strip().upper()
    # In a URL, the plus of an offset becomes a space.
    for candidate in ("+".join(text.rsplit(" ", 1)) if text.count(":") > 2 else text, text):
        try:
            at = datetime.fromisoformat(candidate)
        except ValueError:
            continue
        if at.year in YEARS:
            return whole_second(at if at.tzinfo else at.replace(tzinfo=zone))
    return None


def with_moment(url: str, at: datetime | None) -> str:
    """Return the URL with this moment instead of its own; with None, the URL of the present."""
    rest, mark, fragment = url.partition("#")
    path, _, query = rest.partition("?")
    parts = [part for part in query.split("&") if part and unquote_plus(part.partition("=")[0]) != PARAMETER]
    if at is not None:
        parts.append(f"{PARAMETER}={write_moment(at)}")
    return f"{path}{'?' if parts else ''}{'&'.join(parts)}{mark}{fragment}"
