"""Finds the current values of settings, for dialogs and for previews of changes.

Most questions have the name of a field of the object. `READS` contains the others. `vms` adds the settings of virtual
machines, because their actions are for their roles.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.utils.translation import gettext as _

from clusters.domain.actions.cluster_properties import PREFIX
from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.affinity import AffinityRule
from clusters.domain.editing import disk_changes, new_roles, share_changes
from clusters.domain.items import ClusterInfo, Disk, GroupSet, Resource, Role, Witness
from clusters.domain.keys import Key
from clusters.domain.placement import balancing
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.domain.unread import has_unread_dependencies, has_unread_owners
from clusters.domain.values.registries import Registry
from clusters.domain.values.scores import INFINITY
from clusters.domain.versions.properties import can_be_set, has_effect
from clusters.presenters.words import values
from clusters.presenters.words.questions import choice_label
from clusters.presenters.words.references import field_with_names

Read = Callable[[State, Key], Any]


def _limit(resource: Resource | None) -> int | None:
    return resource.restart_threshold if resource and resource.restart_threshold < INFINITY else None


def _possible(state: State, resource: Resource | None) -> tuple[str, ...]:
    listed = resource.possible_owners if resource else ()
    return tuple(node.id for node in state.nodes()) if listed is None else listed


def _has_unread_owners(state: State, key: Key) -> bool:
    resource = state.find(Resource, key.id)
    return resource is not None and has_unread_owners(state, resource.role)


def _has_unread_dependencies(state: State, key: Key) -> bool:
    resource = state.find(Resource, key.id)
    return resource is not None and has_unread_dependencies(state, resource)


def _member_names(state: State, group: AffinityRule | GroupSet | None) -> tuple[str, ...]:
    roles = (state.find(Role, member) for member in (group.members if group else ()))
    return tuple(role.name for role in roles if role)


def _provider_names(state: State, group: GroupSet | None) -> tuple[str, ...]:
    providers = (state.find(GroupSet, provider) for provider in (group.providers if group else ()))
    return tuple(provider.name for provider in providers if provider)


def _property(info: ClusterInfo, name: str, value: str) -> str:
    text = f"{name}: {value or '–'}"
    return text if has_effect(info, name) else _("%(property)s (not simulated, no effect)") % {"property": text}


def _named(disks: Iterable[Disk | UnclusteredDisk]) -> list[tuple[str, str]]:
    return [(disk.id, disk.name) for disk in disks]


def _shares(state: State, key: Key) -> Sequence[tuple[str, str]]:
    role = state.find(Role, key.id)
    return [(share.name, f"{share.name}: {share.path}") for share in (role.shares if role else ())]


def _replacements(state: State, key: Key) -> list[tuple[str, str]]:
    """Return the disks that can replace a failed one, with their sizes."""
    disk = state.find(Disk, key.id)
    spares = disk_changes.replacements(state, disk) if disk else ()
    return [(spare.id, f"{spare.name} ({values.size(spare.capacity_mb)})") for spare in spares]


def _possible_roles(state: State, key: Key) -> list[tuple[str, str]]:
    """Return the roles to which the disk can be assigned, and Available Storage."""
    disk = state.find(Disk, key.id)
    if disk is None:
        return []
    unused = [("", values.word(values.DISK_USES, DiskUse.AVAILABLE))] if disk.role else []
    return [*unused, *((role.id, role.name) for role in disk_changes.possible_roles(state, disk))]


READS: Registry[tuple[str, str], Read] = Registry(
    {
        ("set-witness", "type"): lambda state, key: next((witness.type for witness in state.all(Witness)), None),
        ("set-failures", "leaves_after"): lambda state, key: getattr(state.get(key), "failover_threshold", None),
        ("set-resource-failures", "leaves_after"): lambda state, key: _limit(state.find(Resource, key.id)),
        ("set-failures", "forgets_after_s"): lambda state, key: getattr(state.get(key), "retry_period_s", None),
        ("set-resource-failures", "forgets_after_s"): lambda state, key: getattr(
            state.get(key), "retry_period_s", None
        ),
        ("set-balancer", "balancer_mode"): lambda state, key: int(balancing.mode(state.cluster)),
        ("set-balancer", "balancer_level"): lambda state, key: int(balancing.level(state.cluster)),
        # Without a list, all nodes are possible owners, so all are selected.
        ("set-possible-owners", "possible_owners"): lambda state, key: _possible(state, state.find(Resource, key.id)),
        ("set-affinity-rule", "members"): lambda state, key: _member_names(state, state.find(AffinityRule, key.id)),
        ("change-start-set", "members"): lambda state, key: _member_names(state, state.find(GroupSet, key.id)),
        ("change-start-set", "providers"): lambda state, key: _provider_names(state, state.find(GroupSet, key.id)),
        ("rename-cluster", "cluster_name"): lambda state, key: state.cluster.name,
        ("rename-role", "role_name"): lambda state, key: getattr(state.get(key), "name", None),
        ("set-witness", "disk"): lambda state, key: next((witness.disk for witness in state.all(Witness)), None),
    }
)
"""Functions that read the current value, by action and question."""

PROPOSALS: Registry[tuple[str, str], Callable[[State, Key, datetime], str]] = Registry()
"""By action and question: the text that the dialog for one object proposes, from the time that the page shows."""

UNREAD: Registry[tuple[str, str], Callable[[State, Key], bool]] = Registry(
    {
        ("set-possible-owners", "possible_owners"): _has_unread_owners,
        ("set-dependencies", "depends_on"): _has_unread_dependencies,
        ("set-dependencies", "depends_on_any"): _has_unread_dependencies,
    }
)
"""By action and question: whether the console does not read the value of an object."""

KNOWN: Registry[tuple[str, str], Callable[[State, Key], Sequence[tuple[str, str]]]] = Registry(
    {
        ("set-cluster", "property"): lambda state, key: [
            (name, _property(state.cluster, name, value))
            for name, value in state.cluster.properties
            if can_be_set(state.cluster, name)
        ],
        ("add-storage", "free_disk"): lambda state, key: _named(new_roles.free_disks(state)),
        ("add-share", "role_disk"): lambda state, key: _named(share_changes.disks_of(state, key.id)),
        ("remove-share", "shared"): _shares,
        ("repair-disk", "replacement"): _replacements,
        ("assign-disk", "assigned_role"): _possible_roles,
        ("add-disk", "unclustered"): lambda state, key: _named(state.all(UnclusteredDisk)),
    }
)
"""By action and question: the only possible answers, with their labels.

