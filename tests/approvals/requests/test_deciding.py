"""Who may decide about a request, what is checked again, and who hears of it."""

import json
from datetime import time, timedelta

import pytest
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clustermgr.alerts.models import AlertMessage, QuietHours
from clustermgr.alerts.services import outbox
from clustermgr.approvals.services import deciding
from clusters.access import signin
from clusters.models import Approval, ApprovalRule, AuditEntry, Grant, Inquiry, LimitedPermission, Operation
from clusters.operations.services import Refused
from tests.approvals.requests.conftest import HTMX, PAGE, browser_of, decide, outcome_of, receiver, turn_off
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog

LEVEL = f"{PAGE}levels/ams/"


def recorded():
    return list(AuditEntry.objects.filter(event__startswith="approval").order_by("pk").values_list("event", "person"))


def limited(name, cluster, machine):
    user = User.objects.create_user(name)
    LimitedPermission.objects.create(
        user=user, cluster=cluster, limit_kind="machine", limit_value=machine, action_set="operate"
    )
    return browser_of(user)


def test_the_approval_starts_the_operation_in_the_name_of_the_requester(alice, olga):
    approval = turn_off(alice)
    assert "it &lt;b&gt;hangs&lt;/b&gt;" in olga.get(PAGE).text
    assert decide(olga, approval).status_code == 302
    operation = Operation.objects.get()
    assert (operation.action, operation.requested_by_name, operation.reason) == (
        "turn-off-vm",
        "alice",
        "it <b>hangs</b>",
    )
    assert recorded() == [("approval-requested", "alice"), ("approval-given", "olga")]


@pytest.mark.slow
@pytest.mark.parametrize("decision", ["approve", "reject", "withdraw", "emergency"])
def test_only_the_right_people_decide(alice, bob, charlie, olga, root, cluster, decision):
    approval = turn_off(alice)
    people = {"alice": alice, "bob": bob, "charlie": charlie, "olga": olga, "root": root}
    people |= {"inside": limited("inside", cluster, "dc-02"), "outside": limited("outside", cluster, "dc-01")}
    allowed = {"withdraw": {"alice"}, "emergency": set()}.get(decision, {"olga", "root", "inside"})
    for name, client in people.items():
        expected = 200 if name in allowed else 404 if name == "charlie" else 403
        assert client.get(f"{PAGE}{approval.key}/{decision}").status_code == expected, name
        assert name in allowed or decide(client, approval, decision, reason="why").status_code == expected, name
    assert outcome_of(approval) == "waiting"
    assert "DC-02" not in charlie.get(PAGE).text


def test_a_superuser_cannot_approve_the_own_request(root):
    assert decide(root, turn_off(root)).status_code == 403


@pytest.mark.slow
def test_the_decider_confirms_who_they_are(alice, olga):
    approval, user = turn_off(alice), User.objects.get(username="olga")
    user.set_password("a password of hers")
    user.save()
    olga.force_login(user)
    session = olga.session
    session[signin.PROVED_AT] -= 16 * 60
    session.save()
    assert 'type="password"' in olga.get(f"{PAGE}{approval.key}/approve").text
    assert [decide(olga, approval, password=text).status_code for text in ("", "a slip")] == [422, 422]
    assert not Operation.objects.exists()
    assert decide(olga, approval, password="a password of hers").status_code == 302


def test_the_dialog_asks_for_a_new_forecast(alice, olga):
    address = f"{PAGE}{turn_off(alice).key}"
    assert f"{address}/forecast" in olga.get(f"{address}/approve").text
    assert olga.post(f"{address}/forecast").status_code == 200
    assert Inquiry.objects.get().commands == Approval.objects.get().content["commands"]


@pytest.mark.slow
def test_a_request_that_the_cluster_refuses_now_keeps_waiting(alice, olga, cluster):
    approval = turn_off(alice)
    sample_cluster.store(cluster, instead=tuple(sample_cluster.machine("DC-02", "ams-hv02", status="off")))
    assert "Not possible now." in olga.get(PAGE).text
    assert decide(olga, approval).status_code == 422
    assert (outcome_of(approval), Operation.objects.count(), len(recorded())) == ("waiting", 0, 1)
    sample_cluster.store(cluster)
    assert decide(olga, approval).status_code == 302


def test_effects_that_the_requester_has_not_seen_are_marked(alice, olga):
    turn_off(alice)
    assert "Changed since the request" not in olga.get(PAGE).text
    Approval.objects.update(effects=[])
    assert "Changed since the request" in olga.get(PAGE).text


