"""A cluster in which every validation test passes, for tests that break one thing of it."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from clusters.domain.items import (
    ClusterInfo,
    Disk,
    Interface,
    Item,
    Network,
    Node,
    Resource,
    Role,
    VolumeAccess,
    Witness,
)
from clusters.domain.state import State
from clusters.domain.states import DiskUse, NetworkUse, ResourceState, RoleState, RoleType, WitnessKind
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import PROFILES
from vms.domain.hardware import NetworkAdapter, VirtualDisk
from vms.domain.items import Heartbeat, HostOffer, Power, VirtualMachine

NOON = datetime(2026, 12, 12, 12, tzinfo=UTC)
GB = 1024

INFO = ClusterInfo(
    "self", "C", "2025", votes=3, votes_needed=2, votes_present=3, survives=1,
    properties=PROFILES["2025"].properties, traits=(Trait.SIMULATED,),
)  # fmt: skip
PACEMAKER = ClusterInfo(
    "self", "C", "Pacemaker 3.0", votes=3, votes_needed=2, votes_present=3, survives=1,
    traits=(Trait.FENCING, Trait.MAINTENANCE, Trait.MACHINE_FILES),
)  # fmt: skip
NODES = tuple(
    Node(f"n{number}", f"HV0{number}", cpus=32, memory_mb=256 * GB, hardware="R760", site="Amsterdam")
    for number in (1, 2, 3)
)
N1, N2, N3 = NODES
LAN = Network("lan", "Management", subnet="10.1.0.0/24", speed_mbit=1_000)
FAST = Network("fast", "Migration", use=NetworkUse.CLUSTER_ONLY, subnet="10.2.0.0/24", migration_rank=1,
               speed_mbit=10_000)  # fmt: skip
ADAPTERS = tuple(
    Interface(f"{node.id}@{network.id}", f"{node.name} - {network.name}", node.id, network.id,
              address=f"10.{subnet}.0.{place}")
    for subnet, network in enumerate((LAN, FAST), start=1)
    for place, node in enumerate(NODES, start=1)
)  # fmt: skip
VOLUME = Disk("csv1", "CSV1", use=DiskUse.SHARED_VOLUME, owner="n1", capacity_mb=1000 * GB, used_mb=500 * GB,
              path="C:\\ClusterStorage\\Volume1")  # fmt: skip
WITNESS_DISK = Disk("w", "Witness", use=DiskUse.WITNESS, owner="n1", capacity_mb=GB)
ACCESSES = tuple(VolumeAccess(f"csv1@{node.id}", "CSV1", "csv1", node.id) for node in NODES)
WITNESS = Witness("witness", "Witness", WitnessKind.DISK, disk="w")
WEB = Role("web", "WEB", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="n1", memory_mb=16 * GB)
DB = replace(WEB, id="db", name="DB", owner="n2")
CORE = Role("core", "Cluster Group", RoleType.CORE, RoleState.ONLINE, owner="n1")
NAME = Resource("name", "Cluster Name", "core", "network-name", ResourceState.ONLINE)
WEB_VM = VirtualMachine(
    "web", "WEB", "web", power=Power.RUNNING, owner="n1", disk="csv1", heartbeat=Heartbeat.OK,
    disks=(VirtualDisk("d", "Disk", "csv1", path="C:\\ClusterStorage\\Volume1\\web.vhdx"),),
    adapters=(NetworkAdapter("a", "Production"),),
)  # fmt: skip
DB_VM = replace(WEB_VM, id="db", name="DB", role="db")
OFFERS = tuple(
    HostOffer(node.id, node.name, ("Production",), connections=(("n1", ""),), migrates_at_shutdown=True)
    for node in NODES
)

ITEMS: tuple[Item, ...] = (
    INFO, *NODES, LAN, FAST, *ADAPTERS, VOLUME, WITNESS_DISK, *ACCESSES, WITNESS, WEB, DB, CORE, NAME, WEB_VM, DB_VM,
    *OFFERS,
)  # fmt: skip


def cluster(*items: Item, without: tuple[type, ...] = ()) -> State:
    """Return the cluster; later items replace earlier ones. `without` are classes of which there are none."""
    return State.of([item for item in ITEMS if not isinstance(item, without)] + list(items))


def every(items: tuple[Any, ...], **changes: Any) -> tuple[Any, ...]:
    """Return the items with these changes."""
    return tuple(replace(item, **changes) for item in items)
