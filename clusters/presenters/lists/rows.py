"""Rows of lists: the smallest part of a page that is sent to browsers when it changes.

A row depends only on the object, its extra, the names of the nodes and the language, so all browsers can share it.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from clusters.domain.keys import Key, dom_id
from clusters.presenters.lists.definition import Cell, Column
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.page_urls import page_url
from clusters.presenters.words.names import Names


@dataclass(frozen=True, slots=True)
class Row:
    """The content of `clusters/lists/_row.html`."""

    dom_id: str
    kind: str
    id: str
    name: str
    href: str
    calm: bool
    cells: tuple[Cell, ...]
    slug: str


def present_row(kind: str, item: Any, names: Names, slug: str, extra: Any = None) -> Row:
    """Return the row of an item of the domain, a LogEntry or an Operation. Raises KeyError if the kind has no list."""
    return present_rows(kind, [item], names, slug, [extra])[0]


def present_rows(kind: str, items: Sequence[Any], names: Names, slug: str, extras: Sequence[Any]) -> tuple[Row, ...]:
    """Return the rows of several objects, each with its extra."""
    list_kind = KINDS[kind]
    by_column = [_cells(column, items, extras, names) for column in list_kind.columns]
    rows = []
    for item, cells in zip(items, zip(*by_column, strict=True), strict=True):
        key = str(getattr(item, list_kind.key))
        name = list_kind.name(item, names)
        is_calm = list_kind.is_calm(item)
        rows.append(Row(dom_id(Key(kind, key)), kind, key, name, href(kind, slug, key), is_calm, cells, slug))
    return tuple(rows)


def _cells(column: Column, items: Sequence[Any], extras: Sequence[Any], names: Names) -> list[Cell]:
    cells = column.cells(extras if column.of_extras else items, names)
    if not column.prefers_extra:
        return cells
    return [replace(cell, mark=extra) if extra else cell for cell, extra in zip(cells, extras, strict=True)]


def href(kind: str, slug: str, key: str) -> str:
    """Return the URL of the object's page, or of its list if it has no page."""
    return page_url(kind, slug, key) if kind in ("role", "node") else page_url(KINDS[kind].page, slug)
