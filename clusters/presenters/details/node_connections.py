"""The shared volumes and the networks of a node, as tables for its page."""

from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.items import Disk, Interface, Network, VolumeAccess
from clusters.domain.state import State
from clusters.presenters.lists.columns.disks import disk_space
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import FactTable, TableRow
from clusters.presenters.words import states, values


def volume_table(state: State, slug: str, node: str) -> FactTable:
    """Return how the node reaches each shared volume, and the space there."""
    rows = []
    for access in state.all(VolumeAccess):
        if access.node == node and (disk := state.find(Disk, access.disk)):
            path = Cell(mark=states.mark(states.ACCESS, access.state))
            cells = Cell(disk.name, "name"), path, Cell(disk_space(disk), "num")
            rows.append(TableRow(cells, f"{reverse('storage', args=[slug])}?{urlencode({'sel': disk.id})}"))
    return FactTable(_("Storage"), (_("Volume"), _("Path"), _("Space")), _by_name(rows))


def network_table(state: State, node: str) -> FactTable:
    """Return the adapter of the node on each network."""
    rows = []
    for link in state.all(Interface):
        if link.node == node:
            network = state.find(Network, link.network)
            speed = values.speed(network.speed_mbit) if network and network.speed_mbit else "–"
            name = Cell(network.name if network else link.network, "name")
            status = Cell(mark=states.mark(states.NETWORK, link.state))
            rows.append(TableRow((name, status, Cell(link.address or "–"), Cell(speed, "num"))))
    return FactTable(_("Networks"), (_("Network"), _("Status"), _("Address"), _("Speed")), _by_name(rows))


def _by_name(rows: list[TableRow]) -> tuple[TableRow, ...]:
    return tuple(sorted(rows, key=lambda row: row.cells[0].text))
