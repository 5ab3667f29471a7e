"""The pages of the validation: choose tests, follow a run, cancel it, and read its report."""

import re
from dataclasses import replace
from datetime import timedelta
from io import StringIO

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone, translation

from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.failover import NAME as FAILOVER
from clustermgr.maintenance.models import ValidationRun
from clustermgr.maintenance.services import validation as runs
from clustermgr.maintenance.services.validation import run_of
from clustermgr.maintenance.worker.runs import validation_worker
from clusters.domain import codec
from clusters.domain.items import Node, Resource, Role
from clusters.domain.operations import Status
from clusters.domain.states import NodeState
from clusters.ledger import snapshots
from clusters.models import Claim, Cluster, Operation, Source
from clusters.operations import retention
from clusters.presenters.current_state import state_of
from tests.clusters.pages.test_hostile_names import HOSTILE, dangerous_markup
from tests.support import sample_cluster
from tests.support.menus import whole_menu
from tests.support.responses import text

PLAN = "/clusters/ams/validation/"
TESTS = ["node-states", "node-memory", "quorum"]
DISK = "csv-01"


def start(client: Client, *tests: str, **fields: str) -> ValidationRun:
    answer = client.post(PLAN, {"test": tests or TESTS, **fields})
    row = ValidationRun.objects.get(ended_at=None)
    assert answer.headers["Location"] == reverse("validation-report", args=["ams", row.pk])
    return row


def finish(row: ValidationRun) -> ValidationRun:
    """Continue the run until it ends, or waits for an operation."""
    while runs.step(ValidationRun.objects.get(pk=row.pk)):
        pass
    row.refresh_from_db()
    return row


def page_of(client: Client, row: ValidationRun) -> str:
    return client.get(f"{PLAN}{row.pk}/").content.decode()


def selected(page: str) -> int:
    return len(re.findall(r'name="test" value="[\w-]+" checked>', page))


def test_all_tests_that_interrupt_nothing_are_selected(alice: Client) -> None:
    page = alice.get(PLAN).content.decode()
    assert page.count('name="test"') > 30
    assert page.count('name="test"') - 1 == selected(page)
    assert f'value="{FAILOVER}" data-interrupts aria-describedby' in page


@pytest.mark.slow
def test_a_run_becomes_a_report(alice: Client, bob: Client) -> None:
    row = start(alice)
    assert "Validation in progress" in page_of(bob, row)
    finish(row)
    assert row.ended_at
    assert [outcome.test for outcome in run_of(row).tested] == ["node-memory", "node-states", "quorum"]
    page = page_of(bob, row)
    assert "No test found a problem." in page
    assert "Started by alice" in page
    assert "Not selected" in page
    assert Operation.objects.get().action == runs.RECORDED_AS
    assert "Validate cluster" in bob.get("/clusters/ams/operations/").content.decode()


def test_a_finding_has_an_effect_and_a_remedy_with_its_action(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(Node("ams-hv06", "AMS-HV06", NodeState.DOWN),))
    page = page_of(alice, finish(start(alice)))
    assert "AMS-HV06 is down." in page
    assert "Then start its Cluster service." in page
    assert "/do/start-node?kind=node&amp;key=ams-hv06" in page
    assert page.index("1 test failed.") < page.index("Findings") < page.index("All tests")


def test_findings_about_preferred_owners_lead_to_their_roles(alice: Client, cluster: Cluster) -> None:
    role = state_of(cluster).find(Role, "sofs-01")
    assert role
    resource = Resource("share", "Share", role.id, possible_owners=("ams-hv01", "ams-hv02"))
    sample_cluster.store(cluster, instead=(replace(role, preferred_owners=("evicted", "ams-hv03")), resource))
    page = page_of(alice, finish(start(alice, "preferred-owners")))
    assert page.count('href="/clusters/ams/roles/?sel=sofs-01"') == 2


