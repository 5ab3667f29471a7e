"""Patches the nodes of a scenario in one run, as the console does. The nodes are restarted by the run itself."""

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.steps import continue_run
from clusters.domain.operations import ENDINGS, Phase

STEP_MS = 5_000


class Patching:
    """A patching run that follows the cluster."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._steps_at = 0

    def next_at(self, engine: Engine) -> int | None:
        """Return when the run continues, in cluster time; None if it has ended or waits for a person."""
        return None if self.is_at_rest else max(self._steps_at, engine.now)

    @property
    def is_at_rest(self) -> bool:
        return self.run.has_ended or self.run.paused or any(work.needs_person for work in self.run.nodes)

    def follow(self, engine: Engine) -> None:
        """Continue the run if it is time, and send its commands to the cluster."""
        if engine.now < self._steps_at:
            return
        self._steps_at = engine.now + STEP_MS
        results = {
            key: RequestResult(task.phase not in ENDINGS, task.phase is Phase.SUCCEEDED, task.message)
            for key, task in engine.tasks.items()
        }
        self.run = continue_run(self.run, engine.state(), results, engine.moment())
        for request in requests(self.run):
            gate.submit(engine, request.token, request.command)

    def stage(self, node: str) -> str:
        """Return the stage of a node, or "" if the run does not contain it."""
        return next((str(work.stage) for work in self.run.nodes if work.node == node), "")

    @property
    def state(self) -> str:
        """Return whether the run has ended, is paused, asks a person about a node, or continues."""
        if self.run.has_ended:
            return "ended"
        if self.run.paused:
            return "paused"
        return "asks" if any(work.needs_person for work in self.run.nodes) else "running"
