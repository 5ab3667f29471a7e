"""What the app for patching, validation and logs adds to the core."""

from clustermgr.maintenance import admin, live, words
from clusters.extending import Extension
from clusters.live.page_views import LIVE_PAGES
from clusters.live.regions import REGIONS

EXTENSION = Extension(
    texts=(*words.TEXTS, *admin.TEXTS),
    pages=(
        LIVE_PAGES.plus_new(live.PAGES),
        REGIONS.plus_new(live.REGIONS),
    ),
    api=("clustermgr.maintenance.api",),
)
