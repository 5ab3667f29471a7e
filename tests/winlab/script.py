"""Runs the lines of scenarios (docs/reference/scenarios.md) on the simulator of a lab."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.incidents import Incidents
from clustermgr.backends.simulator.scenario.language import Block, ScenarioLine, parse
from clustermgr.backends.simulator.scenario.progress import Progress
from clustermgr.backends.simulator.scenario.transcript import Transcript
from clusters.domain.log import Transition
from vms.domain.rules import RULES, STORED_CLASSES

for addition in (*STORED_CLASSES, *RULES):  # the lab runs without Django, which would do this
    addition.install()


@dataclass
class Script(Progress):
    """Calls `changed` after each command, and at each moment at which a timer has expired."""

    changed: Callable[[], None] = bool
    blocks: Sequence[Block] = ()  # of its scenario, after the first one

    @classmethod
    def of_engine(cls, engine: Engine) -> Script:
        return cls(engine.tables, VOCABULARY, engine, Transcript(engine), setting_up=False)

    @classmethod
    def of_scenario(cls, text: str) -> Script:
        """Create the cluster of the first block. Raises ScenarioError."""
        first, *later = parse(text).blocks
        script = cls(VIRTUAL_MACHINES, VOCABULARY, blocks=later)
        runner.set_up(script, first.lines)
        if any(line.verb == "expect" and "incident" in line.words[:2] for block in later for line in block.lines):
            script.incidents = Incidents(script.cluster.state())
        return script

    def follow_incidents(self, transitions: Sequence[Transition]) -> None:
        super().follow_incidents(transitions)
        self.changed()

    def run(self, lines: Iterable[ScenarioLine]) -> list[str]:
        """Return the transcript. Raises ScenarioError, and AssertionError for a line `expect` that is not true."""
        self.output, self.failures = [], []
        for line in lines:
            runner.run_line(self, line)
        assert not self.failures, "\n".join(self.failures)
        return self.output

    def run_until(self, until: int) -> None:
        engine, self.output = self.cluster, []
        while (at := engine.timeline.next_at()) is not None and at <= until:
            engine.run_until(at)
            runner.report(self)
        engine.run_until(until)


def lines_of(text: str) -> list[ScenarioLine]:
    """Raises ScenarioError."""
    return [line for block in parse(text).blocks for line in block.lines]
