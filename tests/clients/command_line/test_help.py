"""Help and suggestions lead to the right command, with the schema of the real console."""

import json
import subprocess
import sys

import pytest
from ccon.commands import commands_of
from ccon.help.forms import USUAL_FORMS
from ccon.help.overview import OTHER_TOPICS, TASKS
from ccon.help.suggestions import command_advice
from ccon.own_commands import OWN

from tests.clients.command_line import PACKAGE
from tests.clients.command_line.scripted_api import Answer
from tests.clusters.api.committed_schema import FILE


@pytest.fixture(scope="module")
def schema():
    return json.loads(FILE.read_text(encoding="ascii"))


@pytest.fixture(scope="module")
def commands(schema):
    return {**commands_of(schema), **OWN}


@pytest.fixture
def console(scripted, schema):
    scripted.schema = schema
    return scripted


def test_help_fits_on_one_screen(run, console, commands, monkeypatch):
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    lines = run("help").out.splitlines()
    assert len(lines) < 24
    assert max(map(len, lines)) < 80
    named = (*" ".join(TASKS.values()).split(), *OTHER_TOPICS, *USUAL_FORMS, *USUAL_FORMS.values())
    assert not [name for name in named if tuple(name.split()) not in commands]


@pytest.mark.slow
@pytest.mark.parametrize("line", ["help all", "help"])
def test_all_commands_are_listed_on_request_and_in_a_pipe(run, console, commands, line):
    text = run(line).out
    assert not [command.words for command in commands.values() if f"\n  {' '.join(command.words)} " not in text]


def test_of_two_forms_for_one_thing_the_help_leads_to_one(run, console):
    topics, _heading, other_forms = run("help all").out.partition("Commands that have a more usual form:")
    assert "\n  alert-silences create " in topics
    assert "\n  silences create " not in topics
    assert "silences create See alert-silences." in " ".join(other_forms.split())
    assert "The usual one is: ccon machines settings change" in run("set-machine --help").out


def test_no_two_commands_have_the_same_line(commands):
    summaries = [command.summary for words, command in commands.items() if words == command.words]
    assert not {summary for summary in summaries if summaries.count(summary) > 1}


@pytest.mark.slow
def test_an_action_is_explained_with_its_effect_and_an_example(run, console):
    text = " ".join(run("live-migrate --help").out.split())
    assert "keeps running while its memory is copied" in text
    assert "ccon -c amsterdam live-migrate APP-PROD-01 --target AMS-HV03 --wait" in text
    assert "OBJECT" not in run("set-cluster --help").out
    assert "break-power" not in run("help node").out


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("drain", "pause-drain"), ("start", "start-role"), ("stop", "shut-down"), ("vms", "machines"),
        ("node", "nodes"),
        ("list vms", "list machines"), ("snapshot", "create-checkpoint"), ("live-migrat", "live-migrate"),
    ],
)  # fmt: skip
def test_an_unknown_command_gets_a_suggestion(commands, typed, meant):
    assert command_advice(tuple(typed.split()), commands).startswith(f"Did you mean {meant}")


def test_errors_name_the_cluster_and_the_option(run, scripted):
    scripted.will_answer(Answer({"code": "not-found", "field": "cluster", "remedy": "Did you mean amsterdam?"}, 404))
    assert "ccon: There is no cluster 'ams', or this token may not see it. Did you mean amst" in run("machines").err
    scripted.will_answer(Answer({"code": "api-invalid-value", "detail": "memory_mb is not valid: Too low."}, 422))
    assert run("configure A").err == "ccon: --memory-mb is not valid: Too low. See: ccon configure --help\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "offered"), [("--columns name,cpu", "name,cpus"), ("--sort -memory_mb", "-memory_mb"), ("--tag w", "web")]
)
def test_columns_and_tags_are_completed(run, console, monkeypatch, typed, offered):
    console.will_answer({"items": [{"tags": ["web"]}, {"tags": None}]})
    monkeypatch.setenv("CCON_WORDS", f"ccon machines {typed}".replace(" ", "\n"))
    assert offered in run("complete").out.split()


@pytest.mark.slow
def test_the_slow_modules_are_loaded_only_for_a_request():
    command = [sys.executable, "-S", "-c", "import sys, ccon.running; print(*sys.modules)"]
    loaded = subprocess.run(command, cwd=PACKAGE, capture_output=True, text=True, timeout=60, check=True).stdout.split()
    assert not {"ssl", "urllib.request", "http.client"}.intersection(loaded)


def test_a_list_of_all_clusters_does_not_replace_that_of_one(commands):
    assert commands["incidents",].path == "clusters/{cluster}/incidents"
    assert commands["incidents-all",].path == "incidents"


@pytest.mark.slow
@pytest.mark.parametrize(("line", "query"), [("search x", {"q": ["x"]}), ("nodes --sort -name", {"sort": ["-name"]})])
def test_the_order_of_the_console_stays(run, console, line, query):
    console.will_answer({"items": [{"id": name, "name": name} for name in "ba"]})
    assert run(f"{line} --ids").out == "b\na\n"
    assert console.received[0].query == {**query, "limit": ["1000"]}


@pytest.mark.slow
def test_findings_of_housekeeping_name_their_cluster(run, console):
    console.will_answer({"items": [{"id": "1", "cluster": "utrecht", "name": "old.vhdx"}]})
    assert "utrecht" in run("housekeeping").out


def test_only_the_states_of_a_cluster_can_be_too_old(commands):
    states = ("machines", "machines show", "machines checkpoints", "nodes", "capacity", "properties")
    records = ("clusters", "clusters show", "incidents", "operations", "events")
    offering = [line for line in (*states, *records) if commands[tuple(line.split())].option("allow-old-data")]
    assert tuple(offering) == states
