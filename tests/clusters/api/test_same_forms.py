"""One thing has one form in all addresses, and generated clients accept it."""

import re

import jsonschema_rs
import pytest

from clusters.api.tasks.additions import NewRole
from clusters.domain import codec
from clusters.models import Operation
from tests.support.api_client import schema
from tests.support.source_code import ROOT


def classes():
    return schema()["components"]["schemas"]


def test_all_work_has_a_status_and_says_whether_it_has_ended():
    fields = {name: described.get("properties", {}).keys() for name, described in classes().items()}
    work = {name for name, own in fields.items() if "requested_at" in own and own & {"status", "state", "ended_at"}}
    assert {"OperationValue", "ApprovalValue", "PatchingRun", "Validation", "RehearsalRun"} <= work
    assert not [name for name in work if not {"status", "ended"} <= fields[name]]


@pytest.mark.parametrize("priority", [1000, "1000", "low"])
def test_a_priority_is_a_number_or_a_name(api, priority):
    body = {"objects": ["DC-02"], "priority": priority}
    jsonschema_rs.validate(classes()["SetPriorityAction"], body)
    assert api.post("clusters/ams/actions/set-priority", body).status_code == 202
    assert dict(codec.decode(Operation.objects.get().command).values) == {"priority": "1000"}
    assert NewRole(name="A", type="file-server", priority=priority).priority == 1000


def test_each_request_with_a_priority_takes_its_name():
    inputs = [one["properties"] for one in classes().values() if one.get("additionalProperties") is False]
    fields = [own["priority"] for own in inputs if "priority" in own]
    assert len(fields) >= 4
    for field in fields:
        jsonschema_rs.validate({"items": field}, ["high", 3000])


def test_a_property_of_the_cluster_takes_a_number(api):
    body = {"property": "SameSubnetThreshold", "value": 25}
    jsonschema_rs.validate(classes()["SetClusterAction"], body)
    assert api.post("clusters/ams/actions/set-cluster", body).status_code == 202
    assert dict(codec.decode(Operation.objects.get().command).values) == {"SameSubnetThreshold": "25"}


def test_defaults_do_not_make_fields_required_in_typescript():
    assert not [
        name for name, one in classes().items() for own in one.get("properties", {}).values() if "default" in own
    ]
    assert classes()["NewPatchingRun"]["properties"]["fail_back"]["description"].endswith("Default: true.")


def test_the_usual_kind_of_an_action_comes_first():
    fields = [one.get("properties", {}) for one in classes().values()]
    kinds = [own["kind"] for own in fields if {"kind", "objects", "only_if_safe"} <= own.keys()]
    assert {kind["enum"][0] == kind["x-default"] for kind in kinds} == {True}


def test_the_schema_has_the_webhooks_of_the_manual():
    manual = (ROOT / "docs/reference/webhooks.md").read_text(encoding="utf-8")
    table = manual.partition("| sent when |")[2].partition("```")[0]
    types = re.findall(r"`(.+?)`", " ".join(re.findall(r"^\| (.+?) \|", table, re.MULTILINE)))
    assert set(types) == schema()["webhooks"].keys()
