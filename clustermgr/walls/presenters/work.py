"""The planned work in one cluster: its patching run, and nodes that are drained, paused or restarted."""

from bisect import bisect_left
from collections.abc import Iterator
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.presenters.patching.open_run import open_run
from clustermgr.walls.presenters.findings import Finding, Progress
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.commands import PatchNode, PauseNode, ShutDownNode, StopNode
from clusters.domain.incidents.harm import Harm, rank
from clusters.domain.items import Node
from clusters.domain.operations import OPEN
from clusters.domain.states import DrainState, NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Cluster, Operation, Transition
from clusters.presenters.board.names import WallNames
from clusters.presenters.board.tiles import tiles_by_node
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.summary import summarize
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
ON_NODES = (PauseNode.name, StopNode.name, ShutDownNode.name, PatchNode.name)


@cached_until_change
def planned_work(cluster: Cluster, settings: WallSettings) -> tuple[Finding, ...]:
    """Return the work. A cluster that does not respond has none, because nobody knows how far it is."""
    summary = summarize(cluster)
    if summary.contact.old:
        return ()
    in_run = steps_of_nodes(cluster).keys() if settings.shows_moves else ()
    away = (node for node in summary.nodes if node.id not in in_run and _is_in_work(node, summary.restarting_nodes))
    return (*(_of_node(cluster, node, settings) for node in away), *_of_run(cluster, settings))


def steps_of_nodes(cluster: Cluster) -> dict[str, tuple[list[str], int]]:
    """Return the steps of each node that the patching run is working on, and the place of the present one."""
    if (found := open_run(cluster)) is None:
        return {}
    run = found[1]
    steps = [step for step in range(len(STEPS)) if step != UPDATE or run.after_drain is not PatchingStage.RESTARTING]
    words = [str(STEPS[step]) for step in steps]
    return {work.node: (words, bisect_left(steps, IN_STEP[work.stage][0])) for work in run.in_work}


def _is_in_work(node: Node, restarting: frozenset[str]) -> bool:
    is_paused = node.paused or node.state is NodeState.PAUSED or node.drain is DrainState.DRAINING
    return node.id in restarting or (node.state in IN_SERVICE and is_paused and node.drain is not DrainState.FAILED)


def _of_node(cluster: Cluster, node: Node, settings: WallSettings) -> Finding:
    names = settings.names(cluster)
    figures = {"node": names.of_object(Node.kind, node.id, node.name)}
    roles = tiles_by_node(cluster.pk, state_of(cluster)).roles.get(node.id, {})
    progress = None
    if node.state is NodeState.DOWN:
        title, detail = _("%(node)s is restarting") % figures, ""
    elif node.drain is DrainState.DRAINING:
        moving = sum(role.status in MOVING for role in roles.values())
        title, detail = _("Draining %(node)s") % figures, moving_text(moving) if moving else ""
        progress = Progress(node.drain_done, moving, node.drain_total) if node.drain_total else None
    else:
        title = _("%(node)s is paused") % figures
        text = ngettext("%(count)s role is on it.", "%(count)s roles are on it.", len(roles))
        detail = text % {"count": len(roles)} if roles else _("No role is on it.")
    since, who = _beginning(cluster, node)
    return Finding(
        cluster=cluster.pk,
        rank=rank(Harm.PLANNED, 0, 0, progress is None, since),
        title=title,
        detail=detail,
        where=names.of_cluster,
        since=since,
        who=settings.account(who),
        progress=progress,
        progress_label=_("Moved"),
    )


def moving_text(count: int) -> str:
    return ngettext("%(count)s role is moving.", "%(count)s roles are moving.", count) % {"count": count}


def _beginning(cluster: Cluster, node: Node) -> tuple[datetime | None, str]:
    """Return since when the node is in work, and who has requested that. It may have been done outside the console."""
    operations = Operation.objects.filter(cluster=cluster, subject_kind=Node.kind, subject=node.id)
    running = operations.filter(action__in=ON_NODES, status__in=list(OPEN))
    if requested := running.values_list("requested_at", "requested_by_name").first():
        return requested
    pauses = Transition.objects.filter(cluster=cluster, kind=Node.kind, key=node.id, what="paused").order_by("-at")
    at, who = pauses.values_list("at", "operation__requested_by_name").first() or (None, None)
    return wall_time(cluster, at) if at else None, who or ""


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
        detail=_present_step(run, names),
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
