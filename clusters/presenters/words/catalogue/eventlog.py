"""Names and descriptions of cluster events, by the event IDs of Failover Cluster Manager.

A description uses only parameters that every backend provides.
"""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.values.registries import Registry

EventText = tuple[Promise, Promise]

NODES: dict[int, EventText] = {
    1011: (lazy("Node evicted"), lazy("Node %(node)s was evicted from the cluster.")),
    1062: (lazy("Node joined"), lazy("Node %(node)s joined the cluster.")),
    1063: (lazy("Cluster service stopped"), lazy("The Cluster service on node %(node)s was stopped.")),
    1135: (
        lazy("Node removed"),
        lazy("Node %(node)s was removed from the active cluster membership. It stopped or lost its connection."),
    ),
    1137: (lazy("Drain move failed"), lazy("%(role)s could not be moved while its node was being drained.")),
    1672: (lazy("Node quarantined"), lazy("Node %(node)s left the cluster too often and was quarantined.")),
    1673: (lazy("Node isolated"), lazy("Node %(node)s is isolated. It cannot reach any other node.")),
    1677: (lazy("Drain failed"), lazy("The drain of node %(node)s stopped because some roles could not leave.")),
    1680: (lazy("Node no longer isolated"), lazy("Node %(node)s is no longer isolated.")),
    1681: (lazy("Virtual machines unmonitored"), lazy("The virtual machines on node %(node)s are unmonitored.")),
    1682: (
        lazy("Virtual machines monitored again"),
        lazy("The virtual machines of node %(node)s are monitored again."),
    ),
}

CLUSTER: dict[int, EventText] = {
    1061: (lazy("Cluster formed"), lazy("The cluster was formed.")),
    1177: (
        lazy("Quorum lost"),
        lazy("Quorum was lost, so the Cluster service stops. Restore the nodes, the witness or the network."),
    ),
    1558: (
        lazy("Disk witness failed"),
        lazy("The disk witness cannot be reached. Its vote does not count until it returns."),
    ),
    1562: (
        lazy("File share witness failed"),
        lazy("The file share witness cannot be reached. Its vote does not count until it returns."),
    ),
    1568: (
        lazy("Cloud witness failed"),
        lazy("The cloud witness cannot be reached. Its vote does not count until it returns."),
    ),
    5396: (
        lazy("Two partitions with quorum"),
        lazy("Node %(node)s stops because quorum was forced in another partition."),
    ),
}

ROLES: dict[int, EventText] = {
    1069: (lazy("Resource failed"), lazy("Resource %(resource)s of role %(role)s failed.")),
    1153: (lazy("Failover"), lazy("Role %(role)s fails over to %(target)s.")),
    1154: (lazy("Failback"), lazy("Role %(role)s fails back to %(target)s.")),
    1155: (lazy("Queued move cancelled"), lazy("The queued move of %(role)s was cancelled.")),
    1201: (lazy("Role online"), lazy("Role %(role)s is online.")),
    1204: (lazy("Role offline"), lazy("Role %(role)s is offline.")),
    1205: (lazy("Role not complete"), lazy("Role %(role)s could not be brought online or offline completely.")),
    1230: (lazy("Resource timed out"), lazy("Resource %(resource)s took too long and was terminated.")),
    1251: (
        lazy("Role preempted"),
        lazy("Role %(role)s was taken offline to free memory for %(by)s, which has a higher priority."),
    ),
    1254: (
        lazy("Failover threshold reached"),
        lazy(
            "Role %(role)s failed too often and stays failed. It is tried again when the retry period of its resources"
            " is over, or when you bring it online."
        ),
    ),
    1641: (lazy("Role moves"), lazy("Role %(role)s moves from %(source)s to %(target)s.")),
}

NETWORKS: dict[int, EventText] = {
    1125: (lazy("Adapter unreachable"), lazy("Network adapter %(interface)s cannot be reached by other nodes.")),
    1127: (lazy("Adapter failed"), lazy("Network adapter %(interface)s failed.")),
    1126: (lazy("Network unreachable"), lazy("Network %(network)s cannot be reached by all nodes.")),
    1129: (
        lazy("Network partitioned"),
        lazy("Network %(network)s is partitioned. Some nodes cannot reach each other over it."),
    ),
    1130: (lazy("Network down"), lazy("Network %(network)s is down. No node can use it.")),
    1131: (lazy("Network up"), lazy("Network %(network)s is up again.")),
}

STORAGE: dict[int, EventText] = {
    5120: (lazy("Volume paused"), lazy("Volume %(disk)s is paused. All I/O waits until a path returns.")),
    5121: (
        lazy("Volume redirected"),
        lazy("This node no longer reaches volume %(disk)s directly. Access is redirected through the owner node."),
    ),
    5136: (lazy("Redirected access on"), lazy("Redirected access was turned on for volume %(disk)s.")),
    5142: (lazy("Volume not accessible"), lazy("Volume %(disk)s cannot be reached from this node.")),
}

PACEMAKER: dict[int, EventText] = {
    90001: (lazy("Node fenced"), lazy("Node %(node)s was fenced.")),
    90005: (lazy("Role removed"), lazy("%(role)s was removed from the cluster.")),
    90007: (lazy("Role removed"), lazy("%(role)s was removed from the cluster, outside this console.")),
    90002: (lazy("Fencing failed"), lazy("Node %(node)s could not be fenced. Check its fencing device.")),
    90006: (
        lazy("Live migration cancelled"),
        lazy("The live migration of %(name)s was cancelled. The virtual machine keeps running on its original node."),
    ),
}

WITH_PARAMETER: dict[tuple[int, str], Promise] = {
    (1137, "why"): lazy("%(role)s could not be moved while its node was being drained. %(why)s"),
    (1177, "node"): lazy(
        "Node %(node)s has lost the quorum, so its Cluster service stops. Restore the nodes, the witness or the "
        "network."
    ),
    (1677, "why"): lazy("The drain of node %(node)s stopped. %(why)s"),
}
"""More exact descriptions for events that have this parameter. Not every backend provides it."""

EVENTS: Registry[int, EventText] = Registry({**NODES, **CLUSTER, **ROLES, **NETWORKS, **STORAGE, **PACEMAKER})
"""All events by ID. `vms` adds those of virtual machines."""
