"""Problems of objects, and reasons for moves and changes that no user requested."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words import values
from clusters.presenters.words.catalogue.refusals import operation
from clusters.presenters.words.sentences import Sentences

NODES = {
    "node-joined": lazy("%(node)s joined the cluster."),
    "node-returned": lazy("%(node)s returned to the cluster."),
    "node-lost": lazy("%(node)s failed or lost its connection."),
    "node-was-isolated": lazy("%(node)s was isolated. Roles on it kept running without monitoring."),
    "isolated-too-long": lazy("%(node)s was isolated for too long."),
    "node-was-quarantined": lazy("%(node)s was put in quarantine."),
    "quarantined": lazy("The node left the cluster %(leaves)s times within an hour."),
    "node-without-heartbeats": lazy("The other nodes receive no heartbeats from the node."),
    "node-isolated-too-long": lazy("The node was isolated for too long, so the cluster removed it."),
    "heartbeats-lost": lazy("Too many heartbeats were missed."),
    "node-was-paused": lazy("%(node)s was paused."),
    "node-resumed": lazy("%(node)s was resumed."),
    "node-started": lazy("The Cluster service on %(node)s was started."),
    "node-stop-unread": lazy("The console is checking whether the Cluster service was stopped."),
    "node-stopped": lazy("The Cluster service on %(node)s was stopped."),
    "node-restarted": lazy("%(node)s was restarted."),
    "node-patched": lazy("The patch command restarted %(node)s."),
    "node-added": lazy("%(node)s was added to the cluster."),
    "node-evicted": lazy("%(node)s was evicted from the cluster."),
    "target-lost": lazy("%(node)s failed during the move."),
    "nodes-not-connected": lazy("%(source)s cannot reach %(target)s over the network."),
    "drained-from": lazy("%(node)s was drained and has been resumed."),
}

CLUSTER = {
    "quorum-lost": lazy("Quorum was lost."),
    "waiting-for-quorum": lazy("Waiting for quorum. Start more nodes, or force quorum on this node."),
    "quorum-in-other-partition": lazy("Another part of the cluster holds the quorum. Reconnect the networks."),
    "cluster-formed": lazy("The cluster was formed."),
    "cluster-stopped": lazy("The cluster was shut down."),
    "witness-state": lazy("The state of the witness changed."),
    "network-links": lazy("Network connections failed or returned."),
    "storage-paths": lazy("Storage paths failed or returned."),
    "balanced": lazy("Load balancing: %(source)s was busier than %(target)s."),
    "memory-overloaded": lazy(
        "%(source)s uses %(used)s %% of its memory, above the limit of %(limit)s %%. %(target)s uses "
        "%(target_used)s %%."
    ),
    "processors-overloaded": lazy(
        "%(source)s uses %(used)s %% of its processors, above the limit of %(limit)s %%. %(target)s uses "
        "%(target_used)s %%."
    ),
    "nodes-differ": lazy("The nodes differ: %(hardware)s. All nodes should have the same hardware and settings."),
    "cluster-was-reset": lazy("The cluster was reset. Earlier operations were discarded."),
}

ROLES = {
    "resource-failed": lazy("%(resource)s failed."),
    "resource-broken": lazy("The resource failed its health check."),
    "resources-offline": lazy("One or more resources are offline."),
    "not-running": lazy("Not running."),
    "failure-simulated": lazy("A failure was simulated."),
    "start-failed": lazy("The start failed."),
    "online-timeout": lazy("The resource did not come online within %(seconds)s."),
    "offline-timeout": lazy("The resource did not go offline within %(seconds)s."),
    "disk-unreachable": lazy("The disk could not be reached."),
    "restart": lazy("Restart attempt %(attempt)s of %(of)s."),
    "restart-not-wanted": lazy("Not restarted because of the resource's policies."),
    "restarts-used-up": lazy("The resource has used all %(of)s restarts that the period allows."),
    "retry-period": lazy("The cluster tries again after %(seconds)s."),
    "failover-threshold-reached": lazy(
        "The role failed over %(limit)s times within %(hours)s h, so the cluster no longer restarts it. Fix the "
        "cause, then start the role manually."
    ),
    "preempted": lazy("Stopped to free memory for %(by)s, which has a higher priority."),
    "memory-available-again": lazy("Enough memory is free again."),
    "provider-of": lazy("Required by %(role)s."),
    "follows-affinity-rule": lazy("The affinity rule %(rule)s keeps this role with %(role)s."),
    "preferred-owner-up": lazy("Failback: the preferred owner %(node)s is up again."),
    "preferred-owner": lazy("preferred owner %(rank)s"),
    "at-another-site": lazy("at another site"),
    "breaks-affinity-rule": lazy("breaks the affinity rule %(rule)s"),
    "shares-anti-affinity": lazy("breaks anti-affinity"),
    "others-of-class-here": ngettext_lazy(
        "%(count)s other of %(group)s runs here", "%(count)s others of %(group)s run here", "count"
    ),
    "role-moved": lazy("The role moved."),
    "slots-taken": lazy("%(node)s already runs %(used)s of %(limit)s allowed migrations"),
    "migration-limit": lazy("%(node)s allows %(limit)s at a time. In progress: %(behind)s."),
}

CAUSES = {
    "requested-in-console": lazy("Requested in this console: %(action)s."),
    "not-requested-in-console": lazy("Not requested in this console."),
    "event-logged": lazy("%(node)s logged the event %(event)s."),
    "no-evidence": lazy("The cluster gives no reason."),
}


def cause(value: str) -> str:
    """Return the text of a cause, as in the history."""
    return str(values.CAUSES[value][2]).lower() if value in values.CAUSES else value


SENTENCES = Sentences({**NODES, **CLUSTER, **ROLES, **CAUSES}, {("requested-in-console", "action"): operation})
