"""The settings of many virtual machines as a CSV file, to be changed in a spreadsheet program.

Files are read as people save them: in UTF-8, UTF-16 or Windows-1252, with commas, semicolons or tabs, with headings in
any language of the console, in any order, and with blank lines.
"""

import csv
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cache
from io import StringIO

from django.conf import settings
from django.core.exceptions import ValidationError
from django.utils import translation
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message
from clusters.domain.text.amounts import is_between
from clusters.domain.text.text_files import DamagedText, NotText, text_of
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import state_of
from clusters.presenters.sheets.sheets import FORMULAS
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.commands import SetMachine
from vms.domain.items import VirtualMachine
from vms.domain.settings import refusal
from vms.forms.fields import GigabytesField
from vms.forms.new_machine import MAX_CPUS, MAX_MEMORY_GB
from vms.forms.settings import plain_lines, without_spaces
from vms.presenters.machine_settings import SETTINGS
from vms.words.actions import OFFLINE_ACTIONS

MAX_BYTES = 2 * 1024**2
MAX_LINES = 10_000
NO_TABLE = lazy("This is not a CSV file. Save the table as CSV.")
CLUSTER = lazy("Cluster")
NAME = lazy("Name")
_SETTINGS = {setting.field: setting for setting in SETTINGS}
COLUMNS = tuple(_SETTINGS[field] for field in ("memory", "cpus", "priority", "offline_action", "tags", "notes"))
DECIMAL = re.compile(r"\d+[.,]\d{1,2}|\d(?:[.,]\d+)?[Ee]\+?0?\d", re.ASCII)
"""Three digits after a comma or point could also be thousands."""
KEEPS_IF_EMPTY = frozenset({"memory", "cpus", "priority", "offline_action"})
"""An empty cell in these columns changes nothing. In the others it removes the text."""


@dataclass(frozen=True, slots=True)
class SheetLine:
    """One machine of the file: its changed settings with both values, or why it cannot be changed.

    If the cluster refuses the command, `refusal` is the reason.
    """

    number: int
    name: str
    cluster: Cluster | None
    command: SetMachine | None = None
    changes: tuple[tuple[str, str, str], ...] = ()
    error: str = ""
    refusal: Message = NOTHING

    @property
    def is_change(self) -> bool:
        """Whether this line changes something."""
        return self.command is not None and not self.error


def sheet(clusters: Iterable[Cluster]) -> Iterator[Sequence[str]]:
    """Yield the headings, and a line for each virtual machine of the clusters."""
    yield [str(CLUSTER), str(NAME), *(str(column.label) for column in COLUMNS)]
    for cluster in clusters:
        state = state_of(cluster)
        for vm in sorted(state.all(VirtualMachine), key=lambda vm: vm.name):
            if role := state.find(Role, vm.role):
                cells = (column.show(text) if (text := column.read(vm, role)) else "" for column in COLUMNS)
                yield [cluster.name, vm.name, *cells]


def read_lines(text: str, clusters: Sequence[Cluster]) -> list[SheetLine]:
    """Return the lines of a file, compared with the present settings. Raises ValidationError for an unreadable file."""
    rows = _rows(text)
    if len(rows) > MAX_LINES:
        raise ValidationError(_("The file has more than %(count)s lines.") % {"count": MAX_LINES})
    numbered = [(number, row) for number, row in enumerate(rows, start=1) if any(cell.strip() for cell in row)]
    if not numbered:
        raise ValidationError(_("The file is empty."))
    (_number, head), *body = numbered
    columns = _columns(head)
    if not body:
        raise ValidationError(_("The file has only headings. Add a line for each virtual machine."))
    machines = _machines(clusters)
    first_lines = dict[tuple[int, str], int]()
    return [_line(number, dict(zip(columns, row, strict=False)), machines, first_lines) for number, row in body]


