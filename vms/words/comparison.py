"""The texts of the parts of virtual machines in comparisons."""

from collections.abc import Callable
from typing import Any

from django.utils.translation import gettext as _

from clusters.presenters.words import values
from clusters.presenters.words.comparison import Wording
from vms.domain.hardware import BootDevice, NetworkAdapter, VirtualDisk
from vms.words.hardware import BOOT_DEVICES, VLAN_MODES, vlan_text


def _disk(disk: VirtualDisk, wording: Wording) -> str:
    facts = (disk.size_mb and values.exact_size(disk.size_mb), wording.name("disk", disk.volume))
    return f"{disk.name} ({', '.join(fact for fact in facts if fact) or _('unknown')})"


def _adapter(adapter: NetworkAdapter, wording: Wording) -> str:
    vlan = str(VLAN_MODES[adapter.vlan_mode]) if adapter.vlan_mode else vlan_text(adapter.vlan)
    return f"{adapter.switch or _('Not connected')} ({', '.join(filter(None, (vlan, adapter.mac)))})"


PARTS: dict[type, Callable[[Any, Wording], str]] = {
    VirtualDisk: _disk,
    NetworkAdapter: _adapter,
    BootDevice: lambda device, wording: str(BOOT_DEVICES[device]),
}
