"""Holds back a drain that nobody watches, if Pacemaker would send a machine to a node that cannot run it.

Without capacities, Pacemaker ignores memory. It never knows switches or devices.
"""

from collections.abc import Awaitable, Callable

from clustermgr.backends.pacemaker.acting.emptying import has_begun
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.backend import Answer, Question
from clusters.domain.commands import Command, PauseNode, StopNode
from clusters.domain.forecast import compare
from clusters.domain.messages import NOTHING, Message
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.state import State
from clusters.domain.verdicts.forecasts import wrong_targets
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.overfilling import MEMORY_IGNORED
from clusters.domain.verdicts.verdict import Verdict, join


async def against_planned_targets(
    key: str, command: Command, state: State, view: View | None, ask: Callable[[Question], Awaitable[Answer]]
) -> Message:
    """Return why the drain is not safe, or NOTHING. Raises Unreachable."""
    is_unwatched = isinstance(command, PauseNode | StopNode) and command.needs_proof
    if not is_unwatched or view is None or has_begun(key, command, view):
        return NOTHING
    answer = await ask(Question("forecast", command))
    if answer.state is None:
        doubts = (one for one in verdict_on(state, [command]).missing if one.cause == MEMORY_IGNORED)
        return Verdict(missing=tuple(doubts)).refusal
    plan = compare(state, answer.state, methods_of(answer.transitions), {command.subject.id})
    return join(wrong_targets(plan, state)).refusal
