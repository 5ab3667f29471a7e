"""Moves a disk to a role, or back to Available Storage.

Windows moves a resource together with all that it depends on and that depends on it, and to a group on another node
only while it is offline (MS-CMRP, ApiChangeResourceGroup).
"""

from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace

from clustermgr.backends.windows.acting.calls import Call, Gate, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed, NoEffect
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.dependencies import read_dependencies, store_dependencies
from clustermgr.backends.windows.procedures.goals import STORAGE, achieve, leaving, refuse
from clustermgr.backends.windows.procedures.resource_states import ONLINE, ensure_stopped, group_of, own_group, switch
from clustermgr.backends.windows.procedures.stop_gate import stop_gate
from clusters.domain.actions import conditions as when
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import AssignDisk
from clusters.domain.editing import dependencies, disk_changes
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType


@handles(AssignDisk)
async def assign_disk(run: Run, command: AssignDisk) -> None:
    await assign(run, command.disk, command.assigned_role, stop_gate(run, command))


async def assign(run: Run, identity: str, role: str, gate: Gate) -> None:
    """Check that a disk can go to the role ("" is Available Storage), and move it. A running role gets it online."""

    async def plan() -> tuple[Disk, tuple[Resource, ...], bool]:
        shown = run.original(Disk, identity)
        groups = tuple(filter(None, (group_of(run.state, shown), role)))
        view = await (read_dependencies(run, *groups) if shown.role else run.read(roles=groups))
        disk = view.item(Disk, identity)
        state = view.state
        refuse(disk_changes.assignment_refusal(state, disk) or disk_changes.target_refusal(state, disk, role))
        return disk, detached(state, disk.role, {disk.id}), bool(role) and starts_new_resources(state, role)

    disk, changed, starts = await run.step("assignment", plan)
    await ensure_stopped(run, f"{disk.id} offline", disk.id, group_of(run.state, disk), gate)
    with leaving(say("windows-disk-left-offline", disk=disk.id)):
        await store_dependencies(run, changed)
        await move_offline_disk(run, disk, role)
    if starts:
        with leaving(say("windows-disk-assigned", disk=disk.id, role=role)):
            await switch(run, f"{disk.id} online", disk.id, role, ONLINE)
    elif not role:
        await restore_state(run, disk)
    await run.wait("storage", Check(lambda view: True, reads=[STORAGE]))


async def move_offline_disk(run: Run, disk: Disk, role: str) -> None:
    """Move a disk without dependencies from the group that `disk` names to a role, or to Available Storage."""

    def has_arrived(view: View) -> bool:
        return view.item(Disk, disk.id).role == role

    target = role or own_group(run.state, RoleType.AVAILABLE_STORAGE)
    name = await run.step(f"name of {target}", lambda: run.group_name(target))
    call = Call(pipeline(WsfcKind.RESOURCE, disk.id, "Move-ClusterResource", Group=name))
    await achieve(run, f"move of {disk.id}", call, Check(has_arrived, [group_of(run.state, disk), target]))


async def restore_state(run: Run, disk: Disk) -> None:
    """Bring a disk online in Available Storage if it was online in its role. The goal is reached without that."""
    if disk.state in disk_changes.WORKING:
        with suppress(Failed, NoEffect):
            await switch(run, f"{disk.id} online", disk.id, own_group(run.state, RoleType.AVAILABLE_STORAGE), ONLINE)


def detached(state: State, role: str, leaving_ids: Collection[str]) -> tuple[Resource, ...]:
    """Return the resources of a role whose dependencies must change so that these can leave, as they must be."""
    changed = []
    for resource in state.resources_of(role) if role else ():
        wanted = replace(resource, depends_on=(), depends_on_any=()) if resource.id in leaving_ids else resource
        for provider in leaving_ids:
            wanted = dependencies.without_provider(wanted, provider)
        changed += [wanted] if wanted != resource else []
    return tuple(changed)


def starts_new_resources(state: State, role: str) -> bool:
    """Return whether the role is running, on a node that can bring resources online."""
    found = state.find(Role, role)
    is_running = found is not None and found.state in (RoleState.ONLINE, RoleState.PARTIAL)
    return is_running and not when.owner_not_paused(ActionContext(state), Key("role", role))
