"""Stores the history: the value of each object after each change, transitions with their cause, and cluster events.

A backend may report the same event or transition again: it is stored once.
"""

import json
from collections.abc import Iterable, Sequence
from datetime import datetime
from itertools import batched

from django.db import connection

from clusters.domain import codec
from clusters.domain import log as domain
from clusters.domain.events import narration
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange
from clusters.domain.observing.json_texts import json_texts
from clusters.domain.requests.restarts import operation_key
from clusters.ledger import mapping
from clusters.ledger.database.upsert import insert
from clusters.models import Change, LogEntry, Operation, Transition
from clusters.models.query_internals import Prepared

# SQLite's connections keep their last 128 statements. One for thousands of events is large, and is rarely reused.
EVENTS_PER_INSERT = 90
EVENTS_PER_QUERY = 500

_TRANSITION_COLUMNS = "cluster_id seq recorded_at at kind key what before after cause evidence operation_id".split()
_FACTS = ("at", "kind", "key", "what", "after")
_facts_since = Prepared(
    lambda cluster, at: Transition.objects.filter(cluster_id=cluster, at__gte=at).values_list(*_FACTS)
)


def missing_events(cluster_id: int, entries: Sequence[domain.LogEntry]) -> list[domain.LogEntry]:
    """Return the events that are not stored yet, without duplicates."""
    by_id = {native_id(entry): entry for entry in entries}
    stored_ids: set[str] = set()
    for ids in batched(by_id, EVENTS_PER_QUERY, strict=False):
        stored = LogEntry.objects.filter(cluster_id=cluster_id, native_id__in=ids)
        stored_ids.update(stored.values_list("native_id", flat=True))
    return [entry for identity, entry in by_id.items() if identity not in stored_ids]


def missing_transitions(cluster_id: int, transitions: Sequence[domain.Transition]) -> list[domain.Transition]:
    """Return the transitions that are not stored yet, without duplicates."""
    by_fact = {_fact(transition): transition for transition in transitions}
    if not by_fact:
        return []
    # Compare their content, because backends number their events, but not their transitions.
    earliest = min(transition.at for transition in transitions)
    stored_facts = set(_facts_since(cluster_id, earliest))
    return [transition for fact, transition in by_fact.items() if fact not in stored_facts]


def with_causes_of_losses(cluster_id: int, transitions: Sequence[domain.Transition]) -> list[domain.Transition]:
    """Return the transitions. A role that gets an owner again soon after a failure has the cause of that failure."""
    if not any(map(narration.is_unexplained_return, transitions)):
        return list(transitions)
    since = min(transition.at for transition in transitions) - narration.RECOVERY_TIME
    stored = Transition.objects.filter(cluster_id=cluster_id, what="owner", at__gte=since).order_by("at", "id")
    last = {Key(transition.kind, transition.key): transition for transition in stored}
    return [
        narration.explained_by_loss(transition, lost.after, domain.Cause(lost.cause), codec.decode(lost.evidence))
        if narration.is_unexplained_return(transition) and (lost := last.get(transition.key))
        else transition
        for transition in transitions
    ]


def save_changes(cluster_id: int, seq: int, at: datetime, now: datetime, changes: Iterable[ItemChange]) -> None:
    """Store the value of each object after its change, or None if it was deleted."""
    commit = cluster_id, seq, *map(connection.ops.adapt_datetimefield_value, (at, now))
    kept = [change for change in changes if mapping.of(change.key.kind).has_history]
    pairs = zip(kept, json_texts([change.after for change in kept]), strict=True)
    rows = [(*commit, change.key.kind, change.key.id, change.after and text) for change, text in pairs]
    insert(Change, ("cluster_id", "seq", "at", "recorded_at", "kind", "key", "after"), rows)


def save_transitions(cluster_id: int, seq: int, now: datetime, transitions: Sequence[domain.Transition]) -> None:
    """Store transitions, each with the operation that caused it, if there is one."""
    keys = {operation_key(transition.operation) for transition in transitions if transition.operation}
    ids = dict(Operation.objects.filter(cluster_id=cluster_id, key__in=keys).values_list("key", "id")) if keys else {}
    stored_time = connection.ops.adapt_datetimefield_value
    commit = cluster_id, seq, stored_time(now)
    rows = [
        (
            *commit, stored_time(one.at), one.key.kind, one.key.id, one.what, one.before[:255], one.after[:255],
            one.cause.value, json.dumps(codec.encode(one.evidence)), ids.get(operation_key(one.operation)),
        )
        for one in transitions
    ]  # fmt: skip
    insert(Transition, _TRANSITION_COLUMNS, rows)  # leaves out those that another process has stored meanwhile


def save_causes(cluster_id: int, transitions: Iterable[domain.Transition]) -> None:
    """Store the causes of transitions that were stored without one."""
    unexplained = Transition.objects.filter(cluster_id=cluster_id, cause=domain.Cause.UNKNOWN.value)
    for transition in transitions:
        row = unexplained.filter(**dict(zip(_FACTS, _fact(transition), strict=True)))
        row.update(cause=transition.cause.value, evidence=codec.encode(transition.evidence))


def save_events(cluster_id: int, seq: int, entries: Iterable[domain.LogEntry]) -> None:
    """Store cluster events."""
    LogEntry.objects.bulk_create(
        [
            LogEntry(
                cluster_id=cluster_id,
                seq=seq,
                at=entry.at,
                level=entry.level.value,
                code=entry.code,
                subject_kind=entry.subject.kind if entry.subject else "",
                subject=entry.subject.id if entry.subject else "",
                node=entry.node,
                params=dict(entry.params),
                text=entry.text,
                native_id=native_id(entry),
            )
            for entry in entries
        ],
        batch_size=EVENTS_PER_INSERT,
        ignore_conflicts=True,
    )


def native_id(entry: domain.LogEntry) -> str:
    """Return the backend's id of the event or, if it has none, one made of the event's content."""
    return (entry.native_id or f"{entry.at.isoformat()} {entry.code} {entry.subject} {entry.node}")[:255]


def _fact(transition: domain.Transition) -> tuple[datetime, str, str, str, str]:
    return transition.at, transition.key.kind, transition.key.id, transition.what, transition.after[:255]
