"""The settings of roles as a CSV file, to be changed in a spreadsheet program and imported."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache

from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.bulk.domain.export_ids import ExportId, digest_of
from clustermgr.bulk.domain.planning import Selected
from clustermgr.bulk.domain.wishes import cleared
from clustermgr.bulk.presenters import texts
from clusters.domain.commands import setting_text
from clusters.domain.commands.role_settings import ROLE_SETTINGS
from clusters.domain.commands.setting_values import Names, Text
from clusters.models import Cluster
from clusters.presenters.current_state import snapshot_of, state_of
from clusters.presenters.editable_csv import protected
from vms.domain.shared_settings import NOT_READ, SHARED, Present, PresentValues

MAIN_COLUMNS = ("memory_mb", "cpus", "priority", "offline_action", "tags", "notes")
"""These come first, because programs may find them by their position."""
EMPTY_REMOVES = frozenset({"tags", "notes"})
"""In all other columns, an empty cell changes nothing."""


def columns(kind: str) -> list[str]:
    return list(dict.fromkeys((*MAIN_COLUMNS, *SHARED) if kind == "vm" else ROLE_SETTINGS))


def sheet(kind: str, selection: Mapping[Cluster, Sequence[Selected]]) -> Iterator[Sequence[str]]:
    """Yield the headings, and a line for each role: the plain export."""
    settings = columns(kind)
    yield [_("Cluster"), _("Name"), *map(texts.label, settings)]
    for cluster, roles in selection.items():
        cells = Cells(PresentValues(state_of(cluster)))
        for role in roles:
            yield [cluster.name, role.name, *(cells.text(setting, role.role) for setting in settings)]


def editable_sheet(kind: str, selection: Mapping[Cluster, Sequence[Selected]]) -> Iterator[Sequence[str]]:
    """Yield the same with protected texts and export IDs. The states of the clusters must be loaded once."""
    settings = columns(kind)
    yield [_("Cluster"), _("Name"), *map(texts.label, settings), _("Export ID")]
    for cluster, roles in selection.items():
        cells = Cells(PresentValues(state_of(cluster)))
        name, export_id = protected(cluster.name), _export_ids(cluster, cells.values)
        for role in roles:
            values = (cells.editable_text(setting, role.role) for setting in settings)
            yield [name, protected(role.name), *values, export_id(role.role)]


def import_columns(cluster: Cluster) -> Mapping[str, Callable[[str], str]]:
    """Return the last columns of the file of the page Roles."""
    name = protected(cluster.name)
    return {_("Cluster"): lambda role: name, _("Export ID"): _export_ids(cluster, PresentValues(state_of(cluster)))}


def _export_ids(cluster: Cluster, values: PresentValues) -> Callable[[str], str]:
    time, seq = f"{timezone.now():%Y-%m-%dT%H:%MZ}", snapshot_of(cluster).seq
    return lambda role: str(ExportId(time, cluster.instance, seq, digest_of(values, role)))


def editable_cell(setting: str, value: Present, nodes: Mapping[str, str]) -> str:
    kind = SHARED[setting].kind
    if not isinstance(value, str):
        return _("unknown") if value == NOT_READ and setting in EMPTY_REMOVES else ""
    if value == cleared(kind):
        return ""
    text = str(texts.value_text(setting, value, nodes))
    if not isinstance(kind, Names | Text):
        return text
    return f"'{text}" if texts.is_placeholder(text) else protected(text)


class Cells:
    """The texts that the file has for the roles of one cluster."""

    def __init__(self, values: PresentValues) -> None:
        self.values = values
        self.nodes = {node.id: node.name for node in values.state.nodes()}
        self._shown = cache(lambda setting, text: texts.value_text(setting, text, self.nodes))
        self._editable = cache(lambda setting, value: editable_cell(setting, value, self.nodes))

    def editable_text(self, setting: str, role: str) -> str:
        return self._editable(setting, self.values.of(setting, role))

    def text(self, setting: str, role: str) -> str:
        present = self.values.of(setting, role)
        if not isinstance(present, str):
            return _("unknown") if present == NOT_READ and setting in EMPTY_REMOVES else ""
        machine = self.values.machine(role)
        if machine and setting in MAIN_COLUMNS and setting in dict(machine.pending):  # these have the value in effect
            present = setting_text(getattr(machine, setting))
        return "" if not present and setting in MAIN_COLUMNS else str(self._shown(setting, present))
