"""The verdict on commands: what the cluster loses in the outages that they cause."""

from collections.abc import Iterable, Sequence
from itertools import groupby

from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.faults import FaultType
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import Outage, drain, failure, restart, stop
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, no


def outages_of(command: Command, state: State) -> tuple[Outage, ...]:
    """Return what the command takes away, in its order. Most commands take nothing."""
    always_drains = Trait.ALWAYS_DRAINS in state.cluster.traits
    match command:
        case commands.PauseNode() if command.drain or always_drains:
            return (drain(command.node),)
        case commands.StopNode() | commands.EvictNode():
            return (stop(command.node),)
        case commands.ShutDownNode() | commands.PatchNode():
            return (restart(command.node),)
        case commands.FenceNode():
            return (failure(command.node),)
        case commands.TakeDiskOffline():
            return (Outage(volumes=(command.disk,)),)
        case commands.InjectFault(fault=fault) if fault.type is FaultType.POWER:
            return (failure(fault.target),)
        case commands.InjectFault(fault=fault) if fault.type is FaultType.VOLUME:
            return (Outage(volumes=(fault.target,)),)
        case commands.InjectFault(fault=fault) if fault.type is FaultType.WITNESS:
            return (Outage(witness=True),)
    return ()


def verdict_on(state: State, requested: Sequence[Command], open_commands: Iterable[Command] = ()) -> Verdict:
    """Return the verdict on all commands of a request together. `open_commands` count as done."""
    if any(isinstance(command, commands.StopCluster) for command in requested):
        return no(Limit.QUORUM, say("verdict-cluster-stops"))
    outages = _together(requested, state)
    return loses(state, *outages, after=_together(open_commands, state)) if outages else YES


def _together(requested: Iterable[Command], state: State) -> list[Outage]:
    """Nodes that go in the same manner go together, so that none of them takes the roles of another."""
    outages = (outage for command in requested for outage in outages_of(command, state))
    groups = ((manner, list(same)) for manner, same in groupby(outages, key=lambda outage: outage.manner))
    return [
        Outage(
            tuple(node for outage in same for node in outage.nodes),
            manner,
            any(outage.witness for outage in same),
            tuple(volume for outage in same for volume in outage.volumes),
        )
        for manner, same in groups
    ]
