"""Starts, stops, moves and the power of machines: what waits, what fails, and where roles go."""

import asyncio
from collections import Counter

import pytest

from clustermgr.backends.windows.acting.run import Run
from clusters.domain.commands import MoveCore, MoveRole, SetRole, StartRole, StopRole
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import Method, methods_of
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import VM, accepted, codes, command, in_lab, is_on, lab_with, sent
from vms.domain import commands
from vms.domain.items import Power

pytestmark = pytest.mark.slow


@pytest.mark.thorough_variants
@pytest.mark.parametrize("kind", [MoveRole, commands.LiveMigrate, commands.QuickMigrate])
async def test_simultaneous_moves_spread_over_the_nodes(kind, monkeypatch):
    names = [VM, *(f"app{number}" for number in range(6))]
    read = Run.read
    group_name = Run.group_name
    have_read = set()
    all_have_read = asyncio.Event()

    async def read_together(run, *reads, **options):
        """Let all moves choose their targets at the same moment."""
        view = await read(run, *reads, **options)
        have_read.add(run)
        if len(have_read) == len(names):
            all_have_read.set()
        await all_have_read.wait()
        return view

    async def name_after_others(run, group):
        """Let the others go first, as while a reply is being interpreted."""
        await asyncio.sleep(0)
        return await group_name(run, group)

    monkeypatch.setattr(Run, "read", read_together)
    monkeypatch.setattr(Run, "group_name", name_after_others)
    async with controlled(lab_with("", f"vm {' '.join(names[1:])} on=N1 memory=8g")) as console:
        keys = [await console.begin(command(console, kind, name)) for name in names]
        await console.until(lambda: len(sent(console)) == len(names))
        assert {(await console.end(key)).phase for key in keys} == {Phase.SUCCEEDED}
        assert Counter(map(console.owner, [*names, "web02"])) == {"N2": 4, "N3": 4}


@pytest.mark.parametrize(("kind", "method"), [(MoveRole, Method.MOVE), (commands.QuickMigrate, Method.QUICK)])
async def test_the_history_has_the_method_of_a_move(kind, method):
    async with controlled(lab_with()) as console:
        key = await accepted(console, kind, to="N2")
        await console.until(lambda: console.find(Role, VM).status != "running")
        await console.end(key)
        transitions = [transition for seen in console.observations for transition in seen.transitions]
        assert methods_of(transitions) == {console.id(Role, VM): method}


async def test_a_role_with_a_hostile_name_moves_alone():
    name = 'web0* [1]\'; $(Stop-Cluster) "ü"'
    lab = lab_with()
    lab.engine.submit("rename", SetRole(VM, (("name", name),)))
    lab.publish()
    async with controlled(lab) as console:
        for kind, node in ((MoveRole, "N3"), (commands.LiveMigrate, "N1")):
            assert (await console.carry_out(command(console, kind, name, node))).phase is Phase.SUCCEEDED
            assert (console.owner(name), console.owner("web02")) == (node, "N2")


async def test_a_start_waits_for_its_providers():
    sets = "vm db on=N2 state=off", "set-of data members=db delay=20", f"set-of web members={VM} after=data"
    async with controlled(lab_with("state=off", *sets)) as console:
        key = await accepted(console, StartRole)
        await console.until(lambda: console.tasks[key][-1].phase is Phase.WAITING)
        assert console.tasks[key][-1].message == say("waits-for-providers")
        assert (await console.end(key)).phase is Phase.SUCCEEDED


async def test_a_failed_start_names_its_resource_and_a_later_one_succeeds():
    async with controlled(lab_with("state=off")) as console:
        console.lab.run(f"fail start-fails {VM}.vm")
        key = await accepted(console, StartRole)
        console.lab.advance(600)
        task = await console.end(key, step_s=0)
        assert (task.phase, codes(task.message)) == (Phase.FAILED, ["windows-role-not-online", "resource-failed"])
        console.lab.run("heal")
        assert (await console.carry_out(command(console, StartRole))).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("kind", "cmdlet"),
    [
        (StopRole, "Stop-ClusterGroup"),
        (MoveRole, "Move-ClusterGroup"),
        (commands.SaveMachine, "Save-VM"),
    ],
)
async def test_a_call_without_an_effect_has_an_unknown_result(kind, cmdlet):
    async with controlled(lab_with()) as console:
        console.lab.commands.ignored = {cmdlet}
        task = await console.carry_out(command(console, kind))
        assert (task.phase, task.message.code) == (Phase.UNKNOWN, "windows-no-effect-yet")
        assert is_on("N1")(console)


async def test_a_role_that_fails_over_from_its_target_has_not_moved_there():
    async with controlled(lab_with(), no_effect_s=3600) as console:
        console.lab.run(f"fail start-fails {VM}.vm node=N2")
        key = await accepted(console, MoveRole, to="N2")
        # A role that left and returned between two reads shows no attempt, so its result would be unknown.
        await console.until(lambda: console.tasks[key][-1].message.code == "windows-move-leaving")
        console.lab.advance(600)
        task = await console.end(key, step_s=0)
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-not-moved")
        assert console.owner(VM) != "N2"


async def test_the_core_resources_move_to_another_node_or_stay_where_they_are():
    async with controlled(lab_with()) as console:
        host = console.state.cluster.current_host
        assert (await console.carry_out(MoveCore(host))).phase is Phase.SUCCEEDED
        assert sent(console) == []
        assert (await console.carry_out(MoveCore())).phase is Phase.SUCCEEDED
        assert console.state.cluster.current_host != host


async def test_a_saved_machine_needs_no_call_to_stop_and_cannot_be_paused():
    lab = lab_with()
    lab.run(f"save {VM}\nsettle")
    async with controlled(lab) as console:
        for kind in (commands.SaveMachine, commands.ShutDownMachine, commands.TurnOffMachine):
            assert (await console.carry_out(command(console, kind))).phase is Phase.SUCCEEDED
        reasons = {commands.PauseMachine: "not-running", commands.ResumeMachine: "not-paused"}
        for kind, reason in (reasons | {commands.ResetMachine: "not-running"}).items():
            assert (await console.carry_out(command(console, kind))).message == say(reason)
        assert (sent(console), in_lab(console).power) == ([], Power.SAVED)
