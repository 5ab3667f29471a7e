"""Compares the plans of Pacemaker's scheduler with what the machines need.

Without capacities, Pacemaker ignores memory. It never knows switches or devices.
"""

import asyncio
from collections.abc import Awaitable, Callable, Hashable
from contextlib import suppress
from dataclasses import replace

from clustermgr.backends.pacemaker.acting.background import SingleTask
from clustermgr.backends.pacemaker.acting.emptying import has_begun
from clustermgr.backends.pacemaker.forecasting.forecasting import MAX_NODES_TRIED
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.backend import Answer, Question, Refused, Unreachable
from clusters.domain.commands import Command, InjectFault, PauseNode, StopNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import compare
from clusters.domain.items import Role, key_of
from clusters.domain.messages import NOTHING, Message
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.failure_plans import as_remark, basis_of, needs_plan
from clusters.domain.verdicts.forecasts import with_plan, wrong_targets
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.overfilling import MEMORY_IGNORED
from clusters.domain.verdicts.verdict import Verdict, join


class Plans:
    def __init__(self, ask: Callable[[Question], Awaitable[Answer]]) -> None:
        self._ask = ask
        self._task = SingleTask()
        self._planned_for: Hashable = None
        self._remarks: dict[str, Message] = {}  # by node

    async def drain_refusal(self, key: str, command: Command, state: State, view: View | None) -> Message:
        """Return why a drain that nobody watches is not safe, or NOTHING. Raises Unreachable."""
        is_unwatched = isinstance(command, PauseNode | StopNode) and command.needs_proof
        if not is_unwatched or view is None or has_begun(key, command, view):
            return NOTHING
        answer = await self._ask(Question("forecast", command))
        if answer.state is None:
            doubts = (one for one in verdict_on(state, [command]).missing if one.cause == MEMORY_IGNORED)
            return Verdict(missing=tuple(doubts)).refusal
        plan = compare(state, answer.state, methods_of(answer.transitions), {command.subject.id})
        return join(wrong_targets(plan, state)).refusal

    async def with_failures(self, state: State, view: View | None) -> State:
        """Return the state with the plan for the failure of each node. Plans for another situation are left out."""
        nodes = state.nodes()
        roles = state.all(Role)
        if view is None or len(nodes) > MAX_NODES_TRIED or any(role.target for role in roles):
            return state
        basis = basis_of(Capacity(state))
        situation = view.cib.version[:2], basis, frozenset((role.id, role.failed_nodes) for role in roles)
        if situation != self._planned_for:
            await self._task.begin(lambda: self._plan_failures(state, situation, basis))
        remarks = self._remarks if situation == self._planned_for else {}
        planned = (replace(node, remarks=(*node.remarks, remarks[node.id])) for node in nodes if node.id in remarks)
        return state.with_changes((key_of(node), node) for node in planned) if remarks else state

    async def _plan_failures(self, state: State, situation: Hashable, basis: str) -> None:
        remarks = {}
        with suppress(Refused, Unreachable):  # the next observation tries again
            for node, verdict in (await asyncio.to_thread(_doubtful_failures, state)).items():
                command = InjectFault(Fault(FaultType.POWER, node))
                answer = await self._ask(Question("forecast", command))
                if answer.state is not None:
                    plan = compare(state, answer.state, methods_of(answer.transitions))
                    remarks[node] = as_remark(with_plan(verdict, plan, state, [command]), basis)
            self._planned_for, self._remarks = situation, remarks

    async def close(self) -> None:
        await self._task.close()


def _doubtful_failures(state: State) -> dict[str, Verdict]:
    analysis = OutageAnalysis(state)
    verdicts = {
        node.id: analysis.copy().apply_outage(failure(node.id)) for node in state.nodes() if node.state in IN_SERVICE
    }
    return {node: verdict for node, verdict in verdicts.items() if needs_plan(verdict)}
