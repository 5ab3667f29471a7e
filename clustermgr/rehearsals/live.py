"""The live pages of copies, recordings and rehearsals, and the region of the recorder."""

from clustermgr.rehearsals.presenters.recordings import present_recorder
from clusters.live.page_views import ONLY_STRIP
from clusters.live.regions import Region, by_name, presented

PAGES = dict.fromkeys(("recordings", "recording", "copy", "reset-copy", "rehearsals"), ONLY_STRIP)

REGIONS = by_name(
    Region(
        "recorder",
        "rehearsals/recordings/_recorder.html",
        frozenset({"operation", "cluster"}),
        presented("recorder", present_recorder),
    ),
)
