"""Storage maintenance mode, in which the drives of a node get no reads or writes."""

from clusters.domain.items import Node
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.states import DriveUsage, StorageStatus
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.versions.windows_versions import windows_version

WITH_OWN_STEP = ("2016", "2019")
"""In later versions, a drain starts the mode, and resuming the node ends it."""


def needs_maintenance_step(state: State) -> bool:
    """Return whether the mode must be started between the drain and the restart of a node, and ended afterwards."""
    version = windows_version(state.cluster)
    return has_direct_storage(state) and version is not None and version.name in WITH_OWN_STEP


def drives_in_maintenance(state: State, node: str) -> tuple[PhysicalDisk, ...]:
    return tuple(drive for drive in state.all(PhysicalDisk) if drive.node == node and drive.is_in_maintenance)


def nodes_in_maintenance(state: State) -> frozenset[str]:
    """Return the paused nodes that have all their working drives in the mode."""
    drives = [one for one in state.all(PhysicalDisk) if not one.is_lost and one.usage is not DriveUsage.RETIRED]
    in_use = {one.node for one in drives if StorageStatus.IN_MAINTENANCE not in one.status}
    whole = {one.node for one in drives} - in_use
    return frozenset(node.id for node in state.all(Node) if node.paused and node.id in whole)


def nodes_left_in_maintenance(state: State) -> tuple[Node, ...]:
    """Return the nodes that have drives in the mode although they are up, and not paused."""
    nodes = {drive.node for drive in state.all(PhysicalDisk) if drive.is_in_maintenance}
    return tuple(node for node in state.nodes() if node.id in nodes and node.state is NodeState.UP and not node.paused)
