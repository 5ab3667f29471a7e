"""Reads the processor use of many objects together, in percent."""

from collections.abc import Collection
from datetime import datetime, timedelta
from functools import reduce
from operator import or_

from django.db.models import BinaryField, F, Func, Q, Value

from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.times import pauses
from clusters.ledger.readings.rows import NO_CPU, USE
from clusters.ledger.readings.spans import Span
from clusters.models import Gauge, Sample

MAX_AGE = timedelta(minutes=3)


def latest_use(cluster_id: int, now: datetime, kinds: Collection[str], max_age: timedelta = MAX_AGE) -> dict[Key, int]:
    """Return the latest use of the objects of these kinds; nothing if it is old."""
    return latest_use_by_cluster([cluster_id], now, kinds, max_age).get(cluster_id, {})


def latest_use_by_cluster(
    ids: Collection[int], now: datetime, kinds: Collection[str], max_age: timedelta = MAX_AGE
) -> dict[int, dict[Key, int]]:
    """Return the same for several clusters, with two queries."""
    samples = Sample.objects.filter(cluster_id__in=ids, minute=Sample.NOW).values_list("cluster_id", "at", "body")
    fresh = {
        cluster: (at, bytes(body)[:: USE.size])
        for cluster, at, body in samples
        if at > now or not pauses.is_over(max_age, at, now)
    }
    found: dict[int, dict[Key, int]] = {cluster: {} for cluster in fresh}
    if not fresh:
        return found
    existed = reduce(or_, (Q(cluster_id=cluster, since__lte=at) for cluster, (at, _use) in fresh.items()))
    gauges = Gauge.objects.filter(existed, kind__in=kinds)
    for cluster, kind, key, slot in gauges.values_list("cluster_id", "kind", "key", "slot"):
        use = fresh[cluster][1]
        if slot < len(use) and use[slot] != NO_CPU:
            found[cluster][Key(kind, key)] = use[slot]
    return found


def use_of_nodes(cluster_id: int, span: Span, now: datetime) -> dict[str, list[int | None]]:
    """Return by node the means of the rows that have ended, the oldest first. A row without a reading is None."""
    gauges = list(Gauge.objects.filter(cluster_id=cluster_id, kind=Node.kind).values_list("key", "slot", "since"))
    if not gauges:
        return {}
    first, last = min(slot for _, slot, _ in gauges), max(slot for _, slot, _ in gauges)
    # The database extracts the bytes of the nodes: whole rows of 8,000 objects would have megabytes.
    place = Value(first * USE.size + 1), Value((last + 1 - first) * USE.size)
    part = Func(F("body"), *place, function="SUBSTR", output_field=BinaryField())
    means: dict[str, list[int | None]] = {node: [None] * span.count for node, _, _ in gauges}
    for began, body in Sample.objects.filter(cluster_id=cluster_id, minute__range=span.numbers).values_list("at", part):
        age, use = (span.start(now) - began) // span.step, bytes(body or b"")[:: USE.size]
        for node, slot, since in gauges if 0 < age <= span.count else ():
            if began + span.step > since and slot - first < len(use) and use[slot - first] != NO_CPU:
                means[node][-age] = use[slot - first]
    return means
