"""Microsoft's tables of pool quorum and of layouts, as scenarios."""

import pytest

from clustermgr.backends.simulator.scenario.language import ScenarioError
from clustermgr.server.backend_table import run_scenario
from clusters.domain.items import VolumeAccess
from clusters.domain.states import USABLE_ACCESS

pytestmark = pytest.mark.slow_variants


def stays_online(nodes, *failures, witness="share", layout=""):
    setup = f"cluster nodes={nodes} witness={witness}\npool S2D cache=2\ncsv vol1 layout={layout}\n----\nok\n\n"
    state = run_scenario(setup + "".join(f"fail {failure}\nrun 1m\n" for failure in failures)).state
    return any(access.state in USABLE_ACCESS for access in state.all(VolumeAccess))


@pytest.mark.parametrize(
    ("nodes", "witness", "one", "two"),
    [
        (2, "none", False, False), (2, "share", True, False), (3, "none", True, False), (3, "share", True, False),
        (4, "none", True, False), (4, "share", True, True), (5, "none", True, True), (6, "share", True, True),
    ],
)  # fmt: skip
def test_the_quorum_of_a_pool_is_not_dynamic(nodes, witness, one, two):
    assert stays_online(nodes, "power N1", witness=witness) is one
    assert stays_online(nodes, "power N1", "power N2", witness=witness) is two
    assert stays_online(nodes, "power N1 N2", witness=witness) is two


@pytest.mark.parametrize(
    ("layout", "bears"),
    [
        ("two-way-mirror", 1), ("three-way-mirror", 2), ("single-parity", 1), ("dual-parity", 2),
        ("mirror-accelerated-parity", 2),
    ],
)  # fmt: skip
def test_a_layout_bears_its_number_of_affected_nodes_however_large_the_cluster_is(layout, bears):
    for failures in (("power N1", "power N2", "power N3"), ("drive N1-D1 N1-D2", "drive N2-C1", "drive N3-D1")):
        assert stays_online(8, *failures[:bears], layout=layout)
        assert not stays_online(8, *failures[: bears + 1], layout=layout)


@pytest.mark.parametrize("layout", ["nested-mirror", "nested-mirror-accelerated-parity"])
def test_a_nested_layout_bears_a_node_and_one_data_drive(layout):
    assert stays_online(2, "drive N1-D1 N2-D1", layout=layout)
    assert stays_online(2, "power N1", "drive N2-D1", layout=layout)
    assert not stays_online(2, "power N1", "drive N2-D1 N2-D2", layout=layout)
    assert not stays_online(2, "power N1", "drive N2-C1", layout=layout)


@pytest.mark.parametrize(
    ("lines", "why"),
    [
        ("profile=2012R2\npool p", "layout-needs-version"),
        ("profile=2016\npool p\ncsv v layout=nested-mirror", "layout-needs-version"),
        ("nodes=17\npool p", "layout-needs-nodes"),
        ("nodes=3\npool p\ncsv v layout=dual-parity", "layout-needs-nodes least=4"),
        ("nodes=3\npool p\ncsv v layout=nested-mirror", "layout-needs-two-nodes"),
        ("\npool p\ncsv v layout=raid5", "no-such-layout"),
        ("\npool p drives=4,4,4", "one for each of the 2 nodes"),
        ("\npool p drives=4,x", "drives=x is not a number"),
        ("\npool p size=100g\ncsv v", "too small for v"),
        ("\ncsv v\npool p", "before the first csv"),
        ("\ncsv v layout=two-way-mirror", "needs a line pool"),
    ],
)
def test_an_impossible_pool_is_refused_with_the_reason(lines, why):
    with pytest.raises(ScenarioError, match=why):
        run_scenario(f"cluster {lines}\n----\nok\n")
