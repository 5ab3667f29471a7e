"""What the app for copies and rehearsals adds to the core."""

from clustermgr.rehearsals import admin, live, words
from clustermgr.rehearsals.domain.results import Report
from clustermgr.rehearsals.models import DrillRun
from clustermgr.rehearsals.presenters.last_result import rehearsal_fact
from clustermgr.rehearsals.presenters.recordings import recorder_panel
from clustermgr.rehearsals.services import incidents
from clusters.domain import codec
from clusters.extending import Extension
from clusters.incidents.reported import REPORTERS
from clusters.ledger.changes_since import CHANGING_ROWS
from clusters.live.page_views import BREAK_REGIONS, LIVE_PAGES
from clusters.live.regions import REGIONS
from clusters.presenters.pages.added_panels import BREAK_PANELS
from clusters.presenters.pages.cluster_facts import FURTHER_FACTS

EXTENSION = Extension(
    stored=(CHANGING_ROWS.register_unique({incidents.KIND: DrillRun}), *codec.register_classes(Report)),
    rules=(REPORTERS.register_unique({incidents.KIND: incidents.worse_results}),),
    texts=(*words.TEXTS, *admin.TEXTS),
    pages=(
        LIVE_PAGES.register_unique(live.PAGES),
        REGIONS.register_unique(live.REGIONS),
        FURTHER_FACTS.register(rehearsal_fact),
        BREAK_PANELS.register(recorder_panel),
        BREAK_REGIONS.register("recorder", at=1),
    ),
    api=("clustermgr.rehearsals.api",),
    workers=(
        "clustermgr.rehearsals.worker.recordings.RecordingWorker",
        "clustermgr.rehearsals.worker.runs.RehearsalWorker",
    ),
)
