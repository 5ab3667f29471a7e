"""What has changed between a request and its approval counts, and two harmless steps do not replace a dangerous one."""

import pytest
from django.contrib.auth.models import User
from django.db.models import F
from django.utils import timezone

from clusters.domain.keys import Key
from clusters.models import Approval, Claim, Cluster, Grant, Operation
from clusters.operations import protecting, services
from clusters.operations.approvals import AwaitsApproval
from tests.approvals.requests.conftest import PAGE, confirmed, decide, outcome_of
from tests.fixtures.api import user_with
from tests.support.api_client import ApiClient
from tests.support.dialog_posts import send_dialog
from vms.domain.commands import RemoveMachine, SetMachine, SetOfflineAction
from vms.domain.items import OfflineAction


def account(name="alice"):
    return User.objects.get(username=name)


def test_a_protection_that_was_set_after_the_request_refuses_its_approval(alice, olga, cluster):
    with pytest.raises(AwaitsApproval) as awaited:
        services.request(cluster, RemoveMachine("dev-03"), account())
    protecting.switch_on(cluster, Key("role", "dev-03"), account("olga"))
    answer = decide(olga, awaited.value.approval)
    assert answer.status_code == 422
    assert "protect" in answer.context["error"]
    assert (outcome_of(awaited.value.approval), Operation.objects.count()) == ("waiting", 0)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("together", "undone"), [("", []), ("?together", ["dc-02"])])
def test_an_approved_undo_leaves_out_an_object_with_a_newer_operation(alice, olga, together, undone):
    send_dialog(alice, "/clusters/ams/do/shut-down?kind=role&key=dc-01&key=dc-02")
    decide(olga, Approval.objects.get())
    Operation.objects.update(undo=F("command"), status="succeeded", ended_at=timezone.now())
    Claim.objects.all().delete()
    confirmed(alice, f"/clusters/ams/undo/{Operation.objects.get(subject='dc-01').key}{together}")
    assert alice.post("/clusters/ams/do/set-priority?kind=role&key=dc-01", {"priority": "1000"}).status_code == 204
    Claim.objects.all().delete()
    approval = Approval.objects.latest("pk")
    assert "DC-01" in olga.get(PAGE).text
    decide(olga, approval)
    assert outcome_of(approval) == ("approved" if undone else "waiting")
    started = Operation.objects.filter(token__startswith="undo-", status="queued")
    assert [operation.subject for operation in started] == undone


@pytest.mark.parametrize(
    "command",
    [
        lambda action: SetOfflineAction("dc-02", action),
        lambda action: SetMachine("dc-02", values=(("offline_action", str(int(action))),)),
    ],
)
def test_an_offline_action_that_turns_the_machine_off_needs_approval_like_turning_it_off(alice, rule, command):
    rule.level = "destroys"
    rule.save()
    with pytest.raises(AwaitsApproval):
        services.request(Cluster.objects.get(), command(OfflineAction.TURN_OFF), account())
    assert services.request(Cluster.objects.get(), command(OfflineAction.SHUT_DOWN), account()).status == "queued"


@pytest.mark.parametrize(("level", "is_needed"), [("interrupts", True), ("destroys", False)])
def test_a_check_says_whether_approval_is_needed(cluster, rule, level, is_needed):
    rule.level = level
    rule.save()
    api = ApiClient(user_with("reader", cluster, Grant.Tier.READER))
    running, off = (
        api.post("clusters/ams/actions/shut-down", {"objects": [name]}, check="yes").json()
        for name in ("DC-02", "DEV-03")
    )
    assert (running["needs_approval"], off["needs_approval"]) == (is_needed, False)
    assert not Approval.objects.exists()
