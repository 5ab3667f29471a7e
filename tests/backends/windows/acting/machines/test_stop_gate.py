"""No call stops a machine that its dialog does not announce. Only a new, complete answer of Hyper-V opens the gate."""

import asyncio
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.windows.acting import run
from clustermgr.maintenance.domain.patching.updates import separated
from clusters.domain.actions.node_stops import requested_together
from clusters.domain.commands import EvictNode, PatchNode, PauseNode, ShutDownNode, StartNode, StopNode
from clusters.domain.items import Disk, Node
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.backends.harmful_commands import (
    CLUSTER,
    HARMFUL,
    LEAVING,
    ONE_BY_ONE,
    OUTSIDE,
    TOO_MANY,
    evict,
    restart,
    stop,
)
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import codes
from tests.winlab import errors, reads
from tests.winlab.lab import Lab
from tests.winlab.server.output import Error
from vms.domain.hosted_machines import hosted_machines
from vms.domain.items import Power, UnclusteredMachine

OFF_OUTSIDE = f"turn-off dc01\nsettle\n{OUTSIDE}"
EMPTY = f"{OFF_OUTSIDE}\npause N2 drain"


@asynccontextmanager
async def console_after(lines, cluster=CLUSTER, **timing):
    lab = Lab.scenario(f"{cluster}\n----\nok")
    lab.run(f"{lines}\nsettle")
    async with controlled(lab, **timing) as console:
        console.ids = {item.name: item.id for kind in (Node, Disk) for item in console.state.all(kind)}
        yield console


def running(console):
    return {(found.name, found.node) for found in hosted_machines(console.lab.engine.facts) if not found.is_stopped}


def start_outside(lab):
    """Windows sends no notification for a machine that is no role."""
    with lab.present():
        outside = lab.engine.facts.find(UnclusteredMachine, "dc01")
        lab.engine.change(outside, machine=replace(outside.machine, power=Power.RUNNING))
        lab.publish()


@pytest.mark.parametrize(
    "case",
    [pytest.param(case, id=case.name, marks=[pytest.mark.slow] * bool(place)) for place, case in enumerate(HARMFUL)],
)
async def test_a_command_that_would_stop_a_machine_sends_nothing(case):
    async with console_after(case.before) as console:
        task = await console.carry_out(case.command(console.ids))
        expected = say(case.code, node=console.ids["N2"], machines=case.machine)
        assert (task.phase, separated(task.message)[0], console.lab.commands.calls) == (Phase.FAILED, expected, [])


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("command", [restart, stop, evict, lambda ids: PatchNode(ids["N2"])])
@pytest.mark.parametrize(
    "fault",
    [*({"failing": {name}} for name in ("machines", "hardware", "drives", "Get-WsfcMachine")), {"denied": {"hyperv"}}],
    ids=str,
)
async def test_a_failed_read_is_no_empty_node(command, fault):
    async with console_after(EMPTY) as console:
        console.lab.set(**fault)
        task = await console.carry_out(command(console.ids))
        assert separated(task.message)[0] == say("no-proof-of-empty-node", node=console.ids["N2"])
        assert console.lab.commands.calls == []


@pytest.mark.slow
@pytest.mark.parametrize(("cluster", "phase"), [(CLUSTER, Phase.FAILED), ("cluster nodes=3", Phase.SUCCEEDED)])
async def test_a_node_without_hyperv_is_empty_only_in_a_cluster_without_machines(cluster, phase, monkeypatch):
    no_namespace = Error("Invalid namespace", f"HRESULT 0x8004100e,{errors.CIM}CimCmdlets.GetCimClassCommand")
    async with console_after("pause N2 drain", cluster) as console:
        monkeypatch.setattr(reads.errors, "wmi_failed", lambda german: no_namespace)
        console.lab.set(failing={"machines", "Get-WsfcMachine"})
        assert (await console.carry_out(StopNode(console.ids["N2"]))).phase is phase


