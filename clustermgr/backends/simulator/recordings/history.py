"""Reads from the history of a recording what each step did, and what the forecast said before it."""

import json
from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.backends.simulator.copies.forecaster import Forecaster
from clustermgr.backends.simulator.recordings.scenario_text import Period
from clustermgr.rehearsals.domain.recordings.evaluation import Comparison, compare_step
from clustermgr.rehearsals.domain.recordings.steps import Recorded, StoredChange, ends_of
from clusters.domain import codec
from clusters.domain.forecast import Forecast, compare
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.requests.claims import drained_node
from clusters.domain.state import State


def periods_of(recorded: Recorded, first: State) -> list[Period]:
    """Return the steps with the states before and after them."""
    changes = deque(recorded.changes)
    states = [first]
    for step in recorded.steps:
        # While the clock is paused, only the wall time shows what came first.
        moment = recorded.began + timedelta(milliseconds=step.at_ms), step.requested_at
        states.append(_changed(states[-1], _take_until(changes, moment)))
    states.append(_changed(states[-1], changes))
    ends = ends_of(recorded.steps, recorded.duration_ms)
    return [Period(*parts) for parts in zip(recorded.steps, ends, states[1:], states[2:], strict=False)]


def compare_period(period: Period, began: datetime, forecaster: Forecaster) -> Comparison:
    """Compare a step with the forecast that was shown, or else with one from the state just before it."""
    step = period.step
    at = began + timedelta(milliseconds=step.at_ms)
    forecast = step.shown or _forecast(period, replace(forecaster, clock=lambda: at))
    return compare_step(forecast, period.before, period.after, period.until_ms - step.at_ms)


def _forecast(period: Period, forecaster: Forecaster) -> Forecast | None:
    if period.step.is_cancellation:
        return None
    commands = [request.command() for request in period.step.requests]
    answer = forecaster.answer(period.before, commands)
    if answer.state is None:
        return None
    leaving = set(map(drained_node, commands)) - {""}
    # Without a baseline, because what happened also contains the changes that were in progress.
    return compare(period.before, answer.state, methods_of(answer.transitions), leaving, answer.messages)


def _take_until(changes: deque[StoredChange], moment: tuple[datetime, datetime]) -> Iterator[StoredChange]:
    while changes and changes[0][:2] <= moment:
        yield changes.popleft()


def _changed(state: State, changes: Iterable[StoredChange]) -> State:
    newest = {Key(kind, key): after for _, _, kind, key, after in changes}
    return state.with_changes((key, _item(after)) for key, after in newest.items())


def _item(stored: str | None) -> Item | None:
    data = json.loads(stored or "null")
    return codec.decode(data) if data else None
