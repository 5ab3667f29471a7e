"""The page Alerts: what superusers can set, and that no key is ever shown."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress, AlertMessage, AlertRule, QuietHours, Silence
from clustermgr.alerts.services import addresses
from clustermgr.alerts.services.rules import RulesInEffect
from clusters.models import Cluster
from tests.alerts.delivery.conftest import add_address
from tests.fixtures.pages import cluster, pretend

__all__ = ("cluster", "pretend")
SLACK = "https://hooks.slack.com/services/T1JJ3T3L2/A1BRTD4JD/TIiajkdnlazkcOXrIdevi7FQ"


@pytest.fixture
def admin(cluster):
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


def add(admin, service, url, **values):
    fields = {"name": "Team", "least_level": "2", "all_clusters": "on", "language": "en", **values}
    return admin.post("/alerts/addresses/add/", {"service": service, "url": url, **fields})


def test_an_address_is_added_and_never_shown_again(admin):
    assert add(admin, "slack", SLACK).status_code == 302
    address = AlertAddress.objects.get()
    assert addresses.decrypt(address) == SLACK
    pages = [admin.get("/alerts/"), admin.get(f"/alerts/addresses/{address.pk}/")]
    pages += [admin.get(f"/admin/clusters/alertaddress/{place}") for place in ("", f"{address.pk}/change/")]
    for page in pages:
        assert page.status_code == 200
        assert "TIiajkdn" not in page.content.decode()


def test_a_refused_address_is_not_sent_back(admin):
    answer = add(admin, "slack", "https://example.org/s3cret")
    assert answer.status_code == 422
    assert "This is not a valid address for Slack." in answer.content.decode()
    assert "s3cret" not in answer.content.decode()


def test_an_empty_address_keeps_the_stored_one(admin):
    address = add_address("Team", "slack", SLACK)
    fields = {"service": "slack", "url": "", "name": "Night shift", "least_level": "3", "all_clusters": "on"}
    assert admin.post(f"/alerts/addresses/{address.pk}/", {**fields, "language": "nl"}).status_code == 302
    address.refresh_from_db()
    assert (address.name, address.least_level, address.language) == ("Night shift", 3, "nl")
    assert addresses.decrypt(address) == SLACK
    # For another service, the old address makes no sense.
    changed = {**fields, "service": "email", "language": "nl"}
    assert admin.post(f"/alerts/addresses/{address.pk}/", changed).status_code == 422


def test_an_address_can_be_for_some_clusters(admin, cluster):
    refused = add(admin, "email", "ops@corp.example", all_clusters="")
    assert "Select at least one cluster." in refused.content.decode()
    assert add(admin, "email", "ops@corp.example", all_clusters="", clusters=[cluster.pk]).status_code == 302
    assert "Only hv-ams" in admin.get("/alerts/").content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("status", "result"), [(200, "Test delivered after"), (503, "The server answered: 503 Service Unavailable")]
)
def test_a_test_shows_its_result_in_one_sentence(admin, desk, webhook, status, result):
    webhook.status = status
    answer = admin.post(f"/alerts/addresses/{desk.pk}/test/", follow=True)
    assert result in answer.content.decode()
    assert len(webhook.received) == (status == 200)


def rule_fields(**changed):
    fields = {}
    for code, setting in RulesInEffect().of(None).items():
        fields |= {code: "on"} if setting.enabled else {}
        fields |= {f"{code}-minutes": setting.only_after_min, f"{code}-threshold": setting.threshold or 0}
    return {**fields, **changed}


def test_rules_are_set_for_all_clusters_or_one(admin, cluster):
    admin.post("/alerts/rules/", rule_fields(**{"node-down-minutes": " 5 "}))
    assert AlertRule.objects.count() == 1
    admin.post("/alerts/rules/", rule_fields(**{"volume-full-threshold": 70, "cluster": "ams"}))
    settings = RulesInEffect()
    assert settings.of(None)["node-down"].only_after_min == settings.of(cluster.pk)["node-down"].only_after_min == 5
    assert (settings.of(None)["volume-full"].threshold, settings.of(cluster.pk)["volume-full"].threshold) == (80, 70)
    assert settings.differing(cluster.pk) == 1
    assert "1 rule differs" in admin.get("/alerts/").content.decode()
    off = rule_fields()
    del off["witness"], off["volume-full"]
    admin.post("/alerts/rules/", off)
    rules = RulesInEffect().of(cluster.pk)
    assert not rules["witness"].enabled
    # The cluster differs only in the threshold of this rule.
    assert (rules["volume-full"].enabled, rules["volume-full"].threshold) == (False, 70)


def test_an_invalid_number_changes_no_rule(admin):
    answer = admin.post("/alerts/rules/", rule_fields(**{"node-down-minutes": "soon"}))
    assert answer.status_code == 422
    assert "Enter whole numbers" in answer.content.decode()
    assert not AlertRule.objects.exists()


def test_quiet_hours_are_stored_and_shown(admin):
    hours = {"enabled": "on", "begins": "22:00", "ends": "07:00", "time_zone": "Europe/Amsterdam"}
    assert admin.post("/alerts/quiet-hours/", {**hours, "critical_passes": "no"}).status_code == 302
    stored = QuietHours.objects.get()
    assert (stored.begins.hour, stored.critical_passes) == (22, False)
    assert 'value="22:00"' in admin.get("/alerts/").content.decode()
    same = admin.post("/alerts/quiet-hours/", {**hours, "ends": "22:00", "critical_passes": "yes"})
    assert "Quiet hours must end at another time" in same.content.decode()


def test_changed_quiet_hours_release_what_they_held_back(admin, mailbox):
    now = timezone.now()
    moments = {"created_at": now, "due_at": now + timedelta(days=1)}
    AlertMessage.objects.create(address=mailbox, level=2, subject="s", text="t", held=True, **moments)
    hours = {"begins": "22:00", "ends": "07:00", "time_zone": "UTC", "critical_passes": "yes"}
    admin.post("/alerts/quiet-hours/", hours)
    assert AlertMessage.objects.get().due_at <= timezone.now()


@pytest.mark.slow
def test_a_silence_is_in_the_entered_time_zone_and_can_be_ended(admin):
    times = {"begins_at": "2036-07-01T22:00", "ends_at": "2036-07-02T02:00", "time_zone": "Europe/Amsterdam"}
    answer = admin.post("/alerts/silences/", {"place": "ams/ams-hv01", "reason": "<b>CHG</b>", **times}, follow=True)
    silence = Silence.objects.get()
    assert (silence.node, silence.created_by_name) == ("ams-hv01", "root")
    assert silence.begins_at.isoformat() == "2036-07-01T20:00:00+00:00"
    assert "&lt;b&gt;CHG" in answer.content.decode()
    admin.post("/alerts/silences/", {"end": silence.pk})
    assert not Silence.objects.exists()
    past = {**times, "begins_at": "2020-01-01T10:00", "ends_at": "2020-01-01T12:00"}
    assert "must be after the beginning" in admin.post("/alerts/silences/", {"place": "ams", **past}).content.decode()


def test_undelivered_messages_are_shown_with_the_reason_and_can_be_repeated(admin, desk):
    now = timezone.now()
    message = AlertMessage.objects.create(
        address=desk, level=3, subject="<i>AMS-HV03</i> is down", text="", created_at=now, attempts=4,
        due_at=now + timedelta(minutes=15), failing_since=now,
        error={"code": "alert-answer", "params": [["answer", "503 Service Unavailable"]]},
    )  # fmt: skip
    page = admin.get("/alerts/").content.decode()
    for text in ("1 message is not delivered.", "503 Service Unavailable", "4 attempts.", "&lt;i&gt;AMS-HV03"):
        assert text in page
    admin.post(f"/alerts/messages/{message.pk}/retry/")
    message.refresh_from_db()
    assert message.due_at <= timezone.now()


def test_a_message_that_was_delivered_later_shows_when(admin, desk):
    now = timezone.now()
    message = AlertMessage.objects.create(
        address=desk, level=3, subject="AMS-HV03 is down", text="", created_at=now - timedelta(minutes=1),
        sent_at=now, sent_s=0.01, attempts=2,
    )  # fmt: skip
    log = admin.get("/alerts/").content.decode().partition('id="log"')[2]
    assert f'<time datetime="{message.sent_at.isoformat()}"' in log
    assert "2 attempts." in log
    assert "Delivered after" not in log


@pytest.mark.slow
def test_the_page_is_complete_in_dutch(admin):
    page = admin.get("/alerts/", headers={"accept-language": "nl"}).content.decode()
    assert "Alarmen" in page
    assert "Stille uren" in page


@pytest.mark.slow_variants
@pytest.mark.parametrize(("hours", "is_kept"), [(-3, True), (-1, True), (1, False)])
@pytest.mark.parametrize("in_list", [False, True])
def test_the_administration_deletes_no_silence_that_has_begun(admin, hours, is_kept, in_list):
    begins_at = timezone.now() + timedelta(hours=hours)
    ends_at = begins_at + timedelta(hours=2)
    silence = Silence.objects.create(cluster=Cluster.objects.get(), begins_at=begins_at, ends_at=ends_at)
    url = reverse("admin:clusters_silence_delete", args=[silence.pk])
    if in_list:
        url = reverse("admin:clusters_silence_changelist")
    answer = admin.post(url, {"post": "yes", "action": "delete_selected", "_selected_action": silence.pk})
    assert (answer.status_code, Silence.objects.exists()) == (403 if is_kept else 302, is_kept)


@pytest.mark.parametrize(
    ("stored", "entered", "expected"),
    [
        ((1, 2), (3, 4), (3, 4)),
        ((1, 2), (3, 2), (1, 2)),
        ((-2, 2), (-5, 4), (-2, 4)),
        ((-2, 2), (-2, -1), (-2, 2)),
        ((-3, -1), (-5, 4), (-3, -1)),
    ],
)
@pytest.mark.parametrize("in_list", [False, True])
def test_the_administration_changes_only_the_future_of_a_silence(admin, stored, entered, expected, in_list):
    now = timezone.now().replace(microsecond=0)

    def times(hours):
        return dict(zip(("begins_at", "ends_at"), (now + timedelta(hours=one) for one in hours), strict=True))

    silence = Silence.objects.create(cluster=Cluster.objects.get(), **times(stored))
    data = {"id": silence.pk, "cluster": silence.cluster_id}
    for name, time in times(entered).items():
        data |= {f"{name}_0": time.date(), f"{name}_1": time.time()}
    url = reverse("admin:clusters_silence_change", args=[silence.pk])
    if in_list:
        url = reverse("admin:clusters_silence_changelist")
        data = {f"form-0-{name}": value for name, value in data.items()}
        data |= {"form-TOTAL_FORMS": 1, "form-INITIAL_FORMS": 1}
    admin.post(url, {**data, "_save": "Save"})
    assert Silence.objects.values("begins_at", "ends_at").get() == times(expected)
