"""Facts about the hardware, tags and notes of a virtual machine, and the settings that wait for its next start."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.items import Disk
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.state import State
from clusters.presenters.lists.facts import Fact, Meter, Note, percent
from clusters.presenters.words import values
from clusters.presenters.words.durations import duration
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import VirtualMachine
from vms.domain.volumes import cluster_disks
from vms.presenters.machine_settings import BY_NAME
from vms.words.hardware import VLAN_MODES, vlan_text

MOVE_TYPES = {
    MoveMethod.LIVE: lazy("Live migration"),
    MoveMethod.QUICK: lazy("Quick migration"),
    MoveMethod.MOVE: lazy("Move"),
    MoveMethod.SHUT_DOWN: lazy("Shut down"),
    MoveMethod.SHUT_DOWN_FORCED: lazy("Shut down (forced)"),
    MoveMethod.TURN_OFF: lazy("Turn off"),
}


def hardware_facts(state: State, vm: VirtualMachine) -> Iterator[Fact]:
    """Yield disks, network adapters and notes, as far as the machine has them."""
    if not vm.is_hardware_known:
        yield Fact(_("Disks and networks"), _("not read from the node yet"))
    if vm.memory_mb is None:
        yield Fact(_("Memory"), _("unknown"))
    if vm.cpus is None:
        yield Fact(_("Processors"), _("unknown"))
    yield from _disks(state, vm)
    yield from _adapters(vm)
    if vm.host_parts:
        yield Fact(_("Depends on its node"), ", ".join(name for name, _tie in vm.host_parts))
    yield from _hyper_v_facts(vm)
    if vm.created_at:
        yield Fact(_("Created"), at=vm.created_at, show="date")
    if vm.notes:
        yield Fact(_("Notes"), vm.notes, long=True)


def _disks(state: State, vm: VirtualMachine) -> Iterator[Fact]:
    """A disk names its place unless the machine has only one volume, which the summary shows."""
    has_several = len(cluster_disks(state, vm)) > 1
    for disk in vm.disks:
        if volume := state.find(Disk, disk.volume):
            place = volume.name if has_several else ""
        else:
            place = disk.source or disk.path
        if disk.used_mb is None or not disk.size_mb:
            yield Fact(disk.name, values.exact_size(disk.size_mb), hint=place)
            continue
        used = values.exact_memory(disk.used_mb) if disk.size_mb % 1024 else values.free_memory(disk.used_mb)
        text = _("%(used)s of %(all)s") % {"used": used, "all": values.exact_size(disk.size_mb)}
        yield Fact(disk.name, text, hint=place, meter=Meter(disk.name, text, percent(disk.used_mb, disk.size_mb)))


def _adapters(vm: VirtualMachine) -> Iterator[Fact]:
    for number, adapter in enumerate(vm.adapters, start=1):
        label = _("Network adapter %(number)s") % {"number": number} if len(vm.adapters) > 1 else _("Network adapter")
        yield Fact(label, _network(adapter), hint=adapter.mac)


def _hyper_v_facts(vm: VirtualMachine) -> Iterator[Fact]:
    """Yield the options that only real Hyper-V hosts report."""
    if vm.has_tpm is not None:
        yield Fact(_("TPM"), _("On") if vm.has_tpm else _("Off"))
    if vm.processor_compatibility is not None:
        effect = _("can migrate to nodes with other processor versions")
        hint = f"({effect})" if vm.processor_compatibility else ""
        yield Fact(_("Processor compatibility"), _("On") if vm.processor_compatibility else _("Off"), hint=hint)
    if vm.start_delay_s:
        yield Fact(_("Automatic start delay"), duration(vm.start_delay_s))


def _network(adapter: NetworkAdapter) -> str:
    switch = adapter.switch or _("Not connected")
    if adapter.vlan_mode:
        return f"{switch} ({VLAN_MODES[adapter.vlan_mode]})"
    return f"{switch} ({vlan_text(adapter.vlan)})" if adapter.vlan else switch


def pending_notes(vm: VirtualMachine) -> Iterator[Note]:
    """Yield a note with the settings that are applied at the next start."""
    if vm.pending:
        changes = (f"{BY_NAME[name].label}: {BY_NAME[name].show(text)}" for name, text in vm.pending)
        yield Note(_("Applied at the next start:"), "; ".join(changes))
