"""Nodes are stopped and started also when no node returns the cluster, and when the console cannot reach all."""

import asyncio
from dataclasses import replace
from functools import partial
from types import SimpleNamespace

import pytest

from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.procedures.nodes.shutdowns import _wait_until_gone
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import menu
from clusters.domain.commands import CLUSTER, EvictNode, ShutDownNode, StartCluster, StartNode, StopCluster, StopNode
from clusters.domain.incidents.lost_quorum import counts_as_stopped
from clusters.domain.incidents.maintenance import is_planned
from clusters.domain.items import Node, key_of
from clusters.domain.operations import Phase
from clusters.domain.states import DrainState, NodeState
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.acting.controlled_lab import QUICK, controlled
from tests.backends.windows.acting.loop_workers import hold_until
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow

WITHOUT_N3 = {"nodes": {"N1": {"host": "127.0.0.1"}, "N2": {"host": "127.0.0.1"}}}


def small(nodes=3):
    return Lab.sized(nodes=nodes, machines=nodes)


def offered(console, name=""):
    key = key_of(console.find(Node, name)) if name else CLUSTER
    return {entry.action.name for entry in menu(console.state, [key], Tier.OPERATOR) if entry.accepts}


async def lose_quorum(console):
    console.lab.run("set witness none\nfail power N2\nfail power N3\nsettle")
    await console.until(lambda: console.state.cluster.has_quorum is None)


async def test_quorum_is_forced_on_the_surviving_node_also_after_a_restart_of_the_console():
    async with controlled(small()) as console:
        await lose_quorum(console)
        await console.restart()
        await console.look()
        assert console.observations[-1].sources[0].error.code == "windows-no-node-usable"
        assert [node.state for node in console.state.nodes()] == [NodeState.DOWN, *[NodeState.UNKNOWN] * 2]
        assert offered(console, "N1") == {"start-node", "start-node-to-join", "force-quorum"}
        assert not counts_as_stopped(console.state)
        assert (offered(console, "N2"), offered(console)) == (set(), {"start-cluster"})
        task = await console.carry_out(StartNode(console.id(Node, "N1"), force_quorum=True))
        assert task.phase is Phase.SUCCEEDED
        assert console.state.cluster.forced


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("option", "cmdlet", "warns"), [
    ("force_quorum", "Start-ClusterNode -ForceQuorum", True),
    ("prevent_quorum", "Start-ClusterNode -PreventQuorum", False),
])  # fmt: skip
async def test_a_start_without_the_second_hop_names_the_command_for_the_node(option, cmdlet, warns):
    lab = small()
    disagree(lab, "starting-nodes")
    async with controlled(lab, options={"endpoint": ""}) as console:
        await console.carry_out(StopCluster())
        task = await console.carry_out(StartNode(console.id(Node, "N1"), **{option: True}))
        assert task.phase is Phase.FAILED
        assert sentence(task.message).endswith(f"as an administrator, and run: {cmdlet}")
        assert ("runs on no other node" in sentence(task.message)) is warns


async def test_a_start_without_quorum_says_so():
    async with controlled(small(), form_s=0, join_s=0.2) as console:
        await lose_quorum(console)
        task = await console.carry_out(StartNode(console.id(Node, "N1")))
        assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "windows-node-waits-for-quorum")
        task = await console.carry_out(StartCluster())
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-cluster-not-formed")


async def test_quorum_is_not_forced_beside_a_running_cluster():
    async with controlled(small()) as console:
        task = await console.carry_out(StartNode(console.id(Node, "N1"), force_quorum=True))
        assert (task.message.code, console.lab.commands.calls) == ("already-quorum", [])


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("cmdlet", "moment"), [("Stop-Service", "before"), ("Stop-Service", "after"), ("Start-ClusterNode", "before")]
)
async def test_quorum_is_not_forced_if_the_cluster_has_formed_while_the_console_was_off(cmdlet, moment):
    async with controlled(small(), join_s=0.2) as console:
        await console.carry_out(StopCluster())
        reached, released = asyncio.Event(), asyncio.Event()

        def wire(now, node, steps):
            if (steps[0][0], now) == (cmdlet, moment) and not reached.is_set():
                reached.set()
                hold_until(released.is_set)
                raise ConnectionResetError

        console.wire = wire
        key = await console.begin(StartNode(console.id(Node, "N1"), force_quorum=True))
        await console.until(reached.is_set)
        asyncio.get_running_loop().call_soon(released.set)
        await console.restart()
        stops = console.lab.commands.count("Stop-Service")
        for name in ("N2", "N3") if stops else ("N1", "N2", "N3"):
            console.lab.run(f"start-node {name}")
        console.lab.run("settle")
        assert (await console.end(key)).phase is Phase.FAILED
        assert console.lab.commands.count("Start-ClusterNode") == 0
        assert stops or console.lab.commands.count("Stop-Service") == 0  # N1 is a member


