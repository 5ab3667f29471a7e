"""What the app for patching, validation and logs adds to the core."""

from clustermgr.maintenance import live
from clustermgr.maintenance.words import (  # noqa: F401
    logs,
    patching,
    validation,
    validation_of_machines,
    validation_of_roles,
    validation_of_windows,
)
from clusters.extending import Extension
from clusters.live.page_views import LIVE_PAGES
from clusters.live.regions import REGIONS

EXTENSION = Extension(
    pages=(
        LIVE_PAGES.plus_new(live.PAGES),
        REGIONS.plus_new(live.REGIONS),
    ),
    api=("clustermgr.maintenance.api",),
)
