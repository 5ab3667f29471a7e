"""Whether an incident is about a lost quorum, and which nodes the cluster lacks."""

from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE

SERVICE_STOPPED = "windows-cluster-service-stopped"
QUORUM_IN_DOUBT = "incident-quorum-in-doubt"
WITHOUT_QUORUM = frozenset({"no-view-with-quorum", "waits-for-all-nodes", "no-quorum-demotes", "no-quorum-fences"})
"""What all nodes of a Pacemaker cluster say then. Those that do not respond are unknown."""


def waits_for_quorum(incident: Incident) -> bool:
    """Return whether the roles of the incident wait until the cluster has its quorum again."""
    is_lost = incident.summary.code in ("incident-no-quorum", "incident-frozen")
    return is_lost and incident.is_open and incident.cause_ended_at is None


def may_lack_quorum(incident: Incident, state: State) -> bool:
    """Return whether no node returns the cluster, and some report a stopped service. The others may have quorum."""
    if incident.rule != RuleCode.NO_RESPONSE or not incident.is_open:
        return False
    return has_stopped_services(state)


def has_stopped_services(state: State) -> bool:
    return any(node.information.code == SERVICE_STOPPED for node in state.nodes())


def is_missing(node: Node) -> bool:
    """Return whether the node neither is a member nor is known to wait for the others."""
    if node.information.code in WITHOUT_QUORUM:
        return node.state is NodeState.UNKNOWN
    return node.state not in IN_SERVICE and node.information.code not in (SERVICE_STOPPED, "waiting-for-quorum")
