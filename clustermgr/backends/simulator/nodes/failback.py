"""Failback: roles return to their preferred owner, or to the node from which a drain moved them."""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.roles import moves, transfers
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase
from clusters.domain.placement import backups, recovery
from clusters.domain.placement import choice as placement
from clusters.domain.placement.recovery import MoveMethod, by_priority
from clusters.domain.states import NodeState, RoleState

CHECK_MS = 1_000


def nodes_available(engine: Engine, *usable: str) -> None:
    """Use nodes that are available again: for roles that wait, and for failback to preferred owners (P11-P15)."""
    engine.after(0, "reconsider", "reconsider")
    nodes = engine.facts.nodes()
    for role in by_priority(role for role in engine.facts.all(Role) if role.failback):
        # Only a node that becomes available starts failback. A role that a user moved away stays until then.
        if role.owner and recovery.failback_target(role, nodes) in usable:
            _plan(engine, role)


def policy_changed(engine: Engine, role: str) -> None:
    """Apply a changed failback window to a role that waits for it."""
    if engine.timeline.is_running(f"failback:{role}"):
        _plan(engine, engine.facts.role(role))


def _plan(engine: Engine, role: Role) -> None:
    """Start the timer that moves the role back now, or when its failback window opens."""
    opens = recovery.failback_opens(role, engine.local_time())
    wait = int((opens - engine.moment()).total_seconds() * 1000)
    engine.after(wait, f"failback:{role.id}", "failback", role.id)


def fail_back(engine: Engine, role_id: str) -> None:
    """Timer: move the role to its preferred owner, if that is still possible."""
    role = engine.facts.role(role_id)
    target = recovery.failback_target(role, engine.facts.nodes())
    if not target or recovery.failback_opens(role, engine.local_time()) > engine.local_time():
        return
    _return(engine, role, target, say("preferred-owner-up", node=target))


def return_drained(engine: Engine, node: str, operation: str) -> None:
    """Return the roles that a drain moved from this node (D11); the task ends when they have arrived."""
    drained = by_priority(role for role in engine.facts.all(Role) if role.home == node)
    for role in drained:
        engine.change(role, home="")
        _return(engine, engine.facts.role(role.id), node, say("drained-from", node=node), operation)
    check_returned(engine, node, operation, *(role.id for role in drained))


def check_returned(engine: Engine, node: str, operation: str, *roles: str) -> None:
    """Timer: report how many of the roles have returned."""
    if not engine.is_open(operation):
        return
    returning = _returning(engine, operation)
    if returning:
        done = len(roles) - len(returning)
        engine.report(operation, Phase.RUNNING, say("roles-return", done=done, total=len(roles)), done / len(roles))
        engine.after(CHECK_MS, f"returns:{operation}", "roles-return", node, operation, *roles)
        return
    missing = [role for role in roles if (found := engine.facts.find(Role, role)) and found.owner != node]
    if remark := backups.excused_from_failback([engine.facts.role(role) for role in missing]):
        engine.report(operation, Phase.SUCCEEDED, remark)
        return
    engine.finish(operation, say("roles-not-returned", roles=",".join(missing)) if missing else NOTHING)


def cancel(engine: Engine, operation: str) -> None:
    """Cancel the return of the roles that can still stay where they are."""
    if not engine.timeline.is_running(f"returns:{operation}"):
        return
    for role in _returning(engine, operation):
        transfers.cancel(engine, role)
    engine.report(operation, Phase.CANCELLED, say("cancelled-by-user"))


def _returning(engine: Engine, operation: str) -> list[str]:
    """Return the roles that are moving because of the operation."""
    causes = {role: change.why for role, change in engine.role_changes.items()}
    causes |= {role: transfer.why for role, transfer in engine.transfers.items()}
    return [role for role, why in causes.items() if why.operation == operation]


def forget_drained(engine: Engine, node: str) -> None:
    """Forget which roles a drain moved from this node (D12)."""
    for role in engine.facts.all(Role):
        if role.home == node:
            engine.change(role, home="")


def _return(engine: Engine, role: Role, node: str, evidence: Message, operation: str = "") -> None:
    if backups.move_refusal(role):
        return
    busy = {*engine.role_changes, *engine.awaiting_providers, *engine.transfers, *engine.waiting}
    up = engine.facts.node(node).state is NodeState.UP
    placed = role if role.state not in INACTIVE or role.persistent_online else replace(role, memory_mb=0)
    if role.owner == node or role.id in busy or not up or placement.refusal(placed, node, free_capacity(engine)):
        return
    migration = engine.migration_of(role)
    method = migration.method(engine, role) if migration and role.state is RoleState.ONLINE else MoveMethod.MOVE
    engine.log(1154, None, node, role=role.name, target=node)
    moves.move(engine, role, node, ChangeReason(Cause.FAILBACK, evidence, operation), method)
