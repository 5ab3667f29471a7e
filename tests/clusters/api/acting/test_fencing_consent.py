"""A program starts a Pacemaker cluster with a silent node only if it accepts the fencing."""

from clusters.domain import codec
from clusters.domain.messages import say
from clusters.models import Operation
from tests.clusters.confirmation.test_whole_cluster import stopped

START = "clusters/ams/actions/start-cluster"


def test_the_refusal_names_the_node_and_the_field(api, cluster):
    stopped(cluster, silent=("ams-hv03",))
    refused = api.post(START, {})
    assert (refused.status_code, refused.json()["code"]) == (422, "fencing-not-confirmed")
    assert refused.json()["detail"].startswith("AMS-HV03 does not respond.")
    assert not Operation.objects.exists()
    assert api.post(START, {"fence_silent_nodes": True}).status_code == 202


def test_other_clusters_need_no_consent(api, cluster):
    stopped(cluster, silent=("ams-hv03",), code="windows-cluster-service-stopped", traits=())
    assert api.post(START, {}).status_code == 202


def test_a_repetition_does_not_fence_a_node_that_has_become_silent(api, cluster):
    stopped(cluster)
    assert api.post(START, {}).status_code == 202
    Operation.objects.update(status="failed", message=codec.encode(say("no-quorum")))
    stopped(cluster, silent=("ams-hv03",))
    refused = api.post(f"clusters/ams/operations/{Operation.objects.get().key}/repeat", {})
    assert refused.json()["code"] == "fencing-not-confirmed"
