"""The machines of all nodes, roles or not, in the forms that the gate and the analysis need."""

from collections.abc import Collection, Iterator, Sequence

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import Command
from clusters.domain.items import Disk, Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.placement.apart import ApartGroup
from clusters.domain.placement.other_machines import OtherMachine
from clusters.domain.requests.announced_stops import AnnouncedMachine
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.of_commands import MOVES
from clusters.domain.verdicts.steering import emptied_nodes
from clusters.domain.verdicts.verdict import YES, Verdict, join, remark
from vms.domain.commands import AddMachine
from vms.domain.conditions import OWNER_ONLY
from vms.domain.items import GuestService, HostOffer, Power, UnclusteredMachine, VirtualMachine
from vms.domain.needs.machines import MachineNeeds, is_real
from vms.domain.volumes import used_volumes, volumes_of


def hosted_machines(state: State, nodes: Collection[str] | None = None) -> Iterator[AnnouncedMachine]:
    for machine in state.all(VirtualMachine):
        if nodes is None or machine.owner in nodes:
            yield _hosted(machine, machine.owner, machine.role, volumes_of(machine))
    for outside in state.all(UnclusteredMachine):
        if nodes is None or outside.node in nodes:
            machine = outside.machine
            volumes = used_volumes(state, machine)
            if not machine.is_hardware_known:  # it may have files on each of them
                volumes.update(disk.id for disk in state.all(Disk))
            yield _hosted(machine, outside.node, "", volumes)


def _hosted(machine: VirtualMachine, node: str, role: str, volumes: Collection[str]) -> AnnouncedMachine:
    return AnnouncedMachine(machine.uuid, machine.name, node, role, frozenset(volumes), machine.power in OWNER_ONLY)


def other_machines(state: State) -> Iterator[OtherMachine]:
    """Yield the machines that are no roles, and may be using their node."""
    for outside in state.all(UnclusteredMachine):
        machine = outside.machine
        if outside.node and outside.config and machine.power not in OWNER_ONLY:
            volumes = frozenset(used_volumes(state, machine))
            yield OtherMachine(
                outside.name,
                outside.node,
                machine.memory_mb,
                volumes,
                is_certain=machine.power is not Power.UNKNOWN,
                are_volumes_known=machine.is_hardware_known,
            )


def unread_hosts(state: State) -> set[str]:
    """Return the nodes of a real cluster with a hypervisor that have not described themselves."""
    read = {offer.id for offer in state.all(HostOffer)}
    has_hypervisor = is_real(state) and (read or state.kinds.get(VirtualMachine.kind))
    return {node.id for node in state.nodes()} - read if has_hypervisor else set()


def machines_named(state: State, name: str) -> Iterator[VirtualMachine]:
    """Yield the machines that have this short name, in small letters, or this address in the network."""
    for machine in (*state.all(VirtualMachine), *(other.machine for other in state.all(UnclusteredMachine))):
        own = (machine.computer_name or machine.name).partition(".")[0].casefold()
        if name == own or any(name in adapter.addresses for adapter in machine.adapters):
            yield machine


def nodes_of_server(state: State, name: str) -> Iterator[str]:
    return (machine.owner for machine in machines_named(state, name))


def verdict_on_additions(state: State, requested: Sequence[Command]) -> Verdict:
    """Return remarks about machines that would become roles, although other nodes cannot run them."""
    configs = {command.config for command in requested if isinstance(command, AddMachine)}
    if not configs:
        return YES
    needs = MachineNeeds(state)
    added = (one.machine for one in state.all(UnclusteredMachine) if configs & {one.config, one.id, one.name})
    lacks = (lack for machine in added for lack in needs.of_machine(machine) if lack.nodes - {machine.owner})
    return join(remark(say("added-machine-may-not-fail-over", why=to_parameter([one.message]))) for one in lacks)


def verdict_on_drift(state: State, requested: Sequence[Command]) -> Verdict:
    """Return a remark about the machines of libvirt that move, and lose changes from outside at their next start."""
    if Trait.MACHINE_FILES not in state.cluster.traits:
        return YES
    roles = [role for node in emptied_nodes(requested) for role in state.roles_on(node)]
    roles += filter(None, (state.find(Role, command.subject.id) for command in requested if command.name in MOVES))
    warned = {loss.role for _command, loss in Assessment(requested, state).data_losses if loss.in_failure}
    machines = (state.find(VirtualMachine, role.id) for role in roles if role.id not in warned)
    changed = [machine for machine in machines if machine and machine.drift]
    return remark(say("changes-end-at-next-start", roles=listed(changed))) if changed else YES


def guest_clusters(state: State) -> Iterator[ApartGroup]:
    return ((service.name, service.nodes) for service in state.all(GuestService))
