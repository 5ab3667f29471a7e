"""The texts of the actions that create, add, remove and delete virtual machines."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, FieldWords, OperationText
from clusters.presenters.words.command_fields import as_choice, as_flag, as_names
from clusters.presenters.words.names import Names
from vms.domain.commands import DiskSource, WindowsSetup
from vms.words.answer_files import SETUP_LABELS
from vms.words.hardware import FIRMWARE, SYSTEMS
from vms.words.settings import memory_text

SOURCES = {
    DiskSource.TEMPLATE: lazy("Template"),
    DiskSource.EMPTY: lazy("Empty"),
    DiskSource.EXISTING: lazy("Existing disk"),
}


def _secret(value: str, names: Names) -> str:
    return _("Yes") if value else ""


def _memory(megabytes: int, names: Names) -> str:
    return memory_text(str(megabytes))


def _answer_file(setup: WindowsSetup, names: Names) -> str:
    return "; ".join(f"{SETUP_LABELS[name]}: {text}" for name, text in setup.texts().items())


NEW_MACHINE = {
    "windows": FieldWords(lazy("Answer file"), _answer_file),
    "source": FieldWords(lazy("Disk"), lambda value, names: str(SOURCES[value])),
    "image": FieldWords(lazy("File")),
    "volume": FieldWords(lazy("Volume"), as_names),
    "switch": FieldWords(lazy("Virtual switch")),
    "unplugged": FieldWords(lazy("Not connected"), as_flag, is_condition=True),
    "vlan": FieldWords(lazy("VLAN"), is_condition=True),
    "node": FieldWords(lazy("Owner Node"), as_names),
    "offline_action": FieldWords(lazy("Offline action"), as_choice("action")),
    "priority": FieldWords(lazy("Startup priority"), as_choice("priority")),
    "start": FieldWords(lazy("Start"), as_flag),
    "memory_min_mb": FieldWords(lazy("Minimum"), _memory),
    "memory_max_mb": FieldWords(lazy("Maximum"), _memory),
    "firmware": FieldWords(lazy("Firmware"), lambda value, names: str(FIRMWARE[value]) if value else ""),
    "dvd": FieldWords(lazy("DVD drive")),
    "user": FieldWords(lazy("User name")),
    "ssh_key": FieldWords(lazy("SSH key"), _secret),
    "password_hash": FieldWords(lazy("Password"), _secret),
    "system": FieldWords(lazy("Operating system"), lambda value, names: str(SYSTEMS[value])),
}

TEXTS = {
    "create-machine": ActionText(
        lazy("New virtual machine"),
        lazy("Create a virtual machine on %(what)s"),
        description=("Create a virtual machine.", say("machine-is-created")),
        operation=OperationText(lazy("Create a virtual machine"), NEW_MACHINE),
    ),
    "discard-machine": ActionText(
        lazy("Delete an incomplete virtual machine"),
        lazy("Delete an incomplete virtual machine from %(what)s"),
        description=("Delete an incomplete virtual machine.", say("leftovers-are-deleted")),
        operation=OperationText(
            lazy("Delete an incomplete virtual machine"), {"volume": FieldWords(lazy("Volume"), as_names)}
        ),
    ),
    "add-machine": ActionText(
        lazy("Make a virtual machine highly available"),
        lazy("Make a virtual machine highly available in %(what)s"),
        description=("Make an existing virtual machine highly available.", say("machine-is-monitored")),
        operation=OperationText(lazy("Make highly available")),
    ),
    "remove-answer-file": ActionText(
        lazy("Remove the answer file"),
        lazy("Remove the answer file of %(what)s"),
        description=("Remove the answer file of a new Windows machine.", say("answer-file-is-deleted")),
    ),
    "remove-machine": ActionText(
        lazy("Remove from the cluster"),
        lazy("Remove %(what)s from the cluster"),
        description=("Remove a virtual machine from the cluster, and keep its disks.", say("machine-leaves-cluster")),
        hint=lazy("The virtual machine continues without failover"),
    ),
    "delete-machine": ActionText(
        lazy("Delete with disks"),
        lazy("Delete %(what)s and its disks"),
        plural_verb=lazy("Delete %(what)s and their disks"),
        description=("Delete a virtual machine with its disks and checkpoints.",),
        hint=lazy("Also deletes its disks"),
    ),
}
