"""Validation tests that only virtual machines have: they can run on every node, and have no forgotten checkpoints."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    full_nodes,
    in_service,
    on_real_windows,
    unknown,
    warning,
)
from clusters.domain.items import Node, Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.placement.needs import Lack
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.votes import witness_server
from vms.domain.hardware import NeedKind, Shortfall
from vms.domain.hosted_machines import machines_named
from vms.domain.items import (
    PERMANENT_BLOCK,
    VOLUME_TIES,
    Heartbeat,
    HostOffer,
    OfflineAction,
    Power,
    UnclusteredMachine,
    VirtualMachine,
)
from vms.domain.needs.machines import NOT_ALLOWED, MachineNeeds
from vms.domain.needs.paths import ON_DRIVE
from vms.domain.needs.rule import as_lack

OLD_CHECKPOINT = timedelta(days=30)
SHUTDOWNS = frozenset({OfflineAction.SHUT_DOWN, OfflineAction.SHUT_DOWN_FORCED})
SWITCHES = frozenset({NeedKind.NETWORK, NeedKind.LINK})
TESTED_ELSEWHERE = SWITCHES | {NeedKind.CONNECTION, NeedKind.HOST_UUID}
SILENT = frozenset({Heartbeat.LOST, Heartbeat.NO_CONTACT})


def equal_hosts(state: State, at: datetime) -> Findings:
    """Find nodes that offer other switches, firmware or machine types than the others."""
    offers = {offer.id: offer for offer in state.all(HostOffer)}
    nodes = in_service(full_nodes(state))
    yield from _unread_hosts(state)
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
    needs = MachineNeeds(state)
    nodes = [node for node in in_service(full_nodes(state)) if state.find(HostOffer, node.id)]
    if not nodes:
        yield unknown(say("found-no-switches"))
        return
    used = defaultdict(list)
    for machine in state.all(VirtualMachine):
        if machine.are_nodes_asked:
            absent = (one for one in machine.unmet_needs if one.type in SWITCHES and one.shortfall is Shortfall.MISSING)
            without = {need.name: frozenset(need.nodes) for need in absent}
        else:
            without = {one.switch: needs.without_switch(one.switch) for one in machine.adapters if one.switch}
        for switch_and_nodes in without.items():
            used[switch_and_nodes].append(machine)
    for (switch, lacking), machines in sorted(used.items()):
        if missing := [node for node in nodes if node.id in lacking]:
            finding = say("found-switch-missing", switch=switch, nodes=listed(missing), roles=listed(machines))
            yield failed(finding, (*missing, *_roles(state, machines)))
    yield from _unread_hosts(state)
    yield from _not_read(state, (vm for vm in state.all(VirtualMachine) if not vm.is_hardware_known))


def equal_switch_types(state: State, at: datetime) -> Findings:
    """Find virtual switches that are external on some nodes only."""
    nodes = in_service(full_nodes(state))
    offers = {node: offer for node in nodes if (offer := state.find(HostOffer, node.id))}
    external = {name for offer in offers.values() for name in offer.switches if name not in offer.local_switches}
    for switch in sorted(external):
        if found := [node for node, offer in offers.items() if switch in offer.local_switches]:
            yield warning(say("found-switch-not-external", switch=switch, nodes=listed(found)), found)
    yield from _unread_hosts(state)


def unique_macs(state: State, at: datetime) -> Findings:
    """Find running machines that have the same MAC address in the same network."""
    running = [vm for vm in state.all(VirtualMachine) if vm.power is Power.RUNNING]
    by_address = defaultdict(list)
    for machine in running:
        for place in {(card.mac.lower(), card.switch, card.vlan) for card in machine.adapters}:
            by_address[place].append(machine)
    shared = (machines for (mac, switch, _vlan), machines in by_address.items() if mac and switch and machines[1:])
    if found := list({machine.id: machine for machines in shared for machine in machines}.values()):
        yield warning(say("found-mac-twice", roles=listed(found)), _roles(state, found))
    unread = (vm for vm in state.all(VirtualMachine) if vm.power is Power.UNKNOWN or not vm.is_hardware_known)
    yield from _not_read(state, unread)


def enough_processors(state: State, at: datetime) -> Findings:
    """Find machines with more processors than a node has. Hyper-V does not start them there."""
    nodes = in_service(full_nodes(state))
    machines = state.all(VirtualMachine)
    for cpus in sorted({node.cpus for node in nodes if node.cpus}):
        if found := [machine for machine in machines if (machine.cpus or 0) > cpus]:
            small = [node for node in nodes if node.cpus == cpus]
            message = say("found-too-many-processors", nodes=listed(small), cpus=cpus, roles=listed(found))
            yield failed(message, _roles(state, found))
    if missing := [node for node in nodes if not node.cpus]:
        yield unknown(say("found-value-not-reported", nodes=listed(missing)), missing)
    yield from _not_read(state, (machine for machine in machines if machine.cpus is None))


def witness_outside(state: State, at: datetime) -> Findings:
    """Find a file share witness in a virtual machine of the cluster itself."""
    server = witness_server(state)
    machines = state.all(VirtualMachine)
    if found := list(machines_named(state, server)):
        yield warning(say("found-witness-inside", server=listed(found)), _roles(state, found))
    else:
        yield from _not_read(state, (machine for machine in machines if not machine.is_hardware_known))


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
    needs = (need for vm in state.all(VirtualMachine) for need in vm.unmet_needs if need.type is NeedKind.HOST_UUID)
    for message in dict.fromkeys(as_lack(need).message for need in needs):
        yield failed(message)


def tpm_certificates_everywhere(state: State, at: datetime) -> Findings:
    """Find nodes that cannot open the TPM of a machine."""
    needs = MachineNeeds(state)
    lacks = [(vm, lack) for vm in state.all(VirtualMachine) for lack in needs.of_tpm(vm)]
    if found := [vm for vm, lack in lacks if lack.is_certain]:
        closed = frozenset[str]().union(*{lack.nodes for _, lack in lacks if lack.is_certain})
        nodes = [node for node in state.nodes() if node.id in closed]
        finding = say("found-tpm-certificates-missing", nodes=listed(nodes), roles=listed(found))
        yield failed(finding, (*nodes, *_roles(state, found)))
    for message in dict.fromkeys(lack.message for _, lack in lacks if not lack.is_certain):
        yield unknown(message, _roles(state, (vm for vm, lack in lacks if lack.message == message)))
    yield from _not_read(state, (vm for vm in state.all(VirtualMachine) if not vm.is_hardware_known))


def may_need_certificates(state: State) -> bool:
    """A copy of a Windows cluster has the certificates of its original."""
    return on_hyper_v(state) or any(vm.tpm_certificates != () for vm in state.all(VirtualMachine))


def migrate_at_shutdown(state: State, at: datetime) -> Findings:
    """Find nodes whose shutdown ends the guests while Pacemaker migrates them."""
    offers = {node: offer for node in in_service(full_nodes(state)) if (offer := state.find(HostOffer, node.id))}
    if found := [node for node, offer in offers.items() if offer.migrates_at_shutdown is False]:
        yield warning(say("found-no-shutdown-order", nodes=listed(found)), found)
    if missing := [node for node, offer in offers.items() if offer.migrates_at_shutdown is None]:
        yield unknown(say("found-value-not-reported", nodes=listed(missing)), missing)
    yield from _unread_hosts(state)


def tests_connections(state: State) -> bool:
    """Return whether the hosts connect to each other with a transport that an administrator prepares."""
    return has_machines(state) and Trait.MACHINE_FILES in state.cluster.traits and len(full_nodes(state)) > 1


def configuration_current(state: State, at: datetime) -> Findings:
    """Find machines whose settings were changed outside the cluster."""
    if on_real_windows(state):
        yield unknown(say("found-drift-unknown"))
    if found := [role for role in state.all(Role) if role.drift]:
        yield warning(say("found-drift", roles=listed(found), count=len(found)), found)


def need_no_repair(state: State, at: datetime) -> Findings:
    """Find machines that the console can correct."""
    machines = state.all(VirtualMachine)
    if found := [machine for machine in machines if VOLUME_TIES in machine.repairs]:
        yield warning(say("found-untied-machines", roles=listed(found), count=len(found)), _roles(state, found))
    if found := [machine for machine in machines if PERMANENT_BLOCK in machine.repairs]:
        yield warning(say("found-permanent-block", roles=listed(found), count=len(found)), _roles(state, found))
    if found := [machine for machine in machines if set(machine.repairs) - {VOLUME_TIES, PERMANENT_BLOCK}]:
        yield warning(say("found-repairs", roles=listed(found), count=len(found)), _roles(state, found))
    yield from _not_read(state, (machine for machine in machines if not machine.is_hardware_known))


def files_shared(state: State, at: datetime) -> Findings:
    """Find machines with files or other needs that some node lacks."""
    machines = state.all(VirtualMachine)
    yield from _files_of(machines, state)
    if not any(machine.disks for machine in machines):
        yield unknown(say("found-no-disk-files"))
        return
    yield from _not_read(state, (vm for vm in machines if not vm.is_hardware_known))
    if found := [vm for vm in machines if vm.is_hardware_known and vm.dvd is None]:
        yield unknown(say("found-media-not-read", roles=listed(found)), _roles(state, found))


def _files_of(machines: Sequence[VirtualMachine], state: State) -> Findings:
    needs = MachineNeeds(state)
    serving = {node.id for node in in_service(full_nodes(state)) if not node.paused}
    local_disks: dict[str, VirtualMachine] = {}
    local_media: dict[str, VirtualMachine] = {}
    elsewhere = {vm.id: vm for vm in machines if _has_untested_disk(vm)}
    others = []
    for vm in machines:
        for need in needs.unmet(vm):
            if need.type in TESTED_ELSEWHERE or serving.isdisjoint(need.nodes):
                continue
            if need.type is NeedKind.DISK and need.shortfall is Shortfall.LOCAL:
                local_disks[vm.id] = vm
            elif need.name == vm.dvd and need.shortfall is not Shortfall.UNREAD:
                local_media[vm.id] = vm
            elif need.type is NeedKind.DISK and need.shortfall is Shortfall.DIFFERENT:
                elsewhere[vm.id] = vm
            else:
                others.append((vm, as_lack(need)))
    if found := list(local_disks.values()):
        yield warning(say("found-local-disks", roles=listed(found), count=len(found)), _roles(state, found))
    if found := list(local_media.values()):
        yield warning(say("found-local-media", roles=listed(found), count=len(found)), _roles(state, found))
    if found := list(elsewhere.values()):
        yield unknown(say("found-files-elsewhere", roles=listed(found)), _roles(state, found))
    yield from _unmet_needs(state, others)


def _has_untested_disk(vm: VirtualMachine) -> bool:
    """Nothing tests whether all nodes of Windows reach a share or a pass-through disk."""
    paths = (disk.path for disk in vm.disks if disk.path and not disk.volume)
    return not vm.are_nodes_asked and not all(map(ON_DRIVE.match, paths))


def _unmet_needs(state: State, lacks: Iterable[tuple[VirtualMachine, Lack]]) -> Findings:
    """Yield one finding for each kind of cause, with the first as its example."""
    by_code = defaultdict(list)
    for vm, lack in lacks:
        by_code[lack.message.code].append((vm, lack))
    for same in by_code.values():
        found = list({vm.id: vm for vm, _lack in same}.values())
        first = same[0][1]
        message = say("found-unmet-needs", roles=listed(found), why=to_parameter([first.message]))
        yield (warning if first.is_certain else unknown)(message, _roles(state, found))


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
    if on_real_windows(state) and (found := [vm for vm in monitored if vm.heartbeat is Heartbeat.NONE]):
        yield unknown(say("found-value-not-reported", nodes=listed(found)), _roles(state, found))
    yield from _not_read(state, (vm for vm in state.all(VirtualMachine) if vm.power is Power.UNKNOWN))


def all_clustered(state: State, at: datetime) -> Findings:
    """Find machines on the nodes that are no roles, and stop with their node."""
    if found := [machine for machine in state.all(UnclusteredMachine) if machine.config]:
        yield warning(say("found-unclustered-machines", machines=listed(found), count=len(found)))
    if on_real_windows(state):
        yield from _unread_hosts(state)


def _unread_hosts(state: State) -> Findings:
    """Yield that the test has no result for the nodes that have not described themselves."""
    if found := [node for node in in_service(full_nodes(state)) if state.find(HostOffer, node.id) is None]:
        yield unknown(say("found-value-not-reported", nodes=listed(found)), found)


def _not_read(state: State, machines: Iterable[VirtualMachine]) -> Findings:
    """Yield that the test has no result for these machines."""
    if found := list(machines):
        yield unknown(say("found-machines-not-read", roles=listed(found)), _roles(state, found))


def _roles(state: State, machines: Iterable[VirtualMachine]) -> list[Role]:
    roles = (state.find(Role, machine.role) for machine in machines)
    return [role for role in roles if role]


def has_machines(state: State) -> bool:
    return bool(state.all(VirtualMachine))


def on_hyper_v(state: State) -> bool:
    return has_machines(state) and on_real_windows(state)


def may_need_repair(state: State) -> bool:
    """Return whether the console wrote the definitions of the machines. Hyper-V writes its own."""
    return has_machines(state) and not on_real_windows(state)


def may_host_witness(state: State) -> bool:
    return has_machines(state) and bool(witness_server(state))


TESTS = (
    ValidationTest("node-offers", Category.NODES, equal_hosts, has_machines),
    ValidationTest("machine-configuration", Category.MACHINES, configuration_current, has_machines),
    ValidationTest("machine-repairs", Category.MACHINES, need_no_repair, may_need_repair),
    ValidationTest("machine-migrations", Category.MACHINES, migrations_connect, tests_connections),
    ValidationTest("machine-node-shutdown", Category.MACHINES, migrate_at_shutdown, tests_connections),
    ValidationTest("machine-switches", Category.MACHINES, connected_everywhere, has_machines),
    ValidationTest("machine-switch-types", Category.MACHINES, equal_switch_types, on_hyper_v),
    ValidationTest("machine-macs", Category.MACHINES, unique_macs, on_hyper_v),
    ValidationTest("machine-processors", Category.MACHINES, enough_processors, on_hyper_v),
    ValidationTest("machine-tpm", Category.MACHINES, tpm_certificates_everywhere, may_need_certificates),
    ValidationTest("machine-witness", Category.MACHINES, witness_outside, may_host_witness),
    ValidationTest("machine-files", Category.MACHINES, files_shared, has_machines),
    ValidationTest("machine-checkpoints", Category.MACHINES, no_old_checkpoints, has_machines),
    ValidationTest("machine-offline-actions", Category.MACHINES, can_shut_down, has_machines),
    ValidationTest("machine-heartbeats", Category.MACHINES, guests_respond, has_machines),
    ValidationTest("machine-roles", Category.MACHINES, all_clustered),
)
