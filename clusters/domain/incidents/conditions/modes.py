"""Maintenance modes, volumes that are offline or redirected on purpose, and roles that run in part. All are plans."""

from collections.abc import Callable, Iterator, Sequence

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.circumstances import SAME_MOMENT, Departure, Records
from clusters.domain.incidents.conditions.lasting import lacks_mount
from clusters.domain.incidents.conditions.plans import (
    FROM_OUTSIDE,
    REQUESTED,
    departure_of,
    is_in_maintenance_mode,
    planned,
)
from clusters.domain.incidents.conditions.redirects import BY_USER
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.items import Disk, Role, VolumeAccess, key_of
from clusters.domain.log import Transition
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.subnets import has_only_spare_addresses_offline
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, RoleState
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.values.traits import Trait

CLUSTER_MAINTENANCE = "cluster-maintenance-mode"
UNMANAGED = "resource-unmanaged"
VOLUME_OFFLINE = "incident-volume-offline"
VOLUME_MAINTENANCE = "incident-volume-maintenance"
VOLUME_REDIRECTED = "incident-redirected-by-user"
ROLE_PARTIAL = "incident-role-partial"
ROLE_LOCKED = "incident-role-locked"
INSTANCE_FAILURES = frozenset({"resource-failed-because", "resource-blocked"})

HOLDS_MACHINES: ListRegistry[Callable[[State, str], bool]] = ListRegistry()
"""Functions that return whether the volume with this id has disks of virtual machines. Other apps add theirs."""


def is_cluster_in_maintenance(state: State) -> bool:
    return state.cluster.hint.code == CLUSTER_MAINTENANCE


def is_unmanaged(role: Role) -> bool:
    return role.status == RoleStatus.UNMANAGED or role.information.code == UNMANAGED


def has_failed_instance(role: Role) -> bool:
    """Return whether a clone runs in part because of a failure. Any other role has failed as a whole then."""
    return role.status == RoleStatus.PARTIAL and role.information.code in INSTANCE_FAILURES


def of_cluster_and_volumes(state: State, records: Records) -> Iterator[ObjectProblem]:
    if is_cluster_in_maintenance(state):
        yield planned(state.cluster, state.cluster.hint, records.mode_requests([CLUSTER]).get(CLUSTER))
    disks = [(disk, summary) for disk in state.all(Disk) if (summary := _mode_of(disk, state))]
    keys = [key_of(disk) for disk, _summary in disks]
    last, requests = records.latest(keys), records.mode_requests(keys)
    for key, (disk, summary) in zip(keys, disks, strict=True):
        change = _change_to(disk.state, last.get(key))
        request = requests.get(key) or _stop_of_mount(disk, change, state, records)
        yield planned(disk, summary, _with_request(change, request))


def _stop_of_mount(disk: Disk, change: Departure | None, state: State, records: Records) -> Departure | None:
    """On Pacemaker, a user stops the role that mounts a volume. Only the time connects them once it has no instance."""
    if change is None or disk.state is not DiskState.OFFLINE or Trait.PLACES_CONTINUOUSLY not in state.cluster.traits:
        return None
    stopped = [key_of(role) for role in state.all(Role) if not role.is_workload and not role.persistent_online]
    for stop in records.latest(stopped).values():
        if stop.operation and abs(stop.at - change.at) < SAME_MOMENT:
            return departure_of(stop)
    return None


def _with_request(change: Departure | None, request: Departure | None) -> Departure | None:
    """Clusters do not say who has changed a disk. Its machines are saved first, which can take a while."""
    if change is None or request is None:
        return change or request
    return request if not change.operation and change.at - request.at < FROM_OUTSIDE else change


def _mode_of(disk: Disk, state: State) -> Message:
    """A disk that nothing uses is no problem. That of a role is offline whenever its role is."""
    if disk.state is DiskState.REDIRECTED:
        is_by_user = any(access.disk == disk.id and access.reason == BY_USER for access in state.all(VolumeAccess))
        return say(VOLUME_REDIRECTED) if is_by_user else NOTHING
    if disk.state is DiskState.MAINTENANCE and (disk.use is DiskUse.ROLE or _holds_machines(disk, state)):
        return say(VOLUME_MAINTENANCE)
    if disk.state is DiskState.OFFLINE and _holds_machines(disk, state):
        return say(VOLUME_OFFLINE)
    return NOTHING


def _holds_machines(disk: Disk, state: State) -> bool:
    return disk.use is DiskUse.SHARED_VOLUME and any(holds(state, disk.id) for holds in HOLDS_MACHINES)


def of_roles(state: State, roles: Sequence[Role], records: Records) -> Iterator[ObjectProblem]:
    """Yield the roles that are unmanaged, locked or partly online. The mode of a node or cluster covers its roles."""
    unmanaged = _unmanaged_alone(state, [role for role in roles if is_unmanaged(role)])
    requests = records.mode_requests([key_of(role) for role in unmanaged])
    for role in unmanaged:
        yield planned(role, say(UNMANAGED), requests.get(key_of(role)))
    others = [role for role in roles if role.status == RoleStatus.LOCKED or _runs_in_part(role, state)]
    last = records.latest([key_of(role) for role in others])
    for role in others:
        departure = _change_to(role.status, last.get(key_of(role)))
        if role.status == RoleStatus.LOCKED:  # as by a backup, which can take hours
            yield planned(role, say(ROLE_LOCKED), departure, REQUESTED)
        else:
            yield planned(role, say(ROLE_PARTIAL), departure)


def _unmanaged_alone(state: State, roles: Sequence[Role]) -> list[Role]:
    """A role without an owner is off, or runs on several nodes."""
    if not roles or is_cluster_in_maintenance(state):
        return []
    in_mode = {node.id for node in state.nodes() if is_in_maintenance_mode(node)}
    covered = in_mode | {""} if in_mode else set()
    in_use = (role for role in roles if role.persistent_online or role.state is not RoleState.OFFLINE)
    return [role for role in in_use if role.owner not in covered]


def _runs_in_part(role: Role, state: State) -> bool:
    if role.status != RoleStatus.PARTIAL or is_unmanaged(role):
        return False
    if has_failed_instance(role) or lacks_mount(role, state):
        return False
    return not has_only_spare_addresses_offline(state, role.id)


def _change_to(value: str, change: Transition | None) -> Departure | None:
    """An older change does not say when this state began."""
    return departure_of(change) if change and change.after == value else None
