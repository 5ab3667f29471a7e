"""The name and the core resources of the cluster: where they can move, and why a change is refused."""

from collections.abc import Collection

from clusters.domain.editing.client_access import names_in_use
from clusters.domain.items import Node, Witness
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import NodeState, ResourceState
from clusters.domain.values.legible import legible

MAX_NAME = 255


def core_state(state: State) -> ResourceState:
    """Return the state of the cluster's name and address. They are online as long as a node owns them."""
    cluster = state.cluster
    if cluster.has_quorum is None:
        return ResourceState.UNKNOWN
    return ResourceState.ONLINE if cluster.has_quorum and cluster.current_host else ResourceState.OFFLINE


def core_refusal(state: State) -> Message:
    """Return why the core resources cannot move now, or NOTHING."""
    if state.cluster.has_quorum is False:
        return say("no-quorum")
    # The other nodes follow the configuration of the node on which quorum was forced (Q13).
    if state.cluster.forced:
        return say("core-stays-after-force")
    return NOTHING if possible_hosts(state) else say("no-other-node-up")


def possible_hosts(state: State) -> tuple[Node, ...]:
    """Return the nodes to which the core resources can move, by name."""
    host = state.cluster.current_host
    return tuple(node for node in state.nodes() if node.state is NodeState.UP and not node.paused and node.id != host)


def host_refusal(state: State, target: str) -> Message:
    """Return why the core resources cannot move to that node ("" for any), or NOTHING."""
    if target in ("", state.cluster.current_host) or any(node.id == target for node in possible_hosts(state)):
        return NOTHING
    return say("target-not-up", node=target) if state.find(Node, target) else say("no-such-object")


def best_host(state: State, reaching: Collection[str]) -> str:
    """Return the best node for the core resources. `reaching` are the nodes that can reach the disk witness."""
    witness = state.find(Witness, "witness")
    needs_disk = witness is not None and bool(witness.disk)
    nodes = sorted(possible_hosts(state), key=lambda node: (needs_disk and node.id not in reaching, node.name))
    return nodes[0].id if nodes else ""


def name_refusal(name: str) -> Message:
    """Return why the cluster cannot have that name, or NOTHING."""
    if not name.strip() or len(name) > MAX_NAME:
        return say("cluster-name-length", most=MAX_NAME)
    return say("cluster-name-invisible") if legible(name) != name else NOTHING


def rename_refusal(state: State, name: str) -> Message:
    """Return why the cluster cannot get that name on the network, or NOTHING."""
    used = name.casefold() in names_in_use(state)
    return name_refusal(name) or (say("access-name-in-use", name=name) if used else NOTHING)
