"""The console is killed during an operation, and a node loses its power: machines fail over without the console. When
it returns, it restores its temporary changes, and reports no success for a guest that was killed."""

import asyncio
from dataclasses import replace

import pytest

from clusters.domain.commands import MoveRole, PauseNode, ShutDownNode, StopRole, TakeOffline
from clusters.domain.items import Node, Role
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.loop_workers import hold_until
from tests.backends.windows.acting.two_machines import VM, codes, command, in_lab, lab_with
from tests.support.jumping_time import tick
from vms.domain.commands import (
    CreateCheckpoint,
    LiveMigrate,
    QuickMigrate,
    ResumeMachine,
    SetOfflineAction,
    ShutDownMachine,
)
from vms.domain.items import OfflineAction, Power

pytestmark = pytest.mark.slow

MIGRATE = "Move-ClusterVirtualMachineRole"
POWER_CUT = "fail power N1\nrun 400s"
POWER_BACK = "heal power N1\nrun 400s"
ABSENCE_SECONDS = 3600


def take_offline(console):
    resources = console.state.resources_of(console.id(Role, VM))
    return TakeOffline(next(one.id for one in resources if one.type == "virtual-machine"))


TEMPORARY = {
    "offline action": ("Set-ClusterParameter", lambda console: command(console, QuickMigrate, to="N2")),
    "checkpoint type": ("Set-VM", lambda console: CreateCheckpoint(console.id(Role, VM), "first", memory=True)),
    "pause": ("Suspend-ClusterNode", lambda console: ShutDownNode(console.id(Node, "N1"), restart=True)),
}
OF_GUESTS = {
    "move": ("Move-ClusterGroup", lambda console: command(console, MoveRole, to="N2")),
    "quick migrate": (MIGRATE, lambda console: command(console, QuickMigrate, to="N2")),
    "live migrate": (MIGRATE, lambda console: command(console, LiveMigrate, to="N2")),
    "stop": ("Stop-ClusterGroup", lambda console: command(console, StopRole)),
    "take offline": ("Stop-ClusterResource", take_offline),
    "shut down": ("Stop-WsfcGuest", lambda console: command(console, ShutDownMachine)),
    "resume": ("Resume-VM", lambda console: command(console, ResumeMachine)),
    "drain": ("Suspend-ClusterNode", lambda console: PauseNode(console.id(Node, "N1"))),
}


def lab_with_settings():
    lab = lab_with("offline=turn-off", nodes=2)
    lab.commands.refused = {MIGRATE: 5}
    lab.commands.checkpoint_types[VM] = "Production"
    return lab


def changed(console):
    """Return the settings that differ from those of `lab_with_settings`."""
    differs = {
        "offline action": in_lab(console).offline_action is not OfflineAction.TURN_OFF,
        "checkpoint type": console.lab.commands.checkpoint_types[VM] != "Production",
        "pause": console.lab.engine.facts.node("N1").paused,
    }
    return [name for name, is_different in differs.items() if is_different]


async def kill_after(console, cmdlet, make_command):
    """Begin the command, and kill the console when the cmdlet has arrived. Return the key."""
    arrived, released = asyncio.Event(), asyncio.Event()

    def wire(moment, node, steps):
        if moment == "after" and not arrived.is_set() and cmdlet in dict(steps):
            arrived.set()
            hold_until(released.is_set)
            raise ConnectionResetError

    console.wire = wire
    key = await console.begin(make_command(console))
    await console.until(lambda: arrived.is_set() or key not in console.store.open)
    assert arrived.is_set(), console.tasks
    asyncio.get_running_loop().call_soon(released.set)
    await console.restart(guest_shutdown_s=1)  # the new console does nothing until the test observes
    return key


async def stay_away(console):
    await tick(ABSENCE_SECONDS)
    console.store.changes = {"is_overdue": True}


async def until_restored(console):
    await console.until(lambda: not console.store.open and not console.store.temporary, step_s=2)


async def observe_for_a_while(console):
    seen = len(console.observations)
    await console.until(lambda: len(console.observations) > seen + 30)


@pytest.mark.parametrize("operation", ["overdue", "cancelled", "given up"])
@pytest.mark.parametrize("setting", TEMPORARY)
async def test_the_machine_fails_over_and_the_late_console_restores(setting, operation):
    async with controlled(lab_with_settings()) as console:
        key = await kill_after(console, *TEMPORARY[setting])
        console.lab.run(POWER_CUT)
        assert (in_lab(console).owner, in_lab(console).power) == ("N2", Power.RUNNING)
        assert changed(console) == [setting]
        starts = [in_lab(console, name).started_at for name in (VM, "web02")]
        await stay_away(console)
        if operation == "given up":
            del console.store.open[key]
        if operation == "cancelled":
            console.store.changes["cancel_requested"] = True
        await console.until(lambda: not console.store.open, step_s=2)
        await console.restart()
        console.lab.run(POWER_BACK)
        await until_restored(console)
        assert changed(console) == []
        assert console.tasks[key][-1].phase is not Phase.SUCCEEDED
        assert [in_lab(console, name).started_at for name in (VM, "web02")] == starts


