"""Tables, JSON and ids, also with hostile names."""

import json

import pytest

from tests.clients.command_line.scripted_api import Answer

HOSTILE = "a\x1b[2J\x9b\r\n\u202e\ud800b"
SHOWN = r"a\x1b[2J\x9b\r\n\u202e\ud800b"


def page(*names, **more):
    return {"items": [{"id": name, "name": name, "cpus": None} for name in names], "next": None, **more}


def test_a_table_has_all_pages_in_natural_order(run, scripted):
    scripted.will_answer(page("HV10", "日本", next="日本"), page("hv2"))
    assert run("list machines").out.splitlines() == ["NAME  CPUS", "hv2   -", "HV10  -", "日本  -"]
    assert scripted.received[1].query["after"] == ["日本"]


@pytest.mark.parametrize(
    ("line", "answer"),
    [
        ("machines", page(HOSTILE)),
        ("show machine A", {"disks": [{"name": HOSTILE}], HOSTILE: {"detail": HOSTILE}}),
        ("configure A --check", {"effects": [{"detail": HOSTILE}]}),
        ("configure A --wait", {"operations": [{"id": "1", "name": HOSTILE, "status": "failed"}]}),
        ("configure A", Answer({"detail": HOSTILE}, 409)),
    ],
)
def test_control_characters_never_reach_the_terminal(run, scripted, line, answer):
    scripted.will_answer(answer)
    result = run(line)
    assert SHOWN in result.out + result.err
    assert (result.out + result.err).replace("\n", "").isprintable()


def test_json_keeps_a_name_as_it_is(run, scripted):
    scripted.will_answer(page(HOSTILE))
    assert json.loads(run("machines --json").out)["items"][0]["name"] == HOSTILE


@pytest.mark.parametrize("unsafe", ["--cluster=other", "x '-c' other", "a\nb"])
def test_an_id_cannot_become_an_option_or_two_ids(run, scripted, unsafe):
    scripted.will_answer(page("A", unsafe))
    result = run("machines --ids")
    assert (result.code, result.out) == (1, "")


@pytest.mark.parametrize("line", ["machines", "machines --ids", "machines --json", "show machine A"])
def test_old_states_are_printed_only_on_request(run, scripted, line):
    scripted.will_answer(page("SQL - prod", stale=True, observed_at="2030-01-01T00:00:00Z"))
    refused, allowed = run(line), run(f"{line} --allow-old-data")
    assert (refused.code, "SQL" in refused.out, "--allow-old-data" in refused.err) == (1, False, True)
    assert (allowed.code, "SQL" in allowed.out) == (0, True)
    assert all("2030-01-01T00:00:00Z" in result.err for result in (refused, allowed))


def test_a_list_of_a_cluster_that_never_answered_is_unknown_and_not_empty(run, scripted):
    scripted.will_answer(page(stale=True, observed_at=None))
    assert run("machines --ids").code == 1


def test_an_error_is_json_for_programs(run, scripted):
    scripted.will_answer(Answer({"code": "no-such-node", "detail": "No such node.", "field": "memory_mb"}, 422))
    result = run("configure A --json")
    assert (result.code, json.loads(result.out)["code"]) == (2, "no-such-node")
    assert result.err == "ccon: memory-mb: No such node.\n"


@pytest.mark.parametrize(
    ("by_quorum", "by_memory", "stale", "safe"),
    [(1, 2, False, True), (0, None, False, False), (1, None, False, None), (1, 1, True, None)],
)
def test_only_a_certain_yes_is_safe(run, scripted, by_quorum, by_memory, stale, safe):
    scripted.will_answer({"survives": {"by_quorum": by_quorum, "by_memory": by_memory}, "stale": stale})
    result = run("check --survives 1 --json")
    assert (result.code, json.loads(result.out)["safe"]) == (0 if safe else 1, safe)


def test_a_check_prints_the_verdict_first_and_its_exit_code_says_whether_it_is_accepted(run, scripted):
    verdict = {"answer": "no", "reasons": [{"detail": "web would stay offline."}], "missing": [], "remarks": []}
    scripted.will_answer({"effects": [{"detail": "The node stops."}], "verdict": verdict, "refused": []})
    result = run("configure A --check")
    assert (result.code, result.out.splitlines()[:2]) == (0, ["Safe: no", "  web would stay offline."])


@pytest.mark.parametrize(("refused", "told"), [("A", "Refused: A: No quorum."), ("self", "Refused: No quorum.")])
def test_a_refusal_names_its_object_unless_that_is_the_cluster(run, scripted, refused, told):
    scripted.will_answer(Answer({"refused": [{"object": refused, "detail": "No quorum."}]}, 409))
    assert run("configure A").err.splitlines() == [told]
