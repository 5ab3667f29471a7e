"""Commands that change something: actions, and all other requests but GET."""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from ccon.call import Call
from ccon.errors import DONE, FAILED, Problem, WrongUse
from ccon.results import print_answer, tell_refusals
from ccon.tables import details
from ccon.terminal import printable, sentence, show, show_json, tell
from ccon.text_files import input_line, input_text
from ccon.waiting import finish, is_waiting, send_until_accepted

EMERGENCIES = frozenset({"fence", "confirm-off", "force-quorum", "stop-cluster"})
"""These are not checked first, because a forecast can take 40 seconds."""


def change(call: Call) -> int:
    path, body = call.path, call.body() if call.command.has_body else None
    if call.command.is_action:
        body = _with_objects(call, body or {})
    send = partial(call.connection.send, call.command.method, path, call.query, body, call.key())
    # After a power failure, the console and the servers start at the same time as the script.
    is_patient = call.command.words[0] == "start-cluster" and is_waiting(call)
    try:
        answer = send_until_accepted(call, send) if is_patient else send()
    except Problem as error:
        if "approval" not in error.problem:
            raise
        tell(sentence(error.problem))
        return finish(call, error.problem["approval"])
    if not isinstance(answer, dict):
        print_answer(call, answer)
        return DONE
    tell_refusals(answer)
    if not call.values.get("check"):
        return finish(call, answer)
    if call.values.get("json"):
        show_json(answer)
    else:
        show(*_verdict(answer.get("verdict")), *_forecast(answer), "This was a check. Nothing has changed.")
    if answer.get("may_request") is False:
        return FAILED
    return FAILED if answer.get("refused") or _are_all_nodes_refused(answer) else DONE


def _are_all_nodes_refused(plan: Mapping[str, Any]) -> bool:
    """Return whether this is the plan of a patching run that could not begin with any node."""
    nodes = plan.get("nodes")
    return bool(nodes) and all(isinstance(node, dict) and node.get("refusal") for node in nodes or ())


def _verdict(verdict: Mapping[str, Any] | None) -> Iterator[str]:
    if verdict:
        yield f"Safe: {verdict['answer']}"
        yield from (f"  {sentence(message)}" for message in (*verdict["reasons"], *verdict["missing"]))


def _with_objects(call: Call, body: dict[str, Any]) -> dict[str, Any]:
    objects = [*body.get("objects", []), *call.arguments, *(_piped() if call.values.get("stdin") else [])]
    kinds, name = call.command.kinds, call.command.words[0]
    if not objects and ("cluster" not in kinds or call.values.get("stdin")):
        raise WrongUse(f"{name} needs the name or id of at least one object ({' or '.join(kinds)}).")
    body = {**body, "objects": objects} if objects else {"kind": "cluster", **body}
    if call.command.option("confirm") and "confirm" not in body and not call.values.get("check"):
        return _confirmed(call, body)
    return body


def _piped() -> list[str]:
    return [line for line in re.split(r"[\r\n]", input_text()) if line.strip()]


def _confirmed(call: Call, body: dict[str, Any]) -> dict[str, Any]:
    """Ask the person. Return the body with the typed name, and with the impact that was shown."""
    action = call.command.words[0]
    if not sys.stdin.isatty():
        raise WrongUse(f"{action} cannot be undone.", "Add --confirm with the name of the object.")
    if action not in EMERGENCIES:
        checked = call.connection.send("POST", call.path, {**call.query, "check": "yes"}, body, call.key())
        tell_refusals(checked)
        tell(*_consequences(checked))
        body = {"impact": checked["impact"], **body}
    sys.stderr.write(printable(f"{action} cannot be undone. Type the name of the object to confirm: "))
    sys.stderr.flush()
    return {**body, "confirm": input_line().strip()}


def _consequences(answer: Mapping[str, Any]) -> Iterator[str]:
    for name, heading in (("interruptions", "Interruptions:"), ("effects", "Effects:"), ("forecast", "Forecast:")):
        if answer.get(name):
            yield heading
            yield from (f"  {sentence(message)}" for message in answer[name])


def _forecast(answer: Mapping[str, Any]) -> Iterator[str]:
    yield from _consequences(answer)
    if answer.get("changed") is False and not answer.get("refused"):
        yield "Nothing needs to change."
    if answer.get("is_estimate"):
        yield "The forecast is an estimate."
    if answer.get("may_request") is False:
        yield "This token may not request the action."
    if answer.get("needs_approval"):
        yield "A second person must approve the request."
    shown = {"effects", "forecast", "refused", "operations", "changed", "may_request", "is_estimate", "role_counts"}
    shown |= {"needs_approval", "verdict", "impact", "interruptions"}
    yield from details({name: value for name, value in answer.items() if name not in shown and value not in ([], None)})
