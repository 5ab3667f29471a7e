"""What the app for patching, validation and logs adds to the core."""

from django.db.models.signals import post_save

from clustermgr.maintenance import admin, live, words
from clustermgr.maintenance.domain import log_downloads
from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.schedule import KIND, PatchingRoutine, Schedule
from clustermgr.maintenance.domain.validation.run import Validation
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule, ValidationRun
from clustermgr.maintenance.presenters.patching.answer import send_report
from clustermgr.maintenance.presenters.patching.handover import patching_section
from clustermgr.maintenance.presenters.patching.open_run import open_patching
from clustermgr.maintenance.presenters.patching.planned_work import planned_patching
from clustermgr.maintenance.presenters.validation.last_result import validation_fact
from clustermgr.maintenance.services import audit, patching, retention, schedules
from clusters.domain import codec
from clusters.extending import Extension, on
from clusters.incidents.reported import REPORTERS
from clusters.ledger.changes_since import CHANGING_ROWS
from clusters.ledger.ledger import WITHOUT_CONTROLLER
from clusters.live.page_views import LIVE_PAGES
from clusters.live.regions import REGIONS
from clusters.models.run import RUN_MODELS, SCHEDULE_MODELS
from clusters.operations.availability import UPDATING_REFUSALS
from clusters.operations.retention import OLD_ROWS
from clusters.operations.verdicts import NODES_IN_WORK
from clusters.presenters.lists.planned_work import PLANNERS
from clusters.presenters.pages.cluster_facts import FURTHER_FACTS
from clusters.presenters.pages.handover import FURTHER_SECTIONS
from clusters.presenters.pages.patching_link import PATCHING_LINKS

EXTENSION = Extension(
    stored=(
        RUN_MODELS.register_unique({"patching": PatchingRun, "validation": ValidationRun}),
        OLD_ROWS.register_unique(
            {"patching runs": retention.old_patching_runs, "validation reports": retention.old_reports}
        ),
        SCHEDULE_MODELS.register(PatchingSchedule),
        CHANGING_ROWS.register_unique({KIND: PatchingSchedule}),
        OLD_ROWS.register_unique({"patching schedules": retention.old_schedules}),
        *codec.register_classes(PatchingRoutine, Run, Schedule, Validation),
    ),
    rules=(
        UPDATING_REFUSALS.register(patching.updating_refusal),
        NODES_IN_WORK.register(patching.nodes_in_work),
        REPORTERS.register_unique({"patching": patching.waiting_runs, KIND: schedules.problems}),
        WITHOUT_CONTROLLER.register(log_downloads.RECORDED_AS),
    ),
    texts=(*words.TEXTS, *admin.TEXTS),
    pages=(
        LIVE_PAGES.register_unique(live.PAGES),
        REGIONS.register_unique(live.REGIONS),
        PATCHING_LINKS.register(open_patching),
        FURTHER_FACTS.register(validation_fact),
        PLANNERS.register(planned_patching),
        FURTHER_SECTIONS.register(patching_section, at=0),  # before the silenced alerts
    ),
    signals=(
        on(post_save, audit.record_run, sender=PatchingRun),
        on(post_save, send_report, sender=PatchingRun),
        on(post_save, audit.record_run, sender=ValidationRun),
    ),
    api=("clustermgr.maintenance.api",),
    api_kinds=("clustermgr.maintenance.api.changes.KINDS",),
    workers=(
        "clustermgr.maintenance.worker.runs.patching_worker",
        "clustermgr.maintenance.worker.runs.schedule_worker",
        "clustermgr.maintenance.worker.runs.validation_worker",
        "clustermgr.maintenance.worker.downloads.DownloadWorker",
    ),
)
