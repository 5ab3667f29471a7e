"""The start page: a row for each cluster, the worst first, and a summary of all."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.access.permissions import NOBODY, Audience
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.conditions.power import STOPPED, PowerStage
from clusters.domain.incidents.harm import Rank
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.models import Cluster
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import cached_until_any_change, cached_until_change, state_of
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.lists.issues import LAST
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.operations.pane import count_in_progress
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.attention import situation_stamp
from clusters.presenters.pages.cluster_row import ClusterRow, RowForm, present_row
from clusters.presenters.pages.power_line import by_stage, is_phase_issue, is_silent, stage_count, stage_title
from clusters.presenters.power.phase import open_phase
from clusters.presenters.words import counts, states
from clusters.presenters.words.power import stage_mark
from clusters.presenters.words.states import StateMark

MAX_DETAILED = 6
MAX_WITH_BARS = 100


@dataclass(frozen=True, slots=True)
class ClusterRows:
    """The content of `clusters/start/_clusters.html`. Only a few clusters have a load, which is at `load_href`."""

    rows: tuple[ClusterRow, ...]
    form: RowForm
    load_href: str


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
    phases: tuple[StateLink, ...]  # one for each planned stage


@cached_until_any_change
def present_start(clusters: list[Cluster]) -> Start:
    """Return the summary of these clusters."""
    summaries = [summarize(cluster) for cluster in clusters]
    contacts = [summary.contact for summary in summaries if is_silent(summary) or not open_phase(summary)]
    totals = (
        ngettext("%(count)s cluster", "%(count)s clusters", len(clusters)) % {"count": len(clusters)},
        counts.count_text("nodes", sum(len(hosts_among(summary.nodes)) for summary in summaries)),
        counts.count_text("roles", sum(summary.roles for summary in summaries)),
    )
    worst = min(clusters, key=cluster_rank, default=None)
    named = worst.slug if worst and _leads_with_phase(summarize(worst)) else None
    unnamed = (summary for summary in summaries if summary.slug != named)
    return Start(
        totals=" · ".join(totals),
        health=attention_text(clusters),
        mark=_level(summarize(worst)) if worst else None,
        headline=_headline(worst) if worst and needs_attention(worst) else "",
        href=page_url("cluster", worst.slug) if worst else "",
        unreachable=sum(contact.old and not contact.is_reading for contact in contacts),
        partly_unreachable=sum(bool(one.failing_since) and not (one.old or one.is_incomplete) for one in contacts),
        phases=tuple(_stage_link(stage, own) for stage, own in by_stage(unnamed).items()),
    )


def _leads_with_phase(summary: ClusterSummary) -> bool:
    return bool(summary.issues) and is_phase_issue(summary, summary.issues[0])


def _level(summary: ClusterSummary) -> StateMark:
    """The strip names a phase together with its cluster."""
    if not open_phase(summary):
        return summary.page_mark
    return replace(states.mark(states.CLUSTER, summary.severity), tone=summary.page_mark.tone)


def _stage_link(stage: PowerStage, summaries: Sequence[ClusterSummary]) -> StateLink:
    mark = stage_mark(stage, "work")
    if len(summaries) > 1:
        return StateLink(mark=replace(mark, word=stage_count(stage, len(summaries))), href=reverse("start"))
    name, slug = summaries[0].name, summaries[0].slug
    return StateLink(mark=replace(mark, word=stage_title(stage, name)), href=page_url("cluster", slug))


def present_rows(clusters: list[Cluster], audience: Audience = NOBODY) -> ClusterRows:
    """Return these clusters, worst first, with the buttons that the audience may use."""
    shown = _common_rows(clusters)
    in_phases = {row.number for row in shown.rows if row.power}
    if not in_phases:
        return shown
    hrefs = {one.pk: _start_href(one, audience.rights(one.pk)) for one in clusters if one.pk in in_phases}
    rows = (row._replace(start_href=hrefs[row.number]) if row.power else row for row in shown.rows)
    return replace(shown, rows=tuple(rows))


@cached_until_change
def _start_href(cluster: Cluster, rights: Rights) -> str:
    """Return the URL of the dialog that starts the cluster; "" if that is refused."""
    action, state, power = ACTIONS["start-cluster"], state_of(cluster), summarize(cluster).power
    if power is None or power.stage not in STOPPED or not action.applies(state, CLUSTER):
        return ""
    return action_url(action, cluster.slug, [CLUSTER]) if check_action(action, state, [CLUSTER], rights).accepts else ""


@cached_until_any_change
def _common_rows(clusters: list[Cluster]) -> ClusterRows:
    form, load_href = RowForm.BARS if len(clusters) <= MAX_WITH_BARS else RowForm.FIGURES, ""
    if len(clusters) <= MAX_DETAILED:
        form, load_href = RowForm.DETAILED, f"{reverse('start-load')}?after={sum(map(situation_stamp, clusters))}"
    rows = {cluster.pk: present_row(cluster, form) for cluster in sorted(clusters, key=cluster_rank)}
    for number, count in count_in_progress(clusters).items():
        rows[number] = rows[number]._replace(operations=count)
    return ClusterRows(tuple(rows.values()), form, load_href)


def needs_attention(cluster: Cluster) -> bool:
    return bool(summarize(cluster).issues)


@cached_until_change
def cluster_rank(cluster: Cluster) -> tuple[bool, Rank, bool, str]:
    """Return a key that sorts the worst first, then those that shut down or start. Other work moves no cluster."""
    summary = summarize(cluster)
    issues = summary.issues
    return not issues, issues[0].rank if issues else LAST, not open_phase(summary), cluster.name


def _headline(cluster: Cluster) -> str:
    summary = summarize(cluster)
    if summary.power and _leads_with_phase(summary):
        is_from_outside = summary.power.stage is PowerStage.OFF_FROM_OUTSIDE
        return summary.issues[0].title if is_from_outside else stage_title(summary.power.stage, cluster.name)
    down = summary.mark_if_old(summary.down)
    if cluster.name in down.split():
        return down
    return f"{cluster.name}: {down}" if down else cluster.name


def attention_text(clusters: Sequence[Cluster]) -> str:
    count = sum(map(needs_attention, clusters))
    if not count:
        return _("No cluster needs attention")
    return ngettext("%(count)s cluster needs attention", "%(count)s clusters need attention", count) % {"count": count}
