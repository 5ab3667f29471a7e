"""Commands for disks: move, share, redirected access, maintenance."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.quorum.services import members, without_quorum
from clustermgr.backends.simulator.storage import volumes
from clustermgr.backends.simulator.storage.ownership import CORE_DRAINED_FROM, give_core
from clusters.domain.commands import MoveDisk, SetDisk
from clusters.domain.editing import cluster_changes
from clusters.domain.items import Disk, VolumeAccess
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import DiskState, DiskUse


@handles(MoveDisk)
def move_disk(engine: Engine, key: str, command: MoveDisk) -> None:
    """Change the coordinator of a shared volume, or the owner of an unused disk."""
    if not engine.facts.cluster.has_quorum:
        engine.finish(key, say("no-quorum"))
        return
    disk = engine.facts.find(Disk, command.disk)
    if disk is None or disk.use is DiskUse.ROLE:
        engine.finish(key, say("disk-belongs-to-role", role=disk.role) if disk else say("no-such-object"))
        return
    is_witness = disk.use is DiskUse.WITNESS
    target = command.target or volumes.next_owner(engine, disk)
    if is_witness and (reason := cluster_changes.core_refusal(engine.facts)):
        engine.finish(key, reason)
    elif target == disk.owner:
        engine.finish(key)
    elif target not in members(engine) or not engine.world.reaches(target, disk.id):
        engine.finish(key, say("node-does-not-reach-disk", node=target))
    elif engine.facts.node(target).paused:
        engine.finish(key, say("target-not-up", node=target))
    else:
        # The administrator chose this node, so the disk must not return.
        for note in (f"drained-from:{disk.id}", *([CORE_DRAINED_FROM] if is_witness else [])):
            engine.memo.pop(note, None)
        if is_witness:  # it is one of the core resources, which move together
            give_core(engine, target)
        else:
            volumes.take_over(engine, disk, target)
            volumes.refresh_disk(engine, disk.id)
        engine.finish(key)


@handles(SetDisk)
def set_disk(engine: Engine, key: str, command: SetDisk) -> None:
    """Change maintenance, redirected access or sharing (C03, C04)."""
    disk = engine.facts.find(Disk, command.disk)
    failure = say("no-such-object") if disk is None else NOTHING
    failure = failure or without_quorum(engine)
    for name, value in command.values:
        if disk is not None:
            failure = failure or SETTERS.get(name, _unknown)(engine, disk, value == "on")
    if not failure:
        volumes.refresh_disk(engine, command.disk)
    engine.finish(key, failure)


def _maintenance(engine: Engine, disk: Disk, on: bool) -> Message:
    if disk.use is DiskUse.WITNESS:
        return say("witness-no-maintenance")
    _remember(engine, f"maintenance:{disk.id}", on)
    # The state of a shared volume follows from the access of each node.
    if disk.use is not DiskUse.SHARED_VOLUME:
        engine.change(disk, state=DiskState.MAINTENANCE if on else DiskState.ONLINE)
    return NOTHING


def _redirected(engine: Engine, disk: Disk, on: bool) -> Message:
    if disk.use is not DiskUse.SHARED_VOLUME:
        return say("not-a-shared-volume")
    _remember(engine, f"redirected:{disk.id}", on)
    return NOTHING


def _shared(engine: Engine, disk: Disk, on: bool) -> Message:
    wanted, other = (DiskUse.AVAILABLE, DiskUse.SHARED_VOLUME) if on else (DiskUse.SHARED_VOLUME, DiskUse.AVAILABLE)
    if disk.use is not wanted:
        return say("disk-in-use")
    engine.change(disk, use=other, path=new_volume_path(engine) if on else "")
    if not on:
        for access in engine.facts.all(VolumeAccess):
            if access.disk == disk.id:
                engine.remove(Key("access", access.id))
        volumes.access_changed(engine, disk.id, list(engine.services))
    return NOTHING


def new_volume_path(engine: Engine) -> str:
    """Return the first free path for a shared volume."""
    root = dict(engine.facts.cluster.properties)["SharedVolumesRoot"].rstrip("\\")
    used = {disk.path for disk in engine.facts.all(Disk)}
    number = next(number for number in range(1, len(used) + 2) if f"{root}\\Volume{number}" not in used)
    return f"{root}\\Volume{number}"


def _unknown(engine: Engine, disk: Disk, on: bool) -> Message:
    return say("no-such-property")


SETTERS = {"maintenance": _maintenance, "redirected": _redirected, "shared": _shared}


def _remember(engine: Engine, what: str, on: bool) -> None:
    if on:
        engine.memo[what] = True
    else:
        engine.memo.pop(what, None)
