"""A cluster with Storage Spaces Direct as Windows reports it, made without the simulator."""

from dataclasses import replace

from clusters.domain.items import ClusterInfo, Disk, Node, Role, VolumeAccess, Witness, key_of
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.layouts import with_layout
from clusters.domain.pools.states import StorageHealth, StorageJobState
from clusters.domain.state import State
from clusters.domain.states import DiskUse, NodeState, RoleState, RoleType, WitnessKind
from clusters.domain.values.traits import Trait

WELL = {"health": StorageHealth.HEALTHY, "status": ("ok",)}


def pool_cluster(layout="three-way-mirror", drives=(4, 4, 4, 4), has_witness=True, version="2022"):
    """The nodes are N1, N2 and so on, and the drives N1-1, N1-2. The role `files` needs the volume `vol`."""
    vote = int(has_witness and len(drives) % 2 == 0)
    votes = len(drives) + vote
    info = ClusterInfo("self", "C", version, votes=votes, votes_needed=votes // 2 + 1, votes_present=votes)
    items = [
        replace(info, traits=(Trait.SIMULATED,), properties=(("S2DEnabled", "1"),), survives=(votes - 1) // 2),
        Witness("witness", "witness", WitnessKind.CLOUD if has_witness else WitnessKind.NONE, vote=vote),
        StoragePool("pool", "S2D on C", **WELL),
        with_layout(PoolVirtualDisk("data", "Data", "pool", "vol", **WELL), layout),
        Disk("vol", "vol", use=DiskUse.SHARED_VOLUME, owner="N1"),
        Role("files", "files", RoleType.SCALE_OUT_FILE_SERVER, RoleState.ONLINE, "running", owner="N1"),
    ]
    for number, count in enumerate(drives, 1):
        node = f"N{number}"
        items += [Node(node, node, cpus=8, memory_mb=65536), VolumeAccess(f"vol@{node}", "vol", "vol", node)]
        names = (f"{node}-{slot + 1}" for slot in range(count))
        items += [PhysicalDisk(name, name, "pool", node, f"SN-{name}", **WELL) for name in names]
    return State.of(items)


def changed(state, /, *ids, **fields):
    return State.of(replace(item, **fields) if item.id in ids else item for item in state.values())


def warning(state, status, *ids):
    return changed(state, *ids, health=StorageHealth.WARNING, status=(status,))


def without(state, kind):
    return state.with_changes((key_of(item), None) for item in state.all(kind))


def with_job(state, job_state):
    return State.of([*state.values(), StorageJob("job", "Data-Repair", "pool", "data", job_state, 30, 100)])


def drives_of(state, node):
    return [drive.id for drive in state.all(PhysicalDisk) if drive.node == node]


def pulled(state, *drives):
    return warning(warning(state, "lost-communication", *drives), "incomplete", "data")


def down(state, node):
    return changed(pulled(state, *drives_of(state, node)), node, state=NodeState.DOWN)


def in_maintenance(state, *drives):
    state = warning(warning(state, "in-maintenance-mode", *drives), "degraded", "data")
    return with_job(state, StorageJobState.SUSPENDED)


def paused(state, node):
    return changed(in_maintenance(state, *drives_of(state, node)), node, state=NodeState.PAUSED, paused=True)


def repairing(state):
    return with_job(warning(state, "in-service", "data"), StorageJobState.RUNNING)
