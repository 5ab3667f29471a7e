"""The columns that a user can switch on and off.

All users share the rendered rows, so a style sheet hides the columns by their number. The name cannot be hidden.
"""

from collections.abc import Collection
from dataclasses import dataclass

from clusters.presenters.lists.definition import Column
from clusters.presenters.lists.kinds import KINDS


@dataclass(frozen=True, slots=True)
class ColumnChoice:
    """`number` is its position in the row. If it is neither hidden nor shown, the width of the window decides."""

    name: str
    label: str
    number: int
    is_hidden: bool
    is_shown: bool
    is_offered: bool = True


def choices(
    kind: str, hidden: Collection[str] = (), shown: Collection[str] = (), *, is_measured: bool = True
) -> tuple[ColumnChoice, ...]:
    """Return all columns except the name. Without `is_measured`, the cluster has no readings."""
    found = []
    for number, column in enumerate(KINDS[kind].columns, 1):
        is_offered = is_measured or not column.is_measured
        is_hidden = not is_offered or _is_hidden(column, hidden, shown)
        is_shown = column.name in shown and not is_hidden
        if column.css != "name":
            found.append(ColumnChoice(column.name, str(column.label), number, is_hidden, is_shown, is_offered))
    return tuple(found)


def _is_hidden(column: Column, hidden: Collection[str], shown: Collection[str]) -> bool:
    return column.name in hidden or (column.part_of in hidden and column.name not in shown)
