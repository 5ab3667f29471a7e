"""The texts of the actions that move the disks of virtual machines."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "move-storage": ActionText(
        lazy("Virtual machine storage"),
        lazy("Move the storage of %(what)s to another volume"),
        description=("Move the disks of a virtual machine to another volume.", say("storage-moves-in-use")),
        hint=lazy("Moves the disks to another volume, also while it runs"),
        button=lazy("Move the storage"),
        operation=OperationText(lazy("Move the storage")),
    ),
    "evacuate-volume": ActionText(
        lazy("Evacuate the volume"),
        lazy("Move all virtual machines from %(what)s to other volumes"),
        description=("Move the disks of all virtual machines off a volume.", "They move one machine after the other."),
    ),
}
