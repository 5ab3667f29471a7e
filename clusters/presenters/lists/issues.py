"""What needs attention in a cluster: one issue for each cause."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext, ngettext

from clusters.domain.incidents.harm import Harm, Rank, is_unknown, rank, rank_of_lost_quorum
from clusters.domain.incidents.pools import pool_problems
from clusters.domain.incidents.problems import REPORTED, is_down
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Disk, Network, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.pools.items import StoragePool
from clusters.domain.state import State
from clusters.domain.values.role_statuses import CRITICAL, UNKNOWN
from clusters.incidents.records import without_roles
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.causes import CommonCause, open_causes, spare_nodes
from clusters.presenters.lists.planned_restarts import restarting_nodes
from clusters.presenters.lists.quorum import QuorumWords
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION, RoleCounts, role_severity
from clusters.presenters.page_urls import page_url
from clusters.presenters.words import states
from clusters.presenters.words.incident_texts import cause_text, incident_title, level_mark
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.replication import replication_mark
from clusters.presenters.words.sentences import changes_text, sentence
from clusters.presenters.words.states import StateMark

MAX_ISSUES = 8
INCIDENT = "incident"
"""The kind of an issue that has the title of its incident."""
NOT_IN_STATE = (REPORTED - {RuleCode.NO_RESPONSE}) | {RuleCode.VOLUME_FULL, RuleCode.ROLES_TOGETHER}
"""The state of their object may be wrong too, but for another reason."""
LAST = rank(Harm.WARNING, 0, 0, True, None)


@dataclass(frozen=True, slots=True)
class Issue:
    """An object that needs attention. `seen_by` is the name of the person who acknowledged it.

    `since` is None if the history of the object says since when it does. Without a `cause`, it has no incident: it has
    only just begun, or no rule opens one for it.
    """

    severity: int
    kind: str
    id: str
    name: str
    mark: StateMark
    text: str
    href: str
    seen_by: str = ""
    since: datetime | None = None  # cluster time
    cause: CommonCause | None = field(default=None, compare=False)
    rank: Rank = field(default=LAST, compare=False)


@dataclass(frozen=True, slots=True)
class Issues:
    """The worst issues, one for each cause. `by_harm` counts all of them, and `are_seen` says whether users have
    acknowledged all."""

    worst: tuple[Issue, ...]
    by_harm: Counter[Harm]
    are_seen: bool

    def plus(self, issue: Issue) -> "Issues":
        worst = sorted((*self.worst, issue), key=lambda one: one.rank)[:MAX_ISSUES]
        return Issues(tuple(worst), self.by_harm + Counter([issue.rank.harm]), are_seen=False)


def severity(table: dict[str, states.Entry], value: str) -> int:
    """Return how bad a state is: 0 (normal) to 4 (critical)."""
    return states.TONES.index(table[value][1]) if value in table else 3


def find_issues(cluster: Cluster, state: State, quorum: QuorumWords, failure: str, roles: RoleCounts) -> Issues:
    """Return what needs attention. `failure` says why the cluster does not respond."""
    names = names_of(state)
    causes = open_causes(cluster)
    affected = {role for cause in causes for role in cause.roles}
    own = [role for role in roles.with_issues.values() if role.id not in affected]
    explained = {subject for cause in causes if cause.rows[0].rule not in NOT_IN_STATE for subject in cause.subjects}
    counted = {role.id for cause in causes for role in cause.down}
    without_incident = [
        role for role in own if key_of(role) not in explained or (is_down(role) and role.id not in counted)
    ]
    worst_roles = tuple(_role_issues(cluster.slug, without_incident, names))
    issues = [
        *_quorum_issues(cluster, quorum, failure),
        *_health_issues(cluster.slug, state, names, causes),
        *_node_issues(cluster.slug, state, names, restarting_nodes(cluster)),
        *_issues_of(state.all(Disk), states.DISK, page_url("storage", cluster.slug), names),
        *_issues_of(state.all(Network), states.NETWORK, page_url("networks", cluster.slug), names),
        *_pool_issues(cluster.slug, state, names),
        *worst_roles,
    ]
    found = {Key(issue.kind, issue.id): issue for issue in issues}
    of_causes = [_of_cause(cluster.slug, found, cause, roles, names) for cause in causes[:MAX_ISSUES]]
    others = [
        _ranked(cluster, issue, quorum, roles)
        for key, issue in found.items()
        if key not in explained or key.kind == Role.kind
    ]
    by_harm = Counter([*(cause.rank.harm for cause in causes), *(issue.rank.harm for issue in others)])
    named = {issue.id for issue in worst_roles}
    by_harm.update(_harm_of_role(role) for role in without_incident if role.id not in named)
    worst = sorted((*of_causes, *others), key=lambda issue: (issue.rank, -issue.severity, issue.name))
    return Issues(tuple(worst[:MAX_ISSUES]), by_harm, not others and all(cause.seen_by for cause in causes))


def _ranked(cluster: Cluster, issue: Issue, quorum: QuorumWords, roles: RoleCounts) -> Issue:
    """Return an issue without an incident with its place among the others."""
    if issue.kind == "cluster" and issue.severity == CRITICAL and state_of(cluster).cluster.has_quorum is False:
        return replace(issue, rank=rank_of_lost_quorum(state_of(cluster), False, None))
    if issue.kind == Role.kind:
        harm = _harm_of_role(roles.with_issues[issue.id])
    elif issue.severity == UNKNOWN and (issue.kind == "node" or (issue.kind == "cluster" and not quorum.margin)):
        harm = Harm.UNKNOWN
    else:
        harm = Harm.CRITICAL if issue.severity == CRITICAL else Harm.WARNING
    return replace(issue, rank=rank(harm, harm is Harm.ROLES_DOWN, spare_nodes(cluster), False, None))


def _harm_of_role(role: Role) -> Harm:
    if is_down(role):
        return Harm.ROLES_DOWN
    if role.severity == CRITICAL:
        return Harm.CRITICAL
    return Harm.UNKNOWN if is_unknown(role) else Harm.WARNING


def _of_cause(slug: str, found: Mapping[Key, Issue], cause: CommonCause, roles: RoleCounts, names: Names) -> Issue:
    """Return one issue for all objects with this cause."""
    failed = filter(None, (roles.with_issues.get(key.id) for key in cause.subjects if key.kind == Role.kind))
    own = [
        *(found[key] for key in cause.subjects if key in found and key.kind != Role.kind),
        *_role_issues(slug, failed, names),
    ]
    if not own or cause.rows[0].rule in NOT_IN_STATE:
        issue = _of_incident(slug, cause, names)
    elif cause.nodes:
        issue = _joined_volumes(own[0], own, cause, names, slug)
    else:
        issue = max(own, key=lambda issue: issue.severity)
        texts = (issue.text, *(other.text for other in own if other is not issue))
        issue = replace(issue, text=" ".join(filter(None, texts)))
    if count := len(cause.roles):
        text = ngettext("%(count)s role is affected.", "%(count)s roles are affected.", count)
        issue = replace(issue, text=f"{issue.text} {text % {'count': count}}".strip())
    return replace(issue, seen_by=cause.seen_by, cause=cause, rank=cause.rank)


def _of_incident(slug: str, cause: CommonCause, names: Names) -> Issue:
    """Return the issue of a cause that the state of its object does not show, or no longer."""
    incident = without_roles(cause.rows[0])
    mark = level_mark(incident.level)
    return Issue(
        states.TONES.index(mark.tone),
        INCIDENT,
        str(cause.number),
        incident_title(incident, names),
        mark,
        cause_text(incident, names),
        reverse("incident", args=[slug, cause.number]),
        since=cause.began_at,
    )


def _joined_volumes(issue: Issue, volumes: Sequence[Issue], cause: CommonCause, names: Names, slug: str) -> Issue:
    """Return one issue for the volumes to which nodes have lost their path. It is an issue of the first node."""
    node = cause.nodes[0]
    text = ngettext(
        "No direct path to %(count)s volume: %(volumes)s.",
        "No direct path to %(count)s volumes: %(volumes)s.",
        len(volumes),
    )
    return replace(
        issue,
        kind="node",
        id=node,
        name=", ".join(names.get(node, node) for node in cause.nodes),
        text=text % {"count": len(volumes), "volumes": ", ".join(sorted(volume.name for volume in volumes))},
        href=reverse("node", args=[slug, node]),
        since=cause.began_at,
    )


def _quorum_issues(cluster: Cluster, quorum: QuorumWords, failure: str) -> Iterator[Issue]:
    overview = page_url("cluster", cluster.slug)
    if quorum.severity >= NEEDS_ATTENTION:
        mark = states.mark(states.CLUSTER, quorum.severity)
        text = " ".join(
            part for part in (f"{quorum.sentence}.", quorum.margin and quorum.margin.detail, failure) if part
        )
        yield Issue(quorum.severity, "cluster", "self", cluster.name, mark, text, overview)
    if quorum.witness_severity >= NEEDS_ATTENTION and not failure:
        mark = StateMark("warn", "warn", quorum.witness)
        yield Issue(quorum.witness_severity, "witness", "witness", quorum.witness, mark, "", overview)


def _node_issues(slug: str, state: State, names: Names, planned: Collection[str]) -> Iterator[Issue]:
    for node in state.nodes():
        if node.id not in planned and (level := states.node_severity(node)) >= NEEDS_ATTENTION:
            mark = states.node_mark(node)
            link = page_url("node", slug, node.id)
            yield Issue(level, "node", node.id, node.name, mark, sentence(node.information, names), link)


def _role_issues(slug: str, roles: Iterable[Role], names: Names) -> Iterator[Issue]:
    for role in sorted(roles, key=lambda role: (not is_down(role), -role_severity(role), role.name))[:MAX_ISSUES]:
        link = reverse("role", args=[slug, role.id])
        yield Issue(role_severity(role), "role", role.id, role.name, *_what_is_wrong(role, names), link)


def _what_is_wrong(role: Role, names: Names) -> tuple[StateMark, str]:
    """Return the state if it is a warning itself, otherwise the change outside the cluster or the replication."""
    if role.severity >= NEEDS_ATTENTION:
        return states.role_mark(role), sentence(role.information, names)
    if role.drift:
        return StateMark("warn", "warn", gettext("Changed outside the cluster")), changes_text(role, names)
    return replication_mark(role), ""


def _pool_issues(slug: str, state: State, names: Names) -> Iterator[Issue]:
    for pool in state.all(StoragePool):
        if (level := severity(states.RESOURCE, pool.state)) >= NEEDS_ATTENTION:
            mark = states.mark(states.RESOURCE, pool.state)
            link = reverse("pools", args=[slug])
            yield Issue(level, pool.kind, pool.id, pool.name, mark, sentence(pool.information, names), link)


def _health_issues(slug: str, state: State, names: Names, causes: Sequence[CommonCause]) -> Iterator[Issue]:
    """Yield the problems of pools and their disks, which the states of cluster resources do not show."""
    for problem in pool_problems(state):
        key = problem.subject
        tone = "crit" if problem.level is IncidentLevel.CRITICAL else "warn"
        is_mode = problem.rule == RuleCode.STORAGE_MAINTENANCE
        mark = StateMark(tone, tone, gettext("In storage maintenance mode") if is_mode else gettext("Not healthy"))
        link = page_url("node", slug, key.id) if is_mode else reverse("pools", args=[slug])
        since = next((cause.began_at for cause in causes if key in cause.subjects), None)
        text = sentence(problem.summary, names)
        yield Issue(states.TONES.index(tone), key.kind, key.id, problem.name, mark, text, link, since=since)


def _issues_of(
    items: Iterable[Disk | Network], table: dict[str, states.Entry], page: str, names: Names
) -> Iterator[Issue]:
    for item in items:
        if (level := severity(table, item.state)) >= NEEDS_ATTENTION:
            mark = states.mark(table, item.state)
            link = f"{page}?{urlencode({'sel': item.id})}"
            yield Issue(level, item.kind, item.id, item.name, mark, sentence(item.information, names), link)