The API returns these labels and accepts them as answers, unless it knows the kind of the object. Programs rely on them.
"""


def is_read(question: Question, action: Action, state: State, keys: Sequence[Key]) -> bool:
    """Return whether the console reads the value of all these objects from the cluster."""
    is_unread = UNREAD.get((action.name, question.name))
    return is_unread is None or not any(is_unread(state, key) for key in keys)


def current(question: Question, action: Action, state: State, keys: Sequence[Key]) -> Any:
    """Return the current value of the objects; None if they have none or different values, or if it is not read."""
    if not is_read(question, action, state, keys):
        return None
    values = [_value(question, action, state, key) for key in keys]
    return values[0] if all(value == values[0] for value in values) else None


def current_text(question: Question, action: Action, state: State, key: Key, names: Mapping[str, str]) -> str:
    """Return the text of the object's current value."""
    if not is_read(question, action, state, [key]):
        return str(values.NOT_READ)
    return value_text(question, current(question, action, state, [key]), names)


def value_text(question: Question, value: Any, names: Mapping[str, str]) -> str:
    """Return the text of a value or an answer."""
    if value in (None, "", ()):
        return _("Best possible node") if question.name == "target" else "–"
    if question.answer is AnswerKind.CHOICE:
        return choice_label(question.name, str(int(value)) if isinstance(value, int) else str(value))
    if question.answer is AnswerKind.FLAG and question.choices:
        return choice_label(question.name, "on" if value in (True, "on") else "off")
    if question.answer is AnswerKind.FLAG:
        return _("Yes") if value in (True, "on") else _("No")
    text = ", ".join(map(str, value)) if isinstance(value, tuple) else str(value)
    return field_with_names(question.name, text, names)


def _value(question: Question, action: Action, state: State, key: Key) -> Any:
    if read := READS.get((action.name, question.name)):
        return read(state, key)
    if question.name.startswith(PREFIX):
        return dict(state.cluster.properties).get(question.name.removeprefix(PREFIX))
    if question.name == "target" and (role := state.find(Role, key.id)):
        return role.owner
    return getattr(state.get(key), question.name, None)
