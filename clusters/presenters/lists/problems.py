"""The problems that pages show: what `assess` finds in the state that they show, and the roles that are down."""

from datetime import UTC, datetime

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.assessment import assess
from clusters.domain.incidents.circumstances import Circumstances, OpenProblem
from clusters.domain.incidents.conditions.lasting import has_all_nodes
from clusters.domain.incidents.conditions.plans import CLUSTER_OFF
from clusters.domain.incidents.conditions.problems import Thresholds, is_down, threshold
from clusters.domain.incidents.conditions.unknowns import STATE_UNKNOWN, is_being_probed
from clusters.domain.incidents.harm import is_unknown
from clusters.domain.incidents.incident import Identity, ObjectProblem, Standing
from clusters.domain.incidents.rules import IncidentLevel, RuleCode, family
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.placement.recovery import by_priority
from clusters.incidents.contact import contact_problems
from clusters.incidents.margins import margin_now
from clusters.incidents.past_work import StoredRecords
from clusters.incidents.records import summary_of
from clusters.incidents.thresholds import ChangedThresholds
from clusters.models import Cluster, Incident, Source
from clusters.models.query_internals import rows
from clusters.presenters.current_state import cache_id, cached_until_change, moment_of, snapshot_of, state_of
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.role_counts import role_counts
from clusters.presenters.past_records import sources_then

NEVER = datetime.min.replace(tzinfo=UTC)
NEVER_FULL = 101  # percent


@cached_until_change
def sources_of(cluster: Cluster) -> list[Source]:
    moment = moment_of(cluster)
    return sources_then(cluster, moment) if moment else rows(Source, "cluster", cluster.pk)


@cached_until_change
def records_of(cluster: Cluster) -> StoredRecords:
    return StoredRecords(cluster.pk, snapshot_of(cluster), moment_of(cluster))


def assessed_at(cluster: Cluster) -> datetime:
    """Return the time of the last change. Pages have no clock: when a time limit ends, an incident opens."""
    return snapshot_of(cluster).at or NEVER


@cached_until_change
def problems_of(cluster: Cluster) -> tuple[ObjectProblem, ...]:
    """Return the problems, including planned work. Roles that an incident waits for belong to that."""
    snapshot, causes = snapshot_of(cluster), open_causes(cluster)
    state, counts = snapshot.state, role_counts(cluster)
    core = (role for identity in counts.core if (role := state.find(Role, identity)))
    present = (row for cause in causes for row in cause.rows if row.cause_ended_at is None)
    known = Circumstances(
        records_of(cluster),
        reported=tuple(contact_problems(sources_of(cluster), snapshot, cluster.name)),
        open={identity_of(row): OpenProblem(IncidentLevel(row.highest_level), summary_of(row)) for row in present},
        margin=margin_now(cache_id(cluster), state) if has_all_nodes(state) else None,
        notable=(*core, *counts.with_issues.values()),
    )
    affected = {role for cause in causes for role in cause.roles}
    roles = (role for role in counts.with_issues.values() if role.id not in affected)
    found = assess(state, roles, known, _thresholds(cluster), assessed_at(cluster))
    return tuple(problem for problem in found if problem.standing is not Standing.USUAL)


def _thresholds(cluster: Cluster) -> Thresholds:
    """Reading them after each change would cost a query. Beyond the last vote, the incident shows a second later."""
    thresholds = {RuleCode.VOLUME_FULL.value: NEVER_FULL}
    info = state_of(cluster).cluster
    if info.has_quorum and info.survives < 1:
        thresholds[RuleCode.QUORUM] = threshold(RuleCode.QUORUM, ChangedThresholds().of(cluster.pk))
    return thresholds


def identity_of(row: Incident) -> Identity:
    return family(row.rule), Key(row.kind, row.key)


def is_shut_down(cluster: Cluster) -> bool:
    """Return whether the console has shut the cluster down, and nobody has started it since."""
    return any(problem.subject == CLUSTER and problem.summary.code == CLUSTER_OFF for problem in problems_of(cluster))


@cached_until_change
def down_roles(cluster: Cluster) -> tuple[Role, ...]:
    """Return the roles that should serve and do not, the most important first. Planned work keeps none down.

    A role can be down a moment before its incident is stored, and has no problem of its own without quorum.
    """
    if is_shut_down(cluster):
        return ()
    planned = {problem.identity for problem in problems_of(cluster) if problem.standing is Standing.PLANNED}
    by_state = [
        role
        for role in role_counts(cluster).with_issues.values()
        if is_down(role) and (RuleCode.ROLE_FAILED, Key(Role.kind, role.id)) not in planned
    ]
    of_causes = (role for cause in open_causes(cluster) for role in cause.down)
    return tuple(by_priority({role.id: role for role in (*of_causes, *by_state) if role.is_workload}.values()))


def count_unknown_roles(cluster: Cluster, is_old: bool) -> int:
    """Return how many roles are not known to run, nor counted as down. In an old state, that is all that should run."""
    if is_shut_down(cluster):
        return 0
    found = [role for role in role_counts(cluster).with_issues.values() if is_unknown(role) and role.is_workload]
    if found and all(problem.summary.code != STATE_UNKNOWN for problem in problems_of(cluster)):
        found = [role for role in found if not is_being_probed(role)]
    unknown = {role.id for role in found}
    if is_old:
        roles = state_of(cluster).all(Role)
        unknown.update(role.id for role in roles if role.persistent_online and role.is_workload)
    return len(unknown.difference(role.id for role in down_roles(cluster)))
