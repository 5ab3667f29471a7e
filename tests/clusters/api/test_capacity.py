"""Programs ask how many nodes a cluster can lose."""

from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.domain.items import Node, Role, key_of
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState, RoleType
from clusters.domain.verdicts.margin import margin
from clusters.models import Source
from clusters.presenters.current_state import state_of

CAPACITY = "clusters/ams/capacity"


def with_one_machine_each(count, memory_gb):
    nodes = [Node(f"n{number}", f"N{number}", state=NodeState.UP, memory_mb=100 * 1024) for number in range(count)]
    roles = [
        Role(node.id, node.id, RoleType.VIRTUAL_MACHINE, state=RoleState.ONLINE, owner=node.id,
             memory_mb=memory_gb * 1024, persistent_online=True)
        for node in nodes
    ]  # fmt: skip
    return State().with_changes((key_of(item), item) for item in (*nodes, *roles))


@pytest.mark.parametrize(("memory_gb", "nodes"), [(60, 0), (40, 3), (28, 4), (1, 5)])
def test_each_combination_of_failed_nodes_is_tried(memory_gb, nodes):
    found = margin(with_one_machine_each(6, memory_gb), at_once=True, counts_votes=False)
    assert (found.nodes, found.is_exact) == (nodes, True)


def test_a_large_cluster_gets_the_number_that_is_certain():
    found = margin(with_one_machine_each(64, 1), at_once=True, counts_votes=False)
    assert (found.nodes, found.is_exact) == (63, True)


@pytest.mark.slow
def test_the_smaller_number_counts_and_a_plan_says_what_would_stop(reader, cluster):
    Source.objects.update(seen_at=timezone.now())
    answer, state = reader.get(CAPACITY).json(), state_of(cluster)
    numbers = state.cluster.survives, margin(state, at_once=True, counts_votes=False).nodes
    assert answer["survives"] == {
        "nodes": min(numbers),
        "by_quorum": numbers[0],
        "by_memory": numbers[1],
        "is_exact": True,
    }
    assert answer["plan"] is None
    assert reader.get(CAPACITY, memory_mb=64).json()["plan"]["keeps_running"]
    plan = reader.get(CAPACITY, count=1000, lost=["AMS-HV01", "ams-hv02"]).json()["plan"]
    assert (plan["keeps_running"], plan["added"] < 1000, bool(plan["stopped"])) == (False, True, True)
    assert reader.get(CAPACITY, lost="gone").json()["field"] == "lost"


def test_old_data_gives_no_numbers(reader):
    Source.objects.update(seen_at=timezone.now() - timedelta(days=1))
    answer = reader.get(CAPACITY).json()
    assert (answer["survives"]["nodes"], answer["unknown"]["code"]) == (None, "capacity-data-old")
