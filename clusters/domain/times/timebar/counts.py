"""Counts changes by period, so that a long time bar need not read them. All times are cluster time."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from enum import IntEnum

from clusters.domain.keys import Key
from clusters.domain.log import Cause

STORED_SECONDS = (600, 3600, 43200)
"""The periods for which counts are stored: the columns of the bars of 1, 7 and 90 days."""

CHANGES = "changes"
MOVES = (Cause.FAILOVER.value, Cause.FAILBACK.value, Cause.BALANCER.value)
"""What is counted: all changes, and by cause the moves that a cluster makes without an operation."""


class Weight(IntEnum):
    """How bad a change is. In lower case, the name is its tone."""

    CALM = 0
    WARN = 1
    CRIT = 2


def _all(weight: Weight, words: str) -> dict[str, Weight]:
    return dict.fromkeys(words.split(), weight)


WEIGHTS: dict[tuple[str, str], dict[str, Weight]] = {
    ("cluster", "has_quorum"): _all(Weight.CRIT, "false"),
    ("node", "state"): _all(Weight.CRIT, "down") | _all(Weight.WARN, "isolated quarantined unknown"),
    ("witness", "state"): _all(Weight.WARN, "failed offline unknown"),
    ("network", "state"): (
        _all(Weight.CRIT, "down failed") | _all(Weight.WARN, "partitioned unavailable unreachable unknown")
    ),
    ("disk", "state"): _all(Weight.CRIT, "failed") | _all(Weight.WARN, "redirected unknown"),
    ("role", "status"): (
        _all(Weight.CRIT, "failed paused-critical running-twice running-outside")
        | _all(Weight.WARN, "partial move-blocked application-critical unmonitored unmanaged locked unknown")
        | _all(Weight.WARN, "anti-affinity-conflict")
    ),
    ("access", "state"): _all(Weight.CRIT, "unavailable") | _all(Weight.WARN, "fs-redirected block-redirected paused"),
    ("resource", "state"): _all(Weight.CRIT, "failed") | _all(Weight.WARN, "unknown"),
}
"""By kind and field: the new values that need attention. The fields that say most about a cluster come first."""

OWNER = ("role", "owner")
_ORDER = {field: place for place, field in enumerate(WEIGHTS)} | {OWNER: list(WEIGHTS).index(("role", "status"))}
FIELDS = frozenset(_ORDER)


@dataclass(frozen=True, slots=True)
class FieldOutcome:
    """A new value of a field of `count` objects. `key` is one of them."""

    key: Key
    what: str
    after: str
    cause: str
    count: int = 1

    @property
    def weight(self) -> Weight:
        """How bad the new value is."""
        return WEIGHTS.get((self.key.kind, self.what), {}).get(self.after, Weight.CALM)

    @property
    def is_move(self) -> bool:
        """Whether roles got a new owner."""
        return (self.key.kind, self.what) == OWNER and bool(self.after)


@dataclass(frozen=True, slots=True)
class Commit:
    """The changes of `count` objects that were stored together. `key` is one of them."""

    seq: int
    at: datetime
    count: int
    key: Key
    outcomes: tuple[FieldOutcome, ...] = ()


@dataclass(frozen=True, slots=True)
class Tally:
    """The changes or moves of one period. `slot` counts such periods since 1970."""

    kind: str
    slot: int
    count: int
    weight: Weight
    first_at: datetime
    last_at: datetime
    first_seq: int
    last_seq: int

    def plus(self, other: Tally) -> Tally:
        """Return the sum of both."""
        return replace(
            self,
            count=self.count + other.count,
            weight=max(self.weight, other.weight),
            first_at=min(self.first_at, other.first_at),
            last_at=max(self.last_at, other.last_at),
            first_seq=min(self.first_seq, other.first_seq),
            last_seq=max(self.last_seq, other.last_seq),
        )


def tallies(commits: Iterable[Commit], seconds: float) -> list[Tally]:
    """Return the counts of these commits for periods of this length."""
    found: dict[tuple[str, int], Tally] = {}
    for commit in commits:
        slot = int(commit.at.timestamp() // seconds)
        for kind, count, weight in _counted(commit):
            tally = Tally(kind, slot, count, weight, commit.at, commit.at, commit.seq, commit.seq)
            found[kind, slot] = found[kind, slot].plus(tally) if (kind, slot) in found else tally
    return list(found.values())


def _counted(commit: Commit) -> Iterator[tuple[str, int, Weight]]:
    yield CHANGES, commit.count, max((outcome.weight for outcome in commit.outcomes), default=Weight.CALM)
    for cause in MOVES:
        if count := sum(outcome.count for outcome in commit.outcomes if outcome.is_move and outcome.cause == cause):
            yield cause, count, Weight.CALM


def most_telling(commits: Iterable[Commit]) -> FieldOutcome | None:
    """Return what describes these commits best: the worst outcome, a node before its roles, then the latest."""
    ranked = (
        ((outcome.weight, -_ORDER[outcome.key.kind, outcome.what], commit.seq, outcome.is_move, outcome.count), outcome)
        for commit in commits
        for outcome in commit.outcomes
        if outcome.is_move or (outcome.key.kind, outcome.what) in WEIGHTS
        # Resources follow their roles, and have long names.
        if outcome.key.kind != "resource" or outcome.weight
    )
    return max(ranked, key=lambda pair: pair[0], default=(None, None))[1]
