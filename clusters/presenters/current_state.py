"""The state of a cluster that a page shows, and a cache for what is computed from it.

Every page and every frame shows something of all clusters, and few of them change at a time.
"""

from collections import OrderedDict, defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator
from copy import copy
from functools import partial, wraps
from operator import attrgetter
from typing import Any, Concatenate, cast

from django.db.models import QuerySet
from django.utils.translation import get_language

from clusters.domain.state import State
from clusters.ledger import snapshots
from clusters.ledger.past.states import PastMoment
from clusters.ledger.snapshots import Snapshot
from clusters.models import Cluster, Ledger
from clusters.models.query_internals import rows

Version = tuple[Hashable, ...]

MAX_COMBINED = 16  # results about several clusters

VERSION_FIELDS = (
    *(field.attname for field in Cluster._meta.concrete_fields),
    *(f"ledger__{name}" for name in ("epoch", "seq", "horizon")),
)
"""Any change of a cluster changes one of these. The first is its id."""

_configuration = attrgetter(*(field.attname for field in Cluster._meta.concrete_fields if field.name != "options"))
"""These can change without a new sequence number. The options are not hashable."""

_loaded: dict[int, tuple[tuple[object, ...], Cluster]] = {}
"""By id: the values of `VERSION_FIELDS`, and the cluster with its state."""

_results: defaultdict[int, dict[object, tuple[Version, object]]] = defaultdict(dict)
"""By cluster, then by function, language and arguments. There are few different arguments, so nothing is removed."""

_combined: defaultdict[object, OrderedDict[object, Any]] = defaultdict(OrderedDict)
"""The results about several clusters, by function."""


def snapshot_of(cluster: Cluster) -> Snapshot:
    """Return the last observed state with its time; an empty one if there is none."""
    loaded: Snapshot | None = vars(cluster).get("_snapshot")
    try:
        return snapshots.current(cluster.pk) if loaded is None else loaded
    except Ledger.DoesNotExist:
        return Snapshot("", 0, None, State())


def state_of(cluster: Cluster) -> State:
    """Return the last observed state; an empty one if there is none."""
    return snapshot_of(cluster).state


def moment_of(cluster: Cluster) -> PastMoment | None:
    """Return the earlier moment that this object shows; None for the present."""
    return vars(cluster).get("_moment")


def cache_id(cluster: Cluster) -> int | None:
    """Return the id for caches that follow the present from change to change; None for an earlier moment."""
    return None if "_moment" in vars(cluster) else cluster.pk


def at_moment(cluster: Cluster, moment: PastMoment) -> Cluster:
    """Return another object for the cluster, with which presenters show that moment.

    What is computed from it stays in this object, so that it never gets into a cache of the present.
    """
    earlier = copy(cluster)
    vars(earlier).update(_snapshot=moment.snapshot, _moment=moment, _results={})
    return earlier


def load_states_once(clusters: QuerySet[Cluster]) -> list[Cluster]:
    """Return the clusters with their current states. All later calls with these objects use them, so that all parts of
    a page show the same moment.

    Unchanged clusters are the same objects as before, because creating them takes longer than all else that a page
    needs of them. Do not change them.
    """
    return load_changed(clusters.values_list(*VERSION_FIELDS), partial(_load_together, clusters))


def load_changed(found: Iterable[tuple[Any, ...]], load: Callable[[list[int]], Iterable[Cluster]]) -> list[Cluster]:
    """Do the same for rows of `VERSION_FIELDS`. `load` returns the clusters with these ids, with their states."""
    versions = {version[0]: version for version in found}
    outdated = [pk for pk, version in versions.items() if pk not in _loaded or _loaded[pk][0] != version]
    for cluster in load(outdated) if outdated else ():
        # A newer cluster than this version is loaded again the next time.
        _loaded[cluster.pk] = versions[cluster.pk], cluster
    return [_loaded[pk][1] for pk in versions if pk in _loaded]


def _load_together(clusters: QuerySet[Cluster], cluster_ids: list[int]) -> Iterator[Cluster]:
    for cluster in clusters.filter(pk__in=cluster_ids).select_related("ledger"):
        if hasattr(cluster, "ledger"):
            _attach_state(cluster)
        yield cluster


def load_state_once(cluster: Cluster) -> Cluster:
    """Return the cluster with its current state, for a page that shows only this one."""
    for ledger in rows(Ledger, "cluster", cluster.pk):
        cluster.ledger = ledger
        _attach_state(cluster)
    return cluster


def _attach_state(cluster: Cluster) -> None:
    vars(cluster)["_snapshot"] = snapshots.at_head(cluster.ledger)
    # Django lets the ledger refer back to the cluster. With that cycle, each old state would stay in memory until a
    # garbage collection, which stops the process for longer the more states it has to examine.
    Ledger._meta.get_field("cluster").delete_cached_value(cluster.ledger)


def version_of(cluster: Cluster) -> Version | None:
    """Return a value that changes with everything that pages show of the cluster, or None if its state was not loaded
    with `load_states_once`, or is that of an earlier moment."""
    loaded: Snapshot | None = vars(cluster).get("_snapshot")
    if loaded is None or "_moment" in vars(cluster):
        return None
    return loaded.epoch, loaded.seq, *_configuration(cluster)


def cached_until_change[**P, T](compute: Callable[Concatenate[Cluster, P], T]) -> Callable[Concatenate[Cluster, P], T]:
    """Keep the last result for each cluster, language and further arguments until the cluster changes.

    The function may depend on nothing else: not on the time, the user or other clusters. Results are only kept for
    clusters whose state was loaded with `load_states_once`.
    """

    @wraps(compute)
    def cached(cluster: Cluster, /, *args: P.args, **kwargs: P.kwargs) -> T:
        version = version_of(cluster)
        if version is None and moment_of(cluster) is None:
            return compute(cluster, *args, **kwargs)
        key = compute, get_language(), args, *kwargs.items()
        if version is None:
            own: dict[object, T] = vars(cluster)["_results"]
            if key not in own:
                own[key] = compute(cluster, *args, **kwargs)
            return own[key]
        known_version, result = _results[cluster.pk].get(key, (None, None))
        if known_version != version:
            result = compute(cluster, *args, **kwargs)
            _results[cluster.pk][key] = version, result
        return cast(T, result)

    return cast(Callable[Concatenate[Cluster, P], T], cached)


def cached_until_any_change[T](compute: Callable[[list[Cluster]], T]) -> Callable[[list[Cluster]], T]:
    """Do the same for a function of several clusters. Users may see different clusters, so several results are kept."""

    @wraps(compute)
    def cached(clusters: list[Cluster]) -> T:
        versions = tuple((cluster.pk, version_of(cluster)) for cluster in clusters)
        if any(version is None for _, version in versions):
            return compute(clusters)
        key = get_language(), versions
        results: OrderedDict[object, T] = _combined[compute]
        result = results.get(key)
        if result is None:
            result = results[key] = compute(clusters)
            if len(results) > MAX_COMBINED:
                results.popitem(last=False)
        return result

    return cached


def clear_caches() -> None:
    """Forget all clusters and results (for tests)."""
    _loaded.clear()
    _combined.clear()
    _results.clear()


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _loaded.pop(cluster_id, None)
    _combined.clear()
    _results.pop(cluster_id, None)
