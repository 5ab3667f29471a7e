"""Lost answers, a busy console and time limits: nothing is done twice, and no operation is lost from sight."""

import json
from pathlib import Path

import pytest
from ccon import waiting

from tests.clients.command_line.scripted_api import Answer

LOST = Answer(status=0)
BAD_GATEWAY = Answer(b"<html>Bad Gateway</html>", 502)
RUNNING = {"id": "17", "status": "running", "progress": 40}


def stream(*events, rest=""):
    text = "".join(f": alive\nevent: {name}\ndata: {json.dumps(data)}\n\n" for name, data in events)
    return Answer((text + rest).encode(), headers={"Content-Type": "text/event-stream"})


def test_an_action_is_repeated_with_the_same_key(run, scripted):
    scripted.will_answer(LOST, BAD_GATEWAY, {"operations": [RUNNING]})
    assert (run("configure A --ids").out, run("configure A").code) == ("17\n", 0)
    first, second, third, of_next_command = (request.headers["Idempotency-Key"] for request in scripted.received)
    assert first == second == third != of_next_command


def test_the_key_is_printed_if_no_answer_arrives(run, scripted):
    scripted.will_answer(LOST)
    result = run("configure A")
    assert (result.code, len(scripted.received)) == (1, 4)
    assert f"--idempotency-key {scripted.received[0].headers['Idempotency-Key']}" in result.err


@pytest.mark.parametrize("failure", [LOST, BAD_GATEWAY])
@pytest.mark.parametrize("line", ["incidents acknowledge 1", "api POST silences"])
def test_a_change_without_a_key_is_not_repeated(run, scripted, line, failure):
    scripted.will_answer(failure, {})
    result = run(line)
    assert (result.code, len(scripted.received)) == (1, 1)
    assert "may have received" in result.err


def test_a_busy_console_gets_the_pause_that_it_wants(run, scripted, clock):
    scripted.will_answer(Answer({"code": "busy"}, 429, {"Retry-After": "7"}), {})
    assert (run("incidents acknowledge 1").code, clock.pauses) == (0, [7])


@pytest.mark.parametrize(("status", "code"), [("succeeded", 0), ("failed", 1), ("cancelled", 1), ("unknown", 1)])
def test_waiting_survives_a_restart_of_the_console(run, scripted, status, code):
    scripted.will_answer({"operations": [RUNNING]}, *[BAD_GATEWAY] * 5, {"items": [{"id": "17", "status": status}]})
    result = run("configure A --wait --json")
    assert (result.code, json.loads(result.out)["operations"][0]["status"]) == (code, status)
    assert "17: running 40%" in result.err


@pytest.mark.parametrize(
    ("options", "later"), [("--timeout 0", LOST), ("--timeout 5s", LOST), ("--wait", Answer({}, 401))]
)
def test_the_end_of_waiting_never_hides_the_operation(run, scripted, options, later):
    scripted.will_answer({"operations": [RUNNING]}, later)
    result = run(f"configure A --ids {options}")
    assert (result.code, result.out) == (3, "17\n")
    assert "ccon -c ams wait 17" in result.err


def test_ctrl_c_prints_the_operation_and_does_not_cancel_it(run, scripted, monkeypatch):
    def press_ctrl_c(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(waiting, "_refresh", press_ctrl_c)
    scripted.will_answer({"operations": [RUNNING]})
    result = run("configure A --wait --ids")
    assert (result.code, result.out, len(scripted.received)) == (130, "17\n", 1)


def test_one_refused_object_fails_the_command(run, scripted):
    scripted.will_answer({"operations": [RUNNING], "refused": [{"object": "B", "detail": "B is off."}]})
    result = run("configure A B --ids")
    assert (result.code, result.out) == (1, "17\n")
    assert "B is off." in result.err


def test_watching_continues_after_the_last_complete_event(run, scripted):
    scripted.will_answer(
        stream(("position", {"position": "e:0"}), rest=": alive\nid: e:1\n\n"),
        stream(("changes", {"position": "e:2", "changes": {"vm": {"A": False}}}), rest="event: changes\ndata: {"),
        BAD_GATEWAY,
        stream(
            ("reset", {"position": "f:1"}),
            ("changes", {"position": "f:2", "changes": {"vm": {"A": True}}}),
            ("end", {"code": "token-ended", "detail": "The token has ended."}),
        ),
    )
    result = run("watch --json")
    assert [request.query.get("since") for request in scripted.received] == [None, ["e:1"], ["e:2"], ["e:2"]]
    assert [json.loads(line)["event"] for line in result.out.splitlines()] == ["changed", "reset", "removed"]
    assert result.code == 1
    assert "The token has ended." in result.err


NOT_OBSERVED = Answer({"code": "state-is-outdated", "detail": "No current data."}, 503, {"Retry-After": "10"})
REAL_SCHEMA = json.loads((Path(__file__).parents[3] / "clients/openapi.json").read_text())


def test_the_start_of_a_cluster_waits_until_the_console_can_accept_it(run, scripted):
    scripted.schema = REAL_SCHEMA
    scripted.will_answer(*[LOST] * 5, *[NOT_OBSERVED] * 50, {"operations": [{"id": "17", "status": "succeeded"}]})
    assert run("start-cluster --wait --timeout 15m").code == 0
    assert len({request.headers["Idempotency-Key"] for request in scripted.received}) == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize(("options", "seconds"), [("", 30), ("--wait", 310), ("--timeout 15m", 910)])
def test_the_start_of_a_cluster_is_given_up_with_the_reason(run, scripted, clock, options, seconds):
    scripted.schema = REAL_SCHEMA
    scripted.will_answer(NOT_OBSERVED)
    result = run(f"start-cluster {options}")
    assert (result.code, "No current data." in result.err, clock.monotonic()) == (1, True, seconds)
