"""What the app for copies and rehearsals adds to the core."""

from clustermgr.rehearsals import live
from clustermgr.rehearsals.words import copy_differences, copy_refusals, refusals  # noqa: F401
from clusters.extending import Extension
from clusters.live.page_views import BREAK_REGIONS, LIVE_PAGES
from clusters.live.regions import REGIONS

EXTENSION = Extension(
    pages=(
        LIVE_PAGES.plus_new(live.PAGES),
        REGIONS.plus_new(live.REGIONS),
        BREAK_REGIONS.plus("recorder", at=1),
    ),
    api=("clustermgr.rehearsals.api",),
)
