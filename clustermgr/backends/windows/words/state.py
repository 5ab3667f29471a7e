"""What a Windows cluster reports about itself, its nodes, roles and resources."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

CLUSTER = {
    "windows-versions-differ": lazy(
        "The nodes run different versions of Windows Server: %(versions)s. Finish the upgrade."
    ),
    "windows-functional-level": lazy(
        "The cluster has functional level %(level)s, but its nodes support %(highest)s. To finish the upgrade, run "
        "Update-ClusterFunctionalLevel. This cannot be undone."
    ),
    "windows-cluster-aware-updating": lazy(
        "This cluster has a role for Cluster-Aware Updating, which can drain and restart nodes on its own schedule."
    ),
    "windows-property-read-only": lazy("The console cannot change the property %(name)s of this cluster."),
}
NODES = {
    "windows-node-quarantined": lazy("The node left the cluster too often within an hour."),
    "windows-node-avoided": lazy("The cluster avoids placing roles on this node."),
    "windows-drain-failed": lazy("Some roles could not leave this node."),
    "windows-drain-error": lazy("Some roles could not leave this node: Windows error %(error)s."),
    "windows-failback-running": lazy("Roles are failing back to this node."),
    "windows-failback-failed": lazy("Some roles could not fail back to this node."),
}
ROLES = {
    "windows-role-preempted": lazy("Stopped to free resources for a role with a higher priority."),
    "windows-role-lacks-resources": lazy("No node has enough memory or processors for this role."),
    "windows-role-network-failure": lazy("A protected network of this role has failed."),
    "windows-role-failure-inside": lazy("A monitored application in this role has failed."),
    "windows-resource-error": lazy("The resource failed with Windows error %(error)s."),
    "windows-owners-not-read": lazy("The possible owners of some virtual machines have not been read from Windows."),
    "windows-dependencies": lazy("Depends on %(expression)s"),
}

SENTENCES = Sentences({**CLUSTER, **NODES, **ROLES})
