"""Waits for work. Whatever ends the waiting, the work continues and its id is printed."""

from __future__ import annotations

import math
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from ccon.call import Call
from ccon.connection import segment
from ccon.errors import DONE, FAILED, INTERRUPTED, STILL_RUNNING, Failure, Unreachable
from ccon.progress import Progress, has_ended, has_succeeded, is_approval, needs_person, status_of
from ccon.results import print_answer
from ccon.terminal import sentence, tell

REQUEST_S, LIVE_REQUEST_S = 30, 2
OUTAGE_S = 300
"""How long the console may be away, for a restart or an update."""
RETRY_S = 2
MAX_IDS = 1000

Works = list[dict[str, Any]]


def is_waiting(call: Call) -> bool:
    return bool(call.values.get("wait")) or "timeout" in call.values


def send_until_accepted(call: Call, send: Callable[[], Any]) -> Any:
    """Repeat a request while the console or its cluster is not ready. That time counts for `--timeout`."""
    began = time.monotonic()
    answer = _patiently(send, began + call.values.get("timeout", OUTAGE_S))
    if "timeout" in call.values:
        call.values["timeout"] -= time.monotonic() - began
    return answer


def wait_for_ids(call: Call) -> int:
    """Carry out `ccon wait`."""
    ids = dict.fromkeys(call.arguments)
    operations = [call.connection.get(call.in_cluster(f"operations/{segment(id_)}")) for id_ in ids]
    call.values["wait"] = True
    return finish(call, {"operations": operations})


def finish(call: Call, answer: dict[str, Any]) -> int:
    """Wait for the work in an answer if the options say so, print the result, and return the exit code."""
    if is_approval(answer):
        return _finish_approval(call, answer)
    noun, works = _work_in(call, answer)
    code = _wait(call, noun, works) if is_waiting(call) else DONE
    print_answer(call, answer)
    if answer.get("changed") is False and not answer.get("refused"):
        tell("Nothing needed to change.")
    if (running := [str(work["id"]) for work in works if not has_ended(work)]) and code != DONE:
        tell(f"The work has not ended. {_how_to_continue(call, noun, running)}")
    has_failed = any(has_ended(work) and not _is_as_wanted(call, work) for work in works)
    return code or (FAILED if has_failed or answer.get("refused") else DONE)


def _how_to_continue(call: Call, noun: str, ids: list[str]) -> str:
    if noun == "copies":
        return "To see whether the copy has started: ccon clusters list"
    again = f"wait {' '.join(ids)}" if noun == "operations" else f"{noun} show {ids[0]} --wait"
    return f"To wait for it: ccon -c {call.connection.settings.cluster} {again}"


def wait_for_changes(call: Call) -> int:
    """Print the first changes that happen, or the position if the time is up before."""
    deadline, query = time.monotonic() + call.values.get("timeout", math.inf), dict(call.query)
    while True:
        wait_s = math.ceil(max(min(deadline - time.monotonic(), REQUEST_S), 0))
        answer = call.connection.send_once("GET", call.path, {**query, "wait": wait_s}, answer_s=wait_s + REQUEST_S)
        has_news = answer["changes"] or answer["reset"]
        if has_news or time.monotonic() >= deadline:
            print_answer(call, answer)
            return DONE if has_news else STILL_RUNNING
        query["since"] = answer["position"]


def _finish_approval(call: Call, approval: dict[str, Any]) -> int:
    """Do the same for a request that needs a second person. After its approval, its work counts."""
    code = _wait(call, "approvals", [approval]) if is_waiting(call) else DONE
    for left_out in approval["left_out"]:
        tell(f"Refused: {left_out['name']}: {left_out['detail']}")
    if approval["operations"]:
        return finish(call, {"operations": approval["operations"]}) or (FAILED if approval["left_out"] else DONE)
    if approval["run"] is not None and is_waiting(call):
        noun = "patching" if approval["topic"] == "patching" else "validations"
        return _finish_run(call, noun, call.connection.get(call.in_cluster(f"{noun}/{approval['run']}")))
    print_answer(call, approval)
    if not approval["ended"]:
        cluster = call.connection.settings.cluster
        tell(
            f"The request waits for approval. To wait for it: ccon -c {cluster} approvals show {approval['id']} --wait"
        )
        return code or STILL_RUNNING
    is_as_wanted = approval["status"] in ("approved", "skipped") or call.command.words[-1] in ("reject", "withdraw")
    return DONE if is_as_wanted else FAILED


def _finish_run(call: Call, noun: str, run: dict[str, Any]) -> int:
    code = _wait(call, noun, [run])
    print_answer(call, run)
    return code or (DONE if has_succeeded(run) else FAILED)


def _is_as_wanted(call: Call, work: dict[str, Any]) -> bool:
    verb = call.command.words[-1]
    return status_of(work) == "cancelled" if verb == "cancel" else verb in ("stop", "end") or has_succeeded(work)


def _work_in(call: Call, answer: dict[str, Any]) -> tuple[str, Works]:
    if "operations" in answer or "items" in answer:
        return "operations", answer["operations" if "operations" in answer else "items"]
    noun = call.command.words[0]
    is_work = {"id", "status"} <= answer.keys() or (noun == "copies" and is_waiting(call))  # these have no status
    return noun, [answer] if is_work else []


def _wait(call: Call, noun: str, works: Works) -> int:
    """Keep the works up to date until they have ended. Return DONE, or why the waiting ended before."""
    progress, deadline = Progress(), time.monotonic() + call.values.get("timeout", math.inf)
    try:
        while True:
            progress.update(works)
            running = [work for work in works if not has_ended(work)]
            if not running:
                return DONE
            left_s = deadline - time.monotonic()
            if left_s <= 0 or needs_person(running[0]):
                return STILL_RUNNING
            wait_s = math.ceil(min(left_s, LIVE_REQUEST_S if progress.is_live else REQUEST_S))
            _patiently(partial(_refresh, call, noun, running, wait_s), min(deadline, time.monotonic() + OUTAGE_S))
    except KeyboardInterrupt:
        return INTERRUPTED
    except Failure as failure:
        progress.clear()
        tell(sentence(failure.problem))
        return STILL_RUNNING
    finally:
        progress.clear()


def _patiently(send: Callable[[], Any], deadline: float) -> Any:
    while True:
        try:
            return send()
        except Unreachable as error:
            pause_s = max(RETRY_S, error.retry_after_s)
            if time.monotonic() + pause_s > deadline:
                raise
            time.sleep(pause_s)


def _refresh(call: Call, noun: str, running: Works, wait_s: int) -> None:
    send = partial(call.connection.send_once, answer_s=wait_s + REQUEST_S)
    if noun == "operations":
        by_id = {work["id"]: work for work in running[:MAX_IDS]}
        body = {"ids": list(by_id), "wait": wait_s, "until": "any"}
        for operation in send("POST", call.in_cluster("operations/wait"), None, body)["items"]:
            by_id[operation["id"]].update(operation)
    elif noun == "copies":
        time.sleep(min(RETRY_S, wait_s))  # the address of a cluster cannot wait
        running[0].update(send("GET", f"clusters/{segment(running[0]['id'])}"))
    else:
        running[0].update(send("GET", call.in_cluster(f"{noun}/{segment(running[0]['id'])}"), {"wait": wait_s}))
