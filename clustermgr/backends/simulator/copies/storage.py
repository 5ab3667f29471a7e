"""The disks of a copy: which have failed or were taken out of use, and which nodes have no path to them."""

from collections import defaultdict

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clusters.domain.items import Disk, VolumeAccess
from clusters.domain.states import NODE_OUT_OF_SERVICE, USABLE_ACCESS, AccessState, DiskState, DiskUse


def adopt(engine: Engine) -> None:
    """Derive paths and settings from the states of the disks. Those of a stopped cluster say nothing about them."""
    if not engine.facts.cluster.has_quorum:
        return
    accesses = defaultdict(list)
    for access in engine.facts.all(VolumeAccess):
        if engine.services.get(access.node) is Service.MEMBER:
            accesses[access.disk].append(access)
    for disk in engine.facts.all(Disk):
        _adopt_state(engine, disk, accesses[disk.id])
        _adopt_paths(engine, disk, accesses[disk.id])


def _adopt_state(engine: Engine, disk: Disk, accesses: list[VolumeAccess]) -> None:
    if disk.state is DiskState.MAINTENANCE:
        engine.memo[f"maintenance:{disk.id}"] = True
    elif disk.use is DiskUse.ROLE:
        return  # its state follows from its resource
    elif disk.state is DiskState.OFFLINE:
        engine.memo[f"offline:{disk.id}"] = True
    elif disk.state is DiskState.FAILED:
        engine.world.dead_disks.add(disk.id)
        if not any(access.state is AccessState.PAUSED for access in accesses):
            engine.memo[f"no-paths:{disk.id}"] = True


def _adopt_paths(engine: Engine, disk: Disk, accesses: list[VolumeAccess]) -> None:
    if any(access.reason == "UserRequest" for access in accesses):
        engine.memo[f"redirected:{disk.id}"] = True
    # If no node can use the volume, the cause is not the path of one node.
    if any(access.state in USABLE_ACCESS for access in accesses):
        engine.world.cut_paths |= {access.id for access in accesses if _has_no_path(access)}


def _has_no_path(access: VolumeAccess) -> bool:
    """Other reasons for redirected access, such as those of storage spaces, do not keep a node from being the
    coordinator. "NodeDown" is outdated, because the node is a member."""
    return access.reason == "NoDiskConnectivity" or is_unmounted(access)


def is_unmounted(access: VolumeAccess) -> bool:
    return access.state is AccessState.UNAVAILABLE and access.reason in ("", NODE_OUT_OF_SERVICE)
