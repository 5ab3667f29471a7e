"""Stored schedules: one run for each window, and only with the rights and the approval for it."""

from datetime import UTC, datetime, timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.approvals.services import deciding
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule
from clustermgr.maintenance.services import patching, scheduled_runs, schedules
from clustermgr.maintenance.worker.runs import schedule_worker
from clustermgr.server.backups import open_work, previous
from clusters.domain.items import Limits
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.ledger import clocks, lease, snapshots
from clusters.models import ApiToken, Approval, ApprovalRule, AuditEntry, Cluster, Grant, Operation, Source
from clusters.operations.services import Refused
from tests.support import sample_cluster
from tests.support.form_fields import Fields

pytestmark = pytest.mark.slow

ADDRESS, PAGE = "clusters/ams/patching-schedule", "/clusters/ams/patching/"
WINDOW = {"week": "every", "weekday": "saturday", "opens": "22:00", "closes": "4:00", "node_minutes": 60}
BODY = {"method": "restart", "nodes": ["ams-hv06", "ams-hv01"], **WINDOW}
OPENS = datetime(2026, 10, 17, 20, tzinfo=UTC)


@pytest.fixture(autouse=True)
def step_at(cluster, monkeypatch):
    """A function that sets the cluster's clock, counted from the first window, and continues the schedule."""
    Cluster.objects.update(time_zone="Europe/Amsterdam")

    def step(row=None, **after):
        monkeypatch.setattr(clocks, "present_time", lambda *_: OPENS + timedelta(**after))
        if row := row or schedules.current(cluster.pk):
            scheduled_runs.step(row)
        return [problem.summary.code for problem in schedules.problems(cluster.pk)]

    step(days=-1)
    return step


def end_run():
    row = PatchingRun.objects.get(ended_at=None)
    patching.decide(row, "end", "", row.requested_by, OPENS)


def test_a_window_has_one_run_although_two_processes_have_read_the_schedule(api, step_at):
    assert api.post(ADDRESS, BODY).json()["next_opens_at"] == "2026-10-17T20:00:00Z"
    of_other_process = PatchingSchedule.objects.get()
    step_at(seconds=-1)
    assert not PatchingRun.objects.exists()
    step_at()
    [run] = api.get("clusters/ams/patching").json()["items"]
    assert (run["window_closes_at"], run["requested_by"]) == ("2026-10-18T02:00:00Z", "alice")
    end_run()
    assert step_at(of_other_process, minutes=1) == ["schedule-run-incomplete"]
    Cluster.objects.update(time_zone="Europe/London")
    step_at(hours=1)
    assert PatchingRun.objects.count() == 1
    assert (step_at(days=7, hours=1), PatchingRun.objects.count()) == ([], 2)


def test_a_schedule_is_changed_starting_from_its_own_settings(api, client, cluster):
    client.force_login(User.objects.get(username="alice"))
    assert "On a schedule" in client.get(PAGE).text
    api.post(ADDRESS, BODY | {"return_minutes": 17})
    before = schedules.schedule_of(schedules.current(cluster.pk)).routine
    single_run = client.get(PAGE).text
    assert Fields(single_run).values["how"] == ["wait"]
    assert "On a schedule" not in single_run
    assert f'href="{PAGE}?schedule=1"' in single_run
    client.post(PAGE, Fields(client.get(f"{PAGE}?schedule=1").text).values | {"node_minutes": "70"})
    after = schedules.schedule_of(schedules.current(cluster.pk)).routine
    assert (after.node_minutes, after.repetition) == (70, before.repetition)
    for name in ("nodes", "restarts", "return_minutes", "fails_back", "unattended", "at_once", "sends_report"):
        assert getattr(after.run, name) == getattr(before.run, name), name


def test_a_check_returns_the_plan_of_the_first_run_and_stores_nothing(api):
    plan = api.post(f"{ADDRESS}?check=yes", BODY).json()
    assert (plan["begins_at"], [node["id"] for node in plan["nodes"]]) == ("2026-10-17T20:00:00Z", BODY["nodes"])
    assert not PatchingSchedule.objects.exists()


def test_only_the_process_that_controls_the_cluster_starts_the_run(api, cluster, monkeypatch):
    assert lease.acquire(cluster.pk, "a-test", timezone.now())
    api.post(ADDRESS, BODY)
    monkeypatch.setattr(clocks, "present_time", lambda *_: OPENS)
    for process, count in (("another", 0), ("a-test", 1)):
        worker = schedule_worker(process)
        Source.objects.update(seen_at=timezone.now())
        worker.step()
        assert PatchingRun.objects.count() == count


