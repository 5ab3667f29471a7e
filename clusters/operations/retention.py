"""Deletes old records: deleted objects after a day, history after its retention.

The newest value of each object always stays. Together these values are the complete state at the beginning of the
history, so that every later moment can be shown.
"""

import logging
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import Exists, Max, OuterRef, Q, QuerySet

from clusters.access import failed_logins
from clusters.domain.operations import OPEN, Status
from clusters.domain.values.registries import Registry
from clusters.ledger import change_counts, ledger, mapping, retentions, sources, stored_states, totals
from clusters.ledger.log_names import log_name
from clusters.models import (
    Approval,
    Change,
    Incident,
    Ledger,
    LogEntry,
    NodeAbsence,
    Operation,
    Outage,
    Source,
    Transition,
)
from clusters.operations import inquiries

CLOCK_JUMP = timedelta(days=1)  # clean-ups are an hour apart: more means another clock, or a console that was off
KEPT_AFTER_JUMP = timedelta(days=7)  # time for an administrator to correct the clock
OLD_ROWS: Registry[str, Callable[[int, datetime], QuerySet[Any]]] = Registry()
"""Functions that return what else is deleted, for the id of a cluster and the first day of its history. The key is the
name of these rows in the log."""

log = logging.getLogger(__name__)


def clean_up(cluster_id: int, now: datetime) -> None:
    """Delete old records, unless the clock has jumped: with a wrong clock, the whole history would look old."""
    last = Ledger.objects.only("cleaned_at", "keep_until").get(cluster_id=cluster_id)
    keep_until = last.keep_until
    if last.cleaned_at is None:  # written by a version that did not store this time
        keep_until = now + KEPT_AFTER_JUMP
    elif abs(now - last.cleaned_at) > CLOCK_JUMP:
        keep_until = now + KEPT_AFTER_JUMP
        log.warning(
            "cluster %s: no old records are deleted before %s. The last clean-up was at %s and it is now %s:"
            " the console was off, or the clock of this machine is wrong",
            *(log_name(cluster_id), *(f"{moment:%Y-%m-%d %H:%M}" for moment in (keep_until, last.cleaned_at, now))),
        )
    Ledger.objects.filter(cluster_id=cluster_id).update(cleaned_at=now, keep_until=keep_until)
    if keep_until is None or now >= keep_until:
        delete_old_records(cluster_id, now)
    change_counts.count_earlier_history(cluster_id, now - timedelta(days=retentions.history_days()))


def are_ages_right(now: datetime) -> bool:
    """Return whether anything may end or be deleted because it is old. Not while the clock may be wrong."""
    cleaned = Ledger.objects.filter(cluster__enabled=True, cleaned_at__isnull=False)
    times = list(cleaned.values_list("cleaned_at", "keep_until"))
    # Every clean-up after a jump stores its own date, so a single cluster without one is enough.
    return not times or any(
        cleaned_at and abs(now - cleaned_at) <= CLOCK_JUMP and (keep_until is None or now >= keep_until)
        for cleaned_at, keep_until in times
    )


def delete_old_records(cluster_id: int, now: datetime) -> None:
    """Delete old records and log their number. `now` is wall time, and must be correct."""
    first_day = now - timedelta(days=retentions.history_days())
    _delete_tombstones(cluster_id, now - timedelta(hours=settings.TOMBSTONE_HOURS))
    deleted = _delete_history(cluster_id, first_day, now)
    inquiries.delete_old(cluster_id, now)
    failed_logins.delete_before(first_day)
    if any(deleted.values()):
        counts = ", ".join(f"{count} {name}" for name, count in deleted.items())
        log.warning(
            "cluster %s: deleted records from before %s: %s", log_name(cluster_id), f"{first_day:%Y-%m-%d}", counts
        )
        _update_pages(cluster_id)


def _update_pages(cluster_id: int) -> None:
    """Give the cluster a new number, so that pages no longer show deleted records."""
    with transaction.atomic():
        number = ledger.next_seq(cluster_id)
        Source.objects.filter(cluster_id=cluster_id, name=sources.MAIN).update(seq=number)


