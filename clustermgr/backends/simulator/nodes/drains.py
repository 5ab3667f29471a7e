"""Drains nodes: how each role leaves, and what follows at the end (D05-D13)."""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Drain
from clustermgr.backends.simulator.quorum import services
from clustermgr.backends.simulator.roles import moves, role_changes, start_order, status, transfers
from clustermgr.backends.simulator.roles.companions import required_node
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clustermgr.backends.simulator.storage import maintenance_mode, ownership
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import PauseNode
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import Phase
from clusters.domain.placement import backups
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.recovery import MoveMethod, by_priority
from clusters.domain.states import DrainState, RoleState

TARGET_LEFT = "target-not-up"


def begin(engine: Engine, drain: Drain) -> None:
    """Move every role off the node, by priority."""
    for role in engine.facts.roles_on(drain.node):
        engine.stayed.pop(role.id, None)
    drain.awaited = _arriving(engine, drain.node)
    drain.pending = [*drain.awaited]
    drain.total = len(drain.pending)
    engine.drains[drain.node] = drain
    _move_roles(engine, drain, _movable(engine, drain))
    _end_when_done(engine, drain)


def role_ended(engine: Engine, role: str, failure: Message) -> None:
    """Continue a drain that waits for the role: it has left the node, could not leave, or can leave now."""
    if role in engine.stayed and not failure and not _is_still_there(engine, role):
        _left_later(engine, role)
    for drain in [drain for drain in engine.drains.values() if role in drain.pending]:
        if role in drain.awaited:
            engine.after(0, f"drain:{drain.node}", "drain-goes-on", drain.node)
        else:
            _role_left(engine, drain, role, failure)


def _is_still_there(engine: Engine, identity: str) -> bool:
    """Return whether the role is on a node whose drain is running or has stopped."""
    role = engine.facts.find(Role, identity)
    return role is not None and engine.facts.node(role.owner).drain in status.UNFINISHED


def _left_later(engine: Engine, role: str) -> None:
    """Update the node that the role may have left after the drain had stopped."""
    for node in engine.facts.all(Node):
        # If all roles have left, the drain has failed because of the storage.
        if node.drain is not DrainState.FAILED or node.information.code in maintenance_mode.FAILURES:
            continue
        here = [hosted.id for hosted in engine.facts.roles_on(node.id)]
        if not here:
            engine.stayed.pop(role, None)
            engine.change(node, drain=DrainState.DRAINED, drain_done=node.drain_total, information=NOTHING)
        elif role not in here and (left := [other for other in here if other in engine.stayed]):
            engine.stayed.pop(role, None)
            engine.change(node, drain_done=node.drain_total - len(left), information=_reason(engine, left))


def forget_reasons(engine: Engine, node: str) -> None:
    """Forget why roles stayed on the node, because it is in service again."""
    for role in engine.facts.roles_on(node):
        if engine.stayed.pop(role.id, None):
            status.refresh(engine, role.id)


def _reason(engine: Engine, roles: list[str]) -> Message:
    """Return which roles could not leave, and why the first one could not."""
    why = to_parameter((engine.stayed[roles[0]],))
    names = [engine.facts.role(role).name for role in roles]
    if len(names) == 1:
        return say("drain-stopped", role=names[0], why=why)
    return say("drain-stopped-by-several", roles=", ".join(names), role=names[0], why=why)


def continue_drain(engine: Engine, node: str) -> None:
    """Timer: a change for which a drain waited has ended; move the roles that are still on the node."""
    drain = engine.drains.get(node)
    if drain is None:
        return
    capacity = free_capacity(engine)
    with engine.caused_by(drain.why):
        for identity in [role for role in drain.awaited if not _is_changing(engine, role)]:
            drain.awaited.remove(identity)
            role = engine.facts.find(Role, identity)  # it may have been removed
            if role and role.owner == node:
                _move_role(engine, drain, role, capacity)
            else:
                drain.pending.remove(identity)
        # If the last role cannot leave, the drain has ended already.
        if engine.drains.get(node) is drain:
            _report_progress(engine, drain)
    _end_when_done(engine, drain)


