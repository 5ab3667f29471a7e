"""A patching run in which the result of a node's Windows updates is unknown."""

import pytest

from clustermgr.maintenance.domain.patching.requests import RequestResult
from clustermgr.maintenance.domain.patching.run import DECISIONS
from clustermgr.maintenance.domain.patching.steps import continue_run
from clustermgr.maintenance.domain.patching.updates import Installation, with_installation
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from tests.maintenance.domain.test_patch_command import begun, ended
from tests.maintenance.domain.test_patching import stages


@pytest.mark.parametrize("code", ["windows-result-unread", "windows-node-still-running", "deadline-passed"])
def test_an_unattended_run_begins_no_other_node_while_one_may_still_restart_for_its_updates(code):
    site, run = begun(unattended=True)
    run = ended(
        site, run, RequestResult(True, message=with_installation(say("windows-updates-installing"), Installation()))
    )
    run = site.pass_minutes(ended(site, run, RequestResult(is_open=False, message=say(code))), 60)
    assert stages(run) == ["patching", *["waiting"] * 5]
    assert run.nodes[0].waits_for_person
    run = continue_run(DECISIONS["go-on"](run, "N1", site.now), site.state, site.results, site.now)
    assert stages(run)[:2] == ["failed", "draining"]


@pytest.mark.parametrize("code", ["windows-result-unread", "deadline-passed"])
def test_a_node_with_an_unknown_result_has_no_vote_until_a_person_resumes_it(code):
    site, run = begun()
    site.set("N1", paused=True, state=NodeState.PAUSED)
    site.set("N6", state=NodeState.DOWN)
    run = DECISIONS["go-on"](ended(site, run, RequestResult(is_open=False, message=say(code))), "N1", site.now)
    run = continue_run(run, site.state, site.results, site.now)
    assert (stages(run)[:2], run.nodes[1].message.code) == (["failed", "waiting"], "patching-costs-quorum")
    site.set("N1", paused=False, state=NodeState.UP)
    assert stages(continue_run(run, site.state, site.results, site.now))[1] == "draining"
