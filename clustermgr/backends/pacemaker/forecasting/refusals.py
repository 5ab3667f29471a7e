"""Runs the checks with which an operation begins, so that its forecast can tell that it would be refused."""

from collections.abc import Sequence
from datetime import datetime

from clustermgr.backends.pacemaker.acting import move_results, targets
from clustermgr.backends.pacemaker.forecasting.drafts import ID_PREFIX
from clustermgr.backends.pacemaker.forecasting.harm_checks import HarmChecks
from clustermgr.backends.pacemaker.forecasting.own_commands import MoveLive
from clustermgr.backends.pacemaker.forecasting.side_effects import can_have_side_effects
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveKind, read_moves
from clusters.domain.commands import Command, MoveRole
from clusters.domain.commands.proof import accepting
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.verdicts.verdict import Limit

MAX_REASONS = 4


async def expected_refusals(commands: Sequence[Command], checks: HarmChecks, view: View, at: datetime) -> list[Message]:
    """Return the findings for the forecast. Of other commands than moves, only a single one is checked: each would
    need a run of the scheduler, after those before it have ended."""
    reasons = await _of_moves(commands, checks, view, at)
    if len(commands) == 1 and can_have_side_effects(commands[0], view):
        # The forecast shows the roles that a drain stops, and confirming it accepts that.
        reasons.append(await checks.command_refusal(accepting(commands[0], [Limit.OWNERS]), view, at))
    found = [*dict.fromkeys(filter(None, reasons))][:MAX_REASONS]
    return [say("would-be-refused", why=to_parameter(found))] if found else []


async def _of_moves(commands: Sequence[Command], checks: HarmChecks, view: View, at: datetime) -> list[Message]:
    earlier = {move.key for move in read_moves(view.cib)}  # a move waits until these have ended
    reasons = []
    planned = []
    for command in commands:
        unit = move_results.find_unit(view, command.subject.id)
        if not isinstance(command, MoveRole | MoveLive) or unit is None or command.target in unit.nodes:
            continue
        if reason := targets.target_refusal(unit, command.target, earlier, view):
            reasons.append(reason)
        else:
            kind = MoveKind.LIVE if isinstance(command, MoveLive) else MoveKind.MOVE
            planned.append(targets.plan_move(f"{ID_PREFIX}-{unit.id}", unit, command.target, kind, view, at))
    return [*reasons, *(await checks.moves_refusal(planned, earlier, view, at)).values()]
