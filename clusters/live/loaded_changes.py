"""Reads a change of a cluster once for all pages.

Every page shows something of every cluster, so a process renders a frame for each of its views after each commit.
"""

from functools import lru_cache

from clusters.access import permissions, selectors
from clusters.access.permissions import Audience
from clusters.ledger.changes_since import Changed, changes_since
from clusters.ledger.positions import Mark
from clusters.models import Cluster
from clusters.presenters.current_state import load_state_once

MAX_CHANGES = 32  # each keeps a state of its cluster in memory

Loaded = tuple[Cluster | None, Changed]


def between(audience: Audience, old: Mark, new: Mark) -> Loaded:
    """Return the cluster at `new` or later, and what has changed after `old`. Do not change them.

    The cluster is None without permission, and if it is disabled or removed.
    """
    if not audience.may_read(old.cluster):
        return None, {}
    return (_load(old.cluster), {}) if old == new else _load_change(old, new)


def clear_cache() -> None:
    """Forget all changes (for tests)."""
    _load_change.cache_clear()


@lru_cache(maxsize=MAX_CHANGES)
def _load_change(old: Mark, new: Mark) -> Loaded:
    # Kept together: the ledger of this cluster says whether these changes are complete.
    return _load(old.cluster), changes_since(old.cluster, old.seq) if old.seq != new.seq else {}


def _load(cluster_id: int) -> Cluster | None:
    cluster = selectors.cluster_by_id(permissions.EVERYTHING, cluster_id)
    return load_state_once(cluster) if cluster else None
