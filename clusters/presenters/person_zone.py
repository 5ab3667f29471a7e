"""The time zone of the person who has sent the present request. `times.js` stores that of the browser in a cookie.

Nothing that is shared between requests may depend on it.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from clusters.forms.time_zones import is_zone
from clusters.models import Cluster

COOKIE = "time_zone"

_zone = ContextVar("zone of the person", default="")


@contextmanager
def in_zone(name: str) -> Iterator[None]:
    """Use this zone in the block, if there is one of that name."""
    before = _zone.set(name if is_zone(name) else "")
    try:
        yield
    finally:
        _zone.reset(before)


def person_zone() -> str:
    """Return "" for a program, and for the first page of a browser."""
    return _zone.get()


def shown_zone(cluster: Cluster) -> str:
    """Return the zone in which a page shows the times of the cluster."""
    return person_zone() or cluster.time_zone
