"""Reads the dates at which the console's temporary settings expire, and where each is in the configuration. Pure."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.attributes import CONSOLE_PREFIX
from clustermgr.backends.pacemaker.parsing.document import Element
from clustermgr.backends.pacemaker.parsing.lifetimes import parse_exact_time

ElementPath = tuple[tuple[str, str], ...]
"""Tag and id of each element, from below <configuration> downwards. Sections have no id."""


@dataclass(frozen=True, slots=True)
class Expiry:
    """A <date_expression> of the console."""

    path: ElementPath
    end: datetime


def read_expiries(configuration: Element) -> dict[str, Expiry]:
    """Return the expiries by the id of their element."""
    return dict(_below(configuration, ()))


def _below(parent: Element, above: ElementPath) -> Iterator[tuple[str, Expiry]]:
    for element in parent:
        if next(element.iter("date_expression"), None) is None:
            continue
        identity = element.get("id", "")
        path = (*above, (element.tag, identity))
        if element.tag != "date_expression":
            yield from _below(element, path)
        elif identity.startswith(CONSOLE_PREFIX) and (end := parse_exact_time(element.get("end", ""))):
            yield identity, Expiry(path, end)
