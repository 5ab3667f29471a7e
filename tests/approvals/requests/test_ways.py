"""No way to request something dangerous gets around the approval, and nothing else needs it."""

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.db.models import F
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from clustermgr.maintenance.domain.validation.failover import NAME, movable_disks
from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clustermgr.maintenance.services import patching
from clusters.domain import protections
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import risk_of
from clusters.domain.actions.definition import Risk
from clusters.domain.actions.questions import AnswerKind
from clusters.domain.commands import CLUSTER, SetRole, StopRole
from clusters.domain.keys import Key
from clusters.domain.requests.command_request import CommandRequest
from clusters.models import Approval, Claim, Cluster, Operation
from clusters.operations import batches, protecting, services
from clusters.operations.approvals import AwaitsApproval
from clusters.presenters.current_state import state_of
from tests.approvals.requests.conftest import HTMX, PAGE, TURN_OFF, browser_of, confirmed, decide, outcome_of, turn_off
from tests.support.bulk_forms import confirm_preview, preview_of
from tests.support.dialog_posts import impact_in, send_dialog
from vms.models import VirtualMachine

SHUT_DOWN = "/clusters/ams/do/shut-down?kind=role"


def account(name="alice"):
    return User.objects.get(username=name)


def end_operations(status):
    Operation.objects.update(status=status, ended_at=timezone.now())
    Claim.objects.all().delete()


def test_a_dialog_says_that_nothing_was_changed_and_a_second_click_finds_the_same_request(alice, olga):
    answers = [send_dialog(alice, TURN_OFF, {"typed": "DC-02"}, headers=HTMX) for _ in range(2)]
    assert all("Nothing has been changed yet" in answer.text for answer in answers)
    assert (Approval.objects.count(), Operation.objects.count()) == (1, 0)


def test_what_the_cluster_refuses_is_no_request(alice):
    assert send_dialog(alice, f"{SHUT_DOWN}&key=dev-03").status_code == 422
    assert not Approval.objects.exists()


def test_a_reader_cannot_ask(bob, cluster):
    assert send_dialog(bob, TURN_OFF, {"typed": "DC-02"}).status_code == 403
    assert not Approval.objects.exists()


def test_the_level_decides_which_actions_wait(alice, rule):
    assert alice.post("/clusters/ams/do/set-priority?kind=role&key=dev-03", {"priority": "1000"}).status_code == 204
    rule.level = "destroys"
    rule.save()
    assert send_dialog(alice, f"{SHUT_DOWN}&key=dc-01").status_code == 204
    assert turn_off(alice).names == ["DC-02"]


def test_each_command_has_at_least_the_risk_of_the_action_that_made_it(cluster):
    state, samples, checked = (
        state_of(cluster),
        {AnswerKind.NODE: "ams-hv02", AnswerKind.FLAG: "on", AnswerKind.NUMBER: "1"},
        set(),
    )
    objects = [CLUSTER, *(key for items in state.kinds.values() for key in items)]
    risky = [action for action in registry.ACTIONS.values() if action.risk >= Risk.INTERRUPTS]
    for action in risky:
        answers = {one.name: next(iter(one.choices), samples.get(one.answer, "1")) for one in action.questions}
        for key in (key for key in objects if key.kind in action.kinds):
            assert risk_of(action.make(key, answers), state) >= action.risk, (action.name, key)
            checked.add(action.name)
    assert checked == {action.name for action in risky}


def test_several_settings_in_one_command_have_the_highest_of_their_risks(cluster):
    harmless = (("auto_start", "false"), ("priority", "1000"))
    assert risk_of(SetRole("dc-02", harmless), state_of(cluster)) < Risk.INTERRUPTS
    assert risk_of(SetRole("dc-02", (("apart_always", "true"), *harmless)), state_of(cluster)) is Risk.INTERRUPTS


def test_a_batch_is_one_request_without_the_objects_that_are_refused(alice, olga):
    answer = send_dialog(alice, f"{SHUT_DOWN}&key=dc-01&key=dc-02&key=dev-03", {"token": "click"}, headers=HTMX)
    assert "DEV-03 is not part of the request" in answer.text
    approval = Approval.objects.get()
    assert approval.names == ["DC-01", "DC-02"]
    decide(olga, approval)
    queued = Operation.objects.filter(status="queued").values_list("subject", "batch")
    assert sorted(queued) == [("dc-01", "click"), ("dc-02", "click")]


def test_harmless_commands_wait_with_the_dangerous_one_of_their_batch(alice, cluster):
    requests = [
        CommandRequest("a", SetRole("dc-01", (("priority", "1000"),))),
        CommandRequest("b", StopRole("sofs-01")),
    ]
    with pytest.raises(AwaitsApproval):
        batches.request_each(cluster, requests, account(), batch="both")
    assert not Operation.objects.exists()


