"""The checks before a server becomes a node."""

from dataclasses import replace
from typing import Any

import pytest

from clusters.domain.commands import AddNode
from clusters.domain.editing.new_nodes import NewNodeResult, findings, next_name, refusal
from clusters.domain.items import ClusterInfo, Network
from clusters.domain.states import NetworkUse
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import N1, N2, N3, cluster

NODES = [replace(node, cpus=16) for node in (N1, N2, N3)]
LAN, FAST = Network("lan", "LAN"), Network("fast", "Fast", use=NetworkUse.CLUSTER_ONLY)
ISCSI = Network("iscsi", "iSCSI", use=NetworkUse.NONE)
STATE = cluster(LAN, FAST, ISCSI, ClusterInfo("self", "C", "2025", traits=(Trait.SIMULATED,)), *NODES)
EQUAL: dict[str, Any] = {"server": "HV04", "cpus": 16, "memory_mb": 64_000, "version": "2025"}


def found(**different: Any) -> dict[str, NewNodeResult]:
    """Return the checks that a server fails. Without changes, it is like the nodes of the cluster."""
    command = AddNode(**EQUAL | different)
    return {
        finding.message.code: finding.result
        for finding in findings(STATE, command)
        if finding.result is not NewNodeResult.PASSED
    }


@pytest.mark.parametrize(
    ("different", "code", "result"),
    [
        ({"server": "hv01"}, "node-name-in-use", NewNodeResult.FAILED),
        ({"server": "HV04.example.org"}, "node-name-invalid", NewNodeResult.FAILED),
        ({"server": "N4@lan"}, "node-name-invalid", NewNodeResult.FAILED),
        ({"server": ""}, "node-name-invalid", NewNodeResult.FAILED),
        ({"version": "2016"}, "node-version-differs", NewNodeResult.FAILED),
        ({"cpus": 0}, "node-size-invalid", NewNodeResult.FAILED),
        ({"memory_mb": 32_000}, "node-hardware-differs", NewNodeResult.WARNING),
        ({"without_networks": ("lan", "fast")}, "node-without-cluster-network", NewNodeResult.FAILED),
        ({"without_networks": ("iscsi",)}, "node-misses-networks", NewNodeResult.WARNING),
        ({"has_storage": False}, "node-misses-storage", NewNodeResult.WARNING),
    ],
)
def test_each_difference_from_the_other_nodes_is_found(
    different: dict[str, Any], code: str, result: NewNodeResult
) -> None:
    assert found(**different).get(code) is result
    assert (refusal(STATE, AddNode(**EQUAL | different)).code == code) is (result is NewNodeResult.FAILED)


def test_the_proposed_name_continues_the_numbers_of_the_nodes() -> None:
    assert next_name(STATE) == "HV04"
    assert next_name(cluster(replace(N1, name="HV09"))) == "HV10"
    assert next_name(cluster(replace(N1, name="database"))) == ""


def test_a_server_like_the_other_nodes_passes_all_checks() -> None:
    assert found() == {}
