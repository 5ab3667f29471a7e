"""What is known about the copies of a volume's data. Windows says that some are outdated, but not on which nodes."""

from collections.abc import Collection
from enum import Enum, auto

from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.resilience import Resilience
from clusters.domain.pools.settling import why_unread
from clusters.domain.pools.states import DriveUsage, FaultDomain, Resiliency, StorageHealth, StorageStatus
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

WHOLE_NODES = frozenset({FaultDomain.NODE, FaultDomain.CHASSIS, FaultDomain.RACK})
"""With other fault domains, all copies of some data can be on one node."""


class HiddenDamage(Enum):
    """Whether copies are outdated on nodes that look well."""

    NONE = auto()
    POSSIBLE = auto()
    LIKELY = auto()


def hidden_damage(volume: PoolVirtualDisk, affected: Collection[str]) -> HiddenDamage:
    """`affected` are the nodes that are known to lack copies now."""
    if volume.is_healthy or (affected and volume.outdated_on is not None):
        return HiddenDamage.NONE
    if volume.is_nested and volume.outdated_on is not None:  # single drives are outdated, but no whole node
        return HiddenDamage.POSSIBLE
    if not affected or volume.health is not StorageHealth.WARNING or StorageStatus.IN_SERVICE in volume.status:
        return HiddenDamage.LIKELY
    return HiddenDamage.NONE if volume.status == (StorageStatus.INCOMPLETE,) else HiddenDamage.POSSIBLE


def nodes_down(state: State) -> frozenset[str]:
    return frozenset(node.id for node in state.all(Node) if node.state not in IN_SERVICE)


def has_known_layout(volume: PoolVirtualDisk) -> bool:
    return volume.redundancy is not None and volume.fault_domain in WHOLE_NODES


def why_drives_unknown(state: State) -> Message:
    """Return why the physical disks cannot be counted; NOTHING if they can."""
    if unread := next((pool.drives_unread for pool in state.all(StoragePool) if pool.drives_unread), None):
        return say("pool-drives-unread", why=to_parameter([unread]))
    drives = state.all(PhysicalDisk)
    with_drives = {drive.node for drive in drives}
    for node in state.nodes():
        if node.state in IN_SERVICE and node.id not in with_drives:
            return say("pool-drives-unlisted", node=node.id)
    used = (one for one in drives if not one.is_lost and one.usage is not DriveUsage.RETIRED)
    unclear = [one.name for one in used if one.health is StorageHealth.UNKNOWN or not state.find(Node, one.node)]
    return say("pool-drive-unknown", name=min(unclear)) if unclear else NOTHING


def current_copies(state: State, volume: PoolVirtualDisk) -> int | None:
    """Return the fewest current copies of any data of a mirror; None if that is not certain, or it is no mirror."""
    if why_unread(state) or volume.copies is None or volume.resiliency is not Resiliency.MIRROR or volume.is_offline:
        return None
    affected = Resilience(state, volume.pool).affected(volume, nodes_down(state))
    if volume.is_healthy:
        return None if affected else volume.copies
    if volume.is_nested or volume.fault_domain is not FaultDomain.NODE or why_drives_unknown(state):
        return None
    return max(volume.copies - len(affected), 1) if hidden_damage(volume, affected) is HiddenDamage.NONE else None
