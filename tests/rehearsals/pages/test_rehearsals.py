"""Runs of the ready-made rehearsals: their page, their worker, their nights and their alerts."""

import asyncio
import re
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from asgiref.sync import async_to_sync, sync_to_async
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.rehearsals.domain.cases import Case, RehearsalKind
from clustermgr.rehearsals.domain.nights import is_due
from clustermgr.rehearsals.domain.results import (
    Cure,
    Finding,
    Obstacle,
    Outcome,
    RehearsalVerdict,
    Report,
    Subject,
    SuggestedChange,
)
from clustermgr.rehearsals.models import AcceptedLoss, DrillRun, NightlyDrill
from clustermgr.rehearsals.presenters.report import present_rehearsals
from clustermgr.rehearsals.presenters.rows import Compared
from clustermgr.rehearsals.services import nights
from clustermgr.rehearsals.services import runs as rehearsal_runs
from clustermgr.rehearsals.services.copies import create_copy
from clustermgr.rehearsals.worker import runs as rehearsal_worker
from clusters.contract.backend import Observation, Source
from clusters.domain.items import Node, Role
from clusters.incidents.evaluator import Evaluator
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import AuditEntry, Grant, Incident, Ledger
from clusters.models import Source as StoredSource
from clusters.workers import claims, run_claims
from tests.clusters.pages.test_hostile_names import HOSTILE, dangerous_markup
from tests.rehearsals import test_rehearsal_series as states
from tests.support.responses import text

PAGE = "/clusters/ams/rehearsals/"


@pytest.fixture(autouse=True)
def in_this_process(monkeypatch):
    """Use the test's transaction, and start no process."""

    async def call(function, *args, **limits):
        return function(*args)

    for module in (rehearsal_worker, claims):
        monkeypatch.setattr(module, "in_database_thread", lambda function, *args: sync_to_async(function)(*args))
    monkeypatch.setattr(rehearsal_worker, "call_with_low_priority", call)


@pytest.fixture
def nightly(cluster, alice):
    AlertAddress.objects.create(name="On call", service="email", least_level=2, created_at=timezone.now())
    alice.post(f"{PAGE}nights/", {"hour": " 2"})
    observe(cluster, states.cluster())


def observe(cluster, state):
    now = timezone.now()
    term = lease.acquire(cluster.pk, "a-test", now)
    ledger.commit(cluster.pk, term, Observation(now, state, sources=(Source("engine", now),)), (), now, Pace())
    lease.release(cluster.pk, term)


def step(process="one"):
    async_to_sync(rehearsal_worker.RehearsalWorker(process, pause_s=0.01).step)()


def run(client):
    client.post(f"{PAGE}start/")
    step()
    return text(client.get(PAGE))


def night():
    """Let a night pass, which two processes notice, and return the alerts so far."""
    NightlyDrill.objects.update(last_night=date(2020, 1, 1))
    for process in ("one", "two"):
        nights.request_due(timezone.now())
        step(process)
    return list(AlertMessage.objects.order_by("pk").values_list("subject", flat=True))


def test_one_click_gives_the_report_with_a_tried_change(cluster, alice, bob):
    observe(cluster, states.pinned(states.cluster()))
    for _click in range(2):
        alice.post(f"{PAGE}start/")
    assert "The run waits for its turn." in text(alice.get(PAGE))
    step()
    assert alice.get(f"{PAGE}progress/").headers["HX-Refresh"] == "true"
    page = text(bob.get(PAGE))
    assert "1 role has too few possible owners" in page
    assert "2 roles restart within" in page
    assert "Accept…" not in page
    assert DrillRun.objects.count() == AuditEntry.objects.filter(event="run-started").count() == 1


@pytest.mark.slow
def test_table_is_a_csv_file(cluster, alice):
    async def read(response):
        return b"".join([chunk async for chunk in response]).decode()

    observe(cluster, states.cluster())
    run(alice)
    lines = async_to_sync(read)(alice.get(f"{PAGE}{DrillRun.objects.get().pk}.csv")).splitlines()
    assert lines[1].split(",")[2:5] == ["Survives", "2", "0"]


@pytest.mark.slow
def test_names_stay_text(cluster, alice):
    state = states.pinned(states.cluster())
    observe(
        cluster, states.changed(state, (replace(item, name=HOSTILE) for item in (*state.all(Role), *state.all(Node))))
    )
    assert "possible owners" in run(alice)
    assert not dangerous_markup(alice.get(PAGE).content.decode())


