"""Stores and reads the counts of changes for the time bar.

A commit adds its changes with one statement. The history of a version without counts is counted afterwards, from its
newest change backwards: everything from the lowest counted number on has been counted.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime
from functools import cache
from itertools import batched

from django.db import connection, transaction
from django.db.models import Count, Min, QuerySet

from clusters.domain import log
from clusters.domain.keys import Key
from clusters.domain.times.timebar.counts import FIELDS, STORED_SECONDS, Commit, FieldOutcome, Tally, Weight, tallies
from clusters.domain.times.timebar.windows import Window
from clusters.models import Change, ChangeCount, Ledger, Transition

CHANGES_PER_STEP = 5000  # of an earlier history; keeps each lock short
ROWS_PER_STATEMENT = 90  # some builds of SQLite accept only 999 values in a statement

_COLUMNS = ("kind", "slot", "count", "weight", "first_at", "last_at", "first_seq", "last_seq")
_KEPT = {"weight": ">", "first_at": "<", "last_at": ">", "first_seq": "<", "last_seq": ">"}


def count_commit(
    cluster_id: int, seq: int, at: datetime, changed: Sequence[Key], transitions: Iterable[log.Transition] = ()
) -> None:
    """Count the changes of these objects. Call this in the transaction that stores them."""
    if changed:
        alike = Counter((one.key.kind, one.what, one.after, one.cause) for one in transitions)
        outcomes = (
            FieldOutcome(Key(kind, ""), what, after, cause, count)
            for (kind, what, after, cause), count in alike.items()
        )
        _add(cluster_id, [Commit(seq, at, len(changed), changed[0], tuple(outcomes))])


def count_earlier_history(cluster_id: int, since: datetime) -> None:
    """Count the changes that were recorded since that wall time by a version without counts."""
    changes = Change.objects.filter(cluster_id=cluster_id)
    while True:
        # In this order, because a commit in between is counted already.
        newest = Ledger.objects.values_list("seq", flat=True).get(cluster_id=cluster_id)
        counted = _lowest_counted(cluster_id, newest + 1)
        earlier = changes.filter(seq__lt=counted, recorded_at__gte=since)
        numbers = list(earlier.order_by("-seq").values_list("seq", flat=True)[:CHANGES_PER_STEP])
        if not numbers:
            return
        commits = commits_of(cluster_id, earlier.filter(seq__gte=numbers[-1]))
        with transaction.atomic():
            Ledger.objects.select_for_update().get(cluster_id=cluster_id)
            # Another process may have counted the same changes meanwhile.
            if _lowest_counted(cluster_id, counted) == counted:
                _add(cluster_id, commits)


def delete_before(cluster_id: int, seq: int) -> None:
    """Delete the counts of periods that have only changes before this number."""
    ChangeCount.objects.filter(cluster_id=cluster_id, last_seq__lt=seq).delete()


def stored_tallies(cluster_ids: Sequence[int], window: Window) -> list[Tally]:
    """Return the counts of a window whose columns are stored."""
    rows = ChangeCount.objects.filter(cluster_id__in=cluster_ids, seconds=int(window.length.column))
    rows = rows.filter(slot__gte=window.slots.start, slot__lt=window.slots.stop).order_by("slot")
    return [
        Tally(kind, slot, count, Weight(weight), *rest)
        for kind, slot, count, weight, *rest in rows.values_list(*_COLUMNS)
    ]


def commits_of(cluster_id: int, changes: QuerySet[Change]) -> list[Commit]:
    """Return these changes of the cluster by commit, oldest first."""
    by_kind = changes.values_list("seq", "kind").annotate(Count("pk"), Min("at"), Min("key")).order_by("seq", "kind")
    found: dict[int, tuple[datetime, int, Key]] = {}
    for seq, kind, count, at, key in by_kind:
        found[seq] = (at, count + (found[seq][1] if seq in found else 0), Key(kind, key))
    if not found:
        return []
    transitions = Transition.objects.filter(cluster_id=cluster_id, seq__range=(min(found), max(found)))
    alike = transitions.values_list("seq", "kind", "what", "after", "cause").annotate(Count("pk"), Min("key"))
    outcomes = defaultdict(list)
    for seq, kind, what, after, cause, count, key in alike.filter(kind__in={kind for kind, _what in FIELDS}):
        outcomes[seq].append(FieldOutcome(Key(kind, key), what, after, cause, count))
    return [Commit(seq, *values, tuple(outcomes[seq])) for seq, values in found.items()]


def _lowest_counted(cluster_id: int, at_most: int) -> int:
    longest = ChangeCount.objects.filter(cluster_id=cluster_id, seconds=STORED_SECONDS[-1])
    lowest: int | None = longest.aggregate(lowest=Min("first_seq"))["lowest"]
    return at_most if lowest is None else min(lowest, at_most)


def _add(cluster_id: int, commits: Sequence[Commit]) -> None:
    time = connection.ops.adapt_datetimefield_value
    rows = [
        (
            cluster_id,
            seconds,
            tally.kind,
            tally.slot,
            tally.count,
            tally.weight.value,
            time(tally.first_at),
            time(tally.last_at),
            tally.first_seq,
            tally.last_seq,
        )
        for seconds in STORED_SECONDS
        for tally in tallies(commits, seconds)
    ]
    with connection.cursor() as cursor:
        for batch in batched(rows, ROWS_PER_STATEMENT, strict=False):
            cursor.execute(_statement(len(batch)), [value for row in batch for value in row])


@cache
def _statement(rows: int) -> str:
    """Return the statement that adds this many rows to the stored ones."""
    table = ChangeCount._meta.db_table
    names = ("cluster_id", "seconds", *_COLUMNS)
    values = ", ".join([f"({', '.join(['%s'] * len(names))})"] * rows)
    kept = ", ".join(
        f"{name} = CASE WHEN excluded.{name} {sign} {table}.{name} THEN excluded.{name} ELSE {table}.{name} END"
        for name, sign in _KEPT.items()
    )
    # All names are columns of the model; all values are parameters.
    return (
        f"INSERT INTO {table} ({', '.join(names)}) VALUES {values} "  # noqa: S608
        f"ON CONFLICT (cluster_id, seconds, slot, kind) DO UPDATE SET count = {table}.count + excluded.count, {kept}"
    )
