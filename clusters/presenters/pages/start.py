"""The start page: a line for each cluster, objects that need attention, operations and moves."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from functools import lru_cache

from django.urls import reverse
from django.utils.translation import get_language, ngettext
from django.utils.translation import gettext as _

from clusters.domain.items import Node, Role
from clusters.domain.versions.windows_versions import windows_version
from clusters.models import Cluster
from clusters.presenters.addresses import page_address
from clusters.presenters.current_state import cached_until_any_change, cached_until_change, state_of
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.summary import ClusterSummary, ContactSummary, summarize
from clusters.presenters.operations.pane import Op, in_progress
from clusters.presenters.pages.issue_times import issue_times
from clusters.presenters.pages.last_moves import last_moves
from clusters.presenters.pages.patching_link import patching_link
from clusters.presenters.pages.recent_events import RecentEvents, recent_events
from clusters.presenters.words import counts, states, values
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.names import names_of
from clusters.presenters.words.states import StateMark

MAX_STATUSES = 4  # on the line of a cluster
MAX_ISSUES_ON_LINE = 4
MAX_ISSUES = 10
MAX_OPERATIONS = 8
MAX_MOVES = 4
MAX_CACHED_NODES = 4096


@dataclass(frozen=True, slots=True)
class NodeBox:
    """A node as a small box, with its name and state for screen readers."""

    label: str
    mark: StateMark
    href: str


@dataclass(frozen=True, slots=True)
class ClusterLine:
    """The line of one cluster (`clusters/start/_line.html`)."""

    dom_id: str
    cluster: int  # id, by which the browser finds the time of the last observation
    slug: str
    name: str
    href: str
    mark: StateMark
    tone: str
    description: str
    quorum: str
    witness: str
    votes: str
    nodes: tuple[NodeBox, ...]
    nodes_up: str
    roles: str
    patching: StateLink | None
    events: RecentEvents | None  # None if the cluster has never responded
    issues: tuple[Issue, ...]
    more: int  # issues that are not listed
    never_responded: bool
    contact: ContactSummary
    speed: float
    hint: str
    down: str = ""
    is_nothing_down: bool = False
    margin_detail: str = ""

    @property
    def without_clock(self) -> "ClusterLine":
        """The line without the time of the last commit, which is often all that has changed."""
        return replace(self, contact=replace(self.contact, cluster_at=None, wall_at=None))


@cached_until_change
def present_line(cluster: Cluster, max_issues: int = MAX_ISSUES_ON_LINE) -> ClusterLine:
    """Return the line of a cluster, with at most `max_issues` objects that need attention."""
    summary = summarize(cluster)
    # Issues of the cluster itself are shown by its state.
    issues = tuple(issue for issue in summary.issues if issue.kind != "cluster")
    up = sum(node.state in ("up", "paused") for node in summary.nodes)
    return ClusterLine(
        dom_id=f"line-{cluster.slug}",
        cluster=cluster.pk,
        slug=cluster.slug,
        name=cluster.name,
        href=page_address("roles", cluster.slug),
        mark=summary.page_mark,
        tone=summary.page_mark.tone,
        description=_description(summary),
        quorum=f"{summary.quorum.sentence}.",
        witness=summary.quorum.witness,
        votes=summary.quorum.votes,
        nodes=_node_boxes(summary),
        nodes_up=""
        if summary.never_responded
        else summary.mark_if_old(_("%(up)s of %(all)s up") % {"up": up, "all": len(summary.nodes)}),
        roles="" if summary.never_responded else summary.mark_if_old(_roles(summary)),
        patching=patching_link(cluster),
        events=recent_events(cluster, summary.contact.cluster_at) if summary.contact.cluster_at else None,
        issues=issues[:max_issues],
        more=summary.issue_count - len(issues[:max_issues]) - (len(summary.issues) - len(issues)),
        never_responded=summary.never_responded,
        contact=summary.contact,
        speed=summary.info.speed if summary.info else 1.0,
        hint=summary.hint,
        down=summary.mark_if_old(summary.down),
        is_nothing_down=summary.is_nothing_down,
        margin_detail=summary.quorum.margin.detail if summary.quorum.margin else summary.last_margin,
    )


def _node_boxes(summary: ClusterSummary) -> tuple[NodeBox, ...]:
    seen = summary.seen_nodes
    language = get_language()
    return tuple(_node_box(summary.slug, node, node.id in seen, language) for node in summary.nodes)


@lru_cache(maxsize=MAX_CACHED_NODES)
def _node_box(slug: str, node: Node, is_seen: bool, _language: str | None) -> NodeBox:
    """Return the box of a node. It has no colour if users have acknowledged what is wrong."""
    mark = states.node_mark(node)
    shown = replace(mark, tone="calm") if is_seen else mark
    return NodeBox(f"{node.name}: {mark.word}", shown, page_address("node", slug, node.id))


def _description(summary: ClusterSummary) -> str:
    kind = _("copy") if summary.is_copy else _("simulated") if summary.simulated else _("real")
    profile = summary.profile
    if summary.simulated and profile:
        profile = _("%(profile)s profile") % {"profile": profile.replace("R2", " R2")}
    elif summary.info and (version := windows_version(summary.info)):
        profile = version.label
    return " · ".join(part for part in (profile, kind, summary.description) if part)


def _roles(summary: ClusterSummary) -> str:
    total = counts.count_text("roles", summary.roles)
    statuses = sorted(summary.statuses.items(), key=lambda pair: (-pair[1], pair[0]))[:MAX_STATUSES]
    parts = [f"{count} {_status_word(status)}" for status, count in statuses]
    if others := summary.roles - sum(count for _status, count in statuses):
        parts.append(ngettext("%(count)s other", "%(count)s others", others) % {"count": others})
    return f"{total}: {', '.join(parts)}" if parts else total


def _status_word(status: str) -> str:
    word = states.mark(states.ROLE, status).word
    return word[:1].lower() + word[1:]


@dataclass(frozen=True, slots=True)
class ClusterIssue:
    """An object that needs attention, with its cluster."""

    issue: Issue
    state: str  # in brackets if the cluster does not respond
    cluster: str
    since: datetime | None  # cluster time
    contact: ContactSummary
    speed: float


@dataclass(frozen=True, slots=True)
class RecentMove:
    """A recent move of a role, with the address of its history."""

    name: str
    source: str
    target: str
    icon: str
    css: str
    cause: str
    at: datetime
    href: str
    cluster: str
    slug: str
    contact: ContactSummary
    speed: float


@dataclass(frozen=True, slots=True)
class Start:
    """The content of the start page."""

    lines: tuple[ClusterLine, ...]
    health: str
    totals: str
    unreachable: int  # clusters that do not respond
    partly_unreachable: int  # clusters that respond, but some of their hosts do not
    issues: tuple[ClusterIssue, ...]
    issue_count: int  # of all issues, also those that are not listed
    operations: tuple[Op, ...]
    operation_count: int  # of all operations in progress, also those that are not listed
    moves: tuple[RecentMove, ...]


@cached_until_any_change
def present_start(clusters: list[Cluster]) -> Start:
    """Return the start page for these clusters, worst first."""
    operations, operation_count = in_progress(clusters, MAX_OPERATIONS)
    summaries = [summarize(cluster) for cluster in clusters]
    pairs = sorted(zip(clusters, summaries, strict=True), key=lambda pair: (-pair[1].severity, pair[0].name))
    issues = sorted(
        ((cluster, summary, issue) for cluster, summary in pairs for issue in summary.issues),
        key=lambda pair: (bool(pair[2].seen_by), -pair[2].severity),
    )[:MAX_ISSUES]
    nodes = sum(len(summary.nodes) for summary in summaries)
    roles = sum(summary.roles for summary in summaries)
    return Start(
        lines=tuple(present_line(cluster) for cluster, _summary in pairs),
        health=_health(summaries),
        totals=f"{counts.count_text('nodes', nodes)}, {counts.count_text('roles', roles)}",
        unreachable=sum(summary.contact.old for summary in summaries),
        partly_unreachable=sum(
            bool(summary.contact.failing_since) and not summary.contact.old for summary in summaries
        ),
        issues=_cluster_issues(issues),
        issue_count=sum(summary.issue_count for summary in summaries),
        operations=operations,
        operation_count=operation_count,
        moves=tuple(move for cluster, _summary in pairs for move in _recent_moves(cluster))[:MAX_MOVES],
    )


def _cluster_issues(issues: list[tuple[Cluster, ClusterSummary, Issue]]) -> tuple[ClusterIssue, ...]:
    """Return the objects that need attention, each with the time since when it does."""
    return tuple(
        ClusterIssue(
            issue,
            issue.mark.word if issue.kind == "cluster" else summary.mark_if_old(issue.mark.word),
            "" if issue.kind == "cluster" else marked_name(cluster),
            issue.since or issue_times(cluster).get((issue.kind, issue.id)),
            summary.contact,
            summary.info.speed if summary.info else 1.0,
        )
        for cluster, summary, issue in issues
    )


@cached_until_change
def _recent_moves(cluster: Cluster) -> tuple[RecentMove, ...]:
    """Return the newest moves of roles that still exist."""
    return tuple(_find_moves(cluster, summarize(cluster)))


def _find_moves(cluster: Cluster, summary: ClusterSummary) -> Iterator[RecentMove]:
    state = state_of(cluster)
    names = names_of(state)
    for move in last_moves(cluster, MAX_MOVES):
        if (role := state.find(Role, move.key)) is None:
            continue
        icon, css, cause = values.CAUSES.get(move.cause, values.CAUSES["unknown"])
        yield RecentMove(
            name=role.name,
            source=names.get(move.before, move.before),
            target=names.get(move.after, move.after),
            icon=icon,
            css=css,
            cause=str(cause),
            at=move.at,
            href=f"{reverse('role', args=[cluster.slug, move.key])}?tab=history",
            cluster=marked_name(cluster),
            slug=cluster.slug,
            contact=summary.contact,
            speed=summary.info.speed if summary.info else 1.0,
        )


def _health(summaries: list[ClusterSummary]) -> str:
    critical = sum(summary.severity >= 3 for summary in summaries)
    warned = sum(summary.severity == 2 for summary in summaries)
    healthy = len(summaries) - critical - warned
    texts = (
        (critical, ngettext("%(count)s cluster needs attention", "%(count)s clusters need attention", critical)),
        (warned, ngettext("%(count)s cluster has a warning", "%(count)s clusters have a warning", warned)),
        (healthy, ngettext("%(count)s cluster is healthy", "%(count)s clusters are healthy", healthy)),
    )
    parts = [text % {"count": count} for count, text in texts if count]
    return f"{', '.join(parts)}." if parts else ""  # the page says why there are none
