"""Lists and histories as CSV files for spreadsheet programs, in UTF-8 and with times in UTC.

Cells are separated by commas, or by semicolons for programs that expect them, such as Excel in Dutch and German.

Names can contain any text, and spreadsheet programs execute cells that begin like a formula. Such cells therefore begin
with an apostrophe, which marks them as text.
"""

import csv
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from io import StringIO
from itertools import chain, islice
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from clusters.presenters.details.why import PastMove, present_move, transitions
from clusters.presenters.editable_csv import protected
from clusters.presenters.lists import listing
from clusters.presenters.lists.definition import Cell, Column
from clusters.presenters.lists.extras import extras_of
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.operations.description import describe, with_moves
from clusters.presenters.past_records import operation_then
from clusters.presenters.words.names import Names, names_of

ROWS_PER_QUERY = 500
ROWS_PER_BATCH = 2000
LINES_PER_CHUNK = 10_000
"""More than the roles of a large cluster: each chunk is passed between threads, which takes time."""
FORMULAS = tuple("=+-@＝＋－＠")
HARMLESS = re.compile(rf"[^\s,;{re.escape(''.join(FORMULAS))}][^,;\t\r\n]*")
"""A cell that neither begins like a formula nor contains a character at which some programs begin a new cell."""
FORMULA_INSIDE = re.compile(rf"([,;\t\r\n]\s*)(?=[{re.escape(''.join(FORMULAS))}])")
"""A formula after a character at which some programs begin a new cell."""
BYTE_ORDER_MARK = "\ufeff"  # without it, Excel does not recognize UTF-8

# These headings differ from those on the page, because programs use them to find the columns.
HEADINGS = {
    "node": {"memory": gettext_lazy("Memory in use")},
    "network": {"migration": gettext_lazy("Live migration")},
    "operation": {"who": gettext_lazy("Who"), "at": gettext_lazy("Asked")},
}

# Fields that the list does not show, by their heading. Reports need the reason of each operation.
EXTRA_FIELDS = {"operation": {gettext_lazy("Reason"): "reason"}}
CHANGE_HEADINGS = (gettext_lazy("Settings"), gettext_lazy("From"), gettext_lazy("To"))
LAST_FIELDS = {"operation": {gettext_lazy("Token"): "token_name"}}

# Columns that contain only this field, without what the list adds to it. Programs compare their texts.
PLAIN_FIELDS = {"operation": {"who": "requested_by_name"}}

Line = Sequence[str]

IMPORT_COLUMNS: ListRegistry[Callable[[Cluster], Mapping[str, Callable[[str], str]]]] = ListRegistry()
"""Functions that return the columns that an import of roles needs: by heading, the cell for the id of a role."""


def csv_text(lines: Iterable[Line], separator: str = ",") -> Iterator[str]:
    """Yield the text of the CSV file in chunks, because a long history is never completely in memory."""
    rest = iter(lines)
    start = BYTE_ORDER_MARK
    while chunk := list(islice(rest, LINES_PER_CHUNK)):
        buffer = StringIO()
        # Most cells of a column have the same few texts.
        safe = {cell: without_formulas(cell) for cell in set(chain.from_iterable(chunk))}
        csv.writer(buffer, delimiter=separator).writerows(map(safe.__getitem__, line) for line in chunk)
        yield start + buffer.getvalue()
        start = ""


def without_formulas(cell: str) -> str:
    """Return the cell so that no spreadsheet program executes it as a formula."""
    if HARMLESS.fullmatch(cell):
        return cell
    safe = FORMULA_INSIDE.sub(r"\1'", cell)
    return f"'{safe}" if cell.lstrip().startswith(FORMULAS) or cell.startswith(("\t", "\r", "\n")) else safe


