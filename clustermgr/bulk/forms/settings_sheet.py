"""Reads the wishes in a CSV file. Each heading and cell is used, named as ignored, or refused with its line."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial

from django.conf import settings
from django.core.exceptions import ValidationError
from django.utils import translation
from django.utils.translation import gettext as _

from clustermgr.bulk.domain import notices
from clustermgr.bulk.domain.export_ids import parse_export_id
from clustermgr.bulk.domain.lines import Line
from clustermgr.bulk.domain.planning import Selected
from clustermgr.bulk.domain.wishes import How, Wish, wanted
from clustermgr.bulk.forms.changes import objects_of
from clustermgr.bulk.forms.damaged_cells import edited_text, is_unedited
from clustermgr.bulk.forms.sheet_lines import Destination, Found, Kinds, LineFinder, WrongLine
from clustermgr.bulk.forms.table import Table, read_table, unmarked
from clustermgr.bulk.forms.typed_values import compared, in_all_languages, not_a_choice, typed_value
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.parts import short
from clustermgr.bulk.presenters.settings_sheet import EMPTY_REMOVES, MAIN_COLUMNS, Cells, editable_cell
from clusters.domain.commands.role_settings import ROLE_SETTINGS
from clusters.domain.commands.setting_values import Names, Number, Text, WrongValue
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.observing.identities import identity_of
from clusters.models import Cluster
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.words import values
from clusters.presenters.words.sentences import sentence
from vms.domain.items import VirtualMachine
from vms.domain.shared_settings import SHARED, Present, is_same
from vms.domain.windows.windows_settings import is_real_windows

NAME = "name"
CLUSTER = "cluster"
EXPORT_ID = "export-id"
POWERSHELL_TITLE = "#TYPE "


class SettingsSheet:
    """The roles of a file with their wishes, and `remarks` about all that is not used. Raises ValidationError.

    With `only`, all other lines are skipped.
    """

    def __init__(self, text: str, destination: Destination, only: Collection[str] = ()) -> None:
        known = _headings()
        table = read_table(text, partial(_count_headings, known))
        self._table = table
        self._columns = _columns(known, table)
        self._is_list_of_roles = not _list_headings().keys().isdisjoint(map(compared, table.headings))
        kinds: Kinds = (Role, VirtualMachine) if self._is_list_of_roles else (VirtualMachine, Role)
        self._finder = LineFinder(destination, kinds)
        self._exported_texts = cache(_exported_texts)
        self._first_lines: dict[tuple[int, str], int] = {}
        self._emptied: set[str] = set()
        self._with_placeholders: set[str] = set()
        self._repeated: set[tuple[int, str]] = set()
        self._has_export_ids = EXPORT_ID in self._columns
        self.selection = defaultdict[Cluster, list[Selected]](list)
        self.notices = defaultdict[Cluster, set[Message]](set)
        self.ignored_columns = _ignored_columns(table, self._columns)
        self.remarks = [*_ignored_titles(table), *self._column_remarks()]
        refused = 0
        for number, cells in (row for row in table.rows if not only or str(row[0]) in only):
            try:
                self._read(number, cells)
            except WrongLine as wrong:
                refused += 1
                name = short(dict(zip(self._columns, cells, strict=False)).get(NAME, ""))
                remark = _("Line %(number)s (%(name)s) is refused. %(why)s")
                self.remarks.append(remark % {"number": number, "name": name or texts.NONE, "why": wrong})
        if refused and self.selection:
            self.notices[next(iter(self.selection))].add(notices.lines_refused(refused))
        if self._emptied:
            remark = _("Emptied cells are ignored for settings that need a value: %(names)s.")
            self.remarks.append(remark % {"names": ", ".join(sorted(self._emptied))})
        if self._with_placeholders:
            remark = _(
                "The words “unknown” and “unchanged” keep the current value of: %(names)s. To enter one as a text, "
                "put an apostrophe before it."
            )
            self.remarks.append(remark % {"names": ", ".join(sorted(self._with_placeholders))})
        for cluster, roles in self.selection.items():
            roles[:] = [one for one in roles if (cluster.pk, one.role) not in self._repeated]

    def _column_remarks(self) -> Iterator[str]:
        if self.ignored_columns:
            yield _("These columns are ignored: %(names)s.") % {"names": ", ".join(self.ignored_columns)}

    def _read(self, number: int, row: Sequence[str]) -> None:
        if any(row[len(self._columns) :]):
            raise WrongLine(_("It has more cells than headings. Put quotation marks around a text with a separator."))
        if self._has_export_ids and len(row) <= self._columns.index(EXPORT_ID) and parse_export_id(row[-1]):
            raise WrongLine(_("It has fewer cells than headings. Check its separators."))
        cells = {column: cell for column, cell in zip(self._columns, row, strict=False) if column}
        name, cluster_name, export_id = (unmarked(cells.pop(column, "")) for column in (NAME, CLUSTER, EXPORT_ID))
        found, exported = self._finder.find(name, cluster_name, export_id)
        if (first := self._first_lines.setdefault((found.cluster.pk, found.role), number)) != number:
            self._repeated.add((found.cluster.pk, found.role))
            error = _("This virtual machine is already in line %(number)s. Keep one line for each virtual machine.")
            raise WrongLine(error % {"number": first})
        wishes = []
        for setting, cell in cells.items():
            try:
                wish = self._edit(found, exported, setting, cell) if exported else self._wish(found, setting, cell)
            except WrongValue as wrong:
                raise WrongLine(f"{texts.label(setting)}: {sentence(wrong.refusal)}") from None
            if wish:
                wishes.append(wish)
        earlier = None
        if wishes and exported is None:
            self.notices[found.cluster].add(notices.EXPORT_UNKNOWN if export_id else notices.NO_EXPORT_ID)
        elif wishes and exported and exported.cluster == found.cluster:
            earlier = Line(found.role, found.name, identity_of(exported.cells.values.state, found.role))
        self.selection[found.cluster].append(Selected(found.role, found.name, wishes, earlier))

    def _edit(self, found: Found, exported: Found, setting: str, cell: str) -> Wish | None:
        """Return None unless the cell has another value than in the export. Raises WrongValue."""
        if self._is_unedited(exported, setting, cell):
            if found.cells is not exported.cells and not self._is_unedited(found, setting, cell):
                self.notices[found.cluster].add(notices.CHANGED_SINCE_EXPORT)
            return None
        if not isinstance(SHARED[setting].kind, Names | Text) and self._keeps_value(setting, cell):
            return None
        text = edited_text(cell, exported.cells.editable_text(setting, exported.role))
        before = exported.cells.values.of(setting, exported.role)
        if not isinstance(before, str):
            return _wish_of(found, setting, text) if text else None
        wish = _wish_of(found, setting, text, empty_removes=True)
        if wish is None and not text:
            self._emptied.add(texts.label(setting))
        if wish is None or is_same(setting, before, wanted(SHARED[setting].kind, wish, before)):
            return None
        return replace(wish, exported=before)

    def _wish(self, found: Found, setting: str, cell: str) -> Wish | None:
        """Return the wish of a cell whose exported value is unknown. Raises WrongValue."""
        if self._is_present(found, setting, cell):
            return self._kept(found, setting) if cell else None
        if self._keeps_value(setting, cell):
            return None
        if cell == "?" and setting not in EMPTY_REMOVES:  # a dash, saved as ASCII
            raise WrongValue(say("bulk-lost-characters", value=cell))
        present = found.cells.editable_text(setting, found.role)
        return _wish_of(found, setting, edited_text(cell, present))

    def _keeps_value(self, setting: str, cell: str) -> bool:
        """Return whether the cell is a placeholder. The user is told, because the word may be meant as a value."""
        if texts.is_placeholder(cell):
            self._with_placeholders.add(texts.label(setting))
            return True
        return False

    def _kept(self, found: Found, setting: str) -> Wish | None:
        """Windows may turn out to have another value. A file with chosen columns means its own then."""
        values = found.cells.values
        is_chosen = len(self._columns) < len(ROLE_SETTINGS) and not self._is_list_of_roles
        if is_chosen and is_real_windows(values.state) and isinstance(present := values.of(setting, found.role), str):
            return Wish(setting, How.SET, present)
        return None

    def _is_present(self, found: Found, setting: str, cell: str) -> bool:
        """Return whether one of the console's files would have this cell now."""
        if not self._has_export_ids and is_unedited(cell, found.cells.text(setting, found.role)):
            return True
        return self._is_unedited(found, setting, cell)

    def _is_unedited(self, found: Found, setting: str, cell: str) -> bool:
        if cell == found.cells.editable_text(setting, found.role):
            return True
        role = found.cells.values.role(found.role)
        listed_mb = role.known_memory_mb if role and self._is_list_of_roles and setting == "memory_mb" else None
        spellings = self._exported_texts(found.cells, setting, found.cells.values.of(setting, found.role), listed_mb)
        return any(is_unedited(cell, text) for text in spellings)


