"""The states, uses and types of the objects of a cluster."""

from enum import StrEnum


class NodeState(StrEnum):
    """State of a node. FCM shows isolated and quarantined instead of Down."""

    UP = "up"
    PAUSED = "paused"
    JOINING = "joining"
    ISOLATED = "isolated"
    QUARANTINED = "quarantined"
    DOWN = "down"
    UNKNOWN = "unknown"


class DrainState(StrEnum):
    """`NodeDrainStatus` of Windows."""

    NONE = "none"
    DRAINING = "draining"
    DRAINED = "drained"
    FAILED = "failed"


class ResourceState(StrEnum):
    """State of a resource."""

    ONLINE = "online"
    OFFLINE = "offline"
    FAILED = "failed"
    ONLINE_PENDING = "online-pending"
    OFFLINE_PENDING = "offline-pending"
    UNKNOWN = "unknown"


class RoleState(StrEnum):
    """State of a role, computed from its resources: Failed > Pending > PartialOnline > Online/Offline."""

    ONLINE = "online"
    OFFLINE = "offline"
    FAILED = "failed"
    PARTIAL = "partial"
    PENDING = "pending"
    UNKNOWN = "unknown"


class RoleType(StrEnum):
    """The types of roles that this product creates or meets."""

    VIRTUAL_MACHINE = "virtual-machine"
    FILE_SERVER = "file-server"
    GENERIC_APPLICATION = "generic-application"
    GENERIC_SERVICE = "generic-service"
    GENERIC_SCRIPT = "generic-script"
    CORE = "core"
    AVAILABLE_STORAGE = "available-storage"
    SHARED_VOLUME = "shared-volume"  # the clone that mounts it, in Pacemaker
    OTHER = "other"
    # Found on Windows clusters. The console does not create these.
    PRINT_SERVER = "print-server"
    DHCP_SERVER = "dhcp-server"
    DTC = "dtc"
    MESSAGE_QUEUING = "message-queuing"
    WINS_SERVER = "wins-server"
    DFS_NAMESPACE_SERVER = "dfs-namespace-server"
    ISNS_SERVER = "isns-server"
    CONNECTION_BROKER = "connection-broker"
    ISCSI_TARGET_SERVER = "iscsi-target-server"
    SCALE_OUT_FILE_SERVER = "scale-out-file-server"
    REPLICA_BROKER = "replica-broker"
    TASK_SCHEDULER = "task-scheduler"
    CLUSTER_AWARE_UPDATING = "cluster-aware-updating"
    CLUSTER_SET = "cluster-set"
    STORAGE_REPLICA = "storage-replica"
    REPLICA_COORDINATOR = "replica-coordinator"
    INFRASTRUCTURE_FILE_SERVER = "infrastructure-file-server"
    SDDC_MANAGEMENT = "sddc-management"
    USER_MANAGER = "user-manager"


INTERNAL_ROLES = frozenset({RoleType.CORE, RoleType.AVAILABLE_STORAGE})
"""Roles that the cluster uses itself."""
UNCOUNTED_ROLES = INTERNAL_ROLES | {RoleType.SHARED_VOLUME}
"""A volume can be started and stopped like a role, but it is counted and drawn as a volume."""


class Priority:
    """Start priority. Numbers instead of an enumeration, because thresholds are compared with them."""

    HIGH = 3000
    MEDIUM = 2000
    LOW = 1000
    NO_AUTO_START = 0


class DiskUse(StrEnum):
    """The column "Assigned To" of FCM. The disk of a role has the role's id in `Disk.role`."""

    SHARED_VOLUME = "csv"
    ROLE = "role"
    WITNESS = "witness"
    AVAILABLE = "available"


class DiskState(StrEnum):
    ONLINE = "online"
    OFFLINE = "offline"
    FAILED = "failed"
    MAINTENANCE = "maintenance"
    REDIRECTED = "redirected"
    UNKNOWN = "unknown"


class AccessState(StrEnum):
    """How one node reaches one shared volume (C01, C02)."""

    DIRECT = "direct"
    FILE_SYSTEM_REDIRECTED = "fs-redirected"
    BLOCK_REDIRECTED = "block-redirected"
    PAUSED = "paused"
    UNAVAILABLE = "unavailable"
    MAINTENANCE = "maintenance"


NODE_OUT_OF_SERVICE = "NodeOutOfService"
"""The reason of an access that the cluster has ended, because the node is paused or is stopping. That is no fault."""
BECAUSE_OF_REFS = "FileSystemReFs"
"""The reason of an access that Windows always redirects. That is no fault."""
REDIRECTED_BY_DESIGN = frozenset(
    {BECAUSE_OF_REFS, "FileSystemTiering", "StorageSpaceNotAttached", "VolumeReplicationEnabled"}
)
"""Reasons for which Windows always redirects: ReFS, Storage Spaces, and Storage Replica."""
REDIRECTED_ACCESS = frozenset({AccessState.FILE_SYSTEM_REDIRECTED, AccessState.BLOCK_REDIRECTED})
USABLE_ACCESS = frozenset({AccessState.DIRECT, AccessState.FILE_SYSTEM_REDIRECTED, AccessState.BLOCK_REDIRECTED})
"""With this access, a node can read and write."""


class NetworkState(StrEnum):
    UP = "up"
    DOWN = "down"
    PARTITIONED = "partitioned"
    UNAVAILABLE = "unavailable"
    UNREACHABLE = "unreachable"
    FAILED = "failed"
    UNKNOWN = "unknown"


class NetworkUse(StrEnum):
    """The column "Cluster Use" of FCM."""

    NONE = "none"
    CLUSTER_ONLY = "cluster"
    CLUSTER_AND_CLIENT = "cluster-client"


class WitnessKind(StrEnum):
    NONE = "none"
    DISK = "disk"
    SHARE = "share"
    CLOUD = "cloud"
    DEVICE = "device"  # a quorum device of corosync, on another machine


class WitnessState(StrEnum):
    ONLINE = "online"
    OFFLINE = "offline"
    FAILED = "failed"
    UNKNOWN = "unknown"


class QuorumModel(StrEnum):
    """The static models of 2008 R2 (Q14), and the dynamic majority of later versions."""

    NODE_MAJORITY = "node-majority"
    NODE_AND_DISK = "node-and-disk-majority"
    NODE_AND_SHARE = "node-and-share-majority"
    DISK_ONLY = "disk-only"
    MAJORITY = "majority"
