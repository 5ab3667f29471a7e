"""What a node lacks for a role, and what a cluster loses in an outage."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.catalogue.refusals import memory
from clusters.presenters.words.catalogue.remedies import REMEDIES
from clusters.presenters.words.sentences import Sentences

NEEDS = {
    "not-enough-memory-where-allowed": lazy("The nodes that can run the role do not have enough free memory."),
    "volume-access-unknown": lazy("It is unknown which nodes reach %(disk)s."),
    "volume-path-hidden": lazy("Access to %(disk)s is redirected, so it is unknown which other nodes reach it."),
    "volume-not-usable": lazy("%(disk)s is not online."),
    "host-may-need-memory": lazy("The node would be so full that it may lack memory for itself."),
    "fits-only-if-early": lazy("There may be no room left if the cluster places smaller roles first."),
    "start-order-decides": lazy("There may be no room left after the roles that start earlier."),
    "providers-start-first": lazy("The start order puts these roles first, even if they are stopped: %(roles)s."),
    "partner-has-other-nodes": lazy("A role that must run on the same node may go first, to an unsuitable node."),
    "migration-target-unknown": lazy("A live migration is in progress, and Windows does not say to which node."),
    "would-fit-if-early": lazy("There is room if the largest roles go first, so give them a higher priority."),
    "would-be-refused": lazy("The operation would fail. %(why)s"),
    "verdict-others-move-too": lazy("These machines would have to move too, and would be interrupted: %(roles)s."),
    "failed-role-may-not-start": lazy("The role has failed, and may not start on another node either."),
    "nodes-without-common-network": lazy("%(node)s and %(other)s have no working network in common."),
    "disk-paths-unknown": lazy("%(node)s has lost paths to the storage, and may not reach the disks of %(name)s."),
    "network-not-connected-there": lazy("The node has no working connection to the network %(network)s."),
    "access-redirected-there": lazy("%(node)s has no path to the storage. Its access is redirected, and slower."),
}
OUTAGES = {
    "forecast-not-safe": lazy("Not safe: %(why)s"),
    "forecast-safety-unknown": lazy("Not certain: %(why)s"),
    "not-safe": lazy("Nothing was done, because it is not safe. %(why)s"),
    "safety-unknown": lazy("Nothing was done, because it is unknown whether it is safe. %(why)s"),
    "verdict-plan-loses-roles": lazy("In the plan of the cluster, no other node takes %(roles)s."),
    "verdict-wrong-target": lazy("The cluster would send %(role)s to %(node)s, where it cannot run. %(why)s"),
    "failure-plan-fits": lazy("If this node fails, Pacemaker starts its roles on nodes that can run them."),
    "failure-plan-loses": lazy("A failure of this node is not safe. %(why)s"),
    "weaker-owner-not-possible": lazy("%(roles)s would be running on a node that is no longer a possible owner."),
    "weaker-roles-stranded": lazy("If %(node)s fails after this change, %(roles)s would stay offline. %(why)s"),
    "weaker-margin": lazy("After this change, the number of nodes that can fail is %(count)s instead of %(before)s."),
    "verdict-dependents-stop": lazy("Roles that depend on the stopped ones would stop too: %(roles)s."),
    "verdict-memory-ignored": lazy("The cluster does not consider memory, and may choose a node without room."),
    "verdict-cluster-stops": lazy("The cluster would stop with all its roles."),
    "verdict-quorum-changes": lazy("The quorum settings are being changed."),
    "verdict-updating-runs": lazy("Cluster-Aware Updating is running, and may restart another node."),
    "verdict-fault-not-judged": lazy("The console cannot say what this fault would cost."),
    "verdict-never-observed": lazy("The cluster has not responded yet."),
    "verdict-quorum-unknown": lazy("The cluster does not report whether it has quorum."),
    "verdict-witness-unknown": lazy("The quorum would depend on the witness, whose state is unknown."),
    "verdict-witness-path-unknown": lazy(
        "The quorum would depend on the disk witness, and the remaining nodes have lost paths to the storage."
    ),
    "verdict-room-of-isolated-node": lazy(
        "%(node)s has lost contact with the cluster. If it does not return, there may be no room left for %(roles)s."
    ),
    "verdict-role-pending": lazy("%(roles)s cannot leave %(node)s while starting or stopping."),
    "node-silent-just-now": lazy("%(node)s did not answer just now, and the cluster would depend on it."),
    "node-cannot-be-asked": lazy(
        "The console has no address for %(node)s, and the cluster would depend on that node. Add the address on the "
        "Connection page."
    ),
    "request-again-to-accept": lazy("To do it anyway, request it again. A program must add accept: %(accept)s."),
    "verdict-node-unknown": lazy("The state of %(node)s is unknown."),
    "verdict-role-state-unknown": lazy("The cluster does not know whether these roles run."),
    "verdict-role-unmanaged": lazy("The cluster does not manage these roles."),
    "verdict-roles-stay-offline": lazy("%(roles)s would stay offline. %(why)s"),
    "verdict-roles-cannot-leave": lazy("%(roles)s cannot leave the node. %(why)s"),
    "verdict-roles-in-doubt": lazy("It is unknown whether another node can run %(roles)s. %(why)s"),
    "roles-would-meet": lazy("%(roles)s would share %(node)s, although they should run apart (%(name)s)."),
    "roles-meet": lazy(
        "%(roles)s share %(node)s, although they should run apart (%(name)s). Move %(role)s to %(other)s."
    ),
    "roles-still-meet": lazy("%(roles)s share %(node)s, although they should run apart (%(name)s)."),
    "node-is-overfilled": lazy("Its virtual machines have %(needed_mb)s, and the node has only %(memory_mb)s."),
    "verdict-offline-roles-stay": lazy("%(roles)s cannot leave the node, but nothing stops, because they are offline."),
    "verdict-roles-preempted": lazy("%(roles)s would restart on another node, to make room for other roles."),
    "verdict-roles-not-started": lazy("%(roles)s would stay offline, because the priority is No Auto Start."),
    "verdict-volume-without-path": lazy("No remaining node has a path to %(disk)s. %(roles)s would stop."),
    "verdict-volume-lost": lazy("%(roles)s would stop without %(disk)s."),
    "verdict-unused-volume-lost": lazy("%(disk)s would go offline. No running role uses it."),
    "verdict-volume-users-unknown": lazy("%(disk)s would go offline. The disks of some machines have not been read."),
    "verdict-pool-loses-quorum": lazy(
        "The storage pool would have only %(left)s of its %(all)s nodes. All its volumes would go offline."
    ),
    "verdict-other-machines-stop": lazy("These machines outside the cluster would stop on %(node)s: %(machines)s."),
    "verdict-other-machines-unknown": lazy("It is unknown whether %(node)s runs machines outside the cluster."),
}
HYPERVISORS = {
    "hypervisor-down": lazy("%(node)s cannot take virtual machines, because libvirt does not respond there."),
    "hypervisor-unconfirmed": lazy("It is unknown whether libvirt works on %(node)s."),
    "hypervisor-may-be-tried": lazy(
        "Pacemaker may try to start a machine on %(node)s, where libvirt does not respond. With VirtualDomain or an "
        "older agent of the console, the node is then fenced. Start libvirt, or pause the node."
    ),
    "hypervisor-would-be-chosen": lazy(
        "Pacemaker would send %(role)s to %(node)s, where libvirt does not respond. Start libvirt there first."
    ),
    "hypervisor-holds-machines": lazy(
        "Virtual machines cannot stop or leave %(node)s, because libvirt does not respond there. An attempt can get "
        "the node fenced. Start libvirt first."
    ),
}
MIRRORS = {
    "mirror-current": lazy("The copy of %(name)s on %(node)s is up to date."),
    "mirror-behind": lazy("The copy of %(name)s on %(node)s is catching up, or is outdated."),
    "mirror-disconnected": lazy("The copy of %(name)s on %(node)s has lost contact with a peer, and may be outdated."),
    "mirror-unreported": lazy("The promotion score does not show whether %(name)s is up to date on %(node)s."),
    "mirror-diskless": lazy("%(node)s uses %(name)s without a copy of its own."),
    "mirror-only-copy": lazy("%(node)s has the last up-to-date copy of %(name)s."),
    "mirror-needs-node": lazy("%(node)s must stay in service until all copies of %(name)s are up to date. %(why)s"),
}

SENTENCES = Sentences(
    NEEDS | OUTAGES | HYPERVISORS | MIRRORS,
    {("node-is-overfilled", name): memory for name in ("needed_mb", "memory_mb")},
    REMEDIES,
)
