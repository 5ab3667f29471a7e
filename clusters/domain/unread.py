"""What a cluster has, but the console has not read. The fields of unread settings keep their defaults."""

from clusters.domain.items import Disk, Resource, Role
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskUse, RoleType
from clusters.domain.values.traits import Trait

OUTDATED = say("state-is-outdated")


def is_marked_as_old(state: State) -> bool:
    return OUTDATED in state.cluster.remarks


def has_unread_owners(state: State, role: str) -> bool:
    """Return whether the possible owners of the role's resources have not been read yet.

    Windows needs a call for each resource, so those of virtual machines arrive later. Then a resource lists them.
    """
    return is_windows_machine(state, role) and all(one.possible_owners is None for one in state.resources_of(role))


def is_windows_machine(state: State, role: str) -> bool:
    found = state.find(Role, role)
    return Trait.WINDOWS in state.cluster.traits and found is not None and found.type is RoleType.VIRTUAL_MACHINE


def has_unread_dependencies(state: State, resource: Resource) -> bool:
    """Return whether the item lacks dependencies of the resource: those of virtual machines are not read, and it has
    room for only one group of alternatives."""
    return is_windows_machine(state, resource.role) or resource.information.code == "windows-dependencies"


def has_unread_maintenance(state: State, disk: str) -> bool:
    """Return whether the maintenance mode of the disk is not read. Windows lists it only for shared volumes."""
    found = state.find(Disk, disk)
    return (
        Trait.WINDOWS in state.cluster.traits and found is not None and found.use in (DiskUse.AVAILABLE, DiskUse.ROLE)
    )


def has_unread_services(state: State) -> bool:
    """Return whether the monitored services of a virtual machine are read only when their tab is opened."""
    return Trait.WINDOWS in state.cluster.traits
