"""Finds out what a move waits for that Pacemaker has not started yet. Pure.

Pacemaker observes its own limits (`migration-limit` for each node), and plans again only when all work has ended.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.instances import ACTIVE_STATES, MIGRATING
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveConstraint, read_moves
from clustermgr.backends.pacemaker.state.remarks import CHANGING_STATES, busy_roles
from clustermgr.backends.pacemaker.state.staying_roles import roles_on
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, Phase, Task

START_GRACE = timedelta(seconds=4)  # within this time after a request, Pacemaker normally starts the move
BUSY = frozenset({MIGRATING, "Starting", "Stopping"})


def waiting_reason(move: MoveConstraint, unit: Unit, view: View, now: datetime) -> Message:
    """Return what the move of a role waits for, or NOTHING."""
    if any(member.role not in ACTIVE_STATES for member in unit.members):
        return NOTHING
    if reason := migration_limit_reason(move, unit, view):
        return reason
    if busy := [other for other in view.monitor.units if other.id != unit.id and _has_state(other, BUSY)]:
        return say("waits-for-moves", behind=_names(busy))
    return say("move-not-started") if now - requested_at(move, now) >= START_GRACE else NOTHING


def migration_limit_reason(move: MoveConstraint, unit: Unit, view: View) -> Message:
    """Return that source or target have the maximum number of migrations, or NOTHING."""
    nodes = _source_and_target(unit, view) | ({_node_id(move.node, view)} if not move.away else set())
    migrating = [other for other in view.monitor.units if other.id != unit.id and _has_state(other, {MIGRATING})]
    on_same_nodes = [other for other in migrating if _source_and_target(other, view) & nodes]
    limit = _migration_limit(view)
    if not limit or len(on_same_nodes) < limit:
        return NOTHING
    node = min(nodes & {end for other in on_same_nodes for end in _source_and_target(other, view)})
    return say("migration-limit", node=node, limit=limit, behind=_names(on_same_nodes))


def requested_at(move: MoveConstraint, now: datetime) -> datetime:
    """Return the time of the request, in cluster time."""
    return move.until - EXPIRES_AFTER if move.until else now


def roles_to_leave(node: str, view: View) -> Message:
    """Return the roles that still have to leave a drained node and those they wait for, or NOTHING. The last step of a
    drain waits for migrations between other nodes."""
    migrating = [unit for unit in view.monitor.units if _has_state(unit, {MIGRATING})]
    if migrating and not roles_on(node, view):
        return say("drain-completes-later", roles=_names(migrating))
    on_node = [unit for unit in view.monitor.units if unit.kind in ("resource", "group") and node in unit.nodes]
    moving = [unit for unit in on_node if _has_state(unit, BUSY)]
    rest = [unit for unit in on_node if unit not in moving]
    return say("roles-still-moving", roles=_names(rest), behind=_names(moving)) if rest and moving else NOTHING


def is_anything_migrating(view: View) -> bool:
    return any(_has_state(unit, {MIGRATING}) for unit in view.monitor.units)


def work_in_progress(members: Iterable[Instance], view: View) -> Task | None:
    """Return the work in progress, after which Pacemaker plans again; None if it is idle."""
    ids = {member.id for member in members}
    own_roles = [unit.id for unit in view.monitor.units if any(member.id in ids for member in unit.members)]
    others = [role for role in busy_roles(view.monitor) if role not in own_roles]
    if any(member.role in CHANGING_STATES or member.pending for member in members) or _is_being_probed(ids, view):
        return RUNNING
    if pending := next((fencing for fencing in view.monitor.fencings if fencing.status == "pending"), None):
        return Task(Phase.RUNNING, message=say("fencing-in-progress", node=pending.target, action=pending.action))
    if others:
        return Task(Phase.RUNNING, message=say("waits-for-moves", behind=",".join(others)))
    # Without a coordinator, Pacemaker does not plan. And other members of the same role may have to come first.
    return RUNNING if not view.monitor.dc or set(own_roles) & set(busy_roles(view.monitor)) else None


def _is_being_probed(ids: Iterable[str], view: View) -> bool:
    """Return whether Pacemaker is checking where the role is running, as after a clean-up."""
    online = {node.name for node in view.monitor.nodes if node.online is True}
    done = (operation for identity in ids for operation in view.cib.operations.get(identity, ()))
    return any(identity.rc == RC_PENDING and identity.node in online for identity in done)


def _has_state(unit: Unit, states: Iterable[str]) -> bool:
    return any(member.role in states for member in unit.members)


def _source_and_target(unit: Unit, view: View) -> set[str]:
    """Return the ids of source and target."""
    targets = {_node_id(move.node, view) for move in read_moves(view.cib) if move.role == unit.id and not move.away}
    return targets | set(unit.nodes)


def _node_id(node: str, view: View) -> str:
    return next((identity for identity, name in view.cib.node_names.items() if name == node), node)


def _migration_limit(view: View) -> int:
    """Return the limit of migrations; 0 for none."""
    text = view.cib.options.get("migration-limit", "")
    return int(text) if text.isascii() and text.isdigit() and len(text) < 5 else 0


def _names(units: Iterable[Unit]) -> str:
    return ",".join(sorted(unit.id for unit in units))
