"""Replaces a failed disk by another one. The failed disk leaves the cluster with its data, and is not deleted."""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.roles import role_commands
from clustermgr.backends.simulator.roles.role_commands import by_user
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.actions.disks import refuses
from clusters.domain.commands import RepairDisk
from clusters.domain.editing import disk_changes
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Disk, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import DiskState, DiskUse, RoleState
from clusters.domain.unclustered_disks import UnclusteredDisk, unclustered

OF_DISKS = frozenset({FaultType.VOLUME.value, FaultType.STORAGE_PATH.value})


@handles(RepairDisk)
def repair(engine: Engine, key: str, command: RepairDisk) -> None:
    """Replace the disk. It stays offline until a user has restored its data."""
    disk = engine.facts.find(Disk, command.disk)
    new = engine.facts.find(UnclusteredDisk, command.replacement)
    reason = _refusal(engine, disk, command)
    if disk is None or new is None or reason:
        engine.finish(key, reason or say("no-such-object"))
        return
    with engine.caused_by(by_user(key)):
        old = _free_id(engine, disk.id)
        engine.remove(Key(new.kind, new.id))
        _move_faults(engine, disk.id, old)
        _move_faults(engine, new.id, disk.id)
        engine.put(unclustered(disk, old, old))
        _take_offline(engine, key, engine.change(disk, capacity_mb=new.capacity_mb, number=new.number))
        volumes.refresh(engine)
    engine.finish(key)


def _refusal(engine: Engine, disk: Disk | None, command: RepairDisk) -> Message:
    if not engine.facts.cluster.has_quorum:
        return say("no-quorum")
    if disk is None:
        return say("no-such-object")
    busy = role_commands.busy(engine, disk.role) if disk.use is DiskUse.ROLE else NOTHING
    return disk_changes.repair_refusal(disk) or refuses(engine.facts, command) or busy


def _take_offline(engine: Engine, key: str, disk: Disk) -> None:
    """Keep what uses the disk from starting without its data. The cluster itself writes the data of the witness."""
    role = engine.facts.find(Role, disk.role)
    if disk.use is DiskUse.ROLE and role:
        engine.change(disk, state=DiskState.OFFLINE)
        if role.state is not RoleState.OFFLINE:
            role_commands.take_role_offline(engine, role, by_user(key))
    elif disk.use is not DiskUse.WITNESS:
        engine.memo[f"offline:{disk.id}"] = True


def _free_id(engine: Engine, disk: str) -> str:
    """Return a name for the failed disk that no other disk has."""
    used = {item.id for kind in (Disk, UnclusteredDisk) for item in engine.facts.all(kind)}
    number = 1
    while (name := f"{disk}-old{number if number > 1 else ''}") in used:
        number += 1
    return name


def _move_faults(engine: Engine, disk: str, to: str) -> None:
    """Let the faults of a disk follow it to its new name, so that repairing them later repairs the right disk."""
    world = engine.world
    if disk in world.dead_disks:
        world.dead_disks = world.dead_disks - {disk} | {to}
    paths = {path for path in world.cut_paths if path.rpartition("@")[0] == disk}
    world.cut_paths = world.cut_paths - paths | {f"{to}@{path.rpartition('@')[2]}" for path in paths}
    for fault in engine.facts.all(ActiveFault):
        target, at, node = fault.target.rpartition("@") if "@" in fault.target else (fault.target, "", "")
        if fault.type in OF_DISKS and target == disk:
            moved = f"{to}{at}{node}"
            engine.remove(Key(fault.kind, fault.id))
            engine.put(replace(fault, id=fault_id(Fault(FaultType(fault.type), moved)), target=moved))
