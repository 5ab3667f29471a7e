"""The possible targets of a move, and the reasons against others. Pure."""

from collections.abc import Container
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveConstraint, MoveKind, lease_end, read_moves
from clustermgr.backends.pacemaker.state.nodes import node_state
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import NodeState
from clusters.domain.values.scores import INFINITY

FORBIDDEN = -INFINITY
REQUIRED = INFINITY


def plan_move(key: str, unit: Unit, target: str, kind: MoveKind, view: View, now: datetime) -> MoveConstraint:
    """Return the move to a node; with "" away from the present one, so that Pacemaker chooses the target."""
    node = find_node(target or unit.members[0].nodes[0], view)
    is_only_preference = bool(target) and kind is MoveKind.LIVE
    lease = None if is_only_preference else lease_end(now)
    return MoveConstraint(
        key, unit.id, node.name if node else target, kind, away=not target, until=now + EXPIRES_AFTER, lease=lease
    )


def with_target(move: MoveConstraint, target: str, view: View, now: datetime) -> MoveConstraint:
    """Return a move to the best node as one to this target, if there is one."""
    if not (move.away and target):
        return move
    return plan_move(move.key, view.monitor.by_id[move.role], target, move.kind, view, now)


def target_refusal(unit: Unit, target: str, ended: Container[str], view: View) -> Message:
    """Return why the role cannot move there, or NOTHING. `ended` are keys of ended moves."""
    if conflict := _other_moves_refusal(unit, ended, view):
        return conflict
    if not target:
        return NOTHING if _has_other_owner(unit, ended, view) else say("no-possible-owner", role=unit.id)
    node = find_node(target, view)
    if node is None:
        return say("no-such-node", node=target)
    if node_state(node, view)[0] is not NodeState.UP:
        return say("target-not-available", node=node.name)
    return say("target-forbidden", node=node.name) if node.name in forbidden_nodes(unit, ended, view) else NOTHING


def forbidden_nodes(unit: Unit, ended: Container[str], view: View) -> frozenset[str]:
    """Return the names of nodes that constraints forbid, except those of ended moves, which will be deleted."""
    ids = {unit.id, *(member.id for member in unit.members)}
    ended_ids = {move.id for move in read_moves(view.cib) if move.key in ended}
    forbidding = (location for location in view.locations(ids) if location.score <= FORBIDDEN)
    return frozenset(location.node for location in forbidding if location.id not in ended_ids)


def _has_other_owner(unit: Unit, ended: Container[str], view: View) -> bool:
    available = [node for node in view.monitor.nodes if node_state(node, view)[0] is NodeState.UP]
    excluded = forbidden_nodes(unit, ended, view)
    return any(node.id not in unit.nodes and node.name not in excluded for node in available)


def _other_moves_refusal(unit: Unit, ended: Container[str], view: View) -> Message:
    """Return which other move or constraint conflicts with a move of this role, or NOTHING."""
    if any(move.role == unit.id and move.key not in ended and not move.withdrawn for move in read_moves(view.cib)):
        return say("role-is-moving", role=unit.id)
    for location in view.locations([unit.id]):
        if location.id.startswith("cli-prefer-") and location.score >= REQUIRED:
            return say("move-constraint-left", constraint=location.id)
    return NOTHING
