"""The objects of a cluster, as immutable values.

The Django model of the same name has the same fields (`clusters/ledger/mapping.py`). References contain the `id` of the
other object; "" means none. Names of durations end in their unit. Times are in cluster time, with a time zone.
A size or number of processors is None while it is unknown.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar, Protocol

from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.states import (
    UNCOUNTED_ROLES,
    AccessState,
    DiskState,
    DiskUse,
    DrainState,
    NetworkState,
    NetworkUse,
    NodeState,
    Priority,
    QuorumModel,
    ResourceState,
    RoleState,
    RoleType,
    WitnessKind,
    WitnessState,
)
from clusters.domain.values.backups import Backup
from clusters.domain.values.file_shares import FileShare
from clusters.domain.values.legible import Named
from clusters.domain.values.replication import Replication, ReplicationHealth, ReplicationMode
from clusters.domain.values.traits import Trait
from clusters.domain.values.updating import Updating
from clusters.domain.values.utilization import Utilization, utilization


class Item(Protocol):
    """What all items have in common."""

    kind: ClassVar[str]

    @property
    def id(self) -> str: ...
    @property
    def name(self) -> str: ...


def key_of(item: Item) -> Key:
    """Return the key of an item: its kind and id."""
    return Key(item.kind, item.id)


@dataclass(frozen=True, slots=True)
class ClusterInfo(Named):
    """The cluster as a whole; there is exactly one, its id is "self"."""

    kind: ClassVar[str] = "cluster"
    id: str
    name: str
    profile: str = ""  # the version as text; for Windows as in `windows_versions` ("2025")
    quorum_model: QuorumModel = QuorumModel.MAJORITY
    dynamic_quorum: bool = True
    has_quorum: bool | None = True  # the cluster runs roles; None: unknown
    forced: bool = False  # started with ForceQuorum
    votes: int = 0  # all current votes, including that of the witness
    votes_needed: int = 0
    votes_present: int = 0
    survives: int = 0  # nodes that may fail at the same time without loss of quorum, whichever they are
    current_host: str = ""  # node that owns the core cluster group
    speed: float = 1.0  # cluster seconds per wall second; 0 is paused; only simulated clusters differ from 1
    alive: bool = False  # simulated: random events occur
    properties: tuple[tuple[str, str], ...] = ()  # names as in FCM, and values
    hint: Message = NOTHING  # nodes have different hardware or settings (F24); blocks nothing
    remarks: tuple[Message, ...] = ()  # other information from the cluster: work in progress, tickets, mixed versions
    traits: tuple[Trait, ...] = ()  # its differences from a Windows failover cluster
    address: str = ""  # IP address of the cluster itself; "" if it has none, or if that is unknown
    read_only_properties: tuple[str, ...] = ()  # names of those that the cluster does not let the console set
    empty_sites: tuple[str, ...] = ()  # names of sites without nodes
    updating: Updating | None = None  # Cluster-Aware Updating of a real Windows cluster; None: not read

    @property
    def is_updating(self) -> bool:
        """Whether a run of Cluster-Aware Updating was seen, and its end was not."""
        return self.updating is not None and self.updating.is_running

    @property
    def is_frozen(self) -> bool:
        """Whether running roles continue without quorum, but no others start. Pacemaker can be configured so."""
        return any(remark.code == "quorum-frozen" for remark in self.remarks)


@dataclass(frozen=True, slots=True)
class Node(Named):
    kind: ClassVar[str] = "node"
    id: str
    name: str
    state: NodeState = NodeState.UP
    paused: bool = False  # separate from the state, because it survives a restart (D09)
    drain: DrainState = DrainState.NONE
    drain_done: int = 0
    drain_total: int = 0
    until: datetime | None = None  # end of isolation or quarantine
    assigned_vote: int = 1
    current_vote: int = 1
    cpus: int | None = 0  # 0: the cluster does not report processors
    memory_mb: int | None = 0  # 0: the cluster does not report memory
    memory_used_mb: int | None = 0  # by its roles; None if that of one of them is unknown
    hardware: str = ""  # model and generation, compared for the hint that nodes differ
    site: str = ""
    information: Message = NOTHING
    remarks: tuple[Message, ...] = ()  # other information from the cluster: type of node, health, attributes
    host_memory_mb: int = 0  # what machines certainly cannot have; `placement.host_memory` adds what is in doubt
    processor: str | None = ""  # vendor and model, perhaps with ", " and its generation. "": not reported

    @property
    def memory(self) -> Utilization | None:
        """The memory that its roles use; None if it is unknown or not reported."""
        return utilization(self.memory_used_mb, self.memory_mb, self.host_memory_mb)

    @property
    def memory_for_machines_mb(self) -> int:
        """The memory without that of the host itself. It means nothing if the memory is unknown or not reported."""
        return max((self.memory_mb or 0) - self.host_memory_mb, 0)

    @property
    def is_memory_unknown(self) -> bool:
        """Whether the cluster reports memory, but has not done so for this node or one of its roles."""
        return self.memory_mb is None or self.memory_used_mb is None


@dataclass(frozen=True, slots=True)
class Network(Named):
    kind: ClassVar[str] = "network"
    id: str
    name: str
    state: NetworkState = NetworkState.UP
    use: NetworkUse = NetworkUse.CLUSTER_AND_CLIENT
    subnet: str = ""
    migration_rank: int = 0  # order in Live Migration Settings; 0: not used for migrations
    information: Message = NOTHING
    metric: int = 0  # cluster traffic prefers the lowest; 0: none
    automatic_metric: bool = True  # the cluster sets the metric
    speed_mbit: int = 0  # 0: unknown


@dataclass(frozen=True, slots=True)
class Interface(Named):
    """One node's adapter on one network."""

    kind: ClassVar[str] = "interface"
    id: str
    name: str
    node: str
    network: str
    state: NetworkState = NetworkState.UP
    address: str = ""
    adapter: str = ""  # the description of the device; "": unknown


