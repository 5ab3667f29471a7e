"""The summary of a virtual machine. Its own page also shows its disks, network adapters and last moves."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.items import Disk
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.places import selected
from clusters.presenters.details.why import PastMove, moves
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import Facts, FactTable, Meter, TableRow, percent
from clusters.presenters.words import values
from vms.domain.items import VirtualMachine
from vms.words.hardware import VLAN_MODES

MAX_MOVES = 5


@dataclass(frozen=True, slots=True)
class DiskRow:
    """One virtual disk. `used` is None if that is unknown."""

    name: str
    size: str
    used: Meter | None
    volume: str
    volume_href: str


@dataclass(frozen=True, slots=True)
class MachineSummary:
    """The content of `vms/_summary.html`. Only the page of the machine calls the methods."""

    facts: Facts
    subject: TabSubject
    machine: VirtualMachine

    def disks(self) -> tuple[DiskRow, ...]:
        """Return the virtual disks."""
        rows = []
        for disk in self.machine.disks:
            volume = self.subject.state.find(Disk, disk.volume)
            used = None
            if disk.used_mb is not None and disk.size_mb:
                text = values.memory_in_use(disk.used_mb, disk.size_mb)
                used = Meter(disk.name, text, percent(disk.used_mb, disk.size_mb))
            href = selected("storage", self.subject.slug, disk.volume) if volume else ""
            rows.append(
                DiskRow(
                    disk.name,
                    values.size(disk.size_mb),
                    used,
                    volume.name if volume else disk.source or disk.path or "–",
                    href,
                )
            )
        return tuple(rows)

    def adapters(self) -> FactTable:
        """Return the network adapters."""
        rows = (
            (
                Cell(_("Network adapter %(number)s") % {"number": number}, "name"),
                Cell(adapter.switch or _("Not connected")),
                Cell(str(VLAN_MODES.get(adapter.vlan_mode) or adapter.vlan or "–")),
                Cell(adapter.mac or "–"),
            )
            for number, adapter in enumerate(self.machine.adapters, start=1)
        )
        return FactTable(
            _("Networks"), (_("Adapter"), _("Switch"), _("VLAN"), _("MAC address")), tuple(map(TableRow, rows))
        )

    def moves(self) -> tuple[PastMove, ...]:
        """Return the last moves, newest first."""
        return moves(self.subject.cluster, "role", self.subject.id, self.subject.names, limit=MAX_MOVES)