async def test_a_long_drain_does_not_count_against_the_time_for_a_shutdown():
    async with controlled(small()) as console:
        node, timing = console.find(Node, "N2"), replace(QUICK, longest_check_s=0)

    def seen(waited_s, **changes):
        return View(console.state.with_changes([(key_of(node), replace(node, **changes))]), waited_s=waited_s)

    views = [
        seen(2 * timing.restart_s, drain=DrainState.DRAINING),
        seen(2 * timing.restart_s + 1, drain=DrainState.DRAINED),
        seen(2 * timing.restart_s + 2, state=NodeState.DOWN),
    ]

    async def search():
        return views.pop(0)

    run = SimpleNamespace(
        search=search, pause_after_search=lambda *read: asyncio.sleep(0), timing=timing, report=lambda *progress: None
    )
    await _wait_until_gone(run, node, [], None, is_accepted=True)
    assert not views


async def test_a_cluster_is_stopped_and_started_without_the_node_that_has_no_address():
    async with controlled(small(), options=WITHOUT_N3) as console:
        for command in (StopNode, ShutDownNode):
            task = await console.carry_out(command(console.id(Node, "N3")))
            assert (task.message.code, console.lab.commands.calls) == ("windows-node-without-address", [])
        assert (await console.carry_out(StopCluster())).phase is Phase.SUCCEEDED
        await console.restart()
        await console.look()
        task = await console.carry_out(StartCluster())
        assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "windows-nodes-not-joined")
        assert [node.state for node in console.state.nodes()] == [NodeState.UP, NodeState.UP, NodeState.DOWN]


async def test_an_evicted_node_that_is_gone_does_not_hide_that_the_cluster_is_stopped():
    async with controlled(small()) as console:
        console.lab.run("fail power N3\nrun 600s")
        task = await console.carry_out(EvictNode(console.id(Node, "N3")))
        assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "windows-evicted-node-not-cleared")
        console.lab.nodes["N3"].is_silent = True
        await console.carry_out(StopCluster())
        assert console.state.cluster.has_quorum is False


async def test_the_only_node_is_stopped_started_and_shut_down():
    async with controlled(small(1)) as console:
        node = console.id(Node, "N1")
        assert (await console.carry_out(EvictNode(node))).message.code == "last-node"
        assert (await console.carry_out(StopNode(node))).phase is Phase.SUCCEEDED
        await console.restart()
        await console.look()
        assert {"start-node", "force-quorum"} <= offered(console, "N1")
        for command in (StartNode(node), ShutDownNode(node, restart=True), ShutDownNode(node)):
            assert (await console.carry_out(command)).phase is Phase.SUCCEEDED, command
            assert (console.find(Node, "N1").state is NodeState.UP) == (command != ShutDownNode(node))


@pytest.mark.thorough
async def test_a_restart_that_the_console_has_missed_is_found_in_the_log():
    async with controlled(small()) as console:
        key = await console.begin(ShutDownNode(console.id(Node, "N2"), restart=True))
        await console.until(lambda: console.lab.commands.calls)
        await console.restart()
        console.lab.advance(900)
        assert (await console.end(key)).phase is Phase.SUCCEEDED
        assert console.lab.commands.count("Restart-Computer") == 1


async def test_the_only_node_with_a_vote_is_not_evicted():
    async with controlled(small()) as console:
        console.lab.run("set witness none voters=N2")
        task = await console.carry_out(EvictNode(console.id(Node, "N2")))
        assert (task.message.code, console.lab.commands.calls) == ("quorum-would-be-lost", [])


async def test_stops_name_their_operation_so_that_they_open_no_incident():
    async with controlled(small()) as console:
        await console.carry_out(ShutDownNode(console.id(Node, "N1"), restart=True))
        await console.carry_out(StopNode(console.id(Node, "N2")))
        await console.carry_out(StopCluster())
        changes = [change for seen in console.observations for change in seen.transitions]
        stops = [change for change in changes if change.key.kind in ("node", "cluster") and change.after == "down"]
        stops += [change for change in changes if change.what == "has_quorum"]
        assert len(stops) >= 4
        assert all(map(is_planned, stops))
        await console.carry_out(StartCluster())
        assert {node.state for node in console.state.nodes()} == {NodeState.UP}


