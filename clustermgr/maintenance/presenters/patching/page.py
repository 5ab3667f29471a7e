"""The page of a patching run: what waits for a person, the steps of each node, and finally the report."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching import choices
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import ENDED, IN_WORK, PatchingStage
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.presenters.patching.answer import (
    InterruptedRole,
    answer_lines,
    interrupted_roles,
    run_title,
)
from clustermgr.maintenance.presenters.patching.earlier_runs import time_left
from clustermgr.maintenance.presenters.patching.questions import DECISIONS, Button, Buttons, Question, present_question
from clustermgr.maintenance.presenters.patching.report import Figure, explanation, figures, times
from clustermgr.maintenance.presenters.patching.storage import StorageBanner, left_in_mode, repair_of, storage_banner
from clustermgr.maintenance.presenters.patching.updates import NodeUpdates, present_updates
from clustermgr.maintenance.services.patching import run_of
from clustermgr.maintenance.words.stages import STAGES, stage_mark
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, say
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.facts import Meter
from clusters.presenters.lists.meters import memory_meter
from clusters.presenters.words.durations import duration
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

ORDER = (
    PatchingStage.WAITING,
    PatchingStage.DRAINING,
    PatchingStage.DRAINED,
    PatchingStage.PATCHING,
    PatchingStage.RESTARTING,
    PatchingStage.RETURNING,
)
STEPS = len(ORDER)
"""Of each node, for the progress bar."""
PART_OF = {PatchingStage.STORAGE_MAINTENANCE: PatchingStage.DRAINING, PatchingStage.REPAIRING: PatchingStage.RETURNING}


@dataclass(frozen=True, slots=True)
class NodeLine:
    """A node with the times at which it reached its stages. `times` belongs to `COLUMNS`."""

    name: str
    href: str
    mark: StateMark
    times: tuple[datetime | None, ...]
    text: str
    took: str
    repair: tuple[datetime | None, str]
    button: Button | None


@dataclass(frozen=True, slots=True)
class Happening:
    """A decision of a user, or the failure of a node. `by` is "" for the run itself."""

    at: datetime
    by: str
    text: str


@dataclass(frozen=True, slots=True)
class RunDetails:
    """The content of `maintenance/patching/_run.html`."""

    title: str
    summary: str
    mark: StateMark
    started_by: str
    started_at: datetime
    began_at: datetime | None  # cluster time, like all other times of the run
    reason: str
    begins_at: datetime | None
    window_closes_at: datetime | None
    done: int  # steps
    total: int
    questions: tuple[Question, ...]
    buttons: tuple[Button, ...]
    nodes: tuple[NodeLine, ...]
    updates: tuple[NodeUpdates, ...]
    remaining: tuple[str, ...]
    log: tuple[Happening, ...]
    has_ended: bool
    figures: tuple[Figure, ...]
    left: str  # how much longer the run takes
    meters: tuple[Meter, ...]
    plan_href: str
    sheet_href: str
    has_pool: bool
    storage: StorageBanner | None
    answer: tuple[str, ...]
    interrupted: tuple[InterruptedRole, ...]


def present_run(cluster: Cluster, row: PatchingRun) -> RunDetails:
    """Return the page of a run. It is a report when the run has ended."""
    run = run_of(row)
    state = state_of(cluster)
    names = names_of(state)
    buttons = Buttons(reverse("patching-decide", args=[cluster.slug, row.pk]), names)
    has_ended = bool(row.ended_at)
    asking = () if has_ended else tuple(work for work in run.nodes if work.waits_for_person)
    return RunDetails(
        title=run_title(run),
        summary=run_summary(run, names, has_ended),
        mark=_mark(run, bool(asking or run.mode_problem) or run.is_held, has_ended),
        started_by=requester(row),
        started_at=row.requested_at,
        began_at=min((reached.at for work in run.nodes for reached in work.reached), default=None),
        reason=row.reason,
        begins_at=None if has_ended or _has_begun(run) or run.paused or run.stopping else run.begins_at,
        window_closes_at=run.window.closes_at if run.window else None,
        done=steps_done(run),
        total=len(run.nodes) * STEPS,
        questions=tuple(present_question(cluster, run, work, buttons) for work in asking),
        buttons=() if has_ended else tuple(map(buttons.button, choices.for_run(run))),
        nodes=tuple(_line(run, work, cluster.slug, buttons, has_ended) for work in run.nodes),
        updates=present_updates(run, names),
        remaining=(
            *left_in_mode(run, names),
            *(_remaining(work, state, names) for work in run.nodes if has_ended and not work.was_patched),
        ),
        log=tuple(sorted(_log(run, names), key=lambda entry: entry.at, reverse=not has_ended)),
        has_ended=has_ended,
        figures=tuple(figures(cluster, run)) if has_ended and run.nodes else (),
        left="" if has_ended or asking or run.is_held else _left(run),
        meters=() if has_ended else tuple(memory_meter(node) for node in state.nodes()),
        plan_href=reverse("patching", args=[cluster.slug]),
        sheet_href=reverse("patching-sheet", args=[cluster.slug, row.pk]),
        has_pool=has_direct_storage(state),
        storage=None if has_ended else storage_banner(cluster, run, state, names),
        answer=tuple(answer_lines(cluster.pk, run, names, has_table=True)) if has_ended else (),
        interrupted=tuple(interrupted_roles(cluster.pk, run, names)) if has_ended else (),
    )


def steps_done(run: Run) -> int:
    """Return how far the run is. Each node has `STEPS` steps."""
    return sum(STEPS if work.stage in ENDED else ORDER.index(PART_OF.get(work.stage, work.stage)) for work in run.nodes)


def _left(run: Run) -> str:
    """Return how much longer the run takes, once a node is patched."""
    left = time_left(run)
    minutes = round(left.total_seconds() / 60) if left else 0
    return _("About %(time)s left.") % {"time": duration(timedelta(minutes=minutes))} if minutes else ""


def _has_begun(run: Run) -> bool:
    """Return whether a node has begun, or tried to."""
    return any(work.reached or work.message for work in run.nodes)


def run_summary(run: Run, names: Names, has_ended: bool) -> str:
    """Return what the run does now, or what needs attention after its end."""
    failed = [names.get(work.node, work.node) for work in run.nodes if work.stage is PatchingStage.FAILED]
    if not run.nodes:
        return sentence(run.message, names)
    if has_ended:
        if failed:
            text = ngettext("%(nodes)s needs attention.", "%(nodes)s need attention.", len(failed))
            return text % {"nodes": ", ".join(failed)}
        return ""
    if run.message != NOTHING:
        return sentence(run.message, names)
    if not run.in_work and (in_mode := [work.node for work in run.nodes if work.storage_mode.is_open]):
        return sentence(say("patching-mode-ends", node=in_mode[0]), names)
    if run.stopping:
        nodes = [names.get(work.node, work.node) for work in run.in_work]
        return _("Stopping after %(nodes)s. No further node begins.") % {"nodes": ", ".join(nodes)}
    if asking := [names.get(work.node, work.node) for work in run.nodes if work.waits_for_person]:
        return _("The run continues after your decision about %(nodes)s.") % {"nodes": ", ".join(asking)}
    if run.paused:
        return _("The run is paused. Nodes in progress are finished first.")
    waiting = next(
        (work for work in run.nodes if work.stage is PatchingStage.WAITING and work.message != NOTHING), None
    )
    if waiting and not any(work.stage in IN_WORK for work in run.nodes):
        return _("No node can be drained now. %(reason)s") % {"reason": sentence(waiting.message, names)}
    return _("Each node is drained, patched and put back into service before the next one begins.")


def _mark(run: Run, has_questions: bool, has_ended: bool) -> StateMark:
    if has_ended:
        is_complete = bool(run.nodes) and all(work.was_patched for work in run.nodes)
        return StateMark("good", "calm", _("Finished")) if is_complete else StateMark("warn", "warn", _("Incomplete"))
    if run.stopping:
        return StateMark("maint", "work", _("Stopping"))
    if has_questions:
        return StateMark("warn", "warn", _("Waiting for you"))
    if run.paused:
        return StateMark("maint", "work", _("Paused"))
    return StateMark("drain", "work", _("In progress"))


def _line(run: Run, work: NodeWork, slug: str, buttons: Buttons, has_ended: bool) -> NodeLine:
    first, last = (work.reached[0].at, work.reached[-1].at) if work.reached else (None, None)
    return NodeLine(
        name=buttons.names.get(work.node, work.node),
        href=reverse("node", args=[slug, work.node]),
        mark=stage_mark(run, work),
        times=times(work),
        text=explanation(run, work, buttons.names),
        took=duration(last - first) if first and last and work.stage is PatchingStage.DONE else "",
        repair=repair_of(work),
        button=None if has_ended else _node_button(run, work, buttons),
    )


def _node_button(run: Run, work: NodeWork, buttons: Buttons) -> Button | None:
    """Return the decision that is possible besides the questions."""
    if work.waits_for_person or not choices.for_node(run, work):
        return None
    return buttons.return_now(work.node) if run.stopping else buttons.button("skip", work.node)


def _remaining(work: NodeWork, state: State, names: Names) -> str:
    """Return what is still to do after the run."""
    name = names.get(work.node, work.node)
    node = state.find(Node, work.node)
    if work.stage is not PatchingStage.FAILED:
        return _("Patch %(node)s with a new run.") % {"node": name}
    if node and node.paused and node.state in IN_SERVICE:
        text = _("%(node)s is still paused, so no roles start there. Resume it, and patch it with a new run.")
    elif node and node.state in IN_SERVICE:
        text = _("Patch %(node)s with a new run.")
    elif node and node.paused:
        text = _(
            "%(node)s is still paused, so no roles start there. Repair it, resume it, and patch it with a new run."
        )
    else:
        text = _("Repair %(node)s, then patch it with a new run.")
    return f"{text % {'node': name}} {sentence(work.message, names)}"


def _log(run: Run, names: Names) -> list[Happening]:
    by_run = [
        Happening(reached.at, "", f"{names.get(work.node, work.node)}: {STAGES[reached.stage][2]}")
        for work in run.nodes
        for reached in work.reached
        if reached.stage is PatchingStage.FAILED
    ]
    by_users = [
        Happening(row.at, row.by, str(DECISIONS[row.decision]) % {"node": names.get(row.node, row.node)})
        for row in run.decisions
    ]
    return by_run + by_users
