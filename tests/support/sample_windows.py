"""The sample cluster as a real Windows cluster reports it: with GUIDs and numbers as ids, and with unknown values.

Nothing has been read from the node AMS-HV05 and its machines. The volume `csv-01` is offline.
"""

from dataclasses import fields, is_dataclass, replace
from datetime import UTC, datetime
from enum import Enum
from uuid import NAMESPACE_OID, uuid5

from clusters.contract.backend import Observation, Source
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.items import ClusterInfo, Disk, GroupSet, Node, Resource, Role
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, ResourceState
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import version_of_build
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Cluster
from tests.support import sample_cluster, sample_incident
from vms.domain.hardware import Checkpoint, IntegrationService, NetworkAdapter, VirtualDisk, VlanMode
from vms.domain.items import GuestService, VirtualMachine

UNREAD_NODE, UNREAD_MACHINE, READ_MACHINE = "ams-hv05", "app-prod-06", "dc-02"
NO_IDS = frozenset({"name", "type", "kind", "status", "code", "what"})
UNREAD = dict.fromkeys("memory_mb cpus guest_shutdown boot_order dvd start_action stop_action secure_boot".split())
PROPERTIES = (("S2DEnabled", "1"), ("SameSubnetDelay", ""), ("AutoBalancerMode", "7"), ("ClusterFunctionalLevel", "13"))
ADDRESSES = ("10.1.0.53", "fe80::1")
DETAILS = {
    "computer_name": "dc-02.contoso.com",
    "ip_addresses": ADDRESSES[:1],
    "disks": (VirtualDisk("scsi-0", "DC-02.vhdx", "csv-02"),),
    "adapters": (NetworkAdapter("a", "Production", "00:15:5D:01:02:03", 0, "", VlanMode.TRUNK, ADDRESSES),),
    "checkpoints": (Checkpoint("c1", "Before the update", has_memory=None), Checkpoint("c2", "After", "c1", size_mb=9)),
    "integration_services": (IntegrationService("Heartbeat", True, True), IntegrationService("VSS", False)),
    "integration_version": "6.3.9600.16384",
    "has_tpm": True,
    "processor_compatibility": True,
    "start_delay_s": 120,
    "remarks": (say("machine-not-read"),),
    "warnings": (say("no-shutdown-component"),),
}  # fmt: skip
MORE = (
    Disk("data", "Data", use=DiskUse.ROLE, role="sofs-01", owner="ams-hv02", capacity_mb=10240, used_mb=None),
    Resource("data-name", "Name of SOFS-01", "sofs-01", "network-name", ResourceState.ONLINE),
    Resource("data-server", "Server", "sofs-01", "Scale Out File Server", ResourceState.FAILED, ("data-name",)),
    GroupSet("first", "Domain controllers", ("dc-01", "dc-02")),
    GroupSet("second", "Applications", ("app-prod-01",), ("first",)),
    AffinityRule("apart", "Apart", RuleType.DIFFERENT_NODES, Strength.PREFERRED, ("dc-01", "dc-02")),
)  # fmt: skip

ITEMS = (*(item for item in sample_cluster.items() if not isinstance(item, GuestService)), *MORE)
IDS = {item.id: str(uuid5(NAMESPACE_OID, item.id)) for item in ITEMS if item.id not in ("self", "witness")}
IDS |= {node: str(number) for number, node in enumerate(reversed(sample_cluster.NODES), start=1)}
"""The ids in Windows, by those in the sample cluster."""


def state(build: int = 27000, *, read_only: bool = True) -> State:
    """Return the state of the cluster."""
    found = State.of(with_ids(_as_reported(item, build)) for item in ITEMS)
    return refuse_all(found, say("cluster-read-only")) if read_only else found


def store(cluster: Cluster, observed: State, *, with_incident: bool = True) -> None:
    """Store the state with the sample's history and an incident."""
    now = datetime.now(UTC)
    term = lease.acquire(cluster.pk, "a-test", now) or 0
    history = {"transitions": with_ids(sample_cluster.moves()), "log": with_ids(sample_cluster.log(""))}
    observation = Observation(sample_cluster.NOON, observed, sources=(Source("engine", now),), **history)
    ledger.commit(cluster.pk, term, observation, (), now, Pace())
    lease.release(cluster.pk, term)
    if with_incident:
        sample_incident.store(cluster, with_ids(sample_incident.incident()))


def with_ids(value, ids=IDS):
    """Return a value of the sample cluster with other ids, by default those of Windows."""
    if is_dataclass(value):
        names = (field.name for field in fields(value) if field.name not in NO_IDS)
        return replace(value, **{name: with_ids(getattr(value, name), ids) for name in names})
    if isinstance(value, tuple):
        parts = (with_ids(part, ids) for part in value)
        return value._make(parts) if hasattr(value, "_make") else tuple(parts)
    return ids.get(value, value) if isinstance(value, str) and not isinstance(value, Enum) else value


def _as_reported(item, build):
    match item:
        case ClusterInfo():
            profile, remark = version_of_build(build)
            remarks = (remark,) if remark else ()
            return replace(item, profile=profile, remarks=remarks, traits=(Trait.WINDOWS,), properties=PROPERTIES)
        case Node() if item.id == UNREAD_NODE:
            return replace(item, cpus=None, memory_mb=None, memory_used_mb=None, hardware="")
        case Disk(id="csv-01"):
            return replace(item, state=DiskState.OFFLINE, capacity_mb=None, used_mb=None)
        case Role() if item.owner == UNREAD_NODE:
            return replace(item, memory_mb=None, priority=2500)
        case VirtualMachine() if item.owner == UNREAD_NODE:
            return replace(item, is_hardware_known=False, **UNREAD)
        case VirtualMachine() if item.id == READ_MACHINE:
            return replace(item, **DETAILS)
    return item
