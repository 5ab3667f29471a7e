"""Checks with the scheduler's plan whether Pacemaker would carry out a move, before it is written. Pure.

A move is a constraint among others: failures, rules, capacity and dependencies also count. If no node is left, a move
to the best possible node would only stop the role, and a move to a selected node would wait until it expires.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import chain

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.forecasting.scheduler import Plan
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveConstraint
from clustermgr.backends.pacemaker.state.placement_reasons import explain_refusal
from clustermgr.backends.pacemaker.state.roles import is_wanted
from clusters.domain.messages import NOTHING, Message, say, to_parameter

POSSIBLE = frozenset({"why-node-possible", "why-node-unknown"})  # no reason against the node
MAX_REASONS = 6


def refusals(planned: Sequence[MoveConstraint], plan: Plan, view: View) -> dict[str, Message]:
    """Return why moves would not reach their target, by operation key. Only the final node counts."""
    reasons = ((move.key, _refusal(move, plan, view)) for move in planned)
    return {key: message for key, message in reasons if message}


def refusals_without_plan(planned: Iterable[MoveConstraint], unshown: Container[str] = ()) -> dict[str, Message]:
    """Return the refused moves if the scheduler gave no plan. Moves to the best node are refused, because they could
    stop a role. `unshown` are the keys of those whose target the console has chosen, and nobody has seen."""
    return {move.key: say("best-node-unknown", role=move.role) for move in planned if move.away or move.key in unshown}


def drain_refusal(roles: Iterable[Unit], plan: Plan, view: View) -> Message:
    """Return which of these running roles a drain would stop, and why, or NOTHING."""
    after = {unit.id: {member.id for member in unit.members if member.nodes} for unit in plan.units}
    stopped = [unit for unit in roles if not _to_keep_running(unit, view) <= after.get(unit.id, set())]
    planned_view = replace(view, monitor=replace(view.monitor, units=plan.units))
    return _would_stop({unit: _other_nodes_refusals(unit, view, planned_view) for unit in stopped})


def unplanned_drain_refusal(roles: Iterable[Unit], view: View) -> Message:
    """Return the same without a plan: the roles that no other node can run according to the known rules."""
    reasons = {unit: _other_nodes_refusals(unit, view, view) for unit in roles if _to_keep_running(unit, view)}
    stopped = {unit: why for unit, why in reasons.items() if not any(message.code in POSSIBLE for message in why)}
    return _would_stop(stopped)


def _to_keep_running(unit: Unit, view: View) -> set[str]:
    """Return the ids of the members that are running and should continue to run."""
    running = (member for member in unit.members if member.nodes and not member.orphaned)
    return {member.id for member in running if is_wanted(unit, view.cib, member)}


def _would_stop(stopped: Mapping[Unit, Sequence[Message]]) -> Message:
    if not stopped:
        return NOTHING
    reasons = list(dict.fromkeys(chain.from_iterable(stopped.values())))[:MAX_REASONS]
    return say("drain-would-stop", roles=",".join(unit.id for unit in stopped), why=to_parameter(reasons))


def _other_nodes_refusals(unit: Unit, view: View, planned_view: View) -> list[Message]:
    """Return the reasons why the other nodes cannot run the role."""
    others = [node for node in view.monitor.nodes if node.id not in unit.nodes]
    return list(dict.fromkeys(reason for node in others for reason in explain_refusal(unit, node, view, planned_view)))


def _refusal(move: MoveConstraint, plan: Plan, view: View) -> Message:
    unit = find_unit(view, move.role)
    if unit is None or not _reaches_target(move, plan, view):
        code = "no-better-node" if move.away else "would-not-be-placed-there"
        reasons = _reasons(move, unit, plan, view) if unit else ()
        return say(code, role=move.role, node=move.node, why=to_parameter(reasons))
    migrating = {resource for resource, task in plan.operations if task == "migrate_to"}
    # A role without any operation has arrived since the last observation.
    restarted = {resource for resource, _ in plan.operations} - migrating
    is_restarted = any(member.id in restarted for member in unit.members)
    return say("would-be-restarted", role=move.role) if move.live and is_restarted else NOTHING


def _reaches_target(move: MoveConstraint, plan: Plan, view: View) -> bool:
    unit = next((unit for unit in plan.units if unit.id == move.role), None)
    target_ids = {node.id for node in view.monitor.nodes if node.name == move.node}
    owners = [set(member.nodes) for member in unit.members] if unit else []
    return bool(owners) and all(nodes and bool(nodes & target_ids) is not move.away for nodes in owners)


def _reasons(move: MoveConstraint, unit: Unit, plan: Plan, view: View) -> Iterable[Message]:
    others = [node for node in view.monitor.nodes if node.id not in unit.nodes]
    nodes = others if move.away else [node for node in others if node.name == move.node]
    planned_view = replace(view, monitor=replace(view.monitor, units=plan.units))
    return dict.fromkeys(reason for node in nodes for reason in explain_refusal(unit, node, view, planned_view))
