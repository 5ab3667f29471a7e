"""The tables and examples of Microsoft's pages on pool quorum, fault tolerance and nested resiliency."""

from itertools import combinations

import pytest

from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk
from clusters.domain.pools.layouts import LAYOUTS, layout_name
from clusters.domain.pools.maintenance_mode import needs_maintenance_step
from clusters.domain.pools.resilience import survival
from clusters.domain.pools.states import DriveUsage
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.margin import margin
from tests.clusters.domain.pools.pool_cluster import changed, paused, pool_cluster, pulled, warning, without


def survives(state, lost):
    """`lost` names nodes and drives."""
    drives = [name for name in lost.split() if "-" in name]
    return not survival(pulled(state, *drives), "pool", set(lost.split()) - set(drives), True).offline


@pytest.mark.parametrize(
    ("nodes", "has_witness", "survived"),
    [(2, False, 0), (2, True, 1), (3, False, 1), (3, True, 1), (4, False, 1), (4, True, 2), (5, False, 2),
     (5, True, 2), (16, True, 2)],
)  # fmt: skip
def test_the_table_of_pool_quorum(nodes, has_witness, survived):
    listed = pool_cluster(drives=[4] * nodes)
    ids = [node.id for node in listed.nodes()][:5]
    for state in (listed, without(listed, PhysicalDisk)):
        for away in (away for count in range(4) for away in combinations(ids, count)):
            assert survival(state, "pool", away, has_witness).has_quorum == (len(away) <= survived)


@pytest.mark.parametrize(
    ("drives", "lost", "is_online"),
    [((4, 4, 4, 4), [], True), ((4, 4, 4, 4), ["N2-1"], False), ((4, 4, 8, 8), [], False)],
)
def test_the_examples_of_pool_quorum(drives, lost, is_online):
    assert survival(pulled(pool_cluster(drives=drives), *lost), "pool", ["N3", "N4"], True).has_quorum == is_online


@pytest.mark.parametrize("at_once", [False, True])
@pytest.mark.parametrize(
    ("layout", "nodes", "survived"),
    [("two-way-mirror", 2, 1), ("two-way-mirror", 16, 1), ("three-way-mirror", 3, 1), ("three-way-mirror", 4, 2),
     ("three-way-mirror", 16, 2), ("single-parity", 5, 1), ("dual-parity", 4, 2), ("mirror-accelerated-parity", 4, 2),
     ("nested-mirror", 2, 1), ("nested-mirror-accelerated-parity", 2, 1)],
)  # fmt: skip
def test_the_margin_of_each_layout(layout, nodes, survived, at_once):
    found = margin(pool_cluster(layout, [4] * nodes), at_once)
    assert (found.nodes, found.certain, found.is_exact) == (survived, survived, True)


@pytest.mark.parametrize("layout", ["three-way-mirror", "dual-parity"])
@pytest.mark.parametrize(
    ("lost", "is_online"),
    [("N1-1", True), ("N1", True), ("N1 N2-1", True), ("N1-1 N2-1", True), ("N1-1 N1-2 N2-1 N2-2", True),
     ("N1 N2", True), ("N1-1 N2-1 N3-1", False), ("N1 N2 N3", False)],
)  # fmt: skip
def test_the_examples_of_fault_tolerance(layout, lost, is_online):
    assert survives(pool_cluster(layout, [4] * 6), lost) == is_online


@pytest.mark.parametrize("layout", ["nested-mirror", "nested-mirror-accelerated-parity"])
@pytest.mark.parametrize(
    ("lost", "is_online"),
    [("N1", True), ("N1 N2-1", True), ("N1-1 N2-1", True), ("N1-1 N1-2", True), ("N1 N2-1 N2-2", False),
     ("N1 N2-4", False), ("N1 N2", False)],
)  # fmt: skip
def test_nested_resiliency(layout, lost, is_online):
    assert survives(changed(pool_cluster(layout, (4, 4)), "N2-4", usage=DriveUsage.CACHE), lost) == is_online


def test_what_affects_a_node():
    state = pool_cluster("two-way-mirror")
    assert not survives(paused(state, "N2"), "N1")
    assert not survives(changed(state, "data", outdated_on=("N2",)), "N1")
    assert not survives(changed(state, "N2-1", usage=DriveUsage.CACHE), "N1 N2-1")
    assert not survives(changed(state, "N1-1", node=""), "N1 N1-1")
    assert not survives(warning(state, "53285", "N2-1"), "N1")
    assert survives(warning(state, "predictive-failure", "N2-1"), "N1")
    assert survives(changed(state, "N2-1", usage=DriveUsage.RETIRED), "N1 N2-1")


def test_each_layout_is_recognized():
    assert [layout_name(pool_cluster(name).find(PoolVirtualDisk, "data")) for name in LAYOUTS] == list(LAYOUTS)


@pytest.mark.parametrize(
    ("version", "is_needed"),
    [("2016", True), ("2019", True), ("17784", True), ("2022", False), ("23H2", False), ("2025", False)],
)
def test_the_versions_with_a_step_for_maintenance_mode(version, is_needed):
    state = changed(pool_cluster(version=version), "self", traits=(Trait.WINDOWS,))
    assert needs_maintenance_step(state) == is_needed
    assert not needs_maintenance_step(changed(state, "self", properties=(("S2DEnabled", "0"),)))
