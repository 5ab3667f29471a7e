"""Reads a CSV file as version 1.3.0 did. Its programs see no preview, and rely on other columns being ignored."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache, cached_property

from django.utils.translation import gettext as _

from clustermgr.bulk.domain.wishes import How, Wish
from clustermgr.bulk.forms.settings_sheet import CLUSTER, EXPORT_ID, NAME, SettingsSheet, cell_value
from clustermgr.bulk.forms.sheet_lines import Found, Kinds
from clustermgr.bulk.forms.typed_values import compared, in_all_languages
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.each_line import before_heading
from clustermgr.bulk.presenters.settings_sheet import EMPTY_REMOVES, RELEASED
from clusters.domain.commands import setting_text
from clusters.presenters.sheets.sheets import FORMULAS
from vms.domain.items import VirtualMachine


class ReleasedSheet(SettingsSheet):
    """Knows only virtual machines and the settings `RELEASED`. Cells such as "-" and "unknown" are ordinary values."""

    def _known_headings(self) -> Mapping[str, str]:
        return _headings()

    def _column_remarks(self) -> Iterator[str]:
        known = super()._known_headings()
        has_settings = any(compared(name) in known for name in self.ignored_columns)
        advice = _("A script must send confirm=1 to import all settings.") if has_settings else ""
        return (f"{remark} {advice}".strip() for remark in super()._column_remarks())

    def _kinds(self) -> Kinds:
        return (VirtualMachine,)

    def _read(self, number: int, row: Sequence[str]) -> None:
        """Ignore cells after the last heading."""
        super()._read(number, row[: len(self._columns)])

    def _wish(self, found: Found, setting: str, cell: str) -> Wish | None:
        if self._is_result or self.has_export_ids:
            return super()._wish(found, setting, cell)
        cells, role = found.cells, found.role
        if self._is_present(found, setting, cell):
            return None
        if not cell and setting not in EMPTY_REMOVES:
            return None
        if cell.startswith("'") and cell[1:].lstrip().startswith(FORMULAS):
            cell = cell[1:]
        value = cell_value(setting, cell, cells.nodes)
        # A file with the value in effect must not withdraw a change that waits for the next start.
        subject = cells.values.role(role) if setting == "priority" else cells.values.machine(role)
        if subject and value == setting_text(getattr(subject, setting)):
            return None
        return Wish(setting, How.SET, value)

    @cached_property
    def _is_result(self) -> bool:
        """Whether the console wrote the file for a result. Its word "unchanged" must not become a tag or a note."""
        return any(compared(heading) in _result_headings() for heading in self._table.headings)


@cache
def _headings() -> Mapping[str, str]:
    def labels() -> Iterator[tuple[str, str]]:
        yield NAME, _("Name")
        yield CLUSTER, _("Cluster")
        yield EXPORT_ID, _("Export ID")
        for setting in RELEASED:
            yield setting, texts.label(setting)

    return in_all_languages(labels)


@cache
def _result_headings() -> Collection[str]:
    return in_all_languages(lambda: [(setting, before_heading(setting)) for setting in RELEASED])
