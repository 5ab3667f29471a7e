"""Adds resources to a role. Each is created, then gets its parameters, and then its dependencies."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import count
from typing import Any

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, found, pipeline, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.dependencies import store_dependencies
from clustermgr.backends.windows.procedures.disk_assignment import assign, starts_new_resources
from clustermgr.backends.windows.procedures.goals import CLUSTER, confirm, leaving, refuse, row_of
from clustermgr.backends.windows.procedures.resource_states import ONLINE, switch
from clustermgr.backends.windows.procedures.stop_gate import stop_gate
from clusters.domain.commands import AddResource, AssignDisk, NewResource
from clusters.domain.editing import client_access, new_roles
from clusters.domain.items import Resource
from clusters.domain.messages import say

TYPES = {
    "ip-address": "IP Address", "network-name": "Network Name", "file-server": "File Server",
    "generic-service": "Generic Service", "generic-application": "Generic Application",
    "generic-script": "Generic Script",
}  # fmt: skip
SETTINGS = {"generic-service": "ServiceName", "generic-application": "CommandLine", "generic-script": "ScriptFilePath"}

Planned = tuple[Resource, Mapping[str, Any]]
"""A resource with a free name and a provisional id, and its parameters."""


@handles(AddResource)
async def add_resource(run: Run, command: AddResource) -> None:
    if command.resource_type is NewResource.DISK:
        run.remember("check", lambda: refuse(new_roles.refusal(run.state, command)))
        await assign(run, command.runs, command.role, stop_gate(run, AssignDisk(command.runs, command.role)))
        return

    async def plan() -> tuple[tuple[Planned, ...], bool]:
        view = await run.read(CLUSTER)  # names are unique in the whole cluster
        refuse(new_roles.refusal(view.state, command))
        resources = new_roles.added_resources(view.state, command)
        return planned(view, resources), starts_new_resources(view.state, command.role)

    wanted, starts = await run.step("plan", plan)
    first = wanted[0][0]
    await create(run, command.role, first)
    with leaving(say("windows-resource-incomplete", name=first.name)):
        resources = await add_all(run, command.role, wanted)
        await store_dependencies(run, [resource for resource in resources if resource.depends_on])
    if starts:
        with leaving(say("windows-resource-added", name=resources[-1].name)):
            await switch(run, "online", resources[-1].id, command.role, ONLINE)


def planned(view: View, resources: Sequence[Resource]) -> tuple[Planned, ...]:
    """Return the plan for all but disks, from a complete read. Raises Failed."""
    used = {row.lookup("Name") for row in view.records("resources")}
    plan = []
    for resource in (resource for resource in resources if resource.type in TYPES):
        names = (resource.name if number == 1 else f"{resource.name} ({number})" for number in count(1))
        name = next(name for name in names if name.casefold() not in used)
        used.add(name.casefold())
        plan.append((replace(resource, name=name), _parameters(view, resource)))
    return tuple(plan)


async def add_all(run: Run, role: str, plan: Sequence[Planned]) -> list[Resource]:
    """Create resources with their parameters. Return them with their real ids, and the dependencies that they need."""
    ids = {}
    for done, (resource, parameters) in enumerate(plan):
        run.report(say("windows-adding-resource", name=resource.name), done / (len(plan) + 1))
        ids[resource.id] = await create(run, role, resource)
        if parameters:
            steps = pipeline(WsfcKind.RESOURCE, ids[resource.id], "Set-ClusterParameter", Multiple=parameters)
            await run.send(f"parameters of {resource.id}", Call(steps))
    resources = [
        replace(one, id=ids[one.id], role=role, depends_on=tuple(ids.get(other, other) for other in one.depends_on))
        for one, _ in plan
    ]
    await confirm(run, "resources", Check(lambda view: all(_is_set(view, one) for one in resources), [role]))
    run.report()
    return resources


async def create(run: Run, role: str, resource: Resource) -> str:
    """Create a resource without parameters, unless this command has done so, and return its id."""

    def created(view: View) -> str:
        """A resource that has a setting is somebody else's. A network name may have its own name as setting."""
        for other in view.state.resources_of(role):
            if (other.name, other.type) == (resource.name, resource.type) and other.setting in ("", other.name):
                return other.id
        return ""

    steps = (
        found(WsfcKind.GROUP, role),
        step("Add-ClusterResource", Name=resource.name, ResourceType=TYPES[resource.type]),
    )
    if not (identity := await run.send(f"resource {resource.id}", Call(steps), Check(created, [role]))):
        raise Failed(say("windows-call-without-effect"))
    return identity


def _is_set(view: View, wanted: Resource) -> bool:
    """An address from DHCP has any setting."""
    present = view.state.find(Resource, wanted.id)
    setting = row_of(view, "parameters", wanted.id).lookup("Setting")
    return present is not None and wanted.setting.casefold() in ("", setting)


def _parameters(view: View, resource: Resource) -> dict[str, Any]:
    if resource.type == "network-name":
        return {"Name": resource.setting.upper(), "DnsName": resource.setting}
    if resource.type != "ip-address":
        return {SETTINGS[resource.type]: resource.setting} if resource.type in SETTINGS else {}
    if (place := client_access.network_of(view.state, resource.setting)) is None:
        raise Failed(say("windows-no-ipv4-network"))
    network = row_of(view, "networks", place[0].id).raw("Name")
    subnet = place[1]
    if not resource.setting:
        return {"Network": network, "EnableDhcp": 1}
    return {"Address": resource.setting, "SubnetMask": str(subnet.netmask), "Network": network, "EnableDhcp": 0}
