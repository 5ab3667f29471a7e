"""Do a pool and its volumes stay online while nodes are away? The quorum of the cluster is not judged here."""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass

from clusters.domain.items import Node, Witness
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.states import DriveUsage
from clusters.domain.state import State
from clusters.domain.states import WitnessKind, WitnessState

MAX_NODES_AWAY = 2
"""No pool is sure to bear more, however large the cluster is: only about five drives hold its metadata."""
NESTED_DRIVES = 2
"""The drives that a nested layout can lose while both nodes are there."""


@dataclass(frozen=True, slots=True)
class Survival:
    has_quorum: bool
    offline: tuple[PoolVirtualDisk, ...]


def has_direct_storage(state: State) -> bool:
    """Return whether the cluster uses Storage Spaces Direct. A pool on shared enclosures loses no disks with a node."""
    is_enabled = dict(state.cluster.properties).get("S2DEnabled")
    return is_enabled == "1" or (is_enabled != "0" and bool(state.all(StoragePool)))


def has_tie_breaker(state: State) -> bool:
    witness = state.find(Witness, "witness")
    return witness is not None and witness.type is not WitnessKind.NONE and witness.state is WitnessState.ONLINE


def survival(state: State, pool: str, down: Collection[str], has_witness: bool) -> Survival:
    """Return what is left of the pool while exactly these nodes are down."""
    return Resilience(state, pool).without(down, has_witness)


class Resilience:
    """One pool with the drives that it lacks already. Retired drives hold nothing that it needs.

    None means a pool about which nothing is known.
    """

    def __init__(self, state: State, pool: str | None) -> None:
        volumes = (one for one in state.all(PoolVirtualDisk) if one.pool == pool and not one.is_detached_on_purpose)
        self.volumes = sorted(volumes, key=lambda volume: (volume.name, volume.id))
        own = (one for one in state.all(PhysicalDisk) if one.pool == pool)
        self.drives = [one for one in own if one.usage is not DriveUsage.RETIRED]
        self.missing = [one for one in self.drives if not one.is_working]
        voters = [one for one in self.drives if one.usage is not DriveUsage.CACHE]
        present = (one.node for one in voters if one.is_working or (one.is_in_maintenance and not one.is_lost))
        nodes = [node.id for node in state.all(Node)]
        # Without a list of drives, the nodes count as equal.
        self._votes = Counter(present if voters else nodes)
        self._all_votes = len(voters or nodes)
        self.nodes = frozenset(one.node for one in self.drives) if voters else frozenset(nodes)

    def without(self, down: Collection[str], has_witness: bool) -> Survival:
        has_quorum = self.has_quorum(down, has_witness)
        return Survival(has_quorum, tuple(one for one in self.volumes if not (has_quorum and self.bears(one, down))))

    def has_quorum(self, down: Collection[str], has_witness: bool) -> bool:
        """Return whether most drives are there. This quorum is not dynamic, and only a witness breaks a tie."""
        away = self.nodes.intersection(down)
        if len(away) > MAX_NODES_AWAY:
            return False
        if self.volumes and all(one.is_nested for one in self.volumes):  # they bear more than the count of drives says
            return not away or (has_witness and len(away) == 1)
        present = sum(votes for node, votes in self._votes.items() if node not in away)
        return 2 * present + has_witness > self._all_votes

    def affected(self, volume: PoolVirtualDisk, down: Collection[str]) -> frozenset[str]:
        """Return the nodes that lack a current copy of some of its data. A drive of an unknown node counts as one."""
        return self._without_copy(volume, down).union(one.node or one.id for one in self.missing)

    def bears(self, volume: PoolVirtualDisk, down: Collection[str]) -> bool:
        """Return whether the layout keeps all data available. Counting nodes is on the safe side for racks too."""
        if not volume.is_nested:
            return len(self.affected(volume, down)) <= min(volume.redundancy or 0, MAX_NODES_AWAY)
        # Several data drives depend on one drive of the cache.
        whole = (one.node for one in self.missing if one.usage is DriveUsage.CACHE)
        lost = Counter(one.node for one in self.missing)
        nodes = self._without_copy(volume, down).union(whole, (node for node in lost if lost[node] >= NESTED_DRIVES))
        return len(nodes) <= 1 and len(nodes) + len(lost.keys() - nodes) <= NESTED_DRIVES

    def _without_copy(self, volume: PoolVirtualDisk, down: Collection[str]) -> frozenset[str]:
        return self.nodes.intersection(down).union(volume.outdated_on or ())
