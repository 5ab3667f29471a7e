"""A program can ask what is possible, and what would happen."""

import pytest
from django.utils import timezone

from clusters.domain.forecast import Forecast
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.ledger import snapshots
from clusters.models import Inquiry, Operation
from clusters.operations import inquiries
from tests.support.api_client import ApiClient

ACTIONS = "clusters/ams/actions"


def menu(client, **query):
    return {entry["name"]: entry for entry in client.get(ACTIONS, **query).json()["items"]}


def test_the_menu_follows_the_rights_of_the_token(api, reader):
    def refusals(client):
        found = menu(client, kind="vm", object="DC-01")
        return [(found[name]["refusal"] or {}).get("code") for name in ("save", "turn-off", "start-role")]

    assert refusals(api) == [None, None, "already-running"]
    assert refusals(ApiClient(api.user, Scope.ACT)) == [None, "scope-missing", "already-running"]
    assert refusals(reader) == ["needs-operator"] * 3


def test_the_menu_has_present_and_possible_values(api):
    found = menu(api, kind="vm", object="DC-01")
    (target,), (priority,) = found["live-migrate"]["questions"], found["set-priority"]["questions"]
    assert [option["name"] for option in target["options"] if not option["possible"]] == ["AMS-HV03"]
    assert (priority["value"], [option["value"] for option in priority["options"]]) == (
        "1000",
        ["3000", "2000", "1000", "0"],
    )
    assert [(asked["type"], asked["value"]) for asked in found["set-machine"]["questions"]] == [
        ("integer", 8192),
        ("integer", 4),
    ]
    assert found["set-preferred-owners"]["questions"][0]["value"] == ["ams-hv02", "ams-hv01"]
    assert "stop-role" not in found


def test_each_kind_of_object_has_a_menu(api):
    objects = {"node": "ams-hv02", "role": "SOFS-01", "disk": "CSV-01", "resource": "dc-01-vm", "network": "net-1"}
    assert all(menu(api, kind=kind, object=name) for kind, name in objects.items())
    assert {"create-machine", "heal-all"} <= menu(api).keys()
    assert [api.get(ACTIONS, kind="vm", **query).status_code for query in ({}, {"object": "SOFS-01"})] == [422, 404]


def test_a_read_token_gets_the_forecast_of_its_owner(api, monkeypatch):
    ask = inquiries.request_forecast

    def answered(cluster, *arguments):
        inquiry, forecast = ask(cluster, *arguments), Forecast((say("forecast-nothing"),))
        inquiries.record_forecast(inquiry, forecast, snapshots.current(cluster.pk), timezone.now())
        return inquiry

    monkeypatch.setattr(inquiries, "request_forecast", answered)
    body = {"objects": ["ams-hv02"], "accept": ["recovery"]}  # it has a failed role
    answer = ApiClient(api.user, Scope.READ).post(f"{ACTIONS}/pause-drain", body, check="yes").json()
    assert (answer["changed"], answer["may_request"], answer["forecast_error"]) == (True, False, None)
    assert (answer["effects"][0]["code"], answer["forecast"][0]["code"]) == ("drain-moves-roles", "forecast-nothing")
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_a_reader_gets_an_estimate_without_work_for_the_cluster(reader):
    answer = reader.post(f"{ACTIONS}/pause-drain", {"objects": ["ams-hv02"]}, check="yes").json()
    assert (answer["forecast_error"]["code"], answer["is_estimate"]) == ("needs-operator", True)
    assert {role["source_name"] for role in answer["roles"]} == {"AMS-HV02"}
    assert not Inquiry.objects.exists()


def test_the_check_sees_operations_in_progress(api):
    api.post(f"{ACTIONS}/save", {"objects": ["DC-01"]})
    answer = api.post(f"{ACTIONS}/pause-drain", {"objects": ["ams-hv02"]}, check="yes").json()
    assert (answer["changed"], answer["refused"][0]["code"]) == (False, "operation-in-progress")
