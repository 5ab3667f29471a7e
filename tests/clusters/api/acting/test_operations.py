"""Operations are listed, waited for, cancelled, undone and repeated."""

import pytest
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.commands import CLUSTER, StopCluster
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.models import Claim, Operation
from clusters.operations import services
from tests.support.api_client import ApiClient

OPERATIONS = "clusters/ams/operations"


def requested(api, action, *objects, **answers):
    answer = api.post(f"clusters/ams/actions/{action}", {"objects": objects, **answers}).json()
    return [operation["id"] for operation in answer["operations"]]


def end(key, status="succeeded", **fields):
    Operation.objects.filter(key=key).update(status=status, ended_at=timezone.now(), **fields)
    Claim.objects.filter(operation__key=key).delete()


def test_the_list_is_filtered_and_read_in_parts(api, cluster):
    (soft,) = requested(api, "shut-down", "DC-01", reason="New kernel")
    first, second = requested(api, "shut-down-forced", "DC-02", "CA-01")
    end(first)
    services.record(cluster, CLUSTER, "download-logs", api.user)
    recorded = Operation.objects.first().key

    def listed(**query):
        return [operation["id"] for operation in api.get(OPERATIONS, **query).json()["items"]]

    assert listed() == listed(owner="ALICE", since="0001-01-01T00:00:00+10:00") == [recorded, second, first, soft]
    assert listed(action="shut-down", limit=1) == listed(q="KERNEL") == listed(kind="vm", object="dc-01") == [soft]
    assert (listed(open="yes"), listed(status="succeeded", token="script")) == ([second, soft], [first])
    assert listed(batch=Operation.objects.get(key=first).batch) == [second, first]
    assert listed(after=api.get(OPERATIONS, limit=2).json()["next"]) == [first, soft]
    assert [api.get(OPERATIONS, **query).status_code for query in ({"after": "gone"}, {"state": "failed"})] == [
        422,
        422,
    ]


def test_a_failed_operation_says_why(api):
    (key,) = requested(api, "save", "DC-01")
    end(key, "failed", message=codec.encode(say("no-such-node", node="ams-hv02")))
    shown = api.get(f"{OPERATIONS}/{key}", wait=60).json()
    assert (shown["ended"], shown["code"], shown["params"]) == (True, "no-such-node", {"node": "ams-hv02"})
    assert shown["detail"] == "The cluster has no node named AMS-HV02."


def test_one_request_waits_for_many_operations(api):
    keys = requested(api, "save", "DC-01", "DC-02")
    end(keys[0])
    only_reads = ApiClient(api.user, Scope.READ)
    answer = only_reads.post(f"{OPERATIONS}/wait", {"ids": keys[::-1], "until": "any"}).json()
    assert (answer["ended"], [found["status"] for found in answer["items"]]) == (False, ["queued", "succeeded"])
    end(keys[1])
    assert only_reads.post(f"{OPERATIONS}/wait", {"ids": keys}).json()["ended"]
    assert only_reads.post(f"{OPERATIONS}/wait", {"ids": [*keys, "gone"]}).status_code == 404


def test_an_operation_of_another_cluster_is_not_found(api, superuser):
    (key,) = requested(api, "save", "DC-01")
    services.add_cluster("other", "other", "simulator")
    assert superuser.get(f"clusters/other/operations/{key}").status_code == 404
    assert superuser.post(f"clusters/other/operations/{key}/cancel").status_code == 404


def test_only_an_open_operation_is_cancelled(api, reader):
    (key,) = requested(api, "save", "DC-01")
    assert reader.post(f"{OPERATIONS}/{key}/cancel").status_code == 403
    shown = api.post(f"{OPERATIONS}/{key}/cancel").json()
    assert (shown["cancel_requested"], shown["can_cancel"]) == (True, False)
    end(key)
    assert api.post(f"{OPERATIONS}/{key}/cancel").json()["code"] == "already-ended"


def test_an_operation_is_undone_once(api):
    (key,) = requested(api, "pause", "ams-hv02")
    assert api.post(f"{OPERATIONS}/{key}/undo").json()["code"] == "cannot-be-undone"
    (key,) = requested(api, "set-priority", "DC-01", priority="3000")
    end(key)
    first, second = (api.post(f"{OPERATIONS}/{key}/undo").json() for _ in range(2))
    assert (first["action"], first["token"], first["id"]) == ("set-priority", "script", second["id"])
    assert first["reason"].startswith("Undo: ")


def test_a_failed_operation_is_repeated_once(api):
    (key,) = requested(api, "save", "DC-01", reason="backup")
    assert api.post(f"{OPERATIONS}/{key}/repeat").json()["code"] == "cannot-be-repeated"
    end(key, "failed")
    first, second = (api.post(f"{OPERATIONS}/{key}/repeat").json() for _ in range(2))
    assert (first["action"], first["reason"], first["id"]) == ("save", "backup", second["id"])


@pytest.mark.parametrize(("verb", "status"), [("repeat", "failed"), ("undo", "succeeded")])
def test_to_destroy_through_another_operation_needs_the_scope(api, verb, status):
    (key,) = requested(api, "stop-cluster", "ams", confirm="hv-ams")
    end(key, status, undo=codec.encode(StopCluster()))
    assert ApiClient(api.user, Scope.ACT).post(f"{OPERATIONS}/{key}/{verb}").json()["code"] == "scope-missing"
    assert api.post(f"{OPERATIONS}/{key}/{verb}").status_code == 202
