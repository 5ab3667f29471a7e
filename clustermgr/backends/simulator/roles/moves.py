"""Starts to move a role to another node, by any method."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import AS_CONFIGURED, SAVE, RoleChange, Transfer
from clustermgr.backends.simulator.roles import role_changes, transfers
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.items import Role
from clusters.domain.log import ChangeReason
from clusters.domain.messages import NOTHING, Message
from clusters.domain.placement import choice as placement
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.values.role_statuses import RoleStatus

MOVING = {MoveMethod.QUICK: (SAVE, RoleStatus.QUICK_MIGRATING), MoveMethod.MOVE: (AS_CONFIGURED, RoleStatus.MOVING)}


def move_away(
    engine: Engine, role: Role, why: ChangeReason, method: MoveMethod, *, target: str = "", task: str = ""
) -> Message:
    """Move a role to `target`, or to the best node; return why that is impossible, or NOTHING."""
    capacity = free_capacity(engine)
    target = target or placement.best(role, capacity, {role.owner})
    if not target:
        return placement.rank(engine.facts, role.id, {role.owner}, capacity).reason
    return move(engine, role, target, why, method, task=task)


def move(engine: Engine, role: Role, target: str, why: ChangeReason, method: MoveMethod, *, task: str = "") -> Message:
    """Move a role to a node that can host it."""
    if method is MoveMethod.LIVE:
        order = engine.timeline.count = engine.timeline.count + 1
        transfer = Transfer(role.id, role.owner, target, why, order, task)
        transfers.queue(engine, transfer)
        return NOTHING
    manner, word = MOVING.get(method, (method.value, RoleStatus.MOVING))
    tasks = [task] if task else []
    role_changes.begin(engine, RoleChange(role.id, target, why, manner, tasks, word))
    return NOTHING
