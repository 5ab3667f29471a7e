"""Actions are requested with names and typed values, and only what the page would accept."""

import pytest

from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.models import Operation
from tests.support.api_client import ApiClient, schema

ACTIONS = "clusters/ams/actions"


def test_a_migration_is_requested_by_names_in_any_letter_case(api):
    body = {"kind": "vm", "objects": [" Dc-01 ", "dc-01"], "target": "AMS-hv04", "reason": "patching"}
    response = api.post(f"{ACTIONS}/live-migrate", body)
    (operation,) = response.json()["operations"]
    assert (response.status_code, response.json()["changed"]) == (202, True)
    assert {name: operation[name] for name in ("action", "object", "name", "target", "owner", "token", "reason")} == {
        "action": "live-migrate", "object": "dc-01", "name": "DC-01", "target": "ams-hv04", "owner": "alice",
        "token": "script", "reason": "patching",
    }  # fmt: skip
    assert Operation.objects.get().key == operation["id"]


def test_an_action_of_the_cluster_needs_no_object_and_shows_its_own_name(api):
    response = api.post(f"{ACTIONS}/create-machine", {"machine": "WEB-13", "size_mb": "8 GB"})
    operation = response.json()["operations"][0]
    assert (operation["action"], operation["command"]) == ("create-machine", "create-vm")
    assert Operation.objects.get().command["size_mb"] == 8192


@pytest.mark.slow
def test_one_request_can_have_changed_unchanged_and_refused_objects(api):
    api.post(f"{ACTIONS}/save", {"objects": ["CA-01"]})
    answer = api.post(f"{ACTIONS}/shut-down", {"objects": ["DC-01", "DEV-03", "nowhere", "CA-01"]}).json()
    assert [operation["name"] for operation in answer["operations"]] == ["DC-01"]
    assert [entry["name"] for entry in answer["unchanged"]] == ["DEV-03"]
    assert [(entry["object"], entry["code"]) for entry in answer["refused"]] == [
        ("nowhere", "object-not-found"), ("CA-01", "operation-in-progress"),
    ]  # fmt: skip
    assert Operation.objects.get(status="refused").subject == "ca-01"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("action", "body", "code"),
    [
        ("start-role", {"objects": ["nowhere"]}, "object-not-found"),
        ("stop-role", {"objects": ["DC-01"]}, "use-other-action"),
        ("fence", {"objects": ["ams-hv02"], "confirm": "AMS-HV02"}, "action-does-not-apply"),
        ("live-migrate", {"objects": ["DC-01"], "target": "ams-hv03"}, "node-paused"),
        ("pause-drain", {"objects": ["ams-hv02"], "target": "ams-hv02"}, "target-is-drained-node"),
        ("pause-drain", {"objects": [f"ams-hv0{number}" for number in (1, 2, 4, 5, 6)]}, "no-node-would-be-left"),
    ],
)
def test_what_a_page_does_not_offer_is_refused_also_by_the_check(api, action, body, code):
    checked = api.post(f"{ACTIONS}/{action}", body, check="yes").json()
    response = api.post(f"{ACTIONS}/{action}", body)
    assert (response.status_code, response.json()["code"]) == (409, code)
    assert (checked["changed"], checked["refused"]) == (False, response.json()["refused"])
    assert not Operation.objects.exclude(status="refused").exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("action", "body", "code", "field"),
    [
        ("live-migrate", {}, "api-invalid-value", "target"),
        ("live-migrate", {"target": " "}, "answer-missing", "target"),
        ("live-migrate", {"target": "HV09"}, "no-such-node", "target"),
        ("set-machine", {"cpus": 2**31}, "api-invalid-value", "cpus"),
        ("set-machine", {"cpus": True}, "api-invalid-value", "cpus"),
        ("set-machine", {"cpu": 2}, "api-invalid-value", "cpu"),
        ("set-priority", {"priority": 7}, "api-invalid-value", "priority"),
        ("set-anti-affinity", {}, "api-invalid-value", "anti_affinity"),
        ("configure-machine", {"tags": ["a,b"]}, "comma-in-list", "tags"),
        ("move-storage", {"volume": "nowhere"}, "object-not-found", "volume"),
    ],
)
def test_a_wrong_value_names_its_field(api, action, body, code, field):
    response = api.post(f"{ACTIONS}/{action}", {"objects": ["DC-01"], **body})
    assert (response.status_code, response.json()["code"], response.json()["field"]) == (422, code, field)
    assert not Operation.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("action", "body", "values"),
    [
        ("set-priority", {"priority": 3000}, {"priority": "3000"}),
        ("set-preferred-owners", {"preferred_owners": ["AMS-HV05", "ams-hv02"]},
         {"preferred_owners": "ams-hv05,ams-hv02"}),
        ("set-preferred-owners", {"preferred_owners": []}, {"preferred_owners": ""}),
        ("set-failover", {"failback": True}, {"failback": "on"}),
        ("set-failover", {"failover_period_h": 0, "failover_threshold": None, "failback": None},
         {"failover_period_h": "0", "failover_threshold": ""}),
        ("configure-machine", {"tags": ["web", "prod"]}, {"tags": "web,prod"}),
    ],
)  # fmt: skip
def test_only_the_given_settings_are_changed(api, action, body, values):
    api.post(f"{ACTIONS}/{action}", {"objects": ["DC-01"], **body})
    assert dict(Operation.objects.get().command["values"]) == values


