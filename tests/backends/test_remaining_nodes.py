"""Just after a crash, the cluster still counts the node as up. No other node leaves in reliance on it."""

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import NOT_CONNECTED, STAMP
from clustermgr.backends.pacemaker.parsing.node_bans import Purpose
from clustermgr.backends.simulator import gate
from clustermgr.maintenance.domain.patching.updates import separated
from clusters.contract.backend import Refused
from clusters.contract.ssh.errors import KeyRefused, NotReached, TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import EvictNode, PatchNode, ShutDownNode, StopCluster, StopNode
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, from_parameter, say
from clusters.domain.operations import Phase
from clusters.domain.requests.remaining_nodes import nodes_to_ask, silence_refusal
from clusters.domain.states import NodeState
from clusters.domain.verdicts.verdict import Limit
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.acting.test_emptying import Cluster, ban, cib
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker, scheduler_nodes
from tests.backends.simulator.test_gate import carry_out, script_of
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.machines.test_stop_gate import console_after
from tests.backends.windows.acting.test_stopped_clusters import WITHOUT_N3
from tests.winlab.lab import Lab
from tests.winlab.script import lines_of

PAIR = "cluster nodes=2 memory=16g witness=share\ncsv vol1\nvm web on=N1 memory=4g"
THREE = "cluster nodes=3 memory=16g witness=share\ncsv vol1\nvm web on=N1 memory=4g"
FIVE = THREE.replace("nodes=3", "nodes=5")
FULL = f"{FIVE}\n" + "\n".join(f"vm big{number} on=N{number} memory=13g" for number in (3, 4, 5))
LEAVING = {
    "stop": StopNode,
    "restart": lambda node: ShutDownNode(node, restart=True),
    "evict": EvictNode,
    "patch": PatchNode,
}


def unanswered(node):
    return "safety-unknown", say("node-silent-just-now", node=node)


def cause(message):
    return message.code, *from_parameter(dict(message.params).get("why", "[]"))[:1]


@pytest.mark.parametrize(
    ("cluster", "is_needed"),
    [(PAIR, True), (FIVE, False), (FULL, True)],
    ids=["the last other node", "one of many", "the only one with room"],
)
def test_a_silent_node_counts_only_if_the_verdict_needs_it(cluster, is_needed):
    state = script_of(cluster=cluster).engine.state()
    assert bool(silence_refusal(state, StopNode("N1"), [state.find(Node, "N2")])) is is_needed


@pytest.mark.parametrize("kind", [StopNode, ShutDownNode, EvictNode])
def test_the_limits_that_the_refusal_names_lift_it(kind):
    state = script_of(cluster=FULL).engine.state()
    silent = [state.find(Node, "N2")]
    refusal = silence_refusal(state, kind("N1", accept=("quorum",)), silent)
    assert dict(refusal.params)["accept"] == "memory"
    assert sentence(refusal).endswith("A program must add accept: memory.")
    assert silence_refusal(state, kind("N1", accept=("memory",)), silent) == NOTHING


@pytest.mark.parametrize("command", [PatchNode("N1"), StopNode("N1", needs_proof=True, accept=("memory",))])
def test_a_command_that_needs_proof_is_offered_no_consent(command):
    state = script_of(cluster=FULL).engine.state()
    assert sentence(silence_refusal(state, command, [state.find(Node, "N2")])).endswith("would depend on it.")


def test_nodes_that_are_known_to_be_down_are_not_asked():
    state = script_of("fail power N2\nrun 10m", THREE).engine.state()
    assert [node.id for node in nodes_to_ask(state, StopNode("N1"))] == ["N3"]
    assert nodes_to_ask(state, EvictNode("N2")) == []


@pytest.mark.parametrize("command", [StopCluster(), StopNode("N1", stops_cluster=True)])
def test_a_stop_of_the_whole_cluster_relies_on_no_node(command):
    assert nodes_to_ask(script_of(cluster=PAIR).engine.state(), command) == []


@pytest.mark.parametrize("action", LEAVING)
def test_the_simulator_keeps_the_last_node(action):
    script = script_of("pause N1 drain" if action == "patch" else "", PAIR)
    script.run(lines_of("fail power N2"))
    task = carry_out(script.engine, LEAVING[action]("N1"))
    assert (task.phase, cause(task.message)) == (Phase.FAILED, unanswered("N2"))
    assert script.engine.facts.cluster.has_quorum


def test_the_simulator_asks_again_after_the_drain():
    script = script_of(cluster=f"{THREE}\nvm big on=N2 memory=13g")
    gate.submit(script.engine, "task", ShutDownNode("N1", restart=True))
    script.run(lines_of("fail power N2\nrun 2m"))
    assert cause(script.engine.tasks["task"].message) == unanswered("N2")