@pytest.mark.thorough_variants
@pytest.mark.parametrize("setting", TEMPORARY)
async def test_an_overdue_operation_restores_and_sends_nothing_else(setting):
    async with controlled(lab_with_settings()) as console:
        key = await kill_after(console, *TEMPORARY[setting])
        console.lab.run("settle")
        calls = len(console.lab.commands.calls)
        await stay_away(console)
        assert "windows-interrupted-too-long" in codes((await console.end(key)).message)
        assert (changed(console), console.store.temporary) == ([], {})
        assert len(console.lab.commands.calls) == calls + 1


async def test_a_restore_waits_for_the_permission_of_console_and_cluster():
    async with controlled(lab_with_settings()) as console:
        console.may_send = False
        key = await kill_after(console, *TEMPORARY["checkpoint type"])
        await console.end(key)
        await observe_for_a_while(console)
        assert console.lab.commands.count("Set-VM") == 1
        console.may_send = True
        console.lab.commands.refused = {"Set-VM": 5}
        await console.restart()
        await console.until(lambda: console.lab.commands.count("Set-VM") > 2)
        console.lab.commands.refused = {}
        await until_restored(console)
        assert changed(console) == []


async def test_a_value_that_somebody_has_set_meanwhile_stays():
    async with controlled(lab_with_settings()) as console:
        await kill_after(console, *TEMPORARY["checkpoint type"])
        console.lab.commands.checkpoint_types[VM] = "Disabled"
        await stay_away(console)
        await until_restored(console)
        assert console.lab.commands.checkpoint_types[VM] == "Disabled"


async def test_a_later_command_makes_the_temporary_value_the_intended_one():
    async with controlled(lab_with_settings()) as console:
        del console.store.open[await kill_after(console, *TEMPORARY["offline action"])]
        await observe_for_a_while(console)
        await console.carry_out(SetOfflineAction(console.id(Role, "web02"), OfflineAction.SAVE))
        assert console.store.temporary
        await console.carry_out(SetOfflineAction(console.id(Role, VM), OfflineAction.SAVE))
        assert not console.store.temporary


async def test_no_move_turns_off_a_machine_whose_action_was_restored_by_hand():
    async with controlled(lab_with_settings()) as console:

        def restore_by_hand(moment, node, steps):
            jobs = console.backend._executor._jobs.values() if console.backend._executor else ()
            if any("save: stored" in job.journal.values for job in jobs):
                console.lab.engine.put(replace(in_lab(console), offline_action=OfflineAction.TURN_OFF))
                console.lab.publish()

        console.wire = restore_by_hand
        task = await console.carry_out(command(console, QuickMigrate, to="N2"))
        assert (task.message.code, in_lab(console).owner) == ("hyperv-move-would-not-save", "N1")


async def test_a_machine_that_is_off_moves_without_a_temporary_change():
    lab = lab_with_settings()
    lab.run(f"stop {VM}\nsettle")
    async with controlled(lab) as console:
        assert (await console.carry_out(command(console, QuickMigrate, to="N2"))).phase is Phase.SUCCEEDED
    assert lab.commands.count("Set-ClusterParameter") == 0


@pytest.mark.thorough_variants
@pytest.mark.parametrize("node", ["is down", "has returned", "has not failed"])
@pytest.mark.parametrize("action", OF_GUESTS)
async def test_an_operation_succeeds_only_if_its_guest_was_not_killed(action, node):
    lab = lab_with(nodes=2)
    if action == "resume":
        lab.run(f"pause-vm {VM}\nsettle")
    async with controlled(lab) as console:
        key = await kill_after(console, *OF_GUESTS[action])
        lab.run("run 400s" if node == "has not failed" else POWER_CUT)
        lab.run(POWER_BACK if node == "has returned" else "run 400s")
        await tick(800)
        task = await console.end(key)
    assert (task.phase is Phase.SUCCEEDED) == (node == "has not failed"), task
    assert task.message.code != "windows-procedure-failed"


async def test_a_log_that_cannot_be_read_does_not_prove_that_the_node_has_not_failed():
    async with controlled(lab_with(nodes=2)) as console:
        key = await kill_after(console, *OF_GUESTS["stop"])
        console.lab.run(f"{POWER_CUT}\n{POWER_BACK}")
        console.lab.set(failing={"Get-WsfcLog"})
        await stay_away(console)
        task = await console.end(key)
    assert (task.phase, codes(task.message)[-1]) == (Phase.UNKNOWN, "windows-node-history-unread")
