"""Cmdlets for groups, their resources and their file shares."""

import re
from dataclasses import replace
from itertools import count

from clustermgr.backends.simulator.roles import status
from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.editing.dependencies import depends_on
from clusters.domain.editing.share_changes import disks_of
from clusters.domain.items import Resource, Role
from clusters.domain.messages import say
from clusters.domain.states import RoleType
from tests.winlab import ids
from tests.winlab.binding import CMDLETS
from tests.winlab.commands.call import Call, Found, listed, named, refuse, translates
from tests.winlab.commands.refusals import not_in_lab, win32_error
from tests.winlab.tables.groups import GROUP_TYPES
from vms.domain.commands import RemoveMachine

GROUP_TYPE_NUMBERS = CMDLETS["Add-ClusterGroup"]["enums"]["GroupType"]["values"]
NEW_GROUPS = {number: kind for kind, number in GROUP_TYPES.items() if number not in (1, 2, 111)}
NEW_RESOURCES = "ip-address network-name file-server generic-service generic-application generic-script".split()


@translates("Group", "Move-ClusterGroup")
def move(call: Call, node: str = "") -> Command:
    return commands.MoveRole(call.item.id, call.node_id(node))


@translates("CoreGroup", "Move-ClusterGroup")
def move_core(call: Call, node: str = "") -> Command:
    return commands.MoveCore(call.node_id(node))


@translates("Group", "Start-ClusterGroup")
def start(call: Call) -> Command:
    return commands.StartRole(call.item.id)


@translates("Group", "Stop-ClusterGroup")
def stop(call: Call) -> Command:
    return commands.StopRole(call.item.id)


@translates("Group", "Set-ClusterOwnerNode")
def set_preferred_owners(call: Call, owners: str | list[str]) -> Command:
    return commands.SetRole(call.item.id, (("preferred_owners", ",".join(map(call.node_id, listed(owners)))),))


@translates("Resource", "Set-ClusterOwnerNode")
def set_possible_owners(call: Call, owners: str | list[str]) -> Command:
    nodes = [call.node_id(name) for name in listed(owners)]
    text = "all" if set(nodes) == {node.id for node in call.facts.nodes()} else ",".join(nodes)
    return commands.SetResource(resource_of_role(call).id, (("possible_owners", text),))


@translates("", "Add-ClusterGroup")
def add_group(call: Call, name: str, group_type: str | int = "Unknown") -> Found:
    kind = NEW_GROUPS.get(GROUP_TYPE_NUMBERS.get(group_type, group_type))
    if kind is None:
        raise not_in_lab(f"Add-ClusterGroup for the type {group_type}")
    if call.lab.database.named([name]):
        refuse(say("role-name-in-use", name=name), commands.CreateRole.name)
    role = Role(free_id(call, name), name, kind, owner=call.node.id, persistent_online=False)
    call.put(role)
    status.refresh(call.engine, role.id)
    return Found("Group", ids.group_id(role.id), role)


@translates("Group", "Remove-ClusterGroup")
def remove_group(call: Call, force: bool, remove_resources: bool = False) -> Command:
    if not remove_resources and call.facts.resources_of(call.item.id):
        raise win32_error(call.cmdlet, 5023, call.lab.is_german)
    return (RemoveMachine if call.item.type is RoleType.VIRTUAL_MACHINE else commands.RemoveRole)(call.item.id)


@translates("Group", "Add-ClusterResource")
def add_resource(call: Call, name: str, resource_type: str) -> Found:
    kind = resource_type.lower().replace(" ", "-")
    if kind not in NEW_RESOURCES or call.item.type is RoleType.VIRTUAL_MACHINE:
        raise not_in_lab(f"Add-ClusterResource for the type {resource_type} in a role of the type {call.item.type}")
    if any(other.name.casefold() == name.casefold() for other in call.facts.all(Resource)):
        raise win32_error(call.cmdlet, 5010, call.lab.is_german)
    resource = Resource(f"{call.item.id}.resource{next(call.state.numbers)}", name, call.item.id, kind)
    call.put(resource)
    call.engine.wanted[resource.id] = False
    status.refresh(call.engine, resource.role)
    return Found("Resource", ids.resource_id(resource.id), resource)


