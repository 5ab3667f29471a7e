"""Three equal nodes with a witness and one shared volume. The machine `web` runs on N1."""

from dataclasses import replace

from clusters.domain.items import ClusterInfo, Disk, Node, Role, VolumeAccess, Witness, key_of
from clusters.domain.state import State
from clusters.domain.states import DiskUse, RoleState, RoleType, WitnessKind
from clusters.domain.values.traits import Trait
from vms.domain.hardware import Firmware, NetworkAdapter
from vms.domain.items import HostOffer, Power, UnclusteredMachine, VirtualMachine

GB = 1024
NODES = ("N1", "N2", "N3")
WINDOWS = ClusterInfo("self", "C", "2022", votes=3, votes_needed=2, votes_present=3, traits=(Trait.SIMULATED,))
PACEMAKER = replace(WINDOWS, profile="", traits=(Trait.FENCING, Trait.MAINTENANCE, Trait.MACHINE_FILES))
WITNESS = Witness("witness", "\\\\files\\witness", WitnessKind.SHARE)
WEB = Role("web", "web", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, owner="N1", memory_mb=8 * GB)
MACHINE = VirtualMachine(
    "web", "web", "web", power=Power.RUNNING, owner="N1", memory_mb=8 * GB, cpus=4, disk="vol", firmware=Firmware.UEFI,
    adapters=(NetworkAdapter("nic", "LAN"),),
)  # fmt: skip


def node(name, **fields):
    return Node(name, name, **{"cpus": 16, "memory_mb": 64 * GB, "processor": "Intel Xeon"} | fields)


def offer(name, **fields):
    return HostOffer(name, name, **{"switches": ("LAN",), "firmware": (Firmware.UEFI,)} | fields)


def access(name, **fields):
    return VolumeAccess(f"vol@{name}", "vol", "vol", name, **fields)


def outside(name, on, **fields):
    machine = VirtualMachine(name, name, "", **{"power": Power.RUNNING, "owner": on, "memory_mb": GB} | fields)
    return UnclusteredMachine(name, name, name, machine, on)


def cluster(*instead, without=()):
    volume = Disk("vol", "vol", use=DiskUse.SHARED_VOLUME, owner="N1", path="C:\\ClusterStorage\\Volume1")
    of_nodes = (make(name) for name in NODES for make in (node, offer, access))
    state = State.of([WINDOWS, WITNESS, WEB, MACHINE, volume, *of_nodes, *instead])
    return state.with_changes((key_of(item), None) for item in without)
