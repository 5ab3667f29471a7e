"""Conditions of lists of events and operations, in addition to the filter and the quick filters of every list.

They are kept as the user typed them, so that the page can show them again together with what is wrong.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from django.http import QueryDict
from django.utils.translation import gettext as _

from clusters.domain.events.ids import InvalidIds, parse_ids
from clusters.domain.events.logs import LOGS, SYSTEM
from clusters.domain.events.origins import CATEGORIES, CLUSTER_SERVICE, OTHER, SOURCES
from clusters.domain.times.periods import LAST, InvalidMoment, ReversedPeriod, TimePeriod

MAX_LENGTH = 300  # of the event IDs
MAX_NODES = 100
MAX_KEY = 300
ANY_TIME = TimePeriod()


@dataclass(frozen=True, slots=True)
class Conditions:
    """What a URL says about period, event IDs, nodes, origin of events, and the object ("role/web")."""

    period: TimePeriod = ANY_TIME
    ids: str = ""
    nodes: tuple[str, ...] = ()
    logs: tuple[str, ...] = ()
    about: str = ""
    sources: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()

    def parameters(self) -> Iterator[tuple[str, str]]:
        """Yield the parameters of the URL that are not empty."""
        period = self.period
        single = {"ids": self.ids, "last": period.last, "from": period.since, "to": period.until, "about": self.about}
        yield from ((name, value) for name, value in single.items() if value)
        yield from (("node", node) for node in self.nodes)
        yield from (("log", log) for log in self.logs)
        yield from (("source", source) for source in self.sources)
        yield from (("category", category) for category in self.categories)


NO_CONDITIONS = Conditions()


def parse_conditions(kind: str, query: Mapping[str, Any]) -> Conditions:
    """Return the conditions of a query string. Only events and operations have a period, only events the others."""
    if kind not in ("event", "operation"):
        return NO_CONDITIONS
    last = _text(query, "last")
    period = TimePeriod(last) if last in LAST else TimePeriod("", _text(query, "from")[:40], _text(query, "to")[:40])
    if kind == "operation":
        return Conditions(period)
    nodes = tuple(sorted(set(filter(None, _texts(query, "node")))))[:MAX_NODES]
    about = _text(query, "about")
    is_key = all(about.partition("/")) and len(about) <= MAX_KEY
    return Conditions(
        period,
        _text(query, "ids")[: MAX_LENGTH + 1],
        nodes,
        _known(query, "log", SYSTEM, *LOGS),
        about if is_key else "",
        _known(query, "source", CLUSTER_SERVICE, *SOURCES),
        _known(query, "category", *CATEGORIES, OTHER),
    )


def problem(conditions: Conditions) -> str:
    """Return what is wrong with the conditions, or "". A list with wrong conditions is empty."""
    if len(conditions.ids) > MAX_LENGTH:
        return _("The list of event IDs is too long. Use ranges, such as 1177-1180.")
    try:
        parse_ids(conditions.ids)
        conditions.period.bounds(datetime.now(UTC))
    except InvalidIds as wrong:
        return _(
            "“%(text)s” is not an event ID. Write IDs as 1135, ranges as 1177-1180, and excluded IDs as -1196."
        ) % {"text": wrong}
    except InvalidMoment as wrong:
        return _("“%(text)s” is not a date and time. Write it as 2026-12-31T13:00.") % {"text": wrong}
    except ReversedPeriod:
        return _("The end of the period is before its beginning.")
    return ""


def _known(query: Mapping[str, Any], name: str, *known: str) -> tuple[str, ...]:
    selected = _texts(query, name)
    return tuple(value for value in known if value in selected)


def _texts(query: Mapping[str, Any], name: str) -> list[str]:
    values = query.getlist(name) if isinstance(query, QueryDict) else [query.get(name, "")]
    return [str(value).strip() for value in values]


def _text(query: Mapping[str, Any], name: str) -> str:
    return next(reversed(_texts(query, name)), "")
