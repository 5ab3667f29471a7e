"""The roles that can return to their repaired node. Acknowledging an incident does not finish that job."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import datetime
from functools import lru_cache
from itertools import chain
from operator import itemgetter
from urllib.parse import urlencode

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.incidents.failovers import Failover, unreversed
from clusters.domain.incidents.incident import AffectedRole, Incident
from clusters.domain.incidents.outcomes import is_running
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleState
from clusters.incidents.acknowledging import UNFINISHED_STAYS
from clusters.incidents.node_evidence import absences_of
from clusters.incidents.records import incident_of
from clusters.models import Cluster, Transition
from clusters.models import Incident as Row
from clusters.presenters.actions.gentlest_moves import gentlest_move
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import cached_until_change, moment_of, snapshot_of, state_of
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.past_records import happened
from clusters.presenters.words.actions import action_label

FAILURES_OF_NODES = Q(kind=Node.kind) | Q(rule=RuleCode.QUORUM, highest_level=IncidentLevel.CRITICAL)
MAX_CLUSTERS = 4096  # whose failovers are kept


@cached_until_change
def moves_back(cluster: Cluster) -> dict[Row, tuple[NextStep, ...]]:
    """Return the steps of each recent incident that has some, the oldest first. An earlier moment has none."""
    waiting = _waiting(cluster, list(chain(*_recent_failovers(cluster).values())))
    if not waiting:
        return {}
    numbers = {one.incident for one in waiting if one.incident}
    rows = Row.objects.filter(cluster=cluster, pk__in=numbers).defer("roles", "earlier").order_by("began_at")
    return {row: steps for row in rows if (steps := tuple(_steps(cluster, waiting, row.pk)))}


def repaired_steps(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    """Yield the dialogs that move roles back to the failed nodes that accept roles again."""
    (own,) = _failovers_of_each(cluster.pk, [incident], happened(cluster))
    others = (found for number, found in _recent_failovers(cluster).items() if number != incident.number) if own else ()
    return _steps(cluster, _waiting(cluster, list(chain(own, *others))), incident.number)


def _recent_failovers(cluster: Cluster) -> dict[int, Sequence[Failover]]:
    """Return the failovers by the number of their incident. Only incidents that have changed are read again."""
    snapshot = snapshot_of(cluster)
    if snapshot.at is None or moment_of(cluster):
        return {}
    recent = Q(ended_at=None) | Q(ended_at__gte=snapshot.at - UNFINISHED_STAYS)
    rows = Row.objects.filter(recent, FAILURES_OF_NODES, cluster=cluster).order_by("began_at")
    versions = list(rows.values_list("pk", "seq"))
    if not versions:
        return {}
    kept = _kept_failovers(cluster.pk, snapshot.epoch)
    known = kept.copy()  # other threads use it too
    if missing := [version for version in versions if version not in known]:
        changed = list(rows.filter(seq__gte=min(seq for _number, seq in missing)))
        read = _failovers_of_each(cluster.pk, [incident_of(row) for row in changed], Q())
        by_number = {row.pk: failovers for row, failovers in zip(changed, read, strict=True)}
        known |= {(number, seq): by_number.get(number, ()) for number, seq in missing}
        kept.clear()
        kept.update({version: known[version] for version in versions})
    return {number: known[number, seq] for number, seq in versions}


@lru_cache(maxsize=MAX_CLUSTERS)
def _kept_failovers(cluster_id: int, epoch: str) -> dict[tuple[int, int], Sequence[Failover]]:
    """Return the cache of a cluster, by the number and the sequence number of each incident.

    Pages ask after each change for a week, and an incident can have thousands of roles.
    """
    return {}


def _failovers_of_each(cluster_id: int, incidents: Sequence[Incident], known: Q) -> list[list[Failover]]:
    """Those of earlier failures count, because a node that fails again is usually still empty."""
    restarts = [_restarts(incident) for incident in incidents]
    harmful = [incident for incident, roles in zip(incidents, restarts, strict=True) if roles]
    nodes = {incident.number: _failed_nodes(cluster_id, incident) for incident in harmful}
    departures = defaultdict[str, list[tuple[datetime, str]]](list)
    if harmful:
        moves = _moves(cluster_id, min(map(_first_failure, harmful))).filter(
            known, before__in={*chain(*nodes.values())}
        )
        for role, at, node in moves.values_list("key", "at", "before"):
            departures[role].append((at, node))
    found: list[list[Failover]] = []
    for incident, roles in zip(incidents, restarts, strict=True):
        found.append([])
        for restart in roles:
            origin = _origin(departures[restart.id], _first_failure(incident), nodes[incident.number])
            if origin and origin != restart.node:
                found[-1].append(Failover(restart.id, origin, restart.node, restart.since, incident.number))
    return found


def _restarts(incident: Incident) -> Collection[AffectedRole]:
    roles = chain(*(failure.roles for failure in incident.earlier), incident.roles)
    return {role.id: role for role in roles}.values()


def _first_failure(incident: Incident) -> datetime:
    return incident.earlier[0].began_at if incident.earlier else incident.began_at


def _failed_nodes(cluster_id: int, incident: Incident) -> set[str]:
    if incident.subject.kind == Node.kind:
        return {incident.subject.id}
    return {row.node for row in absences_of(cluster_id, incident)}


def _origin(departures: Sequence[tuple[datetime, str]], since: datetime, nodes: Collection[str]) -> str:
    """Return the first of these nodes that a role has left since that time, or ""."""
    later = departures[bisect_left(departures, since, key=itemgetter(0)) :]
    return next((node for _at, node in later if node in nodes), "")


def _moves(cluster_id: int, since: datetime) -> QuerySet[Transition]:
    return Transition.objects.filter(cluster_id=cluster_id, kind=Role.kind, what="owner", at__gte=since).order_by("at")


def _waiting(cluster: Cluster, failovers: Sequence[Failover]) -> list[Failover]:
    """Return the failovers that can be reversed now."""
    state = state_of(cluster)
    accepting = {node.id for node in state.nodes() if not node_refusal(node)}
    displaced = {one.role for one in failovers if one.origin in accepting}
    stayed = {one.role for one in failovers if one.role in displaced and _has_stayed(one, state)}
    failovers = [one for one in failovers if one.role in stayed]
    if not failovers:
        return []
    moves = _moves(cluster.pk, min(one.at for one in failovers))
    arrivals = moves.filter(happened(cluster), after__in={one.origin for one in failovers})
    found = unreversed(failovers, arrivals.values_list("key", "after", "at"))
    return [one for one in found if one.origin in accepting and _has_stayed(one, state)]


def _steps(cluster: Cluster, waiting: Sequence[Failover], incident: int | None) -> Iterator[NextStep]:
    roles = defaultdict[str, list[str]](list)
    for failover in waiting:
        if failover.incident == incident:
            roles[failover.origin].append(failover.role)
    for node in state_of(cluster).nodes():
        if node.id in roles:
            yield from _steps_to(cluster, node, roles[node.id])


def _has_stayed(failover: Failover, state: State) -> bool:
    role = state.find(Role, failover.role)
    if role is None or role.owner != failover.node or role.target:
        return False
    return role.state is RoleState.ONLINE and is_running(role)


def _steps_to(cluster: Cluster, node: Node, roles: Collection[str]) -> Iterator[NextStep]:
    """Yield a step for each kind of move, such as one for virtual machines and one for other roles."""
    state = state_of(cluster)
    by_action = defaultdict[str, list[Key]](list)
    for key in (Key(Role.kind, role) for role in roles):
        if action := gentlest_move(state, key):
            by_action[action.name].append(key)
    for place, (name, keys) in enumerate(sorted(by_action.items(), key=lambda entry: -len(entry[1]))):
        if place:
            title, label = _("Move the other roles of %(node)s back"), f"{action_label(name)}…"
        elif all(role.type in INTERNAL_ROLES for role in state.roles_on(node.id)):
            title, label = _("%(node)s is up, but empty"), _("Move the roles back…")
        else:
            title, label = _("%(node)s is up again"), _("Move the roles back…")
        text = ngettext(
            "%(count)s of its roles still runs where it was restarted.",
            "%(count)s of its roles still run where they were restarted.",
            len(keys),
        )
        href = f"{action_url(ACTIONS[name], cluster.slug, keys)}&{urlencode({'target': node.id})}"
        figures = {"count": len(keys), "node": node.name}
        yield NextStep(title % figures, text % figures, label, href, is_action=True, node=node.id)
