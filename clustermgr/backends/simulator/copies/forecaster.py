"""Forecasts for real clusters that cannot make their own: the simulator continues from the observed state."""

import asyncio
import logging
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, tzinfo

from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.copies.unknowns import Prediction, assumptions, missing_memory
from clustermgr.backends.simulator.engine.engine import Tables
from clustermgr.backends.simulator.forecast import FORECAST_THREADS, forecast
from clusters.contract.backend import Answer, Question
from clusters.domain.commands import Command
from clusters.domain.items import Node, Role, key_of
from clusters.domain.messages import Message, say
from clusters.domain.requests.claims import drained_node
from clusters.domain.state import State

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Forecaster:
    """`assumed` returns the assumptions about what `tables` add to a cluster. `zone` is that of failback windows."""

    tables: Tables
    assumed: Callable[[Prediction], Iterable[Message]]
    zone: tzinfo = UTC
    clock: Callable[[], datetime] = lambda: datetime.now(UTC)

    async def __call__(self, state: State, question: Question) -> Answer:
        """Return the forecast, or why there is none. It is calculated in a thread."""
        if question.command is None:
            return Answer((say("request-not-supported", kind=question.kind),))
        commands = (question.command, *question.also)
        return await asyncio.get_running_loop().run_in_executor(FORECAST_THREADS, self.answer, state, commands)

    def answer(self, state: State, commands: Sequence[Command]) -> Answer:
        """Like a call, but in the caller's thread."""
        if not state.nodes() or state.cluster.has_quorum is None:
            return Answer((say("forecast-needs-state"),))
        try:
            return self._simulate(state, commands)
        except Exception:
            # A real cluster can be in a state that the simulator never reaches by itself.
            log.exception("cluster %r: the simulator could not continue from its state", state.cluster.name)
            return Answer((say("forecast-simulator-failed"),))

    def _simulate(self, state: State, commands: Sequence[Command]) -> Answer:
        engine = engine_from_state(state, self.clock(), self.tables, self.zone)
        answer = forecast(engine, commands)
        after = _with_observed_owners(engine.state(), state)
        baseline = _with_observed_owners(answer.baseline, state) if answer.baseline else None
        roles = _concerned(state, baseline or state, after, commands)
        comparison = Prediction(state, after, commands, roles, answer.transitions)
        if missing := missing_memory(comparison):
            return Answer((missing,))
        messages = (*answer.messages, *assumptions(comparison), *self.assumed(comparison))
        return replace(answer, messages=messages, state=after, baseline=baseline)


def _with_observed_owners(predicted: State, observed: State) -> State:
    """Return the state without the owners that only the copy has given to roles, which would look like moves."""
    ownerless = (role for role in observed.all(Role) if observed.find(Node, role.owner) is None)
    kept = [role for role in ownerless if (later := predicted.find(Role, role.id)) and later.state is role.state]
    return predicted.with_changes((key_of(role), role) for role in kept)


def _concerned(before: State, baseline: State, after: State, commands: Sequence[Command]) -> list[tuple[Role, Role]]:
    """Return the roles that the commands change or should move, as they were observed and as they are predicted."""
    drained = set(map(drained_node, commands)) - {""}
    return [
        (role, later)
        for role in before.all(Role)
        if (later := after.find(Role, role.id)) and (expected := baseline.find(Role, role.id))
        if role.owner in drained or (later.owner, later.state) != (expected.owner, expected.state)
    ]
