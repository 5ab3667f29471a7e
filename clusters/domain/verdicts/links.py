"""Nodes that reach each other only through a third one. What the cluster does without that one is unknown."""

from collections import defaultdict
from dataclasses import dataclass
from itertools import combinations

from clusters.domain.items import Interface, Network
from clusters.domain.messages import say
from clusters.domain.placement.role_needs import LINK_DOWN
from clusters.domain.state import State
from clusters.domain.states import NetworkUse
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, unknown


@dataclass(frozen=True, slots=True)
class UnconnectedPair:
    """Two nodes without a common cluster network.

    `bridges` are the nodes that have a network in common with each of the two.
    """

    nodes: tuple[str, str]
    bridges: frozenset[str]

    @property
    def doubt(self) -> Verdict:
        return unknown(Limit.QUORUM, say("nodes-without-common-network", node=self.nodes[0], other=self.nodes[1]))


class Links:
    """The pairs of nodes without a common network. Nodes whose adapters were not read are left out."""

    def __init__(self, state: State) -> None:
        networks = _working_networks(state)
        everywhere = set.intersection(*networks.values()) if networks else set()
        pairs = () if everywhere else combinations(sorted(networks), 2)
        self.pairs = tuple(
            UnconnectedPair((one, other), _bridges(networks, one, other))
            for one, other in pairs
            if networks[one].isdisjoint(networks[other])
        )

    def without(self, away: frozenset[str]) -> Verdict:
        """Return whether all other nodes still reach each other."""
        cut = (pair for pair in self.pairs if away.isdisjoint(pair.nodes) and pair.bridges <= away)
        return next((pair.doubt for pair in cut), YES)


def _working_networks(state: State) -> dict[str, set[str]]:
    """A node in service that seems to have no network was not read completely."""
    used = {network.id for network in state.all(Network) if network.use is not NetworkUse.NONE}
    serving = {node.id for node in state.nodes() if node.state in IN_SERVICE}
    networks = defaultdict[str, set[str]](set)
    for adapter in state.all(Interface):
        if adapter.node in serving and adapter.network in used and adapter.state not in LINK_DOWN:
            networks[adapter.node].add(adapter.network)
    return networks


def _bridges(networks: dict[str, set[str]], one: str, other: str) -> frozenset[str]:
    return frozenset(node for node, own in networks.items() if own & networks[one] and own & networks[other])
