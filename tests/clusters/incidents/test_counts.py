"""Volumes are no roles in the counts of an incident, and a machine that kept its memory was not restarted."""

from dataclasses import replace

import pytest

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.services.report import report
from clusters.api.tasks.incident_values import describe_incident
from clusters.domain.states import RoleState
from clusters.incidents import records
from clusters.models import Incident as Row
from clusters.presenters.incidents.listing import present_incident_line
from clusters.presenters.pages.incident import present_incident
from tests.clusters.incidents.test_worker import INFO, WEB, console

__all__ = ("console",)

DB = replace(WEB, id="db", name="db")
VOLUME = replace(WEB, id="vol", name="vol", is_storage=True)
NO_QUORUM = replace(INFO, has_quorum=False, survives=0)


def stopped(role, status="off"):
    return replace(role, state=RoleState.OFFLINE, status=status)


def starting(role):
    return replace(role, state=RoleState.PENDING, status="starting")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("statuses", "headline", "text", "subject"),
    [
        (("off", "off"), "All 2 roles were restarted", "2 of 2 affected roles were restarted.", "2 roles restarted"),
        (("saved", "saved"), "All 2 roles were resumed", "2 of 2 affected roles were resumed.", "2 roles resumed"),
        (
            ("saved", "off"),
            "All 2 roles run again",
            "Of 2 affected roles, 1 restarted and 1 resumed.",
            "2 of 2 roles run again",
        ),
    ],
)
def test_after_a_lost_quorum(console, statuses, headline, text, subject):
    console.see(DB, VOLUME, at=10)
    console.see(NO_QUORUM, stopped(WEB, statuses[0]), stopped(DB, statuses[1]), stopped(VOLUME), at=60)
    console.see(INFO, starting(WEB), starting(DB), VOLUME, at=120)
    console.see(WEB, DB, at=130)
    assert console.evaluate(131) == []
    row, cluster = Row.objects.get(), console.books.cluster
    page, line = present_incident(cluster, row), present_incident_line(cluster, row)
    assert (page.answer.headline, line.text, line.roles) == (headline, text, "2")
    assert sorted(role.name for role in page.table.lines) == ["db", "web"]
    assert report(row, AlertStage.OVER).subject.endswith(subject)
    described = {role["id"]: role for role in describe_incident(cluster, row, {})["roles"]}
    assert {role["outcome"] for role in described.values()} == {"restarted"}
    assert (described["vol"]["is_workload"], described["web"]["resumed"]) == (False, statuses[0] == "saved")


@pytest.mark.parametrize(("between", "is_resumed"), [((), True), ((starting(WEB),), False)])
def test_a_machine_that_was_paused_for_its_storage(console, between, is_resumed):
    console.see(replace(WEB, status="paused-critical", severity=4), at=60)
    console.see(*between, at=70)
    console.see(WEB, at=80)
    assert console.evaluate(81) == []
    assert [role.is_resumed for role in records.affected_roles(Row.objects.get())] == [is_resumed]


def test_an_alert_does_not_say_that_unknown_roles_are_not_running(console):
    console.see(NO_QUORUM, replace(WEB, state=RoleState.UNKNOWN, status="unknown"), at=60)
    console.evaluate(61)
    message = report(Row.objects.get(), AlertStage.BEGAN)
    assert message.subject == "Lab has lost its quorum: 1 role unknown"
    assert message.sections[0].title == "Unknown: 1 role"


@pytest.mark.slow_variants
@pytest.mark.parametrize("status", ["paused-critical", "failed"])
def test_only_a_failed_machine_is_called_failed(console, status):
    console.see(replace(WEB, status=status, severity=4), at=60)
    console.evaluate(61)
    row = Row.objects.get()
    assert f"1 {status}." in present_incident_line(row.cluster, row).text
    assert [line.mark.word for line in present_incident(row.cluster, row).table.lines] == [status.capitalize()]
