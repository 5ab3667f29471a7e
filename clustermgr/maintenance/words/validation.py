"""What validation tests find in nodes, networks and disks, and why a run is refused."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.sentences import Sentences
from clusters.presenters.words.values import memory, speed

RUNS = {
    "validation-needs-tests": lazy("Select at least one test."),
    "validation-is-open": lazy("Another validation of this cluster is in progress. Wait for it, or cancel it."),
    "validation-interrupted": lazy(
        "The test has not ended, because the console or its connection to the cluster was down for more than "
        "%(minutes)s minutes. Check which node owns the disk."
    ),
    "validation-restored": lazy("The run was cancelled, because a backup of the console was restored."),
    "found-run-cancelled": lazy("The run was cancelled before this test."),
    "found-never-observed": lazy("The cluster has not responded yet."),
}
NODES = {
    "found-nothing-to-compare": lazy("The cluster has only one node."),
    "found-value-not-reported": lazy("The cluster does not report this for %(nodes)s."),
    "found-other-model": lazy("The server model of %(nodes)s is %(value)s. Other nodes have %(usual)s."),
    "found-other-processors": ngettext_lazy(
        "%(nodes)s has %(value)s processors. Other nodes have %(usual)s.",
        "%(nodes)s have %(value)s processors. Other nodes have %(usual)s.",
        "count",
    ),
    "found-other-memory": ngettext_lazy(
        "%(nodes)s has %(value)s of memory. Other nodes have %(usual)s.",
        "%(nodes)s have %(value)s of memory. Other nodes have %(usual)s.",
        "count",
    ),
    "found-no-version": lazy("The cluster does not report its version."),
    "found-other-versions": lazy("The nodes have different versions of the cluster software."),
    "found-version-not-reported": lazy("The version of %(nodes)s is unknown."),
    "found-no-heartbeat-settings": lazy("The cluster does not report its heartbeat settings."),
    "found-no-nodes": lazy("The cluster reports no nodes."),
    "found-nodes-down": ngettext_lazy("%(nodes)s is down.", "%(nodes)s are down.", "count"),
    "found-nodes-joining": ngettext_lazy(
        "%(nodes)s is still joining the cluster.", "%(nodes)s are still joining the cluster.", "count"
    ),
    "found-nodes-unknown": lazy("The state of %(nodes)s is unknown."),
    "found-nodes-isolated": ngettext_lazy(
        "%(nodes)s has lost the connection to the other nodes.",
        "%(nodes)s have lost the connection to the other nodes.",
        "count",
    ),
    "found-nodes-quarantined": ngettext_lazy("%(nodes)s is quarantined.", "%(nodes)s are quarantined.", "count"),
    "found-drains-stopped": ngettext_lazy(
        "%(nodes)s is paused, but its drain has stopped.", "%(nodes)s are paused, but their drain has stopped.", "count"
    ),
    "found-nodes-paused": ngettext_lazy("%(nodes)s is paused.", "%(nodes)s are paused.", "count"),
    "found-unhealthy-nodes": ngettext_lazy(
        "%(nodes)s reports a problem with its health.", "%(nodes)s report a problem with their health.", "count"
    ),
    "found-nodes-without-site": ngettext_lazy(
        "%(nodes)s has no site, but other nodes have one.", "%(nodes)s have no site, but other nodes have one.", "count"
    ),
}
NETWORKS = {
    "found-no-networks": lazy("The cluster reports no networks."),
    "found-no-cluster-network": lazy("No network is used for cluster traffic."),
    "found-one-cluster-network": lazy("%(network)s is the only network for cluster traffic."),
    "found-no-adapters": lazy("The cluster does not report the network adapters of its nodes."),
    "found-nodes-not-connected": ngettext_lazy(
        "%(nodes)s has no adapter on the network %(name)s.",
        "%(nodes)s have no adapter on the network %(name)s.",
        "count",
    ),
    "found-networks-broken": ngettext_lazy(
        "The network %(networks)s does not connect all nodes.",
        "These networks do not connect all nodes: %(networks)s.",
        "count",
    ),
    "found-networks-unknown": lazy("The state of these networks is unknown: %(networks)s."),
    "found-adapters-broken": ngettext_lazy(
        "The network adapter %(adapters)s reaches no other node.",
        "These network adapters reach no other node: %(adapters)s.",
        "count",
    ),
    "found-no-addresses": lazy("The cluster does not report the addresses of its network adapters."),
    "found-adapters-without-address": ngettext_lazy(
        "The network adapter %(adapters)s has no address.",
        "These network adapters have no address: %(adapters)s.",
        "count",
    ),
    "found-address-twice": lazy("Several network adapters have the address %(address)s: %(adapters)s."),
    "found-no-subnets": lazy("The cluster does not report the subnets of its networks."),
    "found-subnet-twice": lazy("Several networks have the subnet %(subnet)s: %(networks)s."),
    "found-addresses-outside": ngettext_lazy(
        "The address of the network adapter %(adapters)s is not in the subnet of its network.",
        "The addresses of these network adapters are not in the subnet of their network: %(adapters)s.",
        "count",
    ),
    "found-no-migration-network": lazy("No network is selected for live migrations."),
    "found-nodes-without-migration": lazy(
        "None of the networks for live migrations connects %(nodes)s with another node."
    ),
    "found-no-speed": lazy("The cluster does not report the speed of its networks."),
    "found-slow-migration-network": lazy(
        "Live migrations use %(network)s first, with %(speed_mbit)s. Another network of the cluster has "
        "%(faster_mbit)s."
    ),
}
STORAGE = {
    "found-no-disks": lazy("The cluster reports no disks."),
    "found-disks-failed": ngettext_lazy(
        "The disk %(disks)s has failed.", "These disks have failed: %(disks)s.", "count"
    ),
    "found-disks-offline": ngettext_lazy(
        "The disk %(disks)s is offline.", "These disks are offline: %(disks)s.", "count"
    ),
    "found-disks-in-maintenance": ngettext_lazy(
        "The disk %(disks)s is in maintenance mode.", "These disks are in maintenance mode: %(disks)s.", "count"
    ),
    "found-disks-unknown": lazy("The state of these disks is unknown: %(disks)s."),
    "found-volume-not-reached": ngettext_lazy(
        "%(nodes)s does not reach the volume %(disk)s.", "%(nodes)s do not reach the volume %(disk)s.", "count"
    ),
    "found-volume-unmounted": ngettext_lazy(
        "%(nodes)s is paused, so the cluster has unmounted the volume %(disk)s there.",
        "%(nodes)s are paused, so the cluster has unmounted the volume %(disk)s there.",
        "count",
    ),
    "found-access-unknown": lazy(
        "The cluster does not report whether the volume %(disk)s can be reached from %(nodes)s."
    ),
    "found-access-redirected": ngettext_lazy(
        "%(nodes)s writes to the volume %(disk)s through another node.",
        "%(nodes)s write to the volume %(disk)s through another node.",
        "count",
    ),
    "found-access-paused": lazy("Access to the volume %(disk)s is paused on %(nodes)s."),
    "found-no-accesses": lazy("The cluster does not report how its nodes reach the shared volumes."),
    "found-volumes-full": ngettext_lazy("The volume %(disks)s is full.", "These volumes are full: %(disks)s.", "count"),
    "found-volumes-almost-full": ngettext_lazy(
        "More than %(percent)s %% of the volume %(disks)s is in use.",
        "More than %(percent)s %% of these volumes is in use: %(disks)s.",
        "count",
    ),
    "found-space-unknown": lazy("The cluster does not report the free space of %(disks)s."),
    "found-paths-unknown": lazy(
        "The cluster reports only for shared volumes which nodes can reach them, not for these disks: %(disks)s."
    ),
    "found-failover-failed": lazy("The disk %(disk)s could not be moved to %(name)s."),
    "found-failover-cancelled": lazy("The run was cancelled before the disk %(disk)s was moved to %(nodes)s."),
    "found-user-deleted": lazy("The account of %(user)s, who started the run, was deleted."),
}

SENTENCES = Sentences(
    {**RUNS, **NODES, **NETWORKS, **STORAGE},
    {
        ("found-other-memory", "value"): lambda value: memory(int(value)),
        ("found-other-memory", "usual"): lambda value: memory(int(value)),
        ("found-slow-migration-network", "speed_mbit"): lambda value: speed(int(value)),
        ("found-slow-migration-network", "faster_mbit"): lambda value: speed(int(value)),
    },
)
