"""The virtual machines of demo clusters and benchmarks."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache
from hashlib import blake2s
from uuid import UUID

from clustermgr.backends.simulator.cluster import building, demo_events, samples
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, files, membership, offers
from clustermgr.backends.simulator.machines.building import add_machine
from clustermgr.backends.simulator.machines.lookup import machine_of
from clustermgr.backends.simulator.machines.readings import FORGOTTEN_UUID
from clusters.domain.items import Disk, GroupSet, Role
from clusters.domain.placement.balancing import Mode
from clusters.domain.states import DiskUse, Priority, RoleType, WitnessKind
from vms.domain.hardware import Checkpoint, Firmware, VirtualDisk
from vms.domain.items import GuestService, OfflineAction, Power, VirtualMachine
from vms.domain.versions import secure_boot_of

GB = 1024
SYSTEM_GB = 80
DAY_MS = 86_400_000
AGE_MS = 200 * DAY_MS  # of the machines
TEST = "test"
TAGS = {"PROD": ("production",), "TEST": (TEST,)}
MACHINE_GB = 8


@dataclass(frozen=True, slots=True)
class Family:
    """Machines of one kind, such as SQL-PROD-01 to SQL-PROD-04."""

    name: str
    count: int
    memory_gb: int
    cpus: int
    dirty_mb_s: int
    volume: str
    priority: int = Priority.MEDIUM
    offline: OfflineAction = OfflineAction.SAVE
    guest_os: str = "Windows Server 2022"
    apart: bool = False
    services: tuple[str, ...] = ()
    data_gb: int = 0  # of a second disk


AMSTERDAM = (
    Family("DC-PROD", 2, 4, 2, 5, "CSV-PROD-01", Priority.HIGH, OfflineAction.SHUT_DOWN, apart=True),
    Family("SQL-PROD", 4, 64, 16, 220, "CSV-SQL-01", Priority.HIGH, apart=True, services=("MSSQLSERVER",), data_gb=400),
    Family("APP-PROD", 8, 16, 8, 60, "CSV-PROD-01", services=("OrderService",)),
    Family("WEB-PROD", 12, 8, 4, 40, "CSV-PROD-02", apart=True),
    Family("FS-PROD", 2, 16, 4, 30, "CSV-PROD-02", Priority.HIGH, data_gb=500),
    Family("PRINT", 2, 4, 2, 5, "CSV-PROD-02", Priority.LOW),
    Family("MON", 2, 8, 4, 50, "CSV-PROD-01", guest_os="Debian 12"),
    Family("BUILD", 6, 16, 8, 150, "CSV-TEST-01", Priority.LOW, OfflineAction.SHUT_DOWN, "Ubuntu 24.04"),
    Family("APP-TEST", 8, 8, 4, 30, "CSV-TEST-01", Priority.LOW),
    Family("SQL-TEST", 4, 16, 4, 80, "CSV-TEST-01", Priority.LOW),
    Family("VDI", 8, 8, 4, 25, "CSV-PROD-02", guest_os="Windows 11"),
    Family("LAB", 2, 4, 2, 10, "CSV-TEST-01", Priority.NO_AUTO_START, OfflineAction.TURN_OFF),
)
GUEST_NODES = ("APP01", "APP02")
STOPPED_MACHINES = {"LAB-01": Power.OFF, "LAB-02": Power.SAVED, "APP-TEST-08": Power.OFF, "PILOT-01": Power.OFF}
USED_PERCENT = {
    "AMS-CLUSTER01": {"CSV-SQL-01": 74, "CSV-PROD-01": 63, "CSV-PROD-02": 56, "CSV-TEST-01": 38, "Files": 21},
    "UTR-CLUSTER01": {
        "CSV01": 24, "Disk EXCH01": 67, "Disk SQL01": 58, "Disk TS01": 35, "Disk INTRANET": 19, "Disk DC01": 12,
    },
    "RTD-CLUSTER01": {"CSV01": 52, "CSV02": 44, "CSV03": 31, "CSV04": 18},
    "RTD-DR01": {"CSV01": 52, "CSV02": 44, "CSV03": 31, "CSV04": 18},
}  # fmt: skip
"""How full the volumes of the demo are at its beginning."""
OF_MACHINES_PERCENT = 90


def amsterdam(origin: datetime) -> Engine:
    """Return a cluster of version 2025: six nodes, sixty machines on shared volumes, a guest cluster and a start
    order."""
    engine = samples.build(samples.AMSTERDAM, origin, VIRTUAL_MACHINES)
    nodes = samples.AMSTERDAM.nodes
    for place, (family, name) in enumerate(_members(AMSTERDAM)):
        _add(engine, family, name, nodes[place % len(nodes)])
    samples.add_file_server(engine, "FS-CLUSTER01", nodes[0], "Files")
    engine.put(
        GuestService("SQL-AG-ORDERS", "SQL-AG-ORDERS", "SQL-GUEST01", ("SQL-PROD-01", "SQL-PROD-02"), "SQL-PROD-01")
    )
    engine.put(GuestService("MSMQ-ORDERS", "MSMQ-ORDERS", "APP-GUEST01", ("APP-PROD-01", "APP-PROD-02"), "APP-PROD-02"))
    for name in ("APP-PROD-01", "APP-PROD-02"):
        engine.put(replace(engine.facts.role(name), anti_affinity=("APP-GUEST01",)))
    engine.put(GroupSet("Databases", "Databases", tuple(f"SQL-PROD-{n:02}" for n in range(1, 5)), startup_delay_s=20))
    members = tuple(f"APP-PROD-{n:02}" for n in range(1, 9))
    engine.put(GroupSet("Applications", "Applications", members, ("Databases",)))
    _prefer(engine, "SQL-PROD-01", nodes[:2])
    for volume in ("CSV-PROD-01", "CSV-TEST-01"):
        offers.add_files(engine, volume)
    _add_checkpoints(engine)
    _add(engine, Family("PILOT", 1, 4, 2, 5, "CSV-TEST-01"), "PILOT-01", nodes[0])
    membership.take_out(engine, "PILOT-01")
    return _complete(engine)


def utrecht(origin: datetime) -> Engine:
    """Return a cluster of version 2008 R2: two nodes, machines with their own clustered disks, and two machines on a
    shared volume with a service that is clustered inside them."""
    engine = samples.build(samples.UTRECHT, origin, VIRTUAL_MACHINES)
    machines = (("EXCH01", 16, 40), ("SQL01", 16, 60), ("TS01", 8, 30), ("INTRANET", 4, 15), ("DC01", 2, 5))
    for place, (name, memory_gb, dirty) in enumerate(machines):
        owner = samples.UTRECHT.nodes[place % 2]
        disk = f"Disk {name}"
        building.add_disk(
            engine, Disk(disk, disk, use=DiskUse.ROLE, role=name, owner=owner, capacity_mb=400 * GB, file_system="NTFS")
        )
        family = Family(name, 1, memory_gb, 4, dirty, disk, guest_os="Windows Server 2008 R2")
        _add(engine, family, name, owner)
    volume = samples.UTRECHT.volumes[0][0]
    for owner, name in zip(samples.UTRECHT.nodes, GUEST_NODES, strict=True):
        _add(engine, Family(name, 1, 4, 2, 10, volume, guest_os="Windows Server 2008 R2"), name, owner)
    for name in GUEST_NODES:
        engine.put(replace(engine.facts.role(name), anti_affinity=("UTR-GUEST01",)))
    engine.put(GuestService("Orders", "Orders", "UTR-GUEST01", GUEST_NODES, GUEST_NODES[0]))
    return _complete(engine)


def rotterdam(origin: datetime) -> Engine:
    """Return a cluster of version 2022 with Storage Spaces Direct: four nodes and a three-way mirror."""
    nodes = [f"RTD-HV{number:02}" for number in range(1, 5)]
    return sized(origin, "RTD-CLUSTER01", "2022", len(nodes), 24, node_names=nodes, pool="three-way-mirror")


def large(origin: datetime, nodes: int = 64, machines: int = 8000) -> Engine:
    """Return the largest possible cluster, for benchmarks."""
    sample = samples.large(nodes)
    engine = samples.build(sample, origin, VIRTUAL_MACHINES)
    priorities = (Priority.MEDIUM, Priority.MEDIUM, Priority.HIGH, Priority.LOW)
    for number in range(machines):
        volume = sample.volumes[number % len(sample.volumes)][0]
        family = Family("VM", 1, 4 + 4 * (number % 2), 4, 20, volume, priorities[number % 4])
        _add(engine, family, f"VM-{number + 1:04}", sample.nodes[number % nodes])
    return building.complete(engine)


def sized(
    origin: datetime, name: str, profile: str, nodes: int, machines: int,
    cluster_name: str = "", address: str = "", node_names: Sequence[str] = (), pool: str = "",
) -> Engine:  # fmt: skip
    """Return a cluster of the given size; the nodes have enough memory for all machines when one fails.

    With a layout in `pool`, the volumes are on Storage Spaces Direct, which cannot hold a disk witness.
    """
    spare = max(1, nodes - 1)
    sample = samples.sized(name, profile, nodes, max(64, 2 * MACHINE_GB * -(-machines // spare)), node_names)
    if pool:
        sample = replace(sample, pool=pool, witness=WitnessKind.CLOUD)
    engine = samples.build(sample, origin, VIRTUAL_MACHINES)
    engine.change(engine.facts.cluster, name=cluster_name or name, address=address)
    priorities = (Priority.MEDIUM, Priority.MEDIUM, Priority.HIGH, Priority.LOW)
    for number in range(machines):
        machine = f"VM-{number + 1:04}"
        owner = sample.nodes[number % nodes]
        disk = sample.volumes[number % len(sample.volumes)][0] if sample.volumes else f"Disk {machine}"
        if not sample.volumes:
            building.add_disk(
                engine, Disk(disk, disk, use=DiskUse.ROLE, role=machine, owner=owner, capacity_mb=100 * GB)
            )
        _add(engine, Family("VM", 1, MACHINE_GB, 4, 30, disk, priorities[number % 4]), machine, owner)
    for volume, _size_gb in sample.volumes[:1]:
        offers.add_files(engine, volume)
    return _complete(engine)


def _members(families: Sequence[Family]) -> Iterator[tuple[Family, str]]:
    for family in families:
        for number in range(1, family.count + 1):
            yield family, f"{family.name}-{number:02}"


def _add(engine: Engine, family: Family, name: str, owner: str) -> None:
    version = engine.profile
    machine = VirtualMachine(
        name, name, name, str(UUID(bytes=blake2s(name.encode(), digest_size=16).digest())),
        STOPPED_MACHINES.get(name, Power.RUNNING), owner, family.memory_gb * GB, family.cpus, family.dirty_mb_s,
        family.volume, family.offline, monitor_applications=version.application_monitoring,
        monitored_services=family.services,
        protected_network="Management" if version.protected_network else "", guest_os=family.guest_os,
        created_at=engine.moment(-AGE_MS), disks=_disks(family.volume, family.data_gb),
        adapters=files.one_adapter(offers.SWITCHES[1 if TEST in _tags(family.name) else 0]), tags=_tags(family.name),
        firmware=Firmware.UEFI if version.generation_2 else Firmware.BIOS,
    )  # fmt: skip
    machine = replace(machine, secure_boot=secure_boot_of(version, machine))
    role = Role(
        name, name, RoleType.VIRTUAL_MACHINE, owner=owner, memory_mb=machine.memory_mb,
        priority=family.priority if version.priorities else Priority.MEDIUM,
        anti_affinity=(family.name,) if family.apart else (),
    )  # fmt: skip
    if family.volume not in {disk.id for disk in engine.facts.all(Disk)}:
        raise ValueError(f"{name} has no disk")
    add_machine(engine, role, machine)


@cache
def _disks(volume: str, data_gb: int) -> tuple[VirtualDisk, ...]:
    """Return the disks of a machine. Thousands of machines share these values."""
    system = files.one_disk(volume, SYSTEM_GB * GB, SYSTEM_GB * GB // 3)
    return (*system, VirtualDisk("disk-2", "Data", volume, data_gb * GB, data_gb * GB // 2)) if data_gb else system


@cache
def _tags(family: str) -> tuple[str, ...]:
    """Return the tags of the machines of a family, from the end of its name."""
    return TAGS.get(family.partition("-")[2], ())


def _add_checkpoints(engine: Engine) -> None:
    """Add notes and checkpoints of different ages, in the order in which they were created."""
    for role, notes, checkpoints in (
        ("APP-TEST-01", "Test system for the web shop. Can be restarted at any time.", (
            ("Clean installation", "", 41 * DAY_MS), ("Version 7.2", "Clean installation", 12 * DAY_MS),
            ("Version 7.3", "Version 7.2", 3 * DAY_MS),
        )),
        ("BUILD-01", "", (("Before the new compiler", "", 6 * DAY_MS),)),
        ("SQL-PROD-01", "Owner: database team. Updates only on the second Sunday of the month.", ()),
    ):  # fmt: skip
        created = tuple(
            Checkpoint(name, name, parent, engine.moment(-age_ms), has_memory=False, size_mb=age_ms // DAY_MS * 300)
            for name, parent, age_ms in checkpoints
        )
        machine = machine_of(engine, role)
        engine.put(replace(machine, notes=notes, checkpoints=created, checkpoint=created[-1].id if created else ""))


def _prefer(engine: Engine, role: str, owners: Sequence[str]) -> None:
    engine.put(replace(engine.facts.role(role), preferred_owners=tuple(owners)))


def with_balancer_mode(build: Callable[[], Engine], mode: Mode) -> Engine:
    """Return a new cluster with this `AutoBalancerMode`, if its version has a balancer."""
    engine = build()
    properties = dict(engine.facts.cluster.properties)
    if "AutoBalancerMode" in properties:
        properties["AutoBalancerMode"] = str(int(mode))
        engine.change(engine.facts.cluster, properties=tuple(properties.items()))
    return engine


def with_idle_machine(build: Callable[[], Engine], role: str) -> Engine:
    """Return a new cluster in which this machine does almost no work."""
    engine = build()
    engine.put(replace(machine_of(engine, role), uuid=FORGOTTEN_UUID))
    return engine


def with_demo_volumes(build: Callable[[], Engine]) -> Engine:
    """Return a new cluster of the demo, whose volumes are not equally full."""
    engine = build()
    for name, percent in USED_PERCENT.get(engine.facts.cluster.name, {}).items():
        disk = engine.facts.find(Disk, name)
        if disk and disk.capacity_mb:
            used_mb = disk.capacity_mb * percent // 100
            _fill_with_data(engine, name, used_mb * OF_MACHINES_PERCENT // 100)
            engine.put(replace(disk, used_mb=used_mb))
    return engine


def _fill_with_data(engine: Engine, volume: str, used_mb: int) -> None:
    """Give some machines data disks of different sizes, so that all disks on the volume take this much space."""
    machines = sorted((one for one in engine.facts.all(VirtualMachine) if one.disk == volume), key=lambda one: one.name)
    with_data = [machine for machine in machines if len(machine.disks) > 1] or machines[1::3] or machines
    data_mb = used_mb - sum(machine.disks[0].used_mb or 0 for machine in machines)
    weights = [3 + place * 3 % 5 for place in range(len(with_data))]
    for machine, weight in zip(with_data if data_mb > 0 else (), weights, strict=False):
        own_gb = data_mb * weight // sum(weights) // GB
        size_gb = (own_gb * 3 // 2 // 50 + 1) * 50
        data = VirtualDisk("disk-2", "Data", volume, size_gb * GB, own_gb * GB)
        engine.put(replace(machine, disks=(machine.disks[0], data)))


def _complete(engine: Engine) -> Engine:
    building.complete(engine)
    demo_events.switch(engine, True)
    return engine
