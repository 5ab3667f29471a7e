"""The row of one cluster on the start page."""

from dataclasses import replace
from enum import StrEnum
from typing import NamedTuple

from django.utils.translation import gettext as _

from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.dashboard.meters import fullest_volume, memory_fullness
from clusters.presenters.dashboard.processors import is_measured
from clusters.presenters.dashboard.shares import Fullness
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.down import down_or_unknown
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.attention import AttentionLine, attention_lines, silence_title
from clusters.presenters.pages.cluster_counts import kind_text, nodes_up, running_count, status_counts
from clusters.presenters.pages.patching_link import patching_link
from clusters.presenters.pages.power_line import PowerLine, is_phase_issue, is_silent, power_line
from clusters.presenters.power.phase import is_phase, open_phase
from clusters.presenters.words.states import StateMark


class RowForm(StrEnum):
    DETAILED = "detailed"  # each cell has a second line
    BARS = "bars"
    FIGURES = "figures"  # without bars and readings


class ClusterRow(NamedTuple):
    """The content of `clusters/start/_row.html`. The filter searches `words`.

    It is a tuple, because each page hashes the rows of all clusters.
    """

    form: RowForm
    number: int  # by which the browser finds the time of the last observation
    slug: str
    name: str
    href: str
    kind: str
    words: str
    mark: StateMark
    is_old: bool
    can_lose: str
    limit: str
    nodes_up: str
    roles: str
    other_roles: str
    is_measured: bool
    memory: Fullness | None
    volume: Fullness | None
    missing: str  # in place of a figure
    down: str
    worst: AttentionLine | None
    more: int
    hint: str
    patching: StateLink | None
    power: PowerLine | None  # in place of the figures
    start_href: str = ""  # for those who may start the cluster
    operations: int = 0


@cached_until_change
def present_row(cluster: Cluster, form: RowForm = RowForm.DETAILED) -> ClusterRow:
    """Return the row without its operations."""
    summary = summarize(cluster)
    is_read = not summary.never_responded
    statuses = _role_counts(summary) if form is RowForm.DETAILED and summary.roles else [str(summary.roles)]
    return ClusterRow(
        form=form,
        number=cluster.pk,
        slug=cluster.slug,
        name=cluster.name,
        href=page_url("cluster", cluster.slug),
        kind=kind_text(summary, is_brief=True),
        words=" ".join((cluster.name, *(node.name for node in summary.nodes))).lower(),
        mark=summary.page_mark,
        is_old=is_silent(summary),
        can_lose=_can_lose(summary),
        limit=summary.quorum.margin.limit if summary.quorum.margin else "",
        nodes_up=summary.mark_if_old(nodes_up(summary)) if is_read else _("unknown"),
        roles=summary.mark_if_old(statuses[0]) if is_read else _("unknown"),
        other_roles=summary.mark_if_old(", ".join(statuses[1:])),
        is_measured=is_measured(cluster),
        memory=memory_fullness(cluster),
        volume=fullest_volume(cluster),
        missing=_("not reported") if is_read else _("unknown"),
        down="" if summary.is_shut_down else down_or_unknown(summary.down_roles, summary.unknown_roles),
        worst=_worst(cluster),
        more=_count_more(summary),
        hint=_hint(summary),
        patching=patching_link(cluster),
        power=power_line(cluster),
    )


def _role_counts(summary: ClusterSummary) -> list[str]:
    """The next line counts the roles that are down or unknown. By their status, some would count as merely off."""
    if summary.down_roles or (summary.unknown_roles and not summary.contact.old):
        return [running_count(summary)]
    return status_counts(summary)


def _can_lose(summary: ClusterSummary) -> str:
    if summary.quorum.margin:
        return summary.quorum.margin.amount
    info = summary.info
    if info is None or info.has_quorum is None or info.forced or summary.contact.old:
        return _("unknown")
    return _("no node")


def _count_more(summary: ClusterSummary) -> int:
    """Return how many lines follow the worst one. The phase has a cell of its own."""
    issues = summary.issue_count - sum(is_phase_issue(summary, issue) for issue in summary.issues)
    work = summary.work_count - sum(is_phase(work) for work in summary.work)
    return max((issues or work) - 1, 0)


def _hint(summary: ClusterSummary) -> str:
    """A cause from before the last answer can be the worst one. The row must still say why its figures are old."""
    if open_phase(summary) and not is_silent(summary):
        return ""
    silence = silence_title(summary, summary.name)
    return f"{silence}." if silence and summary.issues and summary.issues[0].kind != "cluster" else summary.hint


def _worst(cluster: Cluster) -> AttentionLine | None:
    """The page compares clusters, so it has the clock of the console only."""
    summary = summarize(cluster)
    of_phase = {issue.title for issue in summary.issues if is_phase_issue(summary, issue)}
    of_phase |= {work.title for work in summary.work if is_phase(work)}
    line = next((line for line in attention_lines(cluster) if line.mark.word.strip("()") not in of_phase), None)
    if line and line.since and line.clock != "wall":
        until = wall_time(cluster, line.until) if line.until else None
        return replace(line, since=wall_time(cluster, line.since), until=until, clock="wall")
    return line