def test_cancelling_stops_the_work(cluster, alice, monkeypatch):
    async def cancelled_meanwhile(*args, on_progress, **limits):
        row = await DrillRun.objects.aget()
        await sync_to_async(alice.post)(f"{PAGE}{row.pk}/cancel/")
        await asyncio.Event().wait()

    monkeypatch.setattr(rehearsal_worker, "call_with_low_priority", cancelled_meanwhile)
    assert "The run was cancelled." in run(alice)


@pytest.mark.slow
def test_run_of_a_stopped_process_is_taken_over_but_not_without_end(cluster, alice):
    observe(cluster, states.cluster())
    for attempts, expected in ((1, "survived the loss of any one node"), (3, "stopped three times")):
        alice.post(f"{PAGE}start/")
        unfinished = DrillRun.objects.filter(ended_at=None)
        unfinished.update(process="other", attempts=attempts, seen_at=timezone.now(), progress=40)
        step()
        assert 'value="40"' in alice.get(PAGE).content.decode()
        unfinished.update(seen_at=timezone.now() - 2 * run_claims.ABANDONED)
        step()
        assert expected in text(alice.get(PAGE))


@pytest.mark.thorough
def test_worse_night_sends_one_alert_also_after_a_run_during_the_day(cluster, alice, nightly):
    assert night() == []
    observe(cluster, states.pinned(states.cluster()))
    assert "0 lost, now worse" in run(alice)
    assert night() == night() == ["[Simulated] T survives less than in the last rehearsal"]
    assert "1 role stays offline." in AlertMessage.objects.get().text
    assert DrillRun.objects.filter(is_nightly=True).count() == 3


@pytest.mark.slow
def test_new_machines_on_a_volume_send_no_alert(cluster, nightly):
    night()
    observe(cluster, states.cluster(machines=9))
    assert night() == []


@pytest.mark.slow
def test_the_figure_counts_each_rehearsal_that_loses_more_than_before(cluster, alice, nightly):
    assert "<b>0</b><span>worse than before" in run(alice)
    observe(cluster, states.cluster(machines=9))
    page = run(alice)
    assert "lost, now worse" in page
    assert f"<b>{page.count('lost, now worse')}</b><span>worse than before" in page


@pytest.mark.slow
def test_night_without_a_result_does_not_hide_the_next_loss(cluster, nightly):
    night()
    state = states.cluster()
    observe(cluster, states.changed(state, [replace(node, memory_mb=None) for node in state.nodes()]))
    assert night() == []
    observe(cluster, states.pinned(state))
    assert len(night()) == 1


@pytest.mark.thorough
def test_accepted_loss_sends_no_alert_until_it_grows(cluster, alice, nightly):
    night()
    observe(cluster, states.pinned(states.cluster()))
    run(alice)
    row = DrillRun.objects.first()
    address = f"{PAGE}{row.pk}/accept/?row="
    statuses = [
        alice.post(address + outcome.case.key, {"reason": "Licence"}).status_code
        for outcome in rehearsal_runs.report_of(row).outcomes
    ]
    assert statuses.count(302) == 3  # the other rows have no loss
    page = text(alice.get(PAGE))
    assert "Accepted by alice: Licence" in page
    assert "What to change" not in page
    assert night() == []
    observe(cluster, states.pinned(states.pinned(states.cluster()), "VM-0004"))
    assert len(night()) == 1
    alice.post(f"{address}patching:", {"withdraw": "yes"})
    assert "Accepted by" not in text(alice.get(PAGE))


@pytest.mark.slow
def test_night_that_could_not_run_is_shown_and_reported_once(cluster, alice, nightly, monkeypatch):
    night()
    monkeypatch.setattr(rehearsal_worker, "RESPONSE_TIME", timedelta(0))
    StoredSource.objects.update(seen_at=timezone.now() - timedelta(hours=1))
    assert night() == night() == ["[Simulated] The nightly rehearsals of T could not run"]
    page = text(alice.get(PAGE))
    assert "The nightly rehearsals could not run. The cluster did not respond" in page
    assert "The report below is older" in page


@pytest.mark.slow
def test_night_that_a_restart_has_interrupted_waits_until_the_cluster_responds(cluster, nightly):
    before = timezone.now() - timedelta(hours=1)
    DrillRun.objects.create(cluster=cluster, is_nightly=True, requested_at=before, seen_at=before, attempts=1)
    StoredSource.objects.update(seen_at=before)
    step()
    assert DrillRun.objects.get().ended_at is None
    observe(cluster, states.cluster())
    step()
    assert rehearsal_runs.report_of(DrillRun.objects.get())
    assert not AlertMessage.objects.exists()


