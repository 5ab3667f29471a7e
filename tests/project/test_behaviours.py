"""docs/reference/behaviours.md has every id that code, tests and documents cite, and each has a scenario."""

import re

import pytest

from tests.support.source_code import EVERYTHING, ROOT, static_files

pytestmark = pytest.mark.slow

ID = re.compile(r"(?<![#\w])[FPDQRCL]\d\d(?!\w)")
ROW = re.compile(r"^\| ([A-Z]\d\d) \|(.*)$", flags=re.MULTILINE)
BEHAVIOURS = dict(ROW.findall((ROOT / "docs/reference/behaviours.md").read_text(encoding="utf-8")))
SCENARIOS = sorted(path.name for path in (ROOT / "tests" / "scenarios").glob("*.txt") if ID.match(path.name))


def test_every_id_that_is_cited_is_listed():
    cited = {found for text in _texts() for found in ID.findall(text)}
    assert not cited - BEHAVIOURS.keys()


def test_every_behaviour_has_a_scenario():
    assert not BEHAVIOURS.keys() - {path[:3] for path in SCENARIOS}


def test_every_scenario_with_an_id_belongs_to_a_behaviour():
    assert not [path for path in SCENARIOS if path[:3] not in BEHAVIOURS]


def test_nothing_cites_a_document_that_does_not_exist():
    removed_document = re.compile(chr(0xA7) + r"|\bfcm [A-Z]|\b(fcm|ui|users)[.]md")
    assert not [
        line
        for text in _texts()
        if removed_document.search(text)
        for line in text.split("\n")
        if removed_document.search(line)
    ]


def _texts():
    python = [(folder, "*.py") for folder in EVERYTHING]
    for folder, pattern in (*python, ("docs", "*.md"), ("templates", "*")):
        yield from (path.read_text(encoding="utf-8") for path in (ROOT / folder).rglob(pattern) if path.is_file())
    yield from (path.read_text(encoding="utf-8") for path in static_files("*.css", "*.js"))
