"""Every row of the table of actions can be requested with a body that is made from the schema alone."""

from dataclasses import replace

import pytest

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.affinity import AffinityRule
from clusters.domain.items import ActiveFault, GroupSet, key_of
from clusters.domain.messages import NOTHING
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.domain.verdicts.verdict import Limit
from clusters.ledger import snapshots
from clusters.models import Operation
from tests.support.api_client import schema

MORE = (
    AffinityRule("apart", "apart"),
    GroupSet("first", "first"),
    ActiveFault("power:ams-hv06", "power", "power", "ams-hv06"),
    UnclusteredDisk("spare", "Spare"),
    PhysicalDisk("drive", "Drive"),
)
OBJECTS = {
    "node": "AMS-HV02", "role": "DC-01", "resource": "dc-01-vm", "disk": "CSV-01", "cluster": "hv-ams",
    "network": "Migration", "interface": "ams-hv02@net-1", "rule": "apart", "set": "first", "fault": "power:ams-hv06",
    "physical-disk": "Drive",
}  # fmt: skip
ANSWERS = {
    "target": "AMS-HV04", "node": "AMS-HV04", "side": "AMS-HV04", "preferred_owners": "AMS-HV04",
    "possible_owners": "AMS-HV04", "disk": "CSV-01", "free_disk": "CSV-01", "role_disk": "CSV-01", "volume": "CSV-01",
    "replacement": "Spare", "unclustered": "Spare", "assigned_role": "SOFS-01", "networks": "Migration",
    "depends_on": "dc-01-cfg", "depends_on_any": "dc-01-cfg", "property": "samesubnetthreshold", "owner": "AMS-HV04",
}  # fmt: skip
NOT_FOR_MACHINES = {"stop-role", "move-role", "move-role-best"}


@pytest.fixture
def without_conditions(cluster, monkeypatch):
    """No single state allows all actions, and other tests check their conditions."""
    known = snapshots.current(cluster.pk)
    state = known.state.with_changes((key_of(item), item) for item in MORE)
    monkeypatch.setitem(snapshots._snapshots, cluster.pk, replace(known, state=state))
    monkeypatch.setattr("clusters.api.acting.plans._with_goals", lambda moment, action, steps: steps)
    for check in ("registry._check", "registry.series_refusal", "admission.refusal", "answer_checks.refusal"):
        monkeypatch.setattr(f"clusters.domain.actions.{check}", lambda *arguments: NOTHING)


def value_for(name, field):
    field = field.get("anyOf", [field])[0]
    text = ANSWERS.get(name, "text")
    by_type = {"array": [text], "boolean": True, "integer": field.get("minimum", 0) + 1, "string": text}
    return field["enum"][0] if "enum" in field else by_type[field["type"]]


def body_for(name):
    operation = schema()["paths"][f"/api/v1/clusters/{{cluster}}/actions/{name}"]["post"]
    reference = operation["requestBody"]["content"]["application/json"]["schema"]["$ref"]
    fields = dict(schema()["components"]["schemas"][reference.rpartition("/")[2]]["properties"])
    subject = "SOFS-01" if name in NOT_FOR_MACHINES else OBJECTS[fields.pop("kind")["enum"][0]]
    body = {
        field: value_for(field, described) for field, described in fields.items() if field not in ("kind", "impact")
    }
    body["accept"] = list(Limit)
    return body | {"objects": [subject], "only_if_safe": False} | ({"confirm": subject} if "confirm" in fields else {})


@pytest.mark.slow
def test_every_action_becomes_an_operation_with_its_name(api, without_conditions):
    shown = {}
    for name in ACTIONS:
        answer = api.post(f"clusters/ams/actions/{name}", body_for(name)).json()
        shown[name] = answer["operations"][0]["action"] if "operations" in answer else answer["detail"]
        Operation.objects.all().delete()
    # Clusters like this one have another action for the same settings.
    assert {name: found for name, found in shown.items() if found != name} == {"set-resource-failures": "set-policies"}


@pytest.mark.slow
def test_exactly_the_actions_that_destroy_need_that_scope_and_a_confirmation():
    for name, action in ACTIONS.items():
        scope = schema()["paths"][f"/api/v1/clusters/{{cluster}}/actions/{name}"]["post"]["x-scope"]
        assert scope == ("destroy" if action.wants_name or name == "delete-checkpoint" else "act")
        assert ("confirm" in body_for(name)) is action.wants_name


def test_no_question_has_the_name_of_a_common_field():
    names = {question.name for action in ACTIONS.values() for question in action.questions}
    assert not names & {"kind", "objects", "reason", "confirm", "check", "wait", "cluster", "impact", "accept"}
