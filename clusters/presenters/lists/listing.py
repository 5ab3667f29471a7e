"""The objects of a list.

Observed objects are in memory, the same in every process. Operations and events, whose number has no limit, are queried
in the database.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import BigIntegerField, Case, Count, F, Model, Q, QuerySet, Value, When
from django.db.models.functions import Lower

from clusters.domain.keys import Key
from clusters.domain.text.amounts import is_between
from clusters.models import Cluster, LogEntry, Operation
from clusters.presenters.current_state import cached_until_change, moment_of, state_of
from clusters.presenters.lists.columns.events import NODE_NAME
from clusters.presenters.lists.conditions import NO_CONDITIONS
from clusters.presenters.lists.definition import Chip
from clusters.presenters.lists.event_objects import naming
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.ranked_objects import rank_objects
from clusters.presenters.lists.role_counts import role_counts
from clusters.presenters.lists.sorted_objects import SORTED_LISTS, SortedObjects, sort_objects
from clusters.presenters.lists.specification import MINE, ListSpec
from clusters.presenters.lists.stored_conditions import matching_events, matching_operations
from clusters.presenters.past_records import STATUS_THEN, happened, operation_then, requested
from clusters.presenters.words.searching import events_with, states_with

STORED: dict[str, type[Model]] = {"event": LogEntry, "operation": Operation}
"""Kinds that are only in the database."""


@dataclass(frozen=True, slots=True)
class Found:
    """The keys of one window of a list, and the number of all objects that match."""

    keys: tuple[str, ...]
    matching: int


def find(cluster: Cluster, spec: ListSpec) -> Found:
    """Return the objects that the list shows. A window beyond the end is replaced by the first one."""
    return _stored(cluster, spec) if spec.kind in STORED else _observed(cluster, spec)


def rows(cluster: Cluster, kind: str, keys: Iterable[str]) -> Mapping[str, Any]:
    """Return the objects that still exist by key: items of the domain, or stored rows."""
    if kind in STORED:
        column = KINDS[kind].key
        # Keys come from URLs, so they can be anything; a database refuses a number that is out of range.
        valid = tuple(key for key in keys if column != "pk" or is_between(key, 1, BigIntegerField.MAX_BIGINT))
        found = _table(cluster, kind).filter(**{f"{column}__in": valid})
        return {str(getattr(row, column)): operation_then(row) for row in found}
    items = state_of(cluster).kinds.get(kind, {})
    return {key: items[Key(kind, key)] for key in keys if Key(kind, key) in items}


def every(cluster: Cluster, spec: ListSpec) -> tuple[str, ...]:
    """Return the keys of all observed objects that match, in order."""
    sorted_objects = _sorted(cluster, spec)
    return sorted_objects.keys(replace(spec, offset=0, limit=len(sorted_objects.ranks)))


def stored(cluster: Cluster, spec: ListSpec) -> QuerySet[Any]:
    """Return all rows that match, in order, for a kind that is only in the database."""
    words = [_word_condition(cluster, spec.kind, word) for word in spec.query.split()]
    chips = reduce(or_, (Q(**{f"{_column(cluster, chip.field)}__in": chip.values}) for chip in spec.quick_filters), Q())
    table = _table(cluster, spec.kind)
    try:
        moment = moment_of(cluster)
        if spec.kind == "event":
            conditions = matching_events(cluster, spec.conditions)
        else:
            conditions = matching_operations(spec.conditions, moment.wall if moment else None)
    except ValueError:  # the page says what is wrong
        return table.none()
    if NODE_NAME in spec.order:
        table = table.alias(**{NODE_NAME: _node_name(cluster)})
    return table.filter(*words, chips, conditions).order_by(*(_column(cluster, name) for name in _order(spec)))


def _node_name(cluster: Cluster) -> Lower:
    """Return the name that the list shows for the node of a row, which contains only its id."""
    names = (When(node=node.id, then=Value(node.name)) for node in state_of(cluster).nodes())
    return Lower(Case(*names, default=F("node")))


def _word_condition(cluster: Cluster, kind: str, word: str) -> Q:
    """Match rows that display the word: in a column, as state, or in the description of an event."""
    # SQLite ignores case only for ASCII letters, so the word is used as typed: "één" would not find "Één".
    condition = reduce(or_, (Q(**{f"{field}__icontains": word}) for field in KINDS[kind].search))
    if kind == "event":
        condition |= naming(state_of(cluster), word)
        return condition | Q(level__in=states_with(kind, word)) | Q(text="", code__in=events_with(word))
    return condition | Q(**{f"{_column(cluster, 'status')}__in": states_with(kind, word)})


def counts(cluster: Cluster, spec: ListSpec) -> tuple[tuple[Chip, int], ...]:
    """Return how many objects each quick filter matches, without those that match none.

    Of events and operations, only those that match the other conditions are counted.
    """
    chips = KINDS[spec.kind].chips
    if _is_earlier_log(cluster, spec):
        levels = _earlier_levels(cluster)
        numbers = {chip.name: sum(levels.get(value, 0) for value in chip.values) for chip in chips}
    elif spec.kind in STORED:
        numbers = _stored_counts(stored(cluster, replace(spec, chip="")), chips, _column(cluster, chips[0].field))
    else:
        numbers = role_counts(cluster).chips if chips else {}
    return tuple((chip, numbers[chip.name]) for chip in chips if numbers[chip.name] or chip in spec.quick_filters)


def _stored_counts(rows: QuerySet[Any], chips: tuple[Chip, ...], column: str) -> dict[str, int]:
    """Count all quick filters with one query, because they differ only in the value of one field."""
    by_value = dict(rows.order_by().values_list(column).annotate(Count("pk")))
    return {chip.name: sum(by_value.get(value, 0) for value in chip.values) for chip in chips}


def _is_earlier_log(cluster: Cluster, spec: ListSpec) -> bool:
    """Return whether the list has all events until an earlier moment, apart from quick filters."""
    is_whole = not spec.query and spec.conditions == NO_CONDITIONS
    return spec.kind == "event" and is_whole and moment_of(cluster) is not None


@cached_until_change
def _earlier_levels(cluster: Cluster) -> dict[int | str, int]:
    """Count the events until the moment by level. No index has all that this needs, so a page does it only once."""
    return dict(_table(cluster, "event").order_by().values_list("level").annotate(Count("pk")))


def total(cluster: Cluster, kind: str) -> int:
    """Return the number of objects without a filter."""
    if kind == "event" and moment_of(cluster):
        return sum(_earlier_levels(cluster).values())
    if kind in STORED:
        return _table(cluster, kind).count()
    state = state_of(cluster)
    return role_counts(cluster).listed if kind == "role" else len(state.kinds.get(kind, {}))


def own_count(cluster: Cluster, spec: ListSpec) -> int:
    """Return the number of machines that the user's limited rights are for."""
    if not spec.own:
        return 0
    return find(cluster, ListSpec(spec.kind, chip=MINE, sort=KINDS[spec.kind].sort, own=spec.own)).matching