@pytest.mark.slow
@pytest.mark.parametrize("action", LEAVING)
async def test_windows_keeps_the_last_node(action):
    async with console_after("pause N1 drain" if action == "patch" else "", PAIR) as console:
        console.lab.run("fail power N2\nrun 7s")
        task = await console.carry_out(LEAVING[action](console.ids["N1"]), step_s=0)
        assert (task.phase, cause(separated(task.message)[0])) == (Phase.FAILED, unanswered("N2"))
        assert console.lab.commands.calls == []


@pytest.mark.slow
async def test_windows_stops_the_last_node_with_consent():
    async with console_after("", PAIR) as console:
        console.lab.run("fail power N2\nrun 7s")
        await console.begin(StopNode(console.ids["N1"], accept=tuple(Limit)))
        await console.until(lambda: console.lab.commands.calls)
        assert console.lab.commands.calls


@pytest.mark.slow
async def test_windows_stops_a_node_that_does_not_need_the_silent_one():
    async with console_after("", FIVE) as console:
        console.lab.run("fail power N5")
        await console.begin(StopNode(console.ids["N4"]))
        await console.until(lambda: console.lab.commands.calls)
        assert console.find(Node, "N5").state is NodeState.UP


@pytest.mark.slow
async def test_windows_does_not_rely_on_a_node_without_an_address():
    lab = Lab.scenario(f"{THREE}\nvm big on=N2 memory=13g\n----\nok")
    async with controlled(lab, options=WITHOUT_N3) as console:
        task = await console.carry_out(StopNode(console.id(Node, "N1")))
        assert cause(task.message) == ("safety-unknown", say("node-cannot-be-asked", node="N3"))
        assert lab.commands.calls == []


def answer_with(node, monkeypatch, answer):
    """Let the node answer the question in this way from now on."""
    run = node.run

    async def changed(argv, *more):
        if tuple(argv) != STAMP:
            return await run(argv, *more)
        if isinstance(answer, Exception):
            raise answer
        return answer

    monkeypatch.setattr(node, "run", changed)


@needs_pacemaker
@pytest.mark.parametrize("command", [StopNode("1"), PatchNode("1")])
@pytest.mark.parametrize("answer", [NotReached("node2"), TimedOut("node2"), Finished(NOT_CONNECTED, "", "")], ids=repr)
async def test_pacemaker_keeps_a_node_that_the_quorum_would_need(tmp_path, monkeypatch, command, answer):
    cluster = Cluster(tmp_path, cib(("vm1", "node1")))
    monkeypatch.setattr(cluster.backend._patch_commands, "_argv", ("update",))
    await cluster.backend.observe("")
    answer_with(cluster.nodes[1], monkeypatch, answer)
    with pytest.raises(Refused) as refused:
        await cluster.backend.submit("k", command)
    assert cause(refused.value.message) == unanswered("node2")
    assert not any(node.changes() for node in cluster.nodes)


@needs_pacemaker
async def test_pacemaker_relies_on_a_node_without_an_address_only_with_consent(tmp_path):
    nodes = scheduler_nodes(cib(("vm1", "node1")), tmp_path)[:2]
    backend = Pacemaker(nodes)
    await backend.observe("")
    with pytest.raises(Refused) as refused:
        await backend.submit("k", StopNode("1"))
    assert cause(refused.value.message) == ("safety-unknown", say("node-cannot-be-asked", node="node3"))
    assert not any(node.changes() for node in nodes)
    await backend.submit("k", StopNode("1", accept=tuple(dict(refused.value.message.params)["accept"].split(","))))
    assert any(node.changes() for node in nodes)


@pytest.mark.thorough_variants
@needs_pacemaker
@pytest.mark.slow
@pytest.mark.parametrize(
    ("error", "accept", "stops"),
    [(NotReached("node2"), (), False), (NotReached("node2"), tuple(Limit), True), (KeyRefused("node2"), (), True)],
)
async def test_pacemaker_asks_again_when_the_roles_have_left(tmp_path, monkeypatch, error, accept, stops):
    cluster = Cluster(tmp_path, cib(("vm1", "node1")))
    await cluster.backend.observe("")
    await cluster.backend.submit("k", StopNode("1", accept=accept))
    cluster.becomes(cib(("vm1", "node2"), bans=[ban(Purpose.STOP)]))
    answer_with(cluster.nodes[1], monkeypatch, error)
    await cluster.backend.observe("")
    assert bool(cluster.programs()) is stops
    assert (cause((await cluster.backend.observe("")).tasks["k"].message) == unanswered("node2")) is not stops
