"""What a phase replaces on the pages of its cluster, and the sentences that say who began it and how far it is."""

from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.conditions.power import PLANS, PowerStage
from clusters.domain.incidents.rules import OF_CONTACT
from clusters.domain.states import RoleState
from clusters.presenters.incidents.phrases import Phrase, PhrasePart, joined, phrase, plain
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.power import Power
from clusters.presenters.lists.present_work import TITLES, Work
from clusters.presenters.lists.summary import OF_POWER, ClusterSummary
from clusters.presenters.words import power as words
from clusters.presenters.words.power import Progress

OWN_SUMMARIES = frozenset({*OF_POWER, *PLANS.values()})
MINUTES = "cluster-start"
"""The format of the template tag `moment` for a time of the cluster, without seconds."""


def open_phase(summary: ClusterSummary) -> Power | None:
    """Return the phase from the beginning of the shutdown to the end of the start."""
    power = summary.power
    return power if power and power.stage is not PowerStage.STARTED else None


def is_of_phase(issue: Issue) -> bool:
    return issue.problem.summary.code in OWN_SUMMARIES


def is_phase(work: Work) -> bool:
    return work.wording in (str(TITLES[summary]) for summary in PLANS.values())


def explains_silence(summary: ClusterSummary) -> bool:
    """Return whether servers that do not respond are a part of the phase, and leave nothing that looks current."""
    power = open_phase(summary)
    if power is None or any(issue.problem.rule in OF_CONTACT for issue in summary.issues):
        return False
    if not summary.contact.old or summary.contact.without_quorum:
        return True
    seem_to_run = any(role.state not in (RoleState.FAILED, RoleState.UNKNOWN) for role in power.not_stopped)
    return summary.is_shut_down and not seem_to_run


def progress_of(power: Power) -> Progress | None:
    if power.stage is PowerStage.STOPPING and power.ran_before:
        return words.stop_progress(power.stopped, power.ran_before)
    if power.stage is PowerStage.STARTING and power.expected:
        return words.start_progress(power.back, len(power.expected))
    return None


def beginning(power: Power) -> Phrase:
    """Return who began the phase, when and why."""
    wording = words.by_whom_wording(power.who, power.reason).replace("%(time)s", _("%(time)s, %(age)s ago"))
    age = PhrasePart(at=power.since, show="age")
    begun = phrase(wording, name=power.who, time=_time(power.since), age=age, reason=power.reason)
    if power.stage is PowerStage.OFF_FROM_OUTSIDE:
        count = len(power.servers)
        text = ngettext(
            "%(count)s node left the cluster in order.", "All %(count)s nodes left the cluster in order.", count
        )
        return joined(begun, plain(text % {"count": count}))
    if power.stage is PowerStage.STARTING and not power.reason:
        lasted = words.rough_duration(power.since - power.cycle.stop.at)
        return joined(begun, plain(_("The cluster was shut down for %(duration)s.") % {"duration": lasted}))
    return begun


def result(power: Power) -> Phrase:
    """Return how many roles are back, who started the cluster, and how long that took."""
    if power.who:
        wording = _("Started by %(name)s at %(time)s, which took %(duration)s.")
    else:
        wording = _("Started at %(time)s, which took %(duration)s.")
    took = words.rough_duration((power.ended_at or power.since) - power.since)
    started = phrase(wording, name=power.who, time=_time(power.since), duration=took)
    return joined(plain(words.roles_back(power.back, len(power.expected))), started)


def in_brief(power: Power) -> Phrase:
    """Return the few words that follow the name of the phase."""
    if power.lost:
        return plain(words.not_back(power.lost))
    if progress := progress_of(power):
        return plain(progress.text)
    if power.stage is PowerStage.OFF_FROM_OUTSIDE:
        return phrase(_("from outside the console, at %(time)s"), time=_time(power.since))
    wording = _("by %(name)s at %(time)s") if power.who else _("since %(time)s")
    return phrase(wording, name=power.who, time=_time(power.since))


def _time(at: datetime) -> PhrasePart:
    return PhrasePart(at=at, show=MINUTES)