def _exported_texts(cells: Cells, setting: str, value: Present, listed_mb: int | None) -> set[str]:
    """Return the cell in each language. The page Roles has the memory that is assigned now."""
    found = set()
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            found.add(editable_cell(setting, value, cells.nodes))
            if listed_mb is not None:
                found.add(str(values.exact_size(listed_mb)))
    return found


def _wish_of(found: Found, setting: str, text: str, *, empty_removes: bool = False) -> Wish | None:
    """Raises WrongValue."""
    cells, kind = found.cells, SHARED[setting].kind
    if not (text or empty_removes or setting in EMPTY_REMOVES):
        return None
    if not text or (text in (texts.NONE, "-") and setting != "notes"):
        is_number_needed = isinstance(kind, Number) and not kind.may_be_empty and setting in MAIN_COLUMNS
        is_removable = not (is_number_needed or texts.choices(setting))
        is_known = isinstance(cells.values.of(setting, found.role), str)
        return Wish(setting, How.CLEAR) if is_removable and is_known else None
    if objects := objects_of(setting, cells.values.state):
        return Wish(setting, How.SET, _one_of(objects, text))
    return Wish(setting, How.SET, _cell_value(setting, text, cells.nodes))


def _cell_value(setting: str, cell: str, nodes: Mapping[str, str]) -> str:
    """Return the value as commands contain it. Raises WrongValue."""
    if setting == "tags":  # in a file, a semicolon separates them too
        cell = cell.replace(";", ",")
    return typed_value(setting, cell, nodes)


