"""The gate opens only on a fresh answer of every hypervisor that names no unannounced machine."""

from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.messages import say
from clusters.domain.requests.harm_gate import FRESH_FOR, Closed, Proof, check, stop_refusal

NOW = datetime(2026, 1, 1, tzinfo=UTC)
TOO_LONG = FRESH_FOR + timedelta(seconds=1)


def test_the_gate_opens_if_every_node_has_answered_that_nothing_is_harmed():
    assert check(["a", "b"], [Proof("a", frozenset(), NOW), Proof("b", frozenset(), NOW - FRESH_FOR)], NOW) is None


@pytest.mark.parametrize(
    "proofs",
    [
        [],
        [Proof("a", None, NOW)],
        [Proof("other", frozenset(), NOW)],
        [Proof("a", frozenset(), NOW - TOO_LONG)],
        [Proof("a", frozenset(), NOW + TOO_LONG)],
    ],
    ids=["not asked", "no answer", "another node", "old", "clock set back"],
)
def test_a_missing_or_old_answer_keeps_the_gate_closed(proofs):
    assert check(["a"], proofs, NOW) == Closed(machines=(), unanswered=("a",))


def test_only_announced_machines_may_be_harmed():
    proofs = [Proof("a", frozenset({"web", "db"}), NOW)]
    assert check(["a"], proofs, NOW, announced={"web"}) == Closed(machines=("db",), unanswered=())
    assert check(["a"], proofs, NOW, announced={"web", "db"}) is None


def test_the_reason_names_the_machines_or_the_missing_answer():
    running = Proof("a", frozenset({"web", "db"}), NOW)
    assert stop_refusal("a", running, NOW) == say("machines-still-run", node="a", machines="db, web")
    assert stop_refusal("a", Proof("a", None, NOW), NOW) == say("no-proof-of-empty-node", node="a")
    assert stop_refusal("a", Proof("a", frozenset(), NOW), NOW) is None
