"""Progress and results of operations: what happened, why, and what to do next."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.catalogue.evidence import cause
from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "move-going-offline": lazy("Step 1 of 2: going offline."),
    "move-saving": lazy("Step 1 of 2: saving."),
    "move-shutting-down": lazy("Step 1 of 2: shutting down."),
    "move-turning-off": lazy("Step 1 of 2: turning off."),
    "move-coming-online": lazy("Step 2 of 2: coming online."),
    "move-restoring": lazy("Step 2 of 2: restoring."),
    "move-starting": lazy("Step 2 of 2: starting."),
    "draining": lazy("Draining: %(done)s of %(total)s roles moved."),
    "drain-failed": lazy(
        "The drain stopped because %(roles)s could not leave this node. Move or stop what remains, then drain "
        "again."
    ),
    "drain-stopped": lazy("%(role)s could not leave. %(why)s"),
    "drain-stopped-by-several": lazy("These roles could not leave: %(roles)s. %(role)s: %(why)s"),
    "roles-return": lazy("%(done)s of %(total)s roles are back on this node."),
    "roles-not-returned": lazy("These roles did not return to this node: %(roles)s. Move them manually."),
    "node-shutting-down": lazy("%(node)s is shutting down."),
    "node-restarts": lazy("The node is restarting."),
    "node-not-returned": lazy("%(node)s did not return to the cluster within %(minutes)s min. Check the node."),
    "cancelled-by-user": lazy("Cancelled by a user."),
    "cancelled-by-resume": lazy("Cancelled because the node was resumed. The result is shown with that operation."),
    "restart-ends-with-stop": lazy("%(why)s If the virtual machine stops later, the console does not start it."),
    "restart-cancelled-while-off": lazy("The virtual machine has shut down, and stays off."),
    "restart-beside-open-operations": lazy(
        "Other operations may take the memory that the start needs. Try again when they have ended."
    ),
    "restart-only-stopped": lazy("The virtual machine has shut down, but its start has not succeeded. %(why)s"),
    "restart-not-repeated": lazy(
        "The console was interrupted, and the virtual machine may have restarted meanwhile. It is not shut down again, "
        "and not started later."
    ),
    "start-waits-for-role": lazy("Follows the start order: %(role)s starts first."),
    "stop-waits-for-role": lazy("Follows the start order in reverse: %(role)s stops first."),
    "drain-waits": lazy("Starts when %(node)s is drained."),
    "copy-waits": lazy("%(name)s is created after the earlier clones."),
    "accept-to-continue": lazy("To do it anyway, add accept: %(accept)s."),
    "waits-for-verdict": lazy("Waiting until it is known whether this is safe. %(why)s"),
    "waits-for-reading": lazy("Waits until the console has read the cluster completely."),
    "cancelled-before-start": lazy("Cancelled before it started."),
    "deadline-passed": lazy("The cluster did not report the result in time. Check the object before you try again."),
    "role-was-replaced": lazy("The role was deleted, or another role has its name now."),
    "outcome-unknown": lazy(
        "The result is unknown, and this action must not run twice. Check the object before you try again."
    ),
    "risk-has-risen": lazy(
        "The request was not sent, because it would now do more harm than when it was made. %(why)s Request it again "
        "if it is still needed."
    ),
    "window-has-run-out": lazy(
        "Too little of the maintenance window is left. The node may still need updates or a restart."
    ),
    "overdue-not-sent": lazy(
        "The request was not sent, because the console or its connection to the cluster was down for more than "
        "%(minutes)s minutes. Nothing has changed. Try again if the action is still needed."
    ),
    "overdue-not-sent-again": lazy(
        "The result is unknown. The request was not sent again, because the console or its connection to the cluster "
        "was down for more than %(minutes)s minutes. Check the object before you try again."
    ),
    "open-in-backup": lazy(
        "The result is unknown, because a backup of the console was restored in which this operation had not ended. "
        "Check the object before you try again."
    ),
    "interrupted-by-operation": lazy("Interrupted by: %(by)s."),
    "already-on-node": lazy("Already on %(node)s."),
    "target-not-up": lazy("The target %(node)s is not up. Choose another node."),
    "migration-failed": lazy(
        "The live migration failed at %(percent)s %%. The virtual machine continues to run on its original node."
    ),
    "not-read-yet": lazy(
        "The console has not read this cluster yet. Check whether a console process is running."
    ),
    "unknown-command": lazy(
        "This version of the console cannot read the stored request (%(action)s). Check the object before you try "
        "again."
    ),
    "no-answer-in-time": lazy("The cluster did not respond within %(seconds)s. It may be overloaded or disconnected."),
    "checkpoint-of-another-version": lazy(
        "The stored data of this simulated cluster has format %(version)s, but this console reads format %(ours)s. "
        "Return to the version that stored it, or reset the cluster: manage.py resetcluster SLUG --world."
    ),
    "checkpoint-damaged": lazy(
        "The stored data of this simulated cluster is damaged (%(reason)s). Restore a backup, or reset the "
        "cluster: manage.py resetcluster SLUG --world."
    ),
    "backend-failed": lazy("The console failed while it read this cluster. The console's log contains the error."),
}, {("interrupted-by-operation", "by"): cause})  # fmt: skip
