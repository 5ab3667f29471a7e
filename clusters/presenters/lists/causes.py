"""What is wrong in a cluster: the causes of its open incidents, ordered by harm, each with its roles that are down."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from clusters.domain.incidents.causes import by_cause, lost_paths
from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.incidents.harm import Rank, harm_of, is_still_down, rank, rank_of_lost_quorum
from clusters.domain.incidents.incident import SETTLED, IncidentOutcome
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE
from clusters.domain.incidents.outcomes import is_running, outcome_of
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.placement.recovery import by_priority
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.values.role_statuses import MOVING_STATUSES
from clusters.incidents.margins import margin_now
from clusters.incidents.records import cause_of_row, summary_of
from clusters.models import Cluster, Incident
from clusters.presenters.current_state import cache_id, cached_until_change, state_of
from clusters.presenters.lists.circumstances import open_rows, power_phase
from clusters.presenters.lists.preempted import preempted_roles


@dataclass(frozen=True, slots=True, eq=False)
class CommonCause:
    """The open incidents with one cause. The first of the `rows` names it.

    `roles` are the ids of the other roles that its incidents wait for, and `down` those roles that do not serve now.
    `nodes` lost their path to these volumes. `seen_by` is the name of the person who acknowledged all incidents.
    """

    rows: tuple[Incident, ...]
    rank: Rank
    began_at: datetime  # cluster time
    roles: frozenset[str]
    down: tuple[Role, ...]
    nodes: tuple[str, ...]
    seen_by: str
    restarted: int  # of the roles that the first incident has affected
    running_ids: frozenset[str]  # of the affected ones; from the state, like `down`, because the records follow later
    affected_ids: frozenset[str]

    @property
    def running(self) -> int:
        return len(self.running_ids)

    @property
    def affected(self) -> int:
        return len(self.affected_ids)

    @property
    def number(self) -> int:
        return self.rows[0].pk

    @property
    def is_acknowledged(self) -> bool:
        return self.rank.is_acknowledged

    @property
    def subjects(self) -> tuple[Key, ...]:
        return tuple(Key(row.kind, row.key) for row in self.rows)


@cached_until_change
def open_causes(cluster: Cluster) -> tuple[CommonCause, ...]:
    """Return the causes of all open incidents, the most harmful first."""
    groups = by_cause((row for row in open_rows(cluster) if not _is_being_undone(cluster, row)), cause_of_row)
    spare = spare_nodes(cluster) if groups else 0
    preempted = _preempted(cluster, groups)
    causes = (_cause(rows, state_of(cluster), spare, preempted.get(rows[0].pk, ())) for rows in groups)
    return tuple(sorted(causes, key=lambda cause: (cause.rank, cause.number)))


def restarting(down: Iterable[Role]) -> int:
    """Return how many of these roles are starting."""
    return sum(outcome_of(role) is IncidentOutcome.STARTING and role.persistent_online for role in down)


def spare_nodes(cluster: Cluster) -> int:
    """Return how many nodes can certainly fail; -1 without quorum."""
    state = state_of(cluster)
    return margin_now(cache_id(cluster), state).certain if state.cluster.has_quorum else -1


def _is_being_undone(cluster: Cluster, row: Incident) -> bool:
    """The incident of a shutdown stays open until its roles run again. Pages show the start instead."""
    if row.rule != RuleCode.QUORUM or summary_of(row).code != SHUT_DOWN_OUTSIDE:
        return False
    phase = power_phase(cluster)
    return phase is not None and phase.stage is PowerStage.STARTING


def _preempted(cluster: Cluster, groups: Sequence[Sequence[Incident]]) -> dict[int, list[Role]]:
    """Return by incident the roles that have made room for those of its node. Each belongs to the latest failure."""
    failures = [rows[0] for rows in groups if rows[0].kind == Node.kind and rows[0].roles]
    taken = {role for rows in groups for role in _waited_for(rows)} if failures else set()
    found = {}
    for failure in sorted(failures, key=lambda row: row.began_at, reverse=True):
        found[failure.pk] = [role for role in preempted_roles(cluster, failure) if role.id not in taken]
        taken.update(role.id for role in found[failure.pk])
    return found


def _waited_for(incidents: Sequence[Incident]) -> dict[str, str]:
    """Return the recorded outcomes by role. Thousands of roles may be affected, so they are not decoded."""
    return {role["id"]: role["state"] for row in incidents for role in row.roles if role["state"] not in SETTLED}


def _is_back(role: Role) -> bool:
    """A planned move interrupts a role briefly, but does not undo its recovery."""
    return is_running(role) or role.status in MOVING_STATUSES


def _cause(incidents: Sequence[Incident], state: State, spare: int, preempted: Sequence[Role]) -> CommonCause:
    first = incidents[0]
    waited_for = _waited_for(incidents)
    found = (state.find(Role, role) for role in waited_for)
    interrupted = [role for role in found if role and role.type not in INTERNAL_ROLES]
    still_down = (role for role in interrupted if role.is_workload and is_still_down(role, waited_for[role.id]))
    down = tuple(by_priority((*still_down, *preempted)))
    workloads = [role for role in first.roles if role.get("is_workload", True)]
    present = (state.find(Role, role["id"]) for role in workloads)
    nodes = lost_paths(first.rule, summary_of(first))
    began_at = min(row.began_at for row in incidents) if nodes else first.began_at
    is_acknowledged = all(row.acknowledged_at for row in incidents)
    problems = ((row.rule, row.level, summary_of(row)) for row in incidents)
    harm = harm_of(problems, len(down), interrupted)
    place = rank(harm, len(down), spare, is_acknowledged, began_at)
    if first.rule == RuleCode.QUORUM and first.level == IncidentLevel.CRITICAL and not state.cluster.has_quorum:
        place = rank_of_lost_quorum(state, is_acknowledged, began_at)
    return CommonCause(
        rows=tuple(incidents),
        rank=place,
        began_at=began_at,
        roles=frozenset(waited_for.keys() - {row.key for row in incidents if row.kind == Role.kind}),
        down=down,
        nodes=nodes,
        seen_by=first.acknowledged_by_name if is_acknowledged else "",
        restarted=sum(role["state"] == IncidentOutcome.RESTARTED for role in workloads),
        running_ids=frozenset(role.id for role in present if role and _is_back(role)) - {role.id for role in down},
        affected_ids=frozenset(role["id"] for role in workloads) | {role.id for role in preempted},
    )
