"""Texts of cluster events."""

from collections.abc import Mapping
from typing import cast

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.events.origins import category_of, source_of
from clusters.domain.values.legible import legible
from clusters.domain.values.registries import Registry
from clusters.models import LogEntry
from clusters.presenters.words.catalogue.eventlog import EVENTS, WITH_PARAMETER
from clusters.presenters.words.durations import parameter
from clusters.presenters.words.references import parameter_with_name
from clusters.presenters.words.sentences import REASONS, _Params, reasons

LOGS: Registry[str, Promise] = Registry({"system": lazy("System"), "operational": lazy("Operational")})
"""Names of the logs that cluster events are in. `vms` adds its own."""

SOURCES: Registry[str, Promise] = Registry({"cluster-service": lazy("Cluster service")})
CATEGORIES: Registry[str, Promise] = Registry({
    "nodes": lazy("Nodes"), "quorum": lazy("Quorum"), "roles": lazy("Roles and resources"),
    "networks": lazy("Networks"), "volumes": lazy("Volumes"), "fencing": lazy("Fencing"), "other": lazy("Other"),
})  # fmt: skip
"""Names of the sources and task categories of events. `vms` adds its own."""


OTHER_MEANING = frozenset({1125, 1126, 1131, 1568, 21501})
"""In Windows these IDs do not mean what they mean on simulated clusters: 1125 is an adapter that works again."""


def log_name(log: str) -> str:
    """Return the name of a log."""
    return str(LOGS[log])


def source_name(code: int) -> str:
    """Return where events with this ID come from."""
    return str(SOURCES[source_of(code)])


def category_name(code: int) -> str:
    """Return the task category of events with this ID."""
    return str(CATEGORIES[category_of(code)])


def event_name(code: int) -> str:
    """Return the name of the event; "" if the console does not know it."""
    return str(EVENTS[code][0]) if code in EVENTS else ""


def entry_name(entry: LogEntry) -> str:
    """Return the name of this event; "" if a real cluster means something else by its ID."""
    return "" if entry.text and entry.code in OTHER_MEANING else event_name(entry.code)


def event_text(entry: LogEntry, names: Mapping[str, str]) -> str:
    """Return the description of the event. Real clusters have their own."""
    if entry.text:
        return "\n".join(map(legible, entry.text.splitlines()))
    params = entry.params if isinstance(entry.params, dict) else dict(entry.params)
    shown = _Params(
        {
            name: reasons(str(value), names) if name == REASONS else parameter_text(name, str(value), names)
            for name, value in params.items()
        }
    )
    exact = next((text for (code, name), text in WITH_PARAMETER.items() if code == entry.code and name in params), None)
    if exact or entry.code in EVENTS:
        return cast(str, exact or EVENTS[entry.code][1]) % shown
    return ", ".join(f"{name} {value}" for name, value in sorted(shown.items()))


def parameter_text(name: str, value: str, names: Mapping[str, str]) -> str:
    return parameter(name, parameter_with_name(name, value, names))