@pytest.mark.slow
async def test_a_guest_cluster_without_hyperv_is_read_and_drained(monkeypatch):
    no_namespace = Error("Invalid namespace", f"HRESULT 0x8004100e,{errors.CIM}CimCmdlets.GetCimClassCommand")
    monkeypatch.setattr(reads.errors, "wmi_failed", lambda german: no_namespace)
    lab = Lab.scenario("cluster nodes=2 witness=share\nrole files on=N1\n----\nok")
    lab.set(failing={"machines", "Get-WsfcMachine"})
    async with controlled(lab) as console:
        assert (await console.carry_out(PauseNode(console.id(Node, "N1")))).phase is Phase.SUCCEEDED
        assert lab.engine.facts.role("files").owner == "N2"


@pytest.mark.slow
async def test_a_dead_node_can_be_evicted():
    async with console_after("fail power N2\nrun 10m") as console:
        assert (await console.carry_out(EvictNode(console.ids["N2"]))).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("before", "state"), [("", NodeState.UP), ("pause N2", NodeState.PAUSED)])
async def test_a_node_keeps_running_if_its_drain_fails(before, state):
    async with console_after(f"fail migration-fails web\n{before}") as console:
        task = await console.carry_out(restart(console.ids))
        assert codes(task.message)[:2] == ["windows-shutdown-needs-drain", "windows-drain-stopped"]
        assert (console.find(Node, "N2").state, ("web", "N2") in running(console)) == (state, True)
        # What the page offers next must not complete the restart.
        console.lab.run("heal")
        assert (await console.carry_out(PauseNode(console.ids["N2"]))).phase is Phase.SUCCEEDED
        await console.restart()
        await console.read_everything()
        assert console.lab.commands.count("Restart-Computer") == 0


@pytest.mark.slow
async def test_a_restart_can_be_cancelled_during_its_drain():
    async with console_after("") as console:
        key = await console.begin(restart(console.ids))
        await console.until(lambda: key in console.tasks and console.tasks[key][-1].message.code == "draining")
        await console.backend.cancel(key)
        assert (await console.end(key, step_s=0)).phase is Phase.CANCELLED
        assert (console.find(Node, "N2").state, console.lab.commands.count("Restart-Computer")) == (NodeState.UP, 0)


@pytest.mark.slow
async def test_a_restart_of_the_console_does_not_replay_an_answer():
    async with console_after(OFF_OUTSIDE) as console:
        key = await console.begin(ShutDownNode(console.ids["N2"], restart=True))
        await console.until(lambda: console.lab.commands.count("Suspend-ClusterNode"))
        await console.restart()
        start_outside(console.lab)
        assert (await console.end(key)).message == say("machines-still-run", node=console.ids["N2"], machines="dc01")
        assert (console.find(Node, "N2").state, console.lab.commands.count("Restart-Computer")) == (NodeState.UP, 0)


@pytest.mark.slow
async def test_a_call_that_has_waited_passes_the_gate_again(monkeypatch):
    monkeypatch.setattr(run, "FRESH_FOR", timedelta(0))
    asked = asyncio.Event()

    def start_after_the_first_answer(moment, node, steps):
        if moment == "after" and steps[0][1].get("Part") == ["LocalMachines"] and not asked.is_set():
            asked.set()
            start_outside(node.lab)

    async with console_after(EMPTY) as console:
        console.wire = start_after_the_first_answer
        task = await console.carry_out(restart(console.ids))
        assert (task.message.code, console.lab.commands.calls) == ("machines-still-run", [])


@pytest.mark.slow
async def test_a_machine_that_starts_during_the_updates_prevents_the_restart():
    async with console_after(EMPTY, longest_check_s=0.01) as console:
        key = await console.begin(PatchNode(console.ids["N2"]))
        await console.until(lambda: console.lab.nodes["N2"].updates.report)
        start_outside(console.lab)
        assert (await console.end(key, 20)).message.code == "machines-still-run"
        console.lab.advance(600)
        assert (console.lab.nodes["N2"].service_starts, console.lab.commands.count("Restart-Computer")) == (0, 0)


