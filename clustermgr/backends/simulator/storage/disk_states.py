"""Takes disks offline that belong to no role, and brings them online again."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.quorum.services import members, without_quorum
from clustermgr.backends.simulator.roles.role_commands import by_user
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.commands import BringDiskOnline, TakeDiskOffline
from clusters.domain.editing import disk_changes
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import DiskUse

CHECK_MS = 500


@handles(BringDiskOnline)
def bring_online(engine: Engine, key: str, command: BringDiskOnline) -> None:
    """Bring a disk online. Roles that went offline with it start again."""
    if reason := _online_refusal(engine, command.disk):
        engine.finish(key, reason)
        return
    with engine.caused_by(by_user(key)):
        engine.memo.pop(f"offline:{command.disk}", None)
        volumes.refresh_disk(engine, command.disk)
    engine.finish(key)


@handles(TakeDiskOffline)
def take_offline(engine: Engine, key: str, command: TakeDiskOffline) -> None:
    """Take a disk offline, after the roles whose files are on it."""
    disk = engine.facts.find(Disk, command.disk)
    reason = without_quorum(engine) or (disk_changes.offline_refusal(disk) if disk else say("no-such-object"))
    if not reason and f"going-offline:{command.disk}" in engine.memo:
        reason = say("disk-going-offline")
    if reason:
        engine.finish(key, reason)
        return
    engine.memo[f"going-offline:{command.disk}"] = key
    continue_taking_offline(engine, command.disk)


def continue_taking_offline(engine: Engine, disk_id: str) -> None:
    """Timer: take the disk offline when no role uses it any more."""
    key = str(engine.memo.get(f"going-offline:{disk_id}", ""))
    disk = engine.facts.find(Disk, disk_id)
    if disk is None or without_quorum(engine):
        engine.memo.pop(f"going-offline:{disk_id}", None)
        engine.finish(key, without_quorum(engine) or say("no-such-object"))
        return
    with engine.caused_by(by_user(key)):
        if disk.use is DiskUse.SHARED_VOLUME:
            # Again each time, because roles may have arrived or started meanwhile.
            volumes.access_changed(engine, disk_id, list(engine.services))
            if disk_changes.stopping_roles(engine.facts, disk_id):
                engine.after(CHECK_MS, f"going-offline:{disk_id}", "disk-goes-offline", disk_id)
                return
        del engine.memo[f"going-offline:{disk_id}"]
        engine.memo[f"offline:{disk_id}"] = True
        volumes.refresh_disk(engine, disk_id)
    engine.finish(key)


def _online_refusal(engine: Engine, disk_id: str) -> Message:
    disk = engine.facts.find(Disk, disk_id)
    if disk is None:
        return say("no-such-object")
    if reason := without_quorum(engine) or disk_changes.online_refusal(disk):
        return reason
    reaching = any(engine.world.reaches(node, disk_id) for node in members(engine))
    return NOTHING if reaching else say("no-node-reaches-disk")
