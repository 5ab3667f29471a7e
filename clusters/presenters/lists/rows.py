"""Rows of lists: the smallest part of a page that is sent to browsers when it changes.

A row depends only on the object, its extra, the names of the nodes and the language, so all browsers can share it.
"""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from clusters.domain.keys import Key, dom_id
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.kinds import KINDS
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
    list_kind = KINDS[kind]
    key = str(getattr(item, list_kind.key))
    cells = tuple([column.cell(extra if column.of_extras else item, names) for column in list_kind.columns])
    name = list_kind.name(item, names)
    is_calm = list_kind.is_calm(item)
    return Row(dom_id(Key(kind, key)), kind, key, name, href(kind, slug, key), is_calm, cells, slug)


def href(kind: str, slug: str, key: str) -> str:
    """Return the URL of the object's page, or of its list if it has no page."""
    return reverse(kind, args=[slug, key]) if kind in ("role", "node") else reverse(KINDS[kind].page, args=[slug])