def test_missed_windows_are_reported_once_and_not_made_up(api, step_at):
    api.post(ADDRESS, BODY)
    for minutes in (1, 2):
        assert step_at(days=7, hours=6, minutes=minutes) == ["schedule-window-missed"]
    assert not PatchingRun.objects.exists()
    assert AuditEntry.objects.filter(event="window-missed").count() == 1
    assert api.get(ADDRESS).json()["next_opens_at"] == "2026-10-31T21:00:00Z"


def test_a_missed_window_names_what_prevented_its_run(api, step_at):
    api.post(ADDRESS, BODY)
    api.post("clusters/ams/patching")
    assert step_at() == []
    step_at(hours=6)
    assert "Another patching run" in api.get(ADDRESS).json()["shortfall"]["detail"]


def test_a_clock_that_was_far_ahead_does_not_block_the_schedule(api, step_at):
    api.post(ADDRESS, BODY)
    for days in (400, -1, 0):
        step_at(days=days)
    assert PatchingRun.objects.count() == 1


@pytest.mark.parametrize("ahead", [1, 8, 45, 100])
@pytest.mark.parametrize("corrected", [{"days": -1}, {"minutes": 10}])
def test_a_window_that_a_wrong_clock_has_missed_returns_and_its_incident_ends(api, step_at, ahead, corrected):
    api.post(ADDRESS, BODY)
    assert step_at(days=ahead) == ["schedule-window-missed"]
    assert step_at(**corrected) == []
    assert (step_at(minutes=11), PatchingRun.objects.count()) == ([], 1)


def test_a_window_that_has_really_passed_stays_missed_after_the_clock_is_corrected(api, step_at):
    api.post(ADDRESS, BODY)
    step_at(days=45)
    step_at(days=1)
    shown = api.get(ADDRESS).json()
    assert "2026-10-17" in shown["shortfall"]["detail"]
    assert shown["next_opens_at"] == "2026-10-24T20:00:00Z"


def test_a_corrected_clock_repeats_no_run_and_keeps_its_result(api, step_at):
    api.post(ADDRESS, BODY)
    step_at()
    end_run()
    for days in (9, 45):
        step_at(days=days)
    assert (step_at(minutes=10), PatchingRun.objects.count()) == ([], 1)
    step_at(days=7)
    end_run()
    step_at(days=45)
    assert (step_at(days=7, minutes=10), PatchingRun.objects.count()) == (["schedule-run-incomplete"], 2)


def test_a_schedule_that_was_saved_under_a_wrong_clock_gets_the_next_window(api, step_at):
    step_at(days=1)
    api.post(ADDRESS, BODY)
    step_at(days=-4)
    assert api.get(ADDRESS).json()["next_opens_at"] == "2026-10-17T20:00:00Z"


def test_a_late_drain_is_cancelled(api, step_at):
    api.post(ADDRESS, BODY)
    for minutes in (295, 315, 331):
        assert not Operation.objects.filter(cancel_requested=True).exists()
        step_at(minutes=minutes)
        patching.step(PatchingRun.objects.get())
    assert Operation.objects.get(action="pause-node").cancel_requested


def test_nodes_without_a_turn_are_the_first_of_the_next_run(api, step_at):
    api.post(ADDRESS, BODY)
    step_at()
    patching.RUNS.change(
        PatchingRun.objects.get(), lambda run: run.with_node(run.nodes[0].at(PatchingStage.FAILED, OPENS))
    )
    end_run()
    step_at(days=7)
    assert [work.node for work in patching.run_of(PatchingRun.objects.first()).nodes] == BODY["nodes"][::-1]


def restore():
    assert list(open_work.hold_patching_schedules(previous.Restore(previous.Previous(), timezone.now(), False)))


def require_approval():
    ApprovalRule.objects.create(cluster=Cluster.objects.get(), level="interrupts")


@pytest.mark.parametrize(
    ("change", "code"),
    [
        (lambda: Grant.objects.update(tier=Grant.Tier.READER), "needs-operator"),
        (lambda: User.objects.update(is_active=False), "needs-operator"),
        (lambda: User.objects.all().delete(), "token-invalid"),
        (lambda: ApiToken.objects.update(expires_at=timezone.now()), "token-invalid"),
        (require_approval, "needs-approval"),
        (restore, "restored"),
    ],
)
def test_an_obstacle_is_reported_before_the_window_and_prevents_its_run(api, step_at, change, code):
    api.post(ADDRESS, BODY)
    change()
    assert step_at(hours=-5) == step_at() == [f"schedule-{code}"]
    assert not PatchingRun.objects.exists()


