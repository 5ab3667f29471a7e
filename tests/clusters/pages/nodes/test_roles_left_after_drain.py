from unittest.mock import Mock

import pytest
from django.test import Client

from clusters.domain.items import Node, Resource
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.states import DrainState, NodeState
from clusters.models import Cluster
from clusters.presenters.details import places
from tests.support import sample_cluster

STOPPED = Node("ams-hv02", "AMS-HV02", NodeState.UP, paused=True, drain=DrainState.FAILED, memory_mb=393216)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("owners", "reason"),
    [
        (("ams-hv02",), "None of the role&#x27;s possible owners"),
        (None, "The move failed. See the events of the role for the reason."),
    ],
)
def test_each_remaining_role_shows_why_it_was_not_moved(
    alice: Client, cluster: Cluster, owners: tuple[str, ...] | None, reason: str
) -> None:
    tied = Resource("tie", "tie", "sofs-01", possible_owners=owners)
    sample_cluster.store(cluster, instead=(STOPPED, tied))
    table = alice.get("/clusters/ams/nodes/ams-hv02?tab=roles").content.decode().partition('id="tab"')[2]
    assert reason in table.partition("SOFS-01")[2].partition("</tr>")[0]


def test_the_free_memory_of_nodes_is_calculated_once(
    alice: Client, cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    sample_cluster.store(cluster, instead=(STOPPED,))
    counted = Mock(wraps=Capacity)
    for module in (placement, places):
        monkeypatch.setattr(module, "Capacity", counted)
    alice.get("/clusters/ams/nodes/ams-hv02?tab=roles")
    assert counted.call_count == 1
