"""Recording in the break panel, the scenario, and the comparison with the forecast."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.worker import recordings
from clustermgr.server.backend_table import run_scenario
from clusters.domain.commands import ClearFault, InjectFault, PauseNode, SetClock, SetResource, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.models import AuditEntry, Grant, Operation
from clusters.operations import inquiries, services
from clusters.operations.planner import Planner
from tests.rehearsals.recordings.conftest import work
from vms.domain.commands import CreateMachine, LiveMigrate

CUT = InjectFault(Fault(FaultType.POWER, "N1"))
fast = pytest.mark.usefixtures("in_this_process")


@pytest.mark.thorough
def test_a_saved_scenario_passes_on_the_command_line(lab, tmp_path):
    lab.do(StopRole("build"))
    lab.switch("on")
    lab.do(SetResource("db.vm", (("possible_owners", "N1"),)), seconds=5)
    lab.do(CUT)
    lab.do(ClearFault("power", "N1"))
    panel = lab.browser.get(lab.address("break")).content.decode()
    assert "Stop recording" in panel
    assert panel.count("<li><b>") == 3
    row = lab.stop()
    lab.post(row, "save", name="  N1   fails ")
    answer = lab.browser.get(lab.address("recording-scenario", row.pk))
    assert answer["Content-Disposition"] == 'attachment; filename="n1-fails.txt"'
    text = answer.content.decode()
    assert {"fail power N1", "run 60s", "expect node/N1 state down", "heal power N1"} <= set(text.splitlines())
    assert "stop build" not in text
    assert "Recorded, but" not in text
    (tmp_path / "saved.txt").write_text(text)
    call_command("scenario", tmp_path / "saved.txt")
    assert run_scenario(text.replace("fail power N1", "fail power N2")).failures
    assert AuditEntry.objects.filter(event="recording-changed", subject="N1 fails").count() == 1


@fast
def test_a_step_that_scenarios_cannot_express_is_named(lab):
    lab.switch("on")
    lab.do(CreateMachine("new", size_mb=1024, volume="vol1", user="root", password_hash="$6$hash"))
    row = lab.stop()
    assert "Scenarios cannot express 1 operation of this step." in lab.page(row)
    assert "# Left out, because scenarios cannot express it: create-vm" in row.scenario
    assert "# Recorded, but none in this scenario: role/new" in row.scenario
    assert "$6$hash" not in f"{row.scenario}{row.steps}"
    assert not run_scenario(row.scenario).failures


@pytest.mark.slow
@fast
def test_one_click_is_one_step_and_a_cancellation_another(lab):
    lab.switch("on")
    lab.do(LiveMigrate("web", "N2"), LiveMigrate("db", "N2"), seconds=1, batch="both")
    services.cancel(Operation.objects.get(subject="web"), lab.user)
    lab.do()
    row = lab.stop()
    assert [len(step["requests"]) for step in row.steps] == [2, 1]
    assert "cancel web" in row.scenario.splitlines()
    assert "Recorded, but" not in row.scenario
    assert not run_scenario(row.scenario).failures


@pytest.mark.slow
@fast
def test_the_forecast_that_was_shown_is_compared(lab):
    lab.switch("on")
    inquiries.request_forecast(lab.cluster, [CUT], lab.user, timezone.now())
    lab.loop.run(Planner(lab.cluster.pk, lab.backend).step())
    lab.do(CUT)
    lab.do(PauseNode("N2"))
    page = lab.page(lab.stop())
    assert "Every forecast came true." in page
    assert page.count("<p>3 roles move</p>") >= 2
    assert page.count("As shown before the step") == page.count("Calculated from the state before the step") == 1


@pytest.mark.slow
@fast
def test_a_forecast_that_does_not_come_true_names_the_roles(lab):
    lab.switch("on")
    lab.do(PauseNode("N1"), seconds=1)
    lab.do(CUT)
    page = lab.page(lab.stop())
    assert "ended differently from" in page
    assert "before this step had ended" in page
    assert "<b>web</b> Forecast: moves to N" in page


@pytest.mark.slow
@fast
def test_steps_keep_their_order_while_the_clock_is_paused(lab):
    lab.do(SetClock(0), seconds=0)
    lab.switch("on")
    lab.do(SetResource("db.vm", (("possible_owners", "N1"),)), seconds=0)
    lab.do(CUT, seconds=0)
    lab.do(SetClock(1))
    row = lab.stop()
    assert len(row.steps) == 2
    assert "<p>1 role stops</p>" in lab.page(row)
    assert "Every forecast came true." in lab.page(row)


@pytest.mark.slow
def test_two_clicks_start_one_recording_and_an_empty_one_is_not_kept(lab):
    assert [lab.switch("on").status_code for _ in range(2)] == [204, 204]
    assert Recording.objects.count() == 1
    assert [lab.switch("off").status_code for _ in range(2)] == [204, 204]
    assert not Recording.objects.exists()


@pytest.mark.slow
@fast
def test_a_job_continues_after_its_console_has_stopped(lab):
    lab.switch("on")
    lab.do(CUT)
    lab.switch("off")
    Recording.objects.update(job_seen_at=timezone.now())
    assert not work()
    assert "is being evaluated" in lab.page(Recording.objects.get())
    Recording.objects.update(job_seen_at=timezone.now() - timedelta(minutes=1))
    assert work()
    assert "fail power N1" in Recording.objects.get().scenario


@pytest.mark.slow
@fast
def test_a_failed_job_is_shown_and_can_be_tried_again(lab, monkeypatch):
    lab.switch("on")
    lab.do(CUT)
    with monkeypatch.context() as patch:
        patch.setattr(recordings, "_recorded", None)
        row = lab.stop()
    assert "The calculation has failed" in lab.page(row)
    assert not work()
    assert "Forecast and result" in lab.repeat(row)


@pytest.mark.thorough
@fast
def test_readers_can_read_a_recording_but_not_change_it(lab):
    lab.switch("on")
    lab.do(CUT)
    row = lab.stop()
    assert lab.post(row, "save", name=" ").status_code == 409
    bob, lab.browser = User.objects.create_user("bob"), Client()
    lab.browser.force_login(bob)
    assert lab.browser.get(lab.address("recording-scenario", row.pk)).status_code == 404
    Grant.objects.create(user=bob, cluster=lab.cluster, tier=Grant.Tier.READER)
    assert "Forecast and result" in lab.page(row)
    assert {lab.post(row, do, name="x").status_code for do in ("save", "repeat", "delete")} == {403}
    assert lab.switch("on").status_code == 403
