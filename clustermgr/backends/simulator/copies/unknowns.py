"""What a forecast from an observed state cannot know: memory that was not read, and what the simulator assumes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from clustermgr.backends.simulator.copies.changes import is_leaving
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import Command, target_in
from clusters.domain.items import Node, Role
from clusters.domain.log import Transition
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.requests.claims import drained_node, switched_off_node
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.unread import has_unread_owners
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.versions.profiles import number


@dataclass(frozen=True, slots=True)
class Prediction:
    """The observed state, and the predicted one. `roles` are those that the commands concern, in both states."""

    before: State
    after: State
    commands: Sequence[Command]
    roles: Sequence[tuple[Role, Role]]
    transitions: Sequence[Transition]


def missing_memory(comparison: Prediction) -> Message:
    """Return which unknown memory decides where roles go, or NOTHING."""
    placed = [role for role, later in comparison.roles if role.memory_mb != 0 and _needs_node(comparison, role, later)]
    if unknown := [role for role in placed if role.memory_mb is None]:
        return say("forecast-needs-memory-of-roles", names=listed(unknown))
    nodes = [node for node in _candidates(comparison) if node.is_memory_unknown]
    return say("forecast-needs-memory-of-nodes", names=listed(nodes)) if placed and nodes else NOTHING


def assumptions(comparison: Prediction) -> Iterator[Message]:
    """Yield the assumptions on which this result depends."""
    before = comparison.before
    roles = comparison.roles
    moved = [role for role, later in roles if later.owner != role.owner]
    if any(has_unread_owners(before, role.id) for role in moved):
        yield say("forecast-assumes-owners")
    if moved and (leaving := [role for role in before.all(Role) if is_leaving(role) and not role.target]):
        yield say("forecast-assumes-targets", names=listed(leaving))
    if failed := [role for role, later in roles if role.state is RoleState.FAILED and later.state not in INACTIVE]:
        yield say("forecast-assumes-start", names=listed(failed))
    has_machines = any(role.type is RoleType.VIRTUAL_MACHINE and role.state not in INACTIVE for role in moved)
    if has_machines and any(map(switched_off_node, comparison.commands)) and (seconds := _isolation_s(before)):
        yield say("forecast-assumes-no-isolation", seconds=seconds)


def _needs_node(comparison: Prediction, role: Role, later: Role) -> bool:
    """Return whether the simulator has looked for a node with free memory for the role, with or without success."""
    if later.state in INACTIVE:
        return later.status == RoleStatus.WAITING
    is_drained = role.owner in map(drained_node, comparison.commands)
    return is_drained or later.owner != role.owner or role.state in INACTIVE


def _candidates(comparison: Prediction) -> list[Node]:
    """Return the nodes that could get roles, as they were observed."""
    accepting = {node.id for node in comparison.after.all(Node) if not node_refusal(node)}
    targets = {target_in(command) for command in comparison.commands}
    chosen = targets if targets <= accepting else accepting
    return [node for node in comparison.before.all(Node) if node.id in chosen]


def _isolation_s(state: State) -> int:
    properties = state.cluster.properties
    return number(properties, "ResiliencyDefaultPeriod", 0) if number(properties, "ResiliencyLevel", 0) else 0
