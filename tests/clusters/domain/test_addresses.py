"""The nodes of a cluster, compared with the addresses of its connection."""

import pytest

from clusters.domain.addresses import FORMER_NODES, WITHOUT_ADDRESS, missing_address, with_differences
from clusters.domain.messages import say
from tests.clusters.domain.verdicts.small_cluster import cluster, node

ONLY_N3 = say(WITHOUT_ADDRESS, names="N3", count=1)


@pytest.mark.parametrize(
    ("addressed", "remarks"),
    [
        (["n1", "N2", "N3"], ()),
        (["N1", "N2"], (ONLY_N3,)),
        (["N1", "N2", "N3", "old"], (say(FORMER_NODES, names="old", count=1),)),
        (["other"], (say(WITHOUT_ADDRESS, names="N1, N2, N3", count=3),)),
    ],
)
def test_each_kind_of_difference_is_a_remark(addressed, remarks):
    state = cluster()
    compared = with_differences(state, addressed)
    assert (compared.cluster.remarks, compared is state) == (remarks, not remarks)


def test_a_remote_node_needs_no_address():
    state = cluster(node("N3", remarks=(say("node-is-remote"),)))
    assert with_differences(state, ["N1", "N2"]) is state


def test_a_former_node_is_no_missing_address():
    state = with_differences(cluster(), ["N1", "N2", "old"])
    assert [missing_address(state, one) for one in (*state.nodes(), node("old")) if missing_address(state, one)] == [
        ONLY_N3
    ]
