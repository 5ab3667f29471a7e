"""The texts of the actions that add, assign and remove disks."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "bring-disk-online": ActionText(
        lazy("Bring online"), lazy("Bring %(what)s online"), description=("Bring a disk online.",)
    ),
    "take-disk-offline": ActionText(
        lazy("Take offline"),
        lazy("Take %(what)s offline"),
        description=("Take a disk offline.", "Roles that use it go offline first.", say("disk-stays-offline")),
    ),
    "repair-disk": ActionText(
        lazy("Repair"),
        lazy("Repair %(what)s"),
        description=("Replace a failed disk.", say("disk-is-replaced")),
        operation=OperationText(lazy("Repair disk")),
    ),
    "assign-disk": ActionText(
        lazy("Assign to another role"),
        lazy("Assign %(what)s to another role"),
        description=("Assign a disk to another role.", say("disk-follows-new-role")),
        button=lazy("Assign"),
        operation=OperationText(lazy("Assign disk")),
    ),
    "remove-disk": ActionText(
        lazy("Remove"),
        lazy("Remove %(what)s from the cluster"),
        description=("Remove a disk from the cluster.", say("disk-keeps-its-data")),
        operation=OperationText(lazy("Remove disk")),
    ),
    "add-disk": ActionText(
        lazy("Add disk"), lazy("Add a disk to %(what)s"), description=("Add a disk to Available Storage.",)
    ),
}
