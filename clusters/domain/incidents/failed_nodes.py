"""Which nodes have failed according to the open incidents, and what their state shows about that."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE, is_missing, may_lack_quorum, waits_for_quorum
from clusters.domain.incidents.node_evidence import Absence
from clusters.domain.incidents.orderly_stops import NODE_LEFT, ONLY_COROSYNC
from clusters.domain.incidents.rules import is_node_failure
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

CUT_OFF = "node-unreachable-for-nodes"
CONDEMNED = "node-unclean-online"
NOT_IN_COROSYNC = "node-not-in-corosync"


def failed_nodes(incidents: Iterable[Incident], state: State) -> dict[str, Incident]:
    """Return the incident of each failed node, by its id. Nodes that only wait for the quorum have not failed."""
    failed: dict[str, Incident] = {}
    for incident in incidents:
        if is_node_failure(incident.rule) and incident.is_open and incident.cause_ended_at is None:
            node = state.find(Node, incident.subject.id)
            if node and node.state not in IN_SERVICE:
                failed.setdefault(node.id, incident)
        elif _lacks_quorum(incident, state):
            failed |= {node.id: incident for node in state.nodes() if is_missing(node) and not is_guest_node(node)}
    return failed


def with_signs(absence: Absence, node: Node, incident: Incident, at: datetime) -> Absence:
    """Return the absence with what the node's present state adds. Of each sign, the first time counts."""
    if node.information.code == CUT_OFF and absence.cut_off_at is None:
        absence = replace(absence, cut_off_at=at)
    if node.information.code == CONDEMNED and absence.condemned_at is None:
        absence = replace(absence, condemned_at=at)
    if node.information.code == ONLY_COROSYNC and absence.stopped_at is None:
        absence = replace(absence, stopped_at=at)
    return replace(absence, lacked_quorum=absence.lacked_quorum or not is_node_failure(incident.rule))


def was_stopped(former: Node | None) -> bool:
    """Return whether Pacemaker had been stopped in order on the node, before that counted as a failure."""
    return former is not None and former.information.code in (ONLY_COROSYNC, NODE_LEFT)


def removal_hint(node: Node) -> Message:
    """Return how to remove a node that can never return, or NOTHING."""
    return next((remark for remark in node.remarks if remark.code == NOT_IN_COROSYNC), NOTHING)


def _lacks_quorum(incident: Incident, state: State) -> bool:
    """While Pacemaker elects a coordinator, the quorum and all nodes are unknown. After a shutdown, none failed."""
    if incident.summary.code == SHUT_DOWN_OUTSIDE:
        return False
    is_lost = waits_for_quorum(incident) and state.cluster.has_quorum is not None
    return is_lost or may_lack_quorum(incident, state)
