"""Disks and shared volumes: coordinators, the access of each node, and when data access is paused (C01-C05)."""

from collections.abc import Sequence

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.pools import health as pools
from clustermgr.backends.simulator.quorum import witness
from clustermgr.backends.simulator.quorum.services import members
from clustermgr.backends.simulator.roles import failures
from clusters.domain.items import Disk, Node, Resource, Role, VolumeAccess
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.states import USABLE_ACCESS, AccessState, DiskState, DiskUse, ResourceState
from clusters.domain.unclustered_disks import UnclusteredDisk

TAKE_OVER_MS = 2_000  # data access pauses while the coordinator changes (C05)
MAX_PAUSE_MS = 60_000  # data access pauses for so long without any path, then the volume fails
DISK_TYPE = "physical-disk"
NOTES = ("offline", "going-offline", "maintenance", "redirected", "no-paths", "drained-from")
"""What the engine remembers about a disk of the cluster."""
EVENTS = {
    AccessState.BLOCK_REDIRECTED: 5121, AccessState.FILE_SYSTEM_REDIRECTED: 5121,
    AccessState.PAUSED: 5120, AccessState.UNAVAILABLE: 5142,
}  # fmt: skip
REDIRECTED_BY_USER = 5136

OFFLINE = "Offline"  # the reason for missing access while the volume is offline
NOT_REPORTED = ("NodeDown", "CoordinatorChange", OFFLINE)  # reported elsewhere, intended, or too short


def refresh(engine: Engine) -> None:
    """Update all disks after a change of paths or membership."""
    pools.refresh(engine)
    for disk in engine.facts.all(Disk):
        refresh_disk(engine, disk.id)
    refresh_all_unclustered(engine)
    witness.check_soon(engine)


def refresh_pools(engine: Engine) -> None:
    """Update all disks after a change that matters only to the drives of pools."""
    if engine.facts.all(PhysicalDisk):
        refresh(engine)


def refresh_all_unclustered(engine: Engine) -> None:
    """Update the disks that do not belong to the cluster, also after a node has left it."""
    for disk in engine.facts.all(UnclusteredDisk):
        refresh_unclustered(engine, disk)


def refresh_unclustered(engine: Engine, disk: UnclusteredDisk) -> None:
    """Update which nodes cannot reach a disk that does not belong to the cluster."""
    missing = tuple(node for node in members(engine) if not engine.world.reaches(node, disk.id))
    if missing != disk.unreachable_from:
        engine.change(disk, unreachable_from=missing)


def refresh_disk(engine: Engine, disk_id: str) -> None:
    """Update the owner, the state and each node's access of a disk."""
    pools.follow_disk(engine, disk_id)
    disk = engine.facts.find(Disk, disk_id)
    if disk is None:
        return
    before = _accesses(engine, disk_id)
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("storage-paths"))):
        if disk.use is DiskUse.SHARED_VOLUME:
            _refresh_volume(engine, disk)
        elif disk.use is DiskUse.ROLE:
            _refresh_role_disk(engine, disk)
        else:
            _refresh_unused_disk(engine, disk)
    after = _accesses(engine, disk_id)
    nodes = [node for node, found in after.items() if found is not before[node]]
    if disk.use is DiskUse.ROLE and (role := engine.facts.find(Role, disk.role)):
        nodes = [role.owner]
    access_changed(engine, disk_id, nodes)


def node_left(engine: Engine, node: str) -> None:
    """End the access of a node whose Cluster service has stopped. The disks and other nodes stay as they are."""
    if not members(engine):
        pools.refresh(engine)
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("storage-paths"))):
        for disk in engine.facts.all(Disk):
            if disk.use is DiskUse.SHARED_VOLUME:
                _show_access(engine, disk, node, AccessState.UNAVAILABLE, "NodeDown")


def access_changed(engine: Engine, disk: str, nodes: Sequence[str]) -> None:
    """Report that these nodes reach the disk in another way."""
    for handler in engine.tables.on_storage if nodes else ():
        handler(engine, disk, nodes)


def _accesses(engine: Engine, disk: str) -> dict[str, VolumeAccess | None]:
    return {node: engine.facts.find(VolumeAccess, f"{disk}@{node}") for node in engine.services}