@pytest.mark.parametrize("cmdlet", ["Stop-Cluster", "Stop-Service"])
async def test_a_stop_succeeds_although_its_answer_is_lost(cmdlet):
    async with controlled(small(), unanswered_s=60) as console:

        def wire(now, node, steps):
            if now == "after" and cmdlet in dict(steps):
                raise ConnectionResetError

        console.wire = wire
        task = await console.carry_out(StopCluster() if cmdlet == "Stop-Cluster" else StopNode(console.id(Node, "N2")))
        assert (task.phase, console.lab.commands.count(cmdlet)) == (Phase.SUCCEEDED, 1)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("cmdlet", "start"), [("Stop-Cluster", "start-cluster"), ("Stop-Service", "start-node N2")])
async def test_a_service_that_somebody_has_started_again_is_not_stopped_twice(cmdlet, start):
    async with controlled(small()) as console:
        reached, released = asyncio.Event(), asyncio.Event()

        def wire(now, node, steps):
            if now == "after" and cmdlet in dict(steps) and not reached.is_set():
                reached.set()
                hold_until(released.is_set)
                console.lab.run(f"settle\n{start}\nsettle")
                raise ConnectionResetError

        console.wire = wire
        key = await console.begin(StopCluster() if cmdlet == "Stop-Cluster" else StopNode(console.id(Node, "N2")))
        await console.until(reached.is_set)
        released.set()
        task = await console.end(key)
        assert (task.phase, task.message.code) == (Phase.UNKNOWN, "windows-stop-unanswered")
        assert console.lab.commands.count(cmdlet) == 1
        assert {node.state for node in console.lab.engine.facts.nodes()} == {NodeState.UP}


def join_other_cluster(lab, name):
    """Let the server of this node answer as a member of a running cluster, and return that."""
    other = Lab.sized(nodes=3, machines=0, name="OTHER")
    lab.nodes[name].respond = other.nodes[name].respond
    return other


async def test_a_cluster_is_started_without_the_server_that_has_joined_another_one():
    async with controlled(small()) as console:
        await console.carry_out(StopCluster())
        other = join_other_cluster(console.lab, "N3")
        task = await console.carry_out(StartCluster())
        assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "windows-nodes-not-joined")
        assert "N3 belongs to another cluster (OTHER)" in sentence(task.message)
        assert (console.lab.commands.count("Start-Service"), other.commands.calls) == (2, [])


@pytest.mark.parametrize(
    ("before", "command"),
    [
        ("stop-node N3", StartNode),
        ("stop-node N3", partial(StartNode, clear_quarantine=True)),
        ("stop-cluster", partial(StartNode, force_quorum=True)),
        ("stop-node N3", ShutDownNode),
        ("stop-node N3", partial(ShutDownNode, restart=True)),
        ("", StopNode),
    ],
)
async def test_a_server_of_another_cluster_is_neither_started_nor_stopped(before, command):
    async with controlled(Lab.sized(nodes=3, machines=0)) as console:
        console.lab.run(f"{before}\nsettle")
        await console.read_everything()
        other = join_other_cluster(console.lab, "N3")
        task = await console.carry_out(command(console.id(Node, "N3")))
        assert (task.phase, task.message.code, other.commands.calls) == (Phase.FAILED, "node-in-other-cluster", [])


async def test_a_server_that_does_not_let_the_account_read_its_cluster_is_not_stopped():
    async with controlled(Lab.sized(nodes=3, machines=0)) as console:
        other = join_other_cluster(console.lab, "N3")
        other.set(denied={"cluster"})
        task = await console.carry_out(StopNode(console.id(Node, "N3")))
        assert (task.phase, other.commands.calls) == (Phase.FAILED, [])


async def test_a_node_that_was_stopped_may_be_switched_off_without_advice_to_check_it():
    async with controlled(small()) as console:
        await console.carry_out(StopNode(console.id(Node, "N3")))
        console.lab.nodes["N3"].is_silent = True
        await console.read_everything()
        assert not [source for source in console.observations[-1].sources if source.error]
        await console.carry_out(StopCluster())
        main, *of_nodes = console.observations[-1].sources
        assert [source.name for source in of_nodes if source.seen_at] == ["node N1", "node N2"]
        assert sentence(main.error) == "The cluster is stopped on N1, N2. These nodes do not respond: N3."
        assert counts_as_stopped(console.state)


async def test_a_stopped_node_that_cannot_be_used_for_another_reason_says_why():
    async with controlled(small()) as console:
        await console.carry_out(StopCluster())
        join_other_cluster(console.lab, "N3")
        await console.until(lambda: console.observations[-1].sources[0].error)
        assert "N3 belongs to another cluster (OTHER)" in sentence(console.observations[-1].sources[0].error)
