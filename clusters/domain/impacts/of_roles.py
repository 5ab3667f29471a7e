"""Finds the roles that a command for a role, a resource or a disk interrupts: the `interrupts` of their specs."""

from collections.abc import Iterator

from clusters.domain import commands
from clusters.domain.editing import disk_changes
from clusters.domain.impacts import stopped_roles
from clusters.domain.impacts.grades import LOSES_DISK, Treatment, interrupted
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.messages import say
from clusters.domain.placement.dependents import depending_on
from clusters.domain.placement.role_needs import needed_volumes
from clusters.domain.state import State
from clusters.domain.states import DiskUse, ResourceState
from clusters.domain.values.impact import RoleInterruption
from clusters.domain.values.traits import Trait


def by_side_effects(command: commands.Command, state: State) -> tuple[RoleInterruption, ...]:
    """The command interrupts only those roles for which one of its side effects says so."""
    return ()


def stopped(command: commands.OfRole, state: State) -> Iterator[RoleInterruption]:
    return _with_dependents(state, command.role, Treatment.TAKEN_OFFLINE, is_lost=True)


def moved(command: commands.MoveRole, state: State) -> Iterator[RoleInterruption]:
    return _with_dependents(state, command.role, Treatment.TAKEN_OFFLINE, is_lost=False)


def dependents_of(state: State, role: str, *, is_lost: bool) -> Iterator[RoleInterruption]:
    """Yield the roles that the cluster takes offline before this one."""
    needed = state.find(Role, role)
    cause = say("cause-depends-on", role=needed.name if needed else role)
    return interrupted(state, depending_on(state, {role}), Treatment.TAKEN_OFFLINE, is_lost=is_lost, cause=cause)


def resource_stopped(command: commands.OfResource, state: State) -> Iterator[RoleInterruption]:
    return _of_resource(state, command.resource, Treatment.TAKEN_OFFLINE, is_lost=True)


def resource_failed(command: commands.SimulateFailure, state: State) -> Iterator[RoleInterruption]:
    return _of_resource(state, command.resource, Treatment.CUT_OFF, is_lost=False)


def disk_stopped(command: commands.TakeDiskOffline | commands.SetDisk, state: State) -> Iterator[RoleInterruption]:
    """The cluster takes a role offline with its main disk. One that has only further files there may lose them."""
    disk = state.find(Disk, command.disk)
    if disk is None:
        return
    # Its folder then disappears under the running machines.
    is_unshared = ("shared", "off") in commands.values_in(command) and disk.use is DiskUse.SHARED_VOLUME
    if not (is_unshared or stopped_roles.takes_disk_offline(state, command)):
        return
    stopping = set() if is_unshared else {role.id for role in stopped_roles.with_disk(state, command)}
    if Trait.SIMULATED not in state.cluster.traits:  # nothing shows that a real cluster waits for further disks
        stopping &= disk_changes.with_main_disk(state, disk.id)
    for role in state.all(Role):
        if role.id in stopping:
            yield from _with_dependents(state, role.id, Treatment.TAKEN_OFFLINE, is_lost=True)
        elif disk.id in needed_volumes(state, role.id):
            yield from interrupted(state, [role], Treatment.CUT_OFF, is_lost=True, cause=LOSES_DISK)
            yield from dependents_of(state, role.id, is_lost=True)


def _of_resource(state: State, identity: str, treatment: Treatment, *, is_lost: bool) -> Iterator[RoleInterruption]:
    resource = state.find(Resource, identity)
    if resource and resource.state not in (ResourceState.OFFLINE, ResourceState.FAILED):
        yield from _with_dependents(state, resource.role, treatment, is_lost=is_lost)


def _with_dependents(state: State, role: str, treatment: Treatment, *, is_lost: bool) -> Iterator[RoleInterruption]:
    yield from interrupted(state, [state.find(Role, role)], treatment, is_lost=is_lost)
    yield from dependents_of(state, role, is_lost=is_lost)
