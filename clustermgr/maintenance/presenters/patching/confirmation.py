"""What a person confirms with a new patching run: whether its nodes can be drained, and what it interrupts."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching.impacts import RULE, RunAssessment
from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.presenters.patching.plan import Plan
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.impact import combined
from clusters.presenters.confirmation.block import Confirmation, present_confirmation
from clusters.presenters.confirmation.sources import Effect, Place, Readiness, Sources
from clusters.presenters.impacts import ShownImpact


@dataclass(frozen=True, slots=True)
class AnnouncedRun:
    """The content of `maintenance/patching/planupdate.html`."""

    confirmation: Confirmation
    impact: ShownImpact


def announce_run(run: Run, plan: Plan, state: State) -> AnnouncedRun:
    assessed = RunAssessment(run, state)
    effects = [Effect(say("patching-rule"))]
    readiness = _readiness(run, plan)
    sources = Sources(
        state, Place.PATCHING, assessed.harms, assessed.interruptions, effects=effects, readiness=readiness
    )
    return AnnouncedRun(present_confirmation(sources), ShownImpact(combined(assessed.harms, RULE)))


def _readiness(run: Run, plan: Plan) -> Readiness:
    selected = {work.node for work in run.nodes}
    count = len(selected)
    ready = sum(node.id in selected and not node.problem for node in plan.nodes)
    limits = _(
        "A run never restarts a node if the cluster would lose quorum, and never drains one whose roles do not fit "
        "elsewhere."
    )
    if plan.has_pool:
        limits += " " + _("A run never begins a drain while a volume is degraded or being repaired.")
    if not count:
        return Readiness(_("No node is selected"), False, limits)
    if ready < count:
        text = ngettext(
            "%(ready)s of %(count)s nodes can be drained now", "%(ready)s of %(count)s nodes can be drained now", ready
        )
    elif count == len(plan.nodes):
        text = ngettext("%(count)s node can be drained now", "All %(count)s nodes can be drained now", count)
    else:
        text = ngettext(
            "%(count)s selected node can be drained now", "The %(count)s selected nodes can be drained now", count
        )
    return Readiness(text % {"ready": ready, "count": count}, ready == count, limits)