def list_sheet(cluster: Cluster, spec: ListSpec) -> Iterator[Line]:
    """Yield all rows that match the filter of the list, in its order."""
    extra = EXTRA_FIELDS.get(spec.kind, {})
    last = LAST_FIELDS.get(spec.kind, {})
    plain = PLAIN_FIELDS.get(spec.kind, {})
    # New columns come last, because programs may find the others by their position.
    changes = CHANGE_HEADINGS if spec.kind == "operation" else ()
    headings = HEADINGS.get(spec.kind, {})
    columns = KINDS[spec.kind].file_columns or KINDS[spec.kind].columns
    yield [*(str(headings.get(column.name, column.label)) for column in columns), *map(str, (*extra, *changes, *last))]
    state = state_of(cluster)
    names = names_of(state)
    rest = iter(_all(cluster, spec))
    while rows := list(islice(rest, ROWS_PER_BATCH)):
        cells: list[Iterable[str]] = [
            _field_texts(plain[column.name], rows) if column.name in plain else _column_texts(column, rows, names)
            for column in columns
        ]
        cells += [_field_texts(field, rows) for field in extra.values()]
        cells += zip(*(_change_cells(row, state, names) for row in rows), strict=True) if changes else ()
        cells += [_field_texts(field, rows) for field in last.values()]
        yield from zip(*cells, strict=True)


def editable_roles_sheet(cluster: Cluster, spec: ListSpec, chosen: Collection[str] = ()) -> Iterator[Line]:
    """Yield the list of roles, so that it can be edited and imported. The state of the cluster must be loaded once.

    The `chosen` columns of the page are added. Their headings keep an import from taking them for settings: the page
    has only the first line of a note, for example.
    """
    columns = [one for one in KINDS["role"].columns if one.name in chosen and one.of_extras and not one.is_measured]
    read_only = (_("%(column)s (read-only)") % {"column": column.label} for column in columns)
    added = {heading: cell for columns in IMPORT_COLUMNS for heading, cell in columns(cluster).items()}
    lines = list_sheet(cluster, spec)
    yield [*next(lines), *read_only, *added]
    machine_of = extras_of("role").finder(cluster)
    names = names_of(state_of(cluster))
    for role, (name, *cells) in zip(_all(cluster, spec), lines, strict=True):
        machine = machine_of(role) if columns else None
        shown = (_whole_text(column.cell(machine, names)) for column in columns)
        yield [protected(name), *cells, *shown, *(cell(role.id) for cell in added.values())]


def _whole_text(cell: Cell) -> str:
    """Return also what the page shows only under the pointer, or counts in the browser."""
    if cell.since:
        return _("since %(time)s") % {"time": moment(cell.since)}
    return cell.title or cell.text


def move_sheet(cluster: Cluster, kind: str, key: str, cause: str) -> Iterator[Line]:
    """Yield all recorded moves of an object, or those with one cause, newest first."""
    yield [_("When"), _("From"), _("To"), _("How"), _("Cause"), _("Why"), _("Who"), _("Took"), _("Token")]
    names = names_of(state_of(cluster))
    for transition in _stored(transitions(cluster, kind, key, cause).order_by("-at", "-id")):
        yield _move(present_move(transition, names))


def _change_cells(operation: Operation, state: State, names: Names) -> Line:
    description = describe(operation, state, names)
    return ["; ".join(description.settings), description.source, description.target]


def _move(move: PastMove) -> Line:
    why = (move.cause, move.evidence, move.account)
    return [moment(move.at), move.source, move.target, move.method, *why, move.duration, move.token]


def _all(cluster: Cluster, spec: ListSpec) -> Iterable[Any]:
    if spec.kind in listing.STORED:
        found = listing.stored(cluster, spec)
        return map(operation_then, _stored(with_moves(found) if spec.kind == "operation" else found))
    rows = {item.id: item for item in state_of(cluster).kinds.get(spec.kind, {}).values()}
    return [rows[key] for key in listing.every(cluster, spec) if key in rows]


def _stored(rows: QuerySet[Any]) -> Iterator[Any]:
    return rows.iterator(chunk_size=ROWS_PER_QUERY)


def _field_texts(field: str, rows: Sequence[Any]) -> list[str]:
    return [str(getattr(row, field)) for row in rows]


def _column_texts(column: Column, rows: Sequence[Any], names: Names) -> Iterable[str]:
    """Return the text of the column for each object."""
    return map(_text, column.cells(rows, names))


def _text(cell: Cell) -> str:
    if cell.mark:
        return cell.mark.word
    return moment(cell.at) if cell.at else cell.text


def moment(at: datetime) -> str:
    """Return a time in UTC, in a format that spreadsheet programs recognize."""
    return f"{at.astimezone(UTC):%Y-%m-%d %H:%M:%S}"
