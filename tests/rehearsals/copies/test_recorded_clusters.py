"""The recording of a Windows cluster as a simulated copy."""

import json
from datetime import UTC, datetime

import pytest
from django.contrib.auth.models import User

from clustermgr.backends.simulator.machines.rehearsals import MACHINES
from clustermgr.backends.simulator.rehearsals.series import run_all
from clustermgr.backends.windows.recorder.replay import recorded_state
from clustermgr.backends.windows.recorder.script import script_text
from clustermgr.rehearsals.domain.cases import cases_of
from clustermgr.rehearsals.domain.judged import verdict_on_case
from clustermgr.rehearsals.domain.results import RehearsalVerdict
from clustermgr.server.backend_table.setup_check import checked
from clustermgr.server.backend_table.setups import engine_from_setup, write_setup
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.recorded import INCOMPLETE, RECORDED
from clusters.models import Copy
from clusters.presenters.words.sentences import sentence
from tests.rehearsals.copies.originals import browser_of, start
from tests.rehearsals.copies.test_cluster_files import upload
from tests.support.source_code import ROOT

FOLDER = ROOT / "tests/backends/windows/recordings"
TEXT = (FOLDER / "lab-complete.json").read_text(encoding="utf-8")
NOW = datetime(2026, 1, 5, tzinfo=UTC)


def copy_of(text):
    return engine_from_setup(checked(text.encode()).setup).state()


def without(name, way="failed"):
    recording = json.loads(TEXT)
    for call in recording["calls"]:
        tables = {table["table"]: table for table in call["tables"]}
        if name in tables:
            tables[name]["rows"] = []
            if way == "failed":
                tables["problems"]["rows"].append([name, "AccessDenied", "text1"])
            if way == "refused":
                call.update(error={"id": ""}, tables=[])
    return json.dumps(recording)


def good_outcomes(state):
    outcomes = run_all(state, NOW, UTC, MACHINES, lambda percent: None).outcomes
    return [outcome for outcome in outcomes if outcome.verdict is RehearsalVerdict.SURVIVES or outcome.is_expected]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be"])
def test_a_recording_is_read_as_windows_saves_it(encoding):
    assert checked(f"\n{TEXT}".replace("\n", "\r\n").encode(encoding)).setup == checked(TEXT.encode()).setup


def test_a_complete_recording_gets_the_verdicts_of_its_original():
    original = recorded_state(TEXT)[0]
    copy = copy_of(TEXT)
    assert copy.cluster.remarks == (RECORDED,)
    for case in cases_of(original):
        assert (
            verdict_on_case(OutageAnalysis(copy), case, {}).answer
            == verdict_on_case(OutageAnalysis(original), case, {}).answer
        )
    assert {outcome.verdict for outcome in good_outcomes(copy)} == {RehearsalVerdict.SURVIVES, RehearsalVerdict.LOSES}
    assert margin(copy).certain


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("table", "way", "gap"),
    [
        ("access", "empty", "storage"), ("volumes", "refused", "storage"), ("quorum", "failed", "quorum"),
        ("rules", "failed", "rules"), ("dependencies", "empty", "dependencies"), ("owners", "empty", "owners"),
        ("host", "refused", "nodes"), ("drives", "failed", "nodes"), ("hardware", "empty", "machines"),
        ("interfaces", "empty", "networks"),
    ],
)  # fmt: skip
def test_a_missing_fact_is_named_and_nothing_survives(table, way, gap):
    copy = copy_of(without(table, way))
    assert f"recording-lacks-{gap}" in {remark.code for remark in copy.cluster.remarks}
    assert good_outcomes(copy) == []
    assert not margin(copy).for_one_node.is_yes


def test_a_copy_of_the_copy_stays_incomplete_without_giving_names_away():
    copy = copy_of(without("host"))
    assert copy_of(write_setup(copy, NOW, UTC, "again")).cluster.remarks == copy.cluster.remarks
    assert copy_of(write_setup(copy, NOW, UTC, "again", True)).cluster.remarks == (INCOMPLETE, RECORDED)


WRONG = {
    "cut off or damaged in line": TEXT[:9000],
    "not a recording": "[1]",
    "Choose the JSON file": script_text(),
    "does not know the format": '{"format": 99, "calls": []}',
    "contains no cluster": without("nodes", "refused"),
    "missing or were changed": '{"format": 1, "calls": [5]}',
    "Choose the unchanged file": without("groups"),
}


@pytest.mark.parametrize("reason", WRONG)
def test_a_wrong_file_gets_its_reason(reason):
    assert reason in sentence(checked(WRONG[reason].encode()))


@pytest.mark.thorough
@pytest.mark.django_db(transaction=True)
def test_the_pages_offer_the_script_and_say_what_its_file_lacks():
    browser = browser_of(User.objects.create_superuser("root"))
    assert browser.get("/clusters/add/file/script/").text.splitlines() == script_text().splitlines()
    address = upload(browser, without("access").encode("utf-16")).headers["Location"]
    start(Copy.objects.get().cluster)
    for page in (address, f"{address}rehearsals/"):
        assert "The recording lacks disks" in browser.get(page).text
