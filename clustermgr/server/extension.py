"""What the app for the server adds to the core."""

from clusters.extending import Extension
from clusters.ledger.snapshots import ON_REMOVAL


def _forget_metrics(cluster_id: int) -> None:
    from clustermgr.server.metrics import rendering  # slow to load

    rendering.forget(cluster_id)


EXTENSION = Extension(
    signals=(ON_REMOVAL.register(_forget_metrics),),
)
