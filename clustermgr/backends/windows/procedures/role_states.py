"""Starts and stops roles. A virtual machine is stopped with its offline action (F17)."""

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View, existing
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.node_failures import without_node_failure
from clustermgr.backends.windows.procedures.role_progress import (
    Standstill,
    lost_node,
    read_machine_of,
    shows_attempt,
    wait_reason,
)
from clusters.domain.commands import StartRole, StopRole
from clusters.domain.items import Role
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.placement.start_order import is_starting
from clusters.domain.state import State
from clusters.domain.states import RoleState

CMDLETS = {RoleState.ONLINE: "Start-ClusterGroup", RoleState.OFFLINE: "Stop-ClusterGroup"}


@handles(StartRole)
async def start_role(run: Run, command: StartRole) -> None:
    await start_group(run, command.role)


@handles(StopRole)
async def stop_role(run: Run, command: StopRole) -> None:
    if run.confirmed and not run.has_begun:
        await run.read(roles=(command.role,))  # another tool may have changed the offline action
    async with without_node_failure(run, command.role):
        await stop_group(run, command.role)


async def start_group(run: Run, group: str, name: str = "start") -> None:
    """Bring a role online, and wait for that. The names of the steps begin with `name`. Raises Failed."""
    await _change(run, group, RoleState.ONLINE, name)


async def stop_group(run: Run, group: str, name: str = "stop") -> None:
    """Take a role offline, and wait for that. The names of the steps begin with `name`. Raises Failed."""
    await _change(run, group, RoleState.OFFLINE, name)


async def _change(run: Run, group: str, goal: RoleState, name: str) -> None:
    before = run.remember(f"{name}: role", lambda: existing(run.state, Role, group))
    standstill = Standstill()

    def has_begun(view: View) -> bool:
        role = view.item(Role, group)
        is_wanted = role.persistent_online == (goal is RoleState.ONLINE)
        return is_wanted and (role.state in (goal, RoleState.PENDING) or role.status != before.status)

    def has_ended(view: View) -> bool:
        role = view.item(Role, group)
        if role.state is goal:
            return True
        waits = wait_reason(role)
        run.report(waits, is_waiting=bool(waits))
        is_working = role.state is RoleState.PENDING or bool(waits)
        if standstill.is_reached(view, is_working=is_working, has_proof=shows_attempt(view.state, before)):
            raise Failed(_failure(view.state, role, goal))
        return False

    if not (goal is RoleState.ONLINE and before.persistent_online and is_starting(before)):
        await run.send(name, Call(pipeline(WsfcKind.GROUP, group, CMDLETS[goal], Wait=0)), Check(has_begun, [group]))
    await run.wait(f"{name}: end", Check(has_ended, [group]))
    await read_machine_of(run, group)


def _failure(state: State, role: Role, goal: RoleState) -> Message:
    why = to_parameter([lost_node(state, role.owner) or role.information or say("windows-role-see-events")])
    if goal is RoleState.ONLINE:
        return say("windows-role-not-online", why=why)
    return say("windows-role-not-offline", why=why)
