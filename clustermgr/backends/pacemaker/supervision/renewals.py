"""Finds the temporary settings that are about to expire, and extends them. Pure."""

from collections.abc import Iterable
from datetime import datetime
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import format_time
from clustermgr.backends.pacemaker.parsing.expiries import Expiry
from clustermgr.backends.pacemaker.state import moves

RENEWED_AT = 0.6  # the part of a lease that is left then; large clusters are observed only every two minutes


def due(labels: Iterable[str], cib: Cib, now: datetime) -> list[Expiry]:
    """Return the expiries that have to be renewed now, of the settings with these ids and of their parts."""
    wanted = set(labels)
    limit = now + moves.LEASE * RENEWED_AT
    return [expiry for identity, expiry in cib.expiries.items() if expiry.end < limit and _label(identity) in wanted]


def patch(expiries: Iterable[Expiry], now: datetime) -> Element:
    """Return the part of the configuration that gives these settings a new lease."""
    configuration = Element("configuration")
    for expiry in expiries:
        element = configuration
        for tag, identity in expiry.path:
            element = SubElement(element, tag, {"id": identity} if identity else {})
        element.set("end", format_time(moves.lease_end(now)))
    return configuration


def _label(identity: str) -> str:
    """Return LABEL for the ids `LABEL-until`, `LABEL-lease` and `LABEL--PART-until`."""
    separator = "--" if "--" in identity else "-"
    return identity.rpartition(separator)[0]
