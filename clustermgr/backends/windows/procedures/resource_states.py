"""Brings resources and disks online, takes them offline, and lets them fail."""

from collections.abc import Callable

from clustermgr.backends.windows.acting.calls import Call, Gate, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import CLUSTER, STORAGE, refuse, row_named, row_of
from clustermgr.backends.windows.procedures.node_failures import without_node_failure
from clustermgr.backends.windows.procedures.role_progress import Standstill
from clustermgr.backends.windows.procedures.stop_gate import stop_gate
from clustermgr.backends.windows.state.records import NO_RECORD, Record
from clustermgr.backends.windows.state.resources import STATES
from clustermgr.backends.windows.state.roles import QUEUED
from clustermgr.backends.windows.state.roles import STATES as GROUP_STATES
from clusters.domain.commands import BringDiskOnline, BringOnline, SimulateFailure, TakeDiskOffline, TakeOffline
from clusters.domain.editing import disk_changes
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import DiskUse, ResourceState, RoleState, RoleType

ONLINE = ResourceState.ONLINE
OFFLINE = ResourceState.OFFLINE
FAILED = ResourceState.FAILED
PENDING = (ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING)
HOLDERS = {DiskUse.AVAILABLE: RoleType.AVAILABLE_STORAGE, DiskUse.WITNESS: RoleType.CORE}


@handles(BringOnline)
async def bring_online(run: Run, command: BringOnline) -> None:
    await switch(run, "resource", command.resource, run.original(Resource, command.resource).role, ONLINE)


@handles(TakeOffline)
async def take_offline(run: Run, command: TakeOffline) -> None:
    role = run.original(Resource, command.resource).role
    async with without_node_failure(run, role):
        await switch(run, "resource", command.resource, role, OFFLINE)


@handles(BringDiskOnline)
async def bring_disk_online(run: Run, command: BringDiskOnline) -> None:
    await _switch_disk(run, run.original(Disk, command.disk), ONLINE)


@handles(TakeDiskOffline)
async def take_disk_offline(run: Run, command: TakeDiskOffline) -> None:
    await _switch_disk(run, run.original(Disk, command.disk), OFFLINE, stop_gate(run, command))


@handles(SimulateFailure)
async def simulate_failure(run: Run, command: SimulateFailure) -> None:
    await fail_resource(run, command.resource)


async def fail_resource(run: Run, identity: str) -> None:
    """Let a resource fail. The step ends with the failure: what the policy does afterwards has no defined end."""
    role = run.original(Resource, identity).role

    async def owner_while_online() -> str:
        view = await run.read(roles=(role,))
        if view.item(Resource, identity).state is not ONLINE:
            raise Failed(say("not-online"))
        return view.item(Role, role).owner

    def has_failed(view: View) -> bool:
        if view.item(Resource, identity).state is not ONLINE or view.item(Role, role).owner != owner:
            return True
        if view.is_late:  # it may have restarted between two reads
            raise Unknown(say("outcome-unknown"))
        return False

    owner = await run.step("before the failure", owner_while_online)
    call = Call(pipeline(WsfcKind.RESOURCE, identity, "Test-ClusterResourceFailure"), once=True)
    await run.send("failure", call, Check(has_failed, [role]))
    await run.wait("after the failure", Check(lambda view: True, [role]))


async def ensure_stopped(run: Run, step: str, resource: str, group: str, gate: Gate | None = None) -> None:
    """Prepare a resource for its move or removal. Windows may refuse to take a failed one offline, and need not."""
    await switch(run, step, resource, group, OFFLINE, FAILED, gate=gate)


async def switch(
    run: Run, step: str, resource: str, group: str, *goals: ResourceState, gate: Gate | None = None
) -> None:
    """Bring a resource online or take it offline, and wait until its group accepts the next call.

    `group` is "" for a shared volume.
    """

    async def state_before() -> str:
        return _state(_row(await read_group(run, group), resource))

    def has_begun(view: View) -> bool:
        return _state(_row(view, resource)) != before or is_changing(view, _row(view, resource))

    def has_ended(view: View) -> bool:
        row = _row(view, resource)
        is_working = is_changing(view, row)
        has_proof = _state(row) != before or not set(_failed_in(view.state, group)) <= set(failed_before)
        if _state(row) not in goals and standstill.is_reached(view, is_working=is_working, has_proof=has_proof):
            raise Failed(_failed_start(view, row) if ONLINE in goals else say("windows-call-without-effect"))
        return _state(row) in goals and not is_working

    standstill = Standstill()
    if (before := await run.step(f"{step}: before", state_before)) not in goals:
        failed_before = run.remember(f"{step}: failed", lambda: _failed_in(run.state, group))
        cmdlet = "Start-ClusterResource" if ONLINE in goals else "Stop-ClusterResource"
        call = Call(pipeline(WsfcKind.RESOURCE if group else WsfcKind.VOLUME, resource, cmdlet, Wait=0), gate=gate)
        await run.send(step, call, of_group(group, has_begun))
        await run.wait(f"{step}: end", of_group(group, has_ended))


def of_group[T](group: str, result: Callable[[View], T]) -> Check[T]:
    """Return a check that reads a group. Only a complete read is certain to have shared volumes, whose group is ""."""
    return Check(result, [group]) if group else Check(result, reads=[CLUSTER])


async def read_group(run: Run, group: str) -> View:
    return await (run.read(roles=(group,)) if group else run.read(CLUSTER))


def group_of(state: State, disk: Disk) -> str:
    """Return the id of the group that has the disk, or "" for a shared volume."""
    return own_group(state, HOLDERS[disk.use]) if disk.use in HOLDERS else disk.role


def own_group(state: State, kind: RoleType) -> str:
    """Return the id of a group that the cluster has for itself. Its name is translated."""
    if (found := next((role for role in state.all(Role) if role.type is kind), None)) is None:
        raise Failed(say("windows-setting-unread"))
    return found.id


def is_changing(view: View, resource: Record) -> bool:
    """Return whether a resource or its group is on the way to another state."""
    group = row_named(view, "groups", resource.lookup("OwnerGroup"))
    is_pending = GROUP_STATES.get(group.code("State")) is RoleState.PENDING
    return _state(resource) in PENDING or is_pending or bool(group.flags("StatusInformation") & QUEUED)


async def _switch_disk(run: Run, disk: Disk, goal: ResourceState, gate: Gate | None = None) -> None:
    refuse(disk_changes.use_refusal(disk))
    await switch(run, "disk", disk.id, group_of(run.state, disk), goal, gate=gate)
    await run.wait("storage", Check(lambda view: True, reads=[STORAGE]))


def _row(view: View, resource: str) -> Record:
    if (row := row_of(view, "resources", resource)) is NO_RECORD:
        raise Failed(say("no-such-object"))
    return row


def _state(row: Record) -> ResourceState:
    return STATES.get(row.code("State"), ResourceState.UNKNOWN)


def _failed_in(state: State, group: str) -> list[str]:
    return [resource.id for resource in state.resources_of(group) if resource.state is FAILED]


def _failed_start(view: View, row: Record) -> Message:
    """Return the resource that has failed: this one, or another one of its group, which it may depend on."""
    others = (other for other in view.records("resources") if other.raw("OwnerGroup") == row.raw("OwnerGroup"))
    if (failed := next((one for one in (row, *others) if _state(one) is FAILED), None)) is None:
        return say("windows-call-without-effect")
    return say("windows-resource-not-started", name=failed.text("Name"))
