"""ccon shows the interruptions, and sends the impact back when it has asked a person."""

import io
from copy import deepcopy

import pytest
from ccon.main import main

from tests.clients.command_line.scripted_api import CLUSTER, SCHEMA, TEXT, Answer

CHECKED = {"impact": "as checked", "interruptions": [{"detail": "Paused: A, B"}]}
ASKED = {"objects": ["N1"], "confirm": "N1"}


class Keyboard(io.TextIOWrapper):
    def isatty(self):
        return True


@pytest.fixture
def console(scripted):
    scripted.schema = deepcopy(SCHEMA)
    body = scripted.schema["paths"][f"{CLUSTER}/actions/evict"]["post"]["requestBody"]
    body["content"]["application/json"]["schema"]["properties"]["impact"] = TEXT
    return scripted


@pytest.fixture
def person(monkeypatch):
    monkeypatch.setattr("sys.stdin", Keyboard(io.BytesIO(b"N1\n"), encoding="utf-8"))


def test_a_person_confirms_the_interruptions_and_reads_the_difference(console, person, capsys):
    console.will_answer(CHECKED, Answer({"refused": [{"object": "N1", "detail": "C would stop too."}]}, 409))
    assert main(["evict", "N1"]) == 1
    check, request = console.received
    assert (check.query, request.query, request.body) == ({"check": ["yes"]}, {}, ASKED | {"impact": "as checked"})
    out, err = capsys.readouterr()
    assert not out
    assert err.index("Paused: A, B") < err.index("Type the name") < err.index("C would stop too.")


def test_an_emergency_waits_for_no_check(console, person):
    paths = console.schema["paths"]
    paths[f"{CLUSTER}/actions/fence"] = paths[f"{CLUSTER}/actions/evict"]
    assert main(["fence", "N1"]) == 0
    assert [request.body for request in console.received] == [ASKED]


def test_a_script_sends_only_the_impact_that_it_names(run, console):
    run("evict N1 --confirm N1")
    run("evict N1 --confirm N1 --impact own")
    assert [request.body for request in console.received] == [ASKED, ASKED | {"impact": "own"}]


def test_a_check_fails_if_the_token_may_not_request_the_action(run, console):
    console.will_answer({"may_request": False})
    assert run("evict N1 --check").code == 1


def test_a_check_shows_the_interruptions_in_words(run, console):
    console.will_answer(CHECKED)
    assert run("evict N1 --check").out == "Interruptions:\n  Paused: A, B\nThis was a check. Nothing has changed.\n"
