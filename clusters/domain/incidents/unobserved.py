"""Reconstructs the state of a cluster during a failure that the console did not observe."""

from dataclasses import replace

from clusters.domain.incidents.outcomes import is_running
from clusters.domain.items import Item, Node, Resource, Role, key_of
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, NodeState, RoleState
from clusters.domain.values.role_statuses import RoleStatus


def state_during(failed: Node, before: State) -> State:
    """Return the state in which this node is down and its roles start elsewhere. `before` is the last known state."""
    items: list[Item] = [replace(failed, state=NodeState.DOWN, information=say("incident-node-unobserved"))]
    items += [
        replace(role, state=RoleState.PENDING, status=RoleStatus.STARTING)
        for role in before.all(Role)
        if role.owner == failed.id and role.type not in INTERNAL_ROLES and is_running(role)
    ]
    return before.with_changes((key_of(item), item) for item in items)


def state_with_failed(role: Role, resource: Resource, state: State) -> State:
    """Return the state in which this resource of the role has failed."""
    information = say("resource-failed", resource=resource.name)
    failed = replace(role, state=RoleState.FAILED, status=RoleStatus.FAILED, information=information)
    return state.with_changes([(key_of(role), failed)])
