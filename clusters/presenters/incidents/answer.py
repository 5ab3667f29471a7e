"""The first statement about an incident: what is down."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.downtimes import BLIND, are_roles_known, down_periods, ended_downtime
from clusters.domain.incidents.incident import NOT_SERVING, Incident, IncidentOutcome
from clusters.domain.incidents.lost_quorum import may_lack_quorum, waits_for_quorum
from clusters.domain.incidents.rules import RuleCode, is_node_failure
from clusters.domain.items import Role
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.failed_nodes import FailedNode
from clusters.presenters.incidents.gap_phrases import gap_phrase, is_told_afterwards, verdict
from clusters.presenters.incidents.phrases import Phrase, named
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.down import down_or_unknown
from clusters.presenters.words.durations import duration, upper_limit
from clusters.presenters.words.incident_texts import cause_text, incident_title, level_mark, restarted_text
from clusters.presenters.words.names import Names


@dataclass(frozen=True, slots=True)
class IncidentAnswer:
    """`is_sentence`: the headline is the summary of an incident without roles, which can be long."""

    headline: str
    text: str = ""
    tone: str = ""
    shape: str = ""
    is_sentence: bool = False
    meanwhile: Phrase = ()  # what happened while the console could not see the cluster


def present_answer(
    cluster: Cluster, incident: Incident, failures: Sequence[FailedNode], names: Names
) -> IncidentAnswer:
    tone = level_mark(incident.level).tone if incident.is_open else ""
    if may_lack_quorum(incident, state_of(cluster)):
        text = _("The Cluster service is stopped on the nodes that respond. The others may still run roles.")
        return IncidentAnswer(_("The quorum may be lost"), text, tone, "unknown")
    if is_told_afterwards(incident):
        return _afterwards(incident, failures, names)
    return replace(_of_roles(cluster, incident, failures, names, tone), meanwhile=gap_phrase(incident))


def _afterwards(incident: Incident, failures: Sequence[FailedNode], names: Names) -> IncidentAnswer:
    meanwhile = gap_phrase(incident, with_verdict=False)
    if incident.workloads:
        return IncidentAnswer(outcome_headline(incident), meanwhile=meanwhile)
    if failures and not are_roles_known(incident):
        text = _("The cluster could not be read, so it is not known which roles were down, and for how long.")
        return IncidentAnswer(_("The quorum may have been lost"), text, meanwhile=meanwhile)
    return IncidentAnswer(verdict(incident), cause_text(incident, names), meanwhile=meanwhile)


def _of_roles(
    cluster: Cluster, incident: Incident, failures: Sequence[FailedNode], names: Names, tone: str
) -> IncidentAnswer:
    if not incident.workloads:
        return _without_roles(incident, failures, names, tone)
    down, unknown = _not_running(cluster, incident)
    if incident.is_open and (down or unknown):
        text = _about_roles(incident, down, unknown)
        return IncidentAnswer(down_or_unknown(len(down), len(unknown)), text, tone, "down" if down else "unknown")
    text = _downtime_range(incident)
    is_estimated = all(role.is_estimated for role in incident.workloads)
    if text and not is_estimated and any(failure.absence.unobserved_since for failure in failures):
        text += " " + _("It may have been longer: the console did not observe the beginning.")
    return IncidentAnswer(outcome_headline(incident), text, "warn" if incident.is_open else "")


def _without_roles(incident: Incident, failures: Sequence[FailedNode], names: Names, tone: str) -> IncidentAnswer:
    """Return the summary, unless that would only repeat the title."""
    absences = [failure.absence for failure in failures] if is_node_failure(incident.rule) else []
    if any(absence.lacked_quorum for absence in absences):
        text = _("Its roles are in the incident of the quorum.")
        return IncidentAnswer(_("The node was missing when the quorum was lost."), text, tone, tone, is_sentence=True)
    if absences and not any(absence.unobserved_since for absence in absences):
        return _without_interruption(incident)
    if incident.rule != RuleCode.WITNESS:
        summary = cause_text(incident, names) or incident_title(incident, names)
    elif incident.is_open:
        summary = _("The quorum lacks the vote of the witness.")
    else:
        summary = _("The quorum lacked the vote of the witness.")
    return IncidentAnswer(summary, "", tone, tone, is_sentence=True)


def _without_interruption(incident: Incident) -> IncidentAnswer:
    """A node that fails again is usually still empty. That must not hide its first failure."""
    tone = "warn" if incident.is_open else ""
    harmful = [failure for failure in incident.earlier if failure.affected]
    if not harmful:
        return IncidentAnswer(_("No role was interrupted"), "", tone)
    count = harmful[-1].affected
    headline = ngettext("%(count)s role was down earlier", "%(count)s roles were down earlier", count)
    text = _("That was in an earlier failure: see the timeline. The last one interrupted no role.")
    return IncidentAnswer(headline % {"count": count}, text, tone)


def outcome_headline(incident: Incident) -> str:
    """Return how many of the roles run again, without a full stop."""
    roles = incident.workloads
    count = len(roles)
    if all(role.state is IncidentOutcome.STOPPED for role in roles):
        return ngettext("%(count)s role was left off", "%(count)s roles were left off", count) % {"count": count}
    resumed = sum(role.is_resumed for role in roles)
    if any(role.state is not IncidentOutcome.RESTARTED for role in roles):
        return restarted_text(roles).removesuffix(".")
    if incident.rule == RuleCode.VOLUME_FAILED or 0 < resumed < count:
        text = ngettext("%(count)s role runs again", "All %(count)s roles run again", count)
    elif resumed:
        text = ngettext("%(count)s role was resumed", "All %(count)s roles were resumed", count)
    elif incident.rule in BLIND and not are_roles_known(incident):
        text = ngettext("At least %(count)s role was restarted", "At least %(count)s roles were restarted", count)
    else:
        text = ngettext("%(count)s role was restarted", "All %(count)s roles were restarted", count)
    return text % {"count": count}


def _not_running(cluster: Cluster, incident: Incident) -> tuple[list[str], list[str]]:
    """Return the names of the roles that are down, and unknown. As on the overview, those that made room count."""
    state = state_of(cluster)
    others = {role.id for role in state.all(Role) if not role.is_workload}
    roles = [role for role in incident.roles if role.id not in others]
    down = {role.id: role.name for role in roles if role.state in NOT_SERVING}
    for cause in open_causes(cluster):
        if cause.number == incident.number:
            down = {role.id: role.name for role in cause.down} | down
    unknown = [role.name for role in roles if role.state is IncidentOutcome.UNKNOWN and role.id not in down]
    return list(down.values()), unknown


def _about_roles(incident: Incident, down: Sequence[str], unknown: Sequence[str]) -> str:
    parts = [_("No role can start without quorum.") if waits_for_quorum(incident) else named(down or unknown)]
    if unknown:
        parts.append(_("Unknown roles may still be running."))
    if count := sum(role.state is IncidentOutcome.RESTARTED for role in incident.workloads):
        text = ngettext("%(count)s other role runs again.", "%(count)s other roles run again.", count)
        parts.append(text % {"count": count})
    return " ".join(parts)


def _downtime_range(incident: Incident) -> str:
    restarted = [role for role in incident.workloads if role.state is IncidentOutcome.RESTARTED]
    downtimes = [ended_downtime(down_periods(incident, role)) for role in restarted]
    if not downtimes or not all(downtimes):
        return ""
    times = {"shortest": duration(min(downtimes)), "longest": duration(max(downtimes))}
    if any(role.is_estimated for role in restarted):
        text = ngettext("It was down for up to %(longest)s.", "They were down for up to %(longest)s.", len(downtimes))
        return text % {"longest": upper_limit(max(downtimes))}
    if times["shortest"] == times["longest"]:
        return ngettext("It was down for %(longest)s.", "They were down for %(longest)s.", len(downtimes)) % times
    return _("They were down for %(shortest)s to %(longest)s.") % times
