"""Words for the fields of commands that are not simply a question of their action. `vms` adds its own."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import commands
from clusters.domain.commands import setting_text
from clusters.domain.values.tables import Table
from clusters.presenters.words.actions import QUESTIONS, action_label, choice_label
from clusters.presenters.words.names import Names


def as_text(value: object, names: Names) -> str:
    return setting_text(value)


def as_flag(value: object, names: Names) -> str:
    return _("Yes") if value else _("No")


def as_names(value: str | tuple[str, ...], names: Names) -> str:
    """Return the names of one or more objects."""
    return ", ".join(names.get(part, part) for part in ((value,) if isinstance(value, str) else value))


def as_choice(question: str) -> Callable[[int, Names], str]:
    """Return the function that shows a number as the answer to this question."""
    return lambda value, names: choice_label(question, str(int(value)))


@dataclass(frozen=True, slots=True)
class FieldWords:
    """The label of a field, and the function that shows its value."""

    label: Promise
    text: Callable[[Any, Names], str] = as_text


def _fault_settings(fault: Any, names: Names) -> str:
    params = (f"{QUESTIONS[name].label}: {text}" for name, text in fault.params if name not in ("side", "node"))
    nodes = (as_names(tuple(text.split(",")), names) for name, text in fault.params if name in ("side", "node"))
    return ", ".join((action_label(f"break-{fault.type}"), *nodes, *params))


IN_TITLE: Table[type, tuple[str, ...]] = Table(
    {
        commands.PauseNode: ("drain",),
        commands.ResumeNode: ("failback",),
        commands.StartNode: ("force_quorum", "prevent_quorum", "clear_quarantine"),
        commands.ShutDownNode: ("restart",),
        commands.SetStorageMaintenance: ("on",),
        commands.MaintainNode: ("on",),
        commands.MaintainCluster: ("on",),
        commands.ManageRole: ("on",),
        commands.SetDisk: ("values",),
        commands.ClearFault: ("type", "target"),
    }
)
"""By command: the fields that decide which of its actions it is."""

OTHER_NAMES: Table[tuple[type, str], str] = Table(
    {
        (commands.RenameCluster, "new_name"): "cluster_name",
        (commands.CreateRole, "disk"): "free_disk",
        (commands.AddShare, "share"): "share_name",
        (commands.AddShare, "disk"): "role_disk",
        (commands.RemoveShare, "share"): "shared",
    }
)
"""By command and field: the question that asks for it."""

_PROOF = {"needs_proof": FieldWords(lazy("Only if safe"), as_flag)}
_WHOLE_CLUSTER = {"stops_cluster": FieldWords(lazy("The whole cluster stops"), as_flag)}
EXTRA_FIELDS: Table[type, dict[str, FieldWords]] = Table(
    {
        commands.SetWitness: {
            "account": FieldWords(lazy("Storage account")),
            "voters": FieldWords(lazy("Nodes with a vote"), as_names),
            "dynamic": FieldWords(lazy("Dynamic quorum"), as_flag),
            "disk_only": FieldWords(lazy("Only the disk decides"), as_flag),
        },
        commands.SetNetwork: {
            "name": FieldWords(lazy("Name")),
            "metric": FieldWords(
                lazy("Metric"), lambda value, names: str(value) if str(value) != "0" else _("Automatic")
            ),
        },
        commands.SetMigrationNetworks: {"networks": FieldWords(QUESTIONS["networks"].label, as_names)},
        commands.AddNode: {
            "hardware": FieldWords(lazy("Hardware")),
            "site": FieldWords(lazy("Site")),
            "version": FieldWords(lazy("Version")),
            "without_networks": FieldWords(lazy("Not connected to"), as_names),
            "has_storage": FieldWords(lazy("Connected to the storage"), as_flag),
        },
        commands.CreateRole: {
            "node": FieldWords(lazy("Owner Node"), as_names),
            "priority": FieldWords(QUESTIONS["priority"].label, as_choice("priority")),
        },
        commands.AddResource: {
            "resource_type": FieldWords(
                lazy("Type"),
                lambda value, names: _("Disk") if value == "physical-disk" else choice_label("resource_type", value),
            )
        },
        commands.PauseNode: {
            "before_updates": FieldWords(lazy("Before updates"), as_flag),
            "not_after": FieldWords(lazy("Latest start")),
            **_PROOF,
        },
        commands.PatchNode: {
            "return_minutes": FieldWords(lazy("Minutes to wait for each restart")),
            "not_after": FieldWords(lazy("Latest start")),
        },
        commands.ShutDownNode: {"not_after": FieldWords(lazy("Latest start")), **_PROOF, **_WHOLE_CLUSTER},
        commands.StopNode: _PROOF | _WHOLE_CLUSTER,
        commands.EvictNode: _PROOF,
        commands.InjectFault: {"fault": FieldWords(lazy("Fault"), _fault_settings)},
        commands.SetClock: {"speed": FieldWords(QUESTIONS["speed"].label, lambda value, names: f"{value:g}×")},
    }
)
"""By command and field: words for what only a page of its own asks for."""
