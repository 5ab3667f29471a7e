"""Whether an incident is about a lost quorum, and which nodes the cluster lacks."""

from clusters.domain.addresses import is_remote
from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE

SERVICE_STOPPED = "windows-cluster-service-stopped"
STOPPED_WITH_CLUSTER = "service-stopped"
SERVICES_STOPPED = frozenset({SERVICE_STOPPED, STOPPED_WITH_CLUSTER, "cluster-service-stopped"})
"""The information of a node that responds, but whose Cluster service or Pacemaker is stopped."""
SHUT_DOWN_OUTSIDE = "incident-shut-down-outside"
START_FAILED = "incident-start-failed"
PACEMAKER_STOPPED = "incident-pacemaker-stopped"
LOST = frozenset({"incident-no-quorum", "incident-frozen", START_FAILED, PACEMAKER_STOPPED})
QUORUM_IN_DOUBT = "incident-quorum-in-doubt"
WITHOUT_QUORUM = frozenset({"no-view-with-quorum", "waits-for-all-nodes", "no-quorum-demotes", "no-quorum-fences"})
"""What all nodes of a Pacemaker cluster say then. Those that do not respond are unknown."""


def waits_for_quorum(incident: Incident) -> bool:
    """Return whether the roles of the incident wait until the cluster has its quorum again."""
    is_lost = incident.summary.code in (*LOST, SHUT_DOWN_OUTSIDE)
    return is_lost and incident.is_open and incident.cause_ended_at is None


def may_lack_quorum(incident: Incident, state: State) -> bool:
    """Return whether no node returns the cluster, and some report a stopped service. The others may have quorum."""
    if incident.rule != RuleCode.NO_RESPONSE or not incident.is_open:
        return False
    return has_stopped_services(state)


def has_stopped_services(state: State) -> bool:
    """Return whether stopped services may have cost the quorum. With quorum, Pacemaker can be stopped on any node."""
    return not state.cluster.has_quorum and any(node.information.code in SERVICES_STOPPED for node in state.nodes())


def counts_as_stopped(state: State) -> bool:
    """Return whether at least half of the nodes say that they are stopped, and the others were down when last known.

    Silence proves no stop. So a node that was running stays unknown, and a silent majority may have formed the cluster.
    """
    members = [node for node in state.nodes() if not is_remote(node)]
    if {node.state for node in members} != {NodeState.DOWN}:
        return False
    stopped = [node for node in members if node.information.code in SERVICES_STOPPED]
    return 2 * len(stopped) >= len(members)


def is_shutting_down(state: State) -> bool:
    """Return whether all members of a Pacemaker cluster were told to stop. It has quorum until its roles have."""
    return any(remark.code == "all-nodes-shutting-down" for remark in state.cluster.remarks)


def runs_only_corosync(cluster: ClusterInfo) -> bool:
    """Return whether the cluster has stopped because Pacemaker has, although nodes still vote."""
    return any(remark.code == "corosync-without-pacemaker" for remark in cluster.remarks)


def is_missing(node: Node) -> bool:
    """Return whether the node neither is a member nor is known to wait for the others."""
    if node.information.code in WITHOUT_QUORUM:
        return node.state is NodeState.UNKNOWN
    return node.state not in IN_SERVICE and node.information.code not in (*SERVICES_STOPPED, "waiting-for-quorum")
