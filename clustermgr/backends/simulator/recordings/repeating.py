"""Repeats recorded steps on two simulated clusters, also those that scenarios cannot express."""

from collections.abc import Mapping
from dataclasses import replace

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.engine import rest
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.forecast import MAX_FORECAST_MS, MAX_TIMERS
from clustermgr.rehearsals.domain.recordings.repetition import Ending, Repetition, compare_runs
from clustermgr.rehearsals.domain.recordings.steps import Request, Step, ends_of
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.operations import Phase
from clusters.domain.state import State

NAMED_KINDS = ("node", "role", "resource", "disk", "network", "set", "rule", "unclustered-disk", "guest-service")


def repeat(old: Engine, new: Engine, steps: tuple[Step, ...], duration_ms: int, ids: Mapping[str, str]) -> Repetition:
    """Return what ends differently in the new cluster. `ids` has its ids by those of the old one, where they differ."""
    real_names = _real_names(steps, new, ids)
    then = _Run(old, {})
    now = _Run(new, ids)
    for number, (step, until_ms) in enumerate(zip(steps, ends_of(steps, duration_ms), strict=True), start=1):
        for run in (then, now):
            run.begin(step)
        for request in step.requests:
            for run in (then, now):
                run.wait(request.at_ms)
            now.send(request, _missing(request, old, new, ids))
            then.send(request, [])
        for run in (then, now):
            run.end(until_ms, is_last=number == len(steps))
    return replace(compare_runs(then.endings(steps), now.endings(steps), ids), real_names=real_names)


def _real_names(steps: tuple[Step, ...], new: Engine, ids: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    words = dict.fromkeys(word for step in steps for word in step.requests[0].words() if word in ids)
    items = ((word, new.facts.get(Key(kind, ids[word]))) for word in words for kind in NAMED_KINDS)
    return tuple((word, item.name) for word, item in items if item)


def _missing(request: Request, old: Engine, new: Engine, ids: Mapping[str, str]) -> list[Item]:
    """Return the objects of a request that only the old cluster has."""
    missing = []
    for word in request.words():
        items = [item for kind in NAMED_KINDS if (item := old.facts.get(Key(kind, word)))]
        if items and not any(new.facts.get(Key(item.kind, ids.get(word, word))) for item in items):
            missing.append(items[0])
    return missing


class _Run:
    """The steps in one cluster."""

    def __init__(self, engine: Engine, ids: Mapping[str, str]) -> None:
        self._engine = engine
        self._ids = ids
        self._began = engine.now
        self._before: list[State] = []
        self._after: list[State] = []
        self._missing: dict[int, list[str]] = {}  # by operation

    def wait(self, until_ms: int) -> None:
        self._engine.run_until(max(self._engine.now, self._began + until_ms))

    def begin(self, step: Step) -> None:
        self.wait(step.at_ms)
        self._before.append(self._engine.state())

    def send(self, request: Request, missing: list[Item]) -> None:
        if request.is_cancellation:
            self._engine.cancel(str(request.operation))
        elif missing:
            self._missing[request.operation] = [item.name for item in missing]
        else:
            gate.submit(self._engine, str(request.operation), request.command(self._ids))

    def end(self, until_ms: int, is_last: bool) -> None:
        self.wait(until_ms)
        # The new cluster may need longer than the recording lasted.
        if is_last:
            rest.settle(self._engine, MAX_FORECAST_MS, MAX_TIMERS)
        self._after.append(self._engine.state())
        self._engine.journal.forget(self._engine.journal.count)

    def endings(self, steps: tuple[Step, ...]) -> list[Ending]:
        """Return how the steps have ended. A command may end after later steps have begun."""
        return [self._ending(*parts) for parts in zip(steps, self._before, self._after, strict=True)]

    def _ending(self, step: Step, before: State, after: State) -> Ending:
        numbers = [request.operation for request in step.requests]
        tasks = {number: self._engine.tasks.get(str(number)) for number in numbers if not step.is_cancellation}
        failures = {number: task.message for number, task in tasks.items() if task and task.phase is Phase.FAILED}
        missing = dict.fromkeys(name for number in numbers for name in self._missing.get(number, ()))
        return Ending(before, after, failures, tuple(missing), all(number in self._missing for number in numbers))
