"""The answer at the top of a wall: what is down, why, and three facts."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.walls.presenters.facts import Fact, facts_of
from clustermgr.walls.presenters.findings import Finding
from clustermgr.walls.presenters.next_work import NextWork, next_work
from clustermgr.walls.presenters.problems import named_down
from clustermgr.walls.presenters.settings import WallSettings
from clustermgr.walls.presenters.situation import situation_of
from clustermgr.walls.presenters.work import MOVING, moving_text
from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.incidents.harm import Harm
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.values.role_statuses import RoleStatus
from clusters.models import Cluster
from clusters.presenters.lists.down import headline, with_share
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.pages.power_line import stages_headline
from clusters.presenters.words.counts import count_text
from clusters.presenters.words.power import power_headline

RUNNING = (RoleStatus.RUNNING, RoleStatus.ONLINE, RoleStatus.QUEUED, *MOVING)
OFF = ("off", "offline", "stopped", "saved")
MAX_WHY = 70
"""A longer sentence could only be shown in small letters, so its detail is left to the map."""


@dataclass(frozen=True, slots=True)
class Answer:
    """The content of `walls/display/_answer.html`. With `next_work`, that is the last fact."""

    look: str
    headline: str
    why: str
    facts: tuple[Fact, ...]
    next_work: tuple[NextWork, ...] | None
    roles_down: int
    cause: int | None
    roles_unknown: int = 0
    problem: str = ""  # stays on the screen when the connection is lost

    @property
    def has_sign(self) -> bool:
        return self.look in ("down", "critical", "unknown")


def present_answer(clusters: Sequence[Cluster], settings: WallSettings) -> Answer:
    summaries = [summarize(cluster) for cluster in clusters]
    findings = situation_of(clusters, settings).findings
    down = sum(summary.down_roles for summary in summaries)
    facts = facts_of(findings, clusters, settings)
    upcoming = next_work(clusters, settings) if len(facts) < 3 and settings.shows_moves and clusters else None
    disabled = _disabled_text(settings.disabled_clusters)
    if not clusters:
        return Answer("unknown", _("UNKNOWN"), disabled or _("This wall has no clusters."), (), None, 0, None)
    if not findings:
        moving = _count(summaries, tuple(MOVING)) if settings.shows_moves else 0
        why = moving_text(moving) if moving else _totals(summaries)
        why = f"{disabled} {why}".strip()
        return Answer("work" if moving else "calm", headline(None, 0, 0), why, facts, upcoming, down, None)
    first = findings[0]
    words, unknown = _headline(findings, down, clusters), sum(summary.unknown_roles for summary in summaries)
    problem = where = ""
    if first.harm is not Harm.PLANNED:
        problem = first.title.strip("[]")  # the browser adds brackets of its own
        where = first.where if len(clusters) > 1 else ""
    why = _why(_with_share(first, down), where, disabled)
    if first.stage and first.harm is not Harm.WARNING:
        why = f"{_about_phase(first, clusters, settings)} {disabled}".strip()
    elif first.lost and first.lost == down and not unknown:  # the headline takes the place of the title
        own = next(cluster for cluster in clusters if cluster.pk == first.cluster)
        words = power_headline(PowerStage.STARTED, first.lost)
        why = f"{settings.names(own).of_cluster}: {named_down(down_roles(own), settings.names(own))} {disabled}".strip()
    return Answer(first.look, words, why, facts, upcoming, down, first.cause, unknown, problem)


def _disabled_text(count: int) -> str:
    if not count:
        return ""
    return ngettext("%(count)s cluster is disabled.", "%(count)s clusters are disabled.", count) % {"count": count}


def _headline(findings: Sequence[Finding], down: int, clusters: Sequence[Cluster]) -> str:
    first = findings[0]
    summaries = [summarize(cluster) for cluster in clusters]
    is_complete = not any(summary.unknown_roles for summary in summaries)
    if first.harm >= Harm.WARNING and is_complete and not down and (planned := stages_headline(summaries, first.stage)):
        return planned
    if first.stage is PowerStage.OFF_FROM_OUTSIDE:
        return power_headline(first.stage, 0)
    by_cluster = {cluster.pk: summarize(cluster).unknown_roles for cluster in clusters}
    unknown = sum(by_cluster.values())
    if first.harm is Harm.CRITICAL and not by_cluster.get(first.cluster):
        unknown = 0  # those of another cluster would seem to be its effect
    nodes = sum(finding.is_node_down for finding in findings) if first.is_node_down else 0
    return headline(first.harm, down, unknown, nodes)


def _about_phase(phase: Finding, clusters: Sequence[Cluster], settings: WallSettings) -> str:
    """Return the sentence below the headline of a stage. The lines name the further clusters."""
    own = [cluster for cluster in clusters if (power := summarize(cluster).power) and power.stage is phase.stage]
    name = next(settings.names(cluster).of_cluster for cluster in own if cluster.pk == phase.cluster)
    if more := len(own) - 1:
        name = f"{name} {_('and %(count)s more') % {'count': more}}"
    if phase.stage is PowerStage.OFF_FROM_OUTSIDE:
        return _("All roles of %(name)s are down.") % {"name": name}
    if phase.stage is PowerStage.STARTING:
        return _("%(name)s. Nothing has failed.") % {"name": name}
    return _("%(name)s, on purpose. Nothing has failed.") % {"name": name}


def _with_share(finding: Finding, down: int) -> Finding:
    """The headline counts the roles of all causes, so one that has only some of them says how many."""
    if not 0 < finding.roles_down < down:
        return finding
    return replace(finding, title=with_share(finding.title, finding.roles_down))


def _why(finding: Finding, cluster: str, ending: str) -> str:
    """Return the title, as much as fits of its detail and the name of the cluster, and the ending."""
    text = f"{finding.title}."
    for part in filter(None, (finding.detail, f"({cluster})" if cluster else "")):
        if len(text) + len(part) + len(ending) < MAX_WHY:
            text = f"{text} {part}"
    return f"{text} {ending}".strip()


def _totals(summaries: Sequence[ClusterSummary]) -> str:
    running, off = _count(summaries, RUNNING), _count(summaries, OFF)
    nodes = count_text("nodes", sum(len(hosts_among(summary.nodes)) for summary in summaries))
    text = ngettext("%(count)s role runs on %(nodes)s.", "%(count)s roles run on %(nodes)s.", running)
    others = ngettext("%(count)s is off.", "%(count)s are off.", off) % {"count": off} if off else ""
    return f"{text % {'count': running, 'nodes': nodes}} {others}".strip()


def _count(summaries: Sequence[ClusterSummary], statuses: Sequence[str]) -> int:
    return sum(summary.statuses.get(status, 0) for summary in summaries for status in statuses)
