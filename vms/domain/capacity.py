"""Plans capacity: whether everything still runs with more virtual machines and without some nodes."""

from collections.abc import Collection
from dataclasses import dataclass, replace

from clusters.domain import quorum
from clusters.domain.bookings import memory_in_use
from clusters.domain.items import Item, Node, Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity, without_memory
from clusters.domain.quorum import QuorumResult
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.margin import NodeFailure, margin_of, single_failures
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, no
from clusters.domain.verdicts.votes import Votes, at_present
from vms.domain import sizing

NEW = "\0"
"""Begins the ids of planned machines. No cluster can use it in a name."""


@dataclass(frozen=True, slots=True)
class Stopped:
    """A role that would no longer run, and why."""

    role: Role
    reason: Message


@dataclass(frozen=True, slots=True)
class NodeMemory:
    """The memory of one node that roles use now, and in the plan."""

    node: Node
    now_mb: int
    planned_mb: int
    is_lost: bool


@dataclass(frozen=True, slots=True)
class CapacityOutlook:
    """The result.

    `added` is the number of new machines for which there is room, and `refusal` says why there is none for the next.
    `votes` and `stopped` are those after the loss of the nodes. `next_losses` are the failures of one more node after
    which some roles could not restart, the worst first. Without quorum there are none, because no role is running.
    """

    added: int
    refusal: Message
    votes: QuorumResult
    stopped: tuple[Stopped, ...]
    memory: tuple[NodeMemory, ...]
    next_losses: tuple[NodeFailure, ...]
    verdict: Verdict
    next_verdict: Verdict  # whether any further node can fail


def unknown(state: State, count: int) -> Message:
    """Return why the result for `count` new machines is unknown, or NOTHING."""
    if not state.nodes():
        return say("found-never-observed")
    if state.cluster.has_quorum is None:
        return say("found-quorum-unknown")
    needs_memory = count > 0 or any(role.memory_mb != 0 for role in state.all(Role))
    silent = without_memory(state)
    return say("memory-not-reported", nodes=listed(silent)) if needs_memory and silent else NOTHING


def plan(state: State, count: int, memory_mb: int, lost: Collection[str]) -> CapacityOutlook:
    """Start `count` new machines with this memory, then let the nodes in `lost` fail at the same moment."""
    added, refusal, with_new = _add_machines(state, count, memory_mb)
    outage = failure(*lost)
    counted = Votes.of(state).after(outage)
    votes = counted.result() if counted.with_witness else quorum.votes_without(state, lost)
    analysis = OutageAnalysis(with_new, counts_votes=False)
    placed = analysis.apply_outage(outage)
    reasons = placed.reasons
    roles = ((with_new.find(Role, identity), reason) for reason in reasons for identity in reason.roles)
    stopped = tuple(Stopped(role, reason.cause) for role, reason in roles if role)
    after = analysis.state_afterwards()
    now = memory_in_use(state)
    planned = memory_in_use(after)
    memory = tuple(
        NodeMemory(node, now[node.id], 0 if node.id in lost else planned[node.id], node.id in lost)
        for node in state.nodes()
    )
    failures = list(single_failures(after)) if votes.quorum else []
    next_losses = sorted((loss for loss in failures if loss.stranded), key=lambda loss: -len(loss.stranded))
    with_votes = OutageAnalysis(with_new)
    with_votes.apply_outage(outage)
    next_verdict = margin_of(with_votes).for_one_node if votes.quorum else YES
    verdict = join((at_present(state), counted.verdict(), no(Limit.MEMORY, refusal) if refusal else YES, placed))
    return CapacityOutlook(added, refusal, votes, stopped, memory, tuple(next_losses), verdict, next_verdict)


def _add_machines(state: State, count: int, memory_mb: int) -> tuple[int, Message, State]:
    """Return how many machines fit, why the next one does not, and the state with them."""
    capacity = Capacity(state)
    added: list[Item] = []
    for number in range(1, count + 1):
        role = Role(f"{NEW}{number}", "", RoleType.VIRTUAL_MACHINE, memory_mb=memory_mb)
        target = placement.best(role, capacity)
        if not target:
            refused = state.with_changes([(key_of(role), role)])
            reason = placement.rank(refused, role.id, capacity=capacity).reason
            return number - 1, reason, state.with_changes((key_of(item), item) for item in added)
        capacity.add_role(role, target)
        added += sizing.planned(replace(role, state=RoleState.ONLINE, owner=target), state)
    return count, NOTHING, state.with_changes((key_of(item), item) for item in added)


def is_new(role: Role) -> bool:
    """Return whether the role is one of the planned machines."""
    return role.id.startswith(NEW)
