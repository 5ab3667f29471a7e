"""What the log calls a cluster. This needs no query, because the database may be the reason for the message."""

from clusters.ledger import snapshots

_slugs: dict[int, str] = {}


def remember(cluster_id: int, slug: str) -> None:
    _slugs[cluster_id] = slug


def log_name(cluster_id: int) -> str:
    """Return the cluster's slug. A process without controllers does not know it, and uses the observed name."""
    if cluster_id in _slugs:
        return _slugs[cluster_id]
    if snapshot := snapshots.last_read(cluster_id):
        return repr(snapshot.state.cluster.name)
    return f"number {cluster_id}"
