"""A request that sends back the impact of its check does no more than that."""

import json
from dataclasses import replace

import pytest
from django.test import Client
from django.utils import timezone

from clusters.api.acting import idempotency
from clusters.domain.forecast import Forecast
from clusters.domain.items import Resource, Role, key_of
from clusters.ledger import snapshots
from clusters.models import ApprovalRule, Claim, Grant, Operation
from clusters.operations import inquiries
from tests.clusters.api.acting.test_only_if_safe import started, with_controller
from tests.clusters.domain.verdicts import small_cluster
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, WEB, node
from tests.fixtures.api import user_with
from tests.rehearsals.pages.test_rehearsals import observe
from tests.support.api_client import ApiClient
from vms.domain.items import OfflineAction

C = "clusters/ams"
MOVE = f"{C}/actions/move-machine"
BOTH = {"objects": ["web", "db"], "target": "N2"}
MORE = "more-than-confirmed"
NO_HARM = '{"version":1,"objects":{}}'
KEY = {"Idempotency-Key": "one"}
HARSH = replace(MACHINE, offline_action=OfflineAction.TURN_OFF)
RESOURCE = Resource("vm", "vm", "web")


def two_machines(*instead):
    second = replace(WEB, id="db", name="DB"), replace(MACHINE, id="db", name="DB", role="db")
    return small_cluster.cluster(*second, RESOURCE, *instead)


@pytest.fixture
def become(cluster):
    observe(cluster, two_machines())
    return lambda *instead: observe(cluster, two_machines(*instead))


def checked(client, path, body, method="POST"):
    """Return the body with the impact of its check."""
    answer = client.send(method, path, body, check="yes").json()
    assert "impact" in answer, answer
    return body | {"impact": answer["impact"]}


def refusals(response):
    return {one["object"]: one["code"] for one in response.json()["refused"]}


def end_operations(status):
    Operation.objects.update(status=status, ended_at=timezone.now())
    Claim.objects.all().delete()


def test_only_the_affected_role_is_refused_and_a_new_check_gets_past(api, reader, become):
    (group,) = reader.post(MOVE, BOTH, check="yes").json()["interruptions"]
    assert group["detail"] == "Pause, resume: DB, web"
    body = checked(reader, MOVE, BOTH)
    become(HARSH)
    assert refusals(reader.post(MOVE, body, check="yes")) == {"web": MORE}
    first = api.post(MOVE, body, KEY)
    assert refusals(first) == {"web": MORE}
    assert "“Power cut, restart” instead of “Pause, resume”" in first.json()["refused"][0]["detail"]
    (moved,) = first.json()["operations"]
    assert json.loads(moved["impact"])["objects"] == {"role/db": {"down": 1}}
    again = api.post(MOVE, checked(reader, MOVE, body), KEY).json()
    assert (again["operations"][0], again["operations"][1]["object"], again["refused"]) == (moved, "web", [])


def test_the_forecast_adds_what_only_the_cluster_foresees(api, become, monkeypatch):
    monkeypatch.setattr(inquiries, "shown_forecast", lambda inquiry, now: Forecast((), stopping=("db",)))
    monkeypatch.setattr(inquiries, "is_next_loss_pending", lambda inquiry, now: False)
    body = checked(api, MOVE, BOTH | {"objects": ["web"]})
    (operation,) = api.post(MOVE, body).json()["operations"]
    stored = json.loads(operation["impact"])
    assert (stored["has_forecast"], stored["objects"]["role/db"]) == (True, {"down": 1, "lost": 1})


def test_less_harm_passes(api, reader, become):
    become(HARSH)
    body = checked(reader, MOVE, BOTH)
    become()
    assert refusals(api.post(MOVE, body)) == {}


@pytest.mark.slow
def test_nodes_are_refused_together_for_a_loss_that_neither_causes_alone(api, reader, become):
    path = f"{C}/actions/stop-node"
    further = node("N4", memory_mb=4 * GB), node("N5", memory_mb=4 * GB)
    become(*further)
    body = checked(reader, path, {"objects": ["N1", "N2"]})
    become(*further, node("N3", memory_mb=4 * GB))
    assert refusals(api.post(path, body)) == {"N1": MORE, "N2": MORE}
    assert refusals(api.post(path, checked(reader, path, body))) == {"N1": "not-safe", "N2": "not-safe"}
    assert refusals(api.post(path, checked(reader, path, body | {"accept": ["memory"]}))) == {}


def test_a_busy_node_does_not_refuse_the_others(api, reader, become):
    path = f"{C}/actions/stop-node"
    become(node("N4"), node("N5"))
    (pause,) = api.post(f"{C}/actions/pause", {"objects": ["N1"]}).json()["operations"]
    assert pause["impact"] is None
    body = checked(reader, path, {"objects": ["N1", "N2"]})
    assert refusals(api.post(path, body)) == {"N1": "operation-in-progress"}


def test_a_weakening_must_be_confirmed_also_in_a_repetition(api, reader, become):
    path = f"{C}/actions/set-possible-owners"
    body = {"objects": ["vm"], "possible_owners": ["N1"], "impact": NO_HARM}
    assert refusals(api.post(path, body)) == {"vm": MORE}
    (operation,) = api.post(path, checked(reader, path, body)).json()["operations"]
    end_operations("failed")
    repeat = f"{C}/operations/{operation['id']}/repeat"
    assert api.post(repeat, {"impact": NO_HARM}).json()["code"] == MORE
    second = api.post(repeat, checked(reader, repeat, {})).json()
    assert second["impact"]
    assert api.post(repeat, {"impact": NO_HARM}).json() == second


