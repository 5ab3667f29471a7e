"""Approval, dialogs and checks follow the risk that a command has by its content and the state of the machine."""

import re
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from clustermgr.bulk.worker import BulkWorker
from clusters.domain.items import Resource
from clusters.domain.keys import Key
from clusters.domain.requests.scopes import Scope
from clusters.domain.states import ResourceState
from clusters.models import Approval, Claim, Grant, Operation
from clusters.operations import protecting
from tests.approvals.requests.conftest import PAGE, confirmed, decide, outcome_of, with_hardware
from tests.fixtures.api import user_with
from tests.support import sample_cluster
from tests.support.api_client import ApiClient
from tests.support.bulk_forms import confirm_preview, preview_of
from tests.support.dialog_posts import impact_in, send_dialog
from tests.support.form_fields import Fields
from vms.domain.items import OfflineAction
from vms.models import VirtualMachine

SETTINGS, ACTIONS = "clusters/ams/machines/DC-02/settings", "clusters/ams/actions"
APPLY = {"objects": ["DC-02"], "checkpoint": "checkpoint-1"}
DISCARD = APPLY | {"keep_as": ""}
STOP = "/clusters/ams/do/stop-machine?kind=role&key=dc-02"


@pytest.fixture
def script(cluster):
    with_hardware(cluster)
    return ApiClient(user_with("script", cluster, Grant.Tier.OPERATOR), Scope.ACT)


@pytest.fixture
def only_destroying(rule):
    rule.level = "destroys"
    rule.save()


def hidden(answer, name):
    return {name: re.search(rf'name="{name}" value="(\w+)"', answer.text)[1]}


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "body",
    [
        {"disks": [{"id": "disk-2", "detach": True}]},
        {"adapters": [{"id": "adapter-1", "remove": True}]},
        {"adapters": [{"id": "adapter-1", "vlan": 999}]},
    ],
)
@pytest.mark.parametrize(("status", "risk", "answer"), [("running", "interrupts", 409), ("off", "reversible", 202)])
def test_the_hardware_of_a_running_machine_needs_approval(script, cluster, body, status, risk, answer):
    with_hardware(cluster, status=status)
    check = script.send("PATCH", SETTINGS, body, check="yes").json()
    assert (check["risk"], check["needs_approval"]) == (risk, answer == 409)
    assert script.send("PATCH", SETTINGS, body).status_code == answer
    assert (Approval.objects.count(), Operation.objects.count()) == ((1, 0) if answer == 409 else (0, 1))


def test_a_protected_machine_is_not_rolled_back_without_approval(script, cluster, only_destroying, monkeypatch):
    monkeypatch.setattr("clusters.operations.inquiries.ANSWER_TIMEOUT", timedelta(0))  # no controller makes a forecast
    protecting.switch_on(cluster, Key("role", "dc-02"), script.user)
    script = ApiClient(script.user)
    check = script.post(f"{ACTIONS}/apply-checkpoint", DISCARD, check="yes").json()
    assert (check["risk"], check["needs_approval"], check["confirm"]) == ("destroys", True, None)
    request = script.post(f"{ACTIONS}/apply-checkpoint", DISCARD).json()["approval"]
    assert (request["risk"], request["effects"][0]) == ("destroys", check["effects"][0]["detail"])
    assert not Operation.objects.exists()
    assert script.post(f"{ACTIONS}/apply-checkpoint", APPLY | {"keep_as": "Before"}).status_code == 202


def test_a_token_with_the_scope_act_cannot_approve_what_destroys_by_its_content(script, cluster, rule):
    request = ApiClient(script.user).post(f"{ACTIONS}/apply-checkpoint", DISCARD).json()["approval"]
    olga, address = user_with("olga", cluster, Grant.Tier.OPERATOR), f"clusters/ams/approvals/{request['id']}/approve"
    assert request["destroys"]
    assert [ApiClient(olga, scope).post(address).status_code for scope in (Scope.ACT, Scope.DESTROY)] == [403, 200]


def test_a_request_that_has_become_destructive_is_not_carried_out(alice, olga, cluster):
    send_dialog(alice, STOP)
    approval = Approval.objects.get()
    with_hardware(cluster, offline_action=OfflineAction.TURN_OFF)
    assert "more harm than when it was requested" in decide(olga, approval).context["error"]
    assert (outcome_of(approval), Operation.objects.count()) == ("waiting", 0)
    send_dialog(alice, STOP, {"typed": "DC-02"})
    assert decide(olga, Approval.objects.latest("pk")).status_code == 302


@pytest.mark.slow
@pytest.mark.parametrize(("has_impact", "status"), [(True, 422), (False, 302)])
def test_an_approver_can_accept_new_effects_only_without_an_impact(alice, olga, cluster, has_impact, status):
    send_dialog(alice, STOP)
    approval = Approval.objects.get()
    if not has_impact:
        del approval.content["impact"]
        approval.save()
    seen = hidden(olga.get(f"{PAGE}{approval.key}/approve"), "details")
    with_hardware(cluster, offline_action=OfflineAction.SHUT_DOWN_FORCED)
    again = decide(olga, approval, **seen)
    assert (again.status_code, Operation.objects.count()) == (422, 0)
    assert decide(olga, approval, **hidden(again, "details")).status_code == status


