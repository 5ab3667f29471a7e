"""`ccon check`: whether the cluster survives the loss of nodes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ccon.call import Call
from ccon.errors import DONE, FAILED, WrongUse
from ccon.terminal import sentence, show, show_json


def check(call: Call) -> int:
    """Return DONE only for a certain yes: unknown and old data are not safe."""
    wanted = call.values.get("survives", 1)
    if wanted < 1:
        raise WrongUse("--survives must be at least 1.")
    capacity = call.connection.get(call.in_cluster("capacity"))
    is_safe = _is_safe(capacity, wanted)
    if call.values.get("json"):
        show_json({"safe": is_safe, **capacity})
    else:
        show(*_explained(capacity, wanted, is_safe))
    return DONE if is_safe else FAILED


def _is_safe(capacity: Mapping[str, Any], wanted: int) -> bool | None:
    limits = [capacity["survives"][name] for name in ("by_quorum", "by_memory")]
    if capacity.get("stale"):
        return None
    if any(limit is not None and limit < wanted for limit in limits):
        return False
    return None if None in limits else True


def _explained(capacity: Mapping[str, Any], wanted: int, is_safe: bool | None) -> Iterator[str]:
    loss = f"the loss of {wanted} node{'' if wanted == 1 else 's'}"
    verdicts = {True: "Yes: the cluster survives", False: "No: the cluster does not survive"}
    yield f"{'Unknown whether the cluster survives' if is_safe is None else verdicts[is_safe]} {loss}."
    for name, words in (("quorum", "quorum"), ("memory", "memory and other limits")):
        limit = capacity["survives"][f"by_{name}"]
        yield f"Nodes that may fail, by {words}: {'unknown' if limit is None else limit}"
    for lost in capacity.get("losses") or []:
        yield f"Without {lost['node_name']}, these cannot restart: {', '.join(r['name'] for r in lost['stranded'])}"
    if capacity.get("unknown"):
        yield sentence(capacity["unknown"])
    if capacity.get("stale"):
        yield f"The data is not current. The cluster last answered: {capacity.get('observed_at') or 'never'}."
