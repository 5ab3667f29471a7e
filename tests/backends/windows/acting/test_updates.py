"""The patch command of a Windows node: each result of its scheduled task, interruptions, and cancelling."""

from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.procedures import stop_gate
from clustermgr.backends.windows.procedures.nodes.update_task import Report, TaskState
from clustermgr.maintenance.domain.patching.updates import UpdateOutcome, UpdateStep, separated
from clusters.domain.commands import PatchNode, PauseNode
from clusters.domain.commands.latest_start import late_start_refusal
from clusters.domain.items import Node
from clusters.domain.log import Cause
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.control import Control
from tests.winlab.lab import Lab
from tests.winlab.updates import CUMULATIVE, DEFENDER, RUNNING, Round

STEP_SECONDS = 20


@asynccontextmanager
async def drained(rounds, before="pause N2 drain\nsettle", **timing):
    lab = Lab.sized(nodes=3, machines=3)
    lab.run(before)
    Control([lab]).carry_out(f"updates N2 {rounds}")
    async with controlled(lab, **{"longest_check_s": 0.01} | timing) as console:
        console.command, console.task = PatchNode(console.id(Node, "N2")), lab.nodes["N2"].updates
        yield console


def installation(task):
    return separated(task.message)[1]


def outcomes(task):
    return {update.title: (update.outcome, update.error) for update in installation(task).updates}


def starts(console):
    return console.lab.commands.count("Start-ScheduledTask")


async def reach(console, key, step):
    """Let the lab run until the operation reports the step. The clock waits while the node is there."""

    def is_reported():
        found = installation(console.tasks[key][-1]) if key in console.tasks else None
        return found and found.step is step

    if step is UpdateStep.RESTARTING:
        await console.until(lambda: console.task.result == 11, 5)
    else:
        await console.until(lambda: console.task.report.get("state") == step, 5)
    await console.until(is_reported)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("rounds", "code", "calls"), [
    pytest.param("none", "windows-no-updates", 1, marks=pytest.mark.thorough),
    pytest.param("install", "windows-updates-installed", 2, marks=pytest.mark.thorough),
    pytest.param("install install install install", "windows-updates-installed", 5, marks=pytest.mark.thorough),
    pytest.param("install install install install install", "windows-updates-remain", 5, marks=pytest.mark.slow),
    pytest.param("error", "windows-update-task-error", 1, marks=pytest.mark.slow),
    pytest.param("stop", "windows-update-task-stopped", 1, marks=pytest.mark.slow),
    pytest.param("missing", "windows-update-task-missing", 0, marks=pytest.mark.slow),
    pytest.param("disabled", "windows-update-task-disabled", 1, marks=pytest.mark.slow),
])  # fmt: skip
async def test_the_operation_ends_with_the_result_of_the_task(rounds, code, calls):
    async with drained(rounds) as console:
        task = await console.carry_out(console.command, STEP_SECONDS)
    assert (task.message.code, starts(console)) == (code, calls)
    assert (task.phase is Phase.SUCCEEDED) == (code in ("windows-no-updates", "windows-updates-installed"))


@pytest.mark.slow
async def test_each_step_is_reported_and_an_update_has_no_result_while_it_is_installed():
    async with drained("fail") as console:
        console.task.rounds[0] = replace(console.task.rounds[0], not_downloaded=["Driver"])
        key = await console.begin(console.command)
        for step in (UpdateStep.SEARCHING, UpdateStep.DOWNLOADING, UpdateStep.INSTALLING):
            await reach(console, key, step)
        assert set(outcomes(console.tasks[key][-1]).values()) == {(UpdateOutcome.OPEN, "")}
        task = await console.end(key, STEP_SECONDS)
    assert (task.phase, dict(task.message.params)["count"]) == (Phase.FAILED, "2")
    assert outcomes(task) == {
        DEFENDER: (UpdateOutcome.INSTALLED, ""), CUMULATIVE: (UpdateOutcome.FAILED, "0x800F0922"),
        "Driver": (UpdateOutcome.NOT_DOWNLOADED, ""),
    }  # fmt: skip


@pytest.mark.slow
async def test_an_update_that_failed_before_a_restart_is_tried_again():
    async with drained("none") as console:
        console.task.rounds = [Round(["A"], fails=["B"], restarts=True), Round(["B"])]
        task = await console.carry_out(console.command, STEP_SECONDS)
    assert (task.phase, outcomes(task)) == (Phase.SUCCEEDED, dict.fromkeys("AB", (UpdateOutcome.INSTALLED, "")))


