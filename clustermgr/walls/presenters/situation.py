"""All that a wall reports about its clusters, the most harmful first. The first is its answer, the others its lines."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from clustermgr.walls.presenters.findings import Finding
from clustermgr.walls.presenters.problems import problems
from clustermgr.walls.presenters.settings import WallSettings
from clustermgr.walls.presenters.work import planned_work
from clusters.domain.incidents.harm import Harm
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.lists.summary import summarize


@dataclass(frozen=True, slots=True)
class Situation:
    """`by_harm` also counts the problems of clusters that have too many to list."""

    findings: tuple[Finding, ...]
    by_harm: Counter[Harm]


def situation_of(clusters: Sequence[Cluster], settings: WallSettings) -> Situation:
    parts = [part for cluster in clusters if (part := of_cluster(cluster, settings)).findings]
    findings = sorted((finding for part in parts for finding in part.findings), key=lambda finding: finding.rank)
    return Situation(tuple(findings), sum((part.by_harm for part in parts), Counter[Harm]()))


@cached_until_change
def of_cluster(cluster: Cluster, settings: WallSettings) -> Situation:
    summary = summarize(cluster)
    findings = sorted((*problems(cluster, settings), *planned_work(cluster, settings)), key=lambda one: one.rank)
    unlisted = summary.issues_by_harm - Counter(issue.rank.harm for issue in summary.issues)
    return Situation(tuple(findings), Counter(finding.harm for finding in findings) + unlisted)
