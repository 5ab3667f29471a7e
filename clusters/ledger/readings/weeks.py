"""Reads the highest use of all roles in the last week.

That takes megabytes for a large cluster and changes only every two hours, so each process keeps the result.
"""

from bisect import bisect_right
from collections.abc import Collection
from datetime import datetime

from django.db.models import Count, Max, QuerySet

from clusters.domain.items import Role
from clusters.domain.values.highest_use import MeasuredWeek
from clusters.ledger.readings import peaks
from clusters.ledger.readings.spans import WEEK
from clusters.models import Gauge, Sample

_weeks: dict[int, tuple[object, MeasuredWeek]] = {}
"""By cluster: which rows were read, and the result."""


def last_weeks(cluster_ids: Collection[int], now: datetime) -> dict[int, MeasuredWeek]:
    """Return the week before `now` (wall time) for each of the clusters."""
    first = WEEK.start(now) - WEEK.count * WEEK.step
    rows = Sample.objects.filter(minute__range=WEEK.numbers, at__range=(first, now))
    versions = rows.filter(cluster_id__in=cluster_ids).values_list("cluster_id", "cluster__ledger__epoch")
    found = dict.fromkeys(cluster_ids, MeasuredWeek())
    for version in versions.annotate(Max("at"), Count("pk")):
        cluster_id = version[0]
        known = _weeks.get(cluster_id)
        if known is None or known[0] != version:
            known = _weeks[cluster_id] = version, _read(cluster_id, rows)
        found[cluster_id] = known[1]
    return found


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _weeks.pop(cluster_id, None)


def _read(cluster_id: int, rows: QuerySet[Sample]) -> MeasuredWeek:
    stored = rows.filter(cluster_id=cluster_id).values_list("at", "summary", "coarse")
    summaries = {at + WEEK.step: summary for at, summary, _coarse in stored if summary}
    coarse = {at + WEEK.step: bytes(quarters) for at, summary, quarters in stored if summary and quarters}
    ends = sorted(summaries)
    if not ends:
        return MeasuredWeek()
    gauges = Gauge.objects.filter(cluster_id=cluster_id, kind=Role.kind).values_list("slot", "key", "since")
    owners = {slot: (role, since) for slot, role, since in gauges}
    roles = {}
    for slot, parts in enumerate(peaks.by_slot(summaries[end] for end in ends)):
        if slot in owners:
            role, since = owners[slot]  # until then, the slot may have belonged to another object
            coarse_quarters = sum(row[slot] for end, row in coarse.items() if end > since and slot < len(row))
            roles[role] = peaks.combined(parts[bisect_right(ends, since) :], coarse_quarters)
    return MeasuredWeek(ends[0] - WEEK.step, ends[-1], roles)
