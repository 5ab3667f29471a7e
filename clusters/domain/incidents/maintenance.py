"""Decides which problems maintenance explains. They open no incident."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from clusters.domain import quorum
from clusters.domain.commands import FenceNode
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.domain.values.role_statuses import WAITING_STATUSES

STOPPED_IN_ORDER = "node-left"  # the message of a node whose cluster service was stopped
NOT_RETURNED = "patching-node-not-returned"
HELD = frozenset({"resource-unmanaged", "why-stopped-by-administrator", "why-all-stopped", "why-ticket-missing"})
"""Reasons for which a role stays offline although it is wanted online: administrators decided so."""

STATE_FIELDS = frozenset({"state", "status", "has_quorum"})
"""The fields of objects that show their state."""

Last = Mapping[Key, Transition]
"""The last change of state of each object, if it is known."""


def explains(problem: ObjectProblem, state: State, last: Last, losing: Collection[str] = ()) -> bool:
    """Return whether a user caused the problem on purpose. `losing` are the nodes that just lost running roles."""
    item = state.get(problem.subject)
    change = last.get(problem.subject)
    if problem.summary.code == NOT_RETURNED:
        return False
    if isinstance(item, Node):
        return problem.rule == RuleCode.NODE_DOWN and _is_in_maintenance(item, change, losing)
    if isinstance(item, Role):
        is_stopped = item.state is RoleState.OFFLINE and item.status not in WAITING_STATUSES and is_planned(change)
        return is_stopped and problem.rule != RuleCode.REPLICATION  # a replica is off while it receives changes
    if problem.rule != RuleCode.QUORUM:
        return False
    if not state.cluster.has_quorum:
        return is_planned(change)
    away = {node.id for node in state.nodes() if _is_in_maintenance(node, last.get(key_of(node)), losing)}
    return bool(away) and margin_with(away, state) > state.cluster.survives


def is_about_to_start(problem: ObjectProblem, state: State, starting: Collection[str]) -> bool:
    """Return whether a role is only off because its requested start has not begun.

    Pacemaker first ends its running actions. If the start fails, the problem is judged again.
    """
    role = state.get(problem.subject)
    if not isinstance(role, Role) or problem.rule != RuleCode.ROLE_FAILED or role.id not in starting:
        return False
    return role.state is RoleState.OFFLINE and role.status not in WAITING_STATUSES


def is_planned(last: Transition | None) -> bool:
    """Return whether a user requested the change, in the console or elsewhere."""
    return last is not None and (last.cause in (Cause.USER, Cause.DRAIN) or bool(last.operation))


def is_held(role: Role) -> bool:
    """Return whether administrators keep the role offline."""
    reasons = (role.information, *role.placement_reasons)
    return role.state is RoleState.OFFLINE and any(reason.code in HELD for reason in reasons)


def _is_in_maintenance(node: Node, last: Transition | None, losing: Collection[str]) -> bool:
    """Return whether the node is down on purpose. A paused one may restart, if its roles had left before."""
    if node.state is not NodeState.DOWN:
        return False
    if node.id in losing and last and dict(last.evidence.params).get("action") == FenceNode.name:
        return False  # its roles have lost their power, as in any failure
    return is_planned(last) or node.information.code == STOPPED_IN_ORDER or (node.paused and node.id not in losing)


def margin_with(away: Collection[str], state: State) -> int:
    """Return how many nodes could fail if these were running."""
    ballot = quorum.ballot_of(state)
    voters = tuple(replace(voter, up=voter.up or voter.id in away) for voter in ballot.voters)
    return quorum.survives(quorum.adjust(replace(ballot, voters=voters)))
