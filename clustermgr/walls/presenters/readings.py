"""The processor use that a wall shows: greys of roles, the last hour of each node, and the last day of all nodes.

Readings are no part of frames. All screens get the same answer for half a minute.
"""

import json
from bisect import bisect_right
from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import lru_cache
from itertools import batched
from statistics import fmean
from typing import Any

from clustermgr.walls.presenters.columns import role_numbers
from clustermgr.walls.presenters.map import Detail, details_of
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.ledger.readings import processors
from clusters.ledger.readings.spans import DAY, HOUR, Span
from clusters.models import Cluster
from clusters.presenters.current_state import snapshot_of, state_of
from clusters.presenters.lists.node_order import nodes_in_order

KEPT = Span(timedelta(seconds=30), 1, 0)
MAX_CLUSTERS = 100
"""Cards of more clusters are too small for greys, and their readings would keep the server busy."""
GREYS = (10, 25, 45, 70)
"""The percentages from which each lighter grey is used."""
UNKNOWN = "-"
MINUTES_PER_POINT = 4

_answers: dict[tuple[int, ...], tuple[datetime, str]] = {}


def kept_readings(clusters: tuple[int, ...], now: datetime) -> str | None:
    """Return the answer that another screen has just got."""
    at, answer = _answers.get(clusters, (None, None))
    return answer if at == KEPT.start(now) else None


def present_readings(ids: tuple[int, ...], clusters: Sequence[Cluster], now: datetime) -> str:
    """Return the readings as JSON for `wall.js`, and keep them. What was not measured is left out."""
    details = details_of(clusters)
    measured = clusters if len(clusters) <= MAX_CLUSTERS else ()
    found = {cluster.pk: _of_cluster(cluster, details[cluster.pk], now) for cluster in measured}
    days = [day for cluster in measured for day in _day(cluster.pk, snapshot_of(cluster).epoch, DAY.start(now))]
    answer = {
        "clusters": found,
        "day": [_mean(values) for values in zip(*days, strict=True)],
        "dayEnds": int(DAY.start(now).timestamp()),
        "now": _mean([value for one in found.values() for value in one["now"]]),
    }
    for old in [key for key, (at, _answer) in list(_answers.items()) if at != KEPT.start(now)]:
        _answers.pop(old, None)
    _answers[ids] = KEPT.start(now), (text := json.dumps(answer, separators=(",", ":")))
    return text


def _of_cluster(cluster: Cluster, detail: Detail, now: datetime) -> dict[str, Any]:
    nodes = [node.id for node in nodes_in_order(state_of(cluster))]
    latest = processors.latest_use(cluster.pk, now, (Node.kind, Role.kind) if detail else (Node.kind,))
    present = [latest.get(Key(Node.kind, node)) for node in nodes]
    found: dict[str, Any] = {"now": present, "nodes": "".join(map(_grey, present))}
    if detail and latest:
        numbers = role_numbers(cluster)
        by_number = {numbers.get(key.id): use for key, use in latest.items() if key.kind == Role.kind}
        found["roles"] = "".join(_grey(by_number.get(number)) for number in range(max(numbers.values(), default=0) + 1))
        hours = processors.use_of_nodes(cluster.pk, HOUR, now)
        found["hours"] = [_coarser(hours.get(node, ())) for node in nodes]
    return found


@lru_cache(maxsize=2 * MAX_CLUSTERS)
def _day(cluster_id: int, _epoch: str, quarter: datetime) -> tuple[Sequence[int | None], ...]:
    return tuple(processors.use_of_nodes(cluster_id, DAY, quarter).values())


def _coarser(minutes: Sequence[int | None]) -> list[int | None]:
    return [_mean(part) for part in batched(minutes, MINUTES_PER_POINT, strict=False)]


def _mean(values: Sequence[int | None]) -> int | None:
    known = [value for value in values if value is not None]
    return round(fmean(known)) if known else None


def _grey(percent: int | None) -> str:
    return UNKNOWN if percent is None else str(bisect_right(GREYS, percent))
