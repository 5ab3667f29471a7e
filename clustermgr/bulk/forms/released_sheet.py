"""Reads a CSV file as version 1.3.0 did. Its programs see no preview, and rely on other columns being ignored."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache, cached_property

from django.utils.translation import gettext as _

from clustermgr.bulk.domain.wishes import How, Wish
from clustermgr.bulk.forms.settings_sheet import CLUSTER, NAME, RolesByName, SettingsSheet, cell_value
from clustermgr.bulk.forms.table import unmarked
from clustermgr.bulk.forms.typed_values import compared, in_all_languages
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.each_line import before_heading
from clustermgr.bulk.presenters.settings_sheet import EMPTY_REMOVES, RELEASED, Cells
from clusters.domain.commands import setting_text
from clusters.models import Cluster
from clusters.presenters.sheets.sheets import FORMULAS


class ReleasedSheet(SettingsSheet):
    """Knows only virtual machines and the settings `RELEASED`. Cells such as "-" and "unknown" are ordinary values."""

    def _known_headings(self) -> Mapping[str, str]:
        return _headings()

    def _roles_by_name(self, cluster: Cluster) -> RolesByName:
        return self._machines_by_name(cluster)

    def _read(self, number: int, row: Sequence[str]) -> None:
        """Ignore cells after the last heading."""
        super()._read(number, row[: len(self._columns)])

    def _wish(self, cells: Cells, role: str, setting: str, cell: str) -> Wish | None:
        if self._is_result:
            return super()._wish(cells, role, setting, cell)
        if self._is_as_exported(cells, role, setting, unmarked(cell)):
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
        for setting in RELEASED:
            yield setting, texts.label(setting)

    return in_all_languages(labels)


@cache
def _result_headings() -> Collection[str]:
    return in_all_languages(lambda: [(setting, before_heading(setting)) for setting in RELEASED])