def _role_left(engine: Engine, drain: Drain, role: str, failure: Message) -> None:
    if role not in drain.pending:
        return
    if failure.code == TARGET_LEFT and not drain.target and engine.facts.role(role).owner == drain.node:
        drain.awaited.append(role)  # its queued move has lost its target, so choose another one
        engine.after(0, f"drain:{drain.node}", "drain-goes-on", drain.node)
        return
    drain.pending.remove(role)
    if failure:
        _record_failure(engine, drain, role, failure)
    elif drain.remember and not required_node(engine, engine.facts.role(role)):
        with engine.caused_by(drain.why):
            engine.change(engine.facts.role(role), home=drain.node)
    with engine.caused_by(drain.why):
        _report_progress(engine, drain)
    _end_when_done(engine, drain)


def cancel(engine: Engine, drain: Drain) -> None:
    """Cancel the drain: roles that have not begun to move stay, and the node stays paused."""
    del engine.drains[drain.node]
    for role in list(drain.pending):
        transfers.cancel(engine, role)
    with engine.caused_by(drain.why):
        engine.change(engine.facts.node(drain.node), drain=DrainState.NONE, drain_done=0, drain_total=0)
        if drain.afterwards:
            services.refresh_node(engine, drain.node)  # it is not shutting down any more
    engine.report(drain.task, Phase.CANCELLED, say("cancelled-by-user"))


def node_lost(engine: Engine, node: str) -> None:
    """End the drain of a lost node."""
    drain = engine.drains.pop(node, None)
    if drain is not None:
        engine.change(engine.facts.node(node), drain=DrainState.NONE, drain_done=0, drain_total=0)
        engine.finish(drain.task, say("node-lost", node=node))


def quorum_lost(engine: Engine) -> None:
    """End all drains, because nothing can move without quorum."""
    for drain in list(engine.drains.values()):
        del engine.drains[drain.node]
        engine.change(engine.facts.node(drain.node), drain=DrainState.NONE, drain_done=0, drain_total=0)
        engine.finish(drain.task, say("quorum-lost"))


def _movable(engine: Engine, drain: Drain) -> list[Role]:
    """Return the roles on the node that can still leave. A replica leaves after its test machine."""
    roles = by_priority(engine.facts.roles_on(drain.node))
    return [role for role in roles if role.id not in drain.failed and required_node(engine, role) != drain.node]


def _move_roles(engine: Engine, drain: Drain, roles: list[Role]) -> None:
    drain.pending[:0] = [role.id for role in roles]
    drain.total += len(roles)
    with engine.caused_by(drain.why):
        _report_progress(engine, drain)
        capacity = free_capacity(engine)
        for role in roles:
            _move_role(engine, drain, engine.facts.role(role.id), capacity)


def _move_role(engine: Engine, drain: Drain, role: Role, capacity: Capacity) -> None:
    if _is_changing(engine, role.id):
        drain.awaited.append(role.id)
        return
    if drain.gentle and (locked := backups.move_refusal(role)):
        _role_left(engine, drain, role.id, locked)
        return
    # Stopping the service (D14) takes roles offline with their offline action, as it does without a drain.
    method = _method(engine, role) if drain.gentle else MoveMethod.MOVE
    way = {MoveMethod.LIVE: ArrivalMethod.LIVE, MoveMethod.QUICK: ArrivalMethod.SAVED}.get(method, ArrivalMethod.STARTS)
    placed = role if role.state not in INACTIVE or role.persistent_online else replace(role, memory_mb=0)
    # If no node is fit for a live migration, Windows tries one, and reports why it fails.
    target = drain.target or required_node(engine, role) or placement.best(placed, capacity, {drain.node}, way)
    limits = capacity if placed is role else capacity.without_needs()
    target = target or placement.best(placed, limits, {drain.node})
    refused = placement.refusal(placed, target, limits) if target else placement.why_nowhere(placed, limits)
    if refused and placement.refusal(placed, target, limits, way):
        _role_left(engine, drain, role.id, refused)
        return
    capacity.add_role(placed, target)
    if role.id in engine.awaiting_providers and role.state in INACTIVE:
        start_order.wait_on(engine, role.id, target, drain.why)  # a change would start it before its providers
        _role_left(engine, drain, role.id, NOTHING)
        return
    if waiting := start_order.stop_waiting(engine, role.id):
        role_changes.release(engine, waiting, say("interrupted-by-operation", by=drain.why.cause))
    moves.move(engine, role, target, drain.why, method)


