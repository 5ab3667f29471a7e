"""The lab's switches, the documents and the self-test follow the table of assumptions."""

import os
import re

import pytest

from clustermgr.backends.windows.selftest.run import report
from clustermgr.backends.windows.words.assumptions import ASSUMPTIONS
from clustermgr.connections.presenters.self_test import TITLES, result_groups, summary
from clusters.presenters.words.sentences import CATALOGUE
from tests.backends.windows.selftest.running import measure
from tests.support.source_code import ROOT
from tests.winlab.control import Control
from tests.winlab.disagreeing.switches import SWITCHES, disagree
from tests.winlab.lab import Lab

COLUMNS = {
    "assumption": lambda name, entry: entry.claim,
    "if it is false": lambda name, entry: entry.if_false,
    "remedy": lambda name, entry: entry.remedy,
    "switch": lambda name, entry: f"none: {entry.why_no_switch}" if entry.why_no_switch else f"`{name}`",
}


def test_the_readme_of_the_lab_has_the_current_table():
    """The header in the document chooses the columns."""
    path = ROOT / "tests/winlab/README.md"
    text = path.read_text(encoding="utf-8")
    table = re.search(r"^\| (assumption \|.*) \|\n(\|.*\n)*", text, re.MULTILINE)
    columns = table[1].split(" | ")
    rows = ([str(COLUMNS[column](*entry)) for column in columns] for entry in ASSUMPTIONS.items())
    current = f"| {table[1]} |\n{'|---' * len(columns)}|\n" + "".join(f"| {' | '.join(row)} |\n" for row in rows)
    if os.environ.get("WRITE_ASSUMPTIONS"):
        path.write_text(text.replace(table[0], current), encoding="utf-8")
    assert f"{current}\n" in path.read_text(encoding="utf-8"), "run this test with WRITE_ASSUMPTIONS=1"


def test_each_assumption_has_a_switch_or_says_why_not():
    assert SWITCHES.keys() == {name for name, entry in ASSUMPTIONS.items() if not entry.why_no_switch}


def test_the_table_names_only_results_that_exist():
    named = {sign for entry in ASSUMPTIONS.values() for sign in (entry.confirmed_by, *entry.refuted_by) if sign}
    assert named <= {*CATALOGUE, *TITLES}


def test_a_line_of_the_lab_sets_all_its_switches_or_none():
    lab = Lab.sized(nodes=2, machines=1)
    with pytest.raises(ValueError, match="no switch other"):
        Control([lab]).carry_out("disagree notifications other")
    assert not lab.nodes["N2"].loses_events
    Control([lab]).carry_out("disagree subscription update-task")
    assert lab.nodes["N2"].failing == ("Watch-WsfcCluster", "Start-ScheduledTask")


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("false", [(), ("subscription", "machine-list", "migration-status", "counters")])
async def test_the_self_test_names_the_false_assumptions_with_their_remedies(winlab, false):
    lab = winlab(nodes=2, machines=2)
    disagree(lab, *false)
    sections = report(await measure(lab)).sections
    texts = {row.title: row.text for row in result_groups(sections)[-1].rows}
    said = {name: texts[f"Assumed: {entry.claim}"] for name, entry in ASSUMPTIONS.items()}
    del said["fast-reads"]  # depends on this computer
    assert {name for name, text in said.items() if text.startswith("Not true")} == set(false)
    assert all(said[name].endswith(str(ASSUMPTIONS[name].remedy)) for name in (*false, "second-hop"))
    assert said["endpoint"] == "The replies of this cluster confirm this."
    assert summary(sections) == summary(sections[:-1])
