"""Progress and results of commands for the nodes and the quorum of a Windows cluster."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.sentences import Sentences

DRAINS = {
    "windows-drain-stopped": lazy("The drain stopped. %(why)s Move or stop what remains, then drain again."),
    "windows-drain-more-roles": ngettext_lazy(
        "%(count)s more role could not leave.", "%(count)s more roles could not leave.", "count"
    ),
    "windows-reason-in-events": lazy("Windows reports no reason. See the events of the role."),
    "windows-drain-cancelled": lazy(
        "Cancelled by a user. The node stays paused. Roles that have left will not fail back when it is resumed."
    ),
    "windows-drain-failed-after-resume": lazy(
        "%(why)s The console resumed the node for this drain, so it is no longer paused. Pause it again if necessary."
    ),
    "windows-drain-resumed": lazy("The drain ended because the node was resumed."),
}
SERVICES = {
    "windows-stop-unanswered": lazy(
        "The request may not have reached the cluster: there was no answer, and the Cluster service is running. Send "
        "the request again, unless somebody has started the service on purpose since."
    ),
    "windows-node-joining": lazy("The Cluster service is starting."),
    "windows-nodes-joining": lazy("%(done)s of %(total)s nodes have joined the cluster."),
    "windows-node-waits-for-quorum": lazy(
        "The Cluster service was started on %(node)s, and waits for quorum. Start more nodes, or force quorum."
    ),
    "windows-node-not-joined": lazy(
        "The Cluster service was started on %(node)s, but the node has not joined the cluster. Check its events and "
        "its networks."
    ),
    "windows-nodes-not-joined": lazy("The cluster is running, but these nodes have not joined: %(nodes)s. %(why)s"),
    "windows-no-node-started": lazy("No node could be started. %(why)s"),
    "windows-cluster-not-formed": lazy(
        "The nodes that were started have no quorum. Start the others, or force quorum on one node. %(why)s"
    ),
    "windows-node-stopping": lazy("The Cluster service is stopping."),
    "windows-cluster-stopping": lazy("The roles are stopping. The Cluster service then stops on all nodes."),
    "windows-node-still-running": lazy(
        "%(node)s is still a member of the cluster, but may shut down later. Check the node before you try again."
    ),
    "windows-evicted-node-not-cleared": lazy(
        "%(name)s was evicted, but still has the configuration of the cluster. Run Clear-ClusterNode on that server."
    ),
}
QUORUM = {
    "cloud-witness-needs-key": lazy(
        "A new cloud witness needs the access key of its storage account, which the console does not store. Configure "
        "it in Failover Cluster Manager, or with Set-ClusterQuorum -CloudWitness."
    ),
    "quorum-lost-between-steps": lazy(
        "Windows changes these settings one after the other, and would lose quorum in between. Start more nodes first."
    ),
    "windows-quorum-partly-changed": lazy("Only some of the quorum settings were changed. Check them. %(why)s"),
}

SENTENCES = Sentences({**DRAINS, **SERVICES, **QUORUM})
