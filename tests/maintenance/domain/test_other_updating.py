"""A patching run on a Windows cluster, beside Cluster-Aware Updating."""

from dataclasses import replace
from datetime import timedelta

from clustermgr.maintenance.domain.patching.other_updating import needs_check
from clustermgr.maintenance.domain.patching.run import DECISIONS, Decided, NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run
from clustermgr.maintenance.domain.patching.waiting import waiting_run
from clusters.domain.items import key_of
from clusters.domain.messages import say
from clusters.domain.values.traits import Trait
from clusters.domain.values.updating import Updating
from tests.maintenance.domain.test_patching import MINUTE, START, Site

RUN = Run((NodeWork("N1"), NodeWork("N2")), START, restarts=True)
SECOND = timedelta(seconds=1)
UNREAD = {"error": say("updating-tools-missing"), "failing_since": START}


class WindowsSite(Site):
    """Answers each check with `found`, unless that is None."""

    def __init__(self, **found):
        super().__init__()
        self.traits, self.profile = (Trait.WINDOWS,), "2025"
        self.found, self.updating, self.checks = found, None, 0

    @property
    def state(self):
        state = super().state
        return state.with_changes([(key_of(state.cluster), replace(state.cluster, updating=self.updating))])

    def carry_out(self, run):
        if needs_check(run) and self.found is not None:
            self.updating, self.checks = Updating(self.now + MINUTE, **self.found), self.checks + 1
        super().carry_out(run)


def stages(run):
    return [work.stage for work in run.nodes]


def resumed(run, site):
    return DECISIONS["resume"](run, "", site.now).with_decision(Decided("resume", "", "alice", site.now))


def test_each_node_begins_after_a_check_of_its_own():
    site = WindowsSite()
    assert stages(site.pass_minutes(RUN, 60)) == [PatchingStage.DONE, PatchingStage.DONE]
    assert site.checks == 2


def test_a_check_counts_only_if_it_is_recent_and_later_than_the_last_event():
    def first_stage(checked_at, now, run=RUN):
        site = WindowsSite()
        site.updating = Updating(checked_at)
        return continue_run(run, site.state, {}, now).nodes[0].stage

    assert first_stage(START, START + 30 * SECOND) is PatchingStage.DRAINING
    assert first_stage(START, START + 31 * SECOND) is PatchingStage.WAITING
    assert first_stage(START - SECOND, START) is PatchingStage.WAITING
    decided = RUN.with_decision(Decided("resume", "", "alice", START + SECOND))
    assert first_stage(START, START + SECOND, decided) is PatchingStage.WAITING


def test_the_node_in_work_is_finished_and_the_run_pauses_until_a_person_resumes_it():
    site = WindowsSite()
    run = site.pass_minutes(RUN, 3)
    site.found = {"is_running": True}
    run = site.pass_minutes(run, 60)
    assert (stages(run), run.paused, needs_check(run)) == ([PatchingStage.DONE, PatchingStage.WAITING], True, False)
    assert [problem.level for problem in waiting_run(run, 1, "C")]
    run = site.pass_minutes(resumed(run, site), 5)
    assert (run.paused, run.message) == (True, say("patching-paused-for-updating"))
    site.found = {}
    assert stages(site.pass_minutes(resumed(run, site), 60)) == [PatchingStage.DONE, PatchingStage.DONE]


def test_an_unattended_run_pauses_too_and_lets_no_node_fail():
    run = WindowsSite(is_running=True).pass_minutes(replace(RUN, unattended=True), 60)
    assert (stages(run), run.paused) == ([PatchingStage.WAITING, PatchingStage.WAITING], True)


def test_a_check_that_fails_for_a_moment_only_delays_the_run():
    site = WindowsSite(**UNREAD)
    run = site.pass_minutes(RUN, 2)
    assert (stages(run), run.paused) == ([PatchingStage.WAITING, PatchingStage.WAITING], False)
    site.found, site.updating = {}, None
    assert stages(site.pass_minutes(run, 60)) == [PatchingStage.DONE, PatchingStage.DONE]


def test_a_check_that_keeps_failing_pauses_the_run_once():
    site = WindowsSite(**UNREAD)
    run = site.pass_minutes(RUN, 60)
    assert (stages(run), run.paused, run.message) == (
        [PatchingStage.WAITING] * 2,
        True,
        say("patching-updating-unread"),
    )
    assert stages(site.pass_minutes(resumed(run, site), 60)) == [PatchingStage.DONE, PatchingStage.DONE]


def test_a_run_that_was_seen_still_counts_after_a_failed_check_was_accepted():
    site = WindowsSite(is_running=True, **UNREAD)
    run = site.pass_minutes(replace(RUN, has_warned_of_updating=True), 10)
    assert run.message == say("patching-paused-for-updating")


def test_without_any_answer_the_run_asks_a_person():
    site = WindowsSite()
    site.found = None
    run = site.pass_minutes(RUN, 20)
    assert (stages(run), run.nodes[0].needs_person) == ([PatchingStage.WAITING, PatchingStage.WAITING], True)
