"""What the core puts into its own tables."""

from clusters import admin
from clusters.extending import Extension
from clusters.live.board_view import BOARD_REGIONS
from clusters.live.core_regions import CORE_REGIONS
from clusters.live.regions import REGIONS
from clusters.presenters.words import catalogue

EXTENSION = Extension(
    texts=(*catalogue.TEXTS, *admin.TEXTS),
    pages=(
        REGIONS.plus_new(CORE_REGIONS),
        REGIONS.plus_new(BOARD_REGIONS),
    ),
    api=("clusters.api",),
    workers=("clusters.operations.supervisor.Supervisor", "clusters.incidents.worker.IncidentWorker"),
)
