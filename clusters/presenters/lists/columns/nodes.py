"""The columns of the list of nodes."""

from dataclasses import replace

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import items
from clusters.domain.values.node_states import IN_SERVICE
from clusters.presenters.lists.columns.shared import (
    information_column,
    name_column,
    order_by,
    status_column,
)
from clusters.presenters.lists.definition import BESIDE_PANES, Cell, Column, Width
from clusters.presenters.words import states, values
from clusters.presenters.words.names import Names


def _processors(node: items.Node, names: Names) -> str:
    return _("unknown") if node.cpus is None else str(node.cpus or "–")


def _processor_use(node: items.Node, names: Names) -> Cell:
    return Cell(css="gauge", processors=node.id) if node.state in IN_SERVICE else Cell("–", "gauge")


NODE_FILE_COLUMNS = (
    name_column("server", Width("minmax(118px, 0.4fr)")),
    replace(status_column(states.node_mark, Width("minmax(142px, 170px)")), prefers_extra=True),
    Column(
        "assigned",
        lazy("Assigned Vote"),
        lambda node, names: str(node.assigned_vote),
        order_by("assigned_vote"),
        "num",
        width=Width("104px", dutch="126px"),
    ),
    Column(
        "vote",
        lazy("Current Vote"),
        lambda node, names: str(node.current_vote),
        order_by("current_vote"),
        "num",
        width=Width("96px", dutch="100px"),
    ),
    Column(
        "cpus",
        lazy("Processors"),
        _processors,
        order_by("-cpus"),
        "num",
        width=Width("96px", default_above=BESIDE_PANES),
    ),
    Column(
        "memory",
        lazy("Assigned Memory"),
        lambda node, names: values.memory_in_use(node.memory_used_mb, node.memory_mb),
        order_by("-memory_used_mb"),
        "num cell-node",
        width=Width("144px", dutch="156px"),
    ),
    information_column(Width("minmax(110px, 2fr)", dutch="minmax(84px, 2fr)")),
)
NODE_COLUMNS = (
    *NODE_FILE_COLUMNS[:-1],
    Column("processor-use", lazy("Processor Use"), _processor_use, css="gauge", width=Width("138px")),
    NODE_FILE_COLUMNS[-1],
)
