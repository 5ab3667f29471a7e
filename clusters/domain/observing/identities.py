"""Decides whether the role with an id is still the same one.

On simulated and Pacemaker clusters the id of a role is its name, which a new machine can get again. The UUID of the
machine tells them apart. A role that is missing, or a UUID that cannot be read, proves nothing.
"""

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from enum import Enum, auto

from clusters.domain.commands import CopyOfRole, CreateRole
from clusters.domain.items import ClusterInfo, Role
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange
from clusters.domain.operations import Operation
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.registries import Registry, SetRegistry
from clusters.domain.values.traits import Trait

IDENTITIES: Registry[str, Callable[[State, str], str]] = Registry()
"""By kind of the items that have the id of their role: returns what identifies it, or "". `vms` adds its own."""
CREATIONS = SetRegistry({CreateRole.name})
DELETIONS: SetRegistry[str] = SetRegistry()
"""Names of the commands that create a role, and of those that delete its machine. `vms` adds its own."""


class IdentityVerdict(Enum):
    """What an observation says about the role with an id."""

    SAME = auto()
    UNREAD = auto()  # it is missing, or its identity cannot be read
    DOUBTFUL = auto()  # it is back, and its identity has not been read yet
    UNPROVEN = auto()  # it is back, and had no identity to compare with
    ANOTHER = auto()


@dataclass(frozen=True, slots=True)
class LastSeen:
    """What is known of a role whose identity the stored state does not have. `seq` is the last number that had it."""

    identity: str
    seq: int
    was_missing: bool = False


def identity_of(state: State, role: str) -> str:
    """Return what identifies the machine of the role; "" if it has none, or if that is unknown."""
    return next((identity for read in IDENTITIES.values() if (identity := read(state, role))), "")


def has_trait(state: State, trait: Trait) -> bool:
    """Return whether the cluster has the trait. An empty state has none."""
    info = state.find(ClusterInfo, "self")
    return info is not None and trait in info.traits


def is_in_question(old: State, new: State, role: str) -> bool:
    """Return whether the role came or went, or has another identity."""
    key = Key(Role.kind, role)
    return (key in old) != (key in new) or identity_of(old, role) != identity_of(new, role)


def roles_in_question(old: State, new: State, changes: Iterable[ItemChange]) -> set[str]:
    """Return the ids of those roles among the changes."""
    changed = {change.key.id for change in changes if change.key.kind == Role.kind or change.key.kind in IDENTITIES}
    return {role for role in changed if is_in_question(old, new, role)}


def created_by(operations: Iterable[Operation]) -> set[str]:
    """Return the ids of the roles that these operations create."""
    commands = [operation.command for operation in operations]
    copies = {command.copy.id for command in commands if isinstance(command, CopyOfRole)}
    return copies | {command.subject.id for command in commands if command.name in CREATIONS}


def verdict(seen: LastSeen, old: State, new: State, role: str, created: Collection[str]) -> IdentityVerdict:
    """Return whether the role in the new state is the one that was seen. The console is creating those in `created`."""
    present = new.find(Role, role)
    identity = identity_of(new, role)
    if present is None:
        return IdentityVerdict.UNREAD
    if identity and seen.identity:
        return IdentityVerdict.SAME if identity == seen.identity else IdentityVerdict.ANOTHER
    is_back = Key(Role.kind, role) not in old
    if not is_back and not seen.was_missing:
        return IdentityVerdict.UNREAD if seen.identity else IdentityVerdict.SAME
    if role in created or (seen.identity and present.type is not RoleType.VIRTUAL_MACHINE):
        return IdentityVerdict.ANOTHER
    return IdentityVerdict.DOUBTFUL if seen.identity else IdentityVerdict.UNPROVEN


def parts_of(role: str, *states: State) -> set[Key]:
    """Return the keys by which commands name the role: its own, its machine's, and those of its resources."""
    resources = (Key(resource.kind, resource.id) for state in states for resource in state.resources_of(role))
    return {*(Key(kind, role) for kind in (Role.kind, *IDENTITIES)), *resources}
