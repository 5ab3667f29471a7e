"""VLANs of network adapters: which adapters can have one, and which numbers are valid."""

from collections.abc import Iterator

from clusters.domain.commands.setting_values import Number
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.commands import CreateMachine, SetMachine
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import HostOffer, VirtualMachine

MAX_VLAN = 4094
VLAN_NUMBER = Number(1, MAX_VLAN, may_be_empty=True)
OPEN_VSWITCH = "openvswitch"


def can_have_vlan(state: State, adapter: NetworkAdapter) -> bool:
    """Return whether the adapter can have a VLAN of its own.

    On libvirt, the console sets one only with Open vSwitch. Only newer versions have them on Linux bridges too.
    """
    if adapter.vlan_mode:
        return False
    return Trait.MACHINE_FILES not in state.cluster.traits or adapter.port == OPEN_VSWITCH


def vlan_refusals(state: State, machine: VirtualMachine, command: SetMachine) -> Iterator[Message]:
    """Yield why adapters cannot get these VLANs."""
    adapters = {adapter.id: adapter for adapter in machine.adapters}
    wanted = [(adapters[name], text) for name, text in command.vlans if name in adapters]
    for adapter, text in (*wanted, *((new, str(new.vlan)) for new in command.new_adapters)):
        if reason := _refusal(state, adapter, text):
            yield reason


def new_vlan_refusal(state: State, command: CreateMachine) -> Message:
    """Return why the adapter of a new machine cannot get its VLAN, or NOTHING."""
    offers = state.all(HostOffer)
    port = OPEN_VSWITCH if offers and all(command.switch in offer.vlan_switches for offer in offers) else ""
    return _refusal(state, NetworkAdapter("new", command.switch, port=port), str(command.vlan))


def _refusal(state: State, adapter: NetworkAdapter, text: str) -> Message:
    if not text.isdecimal() or int(text) > MAX_VLAN:
        return say("no-such-vlan", vlan=text, most=MAX_VLAN)
    return say("vlan-of-the-switch", vlan=text) if int(text) and not can_have_vlan(state, adapter) else NOTHING
