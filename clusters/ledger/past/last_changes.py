"""Finds when each difference between two moments arose, and why."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import batched
from typing import Any

from django.db.models import Max, Q, QuerySet

from clusters.domain import codec
from clusters.domain.actions.definition import ADDED, REMOVED
from clusters.domain.actions.registry import spec_named
from clusters.domain.events.narration import MANUAL_FIELDS, RECORDED_FIELDS
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, field_text
from clusters.domain.observing.identities import IDENTITIES
from clusters.domain.operations import Status
from clusters.domain.times.comparison.differences import FieldDifference
from clusters.domain.times.comparison.fields import EXISTENCE, PROPERTY, Topic, stored_field, values_of
from clusters.ledger.identities import ended_between
from clusters.ledger.operation_rows import KEYS_PER_STATEMENT
from clusters.models import Change, Operation, Transition

OBSERVATION_DELAY = timedelta(seconds=60)
"""A real cluster may show a setting only some time after its operation has ended."""
PARTS_OF_CLUSTER = frozenset({"witness", "rule", "set", "node", "network"})
"""Kinds that commands for the whole cluster change."""
NOT_MANUAL = ("state", "pending")
"""Fields among the settings that also change by themselves: each start of a machine applies its pending settings."""

ROWS_AT_A_TIME = 100
"""Thousands of decoded values would take tens of megabytes, which the process then keeps."""


@dataclass(frozen=True, slots=True)
class Span:
    """The changes of a cluster after the number `first`, up to `last`."""

    cluster_id: int
    first: int
    last: int

    @property
    def condition(self) -> Q:
        return Q(cluster_id=self.cluster_id, seq__gt=self.first, seq__lte=self.last)


@dataclass(frozen=True, slots=True)
class ChangeOrigin:
    """The last change of a field. `at` is the cluster time from which the history shows it."""

    at: datetime
    cause: str = Cause.UNKNOWN
    evidence: codec.Json = None
    operation: Operation | None = None


@dataclass(frozen=True, slots=True)
class Commit:
    """When a change was stored: its number, cluster time and wall time."""

    seq: int
    at: datetime
    recorded_at: datetime


def origins(span: Span, differences: Sequence[FieldDifference]) -> dict[FieldDifference, ChangeOrigin]:
    """Return the origin of each difference that the history still contains."""
    found = dict(_from_transitions(span, differences))
    commits = dict(_of_ended_roles(span, differences))
    commits |= _from_values(span, [one for one in differences if one not in found and one not in commits])
    return found | dict(_with_operations(span.cluster_id, commits))


def _in_batches(rows: QuerySet[Any, Any], field: str, values: Iterable[Any]) -> Iterator[Any]:
    for batch in batched(sorted(values), KEYS_PER_STATEMENT, strict=False):
        yield from rows.filter(**{f"{field}__in": batch}).iterator(ROWS_AT_A_TIME)


def _from_transitions(
    span: Span, differences: Iterable[FieldDifference]
) -> Iterator[tuple[FieldDifference, ChangeOrigin]]:
    """Yield those whose last transition has the later value. Transitions know the cause."""
    by_field: defaultdict[tuple[str, str], dict[str, FieldDifference]] = defaultdict(dict)
    for difference in differences:
        if difference.field in RECORDED_FIELDS.get(difference.item.kind, ()):
            by_field[difference.item.kind, difference.field][difference.item.id] = difference
    wanted: dict[int, FieldDifference] = {}
    for (kind, field), by_key in by_field.items():
        rows = Transition.objects.filter(span.condition, kind=kind, what=field)
        newest = rows.values_list("key").annotate(last=Max("id"))
        # For few objects the database uses their index; for many, one pass through the period is faster.
        pairs = newest.filter(key__in=by_key) if len(by_key) <= KEYS_PER_STATEMENT else newest
        wanted |= {last: by_key[key] for key, last in pairs if key in by_key}
    columns = Transition.objects.values_list("id", "seq", "after", "cause", "evidence", "operation")
    transitions = list(_in_batches(columns, "id", wanted))
    changes = Change.objects.filter(cluster_id=span.cluster_id).values_list("seq", "at").distinct()
    times = dict(_in_batches(changes, "seq", {row[1] for row in transitions}))
    operations = Operation.objects.in_bulk({row[5] for row in transitions} - {None})
    for identity, seq, after, cause, evidence, operation in transitions:
        difference = wanted[identity]
        # A setting may have been observed after the end of its operation, which `_with_operations` finds.
        is_manual = cause == Cause.OUTSIDE and (difference.item.kind, difference.field) in MANUAL_FIELDS
        is_known = operation or (cause != Cause.UNKNOWN and not (is_manual and difference.topic is Topic.SETTINGS))
        if is_known and seq in times and after == field_text(getattr(difference.item, difference.field))[:255]:
            yield difference, ChangeOrigin(times[seq], cause, evidence, operations.get(operation))


def _of_ended_roles(span: Span, differences: Iterable[FieldDifference]) -> Iterator[tuple[FieldDifference, Commit]]:
    """Yield when roles were removed, and when the next ones with their ids were added: maybe in the same change."""
    roles = [one for one in differences if (one.item.kind, one.field) == (Role.kind, EXISTENCE)]
    ends = ended_between(span.cluster_id, span.first, span.last) if roles else {}
    for difference in (one for one in roles if one.item.id in ends):
        later = Q(seq__gt=ends[difference.item.id])
        missing = Q(after__isnull=True)
        rows = Change.objects.filter(span.condition, kind__in=(Role.kind, *IDENTITIES), key=difference.item.id)
        rows = rows.filter(later & ~missing if difference.after else later | missing).order_by("seq")
        if first := rows.values_list("seq", "at", "recorded_at").first():
            yield difference, Commit(*first)


def _from_values(span: Span, differences: Iterable[FieldDifference]) -> Iterator[tuple[FieldDifference, Commit]]:
    """Yield the change since which each field has its later value."""
    by_kind: defaultdict[str, defaultdict[str, list[FieldDifference]]] = defaultdict(lambda: defaultdict(list))
    for difference in differences:
        by_kind[difference.item.kind][difference.item.id].append(difference)
    for kind, waiting in by_kind.items():
        rows = Change.objects.filter(span.condition, kind=kind).order_by("key", "-seq")
        newer: dict[FieldDifference, tuple[Commit, codec.Json]] = {}
        columns = rows.values_list("key", "seq", "at", "recorded_at", "after")
        for key, seq, at, recorded_at, stored in _in_batches(columns, "key", waiting):
            waiting[key] = [
                difference
                for difference in waiting[key]
                if difference not in newer or _has_later_value(difference, stored, newer[difference][1])
            ]
            newer |= dict.fromkeys(waiting[key], (Commit(seq, at, recorded_at), stored))
        yield from ((difference, commit) for difference, (commit, _stored) in newer.items())


def _has_later_value(difference: FieldDifference, stored: codec.Json, newer: codec.Json) -> bool:
    if stored is None or newer is None or difference.field == EXISTENCE:
        return (stored is None) == (newer is None)
    field = stored_field(difference.field)
    if stored.get(field) == newer.get(field):  # decoding is slow, and most changes concern other fields
        return True
    try:
        return bool(values_of(codec.decode(stored)).get(difference.field) == difference.after)
    except codec.Unreadable:
        return False


def _with_operations(
    cluster_id: int, commits: dict[FieldDifference, Commit]
) -> Iterator[tuple[FieldDifference, ChangeOrigin]]:
    """Yield each with the operation that was carried out on its object at that time."""
    if not commits:
        return
    times = [commit.recorded_at for commit in commits.values()]
    rows = Operation.objects.filter(cluster_id=cluster_id, requested_at__lte=max(times))
    rows = rows.exclude(ended_at__lt=min(times) - OBSERVATION_DELAY).exclude(status=Status.REFUSED)
    by_subject = defaultdict(list)
    subjects = {name for difference in commits for name in (difference.item.id, difference.subject.id)}
    names = {difference.item.name for difference in commits if difference.field == EXISTENCE}
    for operation in _in_batches(rows.defer("undo", "message"), "subject", {"self", *subjects, *names}):
        by_subject[operation.subject].append(operation)
    for difference, commit in commits.items():
        own = (difference.item.id, difference.subject.id, difference.item.name)
        candidates = [operation for name in own for operation in by_subject.get(name, ())]
        candidates += by_subject["self"] if difference.item.kind in PARTS_OF_CLUSTER else []
        operation = _operation_of(difference, commit, candidates)
        # Only people change settings and hardware. For the rest, the cause is not known.
        is_manual = difference.topic not in (Topic.STATES, Topic.OWNERS) and difference.field not in NOT_MANUAL
        if operation:
            cause = Cause.USER
        elif is_manual:
            cause = Cause.OUTSIDE
        else:
            cause = Cause.UNKNOWN
        yield difference, ChangeOrigin(commit.at, cause, None, operation)


def _operation_of(difference: FieldDifference, commit: Commit, candidates: Iterable[Operation]) -> Operation | None:
    """Return the operation that names the field, or else one that ended with the change or was running then."""
    fitting = []
    for operation in candidates:
        late = commit.recorded_at - (operation.ended_at or commit.recorded_at)
        if operation.requested_at > commit.recorded_at or late > OBSERVATION_DELAY:
            continue
        is_open = operation.seq >= commit.seq or operation.ended_at is None
        is_named = _names(operation, difference)
        # A command with a list of settings changes only those.
        is_other_setting = not is_named and bool(operation.command.get("values"))
        is_own = Key(operation.subject_kind, operation.subject) in (difference.key, difference.subject)
        may_cause = operation.seq == commit.seq or (is_own and difference.topic is not Topic.SETTINGS)
        if (is_open and may_cause and not is_other_setting) or (is_named and operation.status != Status.FAILED):
            fitting.append(((is_named, is_open, operation.pk), operation))
    return max(fitting, key=lambda pair: pair[0])[1] if fitting else None


def _is_effect(operation: Operation, difference: FieldDifference) -> bool:
    if difference.field != EXISTENCE:
        field = difference.field
    elif difference.after:
        field = ADDED
    else:
        field = REMOVED
    row = spec_named(operation.action)
    needed = row.also_changes.get(field) if row else None
    return needed is not None and (not needed or any(map(operation.command.get, needed)))


def _names(operation: Operation, difference: FieldDifference) -> bool:
    """Return whether the command sets this field; a number must be the later value."""
    field = difference.field.removeprefix(PROPERTY)
    values = dict(operation.command.get("values") or ())
    if field not in values:
        return operation.command.get(field) is not None or _is_effect(operation, difference)
    # Somebody may have changed it again outside the console, soon after the operation.
    is_number = isinstance(difference.after, int) and str(values[field]).isdecimal()
    return not is_number or int(values[field]) == difference.after