@pytest.mark.slow
def test_missed_night_is_shown_and_waits_for_an_open_run(alice, nightly):
    NightlyDrill.objects.update(last_night=date(2020, 1, 1))
    alice.post(f"{PAGE}start/")
    nights.request_due(timezone.now())
    assert "The rehearsals of last night have not run." in text(alice.get(PAGE))
    step()
    nights.request_due(timezone.now())
    assert DrillRun.objects.get(ended_at=None).is_nightly


@pytest.mark.parametrize(
    ("hour", "last", "expected"), [(1, 9, False), (2, 9, True), (2, 10, False), (1, 8, True), (2, 20, True)]
)
def test_night_is_due_from_its_hour(hour, last, expected):
    assert is_due(2, date(2026, 12, last), datetime(2026, 12, 10, hour, tzinfo=UTC)) is expected


def test_nights_need_an_hour_and_can_be_ended(alice, nightly):
    assert alice.post(f"{PAGE}nights/", {"hour": "24"}).status_code == 400
    assert "Every night at 02:00" in text(alice.get(PAGE))
    alice.post(f"{PAGE}nights/", {"hour": "2", "off": "yes"})
    assert not NightlyDrill.objects.exists()


@pytest.mark.slow
def test_buttons_of_a_copy_stay_on_the_copy(cluster, alice):
    state = states.pinned(states.cluster())
    observe(cluster, state)
    copy = create_copy(cluster, User.objects.create_superuser("root"), "Copy")
    Grant.objects.update_or_create(
        user__username="alice",
        cluster=copy,
        defaults={"user": User.objects.get(username="alice"), "tier": Grant.Tier.OPERATOR},
    )
    page = reverse("rehearsals", args=[copy.slug])
    alice.post(f"{page}start/")
    observe(copy, state)
    step()
    html = alice.get(page).content.decode()
    assert 'href="/clusters/copy/roles/?sel=VM-0001"' in html
    assert set(re.findall('"(/clusters/ams/[^"]*)', html)) == {"/clusters/ams/", PAGE}
    assert alice.post(f"{page}nights/", {"hour": "2"}).status_code == 409


@pytest.mark.thorough
def test_worse_night_is_an_incident_until_it_is_better_or_accepted(cluster, alice, nightly, monkeypatch):
    monkeypatch.setattr("clustermgr.rehearsals.services.endings.KEPT_RUNS", 1)

    def open_incidents():
        term = lease.acquire(cluster.pk, "a-test", timezone.now())
        Evaluator(cluster.pk, term).evaluate(Ledger.objects.get(), {}, timezone.now())
        lease.release(cluster.pk, term)
        return list(Incident.objects.filter(ended_at=None, kind="rehearsals").values_list("rule", flat=True))

    night()
    assert "Survives" in text(alice.get("/clusters/ams/"))
    observe(cluster, states.pinned(states.cluster()))
    for _same_result in range(2):
        night()
        assert open_incidents() == ["rehearsal-worse"]
    assert "survives less than before" in text(alice.get("/handover/"))
    bell, _main, cards = alice.get("/").text.partition('id="main"')
    assert all("survives less than before" in part for part in (bell, cards))
    assert "cases are not survived" in text(alice.get("/clusters/ams/"))
    row = DrillRun.objects.first()
    for outcome in rehearsal_runs.report_of(row).outcomes:
        alice.post(f"{PAGE}{row.pk}/accept/?row={outcome.case.key}", {"reason": "Licence"})
    assert open_incidents() == []
    AcceptedLoss.objects.all().delete()
    observe(cluster, states.cluster())
    run(alice)
    assert open_incidents() == []


def test_the_report_says_what_has_become_better(cluster, alice):
    observe(cluster, states.pinned(states.cluster()))
    assert "Better than" not in run(alice)
    observe(cluster, states.cluster())
    assert "Better than in the earlier run" in run(alice)


def test_a_volume_counts_by_its_groups_and_a_move_is_offered_until_it_is_done():
    single = Outcome(Case(RehearsalKind.VOLUME, "a", "A"), RehearsalVerdict.LOSES, lost=25)
    group = Outcome(Case(RehearsalKind.VOLUME, "b", "B"), RehearsalVerdict.LOSES, lost=24, lost_groups=1)
    cure = Cure(SuggestedChange.MOVE_STORAGE, group, single, role=Subject("web", "web"))
    report = Report((single, group), (Finding(Obstacle.ONE_VOLUME, (group.case,), 2, cure=cure),), 49, 2)
    for moved in ("web", "other"):
        shown = present_rehearsals(Compared(report, {}, {}, {}, {}), "ams", {("move-storage", moved)})
        assert shown.findings[0].is_done is (moved == "web")
    assert "If volume B fails, 1 group loses all its machines." in shown.answer
    assert [figure.count for figure in shown.figures] == [1, 1, 0, 0]
