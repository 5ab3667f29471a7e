"""Stores the whole state after every so many changes, and reads the state at any number from the last one before it.

A commit never waits for this: the process that controls a cluster catches up in the background, also with the history
of earlier versions. Until then, reading is slower, but gives the same state.
"""

import json
from collections import defaultdict
from functools import cache
from hashlib import sha256

from django.db.models import QuerySet, TextField
from django.db.models.functions import Cast

from clusters.domain.state import State
from clusters.ledger import mapping
from clusters.ledger.database import columns
from clusters.ledger.database.columns import Changed, StoredItems
from clusters.models import Change, StoredState

CHANGES_PER_STATE = 1000
"""Fewer make earlier moments faster, and the database larger."""


def stored_states(cluster_id: int) -> QuerySet[StoredState]:
    """Return the stored states that this version can read, newest first."""
    return StoredState.objects.filter(cluster_id=cluster_id, layout=_layout()).order_by("-seq")


def state_after(cluster_id: int, seq: int) -> State:
    """Return the state after the change with this number, without the kinds that have no history."""
    _since, parts, changed = _read(cluster_id, seq)
    kinds = parts.keys() | changed.keys()
    return State.of_kinds({kind: StoredItems(kind, parts.get(kind, b""), changed.get(kind, {})) for kind in kinds})


def store_next(cluster_id: int) -> bool:
    """Store one more state if enough has changed since the last one. Return whether it did."""
    last = stored_states(cluster_id).values_list("seq", flat=True).first() or 0
    since = Change.objects.filter(cluster_id=cluster_id, seq__gt=last).order_by("seq")
    due = list(since.values_list("seq", flat=True)[CHANGES_PER_STATE - 1 : CHANGES_PER_STATE])
    if due:
        _store(cluster_id, due[0])
    return bool(due)


def begin_at(cluster_id: int, seq: int) -> None:
    """Store the state at this number, and delete all before it. Call this before older changes are deleted."""
    StoredState.objects.filter(cluster_id=cluster_id).exclude(layout=_layout()).delete()
    if seq > 0:
        _store(cluster_id, seq)
        StoredState.objects.filter(cluster_id=cluster_id, seq__lt=seq).delete()


def _store(cluster_id: int, seq: int) -> None:
    since, parts, changed = _read(cluster_id, seq)
    if since == seq:
        return
    parts |= {kind: columns.pack(columns.unpack(kind, parts.get(kind, b""), rows)) for kind, rows in changed.items()}
    changes = Change.objects.filter(cluster_id=cluster_id, seq__gt=since, seq__lte=seq)
    if earliest := min(changes.values_list("at", flat=True), default=None):
        row = StoredState(cluster_id=cluster_id, seq=seq, earliest=earliest, layout=_layout(), body=_joined(parts))
        StoredState.objects.bulk_create([row], ignore_conflicts=True)  # another process may have taken over


def _read(cluster_id: int, seq: int) -> tuple[int, dict[str, bytes], dict[str, Changed]]:
    """Return the number and the parts of the last stored state up to this number, and the changes since, by kind."""
    since, body = stored_states(cluster_id).filter(seq__lte=seq).values_list("seq", "body").first() or (0, b"")
    changes = Change.objects.filter(cluster_id=cluster_id, seq__gt=since, seq__lte=seq).order_by("seq")
    # As text, because only the last change of an object is decoded, and only if a page shows its kind.
    rows = changes.values_list("kind", "key", Cast("after", TextField()))
    changed: defaultdict[str, dict[str, str | None]] = defaultdict(dict)
    for kind, key, text in rows.iterator(chunk_size=2000):
        changed[kind][key] = None if text == "null" else text
    return since, _parts(bytes(body)), {kind: rows for kind, rows in changed.items() if mapping.is_observed(kind)}


def _joined(parts: dict[str, bytes]) -> bytes:
    """Return a line with the sizes of the parts, followed by the parts."""
    return b"".join([json.dumps({kind: len(part) for kind, part in parts.items()}).encode(), b"\n", *parts.values()])


def _parts(body: bytes) -> dict[str, bytes]:
    line, _, rest = body.partition(b"\n")
    parts = {}
    start = 0
    for kind, size in json.loads(line or b"{}").items():
        parts[kind], start = rest[start : start + size], start + size
    return parts


@cache
def _layout() -> str:
    """Return a text that changes when a kind of object gets other fields."""
    kinds = sorted(table.item.kind for table in mapping.mappings() if table.has_history)
    names = [(kind, [(field.name, field.read is None) for field in columns.fields_of(kind)]) for kind in kinds]
    return sha256(repr(names).encode()).hexdigest()[:16]
