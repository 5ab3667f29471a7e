"""The form "Properties": all settings of one or several objects, changed together."""

import re
from dataclasses import replace

import pytest
from django.test import Client
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.actions.changes import change
from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import AnswerKind
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import RenameCluster, SetCluster, SetRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.models import Claim, Cluster, Operation
from clusters.presenters.actions.property_parts import is_setting
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from tests.support.form_fields import Fields
from vms.domain.commands import SetMachine, SetOfflineAction

ADDRESS = "/clusters/ams/properties/"


def form_of(client: Client, *keys: str, kind: str = "role") -> dict[str, list[str]]:
    """Return what the browser would send if the user changed nothing."""
    return Fields(client.get(ADDRESS, {"kind": kind, "key": keys}).text).values


def commands() -> list[object]:
    return [codec.decode(command) for command in Operation.objects.order_by("pk").values_list("command", flat=True)]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("kind", "key"),
    [("role", "dc-02"), ("role", "sofs-01"), ("node", "ams-hv01"), ("resource", "dc-01-vm"), ("cluster", "self")],
)
def test_a_form_without_changes_requests_nothing(alice: Client, kind: str, key: str) -> None:
    fields = form_of(alice, key, kind=kind)
    assert any(name.startswith("seen-") for name in fields)
    assert alice.post(f"{ADDRESS}?kind={kind}", fields).status_code == 204
    assert commands() == []


@pytest.mark.slow
def test_several_changes_of_a_role_are_one_operation(alice: Client) -> None:
    fields = form_of(alice, "dc-02") | {"priority": ["1000"], "anti_affinity": ["dc, web"]}
    assert alice.post(f"{ADDRESS}?kind=role", fields).status_code == 204
    assert commands() == [SetRole("dc-02", (("priority", "1000"), ("anti_affinity", "dc, web")))]


@pytest.mark.slow
def test_settings_of_the_role_and_of_the_machine_are_changed_together(alice: Client) -> None:
    fields = form_of(alice, "dc-02") | {"priority": ["1000"], "action": ["2"], "cpus": ["8"]}
    assert alice.post(f"{ADDRESS}?kind=role", fields).status_code == 204
    assert {type(command) for command in commands()} == {SetRole, SetOfflineAction, SetMachine}
    assert Operation.objects.filter(status="refused").count() == 0
    assert len({*Operation.objects.values_list("batch", flat=True)}) == 1


@pytest.mark.slow
def test_different_values_of_several_objects_stay_unless_they_are_changed(alice: Client) -> None:
    keys = ("dc-01", "dc-02")
    page = alice.get(ADDRESS, {"kind": "role", "key": keys}).content.decode()
    assert "mixed" in page
    fields = form_of(alice, *keys) | {"cpus": ["6"]}
    assert alice.post(f"{ADDRESS}?kind=role", fields).status_code == 204
    assert commands() == [SetMachine(key, (("cpus", "6"),)) for key in keys]


def change_outside(cluster: Cluster, **values: object) -> None:
    role = state_of(cluster).find(Role, "dc-02")
    assert role is not None
    sample_cluster.store(cluster, instead=(replace(role, **values),))


@pytest.mark.slow
def test_both_values_are_shown_if_somebody_else_has_changed_the_same_setting(alice: Client, cluster: Cluster) -> None:
    fields = form_of(alice, "dc-02") | {"anti_affinity": ["mine"]}
    change_outside(cluster, anti_affinity=("theirs",))
    answer = alice.post(f"{ADDRESS}?kind=role", fields)
    assert answer.status_code == 422
    page = answer.content.decode()
    assert "Keep the stored value: theirs" in page
    assert "Use your value: mine" in page
    assert commands() == []
    again = fields | {"seen-anti_affinity": ["theirs"], "chosen-anti_affinity": ["own"]}
    assert alice.post(f"{ADDRESS}?kind=role", again).status_code == 204
    assert commands() == [SetRole("dc-02", (("anti_affinity", "mine"),))]


def test_a_change_of_another_setting_by_somebody_else_is_kept(alice: Client, cluster: Cluster) -> None:
    fields = form_of(alice, "dc-02") | {"priority": ["1000"]}
    change_outside(cluster, anti_affinity=("theirs",))
    assert alice.post(f"{ADDRESS}?kind=role", fields).status_code == 204
    assert commands() == [SetRole("dc-02", (("priority", "1000"),))]


def test_an_invalid_value_is_named_and_everything_entered_stays(alice: Client) -> None:
    fields = form_of(alice, "dc-02") | {"cpus": ["many"], "priority": ["1000"]}
    answer = alice.post(f"{ADDRESS}?kind=role", fields)
    assert answer.status_code == 422
    page = answer.content.decode()
    assert "Virtual processors: Enter a whole number" in page
    assert re.search(r'value="many"[^>]*aria-invalid="true"[^>]*autofocus', page)
    assert 'value="1000" selected' in page
    assert commands() == []