def _sorted(cluster: Cluster, spec: ListSpec) -> SortedObjects:
    if spec.chip != MINE:
        spec = replace(spec, own=frozenset())  # all users share this list
    if spec.column.rank or spec.column.is_measured:
        return rank_objects(cluster, spec)
    state = state_of(cluster)
    return sort_objects(spec, state) if moment_of(cluster) else SORTED_LISTS.of(cluster.pk, spec, state)


def _observed(cluster: Cluster, spec: ListSpec) -> Found:
    sorted_objects = _sorted(cluster, spec)
    matching = len(sorted_objects.ranks)
    return Found(sorted_objects.keys(_with_valid_offset(spec, matching)), matching)


def _stored(cluster: Cluster, spec: ListSpec) -> Found:
    found = stored(cluster, spec)
    matching = total(cluster, spec.kind) if _is_earlier_log(cluster, spec) and not spec.chip else found.count()
    shown = _with_valid_offset(spec, matching)
    keys = found.values_list(KINDS[spec.kind].key, flat=True)
    return Found(tuple(map(str, keys[shown.offset : shown.offset + shown.limit])), matching)


def _with_valid_offset(spec: ListSpec, matching: int) -> ListSpec:
    return replace(spec, offset=0) if spec.offset >= matching else spec


def _table(cluster: Cluster, kind: str) -> QuerySet[Any]:
    return requested(cluster) if kind == "operation" else LogEntry.objects.filter(happened(cluster), cluster=cluster)


def _column(cluster: Cluster, field: str) -> str:
    """Return what a query has to use for this field. At an earlier moment, operations had another status."""
    return field.replace("status", STATUS_THEN) if moment_of(cluster) else field


def _order(spec: ListSpec) -> tuple[str, ...]:
    if not spec.is_reversed:
        return spec.order
    return tuple(name.removeprefix("-") if name.startswith("-") else f"-{name}" for name in spec.order)
