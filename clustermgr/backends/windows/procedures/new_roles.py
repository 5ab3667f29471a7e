"""Creates a role step by step. The cmdlets that do so in one call do not work in a remote session."""

from clustermgr.backends.windows.acting.calls import Call, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.dependencies import store_dependencies
from clustermgr.backends.windows.procedures.disk_assignment import move_offline_disk
from clustermgr.backends.windows.procedures.goals import CLUSTER, STORAGE, confirm, leaving, refuse, row_named
from clustermgr.backends.windows.procedures.new_resources import Planned, add_all, planned
from clustermgr.backends.windows.procedures.resource_states import FAILED, ensure_stopped, group_of
from clustermgr.backends.windows.procedures.role_moves import move_group
from clustermgr.backends.windows.procedures.role_settings import change_role
from clustermgr.backends.windows.procedures.role_states import start_group
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import NO_RECORD
from clusters.domain.commands import CreateRole
from clusters.domain.editing import new_roles
from clusters.domain.items import Disk, Role
from clusters.domain.messages import say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.states import RoleType

GROUP_TYPES = {
    RoleType.FILE_SERVER: "FileServer", RoleType.GENERIC_SERVICE: "GenericService",
    RoleType.GENERIC_APPLICATION: "GenericApplication", RoleType.GENERIC_SCRIPT: "GenericScript",
}  # fmt: skip


@handles(CreateRole)
async def create_role(run: Run, command: CreateRole) -> None:
    node, plan = await run.step("plan", lambda: _plan(run, command))
    role = await _create_group(run, command)
    with leaving(say("windows-role-incomplete", name=command.new_role)):
        await confirm(run, "group", Check(lambda view: view.state.find(Role, role), reads=[_read_of(command)]))
        resources = await add_all(run, role, plan)
        owners = (("preferred_owners", command.node),) if command.node else ()
        await change_role(run, role, (("priority", str(int(command.priority))), *owners))
        if (created := run.original(Role, role)).owner != node:  # any node has created it, possibly a paused one
            await move_group(run, created, node)
        if command.disk:
            disk = run.original(Disk, command.disk)
            await ensure_stopped(run, "disk offline", disk.id, group_of(run.state, disk))
            await move_offline_disk(run, disk, role)
        await store_dependencies(run, [resource for resource in resources if resource.depends_on])
    with leaving(say("windows-role-created", name=command.new_role)):
        await _start(run, role)
    if command.disk:
        await run.wait("storage", Check(lambda view: True, reads=[STORAGE]))


async def _plan(run: Run, command: CreateRole) -> tuple[str, tuple[Planned, ...]]:
    """Return the node and the resources. Raises Failed."""
    view = await run.read(CLUSTER)
    refuse(new_roles.refusal(view.state, command))
    if row_named(view, "groups", command.new_role) is not NO_RECORD:  # also a group that is not a role
        raise Failed(say("role-name-in-use", name=command.new_role))
    if command.disk:
        run.original(Disk, command.disk)
    node = command.node or placement.best(new_roles.role_of(command), Capacity(view.state))
    if not node:
        raise Failed(say("no-node-can-host"))
    # What the role runs comes first: an endpoint may refuse programs and scripts.
    return node, planned(view, new_roles.resources_of(view.state, command)[::-1])


async def _create_group(run: Run, command: CreateRole) -> str:
    def created(view: View) -> str:
        """A group of another type, or with resources, is somebody else's."""
        role = view.state.find(Role, row_named(view, "groups", command.new_role).guid("Id"))
        return role.id if role and role.type is command.role_type and not view.records("resources") else ""

    call = Call((step("Add-ClusterGroup", Name=command.new_role, GroupType=GROUP_TYPES[command.role_type]),))
    if not (role := await run.send("group", call, Check(created, reads=[_read_of(command)]))):
        raise Failed(say("windows-call-without-effect"))
    return role


async def _start(run: Run, role: str) -> None:
    try:
        await start_group(run, role)
    except Failed as failed:
        # The most frequent cause with a new role.
        for resource in run.state.resources_of(role):
            if resource.type == "network-name" and resource.state is FAILED:
                raise Failed(say("windows-name-not-started", name=resource.name)) from failed
        raise


def _read_of(command: CreateRole) -> Read:
    return Read(Part.GROUPS, groups=(command.new_role,))
