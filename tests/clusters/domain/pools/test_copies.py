"""What is known about the copies of a volume, and which drives count for the quorum of a pool."""

from dataclasses import replace

import pytest

from clusters.domain.items import Witness
from clusters.domain.messages import say
from clusters.domain.pools import copies
from clusters.domain.pools.copies import HiddenDamage
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.layouts import with_layout
from clusters.domain.pools.resilience import Resilience, has_direct_storage, has_tie_breaker, survival
from clusters.domain.pools.states import DriveUsage, FaultDomain, StorageHealth
from clusters.domain.state import State
from clusters.domain.states import NodeState, WitnessKind, WitnessState
from tests.clusters.domain.pools.pool_cluster import (
    WELL,
    changed,
    down,
    drives_of,
    pool_cluster,
    pulled,
    warning,
    without,
)  # fmt: skip

POOL, NESTED = pool_cluster(), pool_cluster("nested-mirror", (4, 4))
DATA = POOL.find(PoolVirtualDisk, "data")
UNKNOWN = StorageHealth.UNKNOWN


def plus(state, *items):
    return State.of([*state.values(), *items])


def without_drives_of(state, node):
    return State.of(item for item in state.values() if item.id not in drives_of(state, node))


@pytest.mark.parametrize(
    ("domain", "expected"), [("node", True), ("chassis", True), ("rack", True), ("disk", False), ("enclosure", False)]
)
def test_a_layout_is_known_only_if_its_copies_are_on_different_nodes(domain, expected):
    assert copies.has_known_layout(replace(DATA, fault_domain=FaultDomain(domain))) is expected


@pytest.mark.parametrize(
    ("fields", "affected", "expected"),
    [
        ({"status": ("incomplete",)}, {"N1"}, HiddenDamage.NONE),
        ({"status": ("degraded",)}, {"N1"}, HiddenDamage.POSSIBLE),
        ({"status": ("in-service",)}, {"N1"}, HiddenDamage.LIKELY),
        ({"status": ("incomplete",), "health": StorageHealth.UNHEALTHY}, {"N1"}, HiddenDamage.LIKELY),
        ({"outdated_on": ()}, (), HiddenDamage.LIKELY),
        ({"is_nested": True}, (), HiddenDamage.LIKELY),
        ({"is_nested": True, "outdated_on": ()}, (), HiddenDamage.POSSIBLE),
    ],
)
def test_an_unhealthy_volume_may_have_outdated_copies_on_nodes_that_look_well(fields, affected, expected):
    assert copies.hidden_damage(replace(DATA, **{"health": StorageHealth.WARNING} | fields), affected) is expected


@pytest.mark.parametrize(
    ("state", "code"),
    [
        (plus(POOL, StoragePool("second", "second", drives_unread=say("timed-out"))), "pool-drives-unread"),
        (without_drives_of(POOL, "N1"), "pool-drives-unlisted"),
        (changed(without_drives_of(POOL, "N1"), "N1", state=NodeState.DOWN), ""),
        (changed(POOL, "N1-1", health=UNKNOWN), "pool-drive-unknown"),
        (changed(POOL, "N1-1", node=""), "pool-drive-unknown"),
        (changed(POOL, "N1-1", health=UNKNOWN, status=("lost-communication",)), ""),
        (changed(POOL, "N1-1", health=UNKNOWN, usage=DriveUsage.RETIRED), ""),
    ],
)
def test_drives_are_counted_only_if_those_in_use_are_known(state, code):
    assert copies.why_drives_unknown(state).code == code


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (POOL, 3),
        (NESTED, 4),
        (down(POOL, "N1"), 2),
        (changed(POOL, "data", copies=None), None),
        (changed(down(POOL, "N1"), "data", copies=None), None),
        (changed(down(POOL, "N1"), "data", status=("detached",), outdated_on=()), None),
        (changed(POOL, "N1", state=NodeState.DOWN), None),
        (down(NESTED, "N1"), None),
        (changed(down(POOL, "N1"), "data", fault_domain=FaultDomain.RACK), None),
        (changed(down(POOL, "N1"), "N2-1", health=UNKNOWN), None),
    ],
)
def test_copies_are_counted_only_if_the_count_is_certain(state, expected):
    assert copies.current_copies(state, state.find(PoolVirtualDisk, "data")) == expected


def test_a_cluster_whose_pool_is_not_read_yet_has_direct_storage():
    assert has_direct_storage(without(POOL, StoragePool))


def test_only_a_working_witness_breaks_a_tie():
    assert has_tie_breaker(POOL)
    assert not has_tie_breaker(without(POOL, Witness))
    assert not has_tie_breaker(changed(POOL, "witness", type=WitnessKind.NONE))
    assert not has_tie_breaker(changed(POOL, "witness", state=WitnessState.FAILED))


def test_a_pool_has_only_its_own_drives_and_attached_volumes():
    others = replace(DATA, id="other", pool="second"), replace(DATA, id="detached", is_detached_on_purpose=True)
    pool = Resilience(plus(POOL, *others, PhysicalDisk("foreign", "foreign", "second", "N1")), "pool")
    assert (pool.volumes, pool.missing) == ([DATA], [])


@pytest.mark.parametrize(
    ("state", "away", "has_witness", "expected"),
    [
        (POOL, "N1 N2", True, True),
        (POOL, "N1 N2", False, False),
        (changed(POOL, "N1-1", usage=DriveUsage.CACHE), "N1 N2", False, True),
        (warning(POOL, "in-maintenance-mode", "N3-1"), "N1 N2", True, True),
        (warning(POOL, "53270", "N3-1"), "N1 N2", True, False),
        (changed(POOL, "N3-1", status=("in-maintenance-mode", "lost-communication")), "N1 N2", True, False),
        (pool_cluster(drives=(4,) * 8), "N1 N2 N3", True, False),
        (pool_cluster(drives=(0, 0, 0, 4, 4)), "N1 N2 N3", True, True),
        (NESTED, "N1", True, True),
        (NESTED, "N1", False, False),
        (NESTED, "N1 N2", True, False),
        (pulled(NESTED, "N2-1"), "N1", True, True),
        (without(pulled(NESTED, "N2-1"), PoolVirtualDisk), "N1", True, False),
        (plus(pulled(NESTED, "N2-1"), with_layout(replace(DATA, id="plain"), "two-way-mirror")), "N1", True, False),
    ],
)
def test_a_pool_needs_most_of_its_data_drives(state, away, has_witness, expected):
    assert survival(state, "pool", away.split(), has_witness).has_quorum is expected


def test_all_volumes_stop_with_the_quorum_of_their_pool():
    assert survival(POOL, "pool", ["N1", "N2"], has_witness=False).offline == (DATA,)


def test_each_lost_drive_of_an_unknown_node_counts_as_a_node():
    state = changed(pulled(POOL, "N1-1", "N2-1"), "N1-1", "N2-1", node="")
    assert not Resilience(state, "pool").bears(DATA, ["N3"])


def test_a_volume_without_a_known_redundancy_bears_no_loss():
    assert not Resilience(POOL, "pool").bears(replace(DATA, redundancy=None), ["N1"])


def test_a_nested_volume_does_not_bear_a_node_and_two_further_drives():
    state = plus(
        pulled(NESTED, "N2-1"), PhysicalDisk("lost", "lost", "pool", "", **WELL | {"status": ("failed-media",)})
    )
    assert not Resilience(state, "pool").bears(state.find(PoolVirtualDisk, "data"), ["N1"])
