"""What virtual machines add to the core."""

from clusters.extending import Extension
from clusters.live.page_views import LIVE_PAGES
from clusters.live.regions import REGIONS
from vms import admin, live, words
from vms.presenters import command_lines

EXTENSION = Extension(
    texts=(*words.TEXTS, *command_lines.TEXTS, *admin.TEXTS),
    pages=(
        LIVE_PAGES.plus_new(live.PAGES),
        REGIONS.plus_new(live.REGIONS),
    ),
    api=("vms.api",),
)
