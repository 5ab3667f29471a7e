"""Creates tabs from a list of facts or columns, so that they need no function of their own."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any

from django.utils.functional import Promise

from clusters.presenters.details.details import TabSpec, TabSubject
from clusters.presenters.lists.definition import Cell, Column
from clusters.presenters.lists.facts import Fact, Facts, FactTable, Note, TableRow
from clusters.presenters.words.fields import value_word

TABLE = "clusters/details/_table.html"
FACTS = "clusters/details/_facts.html"


@dataclass(frozen=True, slots=True)
class FieldFact:
    """A fact that is a field of the object. Without `format`, `value_word` formats it."""

    label: Promise
    field: str
    format: Callable[[Any], str] | None = None

    def of(self, subject: TabSubject) -> Fact:
        """Return the fact of this object."""
        value = getattr(subject.item, self.field)
        return Fact(str(self.label), self.format(value) if self.format else value_word(subject.kind, self.field, value))


def _no_notes(subject: TabSubject) -> tuple[Note, ...]:
    return ()


def facts_tab(
    name: str,
    label: Promise,
    *columns: tuple[FieldFact, ...],
    notes: Callable[[TabSubject], tuple[Note, ...]] = _no_notes,
) -> TabSpec:
    """Return a tab with columns of facts, under notes if there are any."""

    def build(subject: TabSubject) -> Facts:
        return Facts(tuple(tuple(fact.of(subject) for fact in column) for column in columns), notes(subject))

    return TabSpec(name, label, FACTS, build)


def table_tab(
    name: str, label: Promise, items: Callable[[TabSubject], Iterable[Any]], *columns: Column, empty: Promise
) -> TabSpec:
    """Return a tab with a row for each of the items; `empty` is shown if there are none."""

    def build(subject: TabSubject) -> FactTable:
        heads = tuple(str(column.label) for column in columns)
        rows = tuple(TableRow(tuple(_cell(column, item, subject) for column in columns)) for item in items(subject))
        return FactTable(str(label), heads, rows, str(empty))

    return TabSpec(name, label, TABLE, build)


def _cell(column: Column, item: Any, subject: TabSubject) -> Cell:
    cell = column.cell(item, subject.names)
    return replace(cell, slug=subject.slug) if cell.at else cell
