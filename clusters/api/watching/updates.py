"""Says what has changed in a cluster since a position, as JSON."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Annotated, Any

from django.db.models import Model
from django.utils import translation
from pydantic import Field

from clusters.api.schemas import Output, json_text
from clusters.api.watching import objects
from clusters.ledger import snapshots
from clusters.ledger.changes_since import Changed, changes_since
from clusters.ledger.positions import LedgerMark
from clusters.models import Ledger, LogEntry, Operation

MAX_CHANGES = 5000  # with more, it is quicker to load the lists again
MAX_MISSED_ROWS = 20_000  # events or operations, also if they are not selected
FEW_COMMITS = 20
ATTEMPTS = 3


class ChangesOut(Output):
    """The changed objects. This is also the data of the events `position`, `changes` and `reset`."""

    position: Annotated[str, Field(description="Send this as `since` next time.")]
    reset: Annotated[
        bool, Field(description="The changes cannot be told. Load the lists again, then continue from `position`.")
    ]
    changes: Annotated[
        Mapping[str, Mapping[str, bool]], Field(description="By kind and id: whether the object was removed.")
    ]
    objects: Annotated[
        Mapping[str, Mapping[str, Mapping[str, Any]]] | None,
        Field(
            description="By kind and id: the objects that still exist, as their lists show them. "
            "Null without `objects`."
        ),
    ]


@dataclass(frozen=True, slots=True)
class Selection:
    """What a client wants. Empty `kinds` mean all. `language` is that of the objects, or "" for no objects."""

    kinds: frozenset[str]
    language: str


@dataclass(frozen=True)
class Update:
    """What brings a client to the position `upto`. `text` is a `ChangesOut`, and `event` its name; "" without news."""

    upto: LedgerMark
    event: str
    text: str

    @cached_property
    def as_event(self) -> bytes:
        """The update in a stream. JSON has no line breaks."""
        return f"event: {self.event}\nid: {position_text(self.upto)}\ndata: {self.text}\n\n".encode()


Wish = tuple[LedgerMark, Selection]
"""The position of a client, and what it wants."""


def position_text(mark: LedgerMark) -> str:
    return f"{mark.epoch}:{mark.seq}"


def without_changes(upto: LedgerMark, selection: Selection, event: str = "") -> Update:
    """Return an update that has only a position."""
    return _update(upto, event, {}, {} if selection.language else None)


def read_updates(cluster_id: int, wishes: Collection[Wish]) -> dict[Wish, Update]:
    """Return the update for each wish. The changes since one position are read once. Raises Ledger.DoesNotExist."""
    head, changes = _read(cluster_id, {since for since, _ in wishes})
    return {(since, selection): _select(head, changes[since], selection) for since, selection in wishes}


def _read(cluster_id: int, positions: set[LedgerMark]) -> tuple[Ledger, dict[LedgerMark, Changed | None]]:
    """Return the ledger, and the changes since each position; None if they cannot be told.

    If commits keep coming in between, the changes are newer than the ledger. These are then sent again next time.
    """
    ledgers = Ledger.objects.select_related("cluster").filter(cluster_id=cluster_id)
    latest = ledgers.get()
    for _ in range(ATTEMPTS):
        head = latest
        changes = {since: _changes(head, since) for since in positions}
        if not any(changes.values()) and all(since.seq == head.seq for since in positions):
            break
        latest = ledgers.get()
        if (latest.epoch, latest.seq) == (head.epoch, head.seq):
            break
    # The clean-up may have deleted the rows of removed objects meanwhile.
    return head, {since: found if _is_reachable(latest, since) else None for since, found in changes.items()}


def _changes(head: Ledger, since: LedgerMark) -> Changed | None:
    if not _is_reachable(head, since) or _has_missed_too_much(head, since):
        return None
    if since.seq == head.seq:
        return {}
    return objects.as_shown(changes_since(head.cluster_id, since.seq), head.cluster, snapshots.at_head(head).state)


def _is_reachable(head: Ledger, since: LedgerMark) -> bool:
    return since.epoch == head.epoch and head.horizon <= since.seq <= head.seq


def _has_missed_too_much(head: Ledger, since: LedgerMark) -> bool:
    """Return whether the tables without an upper limit have so many new rows that they must not be read together."""
    tables: tuple[type[Model], ...] = (LogEntry, Operation) if head.seq - since.seq > FEW_COMMITS else ()
    newer = (table._default_manager.filter(cluster=head.cluster_id, seq__gt=since.seq) for table in tables)
    return any(rows.order_by().values("pk")[MAX_MISSED_ROWS:].exists() for rows in newer)


def _select(head: Ledger, changed: Changed | None, selection: Selection) -> Update:
    upto = LedgerMark(head.cluster_id, head.epoch, head.seq)
    chosen = {kind: keys for kind, keys in (changed or {}).items() if kind in selection.kinds or not selection.kinds}
    if changed is None or sum(map(len, chosen.values())) > MAX_CHANGES:
        return without_changes(upto, selection, "reset")
    if not chosen:
        return without_changes(upto, selection)
    if not selection.language:
        return _update(upto, "changes", chosen, None)
    with translation.override(selection.language):
        return _update(upto, "changes", chosen, objects.describe(chosen, head.cluster, snapshots.at_head(head).state))


def _update(upto: LedgerMark, event: str, changes: Changed, described: objects.Described | None) -> Update:
    fields = ChangesOut(position=position_text(upto), reset=event == "reset", changes=changes, objects=described)
    return Update(upto, event, json_text(fields))
