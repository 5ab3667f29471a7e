"""The live migrations with which a node is drained before it stops."""

from clusters.domain.items import Role
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.leaving_nodes import drains_on_shutdown
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.role_needs import way_of_drain
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.outage import Manner


def needs_more_than_start(role: Role, node: str, manner: Manner, capacity: Capacity) -> bool:
    """Return whether the role is live migrated from the node that stops, and some node lacks something for that."""
    if role.target or capacity.lacks(role, ArrivalMethod.LIVE).found == capacity.lacks(role).found:
        return False
    state = capacity.state
    always_drains = Trait.ALWAYS_DRAINS in state.cluster.traits
    is_drained = always_drains or (manner is Manner.RESTART and drains_on_shutdown(state, node))
    return is_drained and way_of_drain(state, role) is ArrivalMethod.LIVE


def why_failing(role: Role, capacity: Capacity) -> Message:
    """Return why no node can take the role by a live migration. A failover may follow, which takes other room."""
    why = choice.why_nowhere(role, capacity, way=ArrivalMethod.LIVE)
    return say("last-migration-fails", why=to_parameter([why]))
