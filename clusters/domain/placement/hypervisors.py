"""Nodes whose hypervisor does not respond. The cluster does not know that, so the backend notes it at the node."""

from dataclasses import replace

from clusters.domain.items import Node, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.placement.needs import Lack
from clusters.domain.state import State
from clusters.domain.states import NodeState

DOWN = "hypervisor-down"
UNCONFIRMED = "hypervisor-unconfirmed"


def remark_of(node: Node) -> Message:
    """Return that the hypervisor is down or in doubt, or NOTHING."""
    return next((remark for remark in node.remarks if remark.code in (DOWN, UNCONFIRMED)), NOTHING)


def is_down(node: Node) -> bool:
    return remark_of(node).code == DOWN


def lacks(state: State) -> list[Lack]:
    """Return the nodes that cannot run any virtual machine, or may be unable to."""
    found = [Lack(frozenset({node.id}), remark_of(node), is_down(node)) for node in state.nodes() if remark_of(node)]
    guests = frozenset(node.id for node in state.nodes() if is_guest_node(node))
    return [Lack(guests, say("not-possible-owner")), *found] if guests else found


def fencing_risks(state: State) -> dict[str, Message]:
    """Return the nodes on which the cluster itself may still try to start a machine, each with the warning."""
    accepting = (node for node in state.nodes() if node.state is NodeState.UP and not node.paused)
    return {node.id: say("hypervisor-may-be-tried", node=node.id) for node in accepting if is_down(node)}


def departure_refusal(node: str) -> Message:
    return say("hypervisor-holds-machines", node=node)


def as_if_responding(state: State) -> State:
    """Return the state in which all hypervisors respond; the same object if they do."""
    changes = []
    for node in filter(remark_of, state.nodes()):
        others = tuple(remark for remark in node.remarks if remark != remark_of(node))
        changes.append((key_of(node), replace(node, remarks=others)))
    return state.with_changes(changes) if changes else state
