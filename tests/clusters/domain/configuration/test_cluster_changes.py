"""The cluster's own name, and the owner node of its core resources."""

import pytest

from clusters.domain.commands import MoveCore, RenameCluster
from clusters.domain.editing.cluster_changes import best_host, core_state, name_refusal, possible_hosts, rename_refusal
from clusters.domain.items import Witness
from clusters.domain.requests.undo import undo_command
from clusters.domain.states import NodeState, ResourceState, WitnessKind
from tests.support.small_cluster import cluster, node, refusal

STATE = cluster(current_host="N2")


def test_the_core_resources_move_to_nodes_that_are_up() -> None:
    assert [host.id for host in possible_hosts(STATE)] == ["N1", "N3"]
    assert [host.id for host in possible_hosts(cluster(node(NodeState.DOWN), current_host="N2"))] == ["N3"]
    assert (
        refusal("move-core", cluster(current_host="N2", forced=True), "cluster", "self").code
        == "core-stays-after-force"
    )
    assert refusal("move-core", cluster(current_host="N2", has_quorum=False), "cluster", "self").code == "no-quorum"


def test_the_best_node_reaches_the_disk_witness() -> None:
    witness = Witness("witness", "Disk witness", WitnessKind.DISK, disk="q")
    assert best_host(cluster(witness, current_host="N2"), ("N3",)) == "N3"
    assert best_host(cluster(witness, current_host="N2"), ()) == "N1"
    assert best_host(STATE, ("N3",)) == "N1"


@pytest.mark.parametrize(
    ("quorum", "host", "state"),
    [
        (True, "N1", ResourceState.ONLINE), (True, "", ResourceState.OFFLINE), (False, "N1", ResourceState.OFFLINE),
        (None, "N1", ResourceState.UNKNOWN),
    ],
)  # fmt: skip
def test_name_and_address_are_online_while_a_node_owns_them(
    quorum: bool | None, host: str, state: ResourceState
) -> None:
    assert core_state(cluster(has_quorum=quorum, current_host=host)) is state


@pytest.mark.parametrize(
    ("name", "code"),
    [
        ("Hyper-V Utrecht", ""), ("<b>\"'", ""), ("x" * 255, ""), ("x" * 256, "cluster-name-length"),
        ("  ", "cluster-name-length"), ("HV\u202e", "cluster-name-invisible"), ("a\nb", "cluster-name-invisible"),
    ],
)  # fmt: skip
def test_a_name_is_visible_and_not_too_long(name: str, code: str) -> None:
    assert name_refusal(name).code == code


def test_the_cluster_does_not_get_the_name_of_a_node() -> None:
    assert rename_refusal(STATE, "hv01").code == "access-name-in-use"
    assert not rename_refusal(STATE, "c")


def test_a_new_name_and_a_move_can_be_undone() -> None:
    assert undo_command(RenameCluster("new"), STATE) == RenameCluster("C")
    assert undo_command(MoveCore("N1"), STATE) == MoveCore("N2")