@pytest.mark.slow
def test_reports_are_compared_with_the_one_before(alice: Client, cluster: Cluster) -> None:
    node = state_of(cluster).find(Node, "ams-hv06")
    assert node
    finish(start(alice))
    sample_cluster.store(cluster, instead=(replace(node, state=NodeState.DOWN),))
    assert '<span class="tag">new</span>' in page_of(alice, finish(start(alice)))
    assert '<span class="tag">new</span>' not in page_of(alice, finish(start(alice)))
    sample_cluster.store(cluster)
    page = page_of(alice, finish(start(alice)))
    assert "AMS-HV06 is down." in page[page.index("Solved since the report of") :]


def test_readers_read_reports_and_start_none(alice: Client, bob: Client) -> None:
    assert bob.post(PLAN, {"test": TESTS}).status_code == 403
    row = start(alice)
    assert bob.post(f"{PLAN}{row.pk}/cancel/").status_code == 403
    finish(row)
    assert bob.get(f"{PLAN}{row.pk}/").status_code == 200
    assert bob.get(f"{PLAN}latest/").headers["Location"] == f"{PLAN}{row.pk}/"


def test_a_run_needs_a_test_and_only_one_is_open(alice: Client) -> None:
    refused = alice.post(PLAN, {"test": ["unknown"]})
    assert refused.status_code == 409
    assert "Select at least one test." in refused.content.decode()
    start(alice)
    assert "Another validation of this cluster" in alice.post(PLAN, {"test": TESTS}).content.decode()
    assert ValidationRun.objects.count() == 1
    assert Operation.objects.count() == 1


def test_a_cancelled_run_keeps_its_results(alice: Client) -> None:
    row = start(alice)
    runs.step(row)
    assert alice.post(f"{PLAN}{row.pk}/cancel/").status_code == 204
    row.refresh_from_db()
    assert row.ended_at
    assert [outcome.result for outcome in run_of(row).tested] == [
        ValidationVerdict.PASSED,
        ValidationVerdict.PASSED,
        ValidationVerdict.NOT_RUN,
    ]
    assert "The run was cancelled before this test." in page_of(alice, row)
    assert runs.step(row) is False or run_of(row).cancelled


@pytest.mark.slow
def test_the_same_tests_can_be_run_again(alice: Client) -> None:
    row = finish(start(alice))
    assert f"{PLAN}?again={row.pk}" in page_of(alice, row)
    page = alice.get(f"{PLAN}?again={row.pk}").content.decode()
    assert selected(page) == len(TESTS)
    assert alice.get(f"{PLAN}?again=²").status_code == 200
    assert alice.get(f"{PLAN}?again={'9' * 40}").status_code == 200


def test_another_process_continues_the_run(alice: Client, cluster: Cluster) -> None:
    row = start(alice)
    runs.step(row)
    cluster.ledger.__class__.objects.update(lease_holder="b")
    service = validation_worker("b")
    assert not service.step()  # the cluster has not responded to this process yet
    Source.objects.update(seen_at=timezone.now() + timedelta(seconds=1))
    while service.step():
        pass
    row.refresh_from_db()
    assert row.ended_at
    assert run_of(row).count(ValidationVerdict.PASSED) == len(TESTS)


def test_a_cluster_that_does_not_respond_has_no_results(alice: Client, cluster: Cluster) -> None:
    row = start(alice)
    Source.objects.update(failing_since=timezone.now(), error=codec.encode(state_of(cluster).cluster.hint))
    assert run_of(finish(row)).count(ValidationVerdict.NOT_RUN) == len(TESTS)
    assert alice.post(PLAN, {"test": TESTS}).status_code == 409


def test_a_report_of_another_version_says_so(alice: Client) -> None:
    row = start(alice)
    ValidationRun.objects.update(run={"$": "clusters.Validation", "tested": [{"test": 1}]})
    finish(row)
    assert row.ended_at
    assert row.run["tested"] == [{"test": 1}]
    assert "Another version of the console" in page_of(alice, row)
    assert alice.get(PLAN).status_code == 200


def end_move(status: Status = Status.SUCCEEDED) -> str:
    """End the present move of the disk as the controller does, and return its target."""
    operation = Operation.objects.exclude(status=Status.SUCCEEDED).exclude(status=Status.FAILED).get()
    Claim.objects.all().delete()
    Operation.objects.filter(pk=operation.pk).update(status=status)
    return str(operation.command["target"])


