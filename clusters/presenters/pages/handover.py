"""What the next shift must know: what is wrong, open work, silenced alerts, and roles away from their nodes."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.items import Node
from clusters.domain.operations import OPEN
from clusters.domain.placement.recovery import preferred_node
from clusters.domain.states import DrainState, NodeState
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.role_statuses import CRITICAL, role_severity
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.listing import present_cause
from clusters.presenters.lists.causes import CommonCause, down_roles, open_causes
from clusters.presenters.lists.summary import node_mark, shown_roles, summarize
from clusters.presenters.operations.pane import present_op
from clusters.presenters.words import states
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_LINES = 100


@dataclass(frozen=True, slots=True)
class HandoverLine:
    """One subject. `until` is the end of a silence."""

    name: str
    href: str
    cluster: str
    mark: StateMark | None
    text: str
    who: str = ""
    reason: str = ""
    at: datetime | None = None
    until: datetime | None = None


@dataclass(frozen=True, slots=True)
class HandoverSection:
    """A table of the page. `more` is the number of lines that are not shown."""

    name: str
    title: str
    empty: str
    lines: tuple[HandoverLine, ...]
    more: int
    who: str  # the heading of the column with people

    @property
    def has_people(self) -> bool:
        """Whether the table needs columns for people and times."""
        return any(line.at for line in self.lines)


FURTHER_SECTIONS: ListRegistry[Callable[[Sequence[Cluster]], HandoverSection]] = ListRegistry()
"""Functions that return a section for these clusters. It is shown below the open operations."""


def present_handover(clusters: Sequence[Cluster]) -> tuple[HandoverSection, ...]:
    """Return the sections of the page for these clusters."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    operations = Operation.objects.filter(cluster__in=by_id, status__in=OPEN).order_by("id")
    causes = sorted((cause for cluster in clusters for cause in open_causes(cluster)), key=lambda cause: cause.rank)

    def current(find: Callable[[Cluster], Iterable[HandoverLine]]) -> list[HandoverLine]:
        return [line for cluster in clusters for line in find(cluster)]

    no_failures = _("No role has failed, and all clusters have their quorum.")
    open_incidents = [_incident(by_id[cause.rows[0].cluster_id], cause) for cause in causes]
    in_progress = [_operation(by_id[row.cluster_id], row) for row in operations]
    return (
        section("verdicts", _("What is down, and what can still fail"), _("No clusters"), current(_verdict)),
        section("incidents", _("Open incidents"), _("No open incidents"), open_incidents, _("Acknowledged by")),
        section("failed", _("Failed roles and clusters without quorum"), no_failures, current(_failures)),
        section("nodes", _("Unavailable and paused nodes"), _("All nodes are up and accept roles."), current(_nodes)),
        section("operations", _("Open operations"), _("No operations in progress."), in_progress),
        *(present(clusters) for present in FURTHER_SECTIONS),
        section(
            "roles",
            _("Roles away from their preferred node"),
            _("All roles are on their preferred nodes."),
            current(_roles),
        ),
    )


def section(name: str, title: str, empty: str, lines: Sequence[HandoverLine], who: str = "") -> HandoverSection:
    """Return a section with the first of these lines."""
    more = max(0, len(lines) - MAX_LINES)
    return HandoverSection(name, title, empty, tuple(lines[:MAX_LINES]), more, who or _("Requested by"))


def _verdict(cluster: Cluster) -> Iterator[HandoverLine]:
    summary = summarize(cluster)
    parts = summary.mark_if_old(summary.down), f"{summary.quorum.sentence}.", summary.margin_detail
    href = reverse("cluster", args=[cluster.slug])
    yield HandoverLine(cluster.name, href, cluster.name, summary.page_mark, " ".join(filter(None, parts)))


def _incident(cluster: Cluster, cause: CommonCause) -> HandoverLine:
    line = present_cause(cluster, cause.rows)
    return HandoverLine(
        name=line.title,
        href=line.href,
        cluster=cluster.name,
        mark=line.level,
        text=line.text,
        who=cause.seen_by,
        reason=line.note,
        at=cause.rows[0].recorded_at,
    )


def _failures(cluster: Cluster) -> Iterator[HandoverLine]:
    """Yield the cluster itself if it has no quorum, and its roles that have failed or are down."""
    state = state_of(cluster)
    summary = summarize(cluster)
    names = names_of(state)
    info = summary.info
    if info is not None and info.has_quorum is not True:
        href = reverse("cluster", args=[cluster.slug])
        yield HandoverLine(cluster.name, href, cluster.name, summary.mark, f"{summary.quorum.sentence}.")
    down = set(down_roles(cluster))
    failed = (role for role in shown_roles(state) if role_severity(role.status) == CRITICAL or role in down)
    for role in sorted(failed, key=lambda role: (role.name, role.id)):
        text = summary.mark_if_old(sentence(role.information, names))
        href = reverse("role", args=[cluster.slug, role.id])
        yield HandoverLine(role.name, href, cluster.name, states.role_mark(role), text)


def _nodes(cluster: Cluster) -> Iterator[HandoverLine]:
    """Yield the nodes that are not up, or are paused or being drained."""
    state = state_of(cluster)
    summary = summarize(cluster)
    names = names_of(state)
    for node in state.nodes():
        if node.state is not NodeState.UP or node.paused or node.drain is not DrainState.NONE:
            text = summary.mark_if_old(sentence(node.information, names))
            href = reverse("node", args=[cluster.slug, node.id])
            yield HandoverLine(
                node.name, href, cluster.name, node_mark(node, False, node.id in summary.restarting_nodes), text
            )


def _operation(cluster: Cluster, operation: Operation) -> HandoverLine:
    op = present_op(operation, names_of(state_of(cluster)), cluster.slug)
    details = " · ".join(filter(None, (op.path, op.text)))
    return HandoverLine(
        name=f"{op.action}: {op.subject}",
        href=op.href,
        cluster=cluster.name,
        mark=op.mark,
        text=details,
        who=op.who,
        reason=op.reason,
        at=operation.requested_at,
    )


def _roles(cluster: Cluster) -> Iterable[HandoverLine]:
    """Yield the roles that run on another node than the one that the administrators prefer."""
    state = state_of(cluster)
    summary = summarize(cluster)
    for role in sorted(shown_roles(state), key=lambda role: (role.name, role.id)):
        preferred = state.find(Node, preferred_node(role))
        if not role.owner or preferred is None or preferred.id == role.owner:
            continue
        owner = state.find(Node, role.owner)
        where = {"owner": owner.name if owner else role.owner, "preferred": preferred.name}
        text = _("On %(owner)s instead of %(preferred)s") % where
        if states.node_severity(preferred):
            text = f"{text} ({states.node_mark(preferred).word})"
        href = reverse("role", args=[cluster.slug, role.id])
        yield HandoverLine(role.name, href, cluster.name, states.role_mark(role), summary.mark_if_old(text))
