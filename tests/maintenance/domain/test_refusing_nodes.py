"""Patching runs in which a node refuses logons after its restart."""

import pytest

from clustermgr.maintenance.domain.patching.requests import RequestResult
from clustermgr.maintenance.domain.patching.run import DECISIONS
from clusters.domain.messages import say
from tests.maintenance.domain.test_patching import Site, run_of, stages


@pytest.mark.parametrize("unattended", [False, True])
@pytest.mark.parametrize("code", ["windows-refuses-after-restart", "windows-node-still-running"])
def test_the_run_pauses_after_a_node_that_refuses_logons(unattended: bool, code: str) -> None:
    site = Site()
    run = site.pass_minutes(run_of(restarts=True, unattended=unattended), 4)
    site.results[list(site.results)[-1]] = RequestResult(is_open=False, message=say(code))
    run = site.pass_minutes(run, 20)
    assert (run.paused, run.message.code, stages(run)[:2]) == (True, code, ["done", "waiting"])
    assert stages(site.pass_minutes(DECISIONS["resume"](run, "", site.now), 90)) == ["done"] * 6