@dataclass(frozen=True, slots=True)
class Disk(Named):
    kind: ClassVar[str] = "disk"
    id: str
    name: str
    state: DiskState = DiskState.ONLINE
    use: DiskUse = DiskUse.AVAILABLE
    role: str = ""  # the role that it is assigned to
    owner: str = ""  # owner node; for a shared volume the coordinator
    number: int = 0
    capacity_mb: int | None = 0  # 0: the cluster does not report sizes
    used_mb: int | None = 0
    path: str = ""  # C:\ClusterStorage\Volume1
    file_system: str = ""
    information: Message = NOTHING
    backup: Backup = Backup.NONE  # of a shared volume

    @property
    def space(self) -> Utilization | None:
        """The space in use; None if it is unknown or not reported."""
        return utilization(self.used_mb, self.capacity_mb)


@dataclass(frozen=True, slots=True)
class VolumeAccess(Named):
    """How one node reaches one shared volume. The id is "<disk>@<node>"."""

    kind: ClassVar[str] = "access"
    id: str
    name: str
    disk: str
    node: str
    state: AccessState = AccessState.DIRECT
    reason: str = ""  # UserRequest, NoDiskConnectivity, ...


@dataclass(frozen=True, slots=True)
class Witness(Named):
    """The witness of the cluster. There is at most one, with the id "witness"."""

    kind: ClassVar[str] = "witness"
    id: str
    name: str
    type: WitnessKind = WitnessKind.NONE
    state: WitnessState = WitnessState.ONLINE
    vote: int = 0
    disk: str = ""
    checked_at: datetime | None = None  # when this state was found


