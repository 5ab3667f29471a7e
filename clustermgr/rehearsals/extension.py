"""What the app for copies and rehearsals adds to the core."""

from clustermgr.rehearsals import admin, live, words
from clustermgr.rehearsals.domain.results import Report
from clustermgr.rehearsals.presenters.recordings import recorder_panel
from clusters.domain import codec
from clusters.extending import Extension
from clusters.live.page_views import BREAK_REGIONS, LIVE_PAGES
from clusters.live.regions import REGIONS
from clusters.presenters.pages.added_panels import BREAK_PANELS

EXTENSION = Extension(
    stored=codec.classes_plus(Report),
    texts=(*words.TEXTS, *admin.TEXTS),
    pages=(
        LIVE_PAGES.plus_new(live.PAGES),
        REGIONS.plus_new(live.REGIONS),
        BREAK_PANELS.plus(recorder_panel),
        BREAK_REGIONS.plus("recorder", at=1),
    ),
    api=("clustermgr.rehearsals.api",),
    workers=(
        "clustermgr.rehearsals.worker.recordings.RecordingWorker",
        "clustermgr.rehearsals.worker.runs.RehearsalWorker",
    ),
)
