"""A change of a Windows cluster has the cause that the cluster gives, or none."""

from datetime import timedelta

import pytest

from clustermgr.backends.windows.history.records import MACHINE_MANAGEMENT, OPERATIONAL, SYSTEM
from clusters.domain.states import AccessState, DrainState, NodeState, ResourceState, RoleState
from tests.backends.windows.history.logging_cluster import (
    ACCESS,
    INFO,
    MIGRATING,
    N1,
    RESOURCE,
    RUNNING,
    STARTING,
    VM_ID,
    WEB,
)


def fail(cluster, node="N1"):
    cluster.write(node, 1069, RESOURCE.name, WEB.name, "Virtual Machine")


def migrate(cluster, target="2"):
    cluster.change(WEB, **MIGRATING)
    cluster.change(WEB, **RUNNING, owner=target)


def test_a_move_without_evidence_has_no_cause(cluster):
    cluster.write("N1", 1641, "Web", "N1", "N2", log=OPERATIONAL)
    migrate(cluster)
    cluster.read_all()
    assert cluster.causes(WEB) == ["unknown"]


@pytest.mark.parametrize("lead_s", [0, 200, -200])
def test_a_restart_gets_its_cause_when_the_log_arrives(cluster, lead_s):
    cluster.leads["N1"] = timedelta(seconds=lead_s)
    cluster.show_clock("N1")
    fail(cluster)
    cluster.change(WEB, **STARTING)
    assert cluster.causes(WEB, "status") == ["unknown"]
    cluster.read_planned()
    cluster.change(WEB, **RUNNING)
    assert cluster.causes(WEB, "status") == ["restart", "restart"]


def test_an_event_also_explains_a_change_that_is_seen_after_it(cluster):
    fail(cluster)
    cluster.read_all()
    cluster.change(WEB, **STARTING, owner="2")
    assert cluster.causes(WEB) == ["failover"]


def test_a_failed_resource_explains_the_restart_and_the_failover_at_once(cluster):
    cluster.change(RESOURCE, see=False, state=ResourceState.FAILED)
    cluster.change(WEB, state=RoleState.FAILED, status="failed")
    cluster.change(WEB, **STARTING, owner="2")
    assert cluster.causes(WEB, "status") == ["restart", "failover"]


def test_a_failure_does_not_explain_a_later_move(cluster):
    fail(cluster)
    cluster.wait(30)
    cluster.change(WEB, **STARTING, owner="2")
    cluster.change(WEB, **RUNNING)
    cluster.read_all()
    assert cluster.causes(WEB) == ["unknown"]


@pytest.mark.parametrize(
    ("code", "values", "cause"),
    [
        (1154, ("Web", "N1", "N2"), "failback"),
        (1154, ("Web", "N1", "N3"), "unknown"),
        (1154, ("Other", "N1", "N2"), "unknown"),
        (1153, ("Web", "N1", "N2"), "unknown"),
        (1808, ("N1", "other, web server", "N2"), "balancer"),
        (1255, (RESOURCE.name, "Web"), "cluster"),
    ],
)
def test_an_event_explains_only_the_migration_that_it_describes(cluster, code, values, cause):
    cluster.write("N1", code, *values, log=OPERATIONAL)
    migrate(cluster)
    cluster.read_planned()
    assert cluster.causes(WEB) == [cause]


def test_an_event_explains_one_move(cluster):
    cluster.write("N1", 1154, "Web", "N1", "N2", log=OPERATIONAL)
    for target in "212":
        migrate(cluster, target)
    cluster.read_all()
    assert cluster.causes(WEB) == ["failback", "unknown", "unknown"]


@pytest.mark.parametrize("is_node_first", [True, False])
def test_a_lost_node_explains_a_failover_whichever_is_read_first(cluster, is_node_first):
    steps = [(N1, {"state": NodeState.DOWN}), (WEB, {**STARTING, "owner": "2"})]
    for item, fields in steps if is_node_first else reversed(steps):
        cluster.change(item, **fields)
    assert cluster.causes(WEB) == ["failover"]


def test_a_lost_node_does_not_explain_the_migration_before_it(cluster):
    migrate(cluster)
    cluster.change(N1, state=NodeState.DOWN)
    assert cluster.causes(WEB) == ["unknown"]


def test_one_other_node_is_asked_about_a_lost_node(cluster):
    cluster.change(N1, see=False, state=NodeState.DOWN)
    cluster.change(WEB, **STARTING, owner="2")
    assert [(read.node, read.log) for read in cluster.planned] == [("N3", SYSTEM)]
    cluster.write("N3", 1135, "N1")
    cluster.read_planned()
    assert cluster.causes(N1, "state") == ["cluster"]


def test_no_node_is_asked_why_a_role_cannot_be_read(cluster):
    cluster.change(WEB, state=RoleState.UNKNOWN, status="unknown")
    cluster.change(WEB, **RUNNING)
    assert not cluster.planned


