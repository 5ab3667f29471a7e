"""Changes of which disks belong to the cluster and to its roles, and why they are refused.

Disks are never deleted: a disk that leaves the cluster keeps its data, and can be added again.
"""

from collections.abc import Callable, Iterable

from clusters.domain.bookings import INACTIVE
from clusters.domain.editing import role_removal
from clusters.domain.incidents.interruptions import VOLUMES
from clusters.domain.items import Disk, Item, Resource, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DiskState, DiskUse, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.domain.values.registries import ListRegistry

WORKING = frozenset({DiskState.ONLINE, DiskState.MAINTENANCE, DiskState.REDIRECTED})

USERS: ListRegistry[Callable[[State, str], Iterable[Item]]] = ListRegistry()
"""Functions that return what has files on a disk. Other apps add theirs."""
OFFLINE_WARNINGS: ListRegistry[Callable[[State, str], Iterable[Message]]] = ListRegistry()
"""Functions that say who else needs a disk, or may need it, besides the running roles."""


def stopping_roles(state: State, disk: str) -> tuple[Role, ...]:
    """Return the running roles that go offline with this disk, by name."""
    running = (role for role in state.all(Role) if role.state not in INACTIVE)
    stopping = (role for role in running if any(disk in find(state, role.id) for find in VOLUMES))
    return tuple(sorted(stopping, key=lambda role: role.name))


def offline_warnings(state: State, disk: str) -> tuple[Message, ...]:
    return tuple(warning for find in OFFLINE_WARNINGS for warning in find(state, disk))


def with_main_disk(state: State, disk: str) -> frozenset[str]:
    """Return the ids of those `stopping_roles` that a cluster is known to stop before it takes the disk away."""
    roles = (role.id for role in stopping_roles(state, disk))
    return frozenset(role for role in roles if any(disk in find(state, role)[:1] for find in VOLUMES))


def online_refusal(disk: Disk) -> Message:
    """Return why the disk cannot be brought online, or NOTHING."""
    if disk.state is DiskState.REDIRECTED:
        return use_refusal(disk) or say("already-online-redirected")
    return use_refusal(disk) or (say("already-online") if disk.state in WORKING else NOTHING)


def offline_refusal(disk: Disk) -> Message:
    """Return why the disk cannot be taken offline, or NOTHING."""
    return use_refusal(disk) or (say("already-offline") if disk.state is DiskState.OFFLINE else NOTHING)


def addition_refusal(state: State, disk: UnclusteredDisk | None) -> Message:
    """Return why an unclustered disk cannot become a disk of the cluster, or NOTHING."""
    if disk is None:
        return say("no-such-object")
    if not disk.unreachable_from:
        return NOTHING
    nodes = ", ".join(node.name for node in state.nodes() if node.id in disk.unreachable_from)
    return say("disk-not-on-all-nodes", nodes=nodes)


def removal_refusal(state: State, disk: Disk) -> Message:
    """Return why the disk cannot leave the cluster, or NOTHING. Only unused disks can."""
    if disk.use is DiskUse.ROLE:
        return say("disk-belongs-to-role", role=_role_name(state, disk))
    return _not_available(disk) or files_refusal(state, disk)


def repair_refusal(disk: Disk) -> Message:
    """Return why the disk needs no replacement, or NOTHING."""
    return NOTHING if disk.state is DiskState.FAILED else say("disk-has-not-failed")


def replacement_refusal(state: State, disk: Disk, spare: UnclusteredDisk | None) -> Message:
    """Return why a disk cannot replace the failed one, or NOTHING."""
    if reason := addition_refusal(state, spare):
        return reason
    is_large_enough = spare is not None and spare.capacity_mb >= (disk.capacity_mb or 0)
    return NOTHING if is_large_enough else say("replacement-too-small", size_mb=disk.capacity_mb)


def replacements(state: State, disk: Disk) -> tuple[UnclusteredDisk, ...]:
    """Return the disks that can replace the failed one, smallest first."""
    spares = (spare for spare in state.all(UnclusteredDisk) if not replacement_refusal(state, disk, spare))
    return tuple(sorted(spares, key=lambda spare: (spare.capacity_mb, spare.name)))


def possible_roles(state: State, disk: Disk) -> tuple[Role, ...]:
    """Return the other roles that the disk can be assigned to, by name. Virtual machines have disks of their own."""
    without = {*INTERNAL_ROLES, RoleType.VIRTUAL_MACHINE}
    roles = (role for role in state.all(Role) if role.type not in without and role.id != disk.role)
    return tuple(sorted(roles, key=lambda role: role.name))


def assignment_refusal(state: State, disk: Disk) -> Message:
    """Return why the disk cannot be assigned to another role, or NOTHING."""
    if disk.use is not DiskUse.ROLE:
        return _not_available(disk) or files_refusal(state, disk)
    resource = state.find(Resource, disk.id)
    # A role without this resource is a virtual machine whose files are on the disk.
    if resource is None:
        return say("disk-belongs-to-role", role=_role_name(state, disk))
    return role_removal.detachment_refusal(state, resource)


def target_refusal(state: State, disk: Disk, role: str) -> Message:
    """Return why the disk cannot be assigned to that role ("" is Available Storage), or NOTHING."""
    if role == disk.role:
        return say("disk-already-there")
    if not role or role in [possible.id for possible in possible_roles(state, disk)]:
        return NOTHING
    return say("role-disks-in-settings") if state.find(Role, role) else say("no-such-object")


def files_refusal(state: State, disk: Disk) -> Message:
    """Return that virtual machines have files on the disk, also those outside the cluster, or NOTHING."""
    users = [user for find in USERS for user in find(state, disk.id)]
    return say("disk-has-machines", machines=listed(users)) if users else NOTHING


def use_refusal(disk: Disk) -> Message:
    """Return why the disk cannot change its state by itself, or NOTHING."""
    if disk.use is DiskUse.ROLE:
        return say("disk-follows-role", role=disk.role)
    return say("witness-disk-stays") if disk.use is DiskUse.WITNESS else NOTHING


def _not_available(disk: Disk) -> Message:
    """Return that the disk is not in Available Storage, or NOTHING."""
    if disk.use is DiskUse.SHARED_VOLUME:
        return say("unshare-disk-first")
    return say("witness-disk-stays") if disk.use is DiskUse.WITNESS else NOTHING


def _role_name(state: State, disk: Disk) -> str:
    role = state.find(Role, disk.role)
    return role.name if role else disk.role
