"""Feeds the replies of a recording into the mirror, as the backend does with those of a cluster."""

import json
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from typing import Any

from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.reads import Part, Read, Reply
from clustermgr.backends.windows.recorder.gaps import gaps_in
from clustermgr.backends.windows.selftest.recording import FORMAT
from clustermgr.backends.windows.tables import parse_tables
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.verdicts.recorded import marked_as_recorded

PARTS = frozenset(Part)


def recorded_state(text: str) -> tuple[State, datetime]:
    """Return the cluster, with remarks on what the recording lacks, and its moment. Raises Refused."""
    try:
        replies = replies_in(_content(text))
        if not any(reply.read.part is Part.CLUSTER for reply in replies):
            raise Refused(say("windows-recording-without-cluster"))
        state = state_after(replies)
        at = max(reply.at for reply in replies if not reply.read.node)  # the clocks of other nodes can differ
        return marked_as_recorded(state, gaps_in(state, replies)), at
    except (LookupError, ValueError, TypeError, AttributeError, ArithmeticError, RecursionError) as error:
        raise Refused(say("windows-recording-damaged")) from error


def replies_in(recording: Mapping[str, Any]) -> list[Reply]:
    """Return the reads that have succeeded, without those that only a newer console knows. Raises Malformed."""
    calls = (call for call in recording["calls"] if not call["error"] and call["read"]["part"] in PARTS)
    return [_reply(call, order) for order, call in enumerate(calls)]


def state_after(replies: Iterable[Reply]) -> State:
    """Return the cluster. Raises Malformed."""
    mirror = HyperVMirror(State())
    for reply in replies:
        if reply.read.part is not Part.LOG:
            mirror.take(reply)
    return mirror.snapshot().state


def _content(text: str) -> Mapping[str, Any]:
    try:
        content = json.loads(text)
    except json.JSONDecodeError as error:
        raise Refused(say("windows-recording-not-json", line=error.lineno)) from error
    if not isinstance(content, dict) or "calls" not in content or "format" not in content:
        raise Refused(say("windows-recording-other-file"))
    if content["format"] != FORMAT:
        raise Refused(say("windows-recording-other-format"))
    return content


def _reply(call: Mapping[str, Any], order: int) -> Reply:
    asked = call["read"]
    read = Read(Part(asked["part"]), asked["node"], tuple(asked["groups"]), asked["machine"], asked["log"])
    tables = parse_tables(map(json.dumps, call["tables"]), read.last_table)
    return Reply(read, tables, order, datetime.fromisoformat(call["at"]).astimezone(UTC))