def test_a_schedule_needs_the_second_person_once(api, superuser, client, step_at):
    require_approval()
    root = User.objects.get(username="root")
    client.force_login(root)
    for hours in (-3, -2):
        step_at(hours=hours)
        client.post(PAGE, {"node": "ams-hv01", "how": "restart", "delay": "schedule", **WINDOW})
    approval = Approval.objects.get()
    assert "Every Saturday, from 22:00 to 04:00" in str(api.get(f"clusters/ams/approvals/{approval.key}").json())
    with pytest.raises(Refused, match="schedule-needs-second-person"):
        deciding.skip(approval, root, "urgent", timezone.now())
    assert not PatchingSchedule.objects.exists()
    deciding.approve(approval, User.objects.get(username="alice"), timezone.now())
    assert (step_at(), PatchingRun.objects.get().requested_by) == ([], root)


def test_an_outdated_endpoint_is_announced_before_the_window(api, cluster, step_at):
    api.post(ADDRESS, BODY)
    limits = refuse_all(snapshots.current(cluster.pk).state, say("windows-endpoint-old", node="N2")).all(Limits)
    sample_cluster.store(cluster, instead=limits)
    assert step_at(hours=-1) == ["windows-endpoint-old"]


def test_a_cluster_that_is_only_read_announces_no_run(api, cluster, superuser, client, step_at):
    api.post(ADDRESS, BODY)
    client.force_login(User.objects.get(username="root"))
    limits = refuse_all(snapshots.current(cluster.pk).state, say("cluster-read-only")).all(Limits)
    sample_cluster.store(cluster, instead=limits)
    assert step_at(hours=-1) == ["schedule-read-only"]
    assert api.get(ADDRESS).json()["obstacle"]["code"] == "schedule-read-only"
    page = client.get(PAGE).text
    assert "No scheduled run can start" in page
    assert "Next scheduled run" not in page
    assert "Confirm in my name" not in page
    sample_cluster.store(cluster)
    assert (step_at(), PatchingRun.objects.count()) == ([], 1)


def test_another_operator_confirms_and_stops_it(api, reader, superuser, client, step_at):
    api.post(ADDRESS, BODY)
    assert reader.post(ADDRESS, BODY).status_code == reader.send("DELETE", ADDRESS).status_code == 403
    restore()
    client.force_login(User.objects.get(username="root"))
    assert "restored from a backup" in client.get(PAGE).text
    address = f"{PAGE}schedule/{PatchingSchedule.objects.get().pk}/?decision="
    assert [client.post(address + decision).status_code for decision in ("confirm", "stop")] == [200, 409]
    assert (step_at(hours=-1), api.get(ADDRESS).json()["requested_by"]) == ([], "root")
    read_before = PatchingSchedule.objects.first()
    api.send("DELETE", ADDRESS)
    step_at(read_before)
    assert (api.get(ADDRESS).status_code, PatchingRun.objects.count()) == (404, 0)


def test_wrong_entries_name_their_cause(api, client):
    client.force_login(User.objects.get(username="alice"))
    for wrong, cause in (
        ({"how": "wait"}, "cannot wait for your confirmation"),
        ({"closes": "23:00"}, "One node needs 65 minutes"),
        ({"opens": "25:00"}, "Window opens: Enter a valid time"),
        ({"node": "gone"}, "Select at least one node"),
    ):
        assert (
            cause
            in client.post(PAGE, {"node": "ams-hv01", "how": "restart", "delay": "schedule"} | WINDOW | wrong).text
        )
    for field, value in (("opens", "24:00"), ("week", "fifth"), ("method", "wait"), ("node_minutes", 1)):
        assert api.post(ADDRESS, BODY | {field: value}).json()["field"] == field
    assert not PatchingSchedule.objects.exists()


def test_an_own_patch_command_must_take_the_deadline(api, cluster, step_at):
    body = BODY | {"method": "command"}
    Cluster.objects.update(options=cluster.options | {"patch_command": "patch-node {deadline}"})
    assert api.post(ADDRESS, body).status_code == 201
    Cluster.objects.update(options=cluster.options | {"patch_command": "patch-node"})
    assert "Add the argument {deadline}" in api.post(ADDRESS, body).text
    assert step_at(hours=-5) == step_at() == ["patch-command-needs-deadline"]
    assert not PatchingRun.objects.exists()
