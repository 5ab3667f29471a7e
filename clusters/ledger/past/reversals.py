"""Counts what changed between two moments and changed back, so that it is not a difference."""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass

from django.db.models import Q

from clusters.domain import codec
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange
from clusters.domain.state import State
from clusters.domain.times.comparison.differences import FieldDifference, of_change
from clusters.domain.times.comparison.fields import COMPARED, EXISTENCE, PARENTS, Topic
from clusters.ledger.past.last_changes import ROWS_AT_A_TIME, Span
from clusters.models import Change, Transition

MAX_CHANGES = 4_000
"""Settings have no transitions, so the stored values must be read. In a longer period, only the newest are."""
BY_ITSELF = ("state", "status", "owner", "current_host", "has_quorum", "forced", "paused")


@dataclass(frozen=True, slots=True)
class Reversals:
    """Unless `is_complete`, there may be more `settings` and `temporary` objects."""

    moved: int  # roles
    states: int  # other objects whose state changed, and roles that did not move
    settings: int
    temporary: int  # objects that were added and removed
    is_complete: bool


def reversals(span: Span, old: State, new: State, differences: Collection[FieldDifference]) -> Reversals:
    """Return how much changed in between without being among the differences."""
    differing = {(difference.subject, difference.field) for difference in differences}
    rows = Transition.objects.filter(span.condition).filter(
        Q(kind="role", what__in=("owner", "status"))
        | Q(kind__in=("node", "disk", "network", "witness"), what__in=("state", "paused"))
    )
    changed = {(Key(kind, key), what) for kind, key, what in rows.values_list("kind", "key", "what").distinct()}
    back = {(key, what) for key, what in changed - differing if key in old and key in new}
    moved = {key for key, what in back if what == "owner"}
    # The status of a role changes with each move.
    states = {key for key, _what in back if (key, "owner") not in changed}
    newest = Change.objects.filter(span.condition, kind__in=COMPARED).order_by("-seq")
    keys = [Key(*row) for row in newest.values_list("kind", "key")[: MAX_CHANGES + 1]]
    temporary = {key for key in keys[:MAX_CHANGES] if key.kind not in PARENTS and key not in old and key not in new}
    stored = newest.values_list("kind", "key", "after")[:MAX_CHANGES].iterator(ROWS_AT_A_TIME)
    values = ((Key(kind, key), after) for kind, key, after in stored)
    settings = {(found.subject, found.field) for found in _former_settings(values, old, new)} - differing
    return Reversals(len(moved), len(states), len(settings), len(temporary), len(keys) <= MAX_CHANGES)


def _former_settings(values: Iterable[tuple[Key, codec.Json]], old: State, new: State) -> Iterator[FieldDifference]:
    """Yield how the stored values differ from the later state, in settings and hardware."""
    fields = {
        kind: [field for field, topic in topics.items() if field not in BY_ITSELF and topic is not Topic.OWNERS]
        for kind, topics in COMPARED.items()
    }
    seen: dict[Key, list[codec.Json]] = {}
    for key, stored in values:
        if stored is None or key not in old or key not in new:
            continue
        settings = [stored.get(field) for field in fields[key.kind]]
        # The newest value is that of the later state. Decoding is slow, and most changes concern other fields.
        if seen.setdefault(key, settings) != settings:
            seen[key] = settings
            with suppress(codec.Unreadable):
                found = of_change(ItemChange(key, codec.decode(stored), new[key]))
                yield from (one for one in found if one.field not in (*BY_ITSELF, EXISTENCE) and not one.is_unread)
