"""The disks, adapters and boot devices of a machine, each with its fields in the form of settings."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.forms import BoundField
from django.urls import reverse

from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from vms.domain.hardware import BootDevice, NetworkAdapter, VirtualDisk
from vms.forms.hyperv_options import MAC
from vms.forms.settings import DETACH, DISK_SIZE, SWITCH, UNPLUG, VLAN, MachineSettingsForm
from vms.words.hardware import BOOT_DEVICES


@dataclass(frozen=True, slots=True)
class DiskRow:
    disk: VirtualDisk
    volume: str
    used: str
    size: BoundField
    detach: BoundField


@dataclass(frozen=True, slots=True)
class AdapterRow:
    number: int
    adapter: NetworkAdapter
    switch: BoundField
    vlan: BoundField | None  # None if the adapter cannot have one
    remove: BoundField
    mac: BoundField | None  # only on real Windows clusters


def disk_rows(form: MachineSettingsForm) -> tuple[DiskRow, ...]:
    """Return the disks of the machine. The first is the one that it starts from."""
    names = names_of(form.state)
    return tuple(
        DiskRow(
            disk,
            names.get(disk.volume, disk.volume) or "–",
            values.size(disk.used_mb) if disk.used_mb is not None else "–",
            form[DISK_SIZE + disk.id],
            form[DETACH + disk.id],
        )
        for disk in form.vm.disks
    )


def adapter_rows(form: MachineSettingsForm) -> tuple[AdapterRow, ...]:
    """Return the network adapters of the machine."""
    return tuple(
        AdapterRow(
            number,
            adapter,
            form[SWITCH + adapter.id],
            form[VLAN + adapter.id] if VLAN + adapter.id in form.fields else None,
            form[UNPLUG + adapter.id],
            form[MAC + adapter.id] if form.hyperv else None,
        )
        for number, adapter in enumerate(form.vm.adapters, start=1)
    )


def boot_rows(form: MachineSettingsForm) -> tuple[tuple[str, str], ...]:
    """Return the devices in the order in which the machine tries them, with those that it does not try at the end."""
    chosen = [BootDevice(device) for device in form["boot"].value() or () if device in set(BootDevice)]
    ordered = dict.fromkeys((*chosen, *BootDevice))
    return tuple((device.value, str(BOOT_DEVICES[device])) for device in ordered)


def move_address(slug: str, machine: str) -> str:
    """Return the address of the dialog that moves the disks of the machine to another volume."""
    return f"{reverse('do', args=[slug, 'move-storage'])}?{urlencode({'kind': 'role', 'key': machine})}"