def test_to_destroy_needs_the_scope_and_the_name(api, reader):
    path, body = f"{ACTIONS}/turn-off", {"objects": ["dc-01"]}
    assert ApiClient(api.user, Scope.ACT).post(path, body | {"confirm": "DC-01"}).json()["code"] == "scope-missing"
    assert [api.post(path, body | more).json()["code"] for more in ({}, {"confirm": "dc-01"})] == [
        "confirm-missing"
    ] * 2
    assert api.post(path, {"objects": ["DC-01", "DC-02"], "confirm": "2"}).json()["field"] == "objects"
    assert reader.post(path, body, check="yes").json()["confirm"] == "DC-01"
    assert not Operation.objects.exists()
    assert api.post(path, body | {"confirm": "DC-01"}).status_code == 202


def test_readers_and_read_tokens_request_nothing(api, reader):
    for client, code in ((reader, "needs-operator"), (ApiClient(api.user, Scope.READ), "scope-missing")):
        for query in ({}, {"check": "no"}):
            assert client.post(f"{ACTIONS}/save", {"objects": ["DC-01"]}, **query).json()["code"] == code


@pytest.mark.slow
def test_the_schema_has_the_questions_with_their_limits():
    body = schema()["components"]["schemas"]["CreateMachineAction"]
    assert body["required"] == ["machine", "size_mb"]
    assert (body["properties"]["size_mb"]["type"], body["properties"]["size_mb"]["minimum"]) == ("integer", 1)
    assert "confirm" not in body["properties"]
    parameters = schema()["paths"]["/api/v1/clusters/{cluster}/actions/save"]["post"]["parameters"]
    assert [parameter["name"] for parameter in parameters] == ["cluster", "check", "Idempotency-Key"]


# --- the goal is reached already ---


@pytest.mark.parametrize(
    ("action", "body"),
    [
        ("start-role", {"objects": ["DC-01"]}),
        ("live-migrate", {"objects": ["DC-01"], "target": "ams-hv02"}),
        ("resume", {"objects": ["ams-hv02"]}),
        ("set-priority", {"objects": ["DC-01"], "priority": "1000"}),
        ("set-machine", {"objects": ["DC-01"], "cpus": 4}),
    ],
)
def test_a_reached_goal_is_no_change(api, action, body):
    for query in ({"check": "yes"}, {}):
        response = api.post(f"{ACTIONS}/{action}", body, **query)
        assert (response.status_code, response.json()["changed"], response.json()["refused"]) == (200, False, [])
    assert not Operation.objects.exists()


def test_a_goal_does_not_count_while_an_operation_changes_the_object(api):
    api.post(f"{ACTIONS}/shut-down", {"objects": ["DC-01"]})
    assert api.post(f"{ACTIONS}/start-role", {"objects": ["DC-01"]}).json()["code"] == "operation-in-progress"


def test_a_goal_does_not_count_in_old_data(api, cluster):
    cluster.sources.update(seen_at=None)
    assert api.post(f"{ACTIONS}/start-role", {"objects": ["DC-01"]}).json()["code"] == "state-is-outdated"


# --- repeated requests ---

KEY = {"Idempotency-Key": "run 7"}


def test_the_same_key_returns_the_same_operations(api):
    body = {"objects": ["DC-01", "nowhere", "DC-02"]}
    first = api.post(f"{ACTIONS}/save", body, KEY)
    Operation.objects.update(status="succeeded")
    second = api.post(f"{ACTIONS}/save", body | {"kind": "role"}, KEY)
    assert [found["id"] for found in first.json()["operations"]] == [
        found["id"] for found in second.json()["operations"]
    ]
    assert (second.status_code, second.json()["refused"], Operation.objects.count()) == (
        202,
        first.json()["refused"],
        2,
    )


def test_a_repeated_request_finds_its_operation_after_the_object_is_gone(api, monkeypatch):
    body = {"objects": ["DC-01"], "confirm": "DC-01"}
    first = api.post(f"{ACTIONS}/turn-off", body, KEY).json()
    monkeypatch.setattr("clusters.api.acting.plans.find_key", lambda *arguments: say("no-such-object"))
    assert api.post(f"{ACTIONS}/turn-off", body, KEY).json() == first


@pytest.mark.parametrize(
    ("action", "more"),
    [("live-migrate", {"target": "ams-hv05"}), ("live-migrate", {"objects": ["DC-02"]}), ("quick-migrate", {})],
)
def test_a_key_is_for_one_request(api, action, more):
    body = {"objects": ["DC-01"], "target": "ams-hv04"}
    api.post(f"{ACTIONS}/live-migrate", body, KEY)
    response = api.post(f"{ACTIONS}/{action}", body | more, KEY)
    assert (response.status_code, response.json()["code"], Operation.objects.count()) == (422, "key-used", 1)


def test_keys_of_different_accounts_do_not_meet(api, superuser):
    api.post(f"{ACTIONS}/save", {"objects": ["DC-01"]}, KEY)
    assert superuser.post(f"{ACTIONS}/save", {"objects": ["DC-01"]}, KEY).json()["code"] == "operation-in-progress"
    assert superuser.post(f"{ACTIONS}/save", {"objects": ["DC-02"]}, KEY).status_code == 202
