"""The gate before every step that can stop a virtual machine, or delete one of its files, as a side effect.

The backend asks each hypervisor that the step affects: which machines would this harm? The gate opens only if all of
them have just answered, and name no machine but those that the action announced. A missing answer keeps it closed.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from clusters.domain.messages import Message, say

FRESH_FOR = timedelta(seconds=30)


@dataclass(frozen=True, slots=True)
class Proof:
    """The answer of the hypervisor of one node: the machines that run there, or that need a file.

    `machines` is None if the answer is missing or incomplete. `asked_at` is when the question left the console.
    """

    node: str
    machines: frozenset[str] | None
    asked_at: datetime


@dataclass(frozen=True, slots=True)
class Closed:
    """Why the gate is closed: these machines would be harmed, and nothing is known of these nodes."""

    machines: tuple[str, ...]
    unanswered: tuple[str, ...]


def check(
    nodes: Iterable[str], proofs: Iterable[Proof], now: datetime, announced: Collection[str] = ()
) -> Closed | None:
    """Return why a step that affects these nodes must not run, or None if it may."""
    affected = frozenset(nodes)
    answered = set[str]()
    harmed = set[str]()
    for proof in proofs:
        if proof.node in affected and proof.machines is not None and abs(now - proof.asked_at) <= FRESH_FOR:
            answered.add(proof.node)
            harmed |= proof.machines.difference(announced)
    if harmed or answered != affected:
        return Closed(tuple(sorted(harmed)), tuple(sorted(affected - answered)))
    return None


def stop_refusal(node: str, proof: Proof, now: datetime, announced: Collection[str] = ()) -> Message | None:
    """Return why a step that would stop whatever runs on the node must not run, or None if it may."""
    closed = check([node], [proof], now, announced)
    if closed is None:
        return None
    if closed.machines:
        return say("machines-still-run", node=node, machines=", ".join(closed.machines))
    return say("no-proof-of-empty-node", node=node)