def test_a_repetition_needs_its_own_approval(alice, olga):
    send_dialog(alice, f"{SHUT_DOWN}&key=dc-02")
    decide(olga, Approval.objects.get())
    end_operations("failed")
    assert alice.post(f"/clusters/ams/again/{Operation.objects.get().key}", headers=HTMX).status_code == 202
    assert (Approval.objects.count(), Operation.objects.count()) == (2, 1)


@pytest.mark.slow_variants
@pytest.mark.parametrize("together", ["", "?together"])
def test_an_undo_that_interrupts_needs_approval(alice, olga, together):
    send_dialog(alice, f"{SHUT_DOWN}&key=dc-01&key=dc-02")
    decide(olga, Approval.objects.get())
    Operation.objects.update(undo=F("command"))
    end_operations("succeeded")
    assert confirmed(alice, f"/clusters/ams/undo/{Operation.objects.first().key}{together}").status_code == 202
    assert (Approval.objects.count(), Operation.objects.count()) == (2, 2)
    decide(olga, Approval.objects.latest("pk"))
    assert Operation.objects.count() == (4 if together else 3)


def test_a_bulk_edit_of_the_administration_says_that_it_waits(root):
    rows = list(VirtualMachine.objects.filter(key__in=["dc-01", "dc-02"]).values_list("pk", flat=True))
    answer = confirm_preview(root, preview_of(root, "stop-machine", rows))
    assert "A second person must approve" in answer.text
    assert (Approval.objects.count(), Operation.objects.exclude(status="refused").count()) == (1, 0)


def test_a_patching_run_is_approved_as_a_whole(alice, olga):
    answers = [alice.post("/clusters/ams/patching/", {"node": ["ams-hv01"], "how": "restart"}) for _ in range(2)]
    approval = Approval.objects.get()
    assert {answer.url for answer in answers} == {f"{PAGE}#{approval.key}"}
    assert not PatchingRun.objects.exists()
    assert "The console restarts each drained node" in olga.get(PAGE).text
    decide(olga, approval)
    patching.step(PatchingRun.objects.get(requested_by_name="alice"))
    assert (Operation.objects.get().action, Approval.objects.count()) == ("pause-node", 1)
    assert f"/patching/{PatchingRun.objects.get().pk}/" in alice.get(PAGE).text


def test_a_patching_run_does_not_begin_after_its_planned_time(alice, olga):
    alice.post("/clusters/ams/patching/", {"node": ["ams-hv01"]})
    approval = Approval.objects.get()
    approval.content["run"]["begins_at"], approval.content["is_planned"] = "2020-01-01T00:00:00+00:00", True
    approval.save()
    assert "planned start of this patching run has passed" in decide(olga, approval).text
    assert not PatchingRun.objects.exists()


def test_a_validation_with_a_disk_failover_needs_approval(alice, olga, cluster):
    alice.post("/clusters/ams/validation/", {"test": [NAME], "disk": movable_disks(state_of(cluster))[0].id})
    assert not ValidationRun.objects.exists()
    decide(olga, Approval.objects.get())
    assert f"/validation/{ValidationRun.objects.get().pk}/" in alice.get(PAGE).text


@pytest.mark.slow
def test_removing_the_cluster_needs_a_second_superuser(root, olga, cluster):
    root.post("/clusters/ams/connection/remove/", {"typed": cluster.name})
    approval = Approval.objects.get()
    assert decide(olga, approval).status_code == 403
    decide(browser_of(User.objects.create_superuser("second")), approval)
    assert not Cluster.objects.exists()
    assert "Approved by second" in root.get(PAGE).text
    assert cluster.name not in olga.get(PAGE).text


def test_the_cluster_cannot_be_removed_in_another_way(root, cluster):
    assert (
        "A second person must approve"
        in root.post(f"/admin/clusters/cluster/{cluster.pk}/delete/", {"post": "yes"}).text
    )
    with pytest.raises(services.Refused):
        services.remove_cluster(cluster)
    assert Cluster.objects.exists()


def test_switching_off_delete_protection_needs_approval(alice, olga, cluster):
    key = Key("role", "dc-02")
    protecting.switch_on(cluster, key, account())
    with pytest.raises(AwaitsApproval) as awaited:
        protecting.request_switch_off(cluster, key, account())
    assert protections.find(state_of(Cluster.objects.get()), key)
    decide(olga, awaited.value.approval)
    assert outcome_of(awaited.value.approval) == "approved"
    assert not protections.find(state_of(Cluster.objects.get()), key)


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", [f"{SHUT_DOWN}&key=dc-01&key=dc-02", "/clusters/ams/"])
def test_without_approval_there_is_one_query_more(alice, rule, address):
    rule.delete()
    impact = impact_in(alice.get(address).text)
    with CaptureQueriesContext(connection) as queries:
        answer = alice.post(address, impact) if "/do/" in address else alice.get(address)
    assert sum("clusters_approval" in query["sql"] for query in queries) == 1
    assert "approval-count" not in answer.text
