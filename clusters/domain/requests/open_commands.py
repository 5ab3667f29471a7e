"""Judges a request while others are open. They may end before it or after it, so the worse answer counts."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from clusters.domain import commands
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import actions_sending
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import Command
from clusters.domain.editing.weakening import changed_items
from clusters.domain.items import Item, Node, Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.requests.claims import is_setting
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.verdicts.of_commands import MOVES, STOPS, outages_of, together, verdict_on
from clusters.domain.verdicts.outage import Manner
from clusters.domain.verdicts.verdict import Limit, Verdict, join, no, unknown


def verdict_beside(state: State, requested: Sequence[Command], open_commands: Sequence[Command]) -> Verdict:
    """Return whether the requested commands are safe, whenever the open ones are carried out."""
    judged = (verdict_on(possible, requested, open_commands) for possible in possible_states(state, open_commands))
    return join((*judged, *verdicts_beyond_outages(state, requested, open_commands)))


def restarts_refusal(state: State, restarts: Sequence[Command], open_commands: Sequence[Command]) -> Message:
    """Return a refusal if the open commands may leave too little memory for these restarts, or NOTHING."""
    after = possible_states(state, open_commands)[-1]
    context = ActionContext(after)
    name = restarts[0].name
    subjects = (command.subject for command in (*open_commands, *restarts) if command.name == name)
    together = list(dict.fromkeys(subjects))
    for action in actions_sending(name):
        is_one_refused = any(action.check(context, one.subject) for one in restarts)
        if is_one_refused or action.together(after, together):
            return say("restart-beside-open-operations")
    return NOTHING


def possible_states(state: State, open_commands: Sequence[Command]) -> tuple[State, ...]:
    """Return the state before the open changes, moves and starts, and the one after them if there are any."""
    changed = [*changed_items(open_commands, state), *_paused(open_commands, state), *_placed(open_commands, state)]
    return (state, state.with_changes((key_of(item), item) for item in changed)) if changed else (state,)


def may_change_plan(state: State, open_commands: Sequence[Command]) -> bool:
    """Return whether the cluster may place its roles differently after these commands. Work on a role that stays as
    it is, such as a checkpoint, changes nothing."""
    for command in open_commands:
        if command.subject.kind not in ("role", "vm") or command.name in STOPS or is_setting(command.name):
            return True
    return len(possible_states(state, open_commands)) > 1


def verdicts_beyond_outages(
    state: State, requested: Sequence[Command], open_commands: Sequence[Command]
) -> Iterator[Verdict]:
    """Yield what speaks against the requested commands, and is no outage that the analysis could try."""
    faults = (command for command in requested if isinstance(command, commands.InjectFault))
    if not all(outages_of(fault, state) for fault in faults):
        yield unknown(Limit.REQUEST, say("verdict-fault-not-judged"))
    if not (outages := together(requested, state)):
        return
    kinds = set(map(type, open_commands))
    if commands.StopCluster in kinds:
        yield no(Limit.QUORUM, say("verdict-cluster-stops"))
    if commands.SetWitness in kinds and any(outage.manner is not Manner.DRAIN for outage in outages):
        yield unknown(Limit.QUORUM, say("verdict-quorum-changes"))
    if commands.StartUpdating in kinds or (state.cluster.updating and state.cluster.updating.is_running):
        yield unknown(Limit.DATA, say("verdict-updating-runs"))


def _paused(open_commands: Sequence[Command], state: State) -> Iterator[Item]:
    for command in open_commands:
        if isinstance(command, commands.PauseNode) and not command.drain and (node := state.find(Node, command.node)):
            yield replace(node, paused=True)


def _placed(open_commands: Sequence[Command], state: State) -> Iterator[Item]:
    """Yield the roles that are moved or started, on the nodes where they will run."""
    starts = commands.StartRole, commands.RestartOfRole
    placing = [command for command in open_commands if command.name in MOVES or isinstance(command, starts)]
    capacity = Capacity(state) if placing else None
    for command in placing:
        role = state.find(Role, command.subject.id)
        is_move = command.name in MOVES
        if capacity is None or role is None or (role.state in INACTIVE) == is_move:
            continue
        target = role.target or commands.target_in(command) if is_move else role.owner
        if target := target or choice.best(role, capacity, {role.owner}):
            if not role.target:
                capacity.add_role(role, target)
            yield replace(role, state=role.state if is_move else RoleState.ONLINE, owner=target, target="")
