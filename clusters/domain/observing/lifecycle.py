"""The states of nodes, resources, roles and drains, and the allowed changes between them.

Tests check the simulator against these tables, and docs/reference/states.md is generated from them. Real clusters are
not checked: the console shows the states that they report.
"""

from collections.abc import Iterable

from clusters.domain.states import DrainState, NodeState, ResourceState, RoleState
from clusters.domain.values.role_statuses import RoleStatus

NODE: dict[NodeState, frozenset[NodeState]] = {
    NodeState.UP: frozenset({NodeState.PAUSED, NodeState.ISOLATED, NodeState.QUARANTINED, NodeState.DOWN}),
    NodeState.PAUSED: frozenset({NodeState.UP, NodeState.ISOLATED, NodeState.QUARANTINED, NodeState.DOWN}),
    NodeState.JOINING: frozenset({NodeState.UP, NodeState.PAUSED, NodeState.QUARANTINED, NodeState.DOWN}),
    NodeState.ISOLATED: frozenset(
        {NodeState.UP, NodeState.PAUSED, NodeState.JOINING, NodeState.QUARANTINED, NodeState.DOWN}
    ),
    NodeState.QUARANTINED: frozenset({NodeState.JOINING, NodeState.ISOLATED, NodeState.DOWN}),
    NodeState.DOWN: frozenset({NodeState.JOINING, NodeState.QUARANTINED, NodeState.UP, NodeState.PAUSED}),
    NodeState.UNKNOWN: frozenset(NodeState) - {NodeState.UNKNOWN},
}
"""A paused node is still paused when it returns (D09). If quarantine ends while a node is disconnected, the node is
isolated. A node that forms the cluster changes from down to up without joining."""

DRAIN: dict[DrainState, frozenset[DrainState]] = {
    DrainState.NONE: frozenset({DrainState.DRAINING}),
    DrainState.DRAINING: frozenset({DrainState.DRAINED, DrainState.FAILED, DrainState.NONE}),
    DrainState.DRAINED: frozenset({DrainState.DRAINING, DrainState.NONE}),
    # Drained as soon as the last role has left in another way.
    DrainState.FAILED: frozenset({DrainState.DRAINING, DrainState.DRAINED, DrainState.NONE}),
}

RESOURCE: dict[ResourceState, frozenset[ResourceState]] = {
    ResourceState.OFFLINE: frozenset({ResourceState.ONLINE_PENDING, ResourceState.FAILED}),
    ResourceState.ONLINE_PENDING: frozenset(
        {ResourceState.ONLINE, ResourceState.FAILED, ResourceState.OFFLINE_PENDING, ResourceState.OFFLINE}
    ),
    ResourceState.ONLINE: frozenset(
        {ResourceState.OFFLINE_PENDING, ResourceState.FAILED, ResourceState.OFFLINE, ResourceState.UNKNOWN}
    ),
    # Online again if a guest ignores the shutdown that a user has requested.
    ResourceState.OFFLINE_PENDING: frozenset({ResourceState.OFFLINE, ResourceState.FAILED, ResourceState.ONLINE}),
    ResourceState.FAILED: frozenset(
        {ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING, ResourceState.OFFLINE}
    ),
    ResourceState.UNKNOWN: frozenset(ResourceState) - {ResourceState.UNKNOWN},
}
"""If its node is lost, an online resource becomes offline without a pending state. If quorum is lost while it continues
to run, it becomes unknown (Q12). Before a resource comes online it is always pending."""

ROLE: dict[RoleState, frozenset[RoleState]] = {
    RoleState.OFFLINE: frozenset({RoleState.PENDING, RoleState.FAILED, RoleState.PARTIAL}),
    RoleState.PENDING: frozenset({RoleState.ONLINE, RoleState.OFFLINE, RoleState.PARTIAL, RoleState.FAILED}),
    # Includes offline without a pending state, if its node is lost.
    RoleState.ONLINE: frozenset(RoleState) - {RoleState.ONLINE},
    RoleState.PARTIAL: frozenset({RoleState.PENDING, RoleState.ONLINE, RoleState.FAILED, RoleState.OFFLINE}),
    RoleState.FAILED: frozenset({RoleState.PENDING, RoleState.OFFLINE, RoleState.PARTIAL, RoleState.ONLINE}),
    RoleState.UNKNOWN: frozenset(RoleState) - {RoleState.UNKNOWN},
}
"""The state of a role is computed from its resources. With a single resource, it changes like that resource."""


def role_state(resources: Iterable[ResourceState]) -> RoleState:
    """Return the state of a role from its resources: Failed > Pending > PartialOnline > Online/Offline."""
    states = frozenset(resources)
    if ResourceState.FAILED in states:
        return RoleState.FAILED
    if states & {ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING}:
        return RoleState.PENDING
    # After pending: a change in progress is certain, even if the state of another resource is unknown.
    if ResourceState.UNKNOWN in states:
        return RoleState.UNKNOWN
    if states == {ResourceState.ONLINE}:
        return RoleState.ONLINE
    return RoleState.PARTIAL if ResourceState.ONLINE in states else RoleState.OFFLINE


ROLE_STATUSES: dict[RoleState, str] = {
    RoleState.ONLINE: RoleStatus.RUNNING,
    RoleState.OFFLINE: RoleStatus.STOPPED,
    RoleState.FAILED: RoleStatus.FAILED,
    RoleState.PARTIAL: RoleStatus.PARTIAL,
    RoleState.PENDING: RoleStatus.PENDING,
    RoleState.UNKNOWN: RoleStatus.UNKNOWN,
}
