"""Moves roles to other nodes: offline, with the offline action of a virtual machine, and online again (F10-F13)."""

from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from datetime import datetime
from typing import NamedTuple

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.node_failures import without_node_failure
from clustermgr.backends.windows.procedures.role_progress import (
    Standstill,
    lost_node,
    read_machine_of,
    shows_attempt,
    wait_reason,
)
from clustermgr.backends.windows.state.targets import GroupMove
from clusters.domain.actions import conditions as when
from clusters.domain.actions.definition import ActionContext, first
from clusters.domain.commands import MoveCore, MoveRole
from clusters.domain.commands.definition import WithNode
from clusters.domain.editing import cluster_changes
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.placement import choice as placement
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.role_statuses import LIVE_STATUSES

PLANNED = first(when.has_quorum, when.owner_in_service, when.role_not_moving, when.role_not_backed_up)
ARRIVED = {
    RoleState.ONLINE: {RoleState.ONLINE},
    RoleState.PARTIAL: {RoleState.ONLINE, RoleState.PARTIAL},
    RoleState.OFFLINE: {RoleState.ONLINE, RoleState.PARTIAL, RoleState.OFFLINE},
}
"""By the state of a role before its move: the states on the target in which the move has succeeded."""
AT_REST = frozenset(RoleState) - {RoleState.PENDING, RoleState.UNKNOWN}


class MovePlan(NamedTuple):
    """A role before its move, and its target. `read_at` is by the clock of the cluster."""

    before: Role
    target: str
    read_at: datetime


@handles(MoveRole)
async def move_role(run: Run, command: MoveRole) -> None:
    async with without_node_failure(run, command.role):
        plan = await plan_move(
            run, command.role, lambda role: choose_target(run, role, wanted_node(run, role, command))
        )
        await move_group(run, plan.before, plan.target)


@handles(MoveCore)
async def move_core(run: Run, command: MoveCore) -> None:
    def choose(core: Role) -> str:
        state = run.state
        if command.target == core.owner:
            return core.owner
        refuse(cluster_changes.core_refusal(state) or cluster_changes.host_refusal(state, command.target))
        return command.target or cluster_changes.best_host(state, [node.id for node in state.nodes()])

    plan = await plan_move(run, run.remember("core", lambda: _core_group(run.state)), choose)
    if plan.target != plan.before.owner:
        await move_group(run, plan.before, plan.target)


async def plan_move(run: Run, group: str, choose: Callable[[Role], str], name: str = "move") -> MovePlan:
    """Read a role, and return it with its target. Both are stored before the first call: a repetition that chose again
    would move the role twice. Raises Failed if it cannot move now."""

    async def plan() -> tuple[Role, str, datetime]:
        view = await run.read(roles=(group,))
        role = view.item(Role, group)
        refuse(PLANNED(ActionContext(view.state), Key(Role.kind, group)) if view.answers else say("no-quorum"))
        return role, choose(role), view.answers[0].began

    return MovePlan(*await run.step(f"{name}: plan", plan))


def wanted_node(run: Run, role: Role, command: WithNode, way: ArrivalMethod = ArrivalMethod.STARTS) -> str:
    """Return the node that the user has chosen, or the shown one while it fits. "" is the best node."""
    capacity = run.own_moves.capacity(run.state)
    return command.fixed_node or placement.still_fitting(role, command.shown_node, capacity, way)


def choose_target(run: Run, role: Role, wanted: str, way: ArrivalMethod = ArrivalMethod.STARTS) -> str:
    """Return the wanted node, or else the best one. Roles that are on their way count there. Raises Failed."""
    capacity = run.own_moves.capacity(run.state)
    if wanted:
        refuse(say("already-owner") if wanted == role.owner else placement.refusal(role, wanted, capacity))
        return wanted
    # If no node seems fit for a live migration, the caller says why the best of the others is not.
    if best := placement.best(role, capacity, {role.owner}, way) or placement.best(role, capacity, {role.owner}):
        return best
    raise Failed(placement.rank(run.state, role.id, {role.owner}, capacity).reason)


async def move_group(run: Run, before: Role, target: str, name: str = "move") -> None:
    """Move a role, and wait until it is in its former state on the target. `before` must be stored, as `plan_move` and
    `run.original` do. The names of the steps begin with `name`. Raises Failed."""
    async with moving(run, before, target, "moving"):
        await send_move(run, before, target, name)
        await wait_for_arrival(run, before, target, name)


def moving(run: Run, before: Role, target: str, status: str = "") -> AbstractAsyncContextManager[None]:
    """Show the role on its way during the block, and count its memory on the target.

    Await nothing between `plan_move` and this: other moves would choose the same free memory meanwhile.
    """
    return run.own_moves.showing(GroupMove(before.id, before.owner, target, status))


async def send_move(run: Run, before: Role, target: str, name: str = "move") -> None:
    steps = pipeline(WsfcKind.GROUP, before.id, "Move-ClusterGroup", Node=run.original(Node, target).name, Wait=0)
    await run.send(name, Call(steps, once=True), has_left(before))


def has_left(before: Role) -> Check[bool]:
    """Return the check that a move of any kind has begun."""

    def result(view: View) -> bool:
        role = view.item(Role, before.id)
        is_moving = role.status in LIVE_STATUSES or role.state is not before.state
        return role.owner != before.owner or is_moving

    return Check(result, [before.id])


async def wait_for_arrival(run: Run, before: Role, target: str, name: str = "move") -> None:
    standstill = Standstill()
    goals = ARRIVED.get(before.state, AT_REST)

    def has_arrived(view: View) -> bool:
        role = view.item(Role, before.id)
        is_served = not lost_node(view.state, role.owner)
        if role.owner == target and role.state in goals and is_served:
            return True
        waits = wait_reason(role)
        run.report(waits or _stage(role, target), is_waiting=bool(waits))
        is_working = is_served and (role.state is RoleState.PENDING or bool(waits))
        if standstill.is_reached(view, is_working=is_working, has_proof=shows_attempt(view.state, before, target)):
            raise Failed(_failure(view.state, role, before.owner, target))
        return False

    await run.wait(f"{name}: end", Check(has_arrived, [before.id]))
    await read_machine_of(run, before.id)


def _stage(role: Role, target: str) -> Message:
    if role.owner == target:
        return say("windows-move-arriving", node=target)
    return say("windows-move-leaving", target=target)


def _failure(state: State, role: Role, source: str, target: str) -> Message:
    why = to_parameter([lost_node(state, source, target) or role.information or say("windows-role-see-events")])
    if role.owner == target:
        return say("windows-moved-not-online", node=target, why=why)
    return say("windows-not-moved", node=role.owner, target=target, why=why)


def _core_group(state: State) -> str:
    """Its name is translated, its type is not."""
    for role in state.all(Role):
        if role.type is RoleType.CORE:
            return role.id
    raise Failed(say("no-such-object"))
