"""What happened during an incident: cluster events, what failed nodes logged, and earlier failures."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import islice

from django.db.models import Q
from django.utils.translation import gettext as _

from clusters.domain.incidents.failures import former_incidents
from clusters.domain.incidents.incident import Incident, IncidentOutcome
from clusters.domain.incidents.node_causes import is_by_windows_update
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Resource
from clusters.domain.log import Level
from clusters.models import Cluster, LogEntry
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.failed_nodes import FailedNode, failed_nodes_of
from clusters.presenters.incidents.node_evidence import ANCHOR, logged_lines
from clusters.presenters.incidents.role_table import DowntimeLine, by_downtime, role_line
from clusters.presenters.past_records import happened
from clusters.presenters.words.durations import duration
from clusters.presenters.words.events import event_text
from clusters.presenters.words.incident_texts import restarted_count, restarted_text
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import LEVEL, mark

MARGIN = timedelta(minutes=1)  # the first signs come before the failure
MAX_EVENTS = 30
SAME_MOMENT = timedelta(seconds=10)  # every node of a Windows cluster logs the loss of another one; it is shown once
MAX_READ = 300
MAX_ROLES = 20  # whose events are shown: those that do not run


@dataclass(frozen=True, slots=True)
class Happening:
    """One line, with the time of the cluster."""

    at: datetime
    shape: str
    tone: str
    text: str
    anchor: str = ""
    roles: tuple[DowntimeLine, ...] = ()  # of an earlier failure


def timeline(
    cluster: Cluster, incident: Incident, failures: Sequence[FailedNode], names: Names, *, is_operator: bool = False
) -> tuple[Happening, ...]:
    """Return what happened, newest first."""
    happenings = list(islice(_events(cluster, incident, names), MAX_EVENTS))
    happenings += earlier_failures(cluster, incident, names, shows_account=is_operator)
    happenings += _boots(incident, failures)
    for failure in failures:
        for text, event in logged_lines(failure, shows_account=is_operator):
            is_deciding = event == failure.diagnosis.event
            state = mark(LEVEL, Level.ERROR if is_deciding else Level.INFORMATION)
            anchor = ANCHOR if is_deciding and failure is failures[-1] else ""
            happenings.append(Happening(event.at, state.shape, state.tone, text, anchor))
    return tuple(sorted(happenings, key=lambda happening: happening.at, reverse=True))


def _boots(incident: Incident, failures: Sequence[FailedNode]) -> Iterator[Happening]:
    """Yield the boots during all gaps. Those of the failed nodes of the last one are among the lines of their logs."""
    failed = {failure.absence.node for failure in failures}
    last = incident.gap.boots if incident.gap else ()
    earlier = [boot for one in incident.earlier if one.gap for boot in one.gap.boots if boot not in last]
    state = mark(LEVEL, Level.INFORMATION)
    for boot in dict.fromkeys((*earlier, *(boot for boot in last if boot.node not in failed))):
        yield Happening(boot.at, state.shape, state.tone, _("%(node)s booted.") % {"node": boot.name})


def _events(cluster: Cluster, incident: Incident, names: Names) -> Iterator[Happening]:
    subject = incident.subject
    failed = [role.id for role in incident.roles if role.state is not IncidentOutcome.RESTARTED][:MAX_ROLES]
    of_subject = Q(subject_kind=subject.kind, subject=subject.id)
    about = of_subject | Q(subject_kind="role", subject__in=failed)
    roles = {*failed, subject.id} if subject.kind == "role" else {*failed}
    resources = [resource.id for resource in state_of(cluster).all(Resource) if resource.role in roles]
    if subject.kind == "disk":
        resources.append(subject.id)  # the resource of a disk has the same id
    about |= Q(subject_kind="resource", subject__in=resources, level__gte=Level.WARNING)
    if subject.kind == "node":
        # Roles that come back to the repaired node would push its failure out of the list.
        while_down = Q(at__lte=incident.cause_ended_at) if incident.cause_ended_at else Q()
        about |= Q(node=subject.id) & while_down
    if incident.rule == RuleCode.QUORUM:
        about |= Q(subject_kind="node")
    # Earlier routine events of other objects, such as a migration to the node, are no signs of the failure.
    about &= Q(at__gte=incident.began_at) | of_subject | Q(level__gte=Level.WARNING)
    period = Q(at__gte=incident.began_at - MARGIN)
    if incident.ended_at:
        period &= Q(at__lte=incident.ended_at + MARGIN)
    latest: dict[str, LogEntry] = {}
    for entry in LogEntry.objects.filter(happened(cluster), about, period, cluster=cluster).order_by("-at", "-id")[
        :MAX_READ
    ]:
        text = event_text(entry, names)
        shown = latest.get(text)
        if shown is None or shown.node == entry.node or shown.at - entry.at > SAME_MOMENT:
            latest[text], state = entry, mark(LEVEL, entry.level)
            yield Happening(entry.at, state.shape, state.tone, text)


def earlier_failures(
    cluster: Cluster, incident: Incident, names: Names, *, shows_account: bool = False
) -> Iterator[Happening]:
    """Yield a line for each, the oldest first."""
    if not incident.earlier:
        return
    first, last = incident.earlier[0], incident.earlier[-1]
    nodes = failed_nodes_of(cluster, replace(incident, began_at=first.began_at, cause_ended_at=last.ended_at))
    for failure, former in zip(incident.earlier, former_incidents(incident), strict=True):
        lasted = _("An earlier failure was over after %(time)s.") % {"time": duration(failure.lasted)}
        own = (node for node in nodes if failure.began_at <= node.absence.began_at < failure.ended_at)
        causes = [_cause(node, shows_account=shows_account) for node in own]
        counted = restarted_text(failure.roles) or restarted_count(failure.restarted, failure.affected)
        outcome = counted or sentence(failure.summary, names)
        roles = tuple(role_line(cluster, former, role) for role in by_downtime(former))
        yield Happening(failure.began_at, "warn", "warn", " ".join((lasted, *causes[:1], outcome)), roles=roles)


def _cause(failure: FailedNode, *, shows_account: bool) -> str:
    event = failure.diagnosis.event
    if shows_account and event and event.account and not is_by_windows_update(failure.diagnosis):
        return _("%(account)s shut %(node)s down.") % {"account": event.account, "node": failure.absence.name}
    return failure.sentence
