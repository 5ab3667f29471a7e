"""What a live migration needs besides all that a start needs."""

from collections.abc import Sequence
from functools import cache

from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.needs import Lack, LacksOf
from clusters.domain.placement.role_needs import accepting_ids
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.hardware import HostTie
from vms.domain.items import HostOffer, VirtualMachine
from vms.domain.needs.machines import NEEDED_ON_TARGET, NOT_ALLOWED, is_real
from vms.domain.needs.rule import as_lack

OTHER_VENDOR = say("processor-of-other-vendor")
UNREAD = say("processor-type-unread")


def same_processor(state: State) -> LacksOf | None:
    """A running machine needs the features of its present processor. On libvirt, only some machines see those."""
    nodes = {node.id: node for node in state.nodes()}
    is_libvirt = Trait.MACHINE_FILES in state.cluster.traits
    if not is_real(state) and not any(node.processor for node in nodes.values()):
        return None

    @cache
    def lacks(owner: str, is_compatible: bool) -> Sequence[Lack]:
        others = [node for node in nodes.values() if node.id != owner and owner in nodes]
        if not is_real(state):  # a scenario need not name the processors of equal servers
            others = [node for node in others if not _is_same_unnamed(nodes[owner], node)]
        differences = {node.id: _difference(nodes[owner], node, is_libvirt) for node in others}
        return [
            Lack(frozenset(node for node in differences if differences[node] == why), why, why == OTHER_VENDOR)
            for why in dict.fromkeys(differences.values())
            if why in (OTHER_VENDOR, UNREAD) or (why and not is_compatible)
        ]

    def lacks_of(role: Role) -> Sequence[Lack]:
        machine = state.find(VirtualMachine, role.id)
        if machine is None or (is_libvirt and not _parts_with(state, role, HostTie.PROCESSOR)):
            return ()
        return lacks(role.owner, bool(machine.processor_compatibility))

    return lacks_of


def _is_same_unnamed(own: Node, other: Node) -> bool:
    return own.processor == other.processor == "" and own.hardware == other.hardware


def _difference(own: Node, other: Node, is_libvirt: bool) -> Message:
    doubt = say("host-processor-differs") if is_libvirt else say("processor-may-differ")
    if not (own.processor and other.processor):
        return UNREAD
    if vendor_of(own.processor) != vendor_of(other.processor):
        return OTHER_VENDOR
    return doubt if own.processor.rpartition(", ")[2] != other.processor.rpartition(", ")[2] else NOTHING


def vendor_of(processor: str) -> str:
    return processor.partition(" ")[0]


def parts_that_migrate(state: State) -> LacksOf | None:
    """The hypervisor refuses the live migration of a machine that uses certain devices of its host."""
    nodes = accepting_ids(state)

    def lacks_of(role: Role) -> Sequence[Lack]:
        names = _parts_with(state, role, HostTie.NOT_LIVE, HostTie.ONLY_STARTS)
        return [Lack(nodes - {role.owner}, say("host-part-does-not-migrate", part=name)) for name in names]

    return lacks_of


def _parts_with(state: State, role: Role, *wanted: HostTie) -> list[str]:
    machine = state.find(VirtualMachine, role.id)
    return [name for name, tie in machine.host_parts or () if tie in wanted] if machine else []


def refreshed_configuration(state: State) -> LacksOf | None:
    """A live migration fails while the cluster does not know what was changed outside (F21). libvirt sends the
    definition of the present run along."""
    if Trait.MACHINE_FILES in state.cluster.traits:
        return None
    nodes = accepting_ids(state)

    def lacks_of(role: Role) -> Sequence[Lack]:
        machine = state.find(VirtualMachine, role.id) if role.drift else None
        changed = [name for name, _value in machine.drift if name in NEEDED_ON_TARGET] if machine else []
        return (Lack(nodes, say("configuration-not-refreshed", what=",".join(changed))),) if changed else ()

    return lacks_of


def reported(state: State) -> LacksOf | None:
    """The nodes report their connections, and the devices that only the present run of a machine has."""
    failed = {
        offer.id: [
            Lack(frozenset({other}), say("migration-test-failed", node=other, cause=cause), is_certain=False)
            for other, cause in offer.connections
            if cause and cause != NOT_ALLOWED
        ]
        for offer in state.all(HostOffer)
    }

    def lacks_of(role: Role) -> Sequence[Lack]:
        machine = state.find(VirtualMachine, role.id)
        if machine and machine.are_nodes_asked:
            return [as_lack(need) for need in machine.unmet_needs if need.is_live_only]
        return failed.get(role.owner, ())

    return lacks_of if any(failed.values()) or Trait.MACHINE_FILES in state.cluster.traits else None
