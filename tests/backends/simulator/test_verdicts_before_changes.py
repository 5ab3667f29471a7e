"""A verdict counts what is about to happen. Each test also lets the simulator show the loss."""

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import parse
from clusters.domain.commands import PatchNode, PauseNode, ShutDownNode, StopNode
from clusters.domain.items import Node, Role
from clusters.domain.requests import out_of_service
from clusters.domain.states import RoleState
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import failure

FOUR_NODES = """cluster nodes=4 memory=64g witness=share
csv vol1
vm sql on=N4 memory=44g
vm web on=N1 memory=20g
vm x on=N2 memory=12g
vm y on=N3 memory=36g"""
POOL = """cluster profile=2022 nodes=3 witness=share
pool S2D
csv vol1
vm web on=N1 memory=4g
vm db on=N3 memory=16g"""
TWO_NODES = "cluster nodes=2 witness=disk\ncsv vol1 on=N1\ncsv vol2 on=N1\nvm web on=N1 memory=4g"


class Cluster:
    def __init__(self, setup):
        self._progress = runner.Progress(VIRTUAL_MACHINES, VOCABULARY)
        self.engine = runner.set_up(self._progress, parse(setup).blocks[0].lines)

    def run(self, *lines):
        """Return the state after these lines of a scenario."""
        for line in parse("\n".join(lines)).blocks[0].lines:
            runner.run_line(self._progress, line)
        return self.engine.state()


def doubts(verdict):
    assert not verdict.reasons
    return [reason.message.code for reason in verdict.missing]


def test_a_drain_gets_no_yes_if_it_takes_the_room_that_an_isolated_node_may_need():
    cluster = Cluster(FOUR_NODES)
    assert verdict_on(cluster.engine.state(), [PauseNode("N1")]).is_yes
    state = cluster.run("fail isolate N4", "run 30s")
    assert doubts(verdict_on(state, [PauseNode("N1")])) == ["verdict-room-of-isolated-node"]
    assert not out_of_service.patching_verdict(state, "N1").is_yes
    assert cluster.run("pause N1 drain", "run 20m").find(Role, "sql").state is not RoleState.ONLINE


def test_a_node_that_shuts_down_counts_as_away_for_the_pool():
    cluster = Cluster(POOL)
    state = cluster.run("fail power N2", "run 30m", "heal power", "run 70s", "shut-down-node N3 restart", "run 1s")
    assert margin(state).nodes == 0
    assert [loses(state, failure(node)).answer for node in ("N1", "N2")] == ["no", "no"]
    assert cluster.run("fail power N1", "run 45s").find(Role, "web").state is not RoleState.ONLINE


def test_a_node_is_not_shutting_down_after_that_was_cancelled_or_has_ended():
    cluster = Cluster(FOUR_NODES)
    for key, is_cancelled in (("cancelled", True), ("completed", False)):
        cluster.engine.submit(key, ShutDownNode("N1", restart=True))
        assert cluster.run("run 1s").find(Node, "N1").information.code == "node-shutting-down"
        if is_cancelled:
            cluster.engine.cancel(key)
        assert not cluster.run("run 10m").find(Node, "N1").information
        cluster.run("move web to=N1", "run 10m")


def test_redirected_access_does_not_hide_a_lost_path():
    cluster = Cluster(TWO_NODES)
    state = cluster.run("fail storage-path N2", "run 2m", "set disk vol1 redirected=on", "run 2m")
    assert not margin(state).for_one_node.is_yes
    for command in (StopNode("N1"), ShutDownNode("N1", restart=True), PatchNode("N1")):
        assert "volume-path-hidden" in doubts(verdict_on(state, [command]))
    assert out_of_service.refusal(state, "N1").code == "volume-path-hidden"
    assert "verdict-witness-path-unknown" in doubts(loses(state, failure("N1")))
    assert cluster.run("fail power N1", "run 2m").cluster.has_quorum is False


def test_a_node_with_a_redirected_volume_can_be_patched_because_its_drain_shows_another_path():
    cluster = Cluster(TWO_NODES)
    state = cluster.run("set disk vol1 redirected=on", "run 2m")
    assert not out_of_service.refusal(state, "N1")
    assert not out_of_service.restart_refusal(cluster.run("pause N1 drain", "run 5m"), "N1")


def test_only_one_node_of_a_pool_is_drained_at_a_time_whoever_has_begun():
    cluster = Cluster(POOL.replace("nodes=3", "nodes=4"))
    assert verdict_on(cluster.engine.state(), [PauseNode("N1")]).is_yes
    state = cluster.run("pause N3 drain", "run 1s")
    assert "verdict-pool-one-node-at-a-time" in [
        one.message.code for one in verdict_on(state, [PauseNode("N1")]).reasons
    ]
