"""Feeds the replies of a recording into the mirror, as the backend does with those of a cluster."""

import json
from datetime import datetime
from pathlib import Path

from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.reads import Part, Read, Reply
from clustermgr.backends.windows.tables import parse_tables
from clusters.domain.state import State

FOLDER = Path(__file__).parent.parent / "recordings"


def replies_in(recording: dict) -> list[Reply]:
    replies = []
    for order, call in enumerate(call for call in recording["calls"] if not call["error"]):
        read = Read(**call["read"] | {"part": Part(call["read"]["part"]), "groups": tuple(call["read"]["groups"])})
        tables = parse_tables(map(json.dumps, call["tables"]), read.last_table)
        replies.append(Reply(read, tables, order, datetime.fromisoformat(call["at"])))
    return replies


def state_after(replies: list[Reply]) -> State:
    mirror = HyperVMirror(State())
    for reply in replies:
        if reply.read.part is not Part.LOG:
            mirror.take(reply)
    return mirror.snapshot().state
