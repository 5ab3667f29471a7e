"""The report of an ended patching run: its figures, and its nodes as lines for spreadsheets."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise

from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import LEAVES_WITHIN
from clustermgr.maintenance.presenters.patching.updates import summary, update_lines
from clustermgr.maintenance.words.stages import stage_mark
from clusters.domain.messages import say
from clusters.models import Cluster, Transition
from clusters.presenters.sheets.sheets import Line, moment
from clusters.presenters.words.durations import duration
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class Figure:
    """A figure with its unit or meaning."""

    figure: str
    word: str
    tone: str = ""


def figures(cluster: Cluster, run: Run) -> Iterator[Figure]:
    """Yield how long the run took, how many nodes it patched, and how many roles it moved."""
    moments = [reached.at for work in run.nodes for reached in work.reached]
    if moments:
        yield Figure(duration(max(moments) - min(moments)), _("duration"))
    patched = sum(work.was_patched for work in run.nodes)
    failed = sum(work.has_failed for work in run.nodes)
    yield Figure(str(patched), ngettext("node patched", "nodes patched", patched))
    yield Figure(str(failed), ngettext("node failed", "nodes failed", failed), "crit" if failed else "")
    moves = Transition.objects.filter(_moves(run), cluster=cluster, kind="role", what="owner").count()
    yield Figure(str(moves), ngettext("move of a role", "moves of roles", moves))


def _moves(run: Run) -> Q:
    """Return the condition for moves away from the drained nodes, and back to them. Not all moves in a drain of a real
    cluster are linked to its operation."""
    condition = Q(pk__in=[])
    for work in run.nodes:
        for this, following in pairwise(work.reached):
            if this.stage is PatchingStage.DRAINING:
                condition |= Q(before=work.node, at__range=(this.at, following.at))
            elif this.stage is PatchingStage.RETURNING:
                condition |= Q(after=work.node, at__range=(this.at, following.at))
    return condition


def times(work: NodeWork) -> tuple[datetime | None, ...]:
    """Return when the node was drained, restarted and resumed, and when it finished: the columns of the table."""
    reached = {step.stage: step.at for step in work.reached}
    return (
        reached.get(PatchingStage.DRAINING),
        work.restarted_at,
        reached.get(PatchingStage.RETURNING),
        reached.get(PatchingStage.DONE),
    )


def explanation(run: Run, work: NodeWork, names: Names) -> str:
    """Return what a node waits for, why it failed, what it has installed, or that no restart was seen."""
    is_outdated = run.paused and work.stage is PatchingStage.WAITING  # a paused run does not check these nodes again
    if work.remark and not is_outdated:
        return sentence(work.remark, names)
    if work.waits_for_migrations and not run.has_ended:
        return _("Live migrating machines with low priority")
    if off := [one.machine.name for one in work.shutdowns if one.is_open and not one.problem]:
        return _("Shut down until the node is back: %(machines)s") % {"machines": ", ".join(off)}
    if run.window and work.node in run.window.left_out:
        return sentence(say("window-too-short-for-node", node=work.node), names)
    if work.installations and work.installations[-1].is_complete:
        return summary(work)
    if work.has_left or not (work.was_patched or work.stage is PatchingStage.RESTARTING):
        return ""
    if work.stage is PatchingStage.RESTARTING:
        text = _("If it does not restart within %(minutes)s minutes, its roles return.")
        return "" if run.restarts else text % {"minutes": int(LEAVES_WITHIN.total_seconds() / 60)}
    confirmed = [row.by for row in run.decisions if (row.decision, row.node) == ("confirm", work.node)]
    if confirmed and work.restarts:
        return _("Confirmed by %(user)s") % {"user": confirmed[-1]}
    return _("Confirmed by %(user)s, no restart seen") % {"user": confirmed[-1]} if confirmed else _("No restart seen")


def report_lines(run: Run, names: Names) -> Iterator[Line]:
    """Yield a line for each node, with the times in UTC."""
    head = [_("Node"), _("State"), _("Drain"), _("Restart"), _("Roles return"), _("Finished"), _("Information")]
    yield [*head, _("Updates")]
    for work in run.nodes:
        cells = (moment(at) if at else "" for at in times(work))
        line = [names.get(work.node, work.node), stage_mark(run, work).word, *cells, explanation(run, work, names)]
        updates = (f"{update.title}: {update.mark.word} {update.error}".strip() for update in update_lines(work))
        yield [*line, "; ".join(updates)]
