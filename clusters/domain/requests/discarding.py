"""Finds the state and the data that machines lose because of what a request does to their disks, nodes and partners."""

from collections.abc import Iterable

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.bookings import may_run
from clusters.domain.commands import BringOnline, Command, InjectFault, StartRole
from clusters.domain.impacts.of_nodes import Leaving
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.placement.data_losses import data_losses
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.values.impact import ANY_ROLE, Down
from clusters.domain.verdicts.of_commands import verdict_on

APPLY_CHECKPOINT = "apply-checkpoint"
"""Its own machine has a side effect if the present state is not kept."""


def discarded_by(commands: Iterable[Command], state: State) -> tuple[Message, ...]:
    """Return the losses that cannot be undone. An accepted limit is consent to them, but gives no right to them."""
    assessed = Assessment((command for command in commands if not isinstance(command, InjectFault)), state)
    if _stops_all_machines(assessed):
        return (say("verdict-cluster-stops"),)
    by_stops = (loss.message for _command, loss in assessed.data_losses)
    losses = tuple(dict.fromkeys((*by_stops, *_lost_by_boots(assessed))))
    if machines := _cut_off(assessed):
        return (say("machines-lose-power", names=listed(machines)), *losses)
    return losses


def _stops_all_machines(assessed: Assessment) -> bool:
    """This does what `stop-cluster` does, or worse. Other commands have the rule only because their end is unknown."""
    if not any(isinstance(command, Leaving) for command in assessed.commands):
        return False
    if not any(one.key == ANY_ROLE for one in assessed.interruptions):
        return False
    machines = filter(_is_machine, assessed.state.all(Role))
    return any(may_run(machine) for machine in machines)


def _lost_by_boots(assessed: Assessment) -> list[Message]:
    starts = [command for command in assessed.commands if isinstance(command, StartRole | BringOnline)]
    if not starts:
        return []
    possible = {loss.message for loss in data_losses(assessed.state)}
    if not possible:  # a verdict takes time
        return []
    reasons = verdict_on(assessed.state, starts).reasons
    return [reason.message for reason in reasons if reason.message in possible]


def _cut_off(assessed: Assessment) -> list[Role]:
    reverted = {command.subject.id for command in assessed.commands if command.name == APPLY_CHECKPOINT}
    cut = {one.role for one in assessed.interruptions if one.down is Down.POWER_CUT} - reverted
    roles = filter(None, map(assessed.state.finder(Role), sorted(cut)))
    return list(filter(_is_machine, roles))


def _is_machine(role: Role) -> bool:
    return role.type is RoleType.VIRTUAL_MACHINE