def _arriving(engine: Engine, node: str) -> list[str]:
    """Return the roles that are moving to the node."""
    roles = [engine.facts.role(identity) for identity in engine.role_changes.keys() | engine.transfers.keys()]
    return sorted(role.id for role in roles if role.owner != node and role.target == node)


def _is_changing(engine: Engine, role: str) -> bool:
    return role in engine.transfers or role in engine.role_changes or f"role/{role}" in engine.jobs


def _method(engine: Engine, role: Role) -> MoveMethod:
    """Return how the role leaves: running virtual machines by their priority (D05-D07), all others by a plain move."""
    migration = engine.migration_of(role)
    return migration.method(engine, role) if migration and role.state is RoleState.ONLINE else MoveMethod.MOVE


def _record_failure(engine: Engine, drain: Drain, role: str, failure: Message) -> None:
    drain.failed.append(role)
    engine.stayed[role] = failure
    why = to_parameter((failure,))
    engine.log(1137, Key("role", role), drain.node, role=engine.facts.role(role).name, node=drain.node, why=why)
    with engine.caused_by(drain.why):
        status.refresh(engine, role)


def _report_progress(engine: Engine, drain: Drain) -> None:
    node = engine.facts.node(drain.node)
    moved = drain.total - len(drain.pending) - len(drain.failed)
    engine.change(node, drain=DrainState.DRAINING, drain_done=moved, drain_total=drain.total)
    share = moved / drain.total if drain.total else 1.0
    engine.report(drain.task, Phase.RUNNING, say("draining", done=moved, total=drain.total), share)


def _end_when_done(engine: Engine, drain: Drain) -> None:
    """End the drain when no role can leave any more. The node stays paused, also if roles could not leave (D10)."""
    if drain.pending or engine.drains.get(drain.node) is not drain:
        return
    # A role may have arrived meanwhile: an evicted node gives its roles to other nodes.
    if arrived := _movable(engine, drain):
        _move_roles(engine, drain, arrived)
        return
    here = {role.id for role in engine.facts.roles_on(drain.node)}
    drain.failed = [role for role in drain.failed if role in here]  # others were deleted or moved meanwhile
    del engine.drains[drain.node]
    with engine.caused_by(drain.why):
        # Disks move last, because a cancelled drain leaves them where they are.
        ownership.move_disks_away(engine, drain.node, remember=drain.remember)
        of_pool = NOTHING if drain.failed or drain.afterwards else maintenance_mode.node_drained(engine, drain.node)
        state = DrainState.FAILED if drain.failed or of_pool else DrainState.DRAINED
        node = engine.change(engine.facts.node(drain.node), drain=state)
        reason = _reason(engine, drain.failed) if drain.failed else of_pool or node.information
        if state is DrainState.FAILED:
            engine.log(1677, Key("node", node.id), node.id, node=node.name, why=to_parameter((reason,)))
        services.refresh_node(engine, node.id, reason)
    failure = say("drain-failed", roles=",".join(drain.failed)) if drain.failed else of_pool
    if drain.afterwards:
        engine.after(0, f"drained:{drain.node}", "drained", drain.node, drain.afterwards, drain.task)
    elif _is_repeated(engine, drain):
        engine.carry_out(drain.task, PauseNode(drain.node, target=drain.target))
    else:
        engine.finish(drain.task, failure)


def _is_repeated(engine: Engine, drain: Drain) -> bool:
    """Return whether a backup has begun during a drain of the console, whose guard then waits for its end."""
    reasons = (engine.stayed.get(role, NOTHING).code for role in drain.failed)
    return bool(engine.tables.guards) and engine.is_open(drain.task) and backups.BACKED_UP in reasons
