"""The reaction of virtual machines to the loss of their storage (R07, C04) or of a protected network (P21)."""

from collections.abc import Sequence

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.timeline import Scalar
from clustermgr.backends.simulator.machines.lookup import healthy_heartbeat, machine_of, resource_of
from clustermgr.backends.simulator.roles import failures, moves, placing, role_commands, status
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clustermgr.backends.simulator.storage.volumes import access, is_taken_offline, usable
from clusters.domain.items import Disk, Interface, VolumeAccess
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.states import AccessState, NetworkState, RoleState
from vms.domain.items import Heartbeat, Power, VirtualMachine
from vms.domain.volumes import volumes_of, working_volumes

MAX_PAUSE_MS = 1_800_000  # AutomaticCriticalErrorActionTimeout: then the machine is turned off
ALIVE = (Power.RUNNING, Power.PAUSED_CRITICAL)
# Why a machine waits for its volume.
MAINTAINED = "maintained"
OFFLINE = "offline"


def access_changed(engine: Engine, disk: str, nodes: Sequence[str]) -> None:
    """Update the machines on these nodes that use the disk, because its access has changed."""
    # Found once for all nodes: a new coordinator changes the access of every node, but few machines use the disk.
    users = {vm.id for vm in engine.facts.all(VirtualMachine) if disk in working_volumes(engine.facts, vm)}
    for node in nodes:
        for role in sorted(users & engine.facts.role_ids_on(node)):
            _refresh(engine, machine_of(engine, role), disk)


def storage_lost(engine: Engine, role: str) -> None:
    """Timer: the storage was unavailable for too long."""
    if machine_of(engine, role).power is Power.PAUSED_CRITICAL:
        failures.fail(engine, resource_of(engine, role).id, say("storage-lost"))


def link_changed(engine: Engine, node: str, network: str) -> None:
    """Live migrate machines away from a node that alone has lost the link of a protected network (P21)."""
    if not engine.profile.protected_network or not _down_here_only(engine, node, network):
        return
    for role in engine.facts.roles_on(node):
        vm = engine.facts.find(VirtualMachine, role.id)
        if vm is None or vm.protected_network != network or vm.power is not Power.RUNNING:
            continue
        if role_commands.busy(engine, role.id):
            continue
        engine.log(1255, Key("role", role.id), node, vm=vm.name, network=network)
        linked = {i.node for i in engine.facts.all(Interface) if i.network == network and i.state is NetworkState.UP}
        apart = {member.id for member in engine.facts.nodes() if member.id not in linked}
        target = placement.best(role, free_capacity(engine), apart | {node})
        if target:
            why = ChangeReason(Cause.CLUSTER, say("protected-network", network=network))
            moves.move(engine, role, target, why, MoveMethod.LIVE)


def _refresh(engine: Engine, vm: VirtualMachine, changed: str) -> None:
    """Let the machine follow the worst of its volumes."""
    states = {disk: access(engine, disk, vm.owner) for disk in sorted(working_volumes(engine.facts, vm))}
    closed = [
        disk for disk in volumes_of(vm) if states[disk] is AccessState.MAINTENANCE or is_taken_offline(engine, disk)
    ]
    unusable = [disk for disk, state in states.items() if not usable(state)]
    lost = {states[disk] for disk in unusable if not _is_held(engine, disk, vm.owner)}
    if closed:
        _stop_for_maintenance(engine, vm, min(closed))
    elif f"maintained:{vm.role}" in engine.memo:
        _start_after_maintenance(engine, vm, changed)
    elif not unusable:
        _resume(engine, vm)
    elif vm.power in ALIVE and lost:
        _pause_or_fail(engine, vm, lost)


def _is_held(engine: Engine, disk: str, node: str) -> bool:
    """While the coordinator changes, access pauses for seconds, which no guest notices."""
    held = engine.facts.find(VolumeAccess, f"{disk}@{node}")
    return held is not None and held.reason in ("CoordinatorChange", "NodeDown")


def _pause_or_fail(engine: Engine, vm: VirtualMachine, states: set[AccessState]) -> None:
    """Pause the machine (since 2016); in older versions it fails when data access ends."""
    if engine.profile.storage_resiliency:
        if vm.power is Power.RUNNING:
            with engine.caused_by(ChangeReason(Cause.CLUSTER, say("storage-lost"))):
                engine.change(vm, power=Power.PAUSED_CRITICAL, heartbeat=Heartbeat.NO_CONTACT)
                status.refresh(engine, vm.role)
            engine.after(MAX_PAUSE_MS, f"storage-given-up:{vm.role}", "storage-given-up", vm.role)
    elif AccessState.UNAVAILABLE in states:
        failures.fail(engine, resource_of(engine, vm.role).id, say("storage-lost"))


def _resume(engine: Engine, vm: VirtualMachine) -> None:
    engine.timeline.stop(f"storage-given-up:{vm.role}")
    if vm.power is Power.PAUSED_CRITICAL:
        with engine.caused_by(ChangeReason(Cause.CLUSTER, say("storage-returned"))):
            engine.change(vm, power=Power.RUNNING, heartbeat=healthy_heartbeat(engine, vm))
            status.refresh(engine, vm.role)


def _stop_for_maintenance(engine: Engine, vm: VirtualMachine, disk: str) -> None:
    """Take the machine offline, because its shared volume is in maintenance or goes offline (C04)."""
    role = engine.facts.role(vm.role)
    # A role that is changing is checked again when the change has ended.
    if role.state in (RoleState.ONLINE, RoleState.PARTIAL) and role.id not in {*engine.role_changes, *engine.transfers}:
        reason = OFFLINE if is_taken_offline(engine, disk) else MAINTAINED
        engine.memo[f"maintained:{vm.role}"] = reason
        why = ChangeReason(Cause.USER, _evidence(engine, disk, reason), engine.why.operation)
        role_commands.take_role_offline(engine, role, why)


def _start_after_maintenance(engine: Engine, vm: VirtualMachine, disk: str) -> None:
    reason = engine.memo.pop(f"maintained:{vm.role}")
    why = ChangeReason(Cause.USER, _evidence(engine, disk, reason))
    placing.place(engine, placing.StartRequest((engine.facts.role(vm.role),), why, keep_owner=True))


def _evidence(engine: Engine, volume: str, reason: Scalar) -> Message:
    """Return why the machine is or was offline. Earlier versions stored True as the reason."""
    disk = engine.facts.find(Disk, volume)
    name = disk.name if disk else volume
    return say("volume-offline" if reason == OFFLINE else "volume-maintained", disk=name)


def _down_here_only(engine: Engine, node: str, network: str) -> bool:
    here = engine.facts.find(Interface, f"{node}@{network}")
    elsewhere = [i.state for i in engine.facts.all(Interface) if i.network == network and i.node != node]
    return here is not None and here.state is NetworkState.FAILED and NetworkState.UP in elsewhere
