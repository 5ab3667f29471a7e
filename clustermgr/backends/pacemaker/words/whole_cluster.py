"""The shutdown and the start of a whole Pacemaker cluster."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

STOPPED = {
    "all-nodes-shutting-down": lazy("Pacemaker is shutting down on all nodes."),
    "corosync-without-pacemaker": lazy("Corosync is running without Pacemaker on %(nodes)s."),
    "pacemaker-stopped-everywhere": lazy("Pacemaker is stopped on all nodes. Start the cluster first."),
    "runs-without-pacemaker": lazy(
        "%(role)s still runs on %(node)s, although Pacemaker is stopped. Shut its guest down before you switch the "
        "server off."
    ),
}
SHUTDOWN = {
    "shutdown-leaves-roles": lazy(
        "Pacemaker would not stop these roles, because they are unmanaged, in maintenance mode or blocked: %(roles)s. "
        "They would lose their storage. First manage them, end the maintenance mode, or clean up their failures."
    ),
    "shutdown-waits-for-fencing": lazy(
        "%(node)s is lost and not fenced yet, so its roles may still run. Shut the cluster down after the fencing."
    ),
    "service-right-missing": lazy(
        "The console's account may not start and stop the Cluster service on %(nodes)s. It needs the polkit right "
        "%(right)s, which the node script offers. Or run this on a node as root: %(command)s"
    ),
    "saves-may-time-out": lazy(
        "Machines that may not be saved in time, if the storage writes only %(speed)s MB/s: %(count)s (%(machines)s). "
        "They are then shut down, and turned off at the timeout of their stop. Shut them down first, or raise that "
        "timeout."
    ),
    "saves-may-fence": lazy(
        "Machines that may not be saved in time, if the storage writes only %(speed)s MB/s: %(count)s (%(machines)s). "
        "Their stop then fails, and Pacemaker fences their node. Shut them down first, or raise the timeout of their "
        "stop."
    ),
    "stops-are-limited": lazy(
        "So that each machine has enough time to be saved, Pacemaker stops only %(limit)s at a time."
    ),
    "shutdown-not-begun": lazy("Pacemaker has not begun to shut down."),
    "shutdown-held": lazy("Pacemaker cannot stop these roles, and waits for them: %(roles)s."),
    "pacemaker-still-runs": lazy("Pacemaker is not shutting down on %(nodes)s yet."),
    "pacemaker-may-still-run": lazy("Pacemaker is not known to have ended on %(nodes)s."),
    "corosync-still-runs": lazy("Pacemaker has ended on all nodes. Corosync still runs on %(nodes)s."),
    "shutdown-unfinished": lazy(
        "The shutdown is not complete. %(why)s Fix the cause, then run this on a node as root: %(command)s"
    ),
    "started-after-shutdown": lazy("The cluster was shut down, and has been started again since."),
}
START = {
    "node-not-configured": lazy(
        "%(node)s has no corosync.conf that names it, so the console does not start it. Copy that file from another "
        "node, or remove %(node)s from the cluster."
    ),
    "start-all-nodes-together": lazy(
        "The cluster has no quorum. As soon as it has, Pacemaker fences the nodes that are missing. Choose Start "
        "cluster, which starts all nodes together."
    ),
    "started-without-nodes": lazy("The cluster has quorum. These nodes have not joined: %(nodes)s."),
    "pacemaker-not-started": lazy("Pacemaker has not started on %(nodes)s. Look at its log there."),
}
SENTENCES = Sentences(STOPPED | SHUTDOWN | START)
