"""Chooses the logs that can say something about a change. Each costs a session, so these are few."""

from collections.abc import Iterator

from clustermgr.backends.windows.history.episodes import Episode
from clustermgr.backends.windows.history.records import (
    CLUSTER_LOGS,
    HIGH_AVAILABILITY,
    MACHINE_MANAGEMENT,
    OPERATIONAL,
    SYSTEM,
)
from clusters.domain.incidents.orderly_stops import STOP_UNREAD
from clusters.domain.items import (
    ClusterInfo,
    Disk,
    Interface,
    Item,
    Network,
    Node,
    Resource,
    Role,
    VolumeAccess,
    Witness,
)
from clusters.domain.log import Transition
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, ResourceState, RoleType
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import RoleStatus

Choice = tuple[str, str]
"""The id of a node, and the name of one of its logs."""

NODES_AT_FORMING = 3  # each of them has logged the loss of the quorum, but some may be off


def logs_of_episode(episode: Episode, role: Role) -> Iterator[Choice]:
    """Yield the logs of the nodes that a role left or reached."""
    if episode.was_unknown and not episode.has_failed:
        return  # this happens to all roles at once
    is_machine = role.type is RoleType.VIRTUAL_MACHINE
    if episode.reason is None or episode.has_failed:
        yield from ((episode.source, log) for log in CLUSTER_LOGS)
    if episode.reason is None and episode.has_moved:
        yield episode.owner, OPERATIONAL
    if is_machine and episode.is_planned and episode.is_over:
        yield episode.source, MACHINE_MANAGEMENT
    if is_machine and (episode.has_failed or (episode.is_planned and episode.is_over and not episode.has_moved)):
        yield role.owner, HIGH_AVAILABILITY
    if role.status == RoleStatus.PAUSED_CRITICAL:
        yield role.owner, MACHINE_MANAGEMENT  # says which volume is full or lost
    if episode.has_failed:
        yield role.owner, SYSTEM


def logs_of_change(transition: Transition, item: Item, state: State) -> Iterator[Choice]:
    """Yield the logs for the change of an object other than a role."""
    if transition.what == "has_quorum" and transition.after:
        nodes = sorted(state.nodes(), key=lambda node: node.state is NodeState.DOWN)
        if state.cluster.has_quorum:  # a shutdown needs the evidence of every node
            nodes = nodes[:NODES_AT_FORMING]
        yield from ((node.id, log) for node in nodes for log in CLUSTER_LOGS)
    elif isinstance(item, Node) and transition.what == "drain" and item.drain is DrainState.FAILED:
        yield item.id, SYSTEM
    elif isinstance(item, Node) and transition.what == "state":
        yield from _logs_of_node(item, transition, state)
    elif transition.what == "state":
        yield from ((node, log) for node in _writers(item, state) for log in CLUSTER_LOGS)


def can_answer(node: Node, cluster: ClusterInfo) -> bool:
    """Return whether the node is worth a session. Without quorum all nodes are down, but most of them are on."""
    return node.state in IN_SERVICE or not cluster.has_quorum or node.information.code == STOP_UNREAD


def _logs_of_node(node: Node, transition: Transition, state: State) -> Iterator[Choice]:
    if node.state not in IN_SERVICE and node.state is not NodeState.JOINING:
        yield _member(state), SYSTEM  # every member logs the loss of another one
    elif node.state in IN_SERVICE and transition.before not in IN_SERVICE:
        yield from ((node.id, log) for log in CLUSTER_LOGS)


def _writers(item: Item, state: State) -> Iterator[str]:
    if isinstance(item, Interface | VolumeAccess):
        yield item.node
    elif isinstance(item, Network | Witness):
        yield _member(state)
    elif isinstance(item, Disk):
        yield item.owner
    elif isinstance(item, Resource) and item.state is ResourceState.FAILED and (role := state.find(Role, item.role)):
        yield role.owner


def _member(state: State) -> str:
    """Return the current host server, or another running node."""
    members = [node.id for node in state.nodes() if node.state in IN_SERVICE]
    return state.cluster.current_host if state.cluster.current_host in members else next(iter(members), "")
