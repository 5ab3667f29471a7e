"""The planned work in one cluster: its patching run, and what the core has found to be out of service."""

from bisect import bisect_left
from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.presenters.patching.open_run import open_run
from clustermgr.walls.presenters.findings import Finding, Progress
from clustermgr.walls.presenters.power import planned_phase
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.incidents.harm import Harm, rank
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.states import DrainState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Cluster
from clusters.presenters.board.names import WallNames
from clusters.presenters.board.tiles import tiles_by_node
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.present_work import Work
from clusters.presenters.lists.summary import summarize
from clusters.presenters.power.phase import is_phase
from clusters.presenters.words.states import ROLE

STEPS = (lazy("Drain"), lazy("Update"), lazy("Restart"), lazy("Resume"))
UPDATE = 1
IN_STEP = {
    PatchingStage.DRAINING: (0, lazy("%(node)s is being drained.")),
    PatchingStage.STORAGE_MAINTENANCE: (0, lazy("%(node)s is being drained.")),
    PatchingStage.DRAINED: (1, lazy("%(node)s is waiting for its updates.")),
    PatchingStage.PATCHING: (1, lazy("%(node)s is installing updates.")),
    PatchingStage.RESTARTING: (2, lazy("%(node)s is restarting.")),
    PatchingStage.RETURNING: (3, lazy("%(node)s is being resumed.")),
    PatchingStage.REPAIRING: (3, lazy("The storage of %(node)s is being repaired.")),
}
"""By stage: the place in `STEPS`, and the sentence."""
MOVING = frozenset(status for status, (shape, _tone, _word) in ROLE.items() if shape == "moving")


@cached_until_change
def planned_work(cluster: Cluster, settings: WallSettings) -> tuple[Finding, ...]:
    """Return the work. Of a cluster that does not respond, only its shutdown or start is known."""
    summary = summarize(cluster)
    is_planned = any(is_phase(work) for work in summary.work)
    phase = planned_phase(cluster, settings) if is_planned else None
    phases = (phase,) if phase else ()
    if summary.contact.old:
        return phases
    in_run = {Key(Node.kind, node) for node in steps_of_nodes(cluster)} if settings.shows_moves else set()
    others = (work for work in summary.work if work.subject not in in_run and not is_phase(work))
    return (*phases, *(_finding(cluster, work, settings) for work in others), *_of_run(cluster, settings))


def steps_of_nodes(cluster: Cluster) -> dict[str, tuple[list[str], int]]:
    """Return the steps of each node that the patching run is working on, and the place of the present one."""
    if (found := open_run(cluster)) is None:
        return {}
    run = found[1]
    steps = [step for step in range(len(STEPS)) if step != UPDATE or run.after_drain is not PatchingStage.RESTARTING]
    words = [str(STEPS[step]) for step in steps]
    return {work.node: (words, bisect_left(steps, IN_STEP[work.stage][0])) for work in run.in_work}


def _finding(cluster: Cluster, work: Work, settings: WallSettings) -> Finding:
    names = settings.names(cluster)
    item = state_of(cluster).get(work.subject)
    detail, progress = _about_roles(cluster, item) if isinstance(item, Node) else ("", None)
    if work.is_from_outside:
        detail = f"{_('Not requested in the console')}. {detail}".strip()
    since = wall_time(cluster, work.since) if work.since else None
    title = work.wording % {"name": names.of_subject(work.subject, work.name)}
    return Finding(
        cluster=cluster.pk,
        rank=rank(Harm.PLANNED, 0, 0, progress is None, since),
        title=title,
        detail=_with_reason(detail, work.reason, settings),
        where="" if work.subject.kind == "cluster" else names.of_cluster,
        since=since,
        until=wall_time(cluster, work.until) if work.until else None,
        who=settings.account(work.who),
        progress=progress,
        progress_label=_("Moved"),
    )


def _with_reason(detail: str, reason: str, settings: WallSettings) -> str:
    return f"{reason.rstrip('.')}. {detail}".strip() if reason and not settings.masked else detail


def _about_roles(cluster: Cluster, node: Node) -> tuple[str, Progress | None]:
    if node.state not in IN_SERVICE:
        return "", None
    roles = tiles_by_node(cluster.pk, state_of(cluster)).roles.get(node.id, {})
    if node.drain is DrainState.DRAINING:
        moving = sum(role.status in MOVING for role in roles.values())
        progress = Progress(node.drain_done, moving, node.drain_total) if node.drain_total else None
        return moving_text(moving) if moving else "", progress
    text = ngettext("%(count)s role is on it.", "%(count)s roles are on it.", len(roles))
    return text % {"count": len(roles)} if roles else _("No role is on it."), None


def moving_text(count: int) -> str:
    return ngettext("%(count)s role is moving.", "%(count)s roles are moving.", count) % {"count": count}


def _of_run(cluster: Cluster, settings: WallSettings) -> Iterator[Finding]:
    """A run that has not begun is the next work."""
    found = open_run(cluster) if settings.shows_moves else None
    if found is None or not any(work.reached for work in found[1].nodes):
        return
    (row, run), names = found, settings.names(cluster)
    since = wall_time(cluster, min(work.reached[0].at for work in run.nodes if work.reached))
    progress = Progress(sum(work.was_patched for work in run.nodes), len(run.in_work), run.total)
    yield Finding(
        cluster=cluster.pk,
        rank=rank(Harm.PLANNED, 0, 0, True, since),
        detail=_with_reason(_present_step(run, names), row.reason, settings),
        since=since,
        title=_("Patching %(cluster)s") % {"cluster": names.of_cluster},
        who=settings.account(row.requested_by_name),
        progress=progress,
        progress_label=_("Nodes done"),
    )


def _present_step(run: Run, names: WallNames) -> str:
    for work in run.in_work:
        if node := state_of(names.cluster).find(Node, work.node):
            return str(IN_STEP[work.stage][1]) % {"node": names.of_object(Node.kind, node.id, node.name)}
    return _("The run is paused.") if run.paused else ""
