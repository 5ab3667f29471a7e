"""The shutdown or start of a cluster in one line, for the pages that show many clusters. Times are the console's."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.conditions.power import PLANS, PowerStage
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE
from clusters.domain.incidents.rules import RuleCode
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.power import Power
from clusters.presenters.lists.present_work import TITLES
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.power.phase import is_phase, open_phase, progress_of
from clusters.presenters.words.power import by_whom_wording

OF_PHASE = frozenset({SHUT_DOWN_OUTSIDE, *PLANS.values()})
"""The summaries of the issues that are the phase itself."""
PLAN_TITLES: Mapping[PowerStage, Promise] = {stage: TITLES[code] for stage, code in PLANS.items()}


@dataclass(frozen=True, slots=True)
class PowerLine:
    """The content of `clusters/start/power.html`. `cause` is the number of the incident, if the phase has one."""

    origin: tuple[str, str]  # around `since`
    since: datetime
    until: datetime | None
    figures: str
    cause: int | None
    seen_by: str


def is_silent(summary: ClusterSummary) -> bool:
    """Return whether the cluster does not respond, although no phase explains that."""
    if not summary.contact.old or summary.is_shut_down:
        return False
    return not open_phase(summary) or any(issue.problem.rule == RuleCode.NO_RESPONSE for issue in summary.issues)


def is_phase_issue(summary: ClusterSummary, issue: Issue) -> bool:
    return bool(open_phase(summary)) and issue.problem.summary.code in OF_PHASE


@cached_until_change
def power_line(cluster: Cluster) -> PowerLine | None:
    summary = summarize(cluster)
    power = open_phase(summary)
    if power is None:
        return None
    until = next((work.until for work in summary.work if is_phase(work)), None)
    cause = next((issue.cause for issue in summary.issues if is_phase_issue(summary, issue)), None)
    return PowerLine(
        origin=_origin(power),
        since=wall_time(cluster, power.since),
        until=wall_time(cluster, until) if until else None,
        figures=" · ".join(filter(None, (roles_text(power), _servers_text(power)))),
        cause=cause.number if cause else None,
        seen_by=cause.seen_by if cause else "",
    )


def _origin(power: Power) -> tuple[str, str]:
    """Return the words before the time, and those after it."""
    wording = by_whom_wording(power.who, power.reason)
    if power.stage is PowerStage.OFF_FROM_OUTSIDE:
        wording = _("From outside the console at %(time)s.")
    before, _time, after = wording.partition("%(time)s")
    values = {"name": power.who, "reason": power.reason}
    return before % values, after % values


def roles_text(power: Power) -> str:
    """Return how far the roles are; "" if none has to stop or start."""
    if progress := progress_of(power):
        return progress.text
    count = len(power.expected)
    if not count:
        return ""
    text = ngettext("%(count)s role starts with the cluster", "%(count)s roles start with the cluster", count)
    return text % {"count": count}


def _servers_text(power: Power) -> str:
    count = len(power.servers)
    text = ngettext("%(up)s of %(count)s server responds", "%(up)s of %(count)s servers respond", count)
    return text % {"up": count - len(power.silent), "count": count}


def by_stage(summaries: Iterable[ClusterSummary]) -> dict[PowerStage, list[ClusterSummary]]:
    """Return the clusters in each planned stage that has any. Those that are changing come first."""
    found: dict[PowerStage, list[ClusterSummary]] = {
        PowerStage.STOPPING: [],
        PowerStage.STARTING: [],
        PowerStage.OFF: [],
    }
    for summary in summaries:
        if summary.power and summary.power.stage in found:
            found[summary.power.stage].append(summary)
    return {stage: own for stage, own in found.items() if own}


def stage_title(stage: PowerStage, name: str) -> str:
    """Return that the cluster with this name is in a planned stage."""
    return str(PLAN_TITLES[stage]) % {"name": name}


def stage_count(stage: PowerStage, count: int) -> str:
    """Return that so many clusters are in a planned stage."""
    if stage is PowerStage.STOPPING:
        text = ngettext("%(count)s cluster shutting down", "%(count)s clusters shutting down", count)
    elif stage is PowerStage.STARTING:
        text = ngettext("%(count)s cluster starting", "%(count)s clusters starting", count)
    else:
        text = ngettext("%(count)s cluster shut down", "%(count)s clusters shut down", count)
    return text % {"count": count}


def stages_headline(summaries: list[ClusterSummary], stage: PowerStage | None) -> str:
    """Return the headline for clusters of which none has a failure; "" if none is in a planned stage.

    `stage` is that of the text below the headline. Above another warning, "No role is down" would be false.
    """
    stages = by_stage(summaries)
    if stage is None or stage not in stages:
        return _("Warning") if stages else ""
    return summaries[0].headline if len(summaries) == 1 else stage_count(stage, len(stages[stage]))
