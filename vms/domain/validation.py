"""Validation tests that only virtual machines have: they can run on every node, and have no forgotten checkpoints."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from datetime import datetime, timedelta

from clusters.domain.items import Disk, Node, Role
from clusters.domain.messages import say
from clusters.domain.name_lists import listed
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.domain.traits import Trait
from clusters.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    full_nodes,
    in_service,
    unknown,
    warning,
)
from vms.domain.items import Heartbeat, HostOffer, OfflineAction, Power, UnclusteredMachine, VirtualMachine

NOT_ALLOWED = "not-allowed"
"""Stands for the cause of a failed connection if the console's account may not test it."""
OLD_CHECKPOINT = timedelta(days=30)
SHUTDOWNS = frozenset({OfflineAction.SHUT_DOWN, OfflineAction.SHUT_DOWN_FORCED})
SILENT = frozenset({Heartbeat.LOST, Heartbeat.NO_CONTACT})


def equal_hosts(state: State, at: datetime) -> Findings:
    """Find nodes that offer other switches, firmware or machine types than the others."""
    offers = {offer.id: offer for offer in state.all(HostOffer)}
    nodes = in_service(full_nodes(state))
    if missing := [node for node in nodes if node.id not in offers]:
        yield unknown(say("found-value-not-reported", nodes=listed(missing)), missing)
    reporting = [node for node in nodes if node.id in offers]
    if found := _lacking(reporting, lambda node: offers[node.id].switches):
        yield warning(say("found-other-switches", nodes=listed(found), count=len(found)), found)
    if found := _lacking(reporting, lambda node: offers[node.id].firmware):
        yield warning(say("found-other-firmware", nodes=listed(found), count=len(found)), found)
    if found := _lacking(reporting, lambda node: offers[node.id].machine_types):
        yield warning(say("found-other-machine-types", nodes=listed(found), count=len(found)), found)


def _lacking(nodes: Iterable[Node], values_of: Callable[[Node], Iterable[str]]) -> list[Node]:
    """Return the nodes that lack a value of another node."""
    values = {node: set(values_of(node)) for node in nodes}
    everything: set[str] = set().union(*values.values())
    return [node for node, own in values.items() if everything - own]


def connected_everywhere(state: State, at: datetime) -> Findings:
    """Find virtual switches that machines use and that a node does not have."""
    switches = {offer.id: set(offer.switches) for offer in state.all(HostOffer)}
    nodes = [node for node in in_service(full_nodes(state)) if node.id in switches]
    if not nodes:
        yield unknown(say("found-no-switches"))
        return
    used = defaultdict(list)
    for machine in state.all(VirtualMachine):
        for switch in {adapter.switch for adapter in machine.adapters} - {""}:
            used[switch].append(machine)
    for switch, machines in sorted(used.items()):
        if missing := [node for node in nodes if switch not in switches[node.id]]:
            finding = say("found-switch-missing", switch=switch, nodes=listed(missing), roles=listed(machines))
            yield failed(finding, (*missing, *_roles(state, machines)))
    if silent := [node for node in in_service(full_nodes(state)) if node.id not in switches]:
        yield unknown(say("found-value-not-reported", nodes=listed(silent)), silent)
    yield from _not_read(state, (vm for vm in state.all(VirtualMachine) if not vm.is_hardware_known))


def migrations_connect(state: State, at: datetime) -> Findings:
    """Find nodes from which live migrations cannot connect to others."""
    nodes = {node.id: node for node in in_service(full_nodes(state))}
    offers = [offer for offer in state.all(HostOffer) if offer.id in nodes]
    by_cause = defaultdict(list)
    for offer in offers:
        for cause in {cause for other, cause in offer.connections if cause and other in nodes}:
            by_cause[cause].append(nodes[offer.id])
    missing = by_cause.pop(NOT_ALLOWED, []) + [nodes[offer.id] for offer in offers if not offer.connections]
    if missing or not offers:
        yield unknown(say("found-migration-not-tested", nodes=listed(missing)), missing)
    for cause, found in sorted(by_cause.items()):
        yield failed(say("found-migration-fails", nodes=listed(found), cause=cause), found)


def tests_connections(state: State) -> bool:
    """Return whether the hosts connect to each other with a transport that an administrator prepares."""
    return has_machines(state) and Trait.MACHINE_FILES in state.cluster.traits and len(full_nodes(state)) > 1


def configuration_current(state: State, at: datetime) -> Findings:
    """Find machines whose settings were changed outside the cluster."""
    if found := [role for role in state.all(Role) if role.drift]:
        yield warning(say("found-drift", roles=listed(found), count=len(found)), found)


