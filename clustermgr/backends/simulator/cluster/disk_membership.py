"""Adds disks to the cluster, removes them, and assigns them to roles. The data on a disk always stays."""

from clustermgr.backends.simulator.cluster import role_removal
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import RoleChange
from clustermgr.backends.simulator.quorum.services import without_quorum
from clustermgr.backends.simulator.roles import role_changes, role_commands, status
from clustermgr.backends.simulator.roles.role_commands import by_user
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.actions.disks import refuses
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import AddDisk, AssignDisk, RemoveDisk
from clusters.domain.editing import disk_changes
from clusters.domain.items import Disk, Resource
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.unclustered_disks import UnclusteredDisk, unclustered


@handles(AddDisk)
def add(engine: Engine, key: str, command: AddDisk) -> None:
    """Add a disk to Available Storage."""
    disk = engine.facts.find(UnclusteredDisk, command.unclustered)
    reason = without_quorum(engine) or refuses(engine.facts, command)
    if disk is None or reason:
        engine.finish(key, reason)
        return
    with engine.caused_by(by_user(key)):
        engine.remove(Key(disk.kind, disk.id))
        engine.put(Disk(
            disk.id, disk.name, number=disk.number, capacity_mb=disk.capacity_mb, used_mb=disk.used_mb,
            file_system=disk.file_system,
        ))  # fmt: skip
        volumes.refresh_disk(engine, disk.id)
    engine.finish(key)


@handles(RemoveDisk)
def remove(engine: Engine, key: str, command: RemoveDisk) -> None:
    """Remove an unused disk from the cluster."""
    disk = engine.facts.find(Disk, command.disk)
    reason = without_quorum(engine) or (disk_changes.removal_refusal(engine.facts, disk) if disk else NOTHING)
    if disk is None or reason:
        engine.finish(key, reason or say("no-such-object"))
        return
    with engine.caused_by(by_user(key)):
        engine.remove(Key(disk.kind, disk.id))
        for note in volumes.NOTES:
            engine.memo.pop(f"{note}:{disk.id}", None)
        spare = unclustered(disk, disk.id, disk.name)
        engine.put(spare)
        volumes.refresh_unclustered(engine, spare)
        volumes.refresh_pools(engine)
    engine.finish(key)


@handles(AssignDisk)
def assign(engine: Engine, key: str, command: AssignDisk) -> None:
    """Assign a disk to a role, or to Available Storage. A running role gets the disk online."""
    disk = engine.facts.find(Disk, command.disk)
    if disk is None:
        engine.finish(key, say("no-such-object"))
        return
    if reason := _assignment_refusal(engine, disk, command):
        engine.finish(key, reason)
        return
    with engine.caused_by(by_user(key)):
        if disk.role:
            role_removal.remove_resource(engine, engine.facts.resource(disk.id))
        if command.assigned_role:
            _give(engine, key, disk, command.assigned_role)
            return
    engine.finish(key)


def _assignment_refusal(engine: Engine, disk: Disk, command: AssignDisk) -> Message:
    facts = engine.facts
    role = command.assigned_role
    reason = without_quorum(engine) or disk_changes.assignment_refusal(facts, disk) or refuses(facts, command)
    for affected in filter(None, (disk.role, role)) if not reason else ():
        reason = reason or role_commands.busy(engine, affected)
    if reason or not role:
        return reason
    owner = facts.role(role).owner
    return volumes.path_refusal(engine, disk.id, owner)


def _give(engine: Engine, key: str, disk: Disk, role_id: str) -> None:
    """Make the disk a resource of the role, and bring it online if the role is running."""
    role = engine.facts.role(role_id)
    volumes.assign(engine, disk, role)
    engine.put(Resource(disk.id, disk.name, role.id, volumes.DISK_TYPE))
    engine.wanted[disk.id] = role.state not in INACTIVE
    if engine.wanted[disk.id]:
        role_changes.begin(engine, RoleChange(role.id, role.owner, by_user(key), tasks=[key]), clears_failures=False)
    else:
        status.refresh(engine, role.id)
        engine.finish(key)