def _one_of(objects: Mapping[str, str], cell: str) -> str:
    """Return the medium, switch or network with this id or name. Raises WrongValue."""
    for value, name in objects.items():
        if compared(cell) in (compared(value), compared(str(name))):
            return value
    raise WrongValue(not_a_choice(cell, objects.values()))


@cache
def _headings() -> Mapping[str, str]:
    """Return the settings by heading. The list of roles has its own word for the priority."""

    def labels() -> Iterator[tuple[str, str]]:
        yield from (
            (NAME, _("Name")),
            (CLUSTER, _("Cluster")),
            (EXPORT_ID, _("Export ID")),
            ("priority", _("Priority")),
        )
        yield from ((setting, texts.label(setting)) for setting in SHARED)

    return in_all_languages(labels)


@cache
def _list_headings() -> Mapping[str, str]:
    return in_all_languages(
        lambda: ((one.name, str(one.label)) for one in KINDS["role"].columns if one.name == "owner")
    )


def _count_headings(known: Mapping[str, str], cells: list[str]) -> int:
    found = [known[text] for text in map(compared, cells) if text in known]
    return len(found) if NAME in found else 0


def _columns(known: Mapping[str, str], table: Table) -> list[str]:
    """Return what each column contains: the name, the cluster, a setting, or "". Raises ValidationError."""
    columns = [known.get(compared(cell), "") for cell in table.headings]
    if SHARED.keys().isdisjoint(columns):
        names = ", ".join(map(texts.label, MAIN_COLUMNS))
        raise ValidationError(_("No column has settings. Use these headings: %(names)s.") % {"names": names})
    for place, column in enumerate(columns):
        if column and column in columns[:place]:
            error = _("The column “%(name)s” is in the file twice. Remove one of them.")
            raise ValidationError(error % {"name": table.headings[place]})
    if not table.rows:
        raise ValidationError(_("The file has only headings. Add a line for each virtual machine."))
    # A separator at the end of the headings must not hide that a line has too many cells.
    while not table.headings[len(columns) - 1]:
        columns.pop()
    return columns


def _ignored_titles(table: Table) -> Iterator[str]:
    for number, cells in table.titles:
        if not cells[0].startswith(POWERSHELL_TITLE):
            yield _("Line %(number)s is ignored, because it is above the headings.") % {"number": number}


def _ignored_columns(table: Table, columns: Sequence[str]) -> list[str]:
    return [
        short(heading) or _("column %(number)s") % {"number": place + 1}
        for place, (heading, column) in enumerate(zip(table.headings, columns, strict=False))
        if not column and (heading or any(any(cells[place : place + 1]) for _number, cells in table.rows))
    ]
