"""Builds a patching run of the small cluster at any stage, so that a test can look at its next step."""

from dataclasses import replace

from clustermgr.maintenance.domain.patching.requests import RequestResult, stage_requests
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.shutdown import Shutdown, ShutdownPhase
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.tied_machines import named_machine
from clusters.domain.messages import say
from clusters.domain.states import DrainState, NodeState
from tests.clusters.domain.verdicts.small_cluster import MACHINE, cluster, node
from tests.maintenance.domain.test_patching import START

WHY = say("no-quorum")
OPEN = RequestResult(is_open=True)
SUCCEEDED = RequestResult(is_open=False, succeeded=True)
FAILED = RequestResult(is_open=False, message=WHY)
NAMED = named_machine(cluster(), MACHINE)
UP = node("N2")
DRAINED = node("N2", paused=True, state=NodeState.PAUSED, drain=DrainState.DRAINED)
DOWN = replace(DRAINED, state=NodeState.DOWN)


def work(stages="", name="N2", **fields):
    """Return the node after these stages, such as "draining failed"."""
    made = NodeWork(name)
    for stage in stages.split():
        made = made.at(PatchingStage(stage), START)
    return replace(made, **fields)


def run(*works, **options):
    return Run(works, START, **{"restarts": True} | options)


def results(of_run, result):
    return {request.token: result for request in stage_requests(of_run) if result}


def shutdown(phase, **fields):
    return Shutdown(NAMED, START, ShutdownPhase(phase), **fields)
