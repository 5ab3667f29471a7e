"""Verdicts on clusters with Storage Spaces Direct."""

import pytest

from clusters.domain.commands import ShutDownNode, StopNode
from clusters.domain.messages import say
from clusters.domain.pools.copies import current_copies
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.settling import settling
from clusters.domain.pools.states import FaultDomain, StorageHealth, StorageJobState
from clusters.domain.requests.announced_stops import departure_refusal
from clusters.domain.requests.out_of_service import refusal, restart_refusal
from clusters.domain.states import RoleState
from clusters.domain.verdicts.age import marked_as_old
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.outage import Outage, drain, failure, restart
from clusters.domain.verdicts.relevance import may_change_margin
from tests.clusters.domain.pools.pool_cluster import (
    changed,
    down,
    in_maintenance,
    paused,
    pool_cluster,
    pulled,
    repairing,
    warning,
    with_job,
    without,
)
from tests.support import small_cluster

THREE = pool_cluster()
TWO = pool_cluster("two-way-mirror")
NESTED = pool_cluster("nested-mirror", drives=(4, 4))
CASES = {
    "healthy": (TWO, "yes yes yes"),
    "a repair of two copies": (repairing(TWO), "no no no"),
    "a repair of three copies": (repairing(THREE), "unknown no no"),
    "a repair on a known node": (changed(repairing(THREE), "data", outdated_on=("N3",)), "yes no no"),
    "a repair within a node": (changed(repairing(NESTED), "data", outdated_on=()), "unknown no no"),
    "rebalancing": (with_job(THREE, StorageJobState.RUNNING), "yes no no"),
    "an earlier job has failed": (with_job(THREE, StorageJobState.FAILED), "yes yes yes"),
    "its own drive is lost": (pulled(TWO, "N2-1"), "yes no no"),
    "another drive is lost, two copies": (pulled(TWO, "N3-1"), "no no no"),
    "another drive is lost, three copies": (pulled(THREE, "N3-1"), "yes no no"),
    "degraded without a cause": (warning(TWO, "degraded", "data"), "no no no"),
    "no redundancy": (changed(THREE, "data", health=StorageHealth.UNHEALTHY), "no no no"),
    "it is in maintenance mode": (paused(TWO, "N2"), "yes yes yes"),
    "half of it is": (changed(in_maintenance(TWO, "N2-1", "N2-2"), "N2", paused=True), "unknown no no"),
    "another is, two copies": (paused(TWO, "N3"), "no no no"),
    "another is, three copies": (paused(THREE, "N3"), "unknown no no"),
    "another is down": (down(THREE, "N3"), "yes no no"),
    "it has most drives": (pool_cluster(drives=(2, 8, 2, 2)), "no yes no"),
    "a volume without copies": (changed(TWO, "data", redundancy=0), "no no no"),
    "offline on purpose": (
        changed(warning(TWO, "detached", "data"), "data", is_detached_on_purpose=True),
        "yes yes yes",
    ),
    "a read-only pool": (changed(THREE, "pool", is_read_only=True), "no no no"),
}
UNKNOWN = {
    "an unread pool": changed(THREE, "pool", unread=say("state-is-outdated")),
    "unread drives": changed(THREE, "pool", drives_unread=say("state-is-outdated")),
    "no pool": without(THREE, StoragePool),
    "no virtual disks": without(THREE, PoolVirtualDisk),
    "no drives": without(THREE, PhysicalDisk),
    **{f"health of {name}": changed(THREE, name, health=StorageHealth.UNKNOWN) for name in ("pool", "data", "N3-1")},
    "a drive without a node": changed(THREE, "N3-1", node=""),
    "a virtual disk without a pool": changed(THREE, "data", pool=""),
    "no layout": changed(THREE, "data", redundancy=None),
    "copies on any drives": changed(THREE, "data", fault_domain=FaultDomain.DISK),
}


