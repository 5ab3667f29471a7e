"""The status strip at the top of all pages of a cluster."""

from collections import defaultdict
from dataclasses import dataclass, replace
from datetime import datetime

from clusters.contract.backend import QUIET_INTERVAL_SECONDS
from clusters.domain.incidents.conditions.lasting import WITHOUT_FENCING
from clusters.domain.incidents.lost_quorum import QUORUM_IN_DOUBT
from clusters.domain.incidents.rules import OF_CONTACT, RuleCode
from clusters.domain.items import Node
from clusters.domain.limits import read_only_code
from clusters.domain.states import DrainState
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.incidents.phrases import Phrase
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.summary import ClusterSummary, ContactSummary, summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.patching_link import patching_link
from clusters.presenters.power.phase import explains_silence, in_brief, is_of_phase, open_phase
from clusters.presenters.words import states
from clusters.presenters.words.power import stage_mark
from clusters.presenters.words.states import StateMark

LONG_INTERVAL_SECONDS = 2
MAX_WORK = 3
IN_OTHER_PARTS = frozenset({*OF_CONTACT, RuleCode.QUORUM, RuleCode.WITNESS, RuleCode.NO_FAILOVER})
"""The rules whose problems the strip shows after its headline."""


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
    read_only: str  # the code of the reason why the console only reads the cluster, or ""
    phase: Phrase = ()  # replaces the headline


@cached_until_change
def present_strip(cluster: Cluster) -> Strip:
    summary = summarize(cluster)
    strip = _strip(cluster, summary)
    if summary.leading_power and not _warning_leads(summary):
        href = strip.headline_href if summary.leading_power.lost else strip.href
        strip = replace(strip, headline="", headline_href=href, phase=in_brief(summary.leading_power))
    if open_phase(summary):
        strip = replace(strip, quorum="", witness="", capacity="")
    if explains_silence(summary):
        strip = replace(strip, failing_since=None, failure="", old=False)
    return strip


def _warning_leads(summary: ClusterSummary) -> bool:
    """Return whether the strip has the level of another problem, and so has to name that."""
    return bool(summary.issues) and not is_of_phase(summary.issues[0])


def _strip(cluster: Cluster, summary: ClusterSummary) -> Strip:
    capacity, capacity_tone = _capacity(summary)
    headline, headline_href = _headline(summary)
    return Strip(
        slug=cluster.slug,
        href=page_url("cluster", cluster.slug),
        mark=summary.page_mark,
        headline=headline,
        headline_href=headline_href or page_url("cluster", cluster.slug),
        quorum=summary.quorum.sentence,
        quorum_tone=states.TONES[summary.quorum.severity],
        witness=summary.quorum.witness if summary.quorum.witness_severity else "",
        witness_tone=states.TONES[summary.quorum.witness_severity],
        capacity=summary.last_margin or summary.mark_if_old(capacity),
        capacity_tone="calm" if summary.contact.old else capacity_tone,
        drains=_work(summary)[:MAX_WORK],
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
        read_only=read_only_code(state_of(cluster)),
        interval_s=_long_interval(summary.contact),
    )


def _long_interval(contact: ContactSummary) -> float | None:
    """A quiet cluster that reports its changes is not shown any later for being read less often."""
    seconds = contact.every_s or 0
    is_quiet_pace = contact.is_pushed and seconds <= QUIET_INTERVAL_SECONDS
    return seconds if seconds >= LONG_INTERVAL_SECONDS and not is_quiet_pace else None


def _headline(summary: ClusterSummary) -> tuple[str, str]:
    """Return what is down, or else what most needs attention, and its URL."""
    worst = next(iter(summary.issues), None)
    href = worst.href if worst else ""
    if summary.down:
        return summary.down if summary.contact.without_quorum else summary.mark_if_old(summary.down), href
    if worst is None or (_is_in_other_part(worst) and not open_phase(summary)):
        return "", href
    return worst.title, href


def _is_in_other_part(issue: Issue) -> bool:
    if issue.problem.summary.code in (QUORUM_IN_DOUBT, *WITHOUT_FENCING):
        return False
    return issue.problem.rule in IN_OTHER_PARTS


def _work(summary: ClusterSummary) -> tuple[StateLink, ...]:
    """Return the cluster's own maintenance mode, the nodes that are out of service, and then the other planned work.

    A shutdown or a start stands for all of that.
    """
    if power := open_phase(summary):
        phase = StateLink(stage_mark(power.stage, "work"), page_url("cluster", summary.slug))
        return (phase,) if _warning_leads(summary) else ()
    links = defaultdict[str, list[StateLink]](list)
    for work in summary.work:
        mark = StateMark("maint", "calm" if summary.contact.old else "work", summary.mark_if_old(work.title))
        links[work.subject.kind].append(StateLink(mark, work.href))
    planned = {work.subject.id for work in summary.work if work.subject.kind == Node.kind}
    nodes = [
        StateLink(_drain(node, summary), page_url("node", summary.slug, node.id))
        for node in summary.nodes
        if node.paused or node.drain != DrainState.NONE or node.id in planned
    ]
    others = (link for kind, own in links.items() if kind not in ("cluster", Node.kind) for link in own)
    return (*links.get("cluster", ()), *nodes, *others)


def _drain(node: Node, summary: ClusterSummary) -> StateMark:
    mark = summary.unseen_mark(node)
    text = summary.mark_if_old(f"{node.name} {mark.word.lower()}")
    return StateMark(mark.shape, "calm" if summary.contact.old else mark.tone, text)


def _capacity(summary: ClusterSummary) -> tuple[str, str]:
    """Return what the failure of a node would cost, or what is unknown about it."""
    margin = summary.quorum.margin
    if margin and margin.detail:
        return margin.detail, states.TONES[margin.severity]
    return "", "calm"