@pytest.mark.thorough
async def test_a_task_that_is_running_already_is_followed_and_its_restart_is_planned():
    async with drained("restart") as console:
        console.task.start(console.lab.engine, console.lab.engine.moment())
        key = await console.begin(console.command)
        await console.until(lambda: key in console.store.journals)
        await console.restart()
        await reach(console, key, UpdateStep.RESTARTING)
        console.lab.advance(35)
        await console.until(lambda: console.find(Node, "N2").state is NodeState.DOWN)
        task = await console.end(key, STEP_SECONDS)
    assert (task.phase, starts(console), len(outcomes(task))) == (Phase.SUCCEEDED, 1, 2)
    changes = (change for seen in console.observations for change in seen.transitions)
    assert {(change.cause, change.operation) for change in changes if change.after == "down"} == {(Cause.USER, key)}


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "missed_s", [pytest.param(0, marks=pytest.mark.thorough), pytest.param(600, marks=pytest.mark.slow)]
)
@pytest.mark.parametrize("step", [UpdateStep.INSTALLING, UpdateStep.RESTARTING])
async def test_a_restarted_console_continues_the_round(step, missed_s):
    async with drained("restart") as console:
        key = await console.begin(console.command)
        await reach(console, key, step)
        await console.restart()
        console.lab.advance(missed_s)
        task = await console.end(key, STEP_SECONDS)
    assert (task.phase, starts(console), len(installation(task).restarts)) == (Phase.SUCCEEDED, 2, 1)
    assert outcomes(task)[CUMULATIVE] == (UpdateOutcome.INSTALLED, "")


@pytest.mark.slow
async def test_a_cancelled_operation_ends_its_round_and_begins_no_other():
    async with drained("restart install") as console:
        key = await console.begin(console.command)
        await reach(console, key, UpdateStep.INSTALLING)
        await console.backend.cancel(key)
        await console.until(lambda: console.tasks[key][-1].message.code == "windows-updates-cancelling")
        task = await console.end(key, STEP_SECONDS)
    assert (task.phase, starts(console), console.find(Node, "N2").state) == (Phase.CANCELLED, 1, NodeState.PAUSED)
    assert outcomes(task)[CUMULATIVE] == (UpdateOutcome.INSTALLED, "")


@pytest.mark.slow
async def test_a_task_that_a_power_failure_has_ended_is_no_success():
    async with drained("install") as console:
        key = await console.begin(console.command)
        await reach(console, key, UpdateStep.INSTALLING)
        console.lab.run("fail power N2")
        await console.until(lambda: installation(console.tasks[key][-1]).step is UpdateStep.UNKNOWN)
        console.lab.run("heal power N2")
        task = await console.end(key, STEP_SECONDS)
    assert (task.message.code, outcomes(task)) == ("windows-update-task-stopped", {DEFENDER: (UpdateOutcome.OPEN, "")})


@pytest.mark.slow
async def test_a_task_that_has_ended_before_its_first_report_is_no_success():
    async with drained("install") as console:
        key = await console.begin(console.command)
        await console.until(lambda: console.task.result == RUNNING)
        with console.lab.lock:  # another thread may still be starting the task
            console.task.report = {}
            console.task.lose_power(console.lab.engine)
        task = await console.end(key, STEP_SECONDS)
    assert (task.phase, task.message.code) == (Phase.FAILED, "windows-update-task-stopped")


@pytest.mark.slow
async def test_a_node_that_was_resumed_meanwhile_is_not_restarted():
    async with drained("restart") as console:
        key = await console.begin(console.command)
        await reach(console, key, UpdateStep.INSTALLING)
        console.lab.run("resume N2")
        task = await console.end(key, STEP_SECONDS)
    assert (task.message.code, console.lab.nodes["N2"].service_starts) == ("windows-updates-need-drain", 0)


@pytest.mark.parametrize(("before", "code"), [
    pytest.param("pause N2", "windows-updates-need-drain", marks=pytest.mark.slow),
    pytest.param("stop-node N2\nsettle", "windows-updates-node-down", marks=pytest.mark.thorough),
])  # fmt: skip
async def test_the_task_starts_only_on_a_drained_node(before, code):
    async with drained("restart", before) as console:
        task = await console.carry_out(console.command)
    assert (task.phase, task.message.code, starts(console)) == (Phase.FAILED, code, 0)


