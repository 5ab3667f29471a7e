"""Reads a change of a cluster once for all pages.

Every page shows something of every cluster, so the frames of many views need the same change.
"""

from functools import lru_cache

from clusters.access import permissions, selectors
from clusters.access.permissions import Audience
from clusters.ledger import snapshots
from clusters.ledger.changes_since import Changed
from clusters.ledger.positions import LedgerMark
from clusters.models import Cluster
from clusters.models.query_internals import Prepared
from clusters.presenters.current_state import VERSION_FIELDS, load_changed, load_state_once, snapshot_of

MAX_CHANGES = 32  # each keeps a state of its cluster in memory

Loaded = tuple[Cluster | None, Changed]

_last_loaded: dict[int, Cluster] = {}
_versions = Prepared(lambda: selectors.clusters(permissions.EVERYTHING).values_list(*VERSION_FIELDS))


def all_readable(audience: Audience) -> list[Cluster]:
    """Return all clusters that the audience may read, as they are now. Usually one has changed, and is read again."""
    readable = (version for version in _versions() if audience.may_read(version[0]))
    return load_changed(readable, lambda cluster_ids: filter(None, map(_load, cluster_ids)))


def at(audience: Audience, mark: LedgerMark) -> Cluster | None:
    """Return the cluster at `mark` or later, like `between`, but without its changes."""
    if not audience.may_read(mark.cluster):
        return None
    known = _last_loaded.get(mark.cluster)
    is_current = known is not None and known.ledger.epoch == mark.epoch and known.ledger.seq >= mark.seq
    return known if is_current else _load(mark.cluster)


def between(audience: Audience, old: LedgerMark, new: LedgerMark) -> Loaded:
    """Return the cluster at `new` or later, and what has changed after `old`. Do not change them.

    The cluster is None without permission, and if it is disabled or removed.
    """
    if not audience.may_read(old.cluster):
        return None, {}
    return (_load(old.cluster), {}) if old == new else _load_change(old, new)


def changes_of(cluster: Cluster, old: LedgerMark, new: LedgerMark) -> Changed:
    """Return what has changed after `old`, for a cluster that was loaded at `new` or later."""
    return snapshots.changed_after(cluster.pk, snapshot_of(cluster), old.seq) if old.seq != new.seq else {}


def clear_cache() -> None:
    """Forget all changes (for tests)."""
    _load_change.cache_clear()
    _last_loaded.clear()


@lru_cache(maxsize=MAX_CHANGES)
def _load_change(old: LedgerMark, new: LedgerMark) -> Loaded:
    # Kept together: the ledger of this cluster says whether these changes are complete.
    cluster = _load(old.cluster)
    return cluster, changes_of(cluster, old, new) if cluster else {}


def _load(cluster_id: int) -> Cluster | None:
    cluster = selectors.cluster_by_id(permissions.EVERYTHING, cluster_id)
    if cluster is None:
        forget(cluster_id)
        return None
    _last_loaded[cluster_id] = load_state_once(cluster)
    return cluster


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _last_loaded.pop(cluster_id, None)
