"""Months of unattended patch nights on weak clusters. `-s` prints what was patched, and why people were needed."""

from collections import Counter
from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.rehearsals.interruptions import is_serving
from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.restarting import left_off
from clustermgr.maintenance.domain.patching.run import DECISIONS, MaintenanceWindow, NodeWork, Run
from clustermgr.maintenance.domain.patching.steps import continue_run
from clustermgr.maintenance.domain.patching.tied_machines import named_machine, tied_machines
from clusters.domain.items import Role
from clusters.domain.operations import ENDINGS, Phase
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.role_needs import way_of_drain
from clusters.domain.requests.out_of_service import run_refusal
from tests.simulation.weak_clusters import serving, settle, weak_cluster
from vms.domain.items import VirtualMachine

HOURS = 8


def planned_run(engine):
    state, now = engine.state(), engine.moment()
    tied = (state.find(VirtualMachine, role) for node in state.nodes() for role in tied_machines(state, node.id))
    window = MaintenanceWindow(now + timedelta(hours=HOURS), 45)
    run = Run(tuple(NodeWork(node.id) for node in state.nodes()), now, restarts=True, unattended=True, window=window)
    return replace(run, may_shut_down=tuple(named_machine(state, machine) for machine in tied))


def patch_night(engine, month):
    """Return the run, whether it has asked for a person, and the roles that stopped without an announcement."""
    run, before, state = planned_run(engine), serving(engine), engine.state()
    restarting = {role.id for role in state.all(Role) if way_of_drain(state, role) is not ArrivalMethod.LIVE}
    announced = {machine.role for machine in run.may_shut_down} | restarting
    sent, stopped, asked = {}, set(), ""
    while not run.has_ended:
        tasks = {token: engine.tasks[key] for token, key in sent.items()}
        results = {
            token: RequestResult(task.phase not in ENDINGS, task.phase is Phase.SUCCEEDED, task.message)
            for token, task in tasks.items()
        }
        run = continue_run(run, engine.state(), results, engine.moment())
        if run.paused:
            asked, run = run.message.code, DECISIONS["stop"](run, "", engine.moment())
        for request in requests(run):
            if request.token not in sent:
                sent[request.token] = f"{month}-{request.token}"
                gate.submit(engine, sent[request.token], request.command)
        engine.run_until(engine.now + 20_000)
        stopped |= {role.id for role in engine.facts.all(Role) if role.id in before and not is_serving(role)}
    settle(engine)
    assert (list(left_off(run)), before - serving(engine)) == ([], set())
    return run, asked, stopped - announced


@pytest.mark.parametrize(
    ("seeds", "months"),
    [pytest.param(range(4), 1, marks=pytest.mark.slow), pytest.param(range(30), 12, marks=pytest.mark.thorough)],
    ids=["one night", "a year"],
)
def test_no_machine_stops_unannounced(seeds, months):
    counted, reasons = Counter(), Counter()
    for seed, engine in ((seed, weak_cluster(seed)) for seed in seeds):
        if run_refusal(engine.state(), [node.id for node in engine.facts.nodes()]):
            continue
        for month in range(months):
            run, asked, unannounced = patch_night(engine, month)
            assert not unannounced, (seed, month)
            left = [work for work in run.nodes if not work.was_patched]
            counted.update(nights=1, nodes=run.total, patched=run.total - len(left), with_person=bool(left or asked))
            counted.update(shutdowns=sum(len(work.shutdowns) for work in run.nodes))
            reasons.update({work.message.code for work in left if work.message})
    print(counted, reasons)
    assert counted["patched"]
