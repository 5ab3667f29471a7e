"""A patching run over the nodes of a lab, with the real policy and backend."""

from datetime import UTC, datetime

from clustermgr.maintenance.domain.patching.other_updating import needs_check
from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.run import DECISIONS, NodeWork, Run
from clustermgr.maintenance.domain.patching.steps import continue_run
from clusters.contract.backend import Question
from clusters.domain.items import Node
from clusters.domain.operations import ENDINGS, Phase

STEP_SECONDS = 20


class PatchedLab:
    """The run continues between two observations of the ControlledLab. Its own clock stands still unless a test sets
    `now`, so that none of its time limits depends on the speed of the computer."""

    def __init__(self, console, names, **settings):
        self.console, self.now, self._keys = console, datetime.now(UTC), {}
        self.run = Run(tuple(NodeWork(console.id(Node, name)) for name in names), self.now, **settings)
        console.between_observations = self._step

    def work(self, name):
        return next(work for work in self.run.nodes if work.node == self.console.id(Node, name))

    def decide(self, decision, name=""):
        self.run = DECISIONS[decision](self.run, name and self.console.id(Node, name), self.now)

    async def until(self, condition, step_s=STEP_SECONDS):
        await self.console.until(condition, step_s)

    async def _step(self):
        tasks = {token: self.console.tasks.get(key, [None])[-1] for token, key in self._keys.items()}
        results = {
            token: RequestResult(task.phase not in ENDINGS, task.phase is Phase.SUCCEEDED, task.message)
            if task
            else RequestResult(True)
            for token, task in tasks.items()
        }
        self.run = continue_run(self.run, self.console.state, results, self.now)
        if needs_check(self.run):
            await self.console.backend.ask(Question("updating"))
        for request in requests(self.run):
            is_busy = any(other.subject == request.command.subject for other in self.console.store.open.values())
            if request.token not in self._keys and not is_busy:  # the console refuses a second operation on a node
                self._keys[request.token] = await self.console.begin(request.command)
