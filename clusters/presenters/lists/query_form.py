"""The form above lists of events and operations: period, event IDs, nodes and logs."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from typing import Any

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.events import origins as event_origins
from clusters.domain.events.logs import LOGS, SYSTEM
from clusters.domain.keys import parse_key
from clusters.domain.state import State
from clusters.domain.times.periods import InvalidMoment, parse_moment
from clusters.domain.values.legible import legible
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.conditions import Conditions, problem
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.words.events import CATEGORIES, SOURCES, log_name
from clusters.presenters.words.names import name_of

BETWEEN = "between"
PERIODS: dict[str, Promise] = {
    "": lazy("Any time"),
    "hour": lazy("Last hour"),
    "day": lazy("Last 24 hours"),
    "week": lazy("Last 7 days"),
    BETWEEN: lazy("From … to …"),
}


@dataclass(frozen=True, slots=True)
class Option:
    value: str
    label: str
    selected: bool


@dataclass(frozen=True, slots=True)
class Choices:
    """Check boxes for the parameter `name` of the URL."""

    name: str
    label: str
    options: tuple[Option, ...]


@dataclass(frozen=True, slots=True)
class Menu:
    """A menu with one or several groups of check boxes. Only several groups show their labels."""

    label: str
    groups: tuple[Choices, ...]


@dataclass(frozen=True, slots=True)
class Tag:
    """A selected condition. `href` is the URL of the list without it."""

    label: str
    href: str


@dataclass(frozen=True, slots=True)
class QueryForm:
    """The content of `clusters/lists/_query.html`. Operations have only a period."""

    periods: tuple[Option, ...]
    since: str
    until: str
    has_ids: bool
    ids: str
    menus: tuple[Menu, ...]
    about: str
    tags: tuple[Tag, ...]
    problem: str
    reset: str  # URL of the list without conditions; "" if there are none


def present_form(cluster: Cluster, spec: ListSpec) -> QueryForm:
    """Return the form with the conditions of this list."""
    conditions = spec.conditions
    state = state_of(cluster)
    period = conditions.period
    path = reverse(KINDS[spec.kind].page, args=[cluster.slug])
    chosen = BETWEEN if period.since or period.until else period.last
    is_event = spec.kind == "event"
    # Removed nodes stay in the list while they are selected.
    nodes = {node.id: node.name for node in state.nodes()} | {node: _name(state, node) for node in conditions.nodes}
    return QueryForm(
        periods=tuple(Option(name, str(label), name == chosen) for name, label in PERIODS.items()),
        since=_moment(period.since),
        until=_moment(period.until),
        has_ids=is_event,
        ids=conditions.ids,
        menus=tuple(_menus(nodes, conditions)) if is_event else (),
        about=conditions.about,
        tags=tuple(_tags(state, spec, path)),
        problem=problem(conditions),
        reset=path if spec.is_filtered else "",
    )


def _menus(nodes: dict[str, str], conditions: Conditions) -> Iterator[Menu]:
    if nodes:
        yield Menu(_("Nodes"), (Choices("node", "", _options(nodes, conditions.nodes)),))
    logs = {log: log_name(log) for log in (SYSTEM, *LOGS)}
    yield Menu(_("Logs"), (Choices("log", "", _options(logs, conditions.logs)),))
    # The remaining events come last.
    categories = {name: str(CATEGORIES[name]) for name in (*event_origins.CATEGORIES, event_origins.OTHER)}
    sources = {name: str(label) for name, label in SOURCES.items()}
    groups = (
        Choices("source", _("Source"), _options(sources, conditions.sources)),
        Choices("category", _("Task Category"), _options(categories, conditions.categories)),
    )
    yield Menu(_("More"), groups)


def _options(labels: dict[str, str], selected: tuple[str, ...]) -> tuple[Option, ...]:
    return tuple(Option(value, legible(label), value in selected) for value, label in labels.items())


def _tags(state: State, spec: ListSpec, path: str) -> Iterator[Tag]:
    """Yield the conditions that the form does not show while its menus are closed."""
    conditions = spec.conditions
    if conditions.about:
        yield Tag(_object(state, conditions.about), _without(spec, path, replace(conditions, about="")))
    labels: dict[str, Callable[[str], str]] = {
        "nodes": lambda node: _name(state, node),
        "logs": log_name,
        "categories": lambda category: str(CATEGORIES[category]),
        "sources": lambda source: str(SOURCES[source]),
    }
    for name, label in labels.items():
        selected = getattr(conditions, name)
        for value in selected:
            others: dict[str, Any] = {name: tuple(other for other in selected if other != value)}
            yield Tag(label(value), _without(spec, path, replace(conditions, **others)))


def _without(spec: ListSpec, path: str, conditions: Conditions) -> str:
    return path + spec.url(conditions=conditions, offset=0)


def _object(state: State, about: str) -> str:
    name = legible(name_of(state, parse_key(about)))
    return _("Object: %(name)s") % {"name": name}


def _name(state: State, node: str) -> str:
    return next((item.name for item in state.nodes() if item.id == node), legible(node))


def _moment(text: str) -> str:
    """Return the moment in a form that browsers can read, or the text if it is none."""
    try:
        return parse_moment(text).isoformat() if text else ""
    except InvalidMoment:
        return text
