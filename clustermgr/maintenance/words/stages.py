"""The stages of the nodes in a patching run, with their marks."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.domain.patching.run import NodeWork, Run, Stage
from clustermgr.maintenance.domain.patching.updates import Step
from clusters.presenters.words.states import StateMark

STAGES = {
    Stage.WAITING: ("queued", "calm", lazy("Waiting")),
    Stage.DRAINING: ("drain", "work", lazy("Draining")),
    Stage.DRAINED: ("warn", "warn", lazy("Waiting for you")),
    Stage.PATCHING: ("busy", "work", lazy("Installing updates")),
    Stage.RESTARTING: ("busy", "work", lazy("Restarting")),
    Stage.RETURNING: ("busy", "work", lazy("Roles return")),
    Stage.DONE: ("good", "calm", lazy("Patched")),
    Stage.FAILED: ("crit", "crit", lazy("Failed")),
    Stage.SKIPPED: ("off", "calm", lazy("Skipped")),
}
STEPS = {
    Step.SEARCHING: ("busy", "work", lazy("Searching for updates")),
    Step.DOWNLOADING: ("busy", "work", lazy("Downloading updates")),
    Step.INSTALLING: STAGES[Stage.PATCHING],
    Step.RESTARTING: STAGES[Stage.RESTARTING],
    Step.UNKNOWN: ("unknown", "unk", lazy("Unknown")),
}


def stage_mark(run: Run, work: NodeWork) -> StateMark:
    """Return the mark of a node's stage. One that is back in service without being patched was skipped."""
    if (run.stopping or run.has_ended) and work.stage is Stage.WAITING:
        return StateMark("off", "calm", _("Not started"))
    if run.stopping and work.stage is Stage.DRAINED:
        return StateMark("drain", "work", _("Drained"))
    if work.needs_person and work.stage is not Stage.FAILED:
        return StateMark("warn", "warn", _("Waiting for you"))
    is_skipped = work.stage is Stage.DONE and not work.was_patched
    of_stage = STAGES[Stage.SKIPPED if is_skipped else work.stage]
    shape, tone, word = STEPS[work.installation.step] if work.installation else of_stage
    return StateMark(shape, tone, str(word))