@dataclass(frozen=True, slots=True)
class Role(Named):
    """A clustered role (group). Lists show `status` and sort by `severity`. For a virtual machine, both are its own.

    Roles and resources contain their failure counts, so that a forecast needs nothing but the state.
    """

    kind: ClassVar[str] = "role"
    id: str
    name: str
    type: RoleType = RoleType.OTHER
    state: RoleState = RoleState.OFFLINE
    status: str = "offline"  # a value of `RoleStatus`
    severity: int = 0  # severity: 0 normal, 1 changing, 2 warning, 3 unknown, 4 critical
    progress: int | None = None  # of the operation that `status` names, in percent
    owner: str = ""
    target: str = ""  # the new node while the role is moving or queued
    home: str = ""  # the node from which a drain moved it
    priority: int = Priority.MEDIUM
    preferred_owners: tuple[str, ...] = ()
    failover_threshold: int | None = None  # None: number of nodes - 1 (P09)
    failover_period_h: int = 6
    retry_period_s: int | None = None  # after this time the cluster forgets failures of the role; None: never
    failovers: tuple[datetime, ...] = ()  # times of failovers within the period
    failback: bool = False
    failback_from_h: int | None = None
    failback_to_h: int | None = None
    anti_affinity: tuple[str, ...] = ()
    apart_always: tuple[str, ...] = ()  # like anti_affinity, but the role stays offline if only a shared node is left
    memory_mb: int | None = 0  # memory that it uses on its node
    # The role should be online. A role that an administrator stopped stays offline after failovers and restarts (C09).
    persistent_online: bool = True
    information: Message = NOTHING
    drift: tuple[Message, ...] = ()  # settings that were changed outside the cluster, and not refreshed yet
    placement_reasons: tuple[Message, ...] = ()  # placement rules that explain its node, or why it runs nowhere
    # What the cluster does if the role fails, for clusters without FCM's threshold and period.
    failing: tuple[Message, ...] = ()
    # Nodes that cannot run the role, for other reasons than those that all clusters have. Each message contains the id
    # of one node.
    failed_nodes: tuple[Message, ...] = ()
    tags: tuple[str, ...] = ()  # of its virtual machine
    shares: tuple[FileShare, ...] = ()  # of a file server
    replication_mode: ReplicationMode = ReplicationMode.NONE  # of its virtual machine
    replication_health: ReplicationHealth = ReplicationHealth.NONE
    ip_addresses: tuple[str, ...] = ()  # of its virtual machine
    backup: Backup = Backup.NONE  # of its virtual machine
    replication: Replication | None = None  # of a primary or a replica; None: it is neither, or this is not read
    machines: tuple[str, ...] = ()  # names of the virtual machines in a group of Pacemaker
    is_storage: bool = False  # its resources only provide storage for other roles

    @property
    def is_workload(self) -> bool:
        """Whether it serves clients. Storage can be started and stopped like a role, but is not counted as one."""
        return not self.is_storage and self.type not in UNCOUNTED_ROLES

    @property
    def known_memory_mb(self) -> int:
        """The memory that it certainly uses. A sum of these is complete only if no role's memory is unknown."""
        return self.memory_mb or 0


@dataclass(frozen=True, slots=True)
class Resource(Named):
    kind: ClassVar[str] = "resource"
    id: str
    name: str
    role: str
    type: str = ""  # "virtual-machine", "virtual-machine-configuration", "disk", "ip-address", "network-name", ...
    state: ResourceState = ResourceState.OFFLINE
    depends_on: tuple[str, ...] = ()  # all of these
    possible_owners: tuple[str, ...] | None = None  # None: every node
    restart_action: int = 2  # 0 do not restart, 1 restart only, 2 restart, then fail over
    restart_threshold: int = 1
    restart_period_s: int = 900
    restart_delay_ms: int = 500
    retry_period_s: int | None = 3600  # None: no further restarts
    pending_timeout_s: int = 180
    looks_alive_ms: int = 5_000
    is_alive_ms: int = 60_000
    restarts: tuple[datetime, ...] = ()
    locked: bool = False
    information: Message = NOTHING
    failing: tuple[Message, ...] = ()  # as in `Role`
    owner: str = ""  # its node, if that is not the owner of its role
    depends_on_any: tuple[str, ...] = ()  # also one of these
    setting: str = ""  # the service, command line, script, address or client access name
    separate_monitor: bool = False  # it runs in a Resource Monitor of its own


@dataclass(frozen=True, slots=True)
class GroupSet(Named):
    """A set for start order (C06)."""

    kind: ClassVar[str] = "set"
    id: str
    name: str
    members: tuple[str, ...] = ()
    providers: tuple[str, ...] = ()
    trigger: str = "delay"  # or "online"
    startup_delay_s: int = 20
    startup_count: int | None = None  # None: all


@dataclass(frozen=True, slots=True)
class Limits:
    """What the cluster cannot do with one object now; see `limits`."""

    kind: ClassVar[str] = "limits"
    id: str  # the object's key as text, or limits.ANY
    name: str = ""
    refuses: tuple[tuple[str, Message], ...] = ()  # names of commands, each with the reason


@dataclass(frozen=True, slots=True)
class ActiveFault:
    """An active fault in a simulated cluster. The id is `faults.fault_id(fault)`."""

    kind: ClassVar[str] = "fault"
    id: str
    name: str
    type: str
    target: str = ""
    params: tuple[tuple[str, str], ...] = ()
    since: datetime | None = None
