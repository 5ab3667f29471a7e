"""The texts of the actions of disks and shared volumes."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "share-disk": ActionText(
        lazy("Add to Cluster Shared Volumes"),
        lazy("Add %(what)s to Cluster Shared Volumes"),
        description=("Add a disk to Cluster Shared Volumes.", say("becomes-shared-volume")),
        operation=OperationText(lazy("Change disk")),
    ),
    "unshare-disk": ActionText(
        lazy("Remove from Cluster Shared Volumes"),
        lazy("Remove %(what)s from Cluster Shared Volumes"),
        description=("Remove a disk from Cluster Shared Volumes.", say("shared-path-disappears")),
    ),
    "move-disk-best": ActionText(
        lazy("Move to the best node"),
        lazy("Move %(what)s to the best possible node"),
        description=(
            "Move a disk or a shared volume to the best possible node.",
            "Virtual machines on a shared volume keep running.",
        ),
        operation=OperationText(lazy("Move disk")),
    ),
    "move-disk": ActionText(
        lazy("Move"),
        lazy("Move %(what)s"),
        description=(
            "Move a disk or a shared volume to a node that you choose.",
            "Virtual machines on a shared volume keep running.",
        ),
    ),
    "maintenance-on": ActionText(
        lazy("Turn on maintenance mode"),
        lazy("Turn on maintenance mode for %(what)s"),
        description=(
            "Turn on maintenance mode for a disk.",
            "The disk is not monitored. Roles that use it can go offline.",
        ),
        hint=lazy("For work on the file system"),
    ),
    "maintenance-off": ActionText(
        lazy("Turn off maintenance mode"),
        lazy("Turn off maintenance mode for %(what)s"),
        description=("Turn off maintenance mode for a disk.",),
    ),
    "redirect-on": ActionText(
        lazy("Turn on redirected access"),
        lazy("Turn on redirected access to %(what)s"),
        description=("Turn on redirected access to a shared volume.", say("io-through-coordinator")),
        hint=lazy("All data goes through the coordinator node"),
    ),
    "redirect-off": ActionText(
        lazy("Turn off redirected access"),
        lazy("Turn off redirected access to %(what)s"),
        description=("Turn off redirected access to a shared volume.",),
    ),
}
