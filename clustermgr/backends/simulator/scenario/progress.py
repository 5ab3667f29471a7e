"""The state of a scenario while it runs."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.scenario.incidents import Incidents
from clustermgr.backends.simulator.scenario.language import ScenarioError
from clustermgr.backends.simulator.scenario.patching import Patching
from clustermgr.backends.simulator.scenario.transcript import Transcript
from clustermgr.backends.simulator.scenario.vocabulary import Vocabulary
from clustermgr.maintenance.domain.patching.waiting import waiting_run
from clusters.domain.keys import Key
from clusters.domain.log import LogEntry, Transition


@dataclass
class Progress:
    """A running scenario: its engine, the commands so far, and all failed expectations."""

    tables: Tables
    vocabulary: Vocabulary
    engine: Engine | None = None
    transcript: Transcript | None = None
    output: list[str] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)
    commands: int = 0
    last: str = ""  # key of the latest command
    keys: dict[Key, str] = field(default_factory=dict)  # object -> key of the latest command for it
    reported: set[str] = field(default_factory=set)
    log: list[LogEntry] = field(default_factory=list)
    transitions: list[Transition] = field(default_factory=list)
    setting_up: bool = True
    incidents: Incidents | None = None  # only if the scenario has expectations about them
    patching: Patching | None = None  # the latest patching run

    @property
    def cluster(self) -> Engine:
        """Return the engine, which the first line creates. Raises ScenarioError."""
        if self.engine is None:
            raise ScenarioError(1, "a scenario begins with a cluster")
        return self.engine

    def follow_incidents(self, transitions: Sequence[Transition]) -> None:
        """Continue the incidents to the present state, after these changes."""
        if self.incidents:
            state = self.cluster.state()
            at = self.cluster.moment()
            waiting = waiting_run(self.patching.run, 1, state.cluster.name) if self.patching else ()
            self.incidents.follow(state, transitions, at, waiting)