def test_a_failover_moves_the_disk_to_each_node_and_back(alice: Client) -> None:
    row = start(alice, FAILOVER, disk=DISK)
    targets = []
    while not finish(row).ended_at:
        targets.append(end_move(Status.FAILED if len(targets) == 1 else Status.SUCCEEDED))
    assert targets == ["ams-hv01", "ams-hv04", "ams-hv05", "ams-hv06", "ams-hv02"]  # AMS-HV03 is paused
    (tested,) = run_of(row).tested
    assert [finding.message.code for finding in tested.findings] == ["found-failover-failed"]
    assert "could not be moved to AMS-HV04" in page_of(alice, row)


def test_a_cancelled_failover_returns_the_disk(alice: Client) -> None:
    row = start(alice, FAILOVER, disk=DISK)
    finish(row)
    alice.post(f"{PLAN}{row.pk}/cancel/")
    assert not finish(row).ended_at
    targets = []
    while not finish(row).ended_at:
        targets.append(end_move())
    assert targets == ["ams-hv01", "ams-hv02"]
    assert run_of(row).count(ValidationVerdict.NOT_RUN) == 1


def test_a_failover_that_has_not_begun_is_simply_left_out(alice: Client) -> None:
    row = start(alice, "quorum", FAILOVER, disk=DISK)
    alice.post(f"{PLAN}{row.pk}/cancel/")
    row.refresh_from_db()
    assert row.ended_at
    assert Operation.objects.count() == 1


@pytest.mark.slow
def test_hostile_names_are_escaped_in_every_report(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, hostile=HOSTILE[:255])
    row = start(alice, *snapshot_tests(alice))
    finish(row)
    page = page_of(alice, row)
    assert "onerror" in page
    assert dangerous_markup(page) == []
    sheet = text(alice.get(f"{PLAN}{row.pk}.csv"))
    assert sheet.startswith("\ufeffResult,Category,Test,Found,Effect,Remedy")


def snapshot_tests(client: Client) -> list[str]:
    """Return the names of all tests on the page."""
    parts = client.get(PLAN).content.decode().split('name="test" value="')[1:]
    return [name for part in parts if (name := part.partition('"')[0]) != FAILOVER]


@pytest.mark.slow
def test_the_overview_and_the_menu_lead_to_the_report(alice: Client) -> None:
    assert "Not validated yet" in alice.get("/clusters/ams/").content.decode()
    row = finish(start(alice))
    assert f'href="{PLAN}{row.pk}/">No warnings</a>' in alice.get("/clusters/ams/").content.decode()
    menu = whole_menu(alice, "/clusters/ams/menu/cluster/self")
    assert "Validate cluster…" in menu
    assert f'href="{PLAN}latest/"' in alice.get(PLAN).text


def test_the_newest_report_is_kept(alice: Client, cluster: Cluster) -> None:
    for _ in range(2):
        finish(start(alice))
    long_ago = timezone.now() - timedelta(days=1000)
    ValidationRun.objects.update(ended_at=long_ago)
    retention.delete_old_records(cluster.pk, timezone.now())
    assert ValidationRun.objects.count() == 1


def test_a_deleted_user_cannot_move_disks_any_more(alice: Client) -> None:
    row = start(alice, FAILOVER, disk=DISK)
    User.objects.get(username="alice").delete()
    finish(row)
    assert row.ended_at
    assert run_of(row).count(ValidationVerdict.FAILED) == 1


@pytest.mark.parametrize("language", ["en", "nl"])
def test_the_command_prints_the_report(cluster: Cluster, language: str) -> None:
    out = StringIO()
    with translation.override(language), pytest.raises(SystemExit) as ended:
        call_command("validatecluster", "ams", stdout=out)
    assert ended.value.code == 1
    assert "GIS-01" in out.getvalue()
    Source.objects.update(seen_at=timezone.now() - timedelta(hours=1))
    snapshots._snapshots.clear()
    with pytest.raises(CommandError) as refused:
        call_command("validatecluster", "ams")
    assert refused.value.returncode == 2
    with pytest.raises(CommandError):
        call_command("validatecluster", "nowhere")
