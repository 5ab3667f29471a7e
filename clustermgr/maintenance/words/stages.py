"""The stages of the nodes in a patching run, with their marks."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.updates import UpdateStep
from clusters.presenters.words.states import StateMark

STAGES = {
    PatchingStage.WAITING: ("queued", "calm", lazy("Waiting")),
    PatchingStage.DRAINING: ("drain", "work", lazy("Draining")),
    PatchingStage.STORAGE_MAINTENANCE: ("maint", "work", lazy("Starting storage maintenance mode")),
    PatchingStage.DRAINED: ("warn", "warn", lazy("Waiting for you")),
    PatchingStage.PATCHING: ("busy", "work", lazy("Installing updates")),
    PatchingStage.RESTARTING: ("busy", "work", lazy("Restarting")),
    PatchingStage.RETURNING: ("busy", "work", lazy("Roles return")),
    PatchingStage.REPAIRING: ("queued", "work", lazy("Waiting for repair")),
    PatchingStage.DONE: ("good", "calm", lazy("Patched")),
    PatchingStage.FAILED: ("crit", "crit", lazy("Failed")),
    PatchingStage.SKIPPED: ("off", "calm", lazy("Skipped")),
}
STEPS = {
    UpdateStep.SEARCHING: ("busy", "work", lazy("Searching for updates")),
    UpdateStep.DOWNLOADING: ("busy", "work", lazy("Downloading updates")),
    UpdateStep.INSTALLING: STAGES[PatchingStage.PATCHING],
    UpdateStep.RESTARTING: STAGES[PatchingStage.RESTARTING],
    UpdateStep.UNKNOWN: ("unknown", "unk", lazy("Unknown")),
}


def stage_mark(run: Run, work: NodeWork) -> StateMark:
    """Return the mark of a node's stage. One that is back in service without being patched was skipped."""
    if (run.stopping or run.has_ended) and work.stage is PatchingStage.WAITING:
        return StateMark("off", "calm", _("Not started"))
    if run.stopping and work.stage is PatchingStage.DRAINED:
        return StateMark("drain", "work", _("Drained"))
    if work.needs_person and work.stage is not PatchingStage.FAILED:
        return StateMark("warn", "warn", _("Waiting for you"))
    if work.storage_mode.is_ending and work.stage is PatchingStage.RETURNING:
        return StateMark("maint", "work", _("Ending storage maintenance mode"))
    is_skipped = work.stage is PatchingStage.DONE and not work.was_patched
    of_stage = STAGES[PatchingStage.SKIPPED if is_skipped else work.stage]
    shape, tone, word = STEPS[work.installation.step] if work.installation else of_stage
    return StateMark(shape, tone, str(word))
