"""Networks, and each node's adapter on them, from the links that all nodes report. Pure.

Reports of isolated nodes count too. Nodes that are down are left out.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from clustermgr.backends.pacemaker.parsing.links import Addresses, Links
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clusters.domain.items import Interface, Network
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import NetworkState, NetworkUse


@dataclass(frozen=True, slots=True)
class Ring:
    """One ring: whether a node is connected to another one, by (node, other node)."""

    number: int
    connected: Mapping[tuple[str, str], bool]
    present: frozenset[str]

    def adapter(self, node: str) -> NetworkState:
        """Return the state of a node's adapter: up if it has any connection, unknown without reports."""
        if node not in self.present:
            return NetworkState.UNAVAILABLE
        connections = [is_connected for pair, is_connected in self.connected.items() if node in pair]
        if not connections:
            return NetworkState.UNKNOWN
        return NetworkState.UP if any(connections) else NetworkState.UNREACHABLE

    def state(self) -> NetworkState:
        """Return the state of the ring: partitioned if two running nodes are not connected."""
        adapters = {self.adapter(node) for node in self.present}
        if not adapters:
            return NetworkState.UNAVAILABLE
        if NetworkState.UP not in adapters:
            return NetworkState.DOWN if NetworkState.UNREACHABLE in adapters else NetworkState.UNKNOWN
        if not all(self.connected.values()):
            return NetworkState.PARTITIONED
        return NetworkState.UNKNOWN if NetworkState.UNKNOWN in adapters else NetworkState.UP


def networks(chosen: ChosenView, answers: Mapping[str, View]) -> Iterator[Network | Interface]:
    """Return the networks and adapters."""
    addresses = _addresses(chosen, answers)
    nodes = {node.id: node for node in chosen.view.monitor.nodes}
    present = frozenset(member for member, node in nodes.items() if not _is_down(node, chosen, answers))
    information = _missing_reports(answers)
    for number in sorted({ring for ring, _ in addresses}):
        ring = Ring(number, _connections(number, answers, present), present)
        members = [nodes[node] for address, node in addresses if address == number and node in nodes]
        yield Network(_id(number), f"Ring {number}", ring.state(), NetworkUse.CLUSTER_ONLY, information=information)
        for node in members:
            yield Interface(
                id=f"{node.id}@{_id(number)}",
                name=f"{node.name} - Ring {number}",
                node=node.id,
                network=_id(number),
                state=ring.adapter(node.id),
                address=addresses[number, node.id],
            )


def _id(ring: int) -> str:
    return f"ring{ring}"


def _addresses(chosen: ChosenView, answers: Mapping[str, View]) -> Addresses:
    """Return the addresses: from the node itself, else from the configuration."""
    own = [view.links.addresses for view in answers.values() if view.links]
    return {pair: address for addresses in (chosen.view.addresses, *own) for pair, address in sorted(addresses.items())}


def _connections(ring: int, answers: Mapping[str, View], present: frozenset[str]) -> dict[tuple[str, str], bool]:
    return {
        (view.links.node, subject): is_connected
        for view in answers.values()
        if view.links
        for (number, subject), is_connected in (
            view.links.connected or _connections_from_membership(view.links, view)
        ).items()
        if number == ring and {view.links.node, subject} <= present
    }


def _connections_from_membership(links: Links, view: View) -> dict[tuple[int, str], bool]:
    """Return connections from membership, for clusters with one ring. Corosync 2.4 does not report them."""
    if len(links.addresses) != 1:
        return {}
    ring = next(number for number, _ in links.addresses)
    return {(ring, node.id): node.online is True for node in view.monitor.nodes if node.id != links.node}


def _is_down(node: ReportedNode, chosen: ChosenView, answers: Mapping[str, View]) -> bool:
    """Return whether the node is down and does not answer."""
    return chosen.trusted and node.online is False and node.unclean is False and node.name not in answers


def _missing_reports(answers: Mapping[str, View]) -> Message:
    missing = sorted(name for name, view in answers.items() if view.links is None)
    return say("links-not-reported", nodes=", ".join(missing)) if missing else NOTHING
