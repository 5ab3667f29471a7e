"""A patching run that is late, for whatever reason, requests nothing more until a person decides."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.run import DECISIONS, hold
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run, continue_unseen
from clustermgr.maintenance.domain.patching.waiting import waiting_run
from clusters.domain.commands import ResumeNode
from clusters.domain.items import key_of
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.domain.values.delays import MAX_DELAY
from tests.maintenance.domain.test_patching import MINUTE, NAMES, START, Site, run_of, stages

NIGHT = timedelta(hours=11)
METHODS = {"restart": {"restarts": True}, "command": {"runs_command": True}}


def waits_for(run):
    return [problem.summary.code for problem in waiting_run(run, 1, "C")]


def decide(run, decision, site):
    return DECISIONS[decision](run, "", site.now)


@pytest.mark.parametrize(("delay", "begins"), [(MAX_DELAY, True), (MAX_DELAY + MINUTE, False), (NIGHT, False)])
def test_a_run_begins_only_soon_after_its_time(delay, begins):
    run = continue_run(run_of(restarts=True), Site().state, {}, START + delay)
    assert bool(list(requests(run))) == begins
    assert waits_for(run) == ([] if begins else ["patching-late"])


def test_a_run_is_not_late_before_its_time():
    run = continue_run(run_of(active_at=START - NIGHT), Site().state, {}, START)
    assert stages(run)[0] == "draining"


def test_a_run_is_also_late_while_its_cluster_does_not_respond():
    assert waits_for(continue_unseen(run_of(), Site().state, {}, START - NIGHT)) == []
    assert waits_for(continue_unseen(run_of(), Site().state, {}, START + MAX_DELAY)) == []
    assert waits_for(continue_unseen(run_of(), Site().state, {}, START + NIGHT)) == ["patching-late"]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("unattended", [False, True])
@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize("was_requested", [False, True])
@pytest.mark.parametrize("minutes", range(11))
def test_a_run_that_was_interrupted_at_any_step_waits_and_can_be_resumed(minutes, was_requested, method, unattended):
    site = Site()
    run = site.pass_minutes(run_of(unattended=unattended, **METHODS[method]), minutes)
    run = continue_run(run, site.state, site.results, site.now)
    if was_requested:
        site.carry_out(run)
    for name in site.returns_at:
        site.set(name, state=NodeState.PAUSED)
    site.returns_at.clear()
    site.now, requested = site.now + NIGHT, set(site.results)
    run = site.pass_minutes(run, 20)
    assert set(site.results) == requested
    assert waits_for(run) == ["patching-held-up"]
    run = site.pass_minutes(decide(run, "resume", site), 100)
    assert all(work.was_patched for work in run.nodes)
    assert sum("restarting" in token or "patching" in token for token in site.results) == len(NAMES)


def about_to_restart(site, step=continue_run):
    """Return a run that was interrupted for the night between the drain of N1 and the request for its restart."""
    run = continue_run(site.pass_minutes(run_of(restarts=True), 1), site.state, site.results, site.now)
    assert stages(run)[0] == "restarting"
    site.now += NIGHT
    return step(run, site.state, site.results, site.now)


def test_a_resumed_run_checks_the_quorum_again_before_a_restart():
    site = Site()
    run = about_to_restart(site)
    for name in ("N5", "N6"):
        site.set(name, state=NodeState.DOWN)
    run = site.pass_minutes(decide(run, "resume", site), 5)
    assert run.nodes[0].message == say("patching-costs-quorum", node="N1")
    assert len(site.results) == 1


@pytest.mark.parametrize("step", [continue_run, continue_unseen])
def test_stopping_a_late_run_returns_the_drained_node_without_a_restart(step):
    site = Site()
    run = decide(about_to_restart(site, step), "stop", site)
    assert [type(request.command) for request in requests(run)] == [ResumeNode]
    run = site.pass_minutes(run, 5)
    assert run.has_ended
    assert not site.nodes["N1"].paused
    assert not run.nodes[0].was_patched


def test_pausing_does_not_release_a_run_that_is_held():
    site = Site()
    run = hold(run_of(), say("patching-restored"))
    assert decide(run, "pause", site) == run


@pytest.mark.slow
def test_a_run_that_was_refused_all_night_does_not_begin_when_the_nodes_are_repaired():
    site = Site()
    for name in ("N5", "N6"):
        site.set(name, state=NodeState.DOWN)
    run = site.pass_minutes(run_of(restarts=True), 90)
    for name in ("N5", "N6"):
        site.set(name, state=NodeState.UP)
    assert waits_for(site.pass_minutes(run, 5)) == ["patching-late"]
    assert not site.results


def test_a_node_that_is_repaired_in_the_morning_does_not_set_off_the_next_one():
    site = Site("N1")
    run = site.pass_minutes(run_of(restarts=True), 90)
    site.set("N1", state=NodeState.PAUSED)
    assert waits_for(site.pass_minutes(run, 5)) == ["patching-held-up"]
    assert len(site.results) == 2


def test_a_drain_that_takes_hours_is_no_delay():
    site = Site()
    run = site.pass_minutes(run_of(restarts=True), 1)
    (token,) = site.results
    site.results[token] = RequestResult(is_open=True)
    run = site.pass_minutes(run, 120)
    site.results[token] = RequestResult(is_open=False, succeeded=True)
    assert site.pass_minutes(run, 100).has_ended


def test_a_person_may_take_hours_to_patch_a_node():
    site = Site()
    run = site.pass_minutes(run_of(), 2)
    site.now += NIGHT
    run = site.pass_minutes(run, 1)
    run = site.pass_minutes(DECISIONS["confirm"](run, "N1", site.now), 10)
    assert [work.stage for work in run.nodes[:2]] == [PatchingStage.DONE, PatchingStage.DRAINED]


def test_a_fast_clock_of_a_simulated_cluster_makes_no_run_late():
    state = Site().state
    fast = state.with_changes([(key_of(state.cluster), replace(state.cluster, speed=100))])
    assert stages(continue_run(run_of(), fast, {}, START + 60 * MINUTE))[0] == "draining"
