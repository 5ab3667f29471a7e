"""URLs of earlier moments."""

from dataclasses import dataclass
from datetime import UTC, datetime
from functools import lru_cache
from urllib.parse import parse_qsl, urlencode

from django.urls import get_script_prefix, reverse

from clusters.domain.times.moments import PARAMETER, with_moment, write_moment
from clusters.domain.times.timebar.windows import LONGEST, Window

LENGTH = "bar"
START = "left"


@dataclass(frozen=True, slots=True)
class Page:
    """The page that has the time bar: its path, and the parameters that are not those of the bar."""

    path: str
    parameters: tuple[tuple[str, str], ...]

    def url(self, at: datetime, window: Window | None = None) -> str:
        """Return the URL of the page at this moment, with this part of the history in its bar."""
        own = [(LENGTH, window.length.name)] if window else []
        if window and window.length is not LONGEST and at in window:
            own.append((START, write_moment(window.start)))
        return with_moment(f"{self.path}?{_query((*self.parameters, *own))}", at)

    @property
    def present(self) -> str:
        """The URL of the page as it is now."""
        return with_moment(f"{self.path}?{urlencode(self.parameters)}", None)


@lru_cache(maxsize=100)
def _query(parameters: tuple[tuple[str, str], ...]) -> str:
    # Hundreds of URLs of a bar have the same.
    return urlencode(parameters, safe=":")


def page_of(url: str) -> Page:
    """Return the page of a path with its query."""
    path, _, query = url.partition("?")
    return Page(path, tuple(pair for pair in parse_qsl(query) if pair[0] not in (PARAMETER, LENGTH, START)))


def record_url(slug: str, at: datetime, is_wall: bool = False) -> str:
    """Return the URL that leads to the moment of an event, incident, operation or move. This needs no query."""
    exact = at.astimezone(UTC).isoformat().replace("+00:00", "Z")
    return f"{_moment_path(slug, get_script_prefix())}?{'wall' if is_wall else 'time'}={exact}"


@lru_cache(maxsize=1000)
def _moment_path(slug: str, prefix: str) -> str:
    # Lists need it for each row, and `reverse` is slow.
    return reverse("timebar-moment", args=[slug])
