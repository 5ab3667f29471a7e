"""What the app for the time bar and comparisons adds to the core."""

from clustermgr.history.presenters.comparison import around  # noqa: F401
from clusters.extending import Extension
from clusters.live.page_views import LIVE_PAGES, ONLY_STRIP

EXTENSION = Extension(
    pages=(LIVE_PAGES.plus_new({"compare": ONLY_STRIP}),),
)
