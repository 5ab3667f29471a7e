"""What else stops when nodes leave: the whole cluster, or virtual machines outside it. A request can accept both."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from clusters.domain.actions.definition import CommandEffect, Risk
from clusters.domain.commands import Command, ShutDownNode, StopNode
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.leaving_nodes import stops_cluster_together
from clusters.domain.placement.other_machines import other_machines
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleState

CLUSTER_STOPS = say("cluster-stops-with-nodes")


def joint_effects(state: State, keys: Sequence[Key]) -> tuple[Message, ...]:
    """Return that all roles stop if these nodes leave together, which the effects of no single one may say."""
    roles = (role for role in state.all(Role) if role.type not in INTERNAL_ROLES)
    stops = stops_cluster_together(state, [key.id for key in keys])
    return _losses(state) if stops and any(role.state is not RoleState.OFFLINE for role in roles) else ()


def _losses(state: State) -> tuple[Message, ...]:
    return (CLUSTER_STOPS, say("pool-stops-before-last-node")) if has_direct_storage(state) else (CLUSTER_STOPS,)


def requested_together(state: State, commands: Sequence[Command]) -> list[Command]:
    """Return the commands of one request. If it stops the cluster, each says so: its gate judges it alone."""
    leaving = [command for command in commands if isinstance(command, StopNode | ShutDownNode)]
    if leaving and len(leaving) == len(commands) and joint_effects(state, [command.subject for command in leaving]):
        return [replace(command, stops_cluster=True) for command in leaving]
    return list(commands)


def is_cluster_stop(command: Command) -> bool:
    """Return whether the command belongs to a request that announced the stop of all roles."""
    return isinstance(command, StopNode | ShutDownNode) and command.stops_cluster


def stopped_cluster(command: StopNode | ShutDownNode, state: State) -> Iterator[CommandEffect]:
    if command.stops_cluster:
        yield from (CommandEffect(Risk.INTERRUPTS, loss) for loss in _losses(state))


def stopped_other_machines(command: ShutDownNode, state: State) -> Iterator[CommandEffect]:
    if command.stop_other_machines:
        yield CommandEffect(Risk.INTERRUPTS, say("other-machines-stop-with-node", node=command.node), is_answer=True)


def other_machines_refusal(state: State, command: Command) -> Message:
    """Return that machines outside the cluster are known to run on the node, unless the command accepts their stop.

    A command that needs proof can never accept it. The verdict has refused that one before.
    """
    if not isinstance(command, ShutDownNode) or command.stop_other_machines or command.needs_proof:
        return NOTHING
    names = sorted(found.name for found in other_machines(state) if found.node == command.node and found.is_certain)
    return say("other-machines-run", node=command.node, machines=", ".join(names)) if names else NOTHING
