"""The verdict on commands: what their outages cost, whether moved and started roles can run, and what stops too."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import groupby

from clusters.domain import commands
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import Command
from clusters.domain.commands.definition import WithNode
from clusters.domain.faults import FaultType
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.messages import say
from clusters.domain.placement import backups, choice
from clusters.domain.placement.apart import meetings
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.dependents import carried_along, depending_on
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.role_needs import way_of_drain, way_of_move
from clusters.domain.state import State
from clusters.domain.states import DiskUse, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.can_run import can_run, limit_of
from clusters.domain.verdicts.failover import Failover
from clusters.domain.verdicts.handing_back import verdict_on_handing_back
from clusters.domain.verdicts.late_failover import LateFailover
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.outage import Manner, Outage, failure, restart, stop
from clusters.domain.verdicts.scores import final_node
from clusters.domain.verdicts.storage import verdict_on_coordinator
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, no

MOVES = {"move-role": ArrivalMethod.STARTS, "quick-migrate": ArrivalMethod.SAVED, "live-migrate": ArrivalMethod.LIVE}
"""By the name of the command."""
STOPS = frozenset({"stop-role", "save-vm", "shut-down-vm", "turn-off-vm"})
FURTHER_VERDICTS: ListRegistry[Callable[[State, Sequence[Command]], Verdict]] = ListRegistry()
"""What other apps say about the commands of a request."""


def outages_of(command: Command, state: State) -> tuple[Outage, ...]:
    """Return what the command takes away, in its order. Most commands take nothing."""
    always_drains = Trait.ALWAYS_DRAINS in state.cluster.traits
    match command:
        case commands.PauseNode() if command.drain or always_drains:
            return (Outage((command.node,), Manner.DRAIN, target=command.target),)
        case commands.StopNode() | commands.EvictNode():
            return (stop(command.node),)
        case commands.ShutDownNode() | commands.PatchNode():
            return (restart(command.node),)
        case commands.FenceNode():
            return (failure(command.node),)
        case commands.TakeDiskOffline():
            return (Outage(volumes=(command.disk,)),)
        case commands.SetDisk() if {("maintenance", "on"), ("shared", "off")} & set(command.values):
            disk = state.find(Disk, command.disk)  # other disks stay online in maintenance mode
            return (Outage(volumes=(disk.id,)),) if disk and disk.use is DiskUse.SHARED_VOLUME else ()
        case commands.InjectFault(fault=fault) if fault.type is FaultType.POWER:
            return (failure(fault.target),)
        case commands.InjectFault(fault=fault) if fault.type is FaultType.VOLUME:
            return (Outage(volumes=(fault.target,)),)
        case commands.InjectFault(fault=fault) if fault.type is FaultType.WITNESS:
            return (Outage(witness=True),)
    return ()


def verdict_on(state: State, requested: Sequence[Command], open_commands: Sequence[Command] = ()) -> Verdict:
    """Return the verdict on all commands of a request together. `open_commands` count as done."""
    if any(isinstance(command, commands.StopCluster) for command in requested):
        return no(Limit.QUORUM, say("verdict-cluster-stops"))
    outages = together(requested, state)
    moves = [command for command in requested if command.name in MOVES]
    starts = list(dict.fromkeys(_starts(requested, state)))
    further = [analysis(state, requested) for analysis in FURTHER_VERDICTS]
    further += (verdict_on_coordinator(state, one) for one in requested if isinstance(one, commands.MoveDisk))
    others = join((_stopping_too(requested, open_commands, state), verdict_on_handing_back(state, requested), *further))
    if not (outages or moves or starts):
        return others
    backed_up = [role for command in moves for role in backups.of_role(state, command.subject.id)]
    analysis = OutageAnalysis(state, started={command.subject.id for command in starts})
    for earlier in together(open_commands, state):
        analysis.apply_outage(earlier)
    if not outages:
        moved = filter(None, (state.find(Role, command.subject.id) for command in moves))
        analysis.failover.end_moves(but={role.owner for role in moved})
    return join((
        others,
        *map(analysis.apply_outage, outages),
        *(booked_move(command, state, analysis.failover.capacity)[1] for command in moves),
        _moving_too(moves, open_commands, state),
        *(no(Limit.STORAGE, loss) for loss in backups.interruption(backed_up)),
        *(_start(command, state, analysis.failover) for command in starts),
        _before_late_failover(moves, starts, state, analysis.late),
        analysis.verdict_on_unsteered_starts() if _starts_machine(starts, state) else YES,
        Verdict(remarks=meetings(state, analysis.failover.moved | _targets(moves))),
    ))  # fmt: skip


def _starts(requested: Iterable[Command], state: State) -> Iterator[Command]:
    """Yield the starts of roles. Bringing the resource of a machine online starts it, too."""
    for command in requested:
        if isinstance(command, commands.StartRole):
            yield command
        elif isinstance(command, commands.BringOnline):
            resource = state.find(Resource, command.resource)
            if resource and resource.type == "virtual-machine":
                yield commands.StartRole(resource.role)


def _before_late_failover(
    moves: Sequence[Command], starts: Sequence[Command], state: State, late: LateFailover | None
) -> Verdict:
    if late is None or not (moves or starts):
        return YES
    for move in moves:
        booked_move(move, state, late.failover.capacity)
    for start in starts:
        _start(start, state, late.failover)
    return late.verdict()


def _starts_machine(starts: Iterable[Command], state: State) -> bool:
    roles = filter(None, (state.find(Role, command.subject.id) for command in starts))
    return any(role.type is RoleType.VIRTUAL_MACHINE and role.state in INACTIVE for role in roles)


def _targets(moves: Iterable[Command]) -> dict[str, str]:
    return {command.subject.id: target for command in moves if (target := commands.target_in(command))}


def _stopping_too(requested: Iterable[Command], open_commands: Iterable[Command], state: State) -> Verdict:
    stopped = {command.subject.id for command in requested if _stops(command)}
    stopping = {command.subject.id for command in open_commands if _stops(command)}
    others = [role for role in depending_on(state, stopped) if role.id not in stopping] if stopped else []
    if not others:
        return YES
    return no(Limit.OWNERS, say("verdict-dependents-stop", roles=listed(others)), (role.id for role in others))


def _stops(command: Command) -> bool:
    return command.name in STOPS or isinstance(command, commands.RestartOfRole)


def _moving_too(moves: Iterable[Command], open_commands: Iterable[Command], state: State) -> Verdict:
    """Return the other machines that the moves interrupt, such as those on the same file system."""
    roles = filter(None, (state.find(Role, command.subject.id) for command in moves))
    moved = {role.id for role in roles if role.state not in INACTIVE}
    moving = {command.subject.id for command in open_commands if command.name in MOVES}
    carried = (role for role in carried_along(state, moved) if role.id not in moving)
    machines = (role for role in carried if role.type is RoleType.VIRTUAL_MACHINE)
    others = [role for role in machines if way_of_drain(state, role) is not ArrivalMethod.LIVE]
    if not others:
        return YES
    return no(Limit.OWNERS, say("verdict-others-move-too", roles=listed(others)), (role.id for role in others))


def _start(command: Command, state: State, failover: Failover) -> Verdict:
    """Return whether the role can run on its owner node or on another one, and book it there."""
    role = state.find(Role, command.subject.id)
    if role is None or role.state not in INACTIVE:
        return YES
    failover.book_providers(role)
    capacity = failover.capacity
    target = choice.best(role, capacity) if choice.refusal(role, role.owner, capacity) else role.owner
    target = final_node(role, target, capacity)
    if not target:
        why = choice.why_nowhere(role, capacity)
        return no(limit_of(why), why, [role.id])
    return _booked(role, target, ArrivalMethod.STARTS, capacity)


def booked_move(command: Command, state: State, capacity: Capacity) -> tuple[str, Verdict]:
    """Return the target and whether the role can run there, and book it. An offline role only gets another owner."""
    role = state.find(Role, command.subject.id)
    if role is None or role.state in INACTIVE:
        return commands.target_in(command), YES
    way = way_of_move(state, role) if isinstance(command, commands.MoveRole) else MOVES[command.name]
    assert isinstance(command, WithNode)
    target = command.fixed_node or choice.still_fitting(role, command.shown_node, capacity, way)
    target = target or choice.best(role, capacity, {role.owner}, way)
    if not command.fixed_node:
        target = final_node(role, target, capacity)
    if not target:
        why = choice.why_nowhere(role, capacity, {role.owner}, way)
        return "", no(limit_of(why), why, [role.id])
    return target, _booked(role, target, way, capacity)


def _booked(role: Role, target: str, way: ArrivalMethod, capacity: Capacity) -> Verdict:
    verdict = can_run(capacity.state, role, target, way, capacity)
    if not verdict.reasons:
        capacity.add_role(role, target)
    return verdict


def together(requested: Iterable[Command], state: State) -> list[Outage]:
    """Nodes that go in the same manner go together, so that none of them takes the roles of another."""
    outages = (outage for command in requested for outage in outages_of(command, state))
    groups = ((key, list(same)) for key, same in groupby(outages, key=lambda outage: (outage.manner, outage.target)))
    return [
        Outage(
            tuple(node for outage in same for node in outage.nodes),
            manner,
            any(outage.witness for outage in same),
            tuple(volume for outage in same for volume in outage.volumes),
            target,
        )
        for (manner, target), same in groups
    ]
