"""Lists and histories as CSV files: the content of the page, for users who may see the page, without formulas."""

import csv
import re
from dataclasses import replace
from datetime import timedelta
from io import StringIO
from typing import Any

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.commands import SetNetwork
from clusters.domain.items import Network
from clusters.models import Cluster, LogEntry, Operation, Transition
from clusters.operations import services
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.sheets.sheets import HEADINGS, csv_text, without_formulas
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from tests.support.responses import text
from tests.support.sample_cluster import NOON


def sheet(browser: Client, address: str) -> list[list[str]]:
    """Return the lines of a CSV file, as a spreadsheet program reads them."""
    answer: Any = browser.get(address)
    assert answer["Content-Type"] == "text/csv; charset=utf-8"
    content = text(answer)
    assert content.startswith("\ufeff")
    return list(csv.reader(StringIO(content[1:])))


def moved(cluster: Cluster, cause: str, minutes: int, before: str = "ams-hv01") -> None:
    """Record that the machine DC-02 changed its owner node."""
    at = NOON - timedelta(minutes=minutes)
    Transition.objects.create(
        cluster=cluster, seq=1, at=at, recorded_at=at, kind="role", key="dc-02", what="owner", before=before,
        after="ams-hv02", cause=cause,
    )  # fmt: skip


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind", KINDS)
def test_every_list_can_be_downloaded(bob: Client, kind: str) -> None:
    lines = sheet(bob, f"/clusters/ams/sheets/{kind}.csv")
    own = HEADINGS.get(kind, {})
    columns = KINDS[kind].file_columns or KINDS[kind].columns
    shown = [str(own.get(column.name, column.label)) for column in columns if not column.is_measured]
    assert lines[0][: len(shown)] == shown
    assert {len(line) for line in lines} == {len(lines[0])}


def test_the_headings_of_operations_are_stable(bob: Client) -> None:
    headings = sheet(bob, "/clusters/ams/sheets/operation.csv")[0]
    assert {"Who", "Asked", "Reason"} <= set(headings)


def test_a_file_has_the_filter_of_its_page(bob: Client) -> None:
    assert [line[0] for line in sheet(bob, "/clusters/ams/sheets/role.csv?q=sofs")[1:]] == ["SOFS-01"]


@pytest.mark.slow
def test_a_file_contains_all_rows_of_a_long_list(bob: Client, cluster: Cluster) -> None:
    facts = {"level": 1, "code": 1201, "at": NOON, "seq": 1}
    LogEntry.objects.bulk_create(
        LogEntry(cluster=cluster, native_id=f"more-{number}", **facts) for number in range(700)
    )
    lines = sheet(bob, "/clusters/ams/sheets/event.csv?chip=information&offset=100&limit=5")
    assert len(lines) == 1 + LogEntry.objects.filter(cluster=cluster, level=1).count() > 700


def test_events_are_filtered_by_each_level(bob: Client, cluster: Cluster) -> None:
    page = bob.get("/clusters/ams/events/?chip=information").content.decode()
    assert "sheets/event.csv?chip=information" in page
    assert {line[0] for line in sheet(bob, "/clusters/ams/sheets/event.csv?chip=information")[1:]} <= {"Information"}


def test_moves_can_be_downloaded_newest_first(bob: Client, cluster: Cluster) -> None:
    for minutes, cause in ((30, "failover"), (20, "user")):
        moved(cluster, cause, minutes)
    lines = sheet(bob, "/clusters/ams/sheets/role/dc-02")
    assert [line[4] for line in lines] == ["Cause", "Manual", "Failover"]
    assert lines[2][:3] == ["2026-11-22 11:30:00", "AMS-HV01", "AMS-HV02"]


def test_moves_can_be_filtered_by_cause(bob: Client, cluster: Cluster) -> None:
    for minutes, cause in ((30, "failover"), (20, "user"), (10, "user")):
        moved(cluster, cause, minutes)
    page = bob.get("/clusters/ams/roles/dc-02?tab=history&cause=failover").content.decode()
    assert page.count('class="cause') == 1
    assert "sheets/role/dc-02?cause=failover" in page
    assert len(sheet(bob, "/clusters/ams/sheets/role/dc-02?cause=failover")) == 2


def test_the_number_of_moves_by_cause_ignores_the_filter(bob: Client, cluster: Cluster) -> None:
    for minutes, cause in ((30, "failover"), (20, "user"), (10, "user")):
        moved(cluster, cause, minutes)
    page = bob.get("/clusters/ams/roles/dc-02?tab=history&cause=drain").content.decode()
    assert all(f"{label}</button>" in page for label in ("Manual 2", "Failover 1", "Drain 0"))
    assert "No moves with this cause." in page


@pytest.mark.parametrize("name", ["=1+1", "+1", "-1", "@SUM(A1)", " =1", "\t=1", "\rx", "＝1"])
def test_a_name_is_never_a_formula(name: str) -> None:
    (line,) = csv.reader(StringIO("".join(csv_text([[name]]))[1:], newline=""))
    assert line[0].startswith("'")
    assert line[0].replace("'", "") == name


