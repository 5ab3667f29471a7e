"""Texts of the actions that create, configure, pause and delete virtual machines, their checkpoints and storage."""

from collections.abc import Sequence

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.presenters.actions.current_values import Read
from clusters.presenters.words.action_texts import ActionText, QuestionText
from vms.domain.conditions import other_volumes
from vms.domain.items import UnclusteredMachine, VirtualMachine

OPERATIONS = {
    "create-vm": lazy("Create a virtual machine"),
    "discard-vm": lazy("Delete an incomplete virtual machine"),
    "delete-vm": lazy("Delete with disks"),
    "pause-vm": lazy("Pause"),
    "resume-vm": lazy("Resume"),
    "reset-vm": lazy("Reset"),
    "delete-saved-state": lazy("Delete saved state"),
    "create-checkpoint": lazy("Create a checkpoint"),
    "apply-checkpoint": lazy("Apply a checkpoint"),
    "delete-checkpoint": lazy("Delete a checkpoint"),
    "rename-checkpoint": lazy("Rename a checkpoint"),
    "move-storage": lazy("Move the storage"),
    "evacuate-volume": lazy("Evacuate the volume"),
}
_LABELS_AND_VERBS = {
    "create-machine": (lazy("New virtual machine"), lazy("Create a virtual machine on %(what)s")),
    "discard-machine": (
        lazy("Delete an incomplete virtual machine"),
        lazy("Delete an incomplete virtual machine from %(what)s"),
    ),
    "delete-machine": (lazy("Delete with disks"), lazy("Delete %(what)s and its disks")),
    "configure-machine": (lazy("Settings"), lazy("Change the settings of %(what)s")),
    "pause-machine": (lazy("Pause"), lazy("Pause %(what)s")),
    "resume-machine": (lazy("Resume"), lazy("Resume %(what)s")),
    "reset-machine": (lazy("Reset"), lazy("Reset %(what)s")),
    "delete-saved-state": (lazy("Delete saved state"), lazy("Delete the saved state of %(what)s")),
    "create-checkpoint": (lazy("Create a checkpoint"), lazy("Create a checkpoint of %(what)s")),
    "apply-checkpoint": (lazy("Apply a checkpoint"), lazy("Apply a checkpoint of %(what)s")),
    "delete-checkpoint": (lazy("Delete a checkpoint"), lazy("Delete a checkpoint of %(what)s")),
    "rename-checkpoint": (lazy("Rename a checkpoint"), lazy("Rename a checkpoint of %(what)s")),
    "move-storage": (lazy("Virtual machine storage"), lazy("Move the storage of %(what)s to another volume")),
    "evacuate-volume": (lazy("Evacuate the volume"), lazy("Move all virtual machines from %(what)s to other volumes")),
}
ACTIONS = {name: ActionText(label=label, verb=verb) for name, (label, verb) in _LABELS_AND_VERBS.items()}
QUESTIONS = {
    "machine": QuestionText(lazy("Name of the virtual machine")),
    "size_mb": QuestionText(lazy("Size of the disk (MB)")),
    "volume": QuestionText(lazy("Volume")),
    "label": QuestionText(lazy("Name of the checkpoint")),
    "memory": QuestionText(lazy("Include the memory"), default="on"),
    "checkpoint": QuestionText(lazy("Checkpoint")),
    "keep_as": QuestionText(lazy("First create a checkpoint of the present state, with this name")),
    "with_later": QuestionText(lazy("Also delete the checkpoints that continue it")),
    "notes": QuestionText(lazy("Notes")),
    "tags": QuestionText(lazy("Tags, separated by commas")),
}


def _checkpoints(state: State, key: Key) -> Sequence[tuple[str, str]]:
    machine = state.find(VirtualMachine, key.id)
    return [(checkpoint.id, checkpoint.name) for checkpoint in machine.checkpoints] if machine else []


def _unclustered(state: State, key: Key) -> Sequence[tuple[str, str]]:
    """Return the machines that can become roles. Where a file defines a machine, its path is entered."""
    if Trait.MACHINE_FILES in state.cluster.traits:
        return []
    return [(machine.config, machine.name) for machine in state.all(UnclusteredMachine) if machine.config]


def _volumes(state: State, key: Key) -> Sequence[tuple[str, str]]:
    return [(disk.id, disk.name) for disk in other_volumes(state, key)]


KNOWN = {
    ("apply-checkpoint", "checkpoint"): _checkpoints,
    ("delete-checkpoint", "checkpoint"): _checkpoints,
    ("rename-checkpoint", "checkpoint"): _checkpoints,
    ("move-storage", "volume"): _volumes,
    ("evacuate-volume", "volume"): _volumes,
    ("add-machine", "config"): _unclustered,
}
READS: dict[tuple[str, str], Read] = {
    ("create-checkpoint", "memory"): lambda state, key: True,
    ("configure-machine", "notes"): lambda state, key: getattr(state.find(VirtualMachine, key.id), "notes", ""),
    ("configure-machine", "tags"): lambda state, key: getattr(state.find(VirtualMachine, key.id), "tags", ()),
}
