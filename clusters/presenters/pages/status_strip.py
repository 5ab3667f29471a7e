"""The status strip at the top of all pages of a cluster."""

from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

from clusters.contract.backend import QUIET_INTERVAL_SECONDS
from clusters.domain.items import Node
from clusters.domain.states import DrainState
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.lists.doubts import DOUBT
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.lists.issues import INCIDENT, Issue
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.lists.summary import ClusterSummary, ContactSummary, node_mark, summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.patching_link import patching_link
from clusters.presenters.words import states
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
    is_reading: bool
    is_incomplete: bool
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
    capacity, capacity_tone = _capacity(summary)
    worst = next(iter(summary.issues), None)
    return Strip(
        slug=cluster.slug,
        href=page_url("cluster", cluster.slug),
        mark=summary.page_mark,
        headline=_headline(summary, worst),
        headline_href=worst.href if worst else page_url("cluster", cluster.slug),
        quorum=summary.quorum.sentence,
        quorum_tone=states.TONES[summary.quorum.severity],
        witness=summary.quorum.witness if summary.quorum.witness_severity else "",
        witness_tone=states.TONES[summary.quorum.witness_severity],
        capacity=summary.last_margin or summary.mark_if_old(capacity),
        capacity_tone="calm" if summary.contact.old else capacity_tone,
        drains=tuple(
            StateLink(_drain(node, summary), page_url("node", cluster.slug, node.id))
            for node in summary.nodes
            if node.paused or node.drain != DrainState.NONE or node.id in summary.restarting_nodes
        )[:3],
        patching=patching_link(cluster),
        failing_since=summary.contact.failing_since,
        failure=summary.contact.failure,
        old=summary.contact.old,
        is_reading=summary.contact.is_reading,
        is_incomplete=summary.contact.is_incomplete,
        cluster=cluster.pk,
        is_current=summary.contact.has_responded and not summary.contact.old,
        cluster_at=summary.contact.cluster_at,
        wall_at=summary.contact.wall_at,
        speed=summary.info.speed if summary.info else 1.0,
        simulated=summary.simulated,
        interval_s=_long_interval(summary.contact),
    )


def _long_interval(contact: ContactSummary) -> float | None:
    """A quiet cluster that reports its changes is not shown any later for being read less often."""
    seconds = contact.every_s or 0
    is_quiet_pace = contact.is_pushed and seconds <= QUIET_INTERVAL_SECONDS
    return seconds if seconds >= LONG_INTERVAL_SECONDS and not is_quiet_pace else None


def _headline(summary: ClusterSummary, worst: Issue | None) -> str:
    """Return what is down, or else the object that most needs attention, with its state."""
    # In maintenance mode every role has a warning, so show the mode instead.
    is_in_maintenance = summary.info is not None and summary.info.hint.code == "cluster-maintenance-mode"
    if is_in_maintenance and (not worst or worst.severity <= NEEDS_ATTENTION):
        return _("The cluster is in maintenance mode")
    if summary.down:
        return summary.down if summary.contact.without_quorum else summary.mark_if_old(summary.down)
    if worst is None or worst.kind in ("cluster", "witness", DOUBT):
        return ""
    return worst.name if worst.kind == INCIDENT else f"{worst.name}: {worst.mark.word}"


def _drain(node: Node, summary: ClusterSummary) -> StateMark:
    mark = node_mark(node, False, node.id in summary.restarting_nodes)
    text = summary.mark_if_old(f"{node.name} {mark.word.lower()}")
    return StateMark(mark.shape, "calm" if summary.contact.old else mark.tone, text)


def _capacity(summary: ClusterSummary) -> tuple[str, str]:
    """Return what the failure of a node would cost, or what is unknown about it."""
    margin = summary.quorum.margin
    if margin and margin.detail:
        return margin.detail, states.TONES[margin.severity]
    return "", "calm"