def test_hyper_v_is_asked_why_it_paused_a_machine(cluster):
    cluster.write("N1", 16060, "web server", VM_ID, log=MACHINE_MANAGEMENT, names=("VmName", "VmId"))
    cluster.change(WEB, status="paused-critical")
    cluster.read_planned()
    assert [(event.code, event.subject.id) for event in cluster.events] == [(16060, WEB.id)]


def test_a_failed_read_is_tried_once_more(cluster):
    cluster.change(N1, state=NodeState.DOWN)
    for expected in (1, 0):
        cluster.history.miss(cluster.planned.pop())
        cluster.change(INFO, votes=expected)
        assert len(cluster.planned) == expected


def test_a_stopped_service_is_explained_when_its_node_returns(cluster):
    cluster.write("N1", 1063, log=OPERATIONAL)
    cluster.change(N1, state=NodeState.DOWN)
    cluster.wait(300)
    cluster.write("N1", 1062, "HV", log=OPERATIONAL)
    cluster.change(N1, state=NodeState.UP)
    cluster.read_planned()
    assert cluster.causes(N1, "state") == ["outside", "cluster"]


def test_a_drain_explains_its_moves_and_is_remembered_until_the_node_is_resumed(cluster):
    cluster.change(N1, state=NodeState.PAUSED, paused=True, drain=DrainState.DRAINING)
    migrate(cluster)
    assert cluster.causes(WEB) == ["drain"]
    assert [(read.node, read.log) for read in cluster.planned] == [("N1", MACHINE_MANAGEMENT)]
    cluster.see()
    cluster.restart()
    assert cluster.present(WEB).home == "1"
    cluster.change(N1, state=NodeState.UP, paused=False, drain=DrainState.NONE)
    assert cluster.present(WEB).home == ""


def test_a_stop_by_an_administrator_is_from_outside(cluster):
    cluster.change(WEB, state=RoleState.PENDING, status="saving", persistent_online=False)
    cluster.change(WEB, state=RoleState.OFFLINE, status="saved")
    cluster.read_planned()
    assert cluster.causes(WEB, "status") == ["outside", "outside"]


def test_a_stop_for_a_role_with_a_higher_priority_is_not_from_outside(cluster):
    cluster.write("N1", 1251, "Database", "Web")
    cluster.change(WEB, state=RoleState.OFFLINE, status="saved", persistent_online=False)
    cluster.read_planned()
    cluster.wait(3600)
    cluster.see()
    cluster.change(WEB, **RUNNING, persistent_online=True)
    cluster.read_planned()
    assert cluster.causes(WEB, "status") == ["priority", "unknown"]


def test_a_drain_does_not_explain_a_migration_that_began_earlier(cluster):
    cluster.change(WEB, **MIGRATING)
    cluster.wait(20)
    cluster.change(N1, state=NodeState.PAUSED, paused=True, drain=DrainState.DRAINING)
    cluster.change(WEB, **RUNNING, owner="2")
    assert cluster.causes(WEB) == ["unknown"]


def test_the_node_that_lost_its_path_explains_it(cluster):
    cluster.write("N2", 5121, "Volume1", "Cluster Disk 1")
    cluster.change(ACCESS, state=AccessState.BLOCK_REDIRECTED)
    cluster.read_planned()
    assert cluster.causes(ACCESS, "state") == ["cluster"]


@pytest.mark.parametrize("step", ["restart", "see"])
def test_a_node_that_is_down_does_not_explain_what_happened_while_nobody_observed(cluster, step):
    cluster.change(N1, see=False, state=NodeState.DOWN)
    cluster.change(WEB, see=False, owner="2")
    cluster.wait(600)
    getattr(cluster, step)()
    assert cluster.causes(WEB) == ["unknown"]


def test_restarts_and_failovers_are_counted_during_their_periods(cluster):
    fail(cluster)
    cluster.wait(5)
    fail(cluster)
    cluster.write("N1", 1153, "Web", "N1", "N2", log=OPERATIONAL)
    cluster.read_all()
    counts = []
    for seconds in (0, 900, 6 * 3600):
        cluster.wait(seconds)
        cluster.restart()
        cluster.see()
        counts.append((len(cluster.present(RESOURCE).restarts), len(cluster.present(WEB).failovers)))
    assert counts == [(1, 1), (0, 1), (0, 0)]


@pytest.mark.parametrize("is_logged", [True, False])
def test_a_quarantine_ends_after_the_duration_that_the_cluster_has(cluster, is_logged):
    began_at = cluster.now
    if is_logged:
        cluster.write("N3", 1672, "N1", "3")
        cluster.wait(3)
    cluster.change(N1, state=NodeState.QUARANTINED)
    cluster.read_planned()
    assert cluster.present(N1).until == began_at + timedelta(hours=2)
    cluster.change(N1, state=NodeState.JOINING)
    assert cluster.present(N1).until is None


def test_the_completed_state_is_the_same_object_while_nothing_changes(cluster):
    assert cluster.history.complete(cluster.state) is cluster.state
    fail(cluster)
    cluster.read_all()
    completed = cluster.completed
    cluster.read_all()
    assert cluster.completed is completed is not cluster.state
