"""What the next shift must know: what is down, what happened, and what is left to do."""

from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.incidents.harm import Harm
from clusters.domain.items import Node
from clusters.domain.operations import OPEN
from clusters.domain.placement.recovery import preferred_node
from clusters.domain.states import DrainState, NodeState
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.role_statuses import CRITICAL, role_severity
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.answer import IncidentAnswer
from clusters.presenters.incidents.phrases import named
from clusters.presenters.incidents.shift import Shift, present_shift
from clusters.presenters.incidents.step_list import StepList
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.down import down_or_unknown
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.lists.summary import ClusterSummary, shown_roles, summarize
from clusters.presenters.operations.pane import present_op
from clusters.presenters.pages.all_clusters import cluster_rank, needs_attention
from clusters.presenters.pages.power_line import PowerLine, by_stage, power_line, stages_headline
from clusters.presenters.power.phase import is_phase, open_phase
from clusters.presenters.words import states
from clusters.presenters.words.names import names_of
from clusters.presenters.words.power import power_headline
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_LINES = 100


@dataclass(frozen=True, slots=True)
class HandoverLine:
    """One subject. `until` is the end of a silence or a plan."""

    name: str
    href: str
    cluster: str
    mark: StateMark | None
    text: str
    who: str = ""
    reason: str = ""
    at: datetime | None = None
    until: datetime | None = None
    power: PowerLine | None = None


@dataclass(frozen=True, slots=True)
class HandoverSection:
    """A table of the page. `more` counts the lines that are not shown. `empty` completes "There are no"."""

    name: str
    title: str
    empty: str
    lines: tuple[HandoverLine, ...]
    more: int

    @property
    def has_people(self) -> bool:
        """Whether the table needs columns for people and times."""
        return any(line.at for line in self.lines)


FURTHER_SECTIONS: ListRegistry[Callable[[Sequence[Cluster]], HandoverSection]] = ListRegistry()
"""Functions that return a section for these clusters. It is shown below the open operations."""


@dataclass(frozen=True, slots=True)
class Handover:
    """The content of `clusters/reports/_handover.html`. `absent` names the sections without lines."""

    answer: IncidentAnswer
    to_do: StepList
    shift: Shift
    verdicts: HandoverSection
    sections: tuple[HandoverSection, ...]
    absent: str


def present_handover(clusters: Sequence[Cluster]) -> Handover:
    shift = present_shift({cluster.pk: cluster for cluster in clusters}, timezone.now())
    sections = _sections(clusters, {role.href for one in shift.incidents if not one.line.lasted for role in one.roles})
    worst_first = sorted(clusters, key=cluster_rank)
    return Handover(
        answer=_answer(worst_first),
        to_do=StepList(shift.steps),
        shift=shift,
        verdicts=section("verdicts", _("Clusters now"), "", [_verdict(cluster) for cluster in worst_first]),
        sections=tuple(one for one in sections if one.lines),
        absent=_absent([one.empty for one in sections if one.empty and not one.lines]),
    )


def _answer(worst_first: list[Cluster]) -> IncidentAnswer:
    if not worst_first:
        return IncidentAnswer(_("No clusters"))
    summaries = [summarize(cluster) for cluster in worst_first]
    roles = down_or_unknown(sum(one.down_roles for one in summaries), sum(one.unknown_roles for one in summaries))
    worst = summaries[0]
    shape = worst.mark.shape if worst.issues else ""
    if troubled := [cluster.name for cluster in worst_first if needs_attention(cluster)]:
        text = _("Needs attention: %(names)s") % {"names": named(troubled)}
    elif planned := [summary.name for summary in summaries if summary.work]:
        text = _("Planned work: %(names)s") % {"names": named(planned)}
    elif len(summaries) > 1:
        text = _("All %(count)s clusters are normal.") % {"count": len(summaries)}
    else:
        text = _("The cluster is normal.")
    if worst.power and worst.power.stage is PowerStage.OFF_FROM_OUTSIDE:
        roles = power_headline(worst.power.stage, 0)
    return IncidentAnswer(roles or _planned_stage(summaries) or worst.headline, text, worst.mark.tone, shape)


def _planned_stage(worst_first: list[ClusterSummary]) -> str:
    """A shutdown does not head the problem of another cluster."""
    worst = worst_first[0]
    if not worst.issues:
        return stages_headline(worst_first, next(iter(by_stage(worst_first)), None))
    if worst.issues[0].rank.harm < Harm.WARNING:
        return ""
    return stages_headline(worst_first, worst.power.stage if worst.power else None)


