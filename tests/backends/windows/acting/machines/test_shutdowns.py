"""A shutdown never turns a machine off, whatever its guest does."""

import pytest

from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import VM, command, in_lab, lab_with
from vms.domain.commands import ShutDownMachine, TurnOffMachine
from vms.domain.items import Power

DISABLED = f"set vm {VM} guest_shutdown=no"
HANGING = f"fail guest-hang {VM}"
DEAF = f"fail guest-deaf {VM}"


async def shut_down(console, **fields):
    """The lab's clock stands still, so the cluster does not restart a guest that hangs."""
    return await console.carry_out(command(console, ShutDownMachine, **fields), step_s=0)


async def waiting(console):
    key = await console.begin(command(console, ShutDownMachine, forced=True))
    await console.until(
        lambda: key in console.tasks and console.tasks[key][-1].message.code == "hyperv-waiting-for-guest"
    )
    return key


@pytest.mark.parametrize("forced", [False, True])
@pytest.mark.parametrize("line", [DISABLED, HANGING])
async def test_a_guest_that_does_not_answer_keeps_running(line, forced):
    async with controlled(lab_with()) as console:
        console.lab.run(line)
        task = await shut_down(console, forced=forced)
        assert (task.phase, task.message.code) == (Phase.FAILED, "no-shutdown-component")
        assert in_lab(console).power is Power.RUNNING


async def test_a_locked_guest_takes_only_a_forced_shutdown():
    async with controlled(lab_with()) as console:
        console.lab.commands.locked_guests = {VM}
        assert (await shut_down(console)).message.code == "hyperv-guest-locked"
        task = await console.carry_out(command(console, ShutDownMachine, forced=True))
        assert (task.phase, in_lab(console).power) == (Phase.SUCCEEDED, Power.OFF)


async def test_a_guest_that_ignores_the_request_keeps_running():
    async with controlled(lab_with(), guest_shutdown_s=0.2) as console:
        console.lab.run(DEAF)
        task = await console.carry_out(command(console, ShutDownMachine, forced=True), step_s=60)
        assert (task.phase, task.message.code) == (Phase.UNKNOWN, "hyperv-guest-still-runs")
        assert in_lab(console).power is Power.RUNNING


async def test_the_console_waits_for_a_guest_that_shuts_down_late_also_after_a_restart():
    async with controlled(lab_with()) as console:
        console.lab.run(DEAF)
        key = await waiting(console)
        await console.restart()
        console.lab.run(f"heal guest-deaf {VM}\nshut-down {VM}")
        assert (await console.end(key)).phase is Phase.SUCCEEDED
        assert console.lab.commands.count("Stop-WsfcGuest") == 1


async def test_a_user_can_stop_waiting_for_a_guest():
    async with controlled(lab_with()) as console:
        console.lab.run(DEAF)
        key = await waiting(console)
        await console.backend.cancel(key)
        task = await console.end(key)
        assert (task.phase, task.message.code) == (Phase.CANCELLED, "hyperv-shutdown-not-awaited")
        assert in_lab(console).power is Power.RUNNING


async def test_a_guest_that_ignores_the_request_can_be_turned_off():
    async with controlled(lab_with()) as console:
        console.lab.run(DEAF)
        await waiting(console)
        task = await console.carry_out(command(console, TurnOffMachine), step_s=0.1)
        assert (task.phase, in_lab(console).power) == (Phase.SUCCEEDED, Power.OFF)


async def test_a_machine_that_fails_meanwhile_does_not_count_as_shut_down():
    async with controlled(lab_with()) as console:
        console.lab.run(DEAF)
        key = await waiting(console)
        console.lab.run(f"simulate-failure {VM}.vm")
        task = await console.end(key, step_s=0)
        assert (task.phase, task.message.code) == (Phase.FAILED, "hyperv-failed-during-shutdown")