def test_the_decider_sees_the_settings(alice, olga):
    send_dialog(alice, "/clusters/ams/do/quick-migrate?kind=role&key=dc-02", {"target": "ams-hv06"})
    assert "To: AMS-HV06" in olga.get(PAGE).text


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("change", "text"),
    [
        (lambda: Grant.objects.filter(user__username="alice").update(tier=1), "alice no longer has the right"),
        (lambda: User.objects.filter(username="alice").update(is_active=False), "disabled or deleted"),
        (lambda: User.objects.filter(username="alice").delete(), "disabled or deleted"),
        (lambda: Approval.objects.update(content={"commands": [{"$": "clusters.new"}]}), "Another version"),
        (lambda: Approval.objects.update(requested_at=timezone.now() - timedelta(hours=4)), "has expired"),
        (lambda: Approval.objects.update(requested_at=timezone.now() + timedelta(days=1)), "has expired"),
    ],
)
def test_everything_is_checked_again(alice, olga, change, text):
    approval = turn_off(alice)
    change()
    assert text in decide(olga, approval).text
    assert f"{approval.key}/approve" not in olga.get(PAGE).text
    assert not Operation.objects.exists()


def test_the_second_of_two_approvals_finds_the_request_ended(alice, olga, root):
    approval = turn_off(alice)
    deciding.approve(approval, User.objects.get(username="olga"), timezone.now())
    with pytest.raises(Refused, match="approval-has-ended"):
        deciding.approve(approval, User.objects.get(username="root"), timezone.now())
    assert Operation.objects.count() == 1


@pytest.mark.slow
def test_a_rejection_needs_a_reason_which_the_requester_sees(alice, olga):
    approval = turn_off(alice)
    assert decide(olga, approval, "reject", reason=" ").status_code == 422
    decide(olga, approval, "reject", reason="Use Shut down.")
    assert "1 of your requests has ended" in alice.get("/clusters/ams/").text
    page = alice.get(PAGE).text
    assert "Rejected by olga" in page
    assert "Use Shut down." in page
    assert "of your requests" not in alice.get("/clusters/ams/").text
    assert decide(olga, approval).status_code == 409
    assert turn_off(alice) != approval


def test_a_withdrawn_request_cannot_be_approved(alice, olga):
    approval = turn_off(alice)
    decide(alice, approval, "withdraw")
    assert decide(olga, approval).status_code == 409
    assert recorded()[-1] == ("approval-withdrawn", "alice")


def test_only_deciders_see_the_count(alice, bob, olga):
    turn_off(alice)
    answers = [client.get(f"{PAGE}count?shown=0.0") for client in (alice, bob, olga)]
    assert [answer.status_code for answer in answers] == [204, 204, 200]
    assert "1 request waits for your approval" in answers[-1].text


def test_a_request_is_sent_once_to_the_receivers_of_its_cluster(alice):
    receiver("all", language="nl"), receiver("others", all_clusters=False), receiver("pager", least_level=3)
    turn_off(alice), turn_off(alice)
    message = AlertMessage.objects.get()
    assert message.address.name == "all"
    assert "DC-02" in message.subject
    assert Approval.objects.get().key in message.text


def test_an_emergency_alerts_everybody_also_in_quiet_hours(root):
    approval = turn_off(root)
    QuietHours.objects.create(enabled=True, begins=time(0), ends=time(23, 59, 59), critical_passes=False)
    receiver("others", all_clusters=False), receiver("hook", "signed")
    assert decide(root, approval, "emergency").status_code == 422
    assert not AlertMessage.objects.exists()
    decide(root, approval, "emergency", reason="The site is on fire.")
    assert (outcome_of(approval), Operation.objects.count()) == ("skipped", 1)
    assert recorded()[-1] == ("approval-skipped", "root")
    assert "The site is on fire." in AlertMessage.objects.get(address__name="others").text
    assert json.loads(AlertMessage.objects.get(address__name="hook").text)["type"] == "approval.skipped"
    assert all(outbox.claim(timezone.now(), frozenset()) for _ in range(2))


def test_switching_on_needs_two_people(root, bob, rule, cluster):
    rule.delete()
    assert "at least two people" in root.post(LEVEL, {"level": "destroys"}).text
    Grant.objects.update(tier=Grant.Tier.OPERATOR)
    assert bob.post(LEVEL, {"level": "destroys"}).status_code == 403
    assert root.post(LEVEL, {"level": "unknown"}).status_code == 422
    for level in ("destroys", "interrupts"):
        root.post(LEVEL, {"level": level})
        assert ApprovalRule.objects.get().level == level


@pytest.mark.parametrize(("level", "stored"), [("off", []), ("destroys", ["destroys"])])
def test_a_lower_level_needs_approval(root, olga, level, stored):
    assert "No other person" in root.post(LEVEL, {"level": level}, headers=HTMX).text
    assert ApprovalRule.objects.get().level == "interrupts"
    decide(browser_of(User.objects.create_superuser("second")), Approval.objects.get())
    assert list(ApprovalRule.objects.values_list("level", flat=True)) == stored


def test_viewing_the_page_as_the_requester_does_not_count_as_seen(alice, olga, root):
    decide(olga, turn_off(alice))
    root.post(reverse("view-as"), {"person": "alice"})
    assert "new-outcome" in root.get(PAGE).text
    assert not Approval.objects.get().is_seen
