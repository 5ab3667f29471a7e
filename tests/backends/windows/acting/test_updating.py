"""Cluster-Aware Updating in the lab: how the console reads it and starts it."""

from datetime import UTC, datetime

import pytest

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.state.updating import report_in, run_in
from clusters.contract.backend import Question
from clusters.domain.commands import StartUpdating
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.values.updating import AT_WORK, HAS_ROLE, UpdatingReport
from tests.backends.windows.acting.cases.updating import lab_with_role
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.control import Control
from tests.winlab.lab import READER, Lab

NOW = datetime(2026, 12, 12, 20, tzinfo=UTC)


class Received:
    def __init__(self, **properties):
        self.adapted_properties = properties


async def checked(console, condition=lambda found: True):
    """Request a check, and return its result."""
    asked_at = clock.now()
    await console.backend.ask(Question("updating"))
    await console.until(
        lambda: (found := console.state.cluster.updating) and found.checked_at >= asked_at and condition(found)
    )
    return console.state.cluster.updating


@pytest.mark.parametrize(
    ("output", "is_running"),
    [([], False), (["RunNotInProgress"], False), (["RunInProgress"], True), ([Received(RunId="7"), "x"], True)],
)
def test_the_answers_of_get_cau_run(output, is_running):
    assert run_in(output, NOW).is_running is is_running


@pytest.mark.parametrize("output", [["Unheard"], [0], [Received(Name="x")], ["RunNotInProgress", "Unheard"]])
def test_an_unknown_answer_does_not_mean_that_there_is_no_run(output):
    with pytest.raises(ValueError, match=r"Unheard|0|Received"):
        run_in(output, NOW)


def test_a_report_has_its_time_in_utc_and_unknown_numbers_stay_unknown():
    summary = Received(Status="Succeeded", StartTimestamp="2026-12-12T20:00:00.0000000", CountOfFailedResults=0)
    assert report_in([summary]) == UpdatingReport("Succeeded", NOW, None, 0, None)


@pytest.mark.slow
async def test_a_started_run_restarts_each_node_and_leaves_a_report():
    lab = lab_with_role()
    lab.run("fail patch-fails N2")
    async with controlled(lab) as console:
        task = await console.carry_out(StartUpdating(), step_s=0)
        assert (task.phase, task.message) == (Phase.SUCCEEDED, say("updating-has-begun"))
        assert console.state.cluster.remarks == (AT_WORK, HAS_ROLE)
        assert console.state.cluster.updating.started_at == lab.cau.started_at
        again = await console.carry_out(StartUpdating(), step_s=0)
        assert (again.message, lab.commands.count("Set-CauClusterRole")) == (say("updating-already-runs"), 1)
        lab.advance(3600)
        found = await checked(console, lambda found: found.report)
        assert (found.is_running, found.report.status, found.report.succeeded) == (False, "PartiallyFailed", 2)
        assert console.state.cluster.remarks == (HAS_ROLE,)
        assert not any(node.paused for node in lab.engine.facts.nodes())


@pytest.mark.thorough
async def test_a_reader_sees_a_run_that_another_computer_leads_without_the_role():
    lab = Lab.sized(machines=1)
    async with controlled(lab, over_network=True, options={"user": READER}) as console:
        found = await checked(console)
        assert (found.is_running, bool(found.error)) == (False, False)
        Control([lab]).carry_out("cau start")
        assert (await checked(console, lambda found: found.is_running)).coordinator == "ADMIN-PC"


@pytest.mark.slow
async def test_a_failed_check_is_an_error_and_keeps_a_run_that_was_seen():
    lab = lab_with_role()
    Control([lab]).carry_out("cau start")
    async with controlled(lab) as console:
        lab.nodes[console.backend.node].failing = ("Get-CauRun",)
        assert not (await checked(console)).error
        lab.set(failing=())
        lab.cau.is_installed = False
        found = await checked(console, lambda found: found.error == say("updating-tools-missing"))
        assert found.is_running


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("faults", "ignored", "ending"),
    [
        (("Get-CauRun",), (), (Phase.SUCCEEDED, say("updating-begin-unread"))),
        ((), ("Set-CauClusterRole",), (Phase.FAILED, say("updating-has-not-begun"))),
    ],
)
async def test_a_start_whose_run_is_not_seen_says_so(faults, ignored, ending):
    lab = lab_with_role()
    lab.set(failing=faults)
    lab.commands.ignored = ignored
    async with controlled(lab, join_s=float("inf") if faults else 0.1) as console:
        task = await console.carry_out(StartUpdating(), step_s=0)
        assert (task.phase, task.message) == ending


@pytest.mark.slow
async def test_without_the_role_nothing_is_started():
    async with controlled(Lab.sized(machines=1)) as console:
        assert (await console.carry_out(StartUpdating())).message == say("updating-needs-role")
        assert not console.lab.commands.calls
