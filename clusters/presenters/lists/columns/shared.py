"""The columns and cells that several lists have."""

from collections.abc import Callable
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.values.legible import legible
from clusters.presenters.lists.definition import STATE, Cell, Column, Width
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark


def order_by(field: str) -> tuple[str, ...]:
    """Return the order by this field, and by name where it is the same."""
    return field, "name", "id"


def name_column(icon: str, width: Width) -> Column:
    return Column(
        "name",
        lazy("Name"),
        lambda item, names: Cell(legible(item.name), "name", icon),
        ("name", "id"),
        "name",
        width=width,
    )


def status_column(mark: Callable[[Any], StateMark], width: Width) -> Column:
    return Column("status", lazy("Status"), lambda item, names: mark(item), order_by(STATE), "cell-state", width=width)


def owner_name(item: Any, names: Names) -> str:
    return names.get(item.owner, item.owner)


def information_column(width: Width) -> Column:
    return Column(
        "information",
        lazy("Information"),
        lambda item, names: sentence(item.information, names),
        (),
        "info",
        width=width,
    )


def unknown_cell(css: str = "") -> Cell:
    """Return the dash for a value that is unknown. What does not apply is empty instead."""
    return Cell("–", css, title=_("unknown"))
