"""How clusters behave where they differ. Backends report it, so that actions do not depend on the name of a product."""

from enum import StrEnum


class Trait(StrEnum):
    """What a cluster is, or a way in which it differs from a Windows failover cluster."""

    SIMULATED = "simulated"  # the console simulates the version of Windows that `ClusterInfo.profile` names
    WINDOWS = "windows"  # a real cluster with the version of Windows that `ClusterInfo.profile` names
    ALWAYS_DRAINS = "always-drains"  # a node cannot be paused without being drained
    NORMAL_START_ONLY = "normal-start-only"  # nodes decide on quorum themselves: no start that forces or prevents it
    PLACES_CONTINUOUSLY = "places-continuously"  # chooses the best node for every role again after each change
    DISKS_MOVE_ROLES = "disks-move-roles"  # moving a disk also moves its role
    COUNTS_FAILURES_PER_NODE = "counts-failures-per-node"  # until they expire or are cleaned up
    MAINTENANCE = "maintenance"  # has a maintenance mode for nodes, roles and the whole cluster
    FENCING = "fencing"  # cuts the power of nodes that do not respond
    MACHINE_FILES = "machine-files"  # virtual machines are added with the file that defines them
