"""Sentences about what became of a guest during a job, and about what prevents a job."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "guest-killed": lazy(
        "%(role)s is off, but its guest was stopped before it had shut down: it was turned off, it crashed, or its "
        "node failed. Check its file systems at the next start."
    ),
    "guest-saved-instead": lazy(
        "The cluster saved %(role)s before its guest had shut down. Start it, and shut it down again."
    ),
    "guest-end-not-seen": lazy(
        "%(role)s is off. The console could not see whether its guest completed the shutdown."
    ),
    "guest-ended-during-repair": lazy("%(role)s stopped during the repair. Check its node and its guest."),
    "guest-ended-during-checkpoint": lazy(
        "%(role)s stopped while the checkpoint was applied. Check its node, and apply the checkpoint again. %(why)s"
    ),
    "role-paused-by-operation": lazy("Pacemaker manages %(role)s again when its present operation has ended."),
    "role-left-unmanaged": lazy("%(role)s stays unmanaged until you choose Manage. %(why)s"),
    "owner-left-meanwhile": lazy("The Cluster service of its node stopped during the operation."),
    "guest-not-resumed": lazy(
        "%(role)s is not running after it was resumed. Check the log of libvirt on %(node)s."
    ),
    "definition-read-only": lazy(
        "The console cannot change the definition of this virtual machine. Give the console's account write access to"
        " the folder %(folder)s on the nodes."
    ),
})  # fmt: skip