def decoded(raw: bytes) -> str:
    """Return the text of a file. Raises ValidationError if it is too large or no text."""
    if len(raw) > MAX_BYTES:
        raise ValidationError(_("The file is larger than %(size)s MB.") % {"size": MAX_BYTES // 1024**2})
    try:
        return text_of(raw)
    except DamagedText as damaged:
        error = _("Line %(number)s contains a damaged character. Correct it, and save the file as UTF-8.")
        raise ValidationError(error % {"number": damaged.line}) from None
    except NotText:
        raise ValidationError(NO_TABLE) from None


def _rows(text: str) -> list[list[str]]:
    """Return the cells of each line."""
    first, _end, rest = text.lstrip().partition("\n")
    # With this line, Excel names the separator.
    if first.strip().lower().startswith("sep=") and len(first.strip()) <= len("sep=;"):
        text = rest
        first = rest.partition("\n")[0]
    try:
        return list(csv.reader(StringIO(text, newline=""), delimiter=max(",;\t", key=first.count)))
    except csv.Error:
        raise ValidationError(NO_TABLE) from None


def _columns(head: Sequence[str]) -> list[str]:
    """Return the name of each column: "name", "cluster", the field of a setting, or "" for an unknown one."""
    fields = _headings()
    columns = [fields.get(_plain(cell).casefold(), "") for cell in head]
    if "name" not in columns:
        raise ValidationError(_("The first line must have the headings, with a column “%(name)s”.") % {"name": NAME})
    if not {column.field for column in COLUMNS} & set(columns):
        names = ", ".join(str(column.label) for column in COLUMNS)
        raise ValidationError(_("No column has settings. Use these headings: %(names)s.") % {"names": names})
    for place, field in enumerate(columns):
        if field and field in columns[:place]:
            error = _("The column “%(name)s” is in the file twice. Remove one of them.")
            raise ValidationError(error % {"name": _plain(head[place])})
    return columns


@cache
def _headings() -> Mapping[str, str]:
    """Return the fields by heading, in all languages."""
    labels = {"name": NAME, "cluster": CLUSTER} | {column.field: column.label for column in COLUMNS}
    return {text: field for field, label in labels.items() for text in _in_all_languages(label)}


def _in_all_languages(text: Promise) -> Iterator[str]:
    for code, _name in settings.LANGUAGES:
        with translation.override(code):
            yield str(text).casefold()


def _plain(cell: str) -> str:
    """Return the cell without spaces, and without the apostrophe that marks a formula as text."""
    cell = cell.strip()
    return cell[1:] if cell.startswith("'") and cell[1:].lstrip().startswith(FORMULAS) else cell


Machines = Mapping[str, Sequence[tuple[Cluster, VirtualMachine, Role]]]


def _machines(clusters: Sequence[Cluster]) -> Machines:
    """Return all machines by name in lower case."""
    machines: dict[str, list[tuple[Cluster, VirtualMachine, Role]]] = {}
    for cluster in clusters:
        state = state_of(cluster)
        for vm in state.all(VirtualMachine):
            if role := state.find(Role, vm.role):
                machines.setdefault(vm.name.casefold(), []).append((cluster, vm, role))
    return machines


def _line(
    number: int, cells: Mapping[str, str], machines: Machines, first_lines: dict[tuple[int, str], int]
) -> SheetLine:
    """`first_lines` collects the number of the first line of each machine."""
    texts = {field: _plain(cell) for field, cell in cells.items() if field}
    name = texts.get("name", "")
    wanted = texts.get("cluster", "").casefold()
    namesakes = machines.get(name.casefold(), ())
    clusters = [entry[0] for entry in namesakes]
    named = [cluster for cluster in clusters if wanted in (cluster.name.casefold(), cluster.slug)]
    found = [entry for entry in namesakes if entry[0] in (named if wanted else all_clusters(clusters))]
    if len(found) != 1:
        several = _("Several clusters have this virtual machine. Add a column with the cluster.")
        return SheetLine(number, name, None, error=several if found else _("There is no such virtual machine."))
    cluster, vm, role = found[0]
    if (first := first_lines.setdefault((cluster.pk, vm.id), number)) != number:
        error = _("This virtual machine is already in line %(number)s. Keep one line for each virtual machine.")
        return SheetLine(number, vm.name, cluster, error=error % {"number": first})
    changed = []
    for column in COLUMNS:
        text = texts.get(column.field)
        if text is None or (not text and column.field in KEEPS_IF_EMPTY):
            continue
        try:
            value = READERS[column.field](text)
        except (ValidationError, ValueError):
            error = _("%(column)s: %(text)s is not valid.") % {"column": column.label, "text": text}
            return SheetLine(number, name, cluster, error=error)
        if value != column.read(vm, role):
            changed.append((column, value))
    command = SetMachine(vm.id, tuple((column.name, value) for column, value in changed))
    state = state_of(cluster)
    changes = tuple(
        (str(setting.label), setting.show(setting.read(vm, role)), setting.show(value)) for setting, value in changed
    )
    reason = refusal(state, command) if changed else NOTHING
    error = sentence(reason, names_of(state)) if reason else ""
    return SheetLine(number, vm.name, cluster, command if changed else None, changes, error, reason)


def _word(table: Mapping[int, Promise]) -> Callable[[str], str]:
    """Return the function that reads a number of the table, or its text in any language. It raises ValueError."""

    def read(text: str) -> str:
        for number, label in table.items():
            if text == str(number) or text.casefold() in _in_all_languages(label):
                return str(int(number))
        raise ValueError(text)

    return read


def _memory(text: str) -> str:
    return str(GigabytesField(least_mb=32, most_gb=MAX_MEMORY_GB).clean(text))


def _processors(text: str) -> str:
    """Read the number, also as spreadsheets write it: 4.0 or 4E+00. Raises ValueError."""
    if found := DECIMAL.fullmatch(text):
        number = Decimal(found[0].replace(",", "."))
        text = str(int(number)) if number == int(number) else text
    if not is_between(text, 1, MAX_CPUS):
        raise ValueError(text)
    return str(int(text))


READERS: Mapping[str, Callable[[str], str]] = {
    "memory": _memory,
    "cpus": _processors,
    "priority": _word(values.PRIORITIES),
    "offline_action": _word(OFFLINE_ACTIONS),
    "tags": lambda text: without_spaces(text.replace(";", ",")),
    "notes": plain_lines,
}
"""By column: the function that returns the value as commands contain it."""
