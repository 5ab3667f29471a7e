"""A night with a machine that cannot leave: from the form to the report, the message and the incident."""

import pytest
from django.contrib.auth.models import User

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.approvals.services import deciding
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule
from clustermgr.maintenance.services import patching, scheduled_runs
from clusters.models import Approval, ApprovalRule, Claim, Incident
from tests.history.observed_cluster import ObservedCluster, texts
from tests.winlab.script import Script

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

CLUSTER = "cluster nodes=3 AutoBalancerMode=0\ncsv vol1\nvm web on=N1\nvm gpu on=N1 possible=N1\n----\nok"
RUN = {"node": ["N1"], "how": "restart", "shut_down": "gpu", "fails_back": "on", "unattended": "on"}
WINDOW = {"week": "first", "weekday": "monday", "opens": "08:02", "closes": "10:00", "node_minutes": 30}


@pytest.fixture
def lab(monkeypatch):
    return ObservedCluster(Script.of_scenario(CLUSTER).cluster, monkeypatch)


def until(lab, condition):
    for _ in range(60):
        lab.advance(30)
        for row in PatchingSchedule.objects.all():
            scheduled_runs.step(row)
        for row in PatchingRun.objects.filter(ended_at=None):
            patching.step(row)
        if condition():
            return
    raise AssertionError([patching.run_of(row) for row in PatchingRun.objects.all()])


def has_ended():
    return PatchingRun.objects.exclude(ended_at=None).exists()


@pytest.mark.thorough
def test_the_approval_names_the_machine_and_the_morning_has_one_message(lab):
    assert 'name="shut_down" value="gpu"' in lab.page("patching/")
    assert 'name="shut_down" value="web"' not in lab.page("patching/")
    AlertAddress.objects.create(name="team", service="email", created_at=lab.wall)
    ApprovalRule.objects.create(cluster=lab.cluster, level="interrupts")
    lab.client.post(f"{lab.path}patching/", {**RUN, "delay": "schedule", "sends_report": "on", **WINDOW})
    approval = Approval.objects.get()
    assert "and start them afterwards: gpu" in lab.client.get("/access/requests/", follow=True).content.decode()
    assert "Shutdown, restart" in lab.client.get("/access/requests/", follow=True).content.decode()
    deciding.approve(approval, User.objects.create_superuser("second"), lab.wall)
    until(lab, has_ended)
    page = lab.page(f"patching/{PatchingRun.objects.get().pk}/")
    request, message = AlertMessage.objects.order_by("pk")
    assert "Approval needed" in request.subject
    assert message.subject == "[Simulated] LAB: 1 of 1 nodes are patched"
    for sentence in ("Patched: N1.", "Every role is back on its node."):
        assert sentence in page
        assert sentence in message.text
    assert "Interrupted: gpu (" in message.text
    assert "gpu" in texts(page, ("interrupted",))
    assert "web" not in message.text
    assert not Incident.objects.exists()


@pytest.mark.thorough
def test_an_incident_names_the_machine_until_somebody_starts_it(lab):
    lab.client.post(f"{lab.path}patching/", RUN)
    until(lab, lambda: lab.engine.facts.node("N1").paused)
    row = PatchingRun.objects.get()
    patching.decide(row, "end", "", lab.user, lab.at)
    until(lab, lambda: has_ended() and Incident.objects.filter(rule="patching-left-off").exists())
    incident = Incident.objects.get(rule="patching-left-off")
    assert "The run has shut down gpu" in lab.page(f"incidents/{incident.pk}/")
    assert "Not running at the end of the run: gpu." in lab.page(f"patching/{row.pk}/")
    until(lab, lambda: lab.engine.facts.node("N1").state == "paused" and not Claim.objects.exists())
    lab.request("resume N1")
    lab.advance(30)
    lab.request("start gpu")
    until(lab, lambda: not Incident.objects.filter(rule="patching-left-off", ended_at=None).exists())


def test_the_form_shows_the_next_three_windows(lab):
    chosen = WINDOW | {"week": "second", "weekday": "tuesday", "days_later": 4}
    shown = lab.client.get(f"{lab.path}patching/windows/", chosen).content.decode()
    assert shown.count("<time") == 3
    assert "<time" not in lab.client.get(f"{lab.path}patching/windows/", chosen | {"opens": "x"}).content.decode()
