"""The part of the overview's answer that is about a shutdown or a start."""

from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.incidents.conditions.power import PowerStage
from clusters.models import Cluster
from clusters.presenters.incidents.phrases import Phrase, PhrasePart, joined, plain
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.lists.power import finished_start
from clusters.presenters.lists.summary import summarize
from clusters.presenters.power import lines
from clusters.presenters.power.lines import PowerLine
from clusters.presenters.power.phase import beginning, is_of_phase, progress_of, result
from clusters.presenters.words.power import Progress, power_headline, stage_mark
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class PowerAnswer:
    """The `sentence` is below the headline. If another failure has that, `title` and `sentence` are a line."""

    sentence: Phrase
    lines: tuple[PowerLine, ...]
    title: StateMark | None = None
    is_first: bool = False  # the lines come before those of other problems
    is_open: bool = False  # `progress` or `start` replace the margin
    progress: Progress | None = None
    start: NextStep | None = None


def present_power(cluster: Cluster) -> PowerAnswer | None:
    summary = summarize(cluster)
    power = summary.power
    if power is None:
        return _good_start(cluster)
    own = [issue for issue in summary.issues if is_of_phase(issue)]
    found = [*lines.lost_lines(cluster, power, own), *lines.server_lines(cluster, power)]
    found += lines.incident_lines(cluster, own)
    is_open = power.stage is not PowerStage.STARTED
    sentence = beginning(power) if is_open else result(power)
    if not is_open:
        found += lines.left_off_lines(cluster, power)
    if power.lost and own and own[0].cause:
        seen = _("Acknowledged by %(name)s") % {"name": own[0].seen_by} + "." if own[0].seen_by else ""
        link = PhrasePart(_("Open the incident"), reverse("incident", args=[cluster.slug, own[0].cause.number]))
        sentence = joined(sentence, plain(seen), (link,))
    title = None
    if summary.leading_power is None:
        is_critical = power.lost or power.stage is PowerStage.OFF_FROM_OUTSIDE
        tone = "crit" if is_critical else "work"
        title = StateMark(stage_mark(power.stage, tone).shape, tone, power_headline(power.stage, len(power.lost)))
    return PowerAnswer(
        sentence=sentence,
        lines=tuple(found),
        title=title,
        is_first=title is None,
        is_open=is_open,
        progress=progress_of(power),
        start=lines.start_step(cluster, power),
    )


def _good_start(cluster: Cluster) -> PowerAnswer | None:
    """The roles that came back are no news once some are down again, or their state is unknown."""
    summary = summarize(cluster)
    if summary.down_roles or summary.unknown_roles or summary.contact.old:
        return None
    start = finished_start(cluster)
    return PowerAnswer(result(start), tuple(lines.left_off_lines(cluster, start))) if start else None
