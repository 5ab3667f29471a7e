"""Describes how a command changes the disks and network adapters of a machine, for its settings and for approval."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.presenters.actions.command_lines import change_text
from clusters.presenters.words import values
from clusters.presenters.words.names import Names
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter, VirtualDisk
from vms.domain.items import VirtualMachine
from vms.words.hardware import vlan_text


@dataclass(frozen=True, slots=True)
class DeviceChange:
    """`part` is the name under which the rules for running machines know it; "" if it never waits for a start."""

    label: str
    text: str
    part: str = ""


def device_changes(machine: VirtualMachine, command: SetMachine, names: Names) -> Iterator[DeviceChange]:
    """Yield the changes of disks, then those of adapters. Devices that no longer exist are named by their id."""
    yield from _of_disks(machine, command, names)
    yield from _of_adapters(machine, command)


def _of_disks(machine: VirtualMachine, command: SetMachine, names: Names) -> Iterator[DeviceChange]:
    disks = {disk.id: disk for disk in machine.disks}
    for identity, size_mb in command.sizes_mb:
        disk = disks.get(identity, VirtualDisk(identity, identity))
        text = change_text(_size(disk), values.exact_size(int(size_mb)))
        yield DeviceChange(_("Disk %(name)s") % {"name": disk.name}, text, "disks")
    for identity in command.detached_disks:
        disk = disks.get(identity, VirtualDisk(identity, identity))
        text = change_text(_size(disk), _("detached; its file stays"))
        yield DeviceChange(_("Disk %(name)s") % {"name": disk.name}, text, "disks")
    for new in command.new_disks:
        volume = new.volume or machine.disk
        place = {"size": values.exact_size(new.size_mb), "volume": names.get(volume, new.volume) or "–"}
        text = new.path or _("%(size)s on %(volume)s") % place
        yield DeviceChange(_("New disk %(name)s") % {"name": new.name}, text, "disks")


def _size(disk: VirtualDisk) -> str:
    return values.exact_size(disk.size_mb) if disk.size_mb else _("unknown")


def _of_adapters(machine: VirtualMachine, command: SetMachine) -> Iterator[DeviceChange]:
    numbers = {adapter.id: str(number) for number, adapter in enumerate(machine.adapters, start=1)}
    adapters = {adapter.id: adapter for adapter in machine.adapters}

    def change(identity: str, before: str, after: str, part: str = "") -> DeviceChange:
        label = _("Network adapter %(number)s") % {"number": numbers.get(identity, identity)}
        return DeviceChange(label, change_text(before if identity in adapters else "", after), part)

    def present(identity: str) -> NetworkAdapter:
        return adapters.get(identity, NetworkAdapter(identity))

    for identity, mac in command.macs:
        yield change(identity, present(identity).mac, mac, "macs")
    for identity, switch in command.switches:
        yield change(identity, _switch(present(identity).switch), _switch(switch))
    for identity, vlan in command.vlans:
        yield change(identity, vlan_text(present(identity).vlan), vlan_text(int(vlan)))
    for identity in command.removed_adapters:
        yield change(identity, _connection(present(identity)), _("removed"), "adapters")
    for added in command.new_adapters:
        text = ", ".join(filter(None, (_connection(added), added.mac)))
        yield DeviceChange(_("New network adapter"), text, "adapters")


def _switch(name: str) -> str:
    return name or _("Not connected")


def _connection(adapter: NetworkAdapter) -> str:
    return f"{_switch(adapter.switch)}, {vlan_text(adapter.vlan)}" if adapter.vlan else _switch(adapter.switch)
