"""Lists that are sorted by something that their objects do not contain: an extra, or a reading."""

from collections.abc import Callable, Hashable, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

from django.utils import timezone
from django.utils.translation import get_language

from clusters.domain.items import Role
from clusters.ledger.readings.processors import latest_use
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of, state_of, version_of
from clusters.presenters.lists.extras import extras_of
from clusters.presenters.lists.sorted_objects import SortedObjects, matching
from clusters.presenters.lists.specification import LIMIT, ListSpec
from clusters.presenters.words.names import names_of

READING_INTERVAL = timedelta(seconds=10)
CURRENT_FOR = timedelta(seconds=45)
"""The largest cluster is read every ten seconds. An older reading is not current."""
MAX_CLUSTERS = 64
MAX_LISTS = 4  # each keeps the state from which it was made in memory


def use_of_roles(cluster_id: int, now: datetime) -> Mapping[str, int]:
    """Return the processor use by role. All lists and websockets of a process share one query for each interval."""
    return _use_in(cluster_id, _interval_at(now))


def _interval_at(now: datetime) -> int:
    return int(now.timestamp() // READING_INTERVAL.total_seconds())


@lru_cache(maxsize=MAX_CLUSTERS)
def _use_in(cluster_id: int, interval: int) -> Mapping[str, int]:
    latest = latest_use(cluster_id, timezone.now(), (Role.kind,), CURRENT_FOR)
    return {key.id: percent for key, percent in latest.items()}


def forget_use() -> None:
    _use_in.cache_clear()
    _ranked_once.cache_clear()


def rank_objects(cluster: Cluster, spec: ListSpec) -> SortedObjects:
    """Filter and sort all objects. Those with an unknown value come last, by name."""
    version = version_of(cluster)
    if version is None:
        return _ranked(cluster, spec)
    whole_list = replace(spec, sort=spec.sort.removeprefix("-"), offset=0, limit=LIMIT)
    return _ranked_once(cluster, whole_list, (version, get_language(), _interval_at(timezone.now())))


@lru_cache(maxsize=MAX_LISTS)
def _ranked_once(cluster: Cluster, spec: ListSpec, situation: Hashable) -> SortedObjects:
    """All visitors share the order until the cluster changes, or the next readings are due."""
    return _ranked(cluster, spec)


def _ranked(cluster: Cluster, spec: ListSpec) -> SortedObjects:
    rank = _ranking(cluster, spec)
    known, unknown = [], []
    for item in matching(spec, state_of(cluster)):
        value = rank(item)
        if value is None:
            unknown.append((item.name.casefold(), item.id))
        else:
            known.append((value, item.name.casefold(), item.id))
    return SortedObjects(spec, {}, 0, [*sorted(known), *sorted(unknown)], unknown=len(unknown))


def _ranking(cluster: Cluster, spec: ListSpec) -> Callable[[Any], Any]:
    find = extras_of(spec.kind).finder(cluster)
    names = names_of(state_of(cluster))
    if rank := spec.column.rank:
        return lambda item: rank(extra, names) if (extra := find(item)) else None
    use = {} if moment_of(cluster) else use_of_roles(cluster.pk, timezone.now())
    # The last reading of a machine that has stopped is from before the stop.
    return lambda role: -use[role.id] if role.id in use and getattr(find(role), "is_measured", False) else None
