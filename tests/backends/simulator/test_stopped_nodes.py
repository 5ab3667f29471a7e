"""Without a cluster, only the servers that have no power count as silent."""

import pytest

from clustermgr.server.backend_table import run_scenario
from clusters.domain.impacts.of_cluster import silent_nodes

SETUP = "cluster nodes=3\n----\nok\n\n"
ONE_BY_ONE = ["stop-node N1", "stop-node N2", "stop-node N3"]


@pytest.mark.parametrize(
    ("lines", "silent"),
    [
        (ONE_BY_ONE, []),
        ([*ONE_BY_ONE, "start-node N1"], []),
        ([*ONE_BY_ONE, "start-node N1", "stop-node N1"], []),
        ([*ONE_BY_ONE, "fail power N2"], ["N2"]),
        (["stop-node N1", "fail power N2 N3"], ["N2", "N3"]),
    ],
)
def test_a_node_whose_service_was_stopped_still_responds(lines, silent):
    state = run_scenario(SETUP + "".join(f"{line}\nrun 60s\n" for line in lines) + "----\n").state
    assert state.cluster.has_quorum is False
    assert [node.name for node in silent_nodes(state)] == silent


@pytest.mark.parametrize(
    ("lines", "information"),
    [
        (["stop-node N1"], ""),
        ([*ONE_BY_ONE, "start-node N1"], "waiting-for-quorum"),
        (["stop-node N1", "fail power N1", "stop-node N2", "stop-node N3"], ""),
    ],
)
def test_a_node_answers_for_itself_only_with_power_and_without_a_cluster(lines, information):
    state = run_scenario(SETUP + "".join(f"{line}\nrun 60s\n" for line in lines) + "----\n").state
    assert next(node for node in state.nodes() if node.name == "N1").information.code == information
