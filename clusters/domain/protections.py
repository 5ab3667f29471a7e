"""Delete protection: which commands would delete or remove a protected role, disk or cluster.

Protections belong to the console, not to the cluster. They are part of the stored state, so that menus, dialogs and the
check of a request agree, but no backend reports them. A protection follows the id of its object, and stays while the
object is missing: an incomplete observation must not end it.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar

from clusters.domain import commands
from clusters.domain.commands import CLUSTER
from clusters.domain.items import Disk, Resource, key_of
from clusters.domain.keys import Key, parse_key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry

KINDS = ("role", "disk", "cluster")
"""Kinds of objects that can be protected. A virtual machine is protected as its role."""


@dataclass(frozen=True, slots=True)
class Protection:
    """The protection of one object. The id is the object's key as text, `name` its name when it was protected."""

    kind: ClassVar[str] = "protection"
    id: str
    name: str
    set_by: str = ""
    set_at: datetime | None = None  # wall time
    reason: str = ""

    @property
    def subject(self) -> Key:
        return parse_key(self.id)


def find(state: State, key: Key) -> Protection | None:
    """Return the protection of the object, or None."""
    return state.find(Protection, str(Key("role", key.id) if key.kind == "vm" else key))


def present_name(state: State, protection: Protection) -> str:
    """Return the name of the protected object; if it is missing, the name that it had when it was protected."""
    item = state.get(protection.subject)
    return item.name if item else protection.name


def with_protections(state: State, protections: Iterable[Protection]) -> State:
    """Return the state with exactly these protections; the same object if it has them already."""
    wanted = {key_of(protection): protection for protection in protections}
    present = state.kinds.get(Protection.kind, {})
    return state if wanted == present else state.with_changes({**dict.fromkeys(present), **wanted}.items())


def shares_objects(stored: State, observed: State, own_kinds: Iterable[str] = ()) -> bool:
    """Return whether the stored state consists of the very objects of the observed one, protections and `own_kinds`."""
    kinds = {*stored.kinds, *observed.kinds} - {Protection.kind, *own_kinds}
    return all(stored.kinds.get(kind) is observed.kinds.get(kind) for kind in kinds)


def refusal(state: State, subject: Key, lost: Iterable[Key]) -> Message:
    """Return which protection forbids that a command for `subject` deletes or removes these objects, or NOTHING."""
    found = (find(state, key) for key in lost)
    return next((_reason(state, protection, subject) for protection in found if protection), NOTHING)


def has_protections(state: State) -> bool:
    return bool(state.kinds.get(Protection.kind))


def cluster_refusal(state: State) -> Message:
    """Return why the cluster cannot be destroyed, reset or removed from the console, or NOTHING."""
    if own := find(state, CLUSTER):
        return _reason(state, own, CLUSTER)
    names = sorted(present_name(state, protection) for protection in state.all(Protection))
    return say("cluster-has-protected-objects", name=names[0], count=len(names)) if names else NOTHING


def _reason(state: State, protection: Protection, subject: Key) -> Message:
    if protection.subject == CLUSTER:
        return say("cluster-is-protected", person=protection.set_by)
    name = present_name(state, protection)
    if protection.subject == subject:
        return say("is-protected", name=name, person=protection.set_by)
    return say("affects-protected-object", name=name, person=protection.set_by)


def role_with_disks(state: State, role: str) -> Iterator[Key]:
    """Yield the role, and the disks that are assigned to it."""
    yield Key("role", role)
    yield from (key_of(disk) for disk in state.all(Disk) if disk.role == role)


def disk_with_role(state: State, identity: str) -> Iterator[Key]:
    """Yield the disk and its role if it has one. A disk without a role leaves nothing when it is assigned."""
    if (disk := state.find(Disk, identity)) and disk.role:
        yield from (key_of(disk), Key("role", disk.role))


def disk_with_users(state: State, identity: str) -> Iterator[Key]:
    yield Key("disk", identity)
    yield from disk_with_role(state, identity)
    for stored_on in STORED_ON:
        yield from stored_on(state, identity)


def resource_with_role(state: State, command: commands.RemoveResource) -> Iterator[Key]:
    """Yield the role, and the disk if the resource is one: both have the same id."""
    if resource := state.find(Resource, command.resource):
        yield from (Key("role", resource.role), Key("disk", resource.id))


def unshared_disk(state: State, command: commands.SetDisk) -> Iterable[Key]:
    return disk_with_users(state, command.disk) if ("shared", "off") in command.values else ()


STORED_ON: ListRegistry[Callable[[State, str], Iterable[Key]]] = ListRegistry()
"""Functions that return the roles with files on a disk. `vms` adds its own."""
