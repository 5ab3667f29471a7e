"""What is wrong with the object of an incident, and why its roles do not run."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.catalogue.refusals import operation
from clusters.presenters.words.sentences import Sentences
from clusters.presenters.words.states import ROLE, mark

SENTENCES = Sentences(
    {
        "incident-no-quorum": lazy("The cluster has lost its quorum: %(present)s of %(votes)s votes are left."),
        "incident-pacemaker-stopped": lazy("Pacemaker is stopped on all nodes. Only Corosync is running."),
        "incident-start-failed": lazy("The start of the cluster has failed. %(why)s"),
        "incident-frozen": lazy(
            "The cluster has lost its quorum: %(present)s of %(votes)s votes are left. Running roles continue, but no "
            "others start."
        ),
        "nodes-without-address": ngettext_lazy(
            "The console has no address for %(names)s, so it cannot read its memory and virtual machines. Add the "
            "address on the Connection page.",
            "The console has no addresses for %(names)s, so it cannot read their memory and virtual machines. Add the "
            "addresses on the Connection page.",
            "count",
        ),
        "former-nodes-have-address": ngettext_lazy(
            "%(names)s has left the cluster. Remove its address on the Connection page.",
            "%(names)s have left the cluster. Remove their addresses on the Connection page.",
            "count",
        ),
        "incident-repair-lasts": lazy("Its repair has not finished after a day, so it still lacks copies."),
        "incident-shut-down-outside": lazy("All nodes have left the cluster in order. Nobody requested that here."),
        "incident-cluster-stopping": lazy("The cluster is still shutting down."),
        "incident-cluster-starting": lazy("The cluster is still starting."),
        **dict.fromkeys(
            ("incident-not-back", "incident-failed-with-cluster"),
            ngettext_lazy(
                "%(names)s ran before the shutdown, and does not run now.",
                "%(names)s ran before the shutdown, and do not run now.",
                "count",
            ),
        ),
        "service-stopped": lazy("The Cluster service is stopped."),
        "incident-no-margin": lazy("The next node failure stops the cluster."),
        "incident-small-margin": ngettext_lazy(
            "The quorum survives only %(count)s more failure.",
            "The quorum survives only %(count)s more failures.",
            "count",
        ),
        "incident-rehearsal-worse": ngettext_lazy(
            "%(count)s rehearsal has a worse result than before.",
            "%(count)s rehearsals have worse results than before.",
            "count",
        ),
        "incident-witness": lazy("The witness does not respond."),
        "incident-witness-without-vote": lazy("The cluster needs the vote of the witness, but does not count it."),
        "incident-node-down": lazy("The node is down."),
        "incident-node-unobserved": lazy(
            "The cluster fenced the node while the console was not observing the cluster. The end is the time at which "
            "the console found the node running again."
        ),
        "incident-unobserved-failure": lazy("The console was not observing the cluster."),
        "incident-node-isolated": lazy("The node has lost contact with the other nodes."),
        "incident-node-quarantined": lazy("The node left the cluster too often and may not return for a while."),
        "node-cause-still-down": lazy("The node's log is read when it is back."),
        "node-cause-being-read": lazy("The console is reading the node's log."),
        "node-cause-read-again": lazy("The node's log could not be read yet. %(why)s"),
        "node-cause-unreadable": lazy("The node's log could not be read. %(why)s"),
        "node-cause-evicted": lazy("The node was evicted before its log could be read."),
        "node-cause-unobserved": lazy("The console was not observing the cluster when the node failed."),
        "node-cause-outlived": lazy("The node was still running after it left, and has logged no reason."),
        "node-cause-lost-quorum": lazy(
            "The node lost the quorum (event 1177). Its log does not show whether it lacked other nodes or the witness."
        ),
        "node-cause-lost-quorum-with-peer": lazy(
            "The node lost another node, and the quorum (event 1177). Its log does not show which one was cut off."
        ),
        "node-cause-not-logged": lazy("The node's log shows no reason."),
        "node-log-not-in-endpoint": lazy("The JEA endpoint does not show shutdown events."),
        "node-log-no-journal": lazy("The console finds no journal of the node's earlier boots."),
        "incident-drain-failed": lazy("The drain has failed: some roles are still on the node."),
        "incident-drain-stuck": lazy("The drain makes no progress: no role has left the node for a while."),
        "incident-volume-failed": lazy("No node can reach the volume."),
        "incident-volume-redirected": lazy("No direct path to this volume: %(nodes)s."),
        "incident-redirected-file-filter": lazy(
            "Windows redirects all access because of an incompatible file system filter driver."
        ),
        "incident-redirected-volume-filter": lazy(
            "Windows redirects all access because of an incompatible volume filter driver."
        ),
        "incident-redirected-bitlocker": lazy("Windows redirects all access while BitLocker initializes the volume."),
        "incident-redirected-no-reason": lazy("Windows redirects the access, and gives no reason."),
        "incident-replica-too-old": lazy("The replica is too old. A failover would lose all newer changes."),
        "incident-replication": lazy("Hyper-V reported critical replication health. The replica may be out of date."),
        "incident-volume-full": lazy("The volume is %(percent)s %% full."),
        "incident-network-down": lazy("No node is connected to the network. The nodes use the other networks."),
        "incident-network-only": lazy("No node is connected to the network, and no other network connects the nodes."),
        "incident-network-nodes": lazy("These nodes are connected only through other networks: %(nodes)s."),
        "incident-network-partitioned": lazy("Some nodes reach each other only through other networks."),
        "incident-role-not-running": lazy("The role is not running although it should."),
        "incident-migration-failed": lazy(
            "The role runs on %(node)s. Clean up its failures, so that it can move again."
        ),
        "incident-application-failed": lazy("An application in the virtual machine has failed."),
        "incident-running-twice": lazy("The virtual machine is running on several nodes. This can destroy its data."),
        "incident-running-outside": lazy("The virtual machine is running on a node where the cluster does not run it."),
        "incident-drift": ngettext_lazy(
            "%(count)s setting was changed outside the cluster.",
            "%(count)s settings were changed outside the cluster.",
            "count",
        ),
        "incident-drift-loses-data": lazy(
            "A disk was changed outside the cluster. The data on it would be lost at the next boot."
        ),
        "incident-needs-operator": lazy("Its priority is No Auto Start. Start the role manually if it is needed."),
        "incident-patching-drained": lazy("%(node)s is drained. Install its updates, then confirm that it is patched."),
        "incident-down-after-failure": lazy("The node is down, and an operation has failed: %(action)s. %(why)s"),
        "incident-node-not-restarted": lazy("The node has not returned from its restart within 30 minutes."),
        "incident-node-not-joined": lazy("The node has not joined the cluster since the cluster was started."),
        "incident-node-left-off": lazy("The node was taken out of service, and has not returned."),
        "incident-cluster-left-off": lazy("The cluster was shut down, and has not been started again."),
        "incident-left-paused": lazy("The node has been paused for more than %(days)s days, and takes no roles."),
        "incident-node-joining": lazy("The node has begun to join the cluster, and has not finished."),
        "incident-forced-quorum": lazy(
            "Only this part of the cluster is running. Nodes that start elsewhere must not form a second cluster."
        ),
        "incident-quorum-in-doubt": lazy(
            "The Cluster service is stopped on the nodes that respond. The others may still run roles."
        ),
        "incident-not-read": lazy("The console has not read the cluster yet."),
        "incident-quorum-unknown": lazy("The cluster does not say whether it has quorum."),
        "incident-state-unknown": lazy("The cluster does not say whether these are running: %(names)s."),
        "incident-parts-unknown": lazy("The cluster does not report the state of these objects: %(names)s."),
        "incident-margin-unknown": lazy("The console cannot tell whether the cluster can lose a node. %(why)s"),
        "incident-no-failover": lazy("If %(node)s fails: %(why)s"),
        "incident-core-failed": lazy(
            "Roles keep running, but Kerberos, DNS registration and live migrations may fail without it."
        ),
        "incident-core-other-failed": lazy("The cluster itself uses this resource."),
        "incident-core-offline": lazy("The core resource was taken offline, and has not been brought online again."),
        "incident-volume-offline": lazy("The volume is offline, so its virtual machines cannot run."),
        "incident-volume-maintenance": lazy("The disk is in maintenance mode, so the cluster does not monitor it."),
        "incident-redirected-by-user": lazy("Redirected access was turned on, and has not been turned off again."),
        "incident-volume-unreachable": lazy("Roles that need these volumes cannot run on the node: %(volumes)s."),
        "incident-role-partial": lazy("Some resources of the role are offline."),
        "incident-role-locked": lazy("The role is locked, so it cannot be moved."),
        "incident-role-stuck": lazy("The role has made no progress for 15 minutes: %(status)s."),
        "incident-heartbeat-lost": lazy("The virtual machine runs, but has sent no heartbeat for 10 minutes."),
        "incident-role-restarts": lazy("The role has failed %(count)s times in the last 24 hours."),
        "incident-replication-warns": lazy("Hyper-V warns about the health of the replication."),
        "incident-network-impaired": lazy("Not all nodes reach each other on this network."),
        "incident-storage-network-down": lazy("No node is connected to the network. Storage may depend on it."),
        "incident-storage-network-nodes": lazy(
            "These nodes are not connected to the network: %(nodes)s. Their storage may depend on it."
        ),
        "incident-operation-failed": ngettext_lazy(
            "%(count)s operation failed, or its result is unknown: %(action)s.",
            "%(count)s operations failed, or their results are unknown: %(action)s.",
            "count",
        ),
        "incident-operation-failed-because": lazy("%(why)s"),
        "incident-result-unknown": lazy("%(why)s"),
    },
    {
        ("incident-operation-failed", "action"): operation,
        ("incident-down-after-failure", "action"): operation,
        ("incident-role-stuck", "status"): lambda status: mark(ROLE, status).word,
    },
)
