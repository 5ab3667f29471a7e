"""Names of the objects that others refer to by their id."""

from collections.abc import Mapping
from typing import Any

from django.utils.translation import gettext as _

from clusters.domain import items
from clusters.domain.affinity import AffinityRule
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import Operation
from clusters.presenters.words.actions import action_label

Names = Mapping[str, str]
"""Names of nodes, disks and networks by their id."""


LOOKED_UP = tuple(kind.kind for kind in (items.Role, items.Resource, items.Interface, items.GroupSet, AffinityRule))


class _WindowsNames(dict[str, str]):
    """Names in a cluster whose ids are GUIDs. `get` also finds roles and the like, of which there are too many to copy
    for each page."""

    def __init__(self, names: Names, state: State) -> None:
        super().__init__(names)
        self._state = state

    def get(self, identity: str, default: Any = None, /) -> Any:
        if identity in self:
            return self[identity]
        found = (self._state.get(Key(kind, identity)) for kind in LOOKED_UP)
        return next((item.name for item in found if item), default)

    def of_machine(self, role: str) -> str:
        machine = self._state.get(Key("vm", role))
        return machine.name if machine else ""


def machine_text(role: items.Role, names: Names) -> str:
    """Return which machine a role has if their names differ, as they do with Virtual Machine Manager."""
    name = names.of_machine(role.id) if isinstance(names, _WindowsNames) else ""
    return _("Virtual machine: %(name)s") % {"name": name} if name not in ("", role.name) else ""


def names_of(state: State) -> dict[str, str]:
    """Return the names of the cluster's nodes, disks and networks by their id. Read them with `get`."""
    named = {item.id: item.name for kind in (items.Disk, items.Network) for item in state.all(kind)}
    named.update((node.id, node.name) for node in state.all(items.Node))
    return _WindowsNames(named, state) if Trait.WINDOWS in state.cluster.traits else named


def name_of(state: State, key: Key) -> str:
    """Return the name of an object. After its removal, that is its id, unless the id means nothing to a reader."""
    if item := state.get(key):
        return item.name
    return _("Removed object") if Trait.WINDOWS in state.cluster.traits else key.id


def subject_name(operation: Operation, names: Names) -> str:
    """Return the name of the operation's object. Simulated failures have none: they are named after what they do."""
    if operation.subject_kind == "fault":
        kind, _colon, target = operation.subject.partition(":")
        fault = action_label(f"break-{kind}") if kind else _("everything")
        objects = ", ".join(names.get(part, part) for part in target.split("@") if part)
        return f"{objects}: {fault}" if objects else fault
    if operation.subject_kind == "clock":
        return _("the cluster")
    return operation.subject_name or _("the cluster")
