"""What the app for the server adds to the core."""

from clusters.extending import Extension
from clusters.ledger.snapshots import ON_REMOVAL
from clusters.presenters.pages.added_panels import START_PANELS, AddedPanel
lazy from clustermgr.server.health.page import faults_panel
lazy from clustermgr.server.metrics import rendering


def _forget_metrics(cluster_id: int) -> None:
    rendering.forget(cluster_id)


def _faults_panel() -> AddedPanel:
    return faults_panel()


EXTENSION = Extension(
    pages=(START_PANELS.register(_faults_panel),),
    signals=(ON_REMOVAL.register(_forget_metrics),),
    workers=("clustermgr.server.key_retention.RemovedKeysWorker",),
)
