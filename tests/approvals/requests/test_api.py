"""Programs get a clear answer, and people decide with their tokens."""

import pytest
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clusters.access import programs, tokens
from clusters.domain.requests.scopes import Scope
from clusters.models import ApiToken, Approval, Grant, Operation
from tests.approvals.requests.conftest import browser_of, decide
from tests.fixtures.api import user_with
from tests.support.api_client import ApiClient

APPROVALS = "clusters/ams/approvals"
KEY = {"Idempotency-Key": "once"}


@pytest.fixture
def asker(cluster):
    return ApiClient(user_with("alice", cluster, Grant.Tier.OPERATOR))


@pytest.fixture
def decider(cluster):
    return ApiClient(user_with("olga", cluster, Grant.Tier.OPERATOR))


def program(cluster, name="deploy", **values):
    return ApiClient(programs.save(None, name, "", {cluster.pk: Grant.Tier.OPERATOR}).user, **values)


def turn_off(client):
    return client.post("clusters/ams/actions/turn-off", {"objects": ["DC-02"], "confirm": "DC-02"}, KEY)


def address_of(answer):
    return f"{APPROVALS}/{answer.json()['approval']['id']}"


def test_the_answer_is_no_success_and_leads_to_the_operation(asker, decider):
    answer = turn_off(asker)
    assert (answer.status_code, answer.json()["code"]) == (409, "approval-required")
    assert asker.get(APPROVALS, open="true").json()["items"] == [answer.json()["approval"]]
    assert decider.post(f"{address_of(answer)}/approve").json()["status"] == "approved"
    (operation,) = asker.get(address_of(answer), wait=30).json()["operations"]
    assert [one["id"] for one in turn_off(asker).json()["operations"]] == [operation["id"]]
    assert Operation.objects.get().token_name == "script"
    assert asker.get(APPROVALS, open="true").json()["items"] == []


def test_another_token_of_the_requester_is_no_second_person(asker):
    address = address_of(turn_off(asker))
    assert ApiClient(asker.user).post(f"{address}/approve").json()["code"] == "approval-own-request"
    assert decide(browser_of(asker.user), Approval.objects.get()).status_code == 403
    assert asker.post(f"{address}/withdraw").json()["status"] == "withdrawn"


def test_programs_and_weak_tokens_cannot_approve(asker, decider, cluster):
    address = f"{address_of(turn_off(asker))}/approve"
    assert program(cluster).post(address).json()["code"] == "approval-by-program"
    assert ApiClient(decider.user, Scope.ACT).post(address).json()["code"] == "scope-missing"
    assert ApiClient(decider.user, clusters=[cluster.pk + 1]).post(address).status_code == 404
    assert not Operation.objects.exists()


def test_the_creator_of_a_programs_token_is_no_second_person(cluster):
    first, second = (User.objects.create_superuser(name) for name in ("first", "second"))
    address = f"{address_of(turn_off(program(cluster, by=first)))}/approve"
    assert ApiClient(first).post(address).json()["code"] == "approval-own-program"
    assert ApiClient(second).post(address).status_code == 200


def test_the_page_stores_who_created_a_token(root, cluster):
    owner = programs.save(None, "deploy", "", {cluster.pk: Grant.Tier.OPERATOR}).user
    root.post(
        reverse("program-token", args=[owner.pk]), {"name": "ci", "scope": "act", "days": 9, "all_clusters": "yes"}
    )
    assert ApiToken.objects.get().created_by.username == "root"


def test_no_superuser_decides_if_the_creator_of_the_token_is_unknown(decider, cluster):
    address = f"{address_of(turn_off(program(cluster)))}/approve"
    assert ApiClient(User.objects.create_superuser("root")).post(address).json()["code"] == "approval-unknown-token"
    assert decider.post(address).status_code == 200


def test_an_ended_token_ends_what_it_has_requested(asker, decider):
    address = address_of(turn_off(asker))
    tokens.end(asker.token, timezone.now())
    assert decider.post(f"{address}/approve").json()["code"] == "approval-token-invalid"


def test_an_expired_token_ends_what_it_has_requested(asker, decider):
    address = address_of(turn_off(asker))
    ApiToken.objects.filter(pk=asker.token.pk).update(expires_at=timezone.now())
    assert decider.post(f"{address}/approve").json()["code"] == "approval-token-invalid"
    assert not Operation.objects.exists()


def test_a_rejection_has_its_reason(asker, decider):
    address = address_of(turn_off(asker))
    assert decider.post(f"{address}/withdraw").status_code == 403
    assert decider.post(f"{address}/reject").status_code == 422
    decider.post(f"{address}/reject", {"reason": "Not today."})
    assert asker.get(address).json()["detail"] == "Rejected by olga. Not today."


def test_a_patching_run_waits_too(asker, decider):
    answer = asker.post("clusters/ams/patching", {"nodes": ["AMS-HV01"]})
    run = decider.post(f"{address_of(answer)}/approve").json()["run"]
    assert asker.get(f"clusters/ams/patching/{run}").status_code == 200