def _delete_tombstones(cluster_id: int, before: datetime) -> None:
    """Delete the rows of objects that were removed before that moment. Browsers that were offline since then load their
    page again."""
    models = [table.model._default_manager.filter(cluster_id=cluster_id, gone=True) for table in mapping.mappings()]
    # By number, which needs no search through the whole history. As a subquery, because SQLite limits the numbers in a
    # query, and all objects of a cluster may be gone.
    old = Change.objects.filter(cluster_id=cluster_id, recorded_at__lt=before)
    numbers = [old.filter(seq__in=gone.values("seq")).aggregate(last=Max("seq"))["last"] for gone in models]
    last = max((number for number in numbers if number is not None), default=None)
    if last is None:
        return
    # In one transaction with the horizon: otherwise a browser that was offline could miss that an object is gone.
    with transaction.atomic():
        Ledger.objects.filter(cluster_id=cluster_id, horizon__lt=last).update(horizon=last)
        for gone in models:
            gone.filter(seq__lte=last).delete()


def _delete_history(cluster_id: int, before: datetime, now: datetime) -> dict[str, int]:
    """Delete the history before that moment. Return the number of deleted rows by name."""
    number = _first_number_since(cluster_id, before, now)
    _begin_history(cluster_id, number, before)
    old = Q(cluster_id=cluster_id, seq__lt=number)
    newer = Change.objects.filter(old, kind=OuterRef("kind"), key=OuterRef("key"), seq__gt=OuterRef("seq"))
    # An object that was removed before that moment needs no row at all.
    changes = Change.objects.filter(old).filter(Exists(newer) | Q(after__isnull=True))
    has_ended = Q(ended_at__lt=before) | Q(ended_at__gt=now, seq__lt=number)
    ended = Operation.objects.filter(has_ended, cluster_id=cluster_id)
    is_unchanged = Q(changed_at__lt=before) | Q(changed_at__gt=now, seq__lt=number)
    incidents = Incident.objects.filter(is_unchanged, cluster_id=cluster_id)
    tables = {"transitions": Transition.objects.filter(old), "events": LogEntry.objects.filter(old), "changes": changes}
    deleted = {name: _delete(rows) for name, rows in tables.items()}
    change_counts.delete_before(cluster_id, number)
    deleted["operations"] = _delete_operations(cluster_id, ended)
    deleted |= {name: _delete(old_rows(cluster_id, before)) for name, old_rows in OLD_ROWS.items()}
    of_cluster_or_none = Q(cluster_id=cluster_id) | Q(cluster=None)
    deleted["requests for approval"] = _delete(Approval.objects.filter(of_cluster_or_none, requested_at__lt=before))
    deleted["absences of nodes"] = _delete(NodeAbsence.objects.filter(old, returned_at__lt=before))
    return {**deleted, "incidents": _delete(incidents.filter(ended_at__isnull=False))}


def _begin_history(cluster_id: int, number: int, before: datetime) -> None:
    """Store where the history will begin, so that no page shows a moment whose changes are partly deleted."""
    stored_states.begin_at(cluster_id, number - 1)
    head = Ledger.objects.filter(cluster_id=cluster_id, history_seq__lt=number)
    head.update(history_seq=number, history_since=before)
    Outage.objects.filter(cluster_id=cluster_id, ended_at__lt=before).delete()


def _delete_operations(cluster_id: int, ended: QuerySet[Operation]) -> int:
    """Delete these operations, and keep their number by result."""
    deleted = 0
    for result in Status:
        if result not in OPEN:
            with transaction.atomic():
                if count := _delete(ended.filter(status=result)):
                    totals.add(cluster_id, totals.deleted_operations(result), count)
            deleted += count
    return deleted


def _delete(rows: QuerySet[Any]) -> int:
    """Delete the rows, and return their number without that of other tables."""
    return rows.delete()[1].get(rows.model._meta.label, 0)


def _first_number_since(cluster_id: int, before: datetime, now: datetime) -> int:
    """Return the number of the first change since that moment.

    Numbers show what is older even if the clock was wrong for a while, and for events, which have only cluster time.
    """
    changes = Change.objects.filter(cluster_id=cluster_id).order_by("seq")
    # A change with a time in the future was recorded while the clock was ahead: it is as old as the next correct one.
    first = changes.filter(recorded_at__gte=before, recorded_at__lte=now).values_list("seq", flat=True).first()
    earlier = changes if first is None else changes.filter(seq__lt=first)
    old = earlier.filter(recorded_at__lt=before).values_list("seq", flat=True).last()
    return 0 if old is None else old + 1
