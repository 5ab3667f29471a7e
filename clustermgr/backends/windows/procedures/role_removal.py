"""Removes roles other than virtual machines, and resources. Disks return to Available Storage."""

from clustermgr.backends.windows.acting.calls import Call, Gate, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.dependencies import read_dependencies, store_dependencies
from clustermgr.backends.windows.procedures.disk_assignment import assign, detached, move_offline_disk, restore_state
from clustermgr.backends.windows.procedures.goals import achieve_removal, leaving, refuse
from clustermgr.backends.windows.procedures.group_removal import remove_group
from clustermgr.backends.windows.procedures.resource_states import FAILED, OFFLINE, ensure_stopped
from clustermgr.backends.windows.procedures.role_progress import Standstill, shows_attempt
from clustermgr.backends.windows.procedures.stop_gate import stop_gate
from clusters.domain.commands import RemoveResource, RemoveRole
from clusters.domain.editing import role_removal
from clusters.domain.editing.share_changes import disks_of
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState


@handles(RemoveRole)
async def remove_role(run: Run, command: RemoveRole) -> None:
    role = run.original(Role, command.role)
    gate = stop_gate(run, command)

    async def plan() -> tuple[tuple[Disk, ...], tuple[Resource, ...]]:
        state = (await read_dependencies(run, role.id)).state
        refuse(role_removal.refusal(state, command))
        disks = disks_of(state, role.id)
        return disks, detached(state, role.id, [disk.id for disk in disks])

    disks, changed = await run.step("plan", plan)
    if not run.remember("was stopped", lambda: _is_stopped(run.state, role.id)):
        await _stop(run, role.id, gate if disks else None)
    with leaving(say("windows-role-partly-removed", name=role.name)):
        await store_dependencies(run, changed)
        for disk in disks:
            await move_offline_disk(run, disk, "")
        await remove_group(run, role.id)
    for disk in disks:
        await restore_state(run, disk)


@handles(RemoveResource)
async def remove_resource(run: Run, command: RemoveResource) -> None:
    resource = run.original(Resource, command.resource)
    if resource.type == "physical-disk":
        await assign(run, resource.id, "", stop_gate(run, command))
        return

    async def plan() -> tuple[Resource, ...]:
        state = (await read_dependencies(run, resource.role)).state
        refuse(role_removal.refusal(state, command))
        # Windows removes no resource that another one names, also not as an alternative.
        return tuple(other for other in detached(state, resource.role, {resource.id}) if other.id != resource.id)

    changed = await run.step("plan", plan)
    await ensure_stopped(run, "offline", resource.id, resource.role)
    with leaving(say("windows-resource-left-offline", name=resource.name)):
        await store_dependencies(run, changed)
        call = Call(pipeline(WsfcKind.RESOURCE, resource.id, "Remove-ClusterResource", Force=True, Confirm=False))
        is_gone = Check(lambda view: view.state.find(Resource, resource.id) is None, [resource.role])
        await achieve_removal(run, "removal", call, is_gone)


async def _stop(run: Run, role: str, gate: Gate | None) -> None:
    def has_ended(view: View) -> bool:
        is_working = view.item(Role, role).state is RoleState.PENDING
        if not is_working and _is_stopped(view.state, role):
            return True
        if standstill.is_reached(view, is_working=is_working, has_proof=shows_attempt(view.state, before)):
            raise Failed(say("windows-call-without-effect"))
        return False

    before = run.original(Role, role)
    standstill = Standstill()
    await run.send("stop", Call(pipeline(WsfcKind.GROUP, role, "Stop-ClusterGroup", Wait=0), gate=gate))
    await run.wait("stop: end", Check(has_ended, [role]))


def _is_stopped(state: State, role: str) -> bool:
    """Failed resources can be removed, too."""
    return all(resource.state in (OFFLINE, FAILED) for resource in state.resources_of(role))
