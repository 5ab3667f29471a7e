"""Decides which failures planned work explains. `plans` says for how long."""

from collections.abc import Collection, Sequence

from clusters.domain import quorum
from clusters.domain.bookings import may_run
from clusters.domain.commands import FenceNode
from clusters.domain.incidents.circumstances import Circumstances
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.orderly_stops import STOP_UNREAD, has_stopped_in_order
from clusters.domain.incidents.rules import IncidentLevel, RuleCode, family
from clusters.domain.items import Network, Node, Role, key_of
from clusters.domain.log import Cause, Transition
from clusters.domain.state import State
from clusters.domain.states import NetworkUse, NodeState, RoleState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.emptied_nodes import keeps_only_offline_roles

FENCING_FAILED = "node-fencing-failed"
NOT_RETURNED = "patching-node-not-returned"
HELD = frozenset({"resource-unmanaged", "why-stopped-by-administrator", "why-all-stopped", "why-ticket-missing"})
"""Reasons for which a role stays offline although it is wanted online: administrators decided so."""

STATE_FIELDS = frozenset({"state", "status", "has_quorum"})
"""The fields of objects that show their state."""


def unexplained(problems: Sequence[ObjectProblem], state: State, known: Circumstances) -> list[ObjectProblem]:
    """Return the problems that no planned work has caused. Nothing excuses one whose incident is open already."""
    away = _nodes_in_work(state, known) if problems else set()
    return [
        problem for problem in problems if problem.identity in known.open or not _explains(problem, state, known, away)
    ]


def _explains(problem: ObjectProblem, state: State, known: Circumstances, away: Collection[str]) -> bool:
    match problem.rule:
        case RuleCode.NODE_DOWN | RuleCode.NODE_ISOLATED:
            return problem.subject.id in away and problem.summary.code != NOT_RETURNED
        case RuleCode.NODE_TO_BE_FENCED:  # Pacemaker fences the nodes that it has not seen since its start
            node = state.find(Node, problem.subject.id)
            return bool(node and problem.summary.code != FENCING_FAILED and is_missing_since_shutdown(node, known))
        case RuleCode.QUORUM:
            is_at_risk = problem.level is IncidentLevel.WARNING
            return is_at_risk and bool(away) and quorum.survives_with(state, away) > state.cluster.survives
        case RuleCode.ROLES_TOGETHER:  # until they have failed back
            return bool(known.records.patched)
        case RuleCode.DRAIN_STUCK:
            drained = state.find(Node, problem.subject.id)
            return bool(drained and drained.id in known.records.patched and keeps_only_offline_roles(state, drained))
        case RuleCode.NETWORK_FAILED | RuleCode.STORAGE_NETWORK:
            return bool(away) and _may_be_direct_link(problem, state)
    return False


def _nodes_in_work(state: State, known: Circumstances) -> set[str]:
    """Return the nodes that are away on purpose, or on their way back from that."""
    nodes = [node for node in state.nodes() if node.state not in IN_SERVICE or node.paused]
    nodes = [node for node in nodes if (family(RuleCode.NODE_DOWN), key_of(node)) not in known.open]
    if not nodes or not state.cluster.has_quorum:
        return set()
    last = known.records.latest([key_of(node) for node in nodes if node.state is NodeState.DOWN])
    return {
        node.id
        for node in nodes
        if node.state is NodeState.JOINING
        or _is_in_maintenance(node, last.get(key_of(node)), known.losing)
        or _is_patched(node, state, known)
        or is_missing_since_shutdown(node, known)
    }


def is_missing_since_shutdown(node: Node, known: Circumstances) -> bool:
    """Return whether the node has left in a shutdown of its cluster, and has not joined after the start."""
    if node.state in IN_SERVICE:
        return False
    past = known.records.past
    departure = past.departures.get(key_of(node))
    return departure is not None and past.left_with_cluster(departure) and known.records.power is not None


def _is_patched(node: Node, state: State, known: Circumstances) -> bool:
    """While a node of Pacemaker restarts, it passes through states that look neither paused nor stopped in order."""
    if node.id not in known.records.patched or node.id in known.losing:
        return False
    return not any(map(may_run, state.roles_on(node.id)))


def _may_be_direct_link(problem: ObjectProblem, state: State) -> bool:
    """Two nodes are often cabled to each other, so the link of one goes down with the other."""
    network = state.find(Network, problem.subject.id)
    return len(state.all(Node)) == 2 and network is not None and network.use is not NetworkUse.CLUSTER_AND_CLIENT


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
    if is_planned(last) or has_stopped_in_order(node):
        return True
    return (node.paused or node.information.code == STOP_UNREAD) and node.id not in losing
