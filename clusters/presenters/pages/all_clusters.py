"""The start page: a card for each cluster that needs attention, and for all others if they are few."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.harm import Rank
from clusters.models import Cluster
from clusters.presenters.addresses import page_address
from clusters.presenters.current_state import cached_until_any_change, cached_until_change
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.lists.issues import LAST
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.lists.summary import summarize
from clusters.presenters.operations.pane import Op, count_in_progress, in_progress
from clusters.presenters.pages.attention import AttentionLine, attention_lines
from clusters.presenters.pages.start import ClusterLine, present_line
from clusters.presenters.words import counts
from clusters.presenters.words.states import StateMark

MAX_CARDS = 6  # of clusters that need no attention
MAX_TILES = 16
MAX_OPERATIONS = 4  # on one card


@dataclass(frozen=True, slots=True)
class ClusterCard:
    """The content of `clusters/start/_line.html`."""

    line: ClusterLine
    verdict: str
    limit: str
    attention: tuple[AttentionLine, ...]
    operations: tuple[Op, ...] = ()
    more_operations: int = 0

    @property
    def has_tiles(self) -> bool:
        return 0 < len(self.line.nodes) <= MAX_TILES

    @property
    def without_clock(self) -> "ClusterCard":
        """The card without the time of the last commit, which is often all that has changed."""
        contact = replace(self.line.contact, cluster_at=None, wall_at=None)
        return replace(self, line=replace(self.line, contact=contact))


@dataclass(frozen=True, slots=True)
class ClusterRow:
    """The content of `clusters/start/_row.html`. The filter searches `words`."""

    slug: str
    name: str
    href: str
    verdict: str
    nodes_up: str
    roles: int
    words: str
    patching: StateLink | None
    operations: int


@dataclass(frozen=True, slots=True)
class ClusterCards:
    """The content of `clusters/start/_clusters.html`."""

    cards: tuple[ClusterCard, ...]
    rows: tuple[ClusterRow, ...]


@dataclass(frozen=True, slots=True)
class Start:
    """The heading of the start page, and the strip of the pages about all clusters."""

    totals: str
    health: str
    mark: StateMark | None  # of the worst cluster
    headline: str
    href: str
    unreachable: int  # clusters that do not respond
    partly_unreachable: int  # clusters that respond, but some of their hosts do not


@cached_until_any_change
def present_start(clusters: list[Cluster]) -> Start:
    """Return the summary of these clusters."""
    summaries = [summarize(cluster) for cluster in clusters]
    contacts = [summary.contact for summary in summaries]
    totals = (
        ngettext("%(count)s cluster", "%(count)s clusters", len(clusters)) % {"count": len(clusters)},
        counts.count_text("nodes", sum(len(summary.nodes) for summary in summaries)),
        counts.count_text("roles", sum(summary.roles for summary in summaries)),
    )
    worst = min(clusters, key=_rank, default=None)
    return Start(
        totals=" · ".join(totals),
        health=_health(clusters),
        mark=summarize(worst).page_mark if worst else None,
        headline=_headline(worst) if worst and _needs_attention(worst) else "",
        href=page_address("cluster", worst.slug) if worst else "",
        unreachable=sum(contact.old and not contact.is_reading for contact in contacts),
        partly_unreachable=sum(bool(one.failing_since) and not (one.old or one.is_incomplete) for one in contacts),
    )


@cached_until_any_change
def present_cards(clusters: list[Cluster]) -> ClusterCards:
    """Return these clusters, worst first."""
    ranked = sorted(clusters, key=_rank)
    shown = len(ranked) if len(ranked) <= MAX_CARDS else sum(map(_needs_attention, ranked))
    busy = count_in_progress(clusters)
    operations = in_progress([cluster for cluster in ranked[:shown] if cluster.pk in busy], MAX_OPERATIONS)
    cards = (
        replace(
            present_card(cluster),
            operations=tuple(operations.get(cluster.pk, ())),
            more_operations=max(0, busy.get(cluster.pk, 0) - MAX_OPERATIONS),
        )
        for cluster in ranked[:shown]
    )
    rows = (replace(_row(cluster), operations=busy.get(cluster.pk, 0)) for cluster in ranked[shown:])
    return ClusterCards(tuple(cards), tuple(rows))


@cached_until_change
def present_card(cluster: Cluster) -> ClusterCard:
    """Return the card of a cluster without its operations."""
    line = present_line(cluster)
    verdict, _stop, limit = line.quorum.partition(". ")
    return ClusterCard(line, f"{verdict}." if limit else verdict, limit, attention_lines(cluster))


@cached_until_change
def _row(cluster: Cluster) -> ClusterRow:
    line = present_line(cluster)
    summary = summarize(cluster)
    return ClusterRow(
        slug=line.slug,
        name=line.name,
        href=line.href,
        verdict=line.quorum,
        nodes_up=line.nodes_up,
        roles=summary.roles,
        words=" ".join((line.name, *(node.name for node in summary.nodes))).lower(),
        patching=line.patching,
        operations=0,
    )


@cached_until_change
def _needs_attention(cluster: Cluster) -> bool:
    return summarize(cluster).severity >= NEEDS_ATTENTION or bool(attention_lines(cluster))


@cached_until_change
def _rank(cluster: Cluster) -> tuple[bool, Rank, int, str]:
    """Return a key that sorts the worst first. Normal work does not move a cluster."""
    if not _needs_attention(cluster):
        return True, LAST, 0, cluster.name
    summary = summarize(cluster)
    return False, summary.issues[0].rank if summary.issues else LAST, -summary.severity, cluster.name


def _headline(cluster: Cluster) -> str:
    line = present_line(cluster)
    return f"{cluster.name}: {line.down.removesuffix('.')}" if line.down else cluster.name


def _health(clusters: Sequence[Cluster]) -> str:
    count = sum(map(_needs_attention, clusters))
    if not count:
        return _("No cluster needs attention")
    return ngettext("%(count)s cluster needs attention", "%(count)s clusters need attention", count) % {"count": count}
