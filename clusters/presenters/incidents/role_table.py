"""The roles of an incident with their downtimes. The browser draws the bars, because only it knows the present time."""

from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.incidents.downtimes import DownPeriod, down_periods, ended_downtime
from clusters.domain.incidents.incident import SETTLED, AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.lost_quorum import is_missing, waits_for_quorum
from clusters.domain.incidents.rules import RuleCode, is_node_failure
from clusters.domain.items import Node
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.failed_nodes import FailedNode
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words.durations import duration, upper_limit
from clusters.presenters.words.incident_texts import BY_SEVERITY, count_outcomes, role_outcome
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark, node_mark

MAX_UNGROUPED = 12
MAX_LINES = 1000
MAX_REASONS = 3  # of one group


@dataclass(frozen=True, slots=True)
class DowntimeLine:
    """A role, or the node or volume that failed."""

    name: str
    href: str
    mark: StateMark
    periods: tuple[DownPeriod, ...]
    node: str = ""
    reason: str = ""
    is_estimated: bool = False  # the periods are the longest possible ones

    @property
    def downtime(self) -> str:
        if not self.periods:
            return ""
        span = ended_downtime(self.periods)
        return f"≤ {upper_limit(span)}" if self.is_estimated else duration(span)

    @property
    def counted_from(self) -> datetime | None:
        """While it is down, the time whose age is the sum of all its periods."""
        if not self.periods or self.periods[-1].ended_at:
            return None
        return self.periods[-1].began_at - ended_downtime(self.periods)


@dataclass(frozen=True, slots=True)
class RolesOfNode:
    """Roles that do not run, each with its URL, by the node on which they were last seen."""

    node: str
    status: str
    counts: tuple[StateMark, ...]
    roles: tuple[tuple[str, str], ...]
    reasons: str


@dataclass(frozen=True, slots=True)
class RoleTable:
    """The content of `clusters/incidents/incidentroles.html`. `listed` includes the lines beyond the limit."""

    origin: DowntimeLine | None
    lines: tuple[DowntimeLine, ...]
    listed: int
    groups: tuple[RolesOfNode, ...]

    @property
    def grouped(self) -> int:
        return sum(len(group.roles) for group in self.groups)

    @property
    def more(self) -> int:
        return self.listed - len(self.lines)


def present_role_table(
    cluster: Cluster, incident: Incident, failures: Sequence[FailedNode], names: Names, explained: Container[str]
) -> RoleTable:
    """`explained` are the ids of the roles whose reason a step gives."""
    roles = by_downtime(incident)
    grouped = [role for role in roles if role.state not in SETTLED]
    if len(grouped) <= MAX_UNGROUPED:
        grouped = []
    roles = roles[len(grouped) :]
    lines = []
    for role in roles[:MAX_LINES]:
        reason = "" if role.id in explained or waits_for_quorum(incident) else sentence(role.reason, names)
        lines.append(replace(role_line(cluster, incident, role), node=names.get(role.node, role.node), reason=reason))
    return RoleTable(
        _origin(cluster, incident, failures),
        tuple(lines),
        len(roles),
        tuple(_groups(cluster, incident, grouped, names)),
    )


def by_downtime(incident: Incident) -> list[AffectedRole]:
    """Return the roles that do not run, and then the others, the longest downtime first."""

    def place(role: AffectedRole) -> tuple[bool, bool, int, timedelta, str]:
        is_unknown = role.state is IncidentOutcome.UNKNOWN
        downtime = ended_downtime(down_periods(incident, role))
        return role.state in SETTLED, is_unknown, BY_SEVERITY.index(role.state), -downtime, role.name

    return sorted(incident.workloads, key=place)


def role_line(cluster: Cluster, incident: Incident, role: AffectedRole) -> DowntimeLine:
    state = state_of(cluster)
    mark = role_outcome(role, state)
    if role.state is IncidentOutcome.RESTARTED and incident.rule == RuleCode.VOLUME_FAILED:
        mark = replace(mark, word=_("Running again"))  # it may only have been paused
    href = reverse("role", args=[cluster.slug, role.id])
    return DowntimeLine(role.name, href, mark, down_periods(incident, role), is_estimated=role.is_estimated)


def _origin(cluster: Cluster, incident: Incident, failures: Sequence[FailedNode]) -> DowntimeLine | None:
    is_node = is_node_failure(incident.rule)
    if not (is_node or incident.rule == RuleCode.VOLUME_FAILED):
        return None
    ended_at = incident.cause_ended_at or incident.ended_at
    node = state_of(cluster).find(Node, incident.subject.id) if is_node else None
    if ended_at:
        mark = StateMark("running", "calm", _("Returned") if node else _("Over"))
    else:
        mark = node_mark(node) if node else StateMark("crit", "crit", _("Failed"))
    periods: tuple[DownPeriod, ...] = ()
    if failures and incident.is_observed:
        periods = tuple(DownPeriod(failure.absence.began_at, failure.absence.returned_at) for failure in failures)
    # If the cause returned while the incident was open, the time between the two failures is not stored.
    elif incident.is_observed and incident.times == len(incident.earlier) + 1:
        periods = (DownPeriod(incident.began_at, ended_at),)
    return DowntimeLine(incident.name, subject_href(cluster, incident.subject), mark, periods)


def _groups(cluster: Cluster, incident: Incident, roles: Sequence[AffectedRole], names: Names) -> Iterator[RolesOfNode]:
    state = state_of(cluster)
    by_node = defaultdict[str, list[AffectedRole]](list)
    for role in sorted(roles, key=lambda role: (names.get(role.node, role.node), role.name)):
        by_node[role.node].append(role)
    for identity, members in by_node.items():
        node = state.find(Node, identity)
        status = node_mark(node).word if node else ""
        reasons = list(dict.fromkeys(role.reason for role in members if role.reason))
        if node and waits_for_quorum(incident):
            status = _("Missing") if is_missing(node) else _("Waits for quorum")
            reasons = []
        counts = count_outcomes(members, state)
        yield RolesOfNode(
            node=names.get(identity, identity) or _("Without a node"),
            status=status,
            counts=tuple(replace(mark, word=f"{count} {mark.word.lower()}") for mark, count in counts),
            roles=tuple((role.name, reverse("role", args=[cluster.slug, role.id])) for role in members),
            reasons=" ".join(sentence(reason, names) for reason in reasons[:MAX_REASONS]),
        )
