"""Why a replica would not start."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.catalogue.refusals import exact_size
from clusters.presenters.words.catalogue.remedies import ASK_LATER, CHECK_CONNECTION
from clusters.presenters.words.sentences import Sentences

TEXTS = {
    "replica-not-seen": lazy("The replica was not found in the clusters that you can see in this console."),
    "replica-cluster-outdated": lazy("The console has no current data of the replica's cluster."),
    "replica-disks-in-doubt": lazy("A resynchronization or an update of the replica's disks has not finished."),
    "replica-test-must-stop": lazy("Stop the test failover first."),
    "replica-not-connected": lazy("A network connection is missing. Connect the replica to a virtual switch."),
    "replica-lacks-disk": lazy(
        "The replica lacks the disk %(name)s. Replicate it, or accept that by giving the machine the tag %(tag)s."
    ),
    "replica-lacks-accepted-disk": lazy("The replica lacks the disk %(name)s, which was accepted."),
    "primary-disks-unread": lazy("The disks of the primary have not been read, so the replica may lack one."),
    "replica-not-compared": lazy("The console does not know the primary, so check that the replica has all its disks."),
    "replica-has-other-processors": lazy("Processors of the replica: %(value)s. Of the primary: %(usual)s."),
    "replica-has-other-memory": lazy("The replica starts with %(memory_mb)s, and the primary with %(needed_mb)s."),
    "replica-volume-full": lazy("%(disk)s is almost full, and a failover needs space for a checkpoint."),
    "replica-must-move": lazy("The owner node cannot run the replica. Move the replica before you start it."),
    "replica-runs-already": lazy("The replica is running already."),
    "replica-provider-lost": lazy("In the start order, the machine waits for %(roles)s, which would not start."),
    "replica-provider-in-doubt": lazy(
        "In the start order, the machine waits for %(roles)s, which may not run in the cluster of the replica."
    ),
    "replica-role-in-doubt": lazy("The role of the replica has failed, or its state is unknown."),
    "replica-test-failed": lazy("The last test failover did not work."),
    "replica-role-not-at-rest": lazy("The role of the replica is pending, or only partly running."),
    "replica-has-taken-over": lazy(
        "This machine has failed over to its replica, and could run twice. "
        "Reverse the replication or cancel the failover in Failover Cluster Manager."
    ),
    "machines-without-replica": lazy("No replica is known of %(roles)s."),
    "further-replicas-unknown": lazy("These machines have not been read, and may be replicas too: %(roles)s."),
    "replicas-with-cause": lazy("%(roles)s: %(why)s"),
}
REMEDIES = {
    "replica-not-seen": lazy("Add its cluster to the console, or ask for the right to see it."),
    "replica-cluster-outdated primary-disks-unread replication-not-read further-replicas-unknown": CHECK_CONNECTION,
    "replica-disks-in-doubt replica-role-not-at-rest": ASK_LATER,
    "replica-volume-full": lazy("Free some space on the volume."),
    "replica-provider-in-doubt": lazy("Replicate those machines, too."),
    "replica-role-in-doubt": lazy("Look for the cause in the events of that role."),
    "replica-test-failed": lazy("Fix the cause, then test the replica again."),
}
SENTENCES = Sentences(
    TEXTS, {("replica-has-other-memory", name): exact_size for name in ("memory_mb", "needed_mb")}, REMEDIES
)
