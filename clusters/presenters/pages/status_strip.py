"""The status strip at the top of all pages of a cluster."""

from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import Node
from clusters.domain.states import DrainState
from clusters.domain.verdicts.margin import NodeFailure
from clusters.models import Cluster
from clusters.presenters.addresses import page_address
from clusters.presenters.current_state import cache_id, cached_until_change, state_of
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.pages.patching_link import patching_link
from clusters.presenters.pages.spare_capacity import memory_after_loss, unplaced
from clusters.presenters.words import states, values
from clusters.presenters.words.states import StateMark

LONG_INTERVAL_SECONDS = 2


@dataclass(frozen=True, slots=True)
class Strip:
    """The content of the strip (`clusters/frame/_strip.html`)."""

    slug: str
    href: str
    mark: StateMark
    headline: str
    headline_href: str
    quorum: str
    quorum_tone: str
    witness: str
    witness_tone: str
    capacity: str
    capacity_tone: str
    drains: tuple[StateLink, ...]
    patching: StateLink | None
    failing_since: datetime | None
    failure: str
    old: bool
    cluster: int  # id, by which the browser finds the time of the last observation
    is_current: bool
    cluster_at: datetime | None
    wall_at: datetime | None
    speed: float
    simulated: bool
    interval_s: float | None  # between observations, if it is long enough to be shown


@cached_until_change
def present_strip(cluster: Cluster) -> Strip:
    summary = summarize(cluster)
    capacity, capacity_tone = _capacity(cluster, summary.nodes)
    worst = summary.issues[0] if summary.issues else None
    return Strip(
        slug=cluster.slug,
        href=page_address("cluster", cluster.slug),
        mark=summary.page_mark,
        headline=_headline(summary, worst),
        headline_href=worst.href if worst else page_address("cluster", cluster.slug),
        quorum=summary.quorum.sentence,
        quorum_tone=states.TONES[summary.quorum.severity],
        witness=summary.quorum.witness,
        witness_tone=states.TONES[summary.quorum.witness_severity],
        capacity=summary.mark_if_old(capacity),
        capacity_tone="calm" if summary.contact.old else capacity_tone,
        drains=tuple(
            StateLink(_drain(node, summary), page_address("node", cluster.slug, node.id))
            for node in summary.nodes
            if node.paused or node.drain != DrainState.NONE
        )[:3],
        patching=patching_link(cluster),
        failing_since=summary.contact.failing_since,
        failure=summary.contact.failure,
        old=summary.contact.old,
        cluster=cluster.pk,
        is_current=summary.contact.has_responded and not summary.contact.old,
        cluster_at=summary.contact.cluster_at,
        wall_at=summary.contact.wall_at,
        speed=summary.info.speed if summary.info else 1.0,
        simulated=summary.simulated,
        interval_s=summary.contact.every_s if (summary.contact.every_s or 0) >= LONG_INTERVAL_SECONDS else None,
    )


def _headline(summary: ClusterSummary, worst: Issue | None) -> str:
    """Return the object that most needs attention, with its state."""
    # In maintenance mode every role has a warning, so show the mode instead.
    is_in_maintenance = summary.info is not None and summary.info.hint.code == "cluster-maintenance-mode"
    if is_in_maintenance and (not worst or worst.severity <= NEEDS_ATTENTION):
        return _("The cluster is in maintenance mode")
    return f"{worst.name}: {worst.mark.word}" if worst and worst.kind not in ("cluster", "witness") else ""


def _drain(node: Node, summary: ClusterSummary) -> StateMark:
    mark = states.node_mark(node)
    text = summary.mark_if_old(f"{node.name} {mark.word.lower()}")
    return StateMark(mark.shape, "calm" if summary.contact.old else mark.tone, text)


def _capacity(cluster: Cluster, nodes: tuple[Node, ...]) -> tuple[str, str]:
    """Return whether the roles of any node that fails fit on the others; "" if memory is unknown."""
    worst = memory_after_loss(nodes)
    if worst is None:
        return "", "calm"
    if loss := unplaced(cache_id(cluster), state_of(cluster)):
        return _capacity_warning(loss), "warn"
    figures = {"node": worst[0].name, "percent": worst[1]}
    return _("Enough memory if any 1 node fails (without %(node)s: %(percent)s %% in use)") % figures, "calm"


def _capacity_warning(loss: NodeFailure) -> str:
    """Return the most important role without a node, and the number of the others."""
    first = loss.stranded[0]
    more = len(loss.stranded) - 1
    role = f"{first.name} ({values.memory(first.memory_mb)})" if first.memory_mb else first.name
    figures = {"role": role, "node": loss.node.name, "count": more}
    if not more:
        return _("No room for %(role)s if %(node)s fails") % figures
    text = ngettext(
        "No room for %(role)s and %(count)s more role if %(node)s fails",
        "No room for %(role)s and %(count)s more roles if %(node)s fails",
        more,
    )
    return text % figures