def test_an_undo_is_limited_and_refuses_any_other_body(api, reader, become):
    (operation,) = api.post(f"{C}/actions/set-priority", {"objects": ["web"], "priority": "low"}).json()["operations"]
    end_operations("succeeded")
    become(replace(WEB, priority=1000))
    undo = f"{C}/operations/{operation['id']}/undo"
    body = checked(reader, undo, {})
    become(replace(WEB, priority=3000))
    assert api.post(undo, body).json()["code"] == api.post(undo, body, check="yes").json()["code"] == MORE
    assert api.post(undo, checked(reader, undo, {})).json()["impact"]
    script = Client(headers={"Authorization": f"Bearer {api.text}"})
    statuses = {
        "": 202,
        "a=b": 400,
        '{"reason": "no impact"}': 422,
        '{"impact": null}': 422,
        '{"impact": "{"v"}"}': 400,
    }
    assert {text: script.generic("POST", f"/api/v1/{undo}", text).status_code for text in statuses} == statuses
    assert script.post(f"/api/v1/{undo}", {"a": "b"}).status_code == 400


@pytest.mark.parametrize(("verb", "status"), [("undo", "succeeded"), ("repeat", "failed")])
def test_a_check_in_the_body_is_refused_instead_of_acting(api, become, verb, status):
    (operation,) = api.post(f"{C}/actions/set-priority", {"objects": ["web"], "priority": "low"}).json()["operations"]
    end_operations(status)
    refused = api.post(f"{C}/operations/{operation['id']}/{verb}", {"check": True})
    assert (refused.status_code, refused.json()["field"], Operation.objects.count()) == (422, "check", 1)


@pytest.mark.slow
@with_controller
def test_the_impact_binds_the_approver_and_the_operation(api, reader, cluster, become):
    ApprovalRule.objects.create(cluster=cluster, level="interrupts")
    body = checked(reader, MOVE, BOTH | {"objects": ["web"]})
    approval = api.post(MOVE, body).json()["approval"]
    assert (approval["impact"], approval["interruptions"][0]["names"]) == (body["impact"], ["web"])
    second = ApiClient(user_with("carol", cluster, Grant.Tier.OPERATOR))
    approve = f"{C}/approvals/{approval['id']}/approve"
    become(HARSH)
    assert second.post(approve).json()["code"] == "approval-risk-has-risen"
    become()
    (operation,) = second.post(approve).json()["operations"]
    assert started(cluster, two_machines(HARSH)) == []
    assert api.get(f"{C}/operations/{operation['id']}").json()["code"] == MORE


@pytest.mark.slow_variants
@pytest.mark.parametrize("seen", [3000, 1000], ids=["another value", "the wanted value"])
@pytest.mark.parametrize(
    ("method", "path", "wanted"),
    [
        ("PATCH", f"{C}/machines/DC-01/settings", {"priority": 1000}),
        ("POST", f"{C}/actions/set-priority", {"objects": ["DC-01"], "priority": 1000}),
    ],
)
def test_a_value_that_has_changed_is_not_overwritten(api, reader, cluster, method, path, wanted, seen):
    def set_priority(priority):
        state = snapshots.current(cluster.pk).state
        role = replace(state.find(Role, "dc-01"), priority=priority)
        observe(cluster, state.with_changes([(key_of(role), role)]))

    set_priority(seen)
    body = checked(reader, path, wanted, method)
    set_priority(2000)
    assert api.send(method, path, body).json()["code"] == MORE
    assert MORE in reader.send(method, path, body, check="yes").text
    (operation,) = api.send(method, path, checked(reader, path, wanted, method)).json()["operations"]
    assert "priority" not in operation["impact"]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("method", "path", "body"),
    [
        ("PATCH", "networks/Migration/settings", {"metric": 77}),
        ("PATCH", "quorum", {"dynamic": False}),
        ("POST", "roles", {"name": "APP", "type": "generic-service", "runs": "Spooler"}),
        ("POST", "machines", {"name": "NEW", "size_mb": GB}),
    ],
)
def test_a_form_takes_its_impact_which_is_no_part_of_its_key(api, method, path, body):
    confirmed = checked(api, f"{C}/{path}", body, method)
    (operation,) = api.send(method, f"{C}/{path}", confirmed, KEY).json()["operations"]
    assert operation["impact"]
    assert api.send(method, f"{C}/{path}", body, KEY).json()["operations"] == [operation]


def test_a_key_has_the_digest_of_released_versions(api):
    path = f"{C}/networks/Migration/settings"
    api.send("PATCH", path, {"metric": 77}, KEY)
    released = idempotency.digest([f"/api/v1/{path}", {"name": None, "use": None, "metric": 77, "reason": ""}])
    assert Operation.objects.get().token.endswith(f"{released[:12]}-0")


def test_a_damaged_impact_requests_nothing(api, become):
    wrong_entries = [NO_HARM.replace("{}", json.dumps({"role/web": {"down": entry}})) for entry in (9, "\0", "\ud800")]
    for impact in (None, "", "null", {}, "{}", "[" * 10_000, NO_HARM.replace("1", "0"), *wrong_entries):
        problem = api.post(MOVE, BOTH | {"impact": impact}).json()
        assert (problem["status"], problem["field"]) == (422, "impact")
    assert not Operation.objects.exists()
