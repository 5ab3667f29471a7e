"""What a role shows of the replication of its virtual machine to or from another server."""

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
