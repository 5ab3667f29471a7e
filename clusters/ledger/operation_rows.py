"""Reads and writes the rows of open operations for their controller.

Most of a long queue stays the same from step to step, so a row is decoded again only if its sequence number has
changed. Every change of an open operation must therefore set `seq`, which pages need anyway.
"""

from collections import defaultdict
from collections.abc import Callable, Sequence
from datetime import datetime
from itertools import batched
from operator import attrgetter
from typing import Any

from django.db.models import QuerySet

from clusters.domain import codec, operations
from clusters.domain.operations import OPEN
from clusters.ledger.endings import end_operations
from clusters.models import Claim, Operation
from clusters.models.query_internals import Prepared

KEYS_PER_STATEMENT = 500  # some builds of SQLite accept only 999 values in a statement
CONTROLLER_COLUMNS = (
    "status progress message deadline submitted_at cancel_sent_at cancellable has_stopped offline_action".split()
)

Version = tuple[str, int]
"""The key of an operation, and its sequence number."""


def _open(cluster_id: int) -> QuerySet[Operation]:
    return Operation.objects.filter(cluster_id=cluster_id, status__in=list(OPEN)).order_by("id")


_columns_of = attrgetter(*CONTROLLER_COLUMNS)
_versions = Prepared(lambda cluster: _open(cluster).values_list("key", "seq"))
_changed_since = Prepared(lambda cluster, seq: _open(cluster).filter(seq__gte=seq))
_decoded: dict[int, dict[Version, operations.Operation | None]] = {}  # by cluster, while it has open operations


def read_open(
    cluster_id: int, decode: Callable[[Operation], operations.Operation | None]
) -> tuple[operations.Operation, ...]:
    """Return the open operations, oldest first, without those for which `decode` returns None."""
    known = _decoded.pop(cluster_id, {})
    numbers: dict[str, int] = dict(_versions(cluster_id))
    changed = [seq for key, seq in numbers.items() if (key, seq) not in known]
    for row in _changed_since(cluster_id, min(changed)) if changed else ():
        if row.key in numbers:  # a newer one is left to the next step, to keep the order
            numbers[row.key] = row.seq
            known[row.key, row.seq] = decode(row)
    found = {version: known[version] for version in numbers.items() if version in known}
    if found:
        _decoded[cluster_id] = found
    return tuple(filter(None, found.values()))


def write(number: int, updated: Sequence[operations.Operation], now: datetime) -> None:
    """Write the columns that belong to the controller, unless a request has ended an operation meanwhile. Requests
    write `cancel_requested`. The operations of a bulk edit mostly get the same values, and so share a statement."""
    keys = defaultdict[tuple[object, ...], list[str]](list)
    for operation in updated:
        keys[_columns_of(operation)].append(operation.key)
    for values, same in keys.items():
        columns: dict[str, Any] = dict(zip(CONTROLLER_COLUMNS, values, strict=True))
        has_ended = columns["status"] not in OPEN
        columns |= {"message": codec.encode(columns["message"]), "ended_at": now if has_ended else None, "seq": number}
        for batch in batched(same, KEYS_PER_STATEMENT, strict=False):
            rows = Operation.objects.filter(key__in=batch, status__in=list(OPEN))
            if has_ended:
                end_operations(rows.order_by("pk"), **columns)
                # In the same transaction, so that an ended operation never blocks others.
                Claim.objects.filter(operation__key__in=batch).delete()
            else:
                rows.update(**columns)
