"""The top of the overview: whether anything is down, why, and what the cluster can still lose."""

from dataclasses import dataclass, replace

from django.utils.translation import gettext as _

from clusters.models import Cluster
from clusters.presenters.lists.down import MAX_NAMES
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.lists.quorum import QuorumWords
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.attention import AttentionLine, lines_besides_phase
from clusters.presenters.pages.cluster_counts import nodes_up, roles_text
from clusters.presenters.power.answer import PowerAnswer, present_power
from clusters.presenters.power.phase import explains_silence
from clusters.presenters.words.power import stage_mark
from clusters.presenters.words.states import StateMark

MAX_OPEN_LINES = 3


@dataclass(frozen=True, slots=True)
class Answer:
    """The content of `clusters/overview/answer.html`. The word of the `mark` is the headline."""

    slug: str
    mark: StateMark
    is_old: bool
    down: tuple[tuple[str, str], ...]  # the name and URL of the most important roles that are down
    more_down: int
    counts: str
    quorum: QuorumWords
    margin_detail: str
    lines: tuple[AttentionLine, ...]
    folded: tuple[AttentionLine, ...]
    unlisted: int
    power: PowerAnswer | None
    has_shape: bool


def present_answer(cluster: Cluster) -> Answer:
    summary = summarize(cluster)
    lines, unlisted = lines_besides_phase(summary)
    named = down_roles(cluster)[:MAX_NAMES]
    counts = _("Nodes: %(count)s") % {"count": nodes_up(summary)}
    if not named:
        counts = f"{counts} · {roles_text(summary)}"
    is_explained = any(summary.margin_detail in line.text for line in lines)
    return Answer(
        slug=cluster.slug,
        mark=_mark(summary),
        is_old=summary.contact.old and not explains_silence(summary),
        down=tuple((role.name, page_url("role", cluster.slug, role.id)) for role in named),
        more_down=summary.down_roles - len(named),
        counts=summary.mark_if_old(counts),
        quorum=summary.quorum,
        margin_detail="" if is_explained else summary.margin_detail,
        lines=lines[:MAX_OPEN_LINES],
        folded=lines[MAX_OPEN_LINES:],
        unlisted=unlisted,
        power=present_power(cluster),
        has_shape=bool(lines or summary.power),
    )


def _mark(summary: ClusterSummary) -> StateMark:
    mark, power = summary.page_mark, summary.leading_power
    if power and not power.lost:
        mark = stage_mark(power.stage, mark.tone)
    return replace(mark, word=summary.headline)