def answers(state):
    return " ".join(loses(state, outage("N2")).answer for outage in (failure, drain, restart))


@pytest.mark.parametrize("case", CASES)
def test_the_failure_drain_and_restart_of_a_node(case):
    state, expected = CASES[case]
    assert answers(state) == expected


@pytest.mark.parametrize("case", UNKNOWN)
def test_missing_data_gives_no_promise_and_holds_a_restart(case):
    state = UNKNOWN[case]
    assert answers(state) == "unknown unknown unknown"
    assert margin(state).for_one_node.answer == "unknown"
    assert restart_refusal(state, "N2")


def test_old_data_is_not_settled():
    assert settling(marked_as_old(THREE)).is_unknown
    assert answers(marked_as_old(THREE)) == "unknown unknown unknown"


@pytest.mark.parametrize("version", ["2019", "2025"])
def test_only_one_node_is_patched_at_a_time(version):
    state = pool_cluster(drives=[4] * 8, version=version)
    assert not refusal(state, "N2")
    assert refusal(state, "N2", leaving=["N3"]).code == "verdict-pool-one-node-at-a-time"
    assert loses(state, restart("N2", "N3")).answer == "no"


@pytest.mark.parametrize(("version", "lost"), [("2019", ()), ("2022", ("files",))])
def test_a_drain_takes_the_copies_of_a_node_only_in_newer_versions(version, lost):
    assert loses(pool_cluster("two-way-mirror", version=version), failure("N3"), after=[drain("N2")]).lost_roles == lost


def test_a_tie_is_lost_with_the_witness():
    state = pool_cluster(drives=(2, 6, 2, 2))
    assert loses(state, failure("N2")).is_yes
    assert loses(state, failure("N2"), Outage(witness=True)).reasons[0].message.code == "verdict-pool-loses-quorum"


def test_the_progress_of_a_repair_changes_only_the_bytes_that_are_left():
    before = repairing(THREE)
    after = changed(before, "job", bytes_done=90)
    assert (settling(before).bytes_left, settling(after).bytes_left) == (70, 10)
    assert settling(changed(before, "job", bytes_total=None)).bytes_left is None
    assert may_change_margin(THREE, before)
    assert not may_change_margin(before, after)


def test_current_copies_are_given_only_if_they_are_certain():
    states = (THREE, pulled(THREE, "N1-1"), repairing(THREE), UNKNOWN["an unread pool"], pool_cluster("dual-parity"))
    assert [current_copies(state, state.find(PoolVirtualDisk, "data")) for state in states] == [3, 2, None, None, None]


def test_maintenance_mode_can_be_ended_whatever_is_known_of_the_drives():
    states = (in_maintenance(THREE, "N2-1"), UNKNOWN["unread drives"], THREE)
    codes = [small_cluster.refusal("end-storage-maintenance", state, "node", "N2").code for state in states]
    assert codes == ["", "", ""]


def test_maintenance_mode_starts_only_on_a_paused_node_that_the_pool_can_spare():
    up = pool_cluster(version="2019")
    ready = changed(up, "N2", paused=True)
    states = (ready, up, repairing(ready), paused(up, "N2"), without(ready, PhysicalDisk))
    refused = [bool(small_cluster.refusal("start-storage-maintenance", state, "node", "N2")) for state in states]
    assert refused == [False, True, True, True, True]


@pytest.mark.parametrize("command", [StopNode("N2"), ShutDownNode("N2", restart=True)])
@pytest.mark.parametrize("state", [repairing(TWO), paused(TWO, "N3"), pool_cluster(drives=(2, 8, 2, 2))])
def test_the_gate_keeps_a_node_whose_copies_running_roles_need(state, command):
    assert departure_refusal(state, command, ()).code == "pool-needs-node"
    assert not departure_refusal(changed(state, "files", state=RoleState.OFFLINE), command, ())
    assert not departure_refusal(pulled(TWO, "N2-1"), command, ())
