"""Demo clusters with nodes, volumes and networks, but without roles."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from math import ceil
from zlib import crc32

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.pools.repairs import HISTORY
from clustermgr.backends.simulator.storage import pool_building as pools
from clustermgr.backends.simulator.storage.spare_disks import add_spare_disks
from clusters.domain.items import Disk, Network, Node, Resource, Role
from clusters.domain.placement.host_memory import USUAL_MB
from clusters.domain.states import DiskUse, NetworkUse, RoleType, WitnessKind

GB = 1024
JITTER = 0.25
DRIVE_GB = 16_000
MIN_DRIVES = 4  # of a node
POOL_RESERVE = 1.25
HISTORY_GB = 16


@dataclass(frozen=True, slots=True)
class Hardware:
    """The hardware of each node."""

    model: str
    cpus: int
    memory_gb: int


@dataclass(frozen=True, slots=True)
class Sample:
    """A cluster without roles. A network has a name, a use, its order for live migration, and its speed in
    Mbit/s."""

    name: str
    profile: str
    nodes: Sequence[str]
    hardware: Hardware
    volumes: Sequence[tuple[str, int]]  # name, size in GB
    networks: Sequence[tuple[str, NetworkUse, int, int]]
    witness: WitnessKind
    seed: int = 7
    pool: str = ""  # the layout of the volumes, if they are on Storage Spaces Direct


AMSTERDAM = Sample(
    "AMS-CLUSTER01",
    "2025",
    tuple(f"AMS-HV{number:02}" for number in range(1, 7)),
    Hardware("PowerEdge R760", 64, 512),
    (("CSV-PROD-01", 8000), ("CSV-PROD-02", 8000), ("CSV-SQL-01", 4000), ("CSV-TEST-01", 4000)),
    (
        ("Management", NetworkUse.CLUSTER_AND_CLIENT, 0, 1_000),
        ("Live Migration", NetworkUse.CLUSTER_ONLY, 1, 10_000),
        ("Heartbeat", NetworkUse.CLUSTER_ONLY, 2, 10_000),
        ("Storage", NetworkUse.NONE, 0, 25_000),
    ),
    WitnessKind.DISK,
)
UTRECHT = Sample(
    "UTR-CLUSTER01",
    "2008R2",
    ("UTR-HV01", "UTR-HV02"),
    Hardware("ProLiant DL380 G7", 12, 96),
    (("CSV01", 500),),
    (("Public", NetworkUse.CLUSTER_AND_CLIENT, 0, 1_000), ("Private", NetworkUse.CLUSTER_ONLY, 1, 10_000)),
    WitnessKind.DISK,
    seed=11,
)


def large(nodes: int = 64) -> Sample:
    """Return the largest possible cluster, for benchmarks."""
    volumes = tuple((f"CSV{number:02}", 16_000) for number in range(1, 17))
    return Sample(
        "LARGE-CLUSTER01",
        "2025",
        tuple(f"HV{number:03}" for number in range(1, nodes + 1)),
        Hardware("PowerEdge R760", 96, 1536),
        volumes,
        AMSTERDAM.networks[:3],
        WitnessKind.CLOUD,
    )


def sized(name: str, profile: str, nodes: int, memory_gb: int, node_names: Sequence[str] = ()) -> Sample:
    """Return a cluster of the given size, with shared volumes if the version supports them. Without names, the nodes
    are numbered."""
    volumes = () if profile == "2008R2" else tuple((f"CSV{number:02}", 16_000) for number in range(1, 5))
    hardware = Hardware("PowerEdge R760", 64, memory_gb)
    names = tuple(node_names) or tuple(f"{name}-HV{number:02}" for number in range(1, nodes + 1))
    # With the same seed, the random events of all clusters would happen at the same moments.
    seed = crc32(name.encode())
    return Sample(
        name=name,
        profile=profile,
        nodes=names,
        hardware=hardware,
        volumes=volumes,
        networks=AMSTERDAM.networks[:3],
        witness=WitnessKind.DISK,
        seed=seed,
    )


def build(sample: Sample, origin: datetime, tables: Tables) -> Engine:
    """Create nodes, networks, volumes and the witness. Call `building.complete` after adding roles."""
    engine = building.new(sample.name, sample.profile, origin, tables, sample.seed)
    engine.jitter = JITTER
    for name in sample.nodes:
        hardware = sample.hardware
        node = Node(name, name, cpus=hardware.cpus, memory_mb=hardware.memory_gb * GB, hardware=hardware.model)
        building.add_node(engine, replace(node, host_memory_mb=USUAL_MB))
    for number, (name, use, rank, mbit) in enumerate(sample.networks, start=1):
        subnet = f"10.{number}.0.0/24"
        network = Network(name, name, use=use, subnet=subnet, migration_rank=rank, speed_mbit=mbit)
        building.add_network(engine, network)
    for number, (name, size_gb) in enumerate(sample.volumes, start=1):
        # Coordinators are distributed evenly, as the cluster itself would do.
        building.add_disk(engine, _volume(name, number, size_gb, sample.nodes[number % len(sample.nodes)]))
    disk = "Witness" if sample.witness is WitnessKind.DISK else ""
    building.add_witness(engine, sample.witness, disk)
    if sample.pool:
        _add_pool(engine, sample)
    else:
        add_spare_disks(engine)
    return engine


def _add_pool(engine: Engine, sample: Sample) -> None:
    pool = pools.add_pool(engine, f"S2D on {sample.name}")
    needed_gb = sum(size_gb for _, size_gb in sample.volumes) * pools.FOOTPRINTS[sample.pool] * POOL_RESERVE
    drives = max(MIN_DRIVES, ceil(needed_gb / DRIVE_GB / len(sample.nodes)))
    for node in sample.nodes:
        pool = pools.add_drives(engine, pool, node, [DRIVE_GB * GB] * drives)
    for name, size_gb in sample.volumes:
        pool = pools.add_virtual_disk(engine, pool, name, size_gb * GB, sample.pool, disk=name)
    if sample.profile != "2016":
        pools.add_virtual_disk(engine, pool, HISTORY, HISTORY_GB * GB, sample.pool, disk="")


def add_file_server(engine: Engine, name: str, owner: str, disk: str) -> None:
    """Add a clustered file server with its own disk, address and name."""
    own_disk = Disk(disk, disk, use=DiskUse.ROLE, role=name, owner=owner, capacity_mb=2000 * GB, file_system="NTFS")
    building.add_disk(engine, own_disk)
    address = f"{name}.ip"
    own_name = f"{name}.name"
    resources = (
        Resource(disk, disk, name, "physical-disk"),
        Resource(address, f"IP Address of {name}", name, "ip-address"),
        Resource(own_name, name, name, "network-name", depends_on=(address,)),
        Resource(f"{name}.server", f"File Server ({name})", name, "file-server", depends_on=(own_name, disk)),
    )
    building.add_role(engine, Role(name, name, RoleType.FILE_SERVER, owner=owner), resources)


def _volume(name: str, number: int, size_gb: int, owner: str) -> Disk:
    path = f"C:\\ClusterStorage\\Volume{number}"
    return Disk(
        name, name, use=DiskUse.SHARED_VOLUME, owner=owner, number=number, capacity_mb=size_gb * GB,
        used_mb=size_gb * GB * 6 // 10, path=path, file_system="CSVFS",
    )  # fmt: skip