def test_the_form_stays_open_for_the_objects_that_were_refused(alice: Client) -> None:
    send_dialog(alice, "/clusters/ams/do/save?kind=role&key=dc-01", {"token": "busy"})
    fields = form_of(alice, "dc-01", "dc-02") | {"priority": ["0"]}
    answer = alice.post(f"{ADDRESS}?kind=role", fields)
    assert "1 requested, 1 refused" in answer.content.decode()
    again = Fields(answer.text).values
    assert (again["key"], again["priority"]) == (["dc-01"], ["0"])
    Claim.objects.all().delete()
    assert alice.post(f"{ADDRESS}?kind=role", again).status_code == 204
    assert commands()[-1] == SetRole("dc-01", (("priority", "0"),))
    assert Operation.objects.latest("pk").status == "queued"


def test_readers_see_the_settings_and_why_they_cannot_change_them(bob: Client) -> None:
    page = bob.get(ADDRESS, {"kind": "role", "key": "dc-02"}).content.decode()
    assert "<fieldset disabled>" in page
    assert page.count("You have read-only access to this cluster.") == 1
    assert bob.post(f"{ADDRESS}?kind=role", {"key": "dc-02"}).status_code == 403


def test_settings_with_a_page_of_their_own_are_links(alice: Client) -> None:
    assert "/clusters/ams/quorum/" in alice.get(ADDRESS, {"kind": "cluster", "key": "self"}).content.decode()


@pytest.mark.slow
def test_changes_of_one_request_are_undone_together(alice: Client) -> None:
    fields = form_of(alice, "dc-02") | {"priority": ["1000"], "action": ["2"]}
    alice.post(f"{ADDRESS}?kind=role", fields)
    Operation.objects.update(status="succeeded", ended_at=timezone.now())
    Claim.objects.all().delete()
    first = Operation.objects.order_by("pk")[0]
    assert "Undo: settings of DC-02" in alice.get("/clusters/ams/roles/").text
    assert alice.post(f"/clusters/ams/undo/{first.key}?together").status_code == 204
    assert {type(command) for command in commands()[2:]} == {SetRole, SetOfflineAction}


@pytest.mark.slow
def test_the_object_stays_reserved_until_the_last_of_several_changes_has_ended(alice: Client) -> None:
    alice.post(f"{ADDRESS}?kind=role", form_of(alice, "dc-02") | {"priority": ["1000"], "action": ["2"]})
    save = "/clusters/ams/do/save?kind=role&key=dc-02"
    for operation in Operation.objects.order_by("-pk"):  # the later one was cancelled, so it ends first
        assert send_dialog(alice, save, {"token": "save"}).status_code == 422
        operation.claims.all().delete()
        Operation.objects.filter(pk=operation.pk).update(status="cancelled")
    assert send_dialog(alice, save, {"token": "save"}).status_code == 204


@pytest.mark.slow
def test_different_values_can_be_removed_from_all_objects(alice: Client, cluster: Cluster) -> None:
    change_outside(cluster, anti_affinity=("theirs",))
    keys = ("dc-01", "dc-02")
    assert "None for all of them" in alice.get(ADDRESS, {"kind": "role", "key": keys}).content.decode()
    fields = form_of(alice, *keys) | {"empty-anti_affinity": ["on"]}
    assert alice.post(f"{ADDRESS}?kind=role", fields).status_code == 204
    assert commands() == [SetRole(key, (("anti_affinity", ""),)) for key in keys]


def test_name_balancing_and_properties_of_a_cluster_are_changed_together(alice: Client, cluster: Cluster) -> None:
    info = state_of(cluster).cluster
    balancer = ("AutoBalancerMode", "0"), ("AutoBalancerLevel", "1")
    sample_cluster.store(cluster, instead=(replace(info, properties=(*info.properties, *balancer)),))
    fields = form_of(alice, "self", kind="cluster")
    assert fields["property-SameSubnetThreshold"] == fields["seen-property-SameSubnetThreshold"]
    fields |= {"cluster_name": ["AMS-2"], "balancer_mode": ["1"], "property-SameSubnetThreshold": ["15"]}
    assert alice.post(f"{ADDRESS}?kind=cluster", fields).status_code == 204
    changes = ("AutoBalancerMode", "1"), ("SameSubnetThreshold", "15")
    assert commands() == [RenameCluster("AMS-2"), SetCluster(changes)]


def test_an_impossible_property_of_a_cluster_is_refused_with_the_reason(alice: Client) -> None:
    fields = form_of(alice, "self", kind="cluster") | {"property-SameSubnetThreshold": ["1"]}
    answer = alice.post(f"{ADDRESS}?kind=cluster", fields)
    assert answer.status_code == 422
    assert "3 to 120" in answer.content.decode()
    assert commands() == []


ANSWERS = {AnswerKind.NUMBER: "2", AnswerKind.HOUR: "2", AnswerKind.FLAG: "on"}


@pytest.mark.parametrize(
    "action", [action for action in ACTIONS.values() if is_setting(action)], ids=lambda row: row.name
)
def test_each_setting_can_be_changed_alone(action: Action) -> None:
    for question in action.questions:
        answer = question.choices[0] if question.choices else ANSWERS.get(question.answer, "one")
        if question.name == "memory_mb":
            answer = "2048"
        assert change(action, Key("role", "dc-02"), {question.name: answer})
