"""Reads when a constraint expires, from the dates in its rules. Pure."""

import re
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

from clustermgr.backends.pacemaker.parsing.attributes import CONSOLE_PREFIX
from clustermgr.backends.pacemaker.parsing.document import Element, parse_time

OFFSET_WITHOUT_SPACE = re.compile(r"[0-9][+-][0-9:]+\s*$")
MAX_OFFSET_WEST = timedelta(hours=12)  # the largest differences from UTC
MAX_OFFSET_EAST = timedelta(hours=14)
OPERATIONS_WITH_END = frozenset({"", "lt", "in_range"})  # of date expressions; the default is "in_range"


def constraint_expiry(constraint: Element) -> datetime | None:
    """Return the end of the <lifetime> element; None if it is missing or unknown."""
    return _latest_end(map(rule_expiry, constraint.iterfind("lifetime/rule")))


def read_expiries(configuration: Element) -> dict[str, datetime]:
    """Return when the console's temporary settings expire, by the id of their date expression."""
    expiries = {}
    for date in configuration.iter("date_expression"):
        identity = date.get("id", "")
        if identity.startswith(CONSOLE_PREFIX) and (end := _condition_expiry(date)):
            expiries[identity] = end
    return expiries


def rule_expiry(rule: Element) -> datetime | None:
    """Return when a rule has certainly expired; None if its dates do not determine that."""
    ends = [_condition_expiry(condition) for condition in rule]
    if rule.get("boolean-op", "and").lower() == "or":
        return _latest_end(ends)
    return min((end for end in ends if end), default=None)


def parse_exact_time(text: str) -> datetime | None:
    """Return a date with a time zone; None without one, because it is in the local time of a node. Pacemaker 2.1.5
    ignores an offset without a space before it."""
    return None if OFFSET_WITHOUT_SPACE.search(text) else parse_time(text)


def parse_earliest_time(text: str) -> datetime | None:
    """Return a time that has certainly passed, from a local time without a time zone."""
    try:
        return datetime.strptime(text, "%a %b %d %H:%M:%S %Y").replace(tzinfo=UTC) - MAX_OFFSET_EAST
    except ValueError, OverflowError:
        return None


def _condition_expiry(condition: Element) -> datetime | None:
    if condition.tag == "rule":
        return rule_expiry(condition)
    if condition.tag != "date_expression" or condition.get("operation", "").lower() not in OPERATIONS_WITH_END:
        return None
    end = condition.get("end", "").strip()
    return parse_exact_time(end) or _parse_latest_time(end)


def _parse_latest_time(text: str) -> datetime | None:
    """Return when a date without a time zone has passed in every zone."""
    try:
        return datetime.fromisoformat(text).replace(tzinfo=UTC) + MAX_OFFSET_WEST
    except ValueError, OverflowError:
        return None


def _latest_end(ends: Iterable[datetime | None]) -> datetime | None:
    """Return the latest end, for conditions that are joined by "or"; None if one has no end."""
    moments = list(ends)
    return max((end for end in moments if end), default=None) if all(moments) else None
