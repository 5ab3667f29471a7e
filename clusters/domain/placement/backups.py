"""Finds the backups that keep roles and shared volumes on their nodes."""

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import timedelta

from clusters.domain.faults import FaultType
from clusters.domain.items import ActiveFault, Disk, Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.role_needs import NEEDED_VOLUMES
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.domain.text.name_lists import listed
from clusters.domain.values.backups import Backup

MAX_WAIT = timedelta(hours=2)
BACKED_UP = "being-backed-up"
BackedUp = Role | Disk


def in_backup(state: State) -> list[BackedUp]:
    items: tuple[BackedUp, ...] = (*state.all(Role), *state.all(Disk))
    return [item for item in items if item.backup]


def of_role(state: State, identity: str) -> list[Role]:
    """Return the role, if it is being backed up."""
    role = state.find(Role, identity)
    return [role] if role and role.backup else []


def after_backups(state: State) -> list[BackedUp]:
    """Return the roles and volumes that are being backed up, as they are afterwards."""
    return [replace(item, backup=Backup.NONE) for item in in_backup(state)]


def without_backups(state: State) -> State:
    """Return the state after all backups, also simulated ones."""
    faults = ((key_of(fault), None) for fault in state.all(ActiveFault) if fault.type == FaultType.BACKUP)
    return state.with_changes((*faults, *((key_of(item), item) for item in after_backups(state))))


def coordinated_by(state: State, node: str) -> set[str]:
    return {disk.id for disk in state.all(Disk) if disk.owner == node and disk.use is DiskUse.SHARED_VOLUME}


def users_of(state: State, volumes: set[str], roles: Iterable[Role]) -> list[Role]:
    return [role for role in roles if any(not volumes.isdisjoint(find(state, role.id)) for find in NEEDED_VOLUMES)]


def holding_volumes(state: State, volumes: set[str]) -> list[BackedUp]:
    """Return whose backup may have a snapshot of these volumes. A move can then take a volume offline."""
    roles = users_of(state, volumes, (role for role in state.all(Role) if role.backup is Backup.REPORTED))
    return [*roles, *(disk for disk in state.all(Disk) if disk.backup and disk.id in volumes)]


def holding_node(state: State, node: str) -> list[BackedUp]:
    """Return whose backup a drain must wait for. A drain also moves the shared volumes of the node."""
    own = [role for role in state.roles_on(node) if role.backup]
    return [*own, *(item for item in holding_volumes(state, coordinated_by(state, node)) if item not in own)]


def drain_wait(state: State, node: str) -> Message:
    """Return which backups a drain of the node waits for, or NOTHING."""
    return waiting_for(holding_node(state, node))


def waiting_for(items: Collection[BackedUp]) -> Message:
    return say("waits-for-backup", names=listed(items)) if items else NOTHING


def announced_wait(items: Collection[BackedUp]) -> tuple[Message, ...]:
    """Return what a dialog says about the wait."""
    return (say("will-wait-for-backup", names=listed(items), hours=MAX_WAIT // timedelta(hours=1)),) if items else ()


def waited_in_vain(items: Collection[BackedUp]) -> Message:
    return say("backup-lasts-too-long", names=listed(items), hours=MAX_WAIT // timedelta(hours=1))


def refusal(items: Collection[BackedUp]) -> Message:
    return say("being-backed-up", names=listed(items)) if items else NOTHING


def move_refusal(role: Role) -> Message:
    """A backup that is only presumed refuses no move, so that a person can empty a node after a failed backup."""
    return refusal([role]) if role.backup is Backup.REPORTED else NOTHING


def volume_move_refusal(state: State, volume: str) -> Message:
    items = holding_volumes(state, {volume})
    return say("volume-is-backed-up", names=listed(items)) if items else NOTHING


def interruption(items: Collection[BackedUp]) -> tuple[Message, ...]:
    return (say("backup-can-fail", names=listed(items)),) if items else ()


def excused_from_failback(missing: Collection[Role]) -> Message:
    """Return a remark if backups explain why all these roles did not return, otherwise NOTHING."""
    is_excused = missing and all(role.backup for role in missing)
    return say("stays-during-backup", names=listed(missing)) if is_excused else NOTHING
