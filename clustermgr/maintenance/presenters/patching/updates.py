"""The updates of each node in a patching run, with their results."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.updates import FAILED, INSTALLED, UpdateOutcome, UpdateStep, WindowsUpdate
from clusters.presenters.words.names import Names
from clusters.presenters.words.states import StateMark

OUTCOMES = {
    UpdateOutcome.OPEN: ("unknown", "unk", lazy("Result unknown")),
    UpdateOutcome.INSTALLED: ("good", "calm", lazy("Installed")),
    UpdateOutcome.WITH_ERRORS: ("warn", "warn", lazy("Installed with errors")),
    UpdateOutcome.NOT_DOWNLOADED: ("crit", "crit", lazy("Download failed")),
    UpdateOutcome.FAILED: ("crit", "crit", lazy("Failed")),
    UpdateOutcome.ABORTED: ("crit", "crit", lazy("Cancelled")),
}


@dataclass(frozen=True, slots=True)
class UpdateLine:
    title: str
    mark: StateMark
    error: str


@dataclass(frozen=True, slots=True)
class NodeUpdates:
    name: str
    summary: str
    lines: tuple[UpdateLine, ...]


def present_updates(run: Run, names: Names) -> tuple[NodeUpdates, ...]:
    """Return the nodes that have reported updates, or that none were missing."""
    return tuple(
        NodeUpdates(names.get(work.node, work.node), summary(work), update_lines(work))
        for work in run.nodes
        if summary(work) or work.updates
    )


def update_lines(work: NodeWork) -> tuple[UpdateLine, ...]:
    """Return the failed updates first."""
    updates = sorted(work.updates, key=lambda update: update.outcome not in FAILED)
    return tuple(UpdateLine(update.title, _mark(work, update), update.error) for update in updates)


def summary(work: NodeWork) -> str:
    """Return how many updates were installed and failed, and how often the node restarted for them."""
    installed = sum(update.outcome in INSTALLED for update in work.updates)
    failed = sum(update.outcome in FAILED for update in work.updates)
    restarts = len(work.restarts)
    counts = (
        (installed, ngettext("%(count)s update installed", "%(count)s updates installed", installed)),
        (failed, ngettext("%(count)s update failed", "%(count)s updates failed", failed)),
        (restarts, ngettext("%(count)s restart", "%(count)s restarts", restarts)),
    )
    text = ", ".join(text % {"count": count} for count, text in counts if count)
    return text or (_("No updates were missing") if _is_up_to_date(work) and not work.updates else "")


def _is_up_to_date(work: NodeWork) -> bool:
    return any(installation.is_complete for installation in work.installations)


def _mark(work: NodeWork, update: WindowsUpdate) -> StateMark:
    present = work.installation if work.stage is PatchingStage.PATCHING and not work.needs_person else None
    if update.outcome is UpdateOutcome.OPEN and present and present.step is UpdateStep.INSTALLING:
        return StateMark("busy", "work", _("Installing"))
    shape, tone, word = OUTCOMES[update.outcome]
    return StateMark(shape, tone, str(word))