@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "reason"), [(3, "other-node-installs-updates"), (5, "")])
async def test_a_node_stays_if_the_cluster_needs_it_while_another_one_installs_updates(nodes, reason):
    cluster = f"cluster nodes={nodes} witness=none DynamicQuorum=0\nvm web on=N1"
    async with console_after("pause N2 drain", cluster, longest_check_s=0.01) as console:
        lab = console.lab
        await console.begin(PatchNode(console.id(Node, "N2")))
        await console.until(lambda: lab.nodes["N2"].updates.report)
        task = await console.carry_out(StopNode(console.id(Node, "N3")))
        assert (task.message.code, lab.commands.count("Stop-Service")) == (reason, 0 if reason else 1)


async def at_once(console, kind, nodes):
    keys = [await console.begin(kind(console.ids[node])) for node in nodes]
    tasks = [await console.end(key) for key in keys]
    console.lab.advance(600)
    return tasks


@pytest.mark.slow
@pytest.mark.parametrize("kind", LEAVING)
@pytest.mark.parametrize(("cluster", "nodes"), TOO_MANY.values(), ids=TOO_MANY)
async def test_of_two_nodes_that_cannot_both_leave_the_second_stays(cluster, nodes, kind):
    async with console_after("", cluster) as console:
        before = dict(running(console))
        first, second = await at_once(console, kind, nodes)
        assert dict(running(console)).keys() == before.keys()
        assert (first.phase, second.phase) == (Phase.SUCCEEDED, Phase.FAILED)
        assert {"machines-still-run", "windows-shutdown-needs-drain"} & {second.message.code}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("kind", [*LEAVING, EvictNode])
async def test_two_nodes_leave_if_the_third_has_room(kind):
    async with console_after("", ONE_BY_ONE) as console:
        tasks = await at_once(console, kind, ("N2", "N3"))
        assert ([task.phase for task in tasks], running(console)) == ([Phase.SUCCEEDED] * 2, {("web", "N1")})


@pytest.mark.slow
async def test_a_node_waits_for_one_that_began_to_leave_before_a_restart_of_the_console():
    async with console_after("") as console:
        first = await console.begin(ShutDownNode(console.ids["N2"]))
        await console.until(lambda: console.lab.commands.count("Suspend-ClusterNode"))
        await console.restart()
        await console.look()
        second = await console.begin(StopNode(console.ids["N3"]))
        await console.until(lambda: console.tasks[second][-1].message == say("another-node-is-leaving"))
        await console.backend.cancel(second)
        assert [(await console.end(key)).phase for key in (second, first)] == [Phase.CANCELLED, Phase.SUCCEEDED]
        assert console.lab.commands.count("Stop-Service") == 0


@pytest.mark.slow
async def test_a_start_to_join_does_not_stop_the_service_below_running_machines():
    async with console_after("", join_s=0.2, form_s=0) as console:
        console.lab.run("fail isolate N2\nrun 30s\nfail power N1\nfail power N3\nrun 20s\nheal isolate N2\nrun 5s")
        before = running(console)
        task = await console.carry_out(StartNode(console.ids["N2"], prevent_quorum=True), step_s=0)
        assert running(console) == before == {("web", "N2"), ("dc01", "N2")}
        assert task.message == say("machines-still-run", node=console.ids["N2"], machines="dc01, web")


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("kind", [StopNode, ShutDownNode])
async def test_all_nodes_leave_if_one_request_names_them(kind):
    async with console_after("") as console:
        commands = requested_together(console.state, [kind(node.id) for node in console.state.nodes()])
        keys = [await console.begin(command) for command in commands]
        tasks = [await console.end(key) for key in keys]
        assert [(task.phase, task.message.code) for task in tasks] == [(Phase.SUCCEEDED, "")] * len(commands)
        console.lab.advance(600)
        assert running(console) == set()


@pytest.mark.slow
async def test_a_restart_can_accept_that_machines_outside_the_cluster_stop():
    async with console_after(OUTSIDE) as console:
        task = await console.carry_out(ShutDownNode(console.ids["N2"], restart=True, stop_other_machines=True))
        assert (task.phase, console.lab.commands.count("Restart-Computer")) == (Phase.SUCCEEDED, 1)