def volume_lost(engine: Engine, disk: str) -> None:
    """Timer: data access was paused for too long without any path."""
    engine.memo[f"no-paths:{disk}"] = True
    refresh_disk(engine, disk)


def access(engine: Engine, disk: str, node: str) -> AccessState:
    """Return how a node reaches a disk now, shared or not."""
    if shared := engine.facts.find(VolumeAccess, f"{disk}@{node}"):
        return shared.state
    owned = engine.facts.find(Disk, disk)
    if owned is not None and owned.use is not DiskUse.ROLE:
        return AccessState.UNAVAILABLE  # unused disks contain no virtual machines
    return AccessState.DIRECT if engine.world.reaches(node, disk) else AccessState.UNAVAILABLE


def is_taken_offline(engine: Engine, disk: str) -> bool:
    """Return whether a user has taken the disk offline, or its roles are stopping for that."""
    return f"offline:{disk}" in engine.memo or f"going-offline:{disk}" in engine.memo


def assign(engine: Engine, disk: Disk, role: Role, state: DiskState = DiskState.OFFLINE) -> None:
    """Assign an available disk to a role. It comes online with the role, also if a user has taken it offline before."""
    for note in ("offline", "drained-from"):
        engine.memo.pop(f"{note}:{disk.id}", None)
    pools.follow_disk(engine, disk.id)
    engine.change(disk, use=DiskUse.ROLE, role=role.id, owner=role.owner, state=state)


def path_refusal(engine: Engine, disk: str, node: str) -> Message:
    """Return that the node cannot reach the disk, or NOTHING."""
    return NOTHING if engine.world.reaches(node, disk) else say("node-does-not-reach-disk", node=node)


def takeover_delay_ms(engine: Engine, disk: str) -> int:
    """Return how much longer a start takes because the coordinator of the disk is changing."""
    return TAKE_OVER_MS if engine.timeline.is_running(f"volume:{disk}") else 0


def usable(state: AccessState) -> bool:
    """Return whether a virtual machine can start with this access."""
    return state in USABLE_ACCESS


def next_owner(engine: Engine, disk: Disk) -> str:
    """Return the member that should own the disk next. Paused members are used only if there is no other (D08)."""
    reaching = [node for node in members(engine) if node != disk.owner and engine.world.reaches(node, disk.id)]
    coordinators = [volume.owner for volume in engine.facts.all(Disk) if volume.use is DiskUse.SHARED_VOLUME]
    # Only coordinators have work, so only they are distributed evenly.
    load = coordinators.count if disk.use is DiskUse.SHARED_VOLUME else lambda node: 0
    return min(reaching, key=lambda node: (engine.facts.node(node).paused, load(node), node), default="")


def take_over(engine: Engine, disk: Disk, node: str) -> Disk:
    """Change the owner; access to a shared volume pauses shortly."""
    # While the cluster is created, there is no data access that could pause.
    if disk.owner and engine.now and disk.use is DiskUse.SHARED_VOLUME:
        engine.after(TAKE_OVER_MS, f"volume:{disk.id}", "volume-resumes", disk.id)
    return engine.change(disk, owner=node)


def _refresh_volume(engine: Engine, disk: Disk) -> None:
    reaching = [node for node in members(engine) if engine.world.reaches(node, disk.id)]
    if disk.owner not in reaching and reaching:
        disk = take_over(engine, disk, next_owner(engine, disk))
    timer = f"paths:{disk.id}"
    # Without members there is no data access; the minute begins when the cluster is available again.
    if reaching or not members(engine):
        engine.timeline.stop(timer)
        engine.memo.pop(f"no-paths:{disk.id}", None)
    elif not engine.timeline.is_running(timer) and f"no-paths:{disk.id}" not in engine.memo:
        engine.after(MAX_PAUSE_MS, timer, "paths-given-up", disk.id)
    for node in engine.facts.all(Node):
        state, reason = _access(engine, disk, node.id, bool(reaching))
        _show_access(engine, disk, node.id, state, reason)
    engine.change(engine.facts.find(Disk, disk.id) or disk, state=_volume_state(engine, disk, bool(reaching)))


