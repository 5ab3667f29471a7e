"""Facts about the hardware, tags and notes of a virtual machine, and the settings that wait for its next start."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.placement.recovery import MoveMethod
from clusters.presenters.lists.facts import Fact, Note
from clusters.presenters.words import values
from clusters.presenters.words.durations import duration
from clusters.presenters.words.fields import field_word, value_word
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import VirtualMachine
from vms.words.hardware import VLAN_MODES, vlan_text

MOVE_TYPES = {
    MoveMethod.LIVE: lazy("Live migration"),
    MoveMethod.QUICK: lazy("Quick migration"),
    MoveMethod.MOVE: lazy("Move"),
    MoveMethod.SHUT_DOWN: lazy("Shut down"),
    MoveMethod.SHUT_DOWN_FORCED: lazy("Shut down (forced)"),
    MoveMethod.TURN_OFF: lazy("Turn off"),
}


def hardware_facts(vm: VirtualMachine) -> Iterator[Fact]:
    """Yield disks, network adapters and notes, as far as the machine has them."""
    if not vm.is_hardware_known:
        yield Fact(_("Disks and networks"), _("not read from the node yet"))
    if vm.disks:
        disks = (f"{disk.name} {values.size(disk.size_mb)}" if disk.size_mb else disk.name for disk in vm.disks)
        yield Fact(_("Disks"), ", ".join(disks))
    if vm.adapters:
        networks = ", ".join(map(_network, vm.adapters))
        yield Fact(_("Networks"), networks)
    if vm.default_move:
        yield Fact("DefaultMoveType", str(MOVE_TYPES[vm.default_move]))
    if vm.host_parts:
        yield Fact(_("Depends on its node"), ", ".join(name for name, _tie in vm.host_parts))
    yield from _hyper_v_facts(vm)
    if vm.created_at:
        yield Fact(_("Created"), at=vm.created_at)
    if vm.notes:
        yield Fact(_("Notes"), vm.notes, long=True)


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
        changes = (f"{field_word(name)}: {value_word(vm.kind, name, value)}" for name, value in vm.pending)
        yield Note(_("Applied at the next start:"), ", ".join(changes))
