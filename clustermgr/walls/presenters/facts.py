"""The facts beside the answer of a wall: for how long, whether it is getting better, and whether somebody is on it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.walls.presenters.findings import Finding, Progress
from clustermgr.walls.presenters.outages import last_outage
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.incidents.conditions.power import STOPPED
from clusters.domain.incidents.harm import Harm
from clusters.domain.values.role_statuses import UNKNOWN
from clusters.incidents.margins import margin_now
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import open_causes, restarting
from clusters.presenters.lists.summary import summarize
from clusters.presenters.power.phase import open_phase

MAX_PIPS = 20


@dataclass(frozen=True, slots=True)
class Fact:
    """The value can be the time since `age_of`, or the time `at`. The last line has a note, a time or the progress."""

    label: str
    value: str = ""
    note: str = ""
    age_of: datetime | None = None
    at: datetime | None = None
    since: datetime | None = None
    until: datetime | None = None
    progress: Progress | None = None
    is_open: bool = False  # nobody is on it

    @property
    def pips(self) -> list[str]:
        """A mark for each step, if they are few."""
        done, going, total = self.progress or (0, 0, 0)
        return [*["done"] * done, *["going"] * going, *[""] * total][:total] if total <= MAX_PIPS else []


def facts_of(findings: Sequence[Finding], clusters: Sequence[Cluster], settings: WallSettings) -> tuple[Fact, ...]:
    """Return at most three facts about the first finding, or about a calm day."""
    if not findings:
        return (_last_outage(clusters), *_lowest_verdict(clusters, settings))
    first = findings[0]
    lasts = [Fact(_("For"), age_of=first.since, since=first.since)] if first.since else []
    if first.stage in STOPPED:
        lasts = [replace(fact, label=_("Shut down for")) for fact in lasts]
    if first.stage and first.harm is Harm.PLANNED:  # a line has the person
        limit = _who(replace(first, who=""))
        return (*lasts, *_progress(findings, clusters), *_lowest_verdict(clusters, settings), *limit)[:3]
    own = [cluster for cluster in clusters if cluster.pk == first.cluster]
    counted = own if first.stage else clusters  # the headline of a stage adds nothing up
    return (*lasts, *(_progress(findings, counted) or _lowest_verdict(own, settings)), *_who(first))


def _progress(findings: Sequence[Finding], clusters: Sequence[Cluster]) -> list[Fact]:
    """Roles that are down are added up, as in the headline."""
    first = findings[0]
    total = first.progress
    if harmed := {one.cluster for one in findings if one.harm is Harm.ROLES_DOWN and (one.progress or one.stage)}:
        parts = [_recovery(cluster) for cluster in clusters if cluster.pk in harmed]
        total = Progress(*map(sum, zip(*parts, strict=True)))
    if total is None or not total.total:
        return []
    value = _("%(done)s of %(total)s") % {"done": total.done, "total": total.total}
    return [Fact(first.progress_label or _("Running again"), value, progress=total)]


@cached_until_change
def _recovery(cluster: Cluster) -> Progress:
    """A role that several failures have interrupted counts once."""
    causes = [cause for cause in open_causes(cluster) if cause.rank.harm is Harm.ROLES_DOWN]
    down = {role.id: role for cause in causes for role in cause.down}
    running = {role for cause in causes for role in cause.running_ids} - down.keys()
    affected = {role for cause in causes for role in cause.affected_ids} | down.keys()
    return Progress(len(running), restarting(down.values()), len(affected))


def _who(finding: Finding) -> Iterator[Fact]:
    if finding.acknowledged_at:
        yield Fact(_("Who is on it"), finding.who or _("Somebody"), since=finding.acknowledged_at)
    elif finding.cause:
        yield Fact(_("Who is on it"), _("Nobody"), _("so far"), is_open=True)
    elif finding.who:
        yield Fact(_("Started by"), finding.who, _("planned work"), until=finding.until)
    elif finding.until:
        yield Fact(_("Planned until"), note=_("time limit"), at=finding.until)


def _last_outage(clusters: Sequence[Cluster]) -> Fact:
    """The console may not have seen every outage, so this does not say that there was none."""
    outage = last_outage(clusters)
    if outage is None:
        return Fact(_("Last outage"), "–", _("none recorded"))
    return Fact(_("Last outage"), note=_("ago"), age_of=outage.steps[-1][0])


def _lowest_verdict(clusters: Sequence[Cluster], settings: WallSettings) -> list[Fact]:
    """Count only the nodes that can certainly fail. A cluster that shuts down or starts has no verdict."""
    running = [cluster for cluster in clusters if not open_phase(summarize(cluster))]
    if not running:
        return []
    cluster = min(running, key=_verdict_order)
    summary, name = summarize(cluster), settings.names(cluster).of_cluster
    if summary.contact.old or summary.never_responded or summary.quorum.severity == UNKNOWN:
        return [Fact(_("Can lose"), _("unknown"), name)]
    count, is_in_doubt = _verdict_order(cluster)
    value = ngettext("%(count)s node", "%(count)s nodes", count) % {"count": count} if count else _("no node")
    return [Fact(_("Can lose"), _("unknown") if is_in_doubt and not count else value, name)]


@cached_until_change
def _verdict_order(cluster: Cluster) -> tuple[int, bool]:
    """Return how many nodes can certainly fail, and whether it may be more."""
    if summarize(cluster).quorum.margin is None:
        return 0, False
    margin = margin_now(cluster.pk, state_of(cluster))
    return margin.certain, bool(margin.missing)
