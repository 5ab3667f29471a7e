"""Only its own log shows that a node was stopped in order."""

import pytest

from clustermgr.backends.windows.history.records import OPERATIONAL, SYSTEM
from clusters.domain.incidents.lost_quorum import is_missing
from clusters.domain.messages import NOTHING, say
from clusters.domain.states import NodeState
from tests.backends.windows.history.logging_cluster import N1, N2


@pytest.mark.parametrize(
    ("events", "age_s", "expected"),
    [((1063,), 0, "node-stopped"), ((), 0, ""), ((1177, 1063), 0, ""), ((1063, 1062), 0, ""), ((1063,), 300, "")],
)
def test_the_log_of_an_empty_node_says_whether_it_was_stopped(cluster, events, age_s, expected):
    for code in events:
        cluster.write("N2", code, "HV", log=SYSTEM if code == 1177 else OPERATIONAL)
        cluster.wait(1)
    cluster.wait(age_s)
    cluster.change(N2, state=NodeState.DOWN)
    assert cluster.present(N2).information.code == "node-stop-unread"
    cluster.read_planned()
    assert cluster.present(N2).information.code == expected
    cluster.restart()
    assert cluster.present(N2).information.code == expected
    cluster.change(N2, state=NodeState.UP)
    assert not cluster.present(N2).information


def test_a_node_that_does_not_answer_was_not_stopped(cluster):
    cluster.change(N2, state=NodeState.DOWN)
    cluster.history.miss(next(read for read in cluster.planned if read.node == "N2"))
    assert not cluster.present(N2).information


def test_a_node_that_goes_down_with_its_roles_is_not_asked(cluster):
    cluster.change(N1, state=NodeState.DOWN)
    assert not cluster.present(N1).information
    assert "N1" not in {read.node for read in cluster.planned}


@pytest.mark.parametrize("answer", ["service-stopped", "windows-cluster-service-stopped"])
def test_a_stopped_node_is_not_missing_while_it_answers(cluster, answer):
    cluster.write("N2", 1063, "HV", log=OPERATIONAL)
    cluster.change(N2, state=NodeState.DOWN)
    cluster.read_planned()
    cluster.change(N2, information=say(answer))
    assert not is_missing(cluster.present(N2))
    cluster.change(N2, information=NOTHING)
    assert cluster.present(N2).information.code == "node-stopped"
