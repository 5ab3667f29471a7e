"""The backend reads a Windows cluster from one healthy node, and changes to another when that one fails."""

import pytest

from clusters.domain.items import Node, Role
from clusters.domain.observing.changes import diff
from clusters.domain.states import NodeState, RoleState
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.connecting import until
from tests.backends.windows.observed_lab import observed

longer = pytest.mark.slow


async def notices_a_change(console):
    console.lab.run("stop VM-0003\nsettle")
    await until(lambda: console.find(Role, "VM-0003").state is RoleState.OFFLINE)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "fail",
    [
        pytest.param(lambda node: node.stop_service(), id="WinRM stops"),
        pytest.param(lambda node: setattr(node, "is_silent", True), id="node hangs", marks=longer),
        pytest.param(lambda node: setattr(node, "hanging", {"beat", "Get-WsfcSnapshot"}), id="WMI hangs", marks=longer),
        pytest.param(lambda node: setattr(node, "trickle_s", 5), id="bytes trickle", marks=pytest.mark.thorough),
    ],
)
async def test_another_node_is_read_and_nothing_changes_when_only_the_connection_fails(winlab, fail):
    async with observed(lab := winlab(), patience_s=2.0) as console:
        node, since = console.backend.node, len(console.observations) - 1
        fail(lab.nodes[node])
        await until(lambda: console.backend.node not in (node, ""))
        await until(lambda: console.main.pushed)
        states = [observation.state for observation in console.observations[since:]]
        assert [change for state in states for change in diff(states[0], state)] == []
        await notices_a_change(console)


@pytest.mark.thorough
@longer
@pytest.mark.parametrize("line", ["fail power N1", "shut-down-node N1 restart", "stop-node N1", "pause N1 drain"])
async def test_another_node_is_read_when_the_node_leaves(winlab, line):
    async with observed(lab := winlab(), patience_s=2.0) as console:
        node = console.backend.node
        lab.run(line.replace("N1", node))
        lab.advance(30)
        await until(lambda: console.backend.node not in (node, ""))
        await until(lambda: console.find(Node, node).state is not NodeState.UP)
        lab.run("settle")
        await notices_a_change(console)


@pytest.mark.thorough
@longer
async def test_roles_do_not_fail_over_before_their_node_is_down(winlab):
    async with observed(lab := winlab("2012R2"), collect_s=0.25) as console:
        node = next(name for name in lab.nodes if name != console.backend.node)
        lost = console.find(Node, node).id
        roles = {role.id for role in console.state.roles_on(lost)}
        lab.set(hanging={"nodes"})  # the complete read is slow, as in a large cluster
        lab.run(f"fail power {node}\nsettle")
        asked = len(console.observations)
        await until(lambda: len(console.observations) > asked + 2)
        assert roles == {role.id for role in console.state.roles_on(lost)} != set()
        lab.set(hanging=())
        await until(lambda: not console.state.roles_on(lost))
        assert console.find(Node, node).state is NodeState.DOWN


@pytest.mark.thorough_variants
@longer
@pytest.mark.parametrize("loss", ["drop_connections", "lose_sessions"])
async def test_a_change_during_a_lost_connection_to_the_only_node_is_found(winlab, loss):
    async with observed(lab := winlab(nodes=1)) as console:
        lab.set(loses_events=True)
        lab.run("stop VM-0003\nsettle")
        getattr(lab.nodes["N1"], loss)()
        await until(lambda: console.find(Role, "VM-0003").state is RoleState.OFFLINE)
        await until(lambda: console.main.pushed)


@pytest.mark.thorough
@longer
async def test_a_cluster_whose_nodes_all_respond_slowly_is_still_followed(winlab):
    async with observed(lab := winlab(nodes=3), patience_s=1.2) as console:
        lab.set(delay_s=1.3)
        await notices_a_change(console)


@pytest.mark.thorough
async def test_a_stopped_cluster_has_no_quorum_and_is_followed_again_after_its_start(winlab):
    async with observed(lab := winlab(nodes=2)) as console:
        lab.run("stop-cluster\nsettle")
        await until(lambda: console.state.cluster.has_quorum is False)
        assert {node.state for node in console.state.nodes()} == {NodeState.DOWN}
        lab.run("start-cluster\nsettle")
        await until(lambda: console.state.cluster.has_quorum and console.main.pushed)


@pytest.mark.thorough
@longer
async def test_the_quorum_is_not_guessed_while_a_node_does_not_respond(winlab):
    async with observed(lab := winlab(nodes=2)) as console:
        lab.nodes["N2"].stop_service()
        lab.run("stop-node N1\nsettle")
        reason = sentence(await until(lambda: console.error))
        assert "The Cluster service does not run on N1" in reason
        assert "N2 refuses connections" in reason


@pytest.mark.thorough
@longer
async def test_a_changed_password_is_tried_once_until_the_new_one_is_saved(winlab):
    async with observed(lab := winlab(nodes=1)) as console:
        lab.password = "changed"
        lab.nodes["N1"].stop_service()
        await until(lambda: console.error)
        lab.nodes["N1"].start_service()
        await until(lambda: console.error.code == "windows-logon-refused")
        await console.read_everything()
        assert lab.total("refused_logons") == 1
        console.password.save("changed")
        await until(lambda: not console.error)


@pytest.mark.thorough
@longer
async def test_a_node_of_another_cluster_is_not_used(winlab):
    lab, other = winlab(nodes=2), winlab(nodes=1, name="OTHER")
    async with observed(lab) as console:
        identity = console.backend._observer._reader.choice.cluster_id
    options = lab.options(cluster_id=identity.upper())
    options["nodes"]["N1"] = other.options()["nodes"]["N1"]
    async with observed(lab, options) as console:
        assert (console.backend.node, console.state.cluster.name) == ("N2", "LAB")
