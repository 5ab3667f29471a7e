"""What happens to each role and node when a whole cluster shuts down or starts.

The consent to a shutdown stays the rule `ANY_ROLE`. Its dialog names the roles, and asks again if it was too gentle.
"""

from clusters.domain.impacts.grades import Treatment, interrupted
from clusters.domain.incidents.lost_quorum import is_missing
from clusters.domain.items import Node, Role
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleType
from clusters.domain.values.impact import (
    ANY_MACHINE,
    ANY_OTHER_ROLE,
    Down,
    Impact,
    RoleInterruption,
    of_interruptions,
)
from clusters.domain.values.traits import Trait

GENTLEST_MACHINE = RoleInterruption(ANY_MACHINE, Down.PAUSED, is_lost=True)
GENTLEST_OTHER = RoleInterruption(ANY_OTHER_ROLE, Down.SHUT_DOWN, is_lost=True)


def workloads(state: State) -> list[Role]:
    return [role for role in state.all(Role) if role.is_workload]


def stops(state: State) -> list[RoleInterruption]:
    """Return how a shutdown stops each role that may run: a machine, by its offline action."""
    return list(interrupted(state, workloads(state), Treatment.TAKEN_OFFLINE, is_lost=True))


def impact_of_stops(state: State) -> Impact:
    """Return the stops, with rules for the gentlest ones. A role that starts meanwhile, and stops so, is no news."""
    named = []
    for stop in stops(state):
        role = state.find(Role, stop.role)
        rule = GENTLEST_MACHINE if role and role.type is RoleType.VIRTUAL_MACHINE else GENTLEST_OTHER
        if stop.down > rule.down:
            named.append(stop)
    return of_interruptions((GENTLEST_MACHINE, GENTLEST_OTHER, *named))


def silent_nodes(state: State) -> list[Node]:
    """Return the servers that do not respond. A cluster that runs does not say whether those of its down nodes do."""
    if state.cluster.has_quorum:
        return []
    return [node for node in state.nodes() if node.state in (NodeState.DOWN, NodeState.UNKNOWN) and is_missing(node)]


def fenced_by_start(state: State) -> list[Node]:
    """Return the nodes that Pacemaker fences when the others have quorum, because it has not seen them."""
    info = state.cluster
    is_disabled = any(note.code == "fencing-disabled" for note in (info.hint, *info.remarks))
    return silent_nodes(state) if Trait.FENCING in info.traits and not is_disabled else []
