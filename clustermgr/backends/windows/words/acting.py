"""What became of a call that changes a Windows cluster, where Windows itself says nothing."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "windows-made-read-only": lazy(
        "The cluster was made read-only before the operation had ended. Check the object."
    ),
    "windows-call-lost": lazy(
        "The cluster did not answer, and has not carried out the request. The console did not send it twice. Try again."
    ),
    "windows-call-queued": lazy("Waiting for other operations on this node to end."),
    "windows-call-without-effect": lazy(
        "The cluster accepted the request, but did not reach the goal. Check the events of the object."
    ),
    "windows-interrupted-too-long": lazy(
        "The console was interrupted for so long that it does not continue the operation. Check the object."
    ),
    "windows-never-sent": lazy("The console restarted before it sent the request. Nothing has changed. Try again."),
    "windows-node-not-running": lazy("%(node)s is not a running member of the cluster."),
    "windows-procedure-failed": lazy(
        "The console failed during this operation. Its log contains the error. Check the object before you try again."
    ),
    "windows-no-effect-yet": lazy(
        "The cluster accepted the request, but shows no result yet. It may still carry it out. Check the object and "
        "its events before you try again."
    ),
    "windows-restoring-setting": lazy(
        "The console is restoring a setting that an earlier operation changed on this object. Try again in a moment."
    ),
    "windows-guest-may-have-crashed": lazy(
        "%(why)s Virtual machines on that node may have stopped without a shutdown before the operation ended. Check "
        "their events."
    ),
    "windows-node-history-unread": lazy(
        "The console was interrupted, and cannot read whether %(node)s failed meanwhile."
    ),
    "windows-result-unread": lazy(
        "The request was sent, but its result cannot be read. Check the object before you try again. %(why)s"
    ),
    "windows-role-without-owner": lazy("No node owns this role now. Try again when it has an owner node."),
    "windows-text-unusable": lazy("A name or value contains a character that Windows cannot receive. Remove it."),
})  # fmt: skip
