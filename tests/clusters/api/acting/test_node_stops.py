"""A request can stop all nodes, and a node with machines outside the cluster. The check says the same beforehand."""

from datetime import timedelta

import pytest

from clusters.models import LimitedPermission, Operation
from clusters.operations import inquiries
from tests.support import sample_cluster
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

ACTIONS = "clusters/ams/actions"
ALL_NODES = {"objects": [f"ams-hv0{number}" for number in range(1, 7)]}
NODE = {"objects": ["ams-hv01"]}


@pytest.fixture
def outside(cluster):
    machine = VirtualMachine("u", "Lab", "u", power=Power.RUNNING)
    sample_cluster.store(cluster, instead=(UnclusteredMachine("u", "Lab", "u", machine, "ams-hv01"),))


def operator_of(user, cluster, nodes):
    for node in nodes:
        LimitedPermission.objects.create(
            user=user, cluster=cluster, limit_kind="node", limit_value=node, action_set="operate"
        )


@pytest.mark.slow_variants
@pytest.mark.parametrize("action", ["shut-down-node", "restart-node", "stop-node"])
def test_a_request_for_all_nodes_must_accept_the_loss_of_quorum(api, action):
    assert api.post(f"{ACTIONS}/{action}", ALL_NODES).json()["params"]["accept"] == "quorum"
    accepting = ALL_NODES | {"accept": ["quorum"]}
    checked = api.post(f"{ACTIONS}/{action}", accepting, check="yes").json()
    assert (checked["changed"], checked["refused"], checked["verdict"]["answer"]) == (True, [], "no")
    assert [effect["code"] for effect in checked["effects"]].count("cluster-stops-with-nodes") == 1
    assert api.post(f"{ACTIONS}/{action}", accepting | {"only_if_safe": True}).status_code == 409
    answer = api.post(f"{ACTIONS}/{action}", accepting).json()
    assert ([operation["action"] for operation in answer["operations"]], answer["refused"]) == ([action] * 6, [])
    assert all(operation.command["stops_cluster"] for operation in Operation.objects.filter(status="queued"))


def test_operators_of_single_nodes_cannot_stop_the_cluster(reader, cluster):
    operator_of(reader.user, cluster, ALL_NODES["objects"])
    assert reader.post(f"{ACTIONS}/shut-down-node", ALL_NODES).json()["code"] == "quorum-needs-cluster"


@pytest.mark.slow_variants
@pytest.mark.usefixtures("outside")
@pytest.mark.parametrize("action", ["shut-down-node", "restart-node"])
def test_a_machine_outside_the_cluster_stops_only_if_the_request_says_so(api, action, monkeypatch):
    monkeypatch.setattr(inquiries, "ANSWER_TIMEOUT", timedelta(0))  # no controller makes a forecast
    checked = api.post(f"{ACTIONS}/{action}", NODE, check="yes").json()
    refused = api.post(f"{ACTIONS}/{action}", NODE)
    assert (refused.status_code, refused.json()["code"]) == (409, "other-machines-run")
    assert (checked["changed"], checked["refused"]) == (False, refused.json()["refused"])
    accepting = NODE | {"stop_other_machines": True}
    effects = api.post(f"{ACTIONS}/{action}", accepting, check="yes").json()["effects"]
    assert "other-machines-stop-with-node" in [effect["code"] for effect in effects]
    assert api.post(f"{ACTIONS}/{action}", accepting | {"only_if_safe": True}).status_code == 409
    assert api.post(f"{ACTIONS}/{action}", accepting).json()["operations"][0]["action"] == action


@pytest.mark.usefixtures("outside")
def test_the_operator_of_a_node_cannot_stop_machines_outside_the_cluster(reader, cluster):
    operator_of(reader.user, cluster, NODE["objects"])
    refused = reader.post(f"{ACTIONS}/restart-node", NODE | {"stop_other_machines": True})
    assert refused.json()["code"] == "other-machines-need-cluster"
