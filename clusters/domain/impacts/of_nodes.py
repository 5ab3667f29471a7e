"""Finds the roles that a command for a node or the whole cluster interrupts: the `interrupts` of their specs."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from clusters.domain import commands
from clusters.domain.bookings import Bookings
from clusters.domain.faults import FaultType
from clusters.domain.impacts import stopped_roles
from clusters.domain.impacts.grades import LOSES_DISK, Treatment, interrupted
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.placement.leaving_nodes import stops_cluster
from clusters.domain.placement.recovery import failback_target
from clusters.domain.state import State, for_last_state
from clusters.domain.states import NodeState
from clusters.domain.values.impact import ANY_ROLE, Down, RoleInterruption
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.of_commands import together
from clusters.domain.verdicts.verdict import Limit

Leaving = commands.StopNode | commands.ShutDownNode | commands.EvictNode | commands.PatchNode

EVERYTHING = RoleInterruption(ANY_ROLE, Down.UNKNOWN, is_lost=True)
FAILS_BACK = say("cause-failback")
HARMLESS_FAULTS = frozenset({
    FaultType.STORAGE_MAINTENANCE_FAILS, FaultType.ENDLESS_REPAIR, FaultType.GUEST_DEAF, FaultType.GUEST_SLOW,
    FaultType.MIGRATION_FAILS, FaultType.BACKUP, FaultType.BACKUP_LEFTOVER, FaultType.SLOW_NETWORK,
    FaultType.REPLICATION_LINK, FaultType.PATCH_FAILS, FaultType.START_FAILS,
})  # fmt: skip
"""These only make later actions fail, or take longer."""

_bookings_of = for_last_state(Bookings.of)


def any_role(command: commands.Command, state: State) -> Iterator[RoleInterruption]:
    """A rule instead of names, so that a role that starts meanwhile does not hold the command up."""
    yield EVERYTHING


def by_fault(command: commands.InjectFault, state: State) -> Iterator[RoleInterruption]:
    """A simulated fault is meant to show how the cluster reacts, whichever roles that affects."""
    if command.fault.type not in HARMLESS_FAULTS:
        yield EVERYTHING


def paused(command: commands.PauseNode, state: State) -> Iterator[RoleInterruption]:
    if command.drain or Trait.ALWAYS_DRAINS in state.cluster.traits:
        yield from drained(state, command.node)


def drained(state: State, node: str) -> Iterator[RoleInterruption]:
    """Yield the roles that a drain cannot live migrate. A role without another possible owner keeps running."""
    possible = _bookings_of(state).possible
    for role in _hosted(state, node):
        if role.id not in possible or set(possible[role.id]) - {node}:
            yield from interrupted(state, [role], Treatment.DRAINED)


def left(command: Leaving, state: State) -> Iterator[RoleInterruption]:
    if _stops_everything(command, state):
        yield EVERYTHING
        return
    treatment = Treatment.DRAINED if stopped_roles.is_drained_first(state, command) else Treatment.TAKEN_OFFLINE
    yield from interrupted(state, _hosted(state, command.node), treatment)
    yield from lost_with_nodes([command], state)


def fenced(command: commands.FenceNode, state: State) -> Iterator[RoleInterruption]:
    return interrupted(state, state.roles_on(command.node), Treatment.CUT_OFF)


def started(command: commands.StartNode, state: State) -> Iterator[RoleInterruption]:
    if command.force_quorum:
        yield EVERYTHING
    elif not any(node.paused for node in state.nodes() if node.id == command.node):
        yield from _failing_back(state, {command.node})


def cluster_started(command: commands.StartCluster, state: State) -> Iterator[RoleInterruption]:
    """In a cluster that runs already, this starts the nodes that are stopped."""
    return _failing_back(state, {node.id for node in state.nodes() if node.state is NodeState.DOWN and not node.paused})


def resumed(command: commands.ResumeNode, state: State) -> Iterator[RoleInterruption]:
    """The roles that return after a drain are side effects."""
    return _failing_back(state, {command.node})


def _failing_back(state: State, returning: Collection[str]) -> Iterator[RoleInterruption]:
    """Yield the roles that move to these nodes because of their own failback setting."""
    nodes = [node for node in state.nodes() if node.id not in returning]
    nodes += [replace(node, state=NodeState.UP, paused=False) for node in state.nodes() if node.id in returning]
    roles = (role for role in state.all(Role) if failback_target(role, nodes) in returning)
    return interrupted(state, roles, Treatment.DRAINED, cause=FAILS_BACK)


def lost_with_nodes(requested: Sequence[commands.Command], state: State) -> Iterator[RoleInterruption]:
    """Yield the roles that find no node or lose their storage when these nodes have left, and the preempted ones."""
    leaving = [command for command in requested if isinstance(command, Leaving)]
    if not leaving or any(_stops_everything(command, state) for command in leaving):
        return
    analysis = OutageAnalysis(state, counts_votes=False)
    for outage in together(leaving, state):
        for reason in analysis.apply_outage(outage).reasons:
            roles = map(state.finder(Role), reason.roles)
            if reason.limit is Limit.STORAGE:
                yield from interrupted(state, roles, Treatment.CUT_OFF, is_lost=True, cause=LOSES_DISK)
            else:
                yield from interrupted(state, roles, Treatment.TAKEN_OFFLINE, is_lost=True)
    for role in map(state.finder(Role), analysis.failover.moved):
        if role and role.owner not in analysis.away:
            yield from interrupted(state, [role], Treatment.TAKEN_OFFLINE, cause=say("cause-preempted"))


def _stops_everything(command: Leaving, state: State) -> bool:
    if isinstance(command, commands.StopNode | commands.ShutDownNode) and command.stops_cluster:
        return True
    return stops_cluster(state, command.node)


def _hosted(state: State, node: str) -> list[Role]:
    """A role that is on its way to the node has to leave it again."""
    return _by_node(state).get(node, [])


@for_last_state
def _by_node(state: State) -> dict[str, list[Role]]:
    found: dict[str, list[Role]] = {}
    for role in state.all(Role):
        for node in {role.owner, role.target}:
            found.setdefault(node, []).append(role)
    return found
