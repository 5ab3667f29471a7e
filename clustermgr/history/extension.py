"""What the app for the time bar and comparisons adds to the core."""

from clustermgr.history.presenters.comparison import around
from clusters.extending import Extension
from clusters.live.page_views import LIVE_PAGES, ONLY_STRIP
from clusters.presenters.details.details import TABS

EXTENSION = Extension(
    pages=(
        LIVE_PAGES.register_unique({"compare": ONLY_STRIP}),
        *(TABS[kind].register(around.TAB, at=0) for kind in around.STATES),
    ),
    api=("clustermgr.history.api",),
)
