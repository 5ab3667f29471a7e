"""The questions of the actions that create and configure virtual machines, their checkpoints and storage."""

from collections.abc import Sequence
from datetime import datetime

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.presenters.actions.current_values import Read
from clusters.presenters.words.action_texts import ChoiceText, QuestionText
from clusters.presenters.words.names import name_of
from vms.domain.conditions import other_volumes
from vms.domain.hardware import checkpoint_name
from vms.domain.items import UnclusteredMachine, VirtualMachine

QUESTIONS = {
    "machine": QuestionText(lazy("Name of the virtual machine")),
    "size_mb": QuestionText(lazy("Size of the disk (MB)")),
    "volume": QuestionText(lazy("Volume"), description="The volume that gets the disks"),
    "label": QuestionText(lazy("Name of the checkpoint")),
    "memory": QuestionText(
        lazy("Checkpoint type"),
        description="Include the memory: true creates a standard checkpoint, false a production checkpoint. "
        "Without it, the checkpoint type of the machine decides",
    ),
    "checkpoint": QuestionText(lazy("Checkpoint"), description="The checkpoint, by name or id"),
    "keep_as": QuestionText(
        lazy("First create a checkpoint of the current state, with this name"),
        description="The name of the new checkpoint that keeps the current state. Without it, the console chooses one. "
        "An empty text discards the current state, and needs the scope `destroy`",
    ),
    "with_later": QuestionText(lazy("Also delete the checkpoints that continue it")),
    "notes": QuestionText(lazy("Notes")),
    "tags": QuestionText(
        lazy("Tags, separated by commas"), description="All tags of the machine; they replace the present ones"
    ),
}
CHOICES = {
    ("memory", ""): ChoiceText(
        lazy("As set for the virtual machine"), lazy("By default, Hyper-V creates a production checkpoint if it can.")
    ),
    ("memory", "off"): ChoiceText(
        lazy("Production checkpoint"),
        lazy("The guest writes its data to the disks first. After you apply this checkpoint, the machine is off."),
    ),
    ("memory", "on"): ChoiceText(
        lazy("Standard checkpoint"),
        lazy("Includes the memory. Applying it can harm systems that replicate data, such as Active Directory."),
    ),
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
    ("configure-machine", "notes"): lambda state, key: getattr(state.find(VirtualMachine, key.id), "notes", ""),
    ("configure-machine", "tags"): lambda state, key: getattr(state.find(VirtualMachine, key.id), "tags", ()),
}


def _checkpoint_name(state: State, key: Key, now: datetime) -> str:
    return checkpoint_name(name_of(state, key), now)


PROPOSALS = {("create-checkpoint", "label"): _checkpoint_name}
