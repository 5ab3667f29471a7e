"""What the properties of a Windows cluster mean, in the groups of the page and the form "Properties"."""

from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy


@dataclass(frozen=True, slots=True)
class PropertyGroup:
    """Properties with a common title, each with its meaning. The form has no such field for those in `also`."""

    title: Promise
    icon: str
    meanings: dict[str, Promise]
    also: tuple[str, ...] = ()


GROUPS = (
    PropertyGroup(
        lazy("Moves"),
        "arrows-right-left",
        {
            "DrainOnShutdown": lazy("1: roles leave a node before it shuts down."),
            "MoveTypeThreshold": lazy(
                "A drain live migrates virtual machines from this priority on, and quick migrates all others."
            ),
            "MaximumParallelMigrations": lazy("Live migrations that a node allows at the same time."),
            "MaximumVirtualMachineMigrations": lazy("Live migrations that the host of a node allows at the same time."),
            "SetSMBBandwidthLimit": lazy("1: live migrations over SMB use only a part of the bandwidth."),
            "SMBBandwidthLimitFactor": lazy("This part of the bandwidth. 10000 is all of it."),
        },
    ),
    PropertyGroup(
        lazy("Node failures"),
        "server",
        {
            "DynamicQuorum": lazy("1: the cluster adjusts the votes when nodes leave or join."),
            "LowerQuorumPriorityNodeId": lazy("The node that loses its vote first. 0: no node."),
            "ResiliencyLevel": lazy("1: a node is isolated only if the reason of its failure is known. 2: always."),
            "ResiliencyDefaultPeriod": lazy("How long roles keep running on an isolated node (seconds)."),
            "QuarantineThreshold": lazy("Failures in an hour until a node is quarantined."),
            "QuarantineDuration": lazy("How long a quarantined node cannot join (seconds)."),
            "HangRecoveryAction": lazy(
                "If the Cluster service hangs: 0 nothing, 1 log an event, 2 stop the service, 3 restart the node."
            ),
        },
        also=("WitnessDynamicWeight",),
    ),
    PropertyGroup(
        lazy("Start and placement"),
        "affiliate",
        {
            "ClusterGroupWaitDelay": lazy("How long roles wait for their preferred owner at the start (seconds)."),
            "ClusterEnforcedAntiAffinity": lazy("1: roles that are kept apart never run on the same node."),
            "MinimumNeverPreemptPriority": lazy("Roles from this priority on are never taken offline for others."),
            "MinimumPreemptorPriority": lazy("No role is taken offline for roles below this priority."),
            "PreferredSite": lazy("The site where roles run if possible."),
            "AutoAssignNodeSite": lazy("1: nodes get their site from Active Directory."),
        },
        also=("AutoBalancerMode", "AutoBalancerLevel"),
    ),
    PropertyGroup(
        lazy("Heartbeats"),
        "heartbeat",
        {
            "SameSubnetDelay": lazy("Time between two heartbeats in the same subnet (ms)."),
            "SameSubnetThreshold": lazy("Missed heartbeats in the same subnet until a node counts as down."),
            "CrossSubnetDelay": lazy("Time between two heartbeats from subnet to subnet (ms)."),
            "CrossSubnetThreshold": lazy("Missed heartbeats from subnet to subnet until a node counts as down."),
            "CrossSiteDelay": lazy("Time between two heartbeats from site to site (ms)."),
            "CrossSiteThreshold": lazy("Missed heartbeats from site to site until a node counts as down."),
        },
    ),
    PropertyGroup(
        lazy("Storage"),
        "database",
        {
            "SharedVolumesRoot": lazy("The folder that contains the Cluster Shared Volumes on each node."),
            "BlockCacheSize": lazy("Memory of each node for reading from Cluster Shared Volumes (MB)."),
            "CsvBalancer": lazy("1: the cluster distributes the Cluster Shared Volumes over the nodes."),
        },
    ),
)
OTHERS = PropertyGroup(
    lazy("Other properties"),
    "settings",
    {
        "RootMemoryReserved": lazy("Memory that each node keeps for itself (MB)."),
        "ClusterLogSize": lazy("Size of the cluster log (MB)."),
        "ClusterLogLevel": lazy("Detail of the cluster log, from 0 to 5."),
    },
)
"""The last group. It also contains the properties without a description, such as those of Pacemaker."""