@pytest.mark.slow
def test_a_bulk_edit_waits_if_it_turns_one_machine_off(root, cluster, only_destroying):
    with_hardware(cluster, offline_action=OfflineAction.TURN_OFF)
    rows = list(VirtualMachine.objects.filter(key__in=["dc-01", "dc-02"]).values_list("pk", flat=True))
    preview = preview_of(root, "stop-machine", rows)
    assert "DC-02: the offline action is Turn off" in preview.text
    confirm_preview(root, preview)
    assert (Approval.objects.get().names, Operation.objects.count()) == (["DC-01", "DC-02"], 0)


@pytest.mark.slow
def test_a_csv_file_that_takes_memory_from_a_running_machine_waits(root):
    text = "Name,Memory\nDC-02,1 GB\n"
    preview = root.post("/admin/vms/virtualmachine/import/", {"file": SimpleUploadedFile("a.csv", text.encode())})
    assert "DC-02: loses memory while running" in preview.text
    accepted = re.findall(r'name="accept" value="(\w+)"', preview.text)
    fields = {"text": text, "agreed": "1", "confirm": "1", "token": "click", "accept": accepted, "ask-reason": "why"}
    root.post("/admin/vms/virtualmachine/import/", fields)
    BulkWorker("a-test").step()
    assert (Approval.objects.count(), Operation.objects.count()) == (1, 0)
    assert "Memory: 16 GB → 1 GB" in root.get(PAGE).text


@pytest.mark.slow
def test_an_undo_that_takes_memory_from_a_running_machine_waits(alice, cluster):
    assert alice.post("/clusters/ams/do/set-machine?kind=role&key=dc-02", {"memory_mb": "32768"}).status_code == 204
    Operation.objects.update(status="succeeded", ended_at=timezone.now())
    Claim.objects.all().delete()
    with_hardware(cluster, memory_mb=32768)
    assert confirmed(alice, f"/clusters/ams/undo/{Operation.objects.get().key}").status_code == 202
    assert Operation.objects.count() == 1


def test_a_dialog_asks_for_the_name_if_the_state_makes_its_action_destructive(alice, cluster, rule):
    rule.delete()
    assert 'name="typed"' not in alice.get(STOP).text
    with_hardware(cluster, offline_action=OfflineAction.TURN_OFF)
    for answer in (alice.get(STOP), send_dialog(alice, STOP), send_dialog(alice, STOP, {"typed": "wrong"})):
        assert 'name="typed"' in answer.text
        assert "DC-02: the offline action is Turn off" in answer.text
    assert not Operation.objects.exists()
    assert send_dialog(alice, STOP, {"typed": "DC-02"}).status_code == 204


@pytest.mark.slow_variants
@pytest.mark.parametrize(("keep_as", "status"), [("", 422), ("Before", 204)])
def test_a_dialog_asks_for_the_name_if_the_answers_make_it_destructive(alice, cluster, rule, keep_as, status):
    rule.delete()
    with_hardware(cluster)
    fields = {"checkpoint": "checkpoint-1", "keep_as": keep_as}
    answer = send_dialog(alice, "/clusters/ams/do/apply-checkpoint?kind=role&key=dc-02", fields)
    assert (answer.status_code, 'name="typed"' in answer.text) == (status, not keep_as)


@pytest.mark.slow
@pytest.mark.parametrize("address", ["do/set-machine", "properties/"])
def test_a_form_says_what_its_answers_interrupt_before_it_requests_them(alice, rule, address):
    rule.delete()
    address = f"/clusters/ams/{address}?kind=role&key=dc-02"
    fields = {"memory_mb": "1024", "seen-memory_mb": "16384"}
    warned = alice.post(address, fields)
    assert "DC-02: loses memory while running" in warned.text
    assert not Operation.objects.exists()
    assert alice.post(address, fields | impact_in(warned.text)).status_code == 204


def test_the_page_of_a_network_warns_of_roles_that_lose_their_address(alice, cluster):
    address = Resource("ip", "Address", "sofs-01", "ip-address", ResourceState.ONLINE, setting="10.1.0.50")
    sample_cluster.store(cluster, instead=(address,))
    summary = f"{reverse('network-changes', args=['ams'])}?network=net-1"
    assert "an IP address on this network goes offline" in alice.post(summary, {"use": "cluster"}).text
    assert "goes offline" not in alice.post(summary, {"name": "Clients"}).text


@pytest.mark.slow
def test_all_changes_in_the_settings_of_a_machine_wait_for_one_approval(alice, rule):
    address = "/clusters/ams/properties/?kind=role&key=dc-02"
    entered = Fields(alice.get(address).text).values | {"action": "0", "notes": "Mine", "priority": "1000"}
    assert alice.post(address, entered, headers={"HX-Request": "true"}).status_code == 202
    assert not Operation.objects.exists()