@translates("Resource", "Remove-ClusterResource")
def remove_resource(call: Call, force: bool) -> Command:
    if any(depends_on(other, call.item.id) for other in call.facts.all(Resource)):
        raise win32_error(call.cmdlet, 5001, call.lab.is_german)
    return (commands.RemoveResource if call.item.role else commands.RemoveDisk)(call.item.id)


@translates("Resource Volume", "Start-ClusterResource")
def start_resource(call: Call) -> Command:
    return (commands.BringOnline if call.item.role else commands.BringDiskOnline)(call.item.id)


@translates("Resource Volume", "Stop-ClusterResource")
def stop_resource(call: Call) -> Command:
    return (commands.TakeOffline if call.item.role else commands.TakeDiskOffline)(call.item.id)


@translates("Resource", "Test-ClusterResourceFailure")
def fail_resource(call: Call) -> Command:
    return commands.SimulateFailure(resource_of_role(call).id)


@translates("Resource", "Set-ClusterResourceDependency")
def set_dependencies(call: Call, dependency: str) -> Command | None:
    """Brackets contain the id or the name of a resource."""
    if not dependency and not call.item.role:
        return None
    known = {}
    for resource in call.facts.all(Resource):
        known |= dict.fromkeys((ids.resource_id(resource.id), call.lab.view.resource_name(resource).lower()), resource)
    all_of, any_of = [], []
    for term in re.split(r"(?<=[\])])\s+and\s+(?=[\[(])", dependency) if dependency else ():
        providers = [known.get(ids.plain(name)) for name in re.findall(r"\[([^\]]*)\]", term)]
        if not providers or not all(providers):
            refuse(say("no-resource-named", name=term))
        if len(providers) > 1 and any_of:
            raise not_in_lab("a dependency with two groups of alternatives")
        (any_of if len(providers) > 1 else all_of).extend(provider.id for provider in providers)
    values = (("depends_on", ",".join(all_of)), ("depends_on_any", ",".join(any_of)))
    return commands.SetDependencies(resource_of_role(call).id, values)


@translates("", "New-SmbShare")
def add_share(call: Call, name: str, path: str, scope_name: str) -> Command:
    role = file_server(call, scope_name)
    for disk in disks_of(call.facts, role.id):
        root = ids.folder_of(call.facts, disk.id).rstrip("\\") + "\\"
        if path.lower().startswith(root.lower()):
            return commands.AddShare(role.id, name, disk.id, path[len(root) :])
    raise win32_error(call.cmdlet, 3, call.lab.is_german)


@translates("", "Remove-SmbShare")
def remove_share(call: Call, name: str, scope_name: str, force: bool) -> Command:
    return commands.RemoveShare(file_server(call, scope_name).id, name)


def file_server(call: Call, scope: str) -> Role:
    """Return the role whose client access name is online on this node."""
    resources = (
        resource for role in call.facts.roles_on(call.node.id) for resource in call.facts.resources_of(role.id)
    )
    online = (resource for resource in resources if (resource.type, resource.state) == ("network-name", "online"))
    names = (replace(resource, name=resource.setting or resource.name) for resource in online)
    return call.facts.role(named(names, scope, say("no-share-named", name=scope)).role)


def resource_of_role(call: Call) -> Resource:
    if not call.item.role:
        raise not_in_lab(f"{call.cmdlet} for a disk that belongs to no role")
    return call.item


def free_id(call: Call, name: str) -> str:
    """Return an id for a new item: its name, unless a renamed item has that id. Lists of ids have commas."""
    used = {key.id for key in call.facts}
    names = (name.replace(",", " ") + "+" * number for number in count())
    return next(identity for identity in names if identity not in used)
