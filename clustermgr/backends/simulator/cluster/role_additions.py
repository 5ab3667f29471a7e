"""Creates roles other than virtual machines, adds resources to them, and changes their dependencies and file shares."""

from collections.abc import Iterable
from dataclasses import replace

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import RoleChange
from clustermgr.backends.simulator.roles import role_changes, role_commands, status
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clustermgr.backends.simulator.roles.role_commands import by_user, first_refusal
from clustermgr.backends.simulator.storage import volumes
from clusters.domain import commands
from clusters.domain.actions import conditions as when
from clusters.domain.editing import dependencies, new_roles, share_changes
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.messages import Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.states import RoleState


@handles(commands.CreateRole)
def create_role(engine: Engine, key: str, command: commands.CreateRole) -> None:
    """Create the role with its resources, and start it. The task ends when it is online."""
    reason = first_refusal(engine, "cluster", "self", when.has_quorum) or role_commands.busy(engine, command.new_role)
    role = new_roles.role_of(command)
    reason = reason or new_roles.refusal(engine.facts, command)
    nodes = [node.id for node in engine.facts.nodes()]
    without_disk = [node for node in nodes if command.disk and volumes.path_refusal(engine, command.disk, node)]
    owner = command.node or placement.best(role, free_capacity(engine), without_disk)
    if not reason and owner in without_disk:
        reason = say("node-does-not-reach-disk", node=owner)
    if reason or not owner:
        engine.finish(key, reason or say("no-node-can-host"))
        return
    resources = new_roles.resources_of(engine.facts, command)
    with engine.caused_by(by_user(key)):
        building.add_role(engine, replace(role, owner=owner), resources, online=False)
        _assign_disks(engine, role.id, resources)
        status.refresh(engine, role.id)
    role_commands.start(engine, key, commands.StartRole(role.id))


@handles(commands.AddResource)
def add_resource(engine: Engine, key: str, command: commands.AddResource) -> None:
    """Add a resource. It comes online if the role is running."""
    reason = new_roles.refusal(engine.facts, command) or _role_refusal(engine, command.role)
    role = engine.facts.find(Role, command.role)
    if role and not reason and command.resource_type is commands.NewResource.DISK:
        reason = volumes.path_refusal(engine, command.runs, role.owner)
    if role is None or reason:
        engine.finish(key, reason)
        return
    resources = new_roles.added_resources(engine.facts, command)
    with engine.caused_by(by_user(key)):
        for resource in resources:
            engine.put(resource)
            engine.wanted[resource.id] = role.persistent_online
        _assign_disks(engine, role.id, resources)
    is_running = role.state in (RoleState.ONLINE, RoleState.PARTIAL)
    if is_running and not first_refusal(engine, "resource", resources[0].id, when.owner_not_paused):
        change = RoleChange(role.id, role.owner, by_user(key), tasks=[key])
        role_changes.begin(engine, change, clears_failures=False)
        return
    with engine.caused_by(by_user(key)):
        status.refresh(engine, role.id)
    engine.finish(key)


@handles(commands.SetDependencies)
def set_dependencies(engine: Engine, key: str, command: commands.SetDependencies) -> None:
    """Change what a resource depends on. Nothing starts or stops."""
    reason = dependencies.refusal(engine.facts, command)
    resource = engine.facts.find(Resource, command.resource)
    reason = reason or (_role_refusal(engine, resource.role) if resource else say("no-such-object"))
    if resource and not reason:
        with engine.caused_by(by_user(key)):
            engine.put(dependencies.with_dependencies(resource, command))
    engine.finish(key, reason)


@handles(commands.AddShare, commands.RemoveShare)
def change_shares(engine: Engine, key: str, command: commands.AddShare | commands.RemoveShare) -> None:
    """Add or remove a file share."""
    reason = first_refusal(engine, "role", command.role, when.has_quorum)
    reason = reason or share_changes.refusal(engine.facts, command)
    role = engine.facts.find(Role, command.role)
    if role and not reason:
        with engine.caused_by(by_user(key)):
            engine.change(role, shares=share_changes.shares_after(role, command))
    engine.finish(key, reason)


def _role_refusal(engine: Engine, role: str) -> Message:
    return first_refusal(engine, "role", role, when.has_quorum) or role_commands.busy(engine, role)


def _assign_disks(engine: Engine, role: str, resources: Iterable[Resource]) -> None:
    """Take the disks of these resources from the available storage."""
    for resource in resources:
        disk = engine.facts.find(Disk, resource.id) if resource.type == volumes.DISK_TYPE else None
        if disk:
            volumes.assign(engine, disk, engine.facts.role(role))
