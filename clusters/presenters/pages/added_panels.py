"""The panels that an app adds to a page of another one."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster


@dataclass(frozen=True, slots=True)
class AddedPanel:
    """A template, and the values that it needs besides those of the page."""

    template: str
    context: Mapping[str, object]


BREAK_PANELS: ListRegistry[Callable[[Cluster], AddedPanel]] = ListRegistry()
"""Functions that return a panel that stands above the faults of a simulated cluster."""

ACCESS_PANELS: ListRegistry[Callable[[], AddedPanel]] = ListRegistry()
"""Functions that return a panel that superusers see below all rights on the page Access."""

START_PANELS: ListRegistry[Callable[[], AddedPanel]] = ListRegistry()
"""Functions that return a panel that superusers see above the clusters on the start page."""


def panels_context(panels: Sequence[AddedPanel]) -> dict[str, object]:
    """Return the context for a page that includes each template in `added_panels`."""
    values = {name: value for panel in panels for name, value in panel.context.items()}
    return {**values, "added_panels": [panel.template for panel in panels]}
