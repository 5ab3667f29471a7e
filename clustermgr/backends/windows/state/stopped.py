"""A cluster whose Cluster service runs on no node."""

from clustermgr.backends.windows.state.draft import Draft
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import ClusterInfo, Disk, Interface, Network, Node, Resource, Role, VolumeAccess, Witness
from clusters.domain.messages import NOTHING, say
from clusters.domain.observing.lifecycle import ROLE_STATUSES
from clusters.domain.pools.items import StoragePool
from clusters.domain.state import State
from clusters.domain.states import (
    AccessState,
    DiskState,
    DrainState,
    NetworkState,
    NodeState,
    ResourceState,
    RoleState,
    RoleType,
    WitnessState,
)
from clusters.domain.values.item_copies import updated
from clusters.domain.values.role_statuses import RoleStatus, role_severity
from clusters.domain.values.traits import Trait

WITHOUT_MEMORY = frozenset({RoleStatus.OFF, RoleStatus.SAVED})


def stopped(draft: Draft) -> State:
    """Return the state in which nothing is online. What only the Cluster service knows is unknown."""
    info = draft.find(ClusterInfo, "self") or ClusterInfo("self", "", traits=(Trait.WINDOWS,))
    draft.put(updated(info, has_quorum=False, forced=False, votes_present=0, survives=0, current_host=""))
    for node in draft.all(Node):
        draft.put(_node(node))
    _stop_roles(draft, is_resilient="ResiliencyDefaultPeriod" in dict(info.properties))
    for disk in draft.all(Disk):
        draft.put(updated(disk, state=DiskState.OFFLINE))
    for pool in draft.all(StoragePool):
        unread = say("windows-pool-cluster-stopped")
        draft.put(updated(pool, state=ResourceState.OFFLINE, information=NOTHING, unread=unread, drives_unread=unread))
    for access in draft.all(VolumeAccess):
        draft.put(updated(access, state=AccessState.UNAVAILABLE, reason="NodeDown"))
    for witness in draft.all(Witness):
        draft.put(updated(witness, state=WitnessState.OFFLINE))
    links: tuple[Network | Interface, ...] = (*draft.all(Network), *draft.all(Interface))
    for link in links:
        draft.put(updated(link, state=NetworkState.UNKNOWN))
    return draft.state()


def _node(node: Node) -> Node:
    answer = say("service-stopped")
    node = updated(node, state=NodeState.DOWN, until=None, memory_used_mb=0, information=answer, remarks=())
    if node.drain is DrainState.DRAINING:
        return updated(node, drain=DrainState.NONE, drain_done=0, drain_total=0)
    return node


def _stop_roles(draft: Draft, *, is_resilient: bool) -> None:
    """Since 2016, machines may run for a while without the Cluster service (Q12)."""
    unknown = set()
    for role in draft.all(Role):
        is_running = role.state not in INACTIVE or role.state is RoleState.UNKNOWN
        may_run = is_resilient and is_running and role.type is RoleType.VIRTUAL_MACHINE
        state = RoleState.UNKNOWN if may_run else RoleState.OFFLINE
        status = role.status if role.status in WITHOUT_MEMORY else ROLE_STATUSES[state]
        draft.put(
            updated(
                role, state=state, status=status, severity=role_severity(status), progress=None, information=NOTHING
            )
        )
        unknown |= {role.id} if may_run else set()
    for resource in draft.all(Resource):
        state_of_resource = ResourceState.UNKNOWN if resource.role in unknown else ResourceState.OFFLINE
        draft.put(updated(resource, state=state_of_resource, information=NOTHING))
