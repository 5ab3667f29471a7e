"""Effects of actions, for dialogs and forecasts: what will happen, what stays, and what may be lost."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.sentences import Sentences

NODES = {
    "drain-moves-roles": ngettext_lazy(
        "%(count)s role moves to another node.", "%(count)s roles move to other nodes, high priority first.", "count"
    ),
    "drain-low-priority-saved": lazy(
        "Virtual machines with low priority leave by quick migration, so their clients lose the connection."
    ),
    "drain-leaves-the-rest": lazy(
        "The node accepts no new roles after the drain starts. Roles that cannot leave keep running on it."
    ),
    "drain-on-shutdown": lazy("The node is drained before it shuts down."),
    "roles-stay": ngettext_lazy(
        "%(count)s role stays on the node, without interruption.",
        "%(count)s roles stay on the node, without interruption.",
        "count",
    ),
    "dependent-roles-move": lazy("Roles that depend on it move along or restart, and may be interrupted: %(roles)s."),
    "node-accepts-no-roles": lazy(
        "The node accepts no new roles until you resume it. It stays paused after a restart."
    ),
    "roles-fail-over": ngettext_lazy(
        "%(count)s role fails over to another node and is briefly unavailable.",
        "%(count)s roles fail over to other nodes and are briefly unavailable.",
        "count",
    ),
    "node-inactive-until-started": lazy(
        "The node does not participate in the cluster until you start its Cluster service again."
    ),
    "node-shuts-down": lazy("The operating system of the node shuts down."),
    "node-restarts-and-joins": lazy(
        "The operating system of the node restarts. The node then joins the cluster again."
    ),
    "node-joins": lazy("The node joins the cluster and can run roles again."),
    "node-forms-no-cluster": lazy(
        "The node joins a running cluster. If no cluster is running, the node waits and does not form one."
    ),
    "drain-is-cancelled": lazy("The drain is cancelled. Roles that have not left yet stay on the node."),
    "drained-roles-return": lazy("The roles that the drain moved away return to this node now."),
    "nothing-returns": lazy("No roles return automatically."),
    "force-quorum-authoritative": lazy("The node's copy of the cluster configuration replaces all others."),
    "force-quorum-two-halves": lazy(
        "If another part of the cluster is still running, roles may run twice and destroy data. Make sure that all "
        "other nodes are off."
    ),
    "power-is-cut": lazy("The fencing device cuts the power of the node. Data that is not yet on the storage is lost."),
    "roles-run-twice-unless-off": lazy(
        "Check at the machine itself that its power is off. If it still runs, its virtual machines will run twice and "
        "destroy the data on their disks."
    ),
    "roles-start-elsewhere": lazy("The cluster treats the node as fenced and starts its roles on other nodes."),
    "node-not-monitored": lazy(
        "Roles on this node keep running, but the cluster does not start, stop or monitor them."
    ),
    "node-roles-managed-again": lazy("The cluster manages and monitors the roles on this node again."),
    "cluster-not-monitored": lazy(
        "All roles keep running, but the cluster does not start, stop or monitor anything on any node."
    ),
    "all-roles-managed-again": lazy("The cluster manages and monitors all roles again."),
    "role-not-managed": lazy(
        "The role keeps running, but the cluster does not start, stop or move it, even if its node fails."
    ),
    "role-managed-again": lazy("The cluster manages the role again."),
    "failures-are-cleared": lazy("The cluster clears the recorded failures and tries again what they had blocked."),
    "evict-degrades-pool": lazy(
        "The storage pool loses the disks of this node, and its volumes stay degraded until the node is added again. "
        "To remove the node permanently, run Remove-ClusterNode with -CleanUpDisks instead."
    ),
    "evicted-must-be-added-again": lazy("To use this node again, you must add it to the cluster again."),
    "quarantine-has-a-cause": lazy(
        "The node left the cluster too often within an hour. Make sure that the cause is fixed."
    ),
    "vote-changes-quorum": lazy("This changes the number of votes, and therefore how many nodes can fail."),
}

ROLES = {
    "role-starts": lazy("The role comes online on the best available node."),
    "providers-start-too": ngettext_lazy(
        "Because of the start order, %(count)s stopped role starts too: %(roles)s.",
        "Because of the start order, %(count)s stopped roles start too: %(roles)s.",
        "count",
    ),
    "dependents-keep-running": ngettext_lazy(
        "%(count)s role keeps running, although the start order says that it needs a role that stops: %(roles)s.",
        "%(count)s roles keep running, although the start order says that they need a role that stops: %(roles)s.",
        "count",
    ),
    "role-stops": lazy("The role goes offline and stays offline until a user starts it."),
    "clients-disconnected": lazy("Clients lose their connection."),
    "role-offline-while-moving": lazy("The role is offline during the move."),
    "dependents-go-offline": lazy("Resources that depend on it also go offline: %(names)s."),
    "resource-goes-offline": lazy("The resource goes offline. No other resources depend on it."),
    "dependencies-start-first": lazy("The resources that it depends on come online first."),
    "failed-stop-fences": ngettext_lazy(
        "If a stop fails or takes too long, %(node)s is fenced, with the %(count)s role that runs there.",
        "If a stop fails or takes too long, %(node)s is fenced, with all %(count)s roles that run there.",
        "count",
    ),
    "failed-migrations-reboot": ngettext_lazy(
        "If its live migration fails, %(count)s role restarts.",
        "If their live migration fails, %(count)s roles restart.",
        "count",
    ),
    "failure-counts-as-real": lazy(
        "The cluster treats this like a real failure: it restarts the resource or fails over the role."
    ),
    "priority-orders-starts": lazy("Roles with a higher priority start first, and leave a drained node first."),
    "preferred-is-not-possible": lazy(
        "The cluster tries the preferred owners in this order, then any other node. To exclude a node, change the "
        "possible owners."
    ),
    "possible-owners-restrict": lazy(
        "The role never runs on a node that is not selected, even if all selected nodes fail."
    ),
    "failback-needs-preferred-owner": lazy("Failback needs at least one preferred owner."),
    "affinity-rule-immediate": lazy("The cluster may move roles immediately."),
    "sites-decide-at-next-move": lazy("The site counts the next time that roles start or move."),
    "start-sets-wait": lazy("The order applies when roles start. Running roles are not affected."),
    "roles-start-by-priority-only": lazy("The roles of the set then start by their priority only."),
    "roles-stay-without-rule": lazy("The roles stay on their nodes."),
    "anti-affinity-at-next-start": lazy("The change takes effect the next time the roles start or move."),
    "anti-affinity-preferred": lazy(
        "The cluster tries to run roles with the same name on different nodes. If no other node is available, they "
        "share one."
    ),
    "anti-affinity-enforced": lazy(
        "Roles with the same name never run on the same node. If no other node is available, one of them stays offline."
    ),
    "limits-on-one-node": lazy("Pacemaker counts the failures of a role separately for each node."),
    "limits-use-defaults": lazy(
        "Leave a field empty to use the cluster's default. Without a default, the role never moves because of "
        "failures, and failures are never cleared. With 0 failures, the role never leaves its node, not even after "
        "a failed start."
    ),
    "roles-separated-immediately": lazy(
        "Roles with the same name that share a node are separated immediately, by live migration if possible."
    ),
}

CLUSTER = {
    "quorum-changes-while-running": lazy("The quorum configuration changes while the cluster runs. Roles stay online."),
    "unused-networks-without-traffic": lazy(
        "A network that the cluster does not use carries no heartbeats and no traffic of shared volumes."
    ),
    "balancer-migrates-live": lazy(
        "Automatic balancing live migrates virtual machines away from overloaded nodes. They keep running."
    ),
    "property-holds-for-all-nodes": lazy("The change applies to all nodes immediately."),
    "roles-start-by-priority": lazy("Roles start in order of priority, highest first."),
    "all-roles-stop": ngettext_lazy("%(count)s role stops.", "All %(count)s roles stop.", "count"),
    "only-core-resources-move": lazy(
        "Cluster name, IP address and disk witness move to the other node. Roles stay where they are."
    ),
    "access-name-stays": lazy(
        "Links, history and alerts of the role stay. The name with which clients find it does not change."
    ),
    "cluster-keeps-its-address": lazy("The console shows the new name everywhere. URLs of pages stay the same."),
    "all-nodes-stop": lazy("The Cluster service stops on all nodes."),
    "pacemaker-stops-everywhere": lazy("Pacemaker and Corosync stop on all nodes."),
    "start-fences": ngettext_lazy(
        "%(servers)s does not respond. As soon as the other nodes have quorum, Pacemaker fences it, which cuts its "
        "power. Roles start only after that has succeeded. To avoid this, switch it on, and wait until it responds.",
        "%(servers)s do not respond. As soon as the other nodes have quorum, Pacemaker fences them, which cuts their "
        "power. Roles start only after that has succeeded. To avoid this, switch them on, and wait until they respond.",
        "count",
    ),
}

STORAGE = {
    "becomes-shared-volume": lazy("All nodes can use the disk at the same time."),
    "shared-path-disappears": lazy(
        "The path of the volume under ClusterStorage disappears. Virtual machines on the volume stop and cannot start."
    ),
    "coordinator-moves": lazy(
        "Another node becomes the coordinator of the volume. Virtual machines on it keep running."
    ),
    "disk-changes-owner": lazy("The disk moves to the other node, which causes a short pause."),
    "maintenance-dependents-offline": lazy("Roles that use the disk go offline."),
    "maintenance-dependents-stay": lazy("Roles that use the disk stay online, but the disk is not monitored."),
    "disk-comes-online": lazy("Roles that went offline with the disk start again."),
    "disk-has-further-files": lazy(
        "Stop %(roles)s first. The console does not take a volume offline while a virtual machine uses a data disk "
        "there."
    ),
    "disk-roles-stop": ngettext_lazy(
        "%(count)s role goes offline first, with its offline action (%(roles)s).",
        "%(count)s roles go offline first, with their offline actions (%(roles)s).",
        "count",
    ),
    "disk-stays-offline": lazy("The disk stays offline until you bring it online, also after a restart of the nodes."),
    "disk-is-replaced": lazy(
        "Another disk takes the place of the failed one, with the same name and the same use. The failed disk leaves "
        "the cluster and is not deleted."
    ),
    "replacement-is-empty": lazy(
        "The new disk is empty and stays offline. Restore its data from a backup, then bring the disk or its role "
        "online."
    ),
    "witness-is-written-again": lazy("The cluster writes the data of the witness to the new disk."),
    "disk-follows-new-role": lazy(
        "The disk goes online and offline together with its role, and moves with it. Its data stays."
    ),
    "disk-keeps-its-data": lazy("The disk keeps its data. You can add it again with Add disk."),
    "io-through-coordinator": lazy("All data goes through the coordinator node. This is slower, but nothing stops."),
}

FORECASTS = {
    "forecast-roles-removed": ngettext_lazy(
        "%(count)s role is removed from the cluster.", "%(count)s roles are removed from the cluster.", "count"
    ),
    "forecast-nothing": lazy("No roles are affected."),
    "forecast-quorum-lost": lazy("The cluster would lose quorum and stop."),
    "forecast-nodes-leave": lazy("Out of service: %(nodes)s."),
    "forecast-many-nodes-leave": lazy("%(count)s nodes would be out of service."),
    "forecast-roles-stop": ngettext_lazy("%(count)s role would stop.", "%(count)s roles would stop.", "count"),
    "forecast-roles-unmonitored": ngettext_lazy(
        "%(count)s role could not be monitored, so its state would be unknown.",
        "%(count)s roles could not be monitored, so their state would be unknown.",
        "count",
    ),
    "forecast-roles-stay": ngettext_lazy(
        "%(count)s role could not leave the node.", "%(count)s roles could not leave the node.", "count"
    ),
    "forecast-roles-wait": ngettext_lazy(
        "%(count)s role would still be moving.", "%(count)s roles would still be moving.", "count"
    ),
    "forecast-roles-interrupted": ngettext_lazy(
        "%(count)s role would be interrupted, and its clients would lose their connection.",
        "%(count)s roles would be interrupted, and their clients would lose their connection.",
        "count",
    ),
    "forecast-roles-move": ngettext_lazy("%(count)s role would move.", "%(count)s roles would move.", "count"),
    "forecast-roles-start": ngettext_lazy("%(count)s role would start.", "%(count)s roles would start.", "count"),
    "forecast-survives": ngettext_lazy(
        "The quorum would then survive %(count)s more failure.",
        "The quorum would then survive %(count)s more failures.",
        "count",
    ),
    "forecast-next-failure": ngettext_lazy(
        "If one more node then fails, %(count)s role would not start (if %(node)s fails).",
        "If one more node then fails, up to %(count)s roles would not start (if %(node)s fails).",
        "count",
    ),
    "group-has-machines": ngettext_lazy(
        "%(name)s contains the virtual machine %(machines)s.",
        "%(name)s contains the virtual machines %(machines)s, which start, stop and move together.",
        "count",
    ),
    "forecast-in-progress": ngettext_lazy(
        "Already in progress, not an effect of this action: %(count)s role.",
        "Already in progress, not an effect of this action: %(count)s roles.",
        "count",
    ),
    "forecast-next-failure-fits": lazy("If one more node then fails, all its roles start on other nodes."),
    "forecast-next-failure-pending": lazy("The effect of one more node failure is still being calculated."),
    "forecast-next-failure-unknown": lazy("The effect of one more node failure could not be calculated."),
    "forecast-takes": lazy("This would take about %(seconds)s."),
    "forecast-takes-longer": lazy("This would take longer than %(seconds)s."),
    "too-many-inquiries": lazy("You already have %(count)s forecasts in progress. Wait until one of them is complete."),
    "no-controlling-process": lazy(
        "There is no forecast, because no console process controls this cluster at the moment."
    ),
}

SENTENCES = Sentences({**NODES, **ROLES, **CLUSTER, **STORAGE, **FORECASTS})
