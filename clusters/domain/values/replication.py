"""What a role shows of the replication of its virtual machine to or from another server."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class ReplicationMode(StrEnum):
    NONE = ""
    PRIMARY = "primary"
    REPLICA = "replica"
    TEST_REPLICA = "test-replica"
    EXTENDED_REPLICA = "extended-replica"


class ReplicationHealth(StrEnum):
    NONE = ""  # nothing is replicated
    NORMAL = "normal"
    WARNING = "warning"
    CRITICAL = "critical"
    UNKNOWN = "unknown"


UNHEALTHY = (ReplicationHealth.WARNING, ReplicationHealth.CRITICAL, ReplicationHealth.UNKNOWN)
RECEIVING = (ReplicationMode.REPLICA, ReplicationMode.EXTENDED_REPLICA)


class ReplicationState(StrEnum):
    UNKNOWN = "unknown"
    READY_FOR_INITIAL = "ready-for-initial"
    INITIAL = "initial"  # the initial replication is in progress, or the replica waits for it
    REPLICATING = "replicating"
    PREPARED = "prepared"  # for a planned failover; the primary cannot start
    FAILOVER_WAITS = "failover-waits"  # failed over, and can still be undone
    FAILED_OVER = "failed-over"
    PAUSED = "paused"
    ERROR = "error"
    NEEDS_RESYNC = "needs-resync"
    RESYNCING = "resyncing"
    RESYNC_PAUSED = "resync-paused"
    FAILING_OVER = "failing-over"
    FAILING_BACK = "failing-back"
    FAILED_BACK = "failed-back"
    UPDATING_DISKS = "updating-disks"
    UPDATE_FAILED = "update-failed"


IN_FAILOVER = (
    ReplicationState.PREPARED, ReplicationState.FAILOVER_WAITS, ReplicationState.FAILED_OVER,
    ReplicationState.FAILING_OVER, ReplicationState.FAILING_BACK, ReplicationState.FAILED_BACK,
)  # fmt: skip
"""The states of a real failover."""


@dataclass(frozen=True, slots=True)
class FailoverTest:
    """The test machine of a replica."""

    name: str
    role: str = ""  # "" if it is outside the cluster
    started_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Replication:
    """One side of a replication. Nothing in it changes while the replication works."""

    state: ReplicationState = ReplicationState.UNKNOWN
    interval_s: int | None = None  # None: the details are not read, so the fields below are unknown too
    primary_server: str = ""  # a host, or the broker of a cluster
    replica_server: str = ""
    stuck_at: datetime | None = None  # the time of the last copy, only while it is too old
    test: FailoverTest | None = None


@dataclass(frozen=True, slots=True)
class LastCopy:
    """When a replica last received changes, and when that was read. It changes too often to be part of the state."""

    at: datetime | None  # None: never
    read_at: datetime