def need_no_repair(state: State, at: datetime) -> Findings:
    """Find machines that the console can correct."""
    if found := [machine for machine in state.all(VirtualMachine) if machine.repairs]:
        yield warning(say("found-repairs", roles=listed(found), count=len(found)), _roles(state, found))


def files_shared(state: State, at: datetime) -> Findings:
    """Find machines with files that are on no disk of the cluster."""
    paths = tuple(disk.path.casefold() for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk.path)
    machines = state.all(VirtualMachine)
    if found := [machine for machine in machines if any(disk.path and not disk.volume for disk in machine.disks)]:
        yield warning(say("found-local-disks", roles=listed(found), count=len(found)), _roles(state, found))
    if found := [vm for vm in machines if vm.dvd and paths and not vm.dvd.casefold().startswith(paths)]:
        yield warning(say("found-local-media", roles=listed(found), count=len(found)), _roles(state, found))
    if not any(machine.disks for machine in machines):
        yield unknown(say("found-no-disk-files"))
    else:
        yield from _not_read(state, (vm for vm in machines if not vm.is_hardware_known or vm.dvd is None))


def no_old_checkpoints(state: State, at: datetime) -> Findings:
    """Find machines with a checkpoint that is older than 30 days."""
    limit = at - OLD_CHECKPOINT
    machines = state.all(VirtualMachine)
    if old := [vm for vm in machines if any((checkpoint.created_at or at) < limit for checkpoint in vm.checkpoints)]:
        figures = {"count": len(old), "days": OLD_CHECKPOINT.days}
        yield warning(say("found-old-checkpoints", roles=listed(old), **figures), _roles(state, old))
    yield from _not_read(state, (vm for vm in machines if not vm.is_hardware_known))


def can_shut_down(state: State, at: datetime) -> Findings:
    """Find running machines that cannot carry out their offline action."""
    running = [vm for vm in state.all(VirtualMachine) if vm.power is Power.RUNNING]
    shutting_down = [vm for vm in running if vm.offline_action in SHUTDOWNS]
    if found := [vm for vm in shutting_down if vm.guest_shutdown is False]:
        yield warning(say("found-no-shutdown", roles=listed(found), count=len(found)), _roles(state, found))
    yield from _not_read(state, (vm for vm in shutting_down if vm.guest_shutdown is None))


def guests_respond(state: State, at: datetime) -> Findings:
    """Find monitored machines whose operating system or application does not respond."""
    monitored = [vm for vm in state.all(VirtualMachine) if vm.monitor_heartbeat and vm.power is Power.RUNNING]
    if found := [vm for vm in monitored if vm.heartbeat in SILENT]:
        finding = say("found-guests-without-heartbeat", roles=listed(found), count=len(found))
        yield warning(finding, _roles(state, found))
    if found := [vm for vm in monitored if vm.heartbeat is Heartbeat.APPLICATION_CRITICAL]:
        yield warning(say("found-critical-applications", roles=listed(found), count=len(found)), _roles(state, found))
    yield from _not_read(state, (vm for vm in state.all(VirtualMachine) if vm.power is Power.UNKNOWN))


def all_clustered(state: State, at: datetime) -> Findings:
    """Find machines on the nodes that are no roles, and stop with their node."""
    if found := [machine for machine in state.all(UnclusteredMachine) if machine.config]:
        yield warning(say("found-unclustered-machines", machines=listed(found), count=len(found)))


def _not_read(state: State, machines: Iterable[VirtualMachine]) -> Findings:
    """Yield that the test has no result for these machines."""
    if found := list(machines):
        yield unknown(say("found-machines-not-read", roles=listed(found)), _roles(state, found))


def _roles(state: State, machines: Iterable[VirtualMachine]) -> list[Role]:
    roles = (state.find(Role, machine.role) for machine in machines)
    return [role for role in roles if role]


def has_machines(state: State) -> bool:
    return bool(state.all(VirtualMachine))


TESTS = (
    ValidationTest("node-offers", Category.NODES, equal_hosts, has_machines),
    ValidationTest("machine-configuration", Category.MACHINES, configuration_current, has_machines),
    ValidationTest("machine-repairs", Category.MACHINES, need_no_repair, has_machines),
    ValidationTest("machine-migrations", Category.MACHINES, migrations_connect, tests_connections),
    ValidationTest("machine-switches", Category.MACHINES, connected_everywhere, has_machines),
    ValidationTest("machine-files", Category.MACHINES, files_shared, has_machines),
    ValidationTest("machine-checkpoints", Category.MACHINES, no_old_checkpoints, has_machines),
    ValidationTest("machine-offline-actions", Category.MACHINES, can_shut_down, has_machines),
    ValidationTest("machine-heartbeats", Category.MACHINES, guests_respond, has_machines),
    ValidationTest("machine-roles", Category.MACHINES, all_clustered),
)
