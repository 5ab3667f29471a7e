"""The shutdown or start of a whole cluster, in the words of a wall."""

from dataclasses import replace

from django.utils.translation import gettext as _

from clustermgr.walls.presenters.findings import Finding, Progress
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.incidents.harm import Harm, rank
from clusters.models import Cluster
from clusters.presenters.lists.power import Power
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.power_line import power_line, stage_title
from clusters.presenters.power.phase import progress_of
from clusters.presenters.words.power import WORDS

PLACES = {PowerStage.STOPPING: 3, PowerStage.STARTING: 2, PowerStage.OFF: 1}
"""The highest comes first, and all come before other planned work."""


def planned_phase(cluster: Cluster, settings: WallSettings) -> Finding | None:
    """Return None if there is no phase, or if it is a problem."""
    power, line = summarize(cluster).power, power_line(cluster)
    if power is None or line is None or power.stage not in PLACES:
        return None
    progress = progress_of(power)
    return Finding(
        cluster=cluster.pk,
        rank=rank(Harm.PLANNED, PLACES[power.stage], 0, False, line.since),
        title=stage_title(power.stage, settings.names(cluster).of_cluster),
        detail=reason_of(power, settings),
        since=line.since,
        until=line.until,
        who=settings.account(power.who),
        progress=Progress(progress.done, 0, progress.total) if progress else None,
        progress_label=_("Stopped") if power.stage is PowerStage.STOPPING else _("Running again"),
        stage=power.stage,
    )


def reason_of(power: Power, settings: WallSettings) -> str:
    return f"“{power.reason}”" if power.reason and not settings.masked else ""


def origin_line(phase: Finding, cluster: str) -> Finding | None:
    """Return the line with the person and the reason of the phase that leads the wall, whose answer has neither."""
    if phase.stage is None or phase.harm is not Harm.PLANNED or not (phase.who or phase.detail):
        return None
    titles = {
        PowerStage.STOPPING: _("Being shut down by %(name)s"),
        PowerStage.OFF: _("Shut down by %(name)s"),
        PowerStage.STARTING: _("Started by %(name)s"),
    }
    title = titles[phase.stage] % {"name": phase.who} if phase.who else str(WORDS[phase.stage])
    return replace(phase, title=title, where=cluster, who="", since=None, until=None)
