"""Patches all nodes of a copy, with the same decisions as a patching run of the console."""

from collections.abc import Callable

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run
from clustermgr.rehearsals.domain.cases import serving_nodes
from clusters.domain.operations import ENDINGS, Phase

STEP_MS = 15_000
MAX_REQUEST_MS = 4 * 3_600_000


def patch_all(engine: Engine, may_continue: Callable[[float], bool]) -> NodeWork | None:
    """Return the first node that could not be patched, or None.

    `may_continue` receives the share of patched nodes. Raises TimeoutError if it returns False.
    """
    nodes = tuple(NodeWork(node.id) for node in serving_nodes(engine.facts))
    run = Run(nodes, engine.moment(), runs_command=True)
    results: dict[str, RequestResult] = {}
    while not (run.has_ended or run.paused or any(work.needs_person for work in run.nodes)):
        if not may_continue(sum(work.stage is PatchingStage.DONE for work in run.nodes) / run.total):
            raise TimeoutError
        run = continue_run(run, engine.facts, results, engine.moment())
        for request in requests(run):
            gate.submit(engine, request.token, request.command)
            results[request.token] = _wait_for(engine, request.token)
        engine.run_until(engine.now + STEP_MS)
        engine.journal.forget(engine.journal.count)
    unfinished = [work for work in run.nodes if work.stage is not PatchingStage.DONE]
    return max(unfinished, key=lambda work: work.needs_person, default=None)


def _wait_for(engine: Engine, key: str) -> RequestResult:
    """Run until the task has ended. A run has nothing to decide meanwhile."""
    limit = engine.now + MAX_REQUEST_MS
    while engine.is_open(key):
        if not engine.step(limit):
            raise TimeoutError
    task = engine.tasks[key]
    return RequestResult(task.phase not in ENDINGS, task.phase is Phase.SUCCEEDED, task.message)
