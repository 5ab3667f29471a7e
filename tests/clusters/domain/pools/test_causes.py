"""Each cause for which a pool speaks against an outage, beside the nearest case without it."""

from dataclasses import replace

from clusters.domain.messages import say
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.states import StorageHealth
from clusters.domain.state import State
from clusters.domain.states import WitnessState
from clusters.domain.verdicts.age import OLD_DATA, marked_as_old
from clusters.domain.verdicts.outage import Outage, drain, failure, restart, stop
from clusters.domain.verdicts.pools import POOL_STOPS, UNREAD_POOL
from clusters.domain.verdicts.storage import verdict_on_pools
from tests.clusters.domain.pools.pool_cluster import (
    WELL,
    changed,
    down,
    drives_of,
    pool_cluster,
    pulled,
    repairing,
    without,
)  # fmt: skip
from tests.clusters.domain.verdicts.test_causes import each, said

POOL, MIRROR, OLDER = pool_cluster(), pool_cluster("two-way-mirror"), pool_cluster(version="2019")
TOO_FEW, ONE_AT_A_TIME = "verdict-pool-too-few-copies", "verdict-pool-one-node-at-a-time"
SECOND = StoragePool("second", "second", **WELL)
UNKNOWN = StorageHealth.UNKNOWN


def plus(state, *items):
    return State.of([*state.values(), *items])


def on(*nodes):
    return [PhysicalDisk(f"second-{node}", "drive", "second", node, **WELL) for node in nodes]


@each([
    (plus(POOL, replace(SECOND, is_read_only=True), *on("N2")), drain("N1"), "pool-stopped"),
    (plus(POOL, SECOND, *on("N1")), failure("N1"), POOL_STOPS),
    (plus(POOL, SECOND, *on("N1")), drain("N1"), ""),
    (plus(POOL, SECOND, *on("N3")), drain("N1", "N2"), ONE_AT_A_TIME),
    (changed(POOL, *drives_of(POOL, "N2"), pool="second"), drain("N1", "N2"), ""),
    (POOL, failure("N1"), failure("N2"), ""),
    (POOL, Outage(witness=True), failure("N1"), failure("N2"), POOL_STOPS),
    (changed(POOL, "witness", state=WitnessState.FAILED), failure("N1"), failure("N2"), POOL_STOPS),
    (down(repairing(POOL), "N1"), stop("N1"), ""),
    (MIRROR, failure("N1"), failure("N2"), TOO_FEW),
    (repairing(MIRROR), failure("N2"), "verdict-pool-last-copy"),
    (changed(MIRROR, "data", name="ClusterPerformanceHistory"), failure("N1"), failure("N2"), ""),
    (changed(MIRROR, "data", status=("detached",)), failure("N1"), failure("N2"), ""),
    (changed(changed(MIRROR, "data", disk=""), "files", type="core"), failure("N1"), failure("N2"), TOO_FEW),
    (pulled(pool_cluster("two-way-mirror", version="2019"), "N2-1"), drain("N1"), "verdict-pool-not-settled"),
    (pulled(pool_cluster("two-way-mirror", version="2019"), "N2-1"), failure("N1"), TOO_FEW),
    (OLDER, restart("N1"), "verdict-pool-needs-maintenance-mode+"),
    (OLDER, stop("N1"), ""),
    (POOL, restart("N1"), ""),
])  # fmt: skip
def test_a_pool_gives_its_cause(state, outages, expected):
    assert said(state, *outages) == expected


def test_each_missing_fact_of_a_pool_counts_as_a_failed_read():
    unread = say("timed-out")
    states = (
        changed(POOL, "pool", unread=unread), changed(POOL, "pool", drives_unread=unread), without(POOL, StoragePool),
        without(POOL, PoolVirtualDisk), without(POOL, PhysicalDisk), changed(POOL, "data", health=UNKNOWN),
        changed(POOL, "N1-1", health=UNKNOWN), changed(POOL, "data", redundancy=None),
    )  # fmt: skip
    assert {said(state, drain("N1")) for state in states} == {f"{code}?" for code in UNREAD_POOL}


def test_old_drives_are_not_counted():
    assert verdict_on_pools(marked_as_old(plus(POOL, SECOND, *on("N1"))), failure("N1")) == OLD_DATA


def test_a_pool_that_stops_says_how_many_nodes_are_left():
    (reason,) = verdict_on_pools(POOL, failure("N1", "N2", "N3")).reasons
    assert reason.message == say(POOL_STOPS, left=1, all=4)
