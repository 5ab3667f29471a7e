"""The objects that a command changes, so that two operations never change the same object at the same time.

A drain and the move of one of its virtual machines claim the same role, so the second request is refused.
"""

from collections.abc import Iterator

from clusters.domain import commands
from clusters.domain.actions.registry import spec_named
from clusters.domain.commands import Command
from clusters.domain.faults import FaultType
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.state import State

DRAINING_COMMANDS = (commands.StopNode, commands.ShutDownNode, commands.EvictNode)
RESOURCE_COMMANDS = (
    commands.BringOnline,
    commands.TakeOffline,
    commands.SetResource,
    commands.SimulateFailure,
    commands.RemoveResource,
    commands.SetDependencies,
)


def is_setting(command: str) -> bool:
    """Return whether commands with this name change settings. One request may have several for the same object."""
    spec = spec_named(command)
    return spec is not None and spec.is_setting


def drained_node(command: Command) -> str:
    """Return the node that the command empties, or ""."""
    empties = isinstance(command, DRAINING_COMMANDS) or (isinstance(command, commands.PauseNode) and command.drain)
    return command.subject.id if empties else ""


def switched_off_node(command: Command) -> str:
    """Return the node that the command switches off without a drain, or ""."""
    if isinstance(command, commands.InjectFault):
        return command.fault.target if command.fault.type is FaultType.POWER else ""
    return command.node if isinstance(command, commands.FenceNode) else ""


def claims(command: Command, state: State) -> frozenset[Key]:
    """Return all keys that the command claims until it ends, with its subject."""
    subject = command.subject
    # The roles that it owns now. The cluster also moves those that arrive later.
    if drained_node(command):
        return frozenset({subject, *(Key("role", role.id) for role in state.roles_on(subject.id))})
    return frozenset({subject, *(key for key in _other_objects(command, state) if key.id)})


def changed_by(command: Command, state: State) -> frozenset[Key]:
    """Return the claimed keys whose changes the command can explain."""
    return claims(command, state) - ({command.subject} if isinstance(command, commands.CopyOfRole) else set())


def is_shared(key: Key, command: Command, other_name: str, other_subject: str) -> bool:
    """Return whether the command may claim a key that another one has: both only copy this role, or it fences a node
    whose start is waiting for an answer."""
    if isinstance(command, commands.FenceNode | commands.ConfirmNodeOff):
        return other_name == commands.StartNode.name
    is_read = isinstance(command, commands.CopyOfRole) and key == command.subject
    return is_read and (other_name, other_subject) == (command.name, key.id)


def _other_objects(command: Command, state: State) -> Iterator[Key]:
    """Yield the role of a resource, and the roles and disks that the command brings together or separates."""
    match command:
        case _ if isinstance(command, RESOURCE_COMMANDS):
            # A resource starts and stops with its role, so commands on both conflict.
            resource = state.find(Resource, command.resource)
            yield Key("role", resource.role if resource else "")
        case commands.AssignDisk():
            disk = state.find(Disk, command.disk)
            yield Key("role", disk.role if disk else "")
            yield Key("role", command.assigned_role)
        case commands.RepairDisk():
            yield Key("disk", command.replacement)
        case commands.AddResource(resource_type=commands.NewResource.DISK):
            yield Key("disk", command.runs)
        case commands.CreateRole():
            yield Key("disk", command.disk)
            # Windows chooses the id of the new role.
            yield from (Key("role", role.id) for role in state.all(Role) if role.name == command.new_role)
        case commands.CopyOfRole():
            yield command.copy
            yield from (Key("role", role.id) for role in state.all(Role) if role.name == command.copy.id)
        case commands.SetWitness():
            yield Key("disk", command.disk)
