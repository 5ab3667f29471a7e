"""Runs the failures and commands of one seed, and checks all rules after every timer.

The error of a broken rule contains the seed and the scenario.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

import pytest

from clustermgr.backends.simulator.engine import checkpoint, rest
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import ScenarioLine, parse
from clusters.domain.commands import Command
from clusters.domain.items import Item, Resource, Role, key_of
from clusters.domain.log import Cause, Transition
from clusters.domain.observing.changes import apply, diff
from clusters.domain.operations import Phase
from clusters.domain.state import State
from tests.simulation import rules
from tests.simulation.operation_results import contradicts_success
from tests.simulation.random_scenario import HOUR_MS, RandomScenario
from tests.simulation.state_changes import illegal_changes
from vms.domain.items import Power

RECOVERY_MS = 4 * 3_600_000  # after that, quarantine and the retry period are over
PAUSE_MS = 300_000
MAX_TIMERS = 8_000
MAX_RECOVERY_MS = 24 * 3_600_000


class BrokenRule(AssertionError):
    """A rule is broken. The text contains the seed and the lines that reproduce the error."""


@dataclass
class SimulationRun:
    """One run. `commands` are those that were sent, by key, so that their results can be checked."""

    scenario: RandomScenario
    engine: Engine
    commands: dict[str, Command] = field(default_factory=dict)
    checked: set[str] = field(default_factory=set)
    illegal: list[str] = field(default_factory=list)
    last_state: State = field(default_factory=State)
    now: int = 0
    count: int = 0
    timers: int = 0

    def execute(self, line: str) -> None:
        """Send the command of a line, as the console would."""
        for command in commands(self.engine, line):
            key = f"op-{len(self.commands) + 1}"
            self.commands[key] = command
            self.engine.submit(key, command)
            self.check()
        if line.startswith("cancel "):
            name = line.split()[1]
            self.engine.cancel(
                next((key for key, sent in reversed(self.commands.items()) if sent.subject.id == name), "")
            )
            self.check()

    def advance(self, until: int) -> None:
        """Advance the cluster timer by timer."""
        while self.engine.step(until):
            self.timers += 1
            self.check()
            if self.timers > MAX_TIMERS:
                self.require([f"the cluster never comes to rest: {sorted(self.engine.timeline.timers)}"])

    def check(self) -> None:
        """Check every rule."""
        engine = self.engine
        for rule in rules.AFTER_EVERYTHING:
            self.require(rule(engine))
        self.require(rules.objects_agree(engine, self._changed_roles()))
        self.require(self.illegal)
        self.require(self._check_history())
        self.require(self._check_results())

    def compare(self) -> None:
        """Check the rule about changes since the last comparison."""
        now = self.engine.state()
        if apply(self.last_state, diff(self.last_state, now)) != now:
            self.require(["apply(a, diff(a, b)) is not b"])
        self.require(rules.indexes_are_correct(self.engine))
        self.last_state = now

    def require(self, breaches: Iterable[str]) -> None:
        found = list(breaches)
        if found:
            text = self.scenario.text(self.engine.now)
            raise BrokenRule(
                f"seed {self.scenario.seed} at {self.engine.now / 1000}: {'; '.join(found)}\n"
                f"pytest tests/simulation/test_storm.py --seed {self.scenario.seed}\n{text}"
            )

    def _changed_roles(self) -> list[Role]:
        """Return the roles that have changed since the last check, and all roles after a change of a node or quorum."""
        facts, dirty = self.engine.facts, set(self.engine.facts.dirty)
        facts.dirty.clear()
        if any(key.kind in ("cluster", "node") for key in dirty):
            return list(facts.all(Role))
        # Machines and their resources may have been removed.
        of_resources = {found.role for key in dirty if (found := facts.find(Resource, key.id))}
        names = {key.id for key in dirty if key.kind in ("role", "vm")} | of_resources
        return [role for name in names if (role := facts.find(Role, name))]

    def _check_history(self) -> Iterator[str]:
        """Check that time and numbers only increase, and that a drain turns off no machine."""
        engine, journal = self.engine, self.engine.journal
        if engine.now < self.now or journal.count < self.count:
            yield "time or numbers have decreased"
        for number in range(self.count + 1, journal.count + 1):
            if transition := journal.transitions.get(number):
                if transition.at != engine.moment():
                    yield f"{transition.key} changed at {transition.at}"
                yield from _machine_turned_off_by_drain(transition)
        self.now, self.count = engine.now, journal.count

    def _check_results(self) -> Iterator[str]:
        for key in self.commands.keys() - self.checked:
            task = self.engine.tasks.get(key)
            if task is None:
                yield f"{key} has no task"
            elif not self.engine.is_open(key):
                self.checked.add(key)
                if task.phase is Phase.SUCCEEDED and contradicts_success(self.engine, self.commands[key]):
                    yield f"{key} succeeded, but the state contradicts it: {self.commands[key]}"


def _machine_turned_off_by_drain(transition: Transition) -> Iterator[str]:
    is_caused_by_drain = transition.what == "power" and transition.cause is Cause.DRAIN
    if is_caused_by_drain and transition.before == Power.RUNNING and transition.after in (Power.STOPPING, Power.OFF):
        yield f"the drain turned {transition.key} off"


def commands(engine: Engine, text: str) -> list[Command]:
    """Return the commands of a line."""
    if text.startswith("cancel "):
        return []
    return runner.commands(engine, VOCABULARY, _line(text))


def _line(text: str) -> ScenarioLine:
    return parse(text).blocks[0].lines[0]


@contextmanager
def check_state_changes(run: SimulationRun) -> Iterator[SimulationRun]:
    """Check every change of state against its table."""
    put = Engine.put

    def checked_put(engine: Engine, item: Item) -> None:
        before = engine.facts.get(key_of(item))
        if before is not None and engine is run.engine:
            run.illegal.extend(illegal_changes(before, item, engine.now))
        put(engine, item)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Engine, "put", checked_put)
        yield run


def create_cluster(scenario: RandomScenario) -> Engine:
    run = runner.Progress(VIRTUAL_MACHINES, VOCABULARY)
    return runner.set_up(run, parse("\n".join(scenario.setup)).blocks[0].lines)


def run_scenario(scenario: RandomScenario) -> SimulationRun:
    """Run the whole plan, end all faults and wait until the cluster is at rest. Raises BrokenRule."""
    run = SimulationRun(scenario, create_cluster(scenario))
    with check_state_changes(run):
        for at, line in scenario.plan:
            run.advance(at)
            run.execute(line)
            run.compare()
        for line in scenario.repairs:
            run.execute(line)
            run.advance(run.engine.now + PAUSE_MS)
        run.advance(run.engine.now + RECOVERY_MS)
        while not rest.at_rest(run.engine) and run.engine.now < MAX_RECOVERY_MS:
            run.advance(run.engine.now + 1000)
        run.compare()
        run.require(rules.at_rest_without_faults(run.engine))
    return run


def replay(scenario: RandomScenario, step_ms: int = HOUR_MS, restarts: Callable[[], bool] = lambda: False) -> Engine:
    """Run the same plan without checks, in steps of this length. `restarts` decides after each step about a restart."""
    engine, number = create_cluster(scenario), 0
    for at, line in [*scenario.plan, (HOUR_MS, "heal")]:
        while engine.now < at:
            engine.run_until(min(engine.now + step_ms, at))
            engine = restart(engine) if restarts() else engine
        for command in commands(engine, line):
            number += 1
            engine.submit(f"op-{number}", command)
    return engine


def restart(engine: Engine) -> Engine:
    """Return the engine that is restored from a checkpoint."""
    return checkpoint.restore(checkpoint.save(engine), VIRTUAL_MACHINES)