def _access(engine: Engine, disk: Disk, node: str, reachable: bool) -> tuple[AccessState, str]:
    # An isolated node keeps its own paths to storage, but cannot reach the coordinator for redirected access.
    if engine.services.get(node) not in (Service.MEMBER, Service.ISOLATED):
        return AccessState.UNAVAILABLE, "NodeDown"
    if engine.memo.get(f"maintenance:{disk.id}"):
        return AccessState.MAINTENANCE, "Maintenance"
    if f"offline:{disk.id}" in engine.memo:
        return AccessState.UNAVAILABLE, OFFLINE
    if not reachable:
        gone = f"no-paths:{disk.id}" in engine.memo
        return (AccessState.UNAVAILABLE if gone else AccessState.PAUSED), "NoDiskConnectivity"
    if engine.timeline.is_running(f"volume:{disk.id}"):
        return AccessState.PAUSED, "CoordinatorChange"
    if engine.memo.get(f"redirected:{disk.id}"):
        return AccessState.FILE_SYSTEM_REDIRECTED, "UserRequest"
    if engine.world.reaches(node, disk.id):
        return AccessState.DIRECT, ""
    if engine.services[node] is Service.ISOLATED:
        return AccessState.UNAVAILABLE, "NoDiskConnectivity"
    old = engine.profile.name == "2008R2"
    return (AccessState.FILE_SYSTEM_REDIRECTED if old else AccessState.BLOCK_REDIRECTED), "NoDiskConnectivity"


def _show_access(engine: Engine, disk: Disk, node: str, state: AccessState, reason: str) -> None:
    identity = f"{disk.id}@{node}"
    before = engine.facts.find(VolumeAccess, identity)
    if before is None:
        engine.put(VolumeAccess(identity, disk.name, disk.id, node, state, reason))
    elif (before.state, before.reason) != (state, reason):
        engine.change(before, state=state, reason=reason)
        code = REDIRECTED_BY_USER if reason == "UserRequest" else EVENTS.get(state, 0)
        if code and reason not in NOT_REPORTED:
            engine.log(code, Key("disk", disk.id), node, disk=disk.name, reason=reason)


def _volume_state(engine: Engine, disk: Disk, reachable: bool) -> DiskState:
    if not members(engine) or _stays_offline(engine, disk, reachable):
        return DiskState.OFFLINE
    if engine.memo.get(f"maintenance:{disk.id}"):
        return DiskState.MAINTENANCE
    if not reachable:
        return DiskState.FAILED
    seen = {access.state for access in _accesses(engine, disk.id).values() if access}
    redirected = seen & {AccessState.FILE_SYSTEM_REDIRECTED, AccessState.BLOCK_REDIRECTED}
    return DiskState.REDIRECTED if redirected else DiskState.ONLINE


def _stays_offline(engine: Engine, disk: Disk, reachable: bool) -> bool:
    """Return whether a user has taken the disk offline. If no node reaches it, it has failed, and can be repaired."""
    return reachable and f"offline:{disk.id}" in engine.memo


def _refresh_role_disk(engine: Engine, disk: Disk) -> None:
    """Let the resource of a role's disk fail if its node has no path to it."""
    resource = engine.facts.find(Resource, disk.id)
    if resource is None:
        return
    owner = engine.facts.role(resource.role).owner
    if resource.state is ResourceState.ONLINE and not engine.world.reaches(owner, disk.id):
        failures.fail(engine, resource.id, say("disk-unreachable", disk=disk.name))


def _refresh_unused_disk(engine: Engine, disk: Disk) -> None:
    """Update a witness disk or an unused disk. The witness disk is one of the core resources, which stay together."""
    reaching = [node for node in members(engine) if engine.world.reaches(node, disk.id)]
    core_owner = engine.facts.cluster.current_host if disk.use is DiskUse.WITNESS else ""
    kept = core_owner if core_owner in reaching else disk.owner
    owner = kept if kept in reaching else next_owner(engine, disk)
    engine.change(disk, owner=owner, state=_unused_disk_state(engine, disk, bool(reaching)))


def _unused_disk_state(engine: Engine, disk: Disk, reachable: bool) -> DiskState:
    if not members(engine) or _stays_offline(engine, disk, reachable):
        return DiskState.OFFLINE
    if not reachable:
        return DiskState.FAILED
    return DiskState.MAINTENANCE if engine.memo.get(f"maintenance:{disk.id}") else DiskState.ONLINE
