"""The status strip shows whether the cluster can lose a node, and names the roles that would not fit."""

from dataclasses import replace

import pytest
from django.test import Client

from clusters.domain.items import Item, Node
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.models import Cluster
from tests.support import sample_cluster

GB = 1024


def nodes(memory_gb: int) -> tuple[Item, ...]:
    return tuple(Node(node, node.upper(), NodeState.UP, memory_mb=memory_gb * GB) for node in sample_cluster.NODES)


def strip(client: Client) -> str:
    return client.get("/clusters/ams/").content.decode().partition('id="strip"')[2].partition("</section>")[0]


def test_a_healthy_cluster_says_only_what_it_can_lose(alice: Client) -> None:
    assert "Can lose" in strip(alice)
    assert "Witness" not in strip(alice)


def test_a_machine_that_fits_on_no_other_node_is_named(alice: Client, cluster: Cluster) -> None:
    large = sample_cluster.machine("HUGE-01", "ams-hv02", memory_mb=200 * GB)
    sample_cluster.store(cluster, instead=(*nodes(220), *large))
    assert "If AMS-HV02 fails: HUGE-01 would stay offline. No node has enough free memory." in strip(alice)


def test_a_machine_with_less_memory_is_no_longer_named(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(
        cluster, instead=(*nodes(220), *sample_cluster.machine("HUGE-01", "ams-hv02", memory_mb=200 * GB))
    )
    strip(alice)
    sample_cluster.store(
        cluster, instead=(*nodes(220), *sample_cluster.machine("HUGE-01", "ams-hv02", memory_mb=20 * GB))
    )
    assert "HUGE-01" not in strip(alice)


@pytest.mark.slow
def test_a_role_that_failed_on_all_other_nodes_is_named(alice: Client, cluster: Cluster) -> None:
    role, *rest = sample_cluster.machine("WEB-01", "ams-hv02", memory_mb=20 * GB)
    sample_cluster.store(cluster, instead=(*nodes(220), role, *rest))
    assert "Can lose" in strip(alice)
    failed = tuple(say("failed-there", node=node) for node in sample_cluster.NODES if node != "ams-hv02")
    sample_cluster.store(cluster, instead=(*nodes(220), replace(role, failed_nodes=failed), *rest))
    assert "Cannot lose a node. Limit: owners" in strip(alice)


def test_nothing_is_promised_if_the_memory_of_nodes_is_unknown(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=tuple(replace(node, memory_mb=None) for node in nodes(220)))
    shown = strip(alice)
    assert "updated" in shown
    assert "May be able to lose 5 nodes, one after the other. Unknown: memory" in shown