def _absent(things: Sequence[str]) -> str:
    if len(things) > 1:
        return _("There are no %(things)s or %(last)s.") % {"things": ", ".join(things[:-1]), "last": things[-1]}
    return _("There are no %(things)s.") % {"things": things[0]} if things else ""


def _sections(clusters: Sequence[Cluster], listed: Container[str]) -> tuple[HandoverSection, ...]:
    """`listed` are the URLs of the roles that the open incidents show."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    operations = Operation.objects.filter(cluster__in=by_id, status__in=OPEN).order_by("id")
    in_progress = [_operation(by_id[row.cluster_id], row) for row in operations]
    are_current = not any(summary.contact.old or summary.never_responded for summary in map(summarize, clusters))

    def observed(
        name: str, title: str, empty: str, find: Callable[[Cluster], Iterable[HandoverLine]]
    ) -> HandoverSection:
        return section(name, title, empty if are_current else "", [line for one in clusters for line in find(one)])

    def other_failures(cluster: Cluster) -> Iterable[HandoverLine]:
        return (line for line in _failures(cluster) if line.href not in listed)

    return (
        observed("failed", _("Other failed roles, and clusters without quorum"), "", other_failures),
        observed("nodes", _("Unavailable and paused nodes"), _("paused nodes"), _nodes),
        observed("work", _("Other planned work"), "", _other_work),
        section("operations", _("Open operations"), _("open operations"), in_progress),
        *(present(clusters) for present in FURTHER_SECTIONS),
        observed("roles", _("Roles away from their preferred node"), _("roles away from their preferred node"), _roles),
    )


def section(name: str, title: str, empty: str, lines: Sequence[HandoverLine]) -> HandoverSection:
    """Return a section with the first of these lines."""
    more = max(0, len(lines) - MAX_LINES)
    return HandoverSection(name, title, empty, tuple(lines[:MAX_LINES]), more)


def _verdict(cluster: Cluster) -> HandoverLine:
    summary = summarize(cluster)
    href = reverse("cluster", args=[cluster.slug])
    if power := power_line(cluster):
        down = "" if summary.is_shut_down else summary.mark_if_old(summary.down)
        return HandoverLine(cluster.name, href, cluster.name, summary.page_mark, down, power=power)
    parts = summary.mark_if_old(summary.down), f"{summary.quorum.sentence}.", summary.margin_detail
    return HandoverLine(cluster.name, href, cluster.name, summary.page_mark, " ".join(filter(None, parts)))


def _failures(cluster: Cluster) -> Iterator[HandoverLine]:
    """Yield the cluster itself if it has no quorum, and its roles that have failed or are down."""
    state = state_of(cluster)
    summary = summarize(cluster)
    names = names_of(state)
    info = summary.info
    if summary.is_shut_down:
        return
    if info is not None and info.has_quorum is not True and not open_phase(summary):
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
        if summary.is_shut_down or (open_phase(summary) and node.id in summary.excused_nodes):
            if node.paused:  # it will be after the start, too
                mark = StateMark("maint", "work", pgettext("node", "Paused"))
                yield HandoverLine(node.name, reverse("node", args=[cluster.slug, node.id]), cluster.name, mark, "")
        elif node.state is not NodeState.UP or node.paused or node.drain is not DrainState.NONE:
            text = summary.mark_if_old(sentence(node.information, names))
            href = reverse("node", args=[cluster.slug, node.id])
            yield HandoverLine(node.name, href, cluster.name, summary.unseen_mark(node), text)


def _other_work(cluster: Cluster) -> Iterator[HandoverLine]:
    """Yield the planned work that is not about a node, nor the phase. The page has the clock of the console."""
    summary = summarize(cluster)
    for work in summary.work:
        if work.subject.kind != Node.kind and not is_phase(work):
            text = _("Not requested in the console") if work.is_from_outside else ""
            since = wall_time(cluster, work.since) if work.since else None
            until = wall_time(cluster, work.until) if work.until else None
            mark = StateMark("maint", "work", work.title)
            yield HandoverLine(work.name, work.href, cluster.name, mark, text, work.who, work.reason, since, until)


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
    if open_phase(summary):
        return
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
