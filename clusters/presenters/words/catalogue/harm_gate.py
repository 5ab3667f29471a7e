"""Why the console holds back a step that could stop a virtual machine."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

CLOSED = {
    "machines-still-run": lazy(
        "The console does not continue, because virtual machines still run on %(node)s: %(machines)s. Move them or "
        "shut them down first."
    ),
    "no-proof-of-empty-node": lazy(
        "The console does not continue, because the hypervisor of %(node)s has not confirmed that no virtual machine "
        "runs there. Check the hypervisor and the connection to this node."
    ),
    "would-stop-machines": lazy(
        "This would stop %(machines)s: no node could run them afterwards. First change their possible owners or rules, "
        "resume a node, or shut them down."
    ),
    "would-restart-machines": lazy(
        "This would restart %(machines)s: the cluster would move them without a live migration. First move them "
        "yourself, or shut them down."
    ),
    "not-in-forecast": lazy(
        "The cluster would also interrupt %(machines)s. Choose the action again to see the new forecast."
    ),
    "may-stop-machines": lazy(
        "This could stop %(machines)s, and Pacemaker's scheduler has not said in time whether it would. Try again, or "
        "first move them or shut them down."
    ),
    "resumed-without-roles": lazy("%(node)s is resumed, but not all roles returned. %(why)s"),
    "failback-refused": lazy("The failback of %(role)s was refused. %(why)s"),
    "failback-not-checked": lazy(
        "Pacemaker's scheduler has not said in time whether that would stop a virtual machine. Move the role manually."
    ),
    "drain-ended-node-paused": lazy("The drain has ended, but resuming %(node)s was refused. %(why)s"),
    "would-remove-storage": lazy(
        "This would take storage away from running virtual machines: %(machines)s. First move them or shut them down."
    ),
    "would-fence-machines": lazy(
        "Pacemaker would fence %(nodes)s, because unmanaged resources were left there. That would turn off these "
        "virtual machines: %(machines)s. First start the Cluster service there."
    ),
    "would-fence-unclean-node": lazy(
        "Pacemaker would fence %(node)s, which is not a working member of the cluster. That would turn off these "
        "virtual machines: %(machines)s. First start the Cluster service there, or choose Fence."
    ),
    "would-fence-unread-node": lazy(
        "Pacemaker would fence %(nodes)s, because unmanaged resources were left there. The hypervisor has not "
        "confirmed that no virtual machine runs there. First start the Cluster service there, or choose Fence."
    ),
    "no-proof-of-unused-storage": lazy(
        "This would take storage away from %(nodes)s. The hypervisor there has not confirmed that no virtual machine "
        "uses it. Check the hypervisor and the connection."
    ),
}
SENTENCES = Sentences(CLOSED)