@pytest.mark.parametrize("name", ["SQL-PROD-01", "a=b", "", "30 min", "–"])
def test_ordinary_names_are_not_changed(name: str) -> None:
    assert without_formulas(name) == name


def test_an_owner_name_that_looks_like_a_formula_is_text(bob: Client, cluster: Cluster) -> None:
    moved(cluster, "outside", 5, before='=HYPERLINK("http://evil.example")')
    assert sheet(bob, "/clusters/ams/sheets/role/dc-02")[1][1].startswith("'=HYPERLINK")


def test_the_file_name_contains_cluster_list_and_date(bob: Client) -> None:
    header = bob.get("/clusters/ams/sheets/role.csv")["Content-Disposition"]
    assert header.startswith('attachment; filename="ams-roles-')


def test_there_is_no_file_for_other_objects(bob: Client) -> None:
    assert bob.get("/clusters/ams/sheets/grant.csv").status_code == 404


def test_headings_are_in_the_language_of_the_user(bob: Client) -> None:
    bob.cookies["django_language"] = "nl"
    assert sheet(bob, "/clusters/ams/sheets/role.csv")[0][:2] == ["Naam", "Status"]


def test_the_file_of_operations_contains_the_reasons(alice: Client, cluster: Cluster) -> None:
    send_dialog(
        alice,
        "/clusters/ams/do/shut-down?kind=role",
        {"key": "dc-02", "reason": "firmware, CHG-20817", "token": "once"},
    )
    heads, line = sheet(alice, "/clusters/ams/sheets/operation.csv")
    assert dict(zip(heads, line, strict=True))["Reason"] == "firmware, CHG-20817"


def test_the_file_of_operations_contains_the_old_and_the_new_name_of_a_network(alice: Client, cluster: Cluster) -> None:
    """The id of a simulated network is its first name, so that it must not be replaced by the present one."""
    before = Network("Heartbeat", "Heartbeat")
    sample_cluster.store(cluster, instead=(before,))
    user = User.objects.get(username="alice")
    services.request(cluster, SetNetwork("Heartbeat", (("name", "Herzschlag"),)), user)
    sample_cluster.store(cluster, instead=(replace(before, name="Herzschlag"),))
    heads, line = sheet(alice, "/clusters/ams/sheets/operation.csv")
    assert dict(zip(heads, line, strict=True))["Settings"] == "Name: Heartbeat → Herzschlag"


@pytest.mark.parametrize("begins", ["=1+1", "+1", "-1", "@SUM(A1)"])
def test_no_cell_becomes_a_formula_with_another_separator(begins: str) -> None:
    for line in (
        f"maintenance;{begins};",
        f"maintenance;  {begins}",
        f"maintenance, {begins}",
        f"maintenance\t{begins}",
        f"maintenance\n{begins}",
    ):
        for separator in ",;":
            written_line = "".join(csv_text([[line]], separator))
            assert not [cell for cell in re.split(r"[,;\t\r\n]", written_line) if cell.strip().startswith(begins)]


def test_a_file_with_semicolons_is_available(bob: Client) -> None:
    address = "/clusters/ams/sheets/role.csv?q=sofs"
    lines = text(bob.get(f"{address}&separator=semicolon")).splitlines()
    bob.cookies["separator"] = "semicolon"
    assert text(bob.get(address)).splitlines() == lines
    assert lines[0].startswith("\ufeffName;Status;Type;")
    assert lines[1].startswith("SOFS-01;")


def test_the_file_of_operations_contains_the_changes(alice: Client, cluster: Cluster) -> None:
    alice.post("/clusters/ams/do/set-priority?kind=role&key=dc-02", {"priority": "1000", "token": "one"})
    alice.post("/clusters/ams/do/set-offline-action?kind=role&key=ca-01", {"action": "3", "token": "two"})
    alice.post("/clusters/ams/do/live-migrate?kind=role&key=mon-01", {"target": "ams-hv01", "token": "three"})
    moved = Operation.objects.get(subject="mon-01")
    Transition.objects.create(
        cluster=cluster, seq=1, at=NOON, recorded_at=NOON, kind="role", key="mon-01", what="owner", before="ams-hv04",
        after="ams-hv01", cause="user", operation=moved,
    )  # fmt: skip
    heads, *lines = sheet(alice, "/clusters/ams/sheets/operation.csv")
    assert heads[7:11] == ["Reason", "Settings", "From", "To"]
    assert {line[1]: line[8:11] for line in lines} == {
        "DC-02": ["Startup priority: High → Low", "", ""],
        "CA-01": ["Offline action: Save → Shut down (forced)", "", ""],
        "MON-01": ["", "AMS-HV04", "AMS-HV01"],
    }


@pytest.mark.parametrize(("cause", "method"), [("failover", "Restart"), ("failback", "Move"), ("drain", "Drain")])
def test_a_move_without_an_observed_method_has_that_of_its_cause(
    bob: Client, cluster: Cluster, cause: str, method: str
) -> None:
    moved(cluster, cause, 5)
    heading, newest, *_ = sheet(bob, "/clusters/ams/sheets/role/dc-02")
    assert newest[heading.index("How")] == method