@pytest.mark.slow
async def test_the_result_of_an_earlier_run_does_not_count():
    async with drained("none") as console:
        assert (await console.carry_out(console.command, STEP_SECONDS)).phase is Phase.SUCCEEDED
        console.lab.commands.ignored = {"Start-ScheduledTask"}
        task = await console.carry_out(console.command, STEP_SECONDS)
    assert task.message.code == "windows-update-task-not-started"


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("fault", ["missing", "disabled"])
async def test_a_node_that_cannot_install_updates_is_not_drained_for_them(fault):
    async with drained(fault, before="settle") as console:
        task = await console.carry_out(PauseNode(console.command.node, before_updates=True))
    assert (task.message.code, console.find(Node, "N2").paused) == (f"windows-update-task-{fault}", False)


@pytest.mark.slow
async def test_a_crashed_task_is_not_awaited_and_can_be_started_again():
    async with drained("install") as console:
        await reach(console, key := await console.begin(console.command), UpdateStep.DOWNLOADING)
        console.task.crash(console.lab.engine)
        assert (await console.end(key, STEP_SECONDS)).message.code == "windows-update-task-stopped"
        assert (await console.carry_out(console.command, STEP_SECONDS)).phase is Phase.SUCCEEDED


@pytest.mark.slow
async def test_no_further_round_begins_during_cluster_aware_updating():
    async with drained("install install") as console:
        await reach(console, key := await console.begin(console.command), UpdateStep.DOWNLOADING)
        console.lab.cau.started_at = console.lab.nodes["N1"].now()
        task = await console.end(key, STEP_SECONDS)
    assert (task.message.code, starts(console)) == ("windows-updates-during-updating", 1)


def test_a_start_that_windows_has_ignored_does_not_end_the_running_task():
    assert TaskState("", 0x800710E0, Report("today")).is_running
    assert not TaskState("", 0x800710E0, Report("yesterday", result=0)).is_running


@pytest.mark.parametrize("line", ["updates N2", "updates N2 reboot", "updates N9 none", "updates N2 none install"])
def test_the_lab_refuses_other_rounds(line):
    with pytest.raises(ValueError, match=r"there is no|see help"):
        Control([Lab.sized(machines=1)]).carry_out(line)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("rounds", ["install install", "restart"])
async def test_no_round_or_restart_begins_after_the_maintenance_window(monkeypatch, rounds):
    hour = timedelta(hours=1)
    async with drained(rounds) as console:

        def with_slow_rounds(command, now):
            return late_start_refusal(command, now + 2 * hour * starts(console))

        monkeypatch.setattr(stop_gate, "late_start_refusal", with_slow_rounds)
        task = await console.carry_out(replace(console.command, not_after=clock.now() + hour), STEP_SECONDS)
    assert (task.phase, task.message.code, starts(console)) == (Phase.FAILED, "window-has-run-out", 1)
    assert installation(task).updates
    assert not console.lab.nodes["N2"].service_starts


@pytest.mark.slow
async def test_an_older_task_runs_only_without_a_maintenance_window():
    latest = clock.now() + timedelta(hours=1)
    async with drained("install") as console:
        for node in console.lab.nodes.values():
            node.updates.is_old = True
        drain = PauseNode(console.id(Node, "N1"), before_updates=True)
        for command in drain, console.command:
            task = await console.carry_out(replace(command, not_after=latest), STEP_SECONDS)
            assert task.message.code == "windows-update-task-old"
        assert (starts(console), console.find(Node, "N1").paused) == (0, False)
        assert (await console.carry_out(console.command, STEP_SECONDS)).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("hours", "phase"), [(-1, Phase.FAILED), (1, Phase.SUCCEEDED)])
async def test_a_drain_begins_only_in_its_maintenance_window(hours, phase):
    latest = clock.now() + timedelta(hours=hours)
    async with drained("install", before="settle") as console:
        task = await console.carry_out(PauseNode(console.command.node, before_updates=True, not_after=latest))
    assert (task.phase, console.find(Node, "N2").paused) == (phase, hours > 0)
