"""Finds the problems of a cluster in its state.

An object without a problem may still be unhealthy, because its state is unknown or changing: see `is_healthy`.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import timedelta

from clusters.domain.incidents.conditions.lasting import OPENS_AFTER, is_lasting_problem_over
from clusters.domain.incidents.conditions.networks import is_network_healthy, network_problems
from clusters.domain.incidents.conditions.pools import POOL_RULES, is_pool_problem_over, pool_problems
from clusters.domain.incidents.conditions.redirects import redirect_summary
from clusters.domain.incidents.incident import ObjectProblem, Standing, problem_of
from clusters.domain.incidents.lost_quorum import runs_only_corosync
from clusters.domain.incidents.maintenance import is_held
from clusters.domain.incidents.orderly_stops import STOP_UNREAD
from clusters.domain.incidents.rules import RULES, IncidentLevel, RuleCode
from clusters.domain.incidents.trials import is_test_role
from clusters.domain.items import Disk, Item, Network, Node, Resource, Role, Witness
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.apart import lasting_meetings
from clusters.domain.placement.data_losses import LOSES_DATA
from clusters.domain.placement.recovery import starts_by_itself
from clusters.domain.placement.replicas import has_old_copy
from clusters.domain.state import State
from clusters.domain.states import (
    INTERNAL_ROLES,
    DiskState,
    DiskUse,
    DrainState,
    NodeState,
    ResourceState,
    RoleState,
    WitnessKind,
    WitnessState,
)
from clusters.domain.values.node_states import IN_SERVICE, LOST
from clusters.domain.values.replication import UNHEALTHY, ReplicationHealth
from clusters.domain.values.role_statuses import CRITICAL, MISPLACED_STATUSES, RoleStatus, role_severity
from clusters.domain.verdicts.recovery import UNCLEAN

Thresholds = Mapping[str, int]
"""By rule. Rules that are missing have their default."""

REPORTED = frozenset(
    {
        RuleCode.NO_RESPONSE,
        RuleCode.LOGON_REFUSED,
        RuleCode.DATA_MISSING,
        RuleCode.ENDPOINT_OUTDATED,
        RuleCode.OPERATION_FAILED,
        RuleCode.PATCHING_WAITS,
        RuleCode.PATCHING_MISSED,
        RuleCode.PATCHING_LEFT_OFF,
        RuleCode.REHEARSAL_WORSE,
        RuleCode.TEST_FORGOTTEN,
    }
)
"""Rules whose problems are not in the state. They are over as soon as they are no longer reported."""
NOT_RUNNING = "incident-role-not-running"
WAITS_FOR_PROVIDERS = "waits-for-providers"
WITHOUT_PARTNER = frozenset({"why-earlier-stopped", "why-partner-stopped"})
FENCING_DELAYS = frozenset({"fencing-waits", "node-fencing-failed"})
DEVICE_CHANGE = timedelta(minutes=1)
FULL = 100  # percent


def find_problems(state: State, thresholds: Thresholds | None = None) -> tuple[ObjectProblem, ...]:
    """Return all problems of the state. Without quorum, that is the only one: the others cannot be known."""
    limits = thresholds or {}
    of_roles = (problem for role in state.all(Role) for problem in role_problems(role, state))
    return (*find_causes(state, limits), *of_roles)


def find_causes(state: State, thresholds: Thresholds, open_meeting: Message = NOTHING) -> tuple[ObjectProblem, ...]:
    """Return the problems that can affect several roles: of the cluster, its witness, nodes, networks and volumes.

    `open_meeting` is the summary of the open incident about roles that share a node.
    """
    problems = [*_quorum_problems(state, threshold(RuleCode.QUORUM, thresholds))]
    if state.cluster.has_quorum:
        problems += [problem for node in state.nodes() for problem in _node_problems(node)]
        problems += _witness_problems(state.find(Witness, "witness"))
        problems = [_while_device_changes(problem, state) for problem in problems]
        problems += _placement_problems(state, open_meeting)
        problems += network_problems(state)
        problems += pool_problems(state)
        full = threshold(RuleCode.VOLUME_FULL, thresholds)
        # The disk of the witness has a rule of its own.
        disks = [disk for disk in state.all(Disk) if disk.use is not DiskUse.WITNESS]
        problems += [problem for disk in disks for problem in _volume_problems(disk, state, full)]
    return tuple(problems)


def role_problems(role: Role | None, state: State) -> Iterator[ObjectProblem]:
    """Return the problems of one role, if it still exists."""
    if role is None or not state.cluster.has_quorum or role.type in INTERNAL_ROLES or is_test_role(role):
        return
    if role.status in MISPLACED_STATUSES:
        summary = say(
            "incident-running-twice" if role.status == RoleStatus.RUNNING_TWICE else "incident-running-outside"
        )
        yield problem_of(RuleCode.RUNNING_TWICE, role, summary)
    elif role.status == RoleStatus.MOVE_BLOCKED:
        summary = say("incident-migration-failed", node=role.owner)
        yield problem_of(RuleCode.ROLE_FAILED, role, summary, IncidentLevel.WARNING)
    elif is_failed(role):
        yield problem_of(RuleCode.ROLE_FAILED, role, role.information or say(NOT_RUNNING))
    elif role.status == RoleStatus.APPLICATION_CRITICAL:
        yield problem_of(RuleCode.ROLE_FAILED, role, say("incident-application-failed"), IncidentLevel.WARNING)
    if any(LOSES_DATA in dict(change.params) for change in role.drift):
        yield problem_of(RuleCode.DRIFT, role, say("incident-drift-loses-data"))
    elif role.drift:
        yield problem_of(RuleCode.DRIFT, role, say("incident-drift", count=len(role.drift)))
    if role.replication_health is ReplicationHealth.CRITICAL:
        yield problem_of(RuleCode.REPLICATION, role, say("incident-replication"))
    elif has_old_copy(role):
        yield problem_of(RuleCode.REPLICATION, role, say("incident-replica-too-old"), IncidentLevel.WARNING)


def has_failed(role: Role) -> bool:
    """Return whether the cluster reports a failure of the role, and not only that it does not run."""
    return role_severity(role.status) == CRITICAL or role.state is RoleState.FAILED


def is_failed(role: Role) -> bool:
    """Return whether the role does not run although it should, and nothing is in progress that would start it."""
    if has_failed(role):
        return True
    is_offline = role.state is RoleState.OFFLINE and starts_by_itself(role)
    return is_offline and not is_held(role) and not waits_for_others(role)


def is_down(role: Role) -> bool:
    """Return whether the role does not serve although it should, also if it waits for memory or for other roles."""
    if role.status in (RoleStatus.MOVE_BLOCKED, RoleStatus.APPLICATION_CRITICAL, *MISPLACED_STATUSES):
        return False
    return is_failed(role) or (role.state is RoleState.OFFLINE and starts_by_itself(role) and not is_held(role))


def waits_for_others(role: Role) -> bool:
    """Return whether the role does not run because others do not. It starts by itself after them."""
    return role.information.code == WAITS_FOR_PROVIDERS or any(partners(role))


def partners(role: Role) -> Iterator[str]:
    """Return the roles without which this one does not run."""
    return (dict(reason.params).get("role", "") for reason in role.placement_reasons if reason.code in WITHOUT_PARTNER)


def is_healthy(rule: str, item: Item | None, state: State) -> bool:
    """Return whether the object is certainly free of that problem, if `find_problems` does not return it."""
    if rule in POOL_RULES:
        return bool(state.cluster.has_quorum) and is_pool_problem_over(rule, item, state)
    if item is None or rule in REPORTED:
        return True
    if rule == RuleCode.STATE_UNKNOWN:
        return state.cluster.has_quorum is not None
    if not state.cluster.has_quorum:
        return False
    if rule in OPENS_AFTER:
        return is_lasting_problem_over(rule, item, state)
    return _is_known_to_work(rule, item)


def _is_known_to_work(rule: str, item: Item) -> bool:
    match item:
        case Node():
            return item.state in IN_SERVICE
        case Resource():
            return item.state in (ResourceState.ONLINE, ResourceState.OFFLINE)
        case Witness():
            return item.type is WitnessKind.NONE or item.state is WitnessState.ONLINE
        case Network():
            return is_network_healthy(rule, item)
        case Disk():
            may_be_full = rule == RuleCode.VOLUME_FULL and None in (item.used_mb, item.capacity_mb)
            return item.state is not DiskState.UNKNOWN and not may_be_full
        case Role():
            return _is_role_healthy(rule, item)
        case _:
            return True


def _is_role_healthy(rule: str, role: Role) -> bool:
    if rule == RuleCode.REPLICATION:
        return role.replication_health not in UNHEALTHY
    if rule in (RuleCode.ROLE_DEGRADED, RuleCode.OUT_OF_SERVICE):
        return role.state is not RoleState.UNKNOWN
    return rule == RuleCode.DRIFT or role.state is RoleState.ONLINE or not starts_by_itself(role) or is_held(role)


def threshold(rule: RuleCode, thresholds: Thresholds) -> int:
    """Return the threshold of a rule, or its default."""
    return thresholds.get(rule, RULES[rule].threshold or 0)


def _lost_quorum(state: State) -> ObjectProblem:
    cluster = state.cluster
    if runs_only_corosync(cluster):
        return problem_of(RuleCode.QUORUM, cluster, say("incident-pacemaker-stopped"))
    summary = say("incident-no-quorum", present=cluster.votes_present, votes=cluster.votes)
    return problem_of(RuleCode.QUORUM, cluster, summary)


def _quorum_problems(state: State, wanted: int) -> Iterator[ObjectProblem]:
    cluster = state.cluster
    present = cluster.votes_present
    votes = cluster.votes
    if cluster.has_quorum is False:
        yield _lost_quorum(state)
    elif cluster.is_frozen:
        yield problem_of(RuleCode.QUORUM, cluster, say("incident-frozen", present=present, votes=votes))
    elif cluster.has_quorum and cluster.forced:
        yield problem_of(RuleCode.QUORUM, cluster, say("incident-forced-quorum"))
    elif cluster.has_quorum and cluster.survives < wanted and len(state.all(Node)) > 1:
        summary = say("incident-small-margin" if cluster.survives > 0 else "incident-no-margin", count=cluster.survives)
        yield problem_of(RuleCode.QUORUM, cluster, summary, IncidentLevel.WARNING)


def _placement_problems(state: State, open_meeting: Message) -> Iterator[ObjectProblem]:
    for node in state.nodes():
        if node.state in IN_SERVICE and node.memory_mb and (node.memory_used_mb or 0) > node.memory_mb:
            summary = say("node-is-overfilled", needed_mb=node.memory_used_mb, memory_mb=node.memory_mb)
            yield problem_of(RuleCode.NODE_OVERFILLED, node, summary)
    if meeting := next(lasting_meetings(state, open_meeting), None):
        yield problem_of(RuleCode.ROLES_TOGETHER, state.cluster, meeting.summary)


def _witness_problems(witness: Witness | None) -> Iterator[ObjectProblem]:
    down = (WitnessState.OFFLINE, WitnessState.FAILED)
    if witness and witness.type is not WitnessKind.NONE and witness.state in down:
        yield problem_of(RuleCode.WITNESS, witness, say("incident-witness"))


def _while_device_changes(problem: ObjectProblem, state: State) -> ObjectProblem:
    """While a quorum device is added or removed, it is configured for some seconds without its service."""
    witness = state.find(Witness, "witness")
    is_stopped = witness is not None and witness.type is WitnessKind.DEVICE and witness.state is WitnessState.OFFLINE
    follows = problem.rule in (RuleCode.WITNESS, RuleCode.QUORUM) and problem.level is IncidentLevel.WARNING
    return replace(problem, standing=Standing.EARLY, wait=DEVICE_CHANGE) if is_stopped and follows else problem


def _node_problems(node: Node) -> Iterator[ObjectProblem]:
    if node.state is NodeState.DOWN:
        why = NOTHING if node.information.code == STOP_UNREAD else node.information
        yield problem_of(RuleCode.NODE_DOWN, node, why or say("incident-node-down"))
    elif node.state is NodeState.ISOLATED:
        yield problem_of(RuleCode.NODE_ISOLATED, node, node.information or say("incident-node-isolated"))
    elif node.state is NodeState.QUARANTINED:
        yield problem_of(RuleCode.NODE_QUARANTINED, node, node.information or say("incident-node-quarantined"))
    elif node.state is NodeState.UNKNOWN and node.information.code in UNCLEAN:
        delays = (remark for remark in node.remarks if remark.code in FENCING_DELAYS)
        yield problem_of(RuleCode.NODE_TO_BE_FENCED, node, next(delays, node.information))
    if node.drain is DrainState.FAILED and node.state not in LOST:
        yield problem_of(RuleCode.DRAIN_STUCK, node, node.information or say("incident-drain-failed"))


def _volume_problems(disk: Disk, state: State, full: int) -> Iterator[ObjectProblem]:
    if disk.state is DiskState.FAILED and not _is_unused(disk, state):
        yield problem_of(RuleCode.VOLUME_FAILED, disk, disk.information or say("incident-volume-failed"))
    elif redirected := redirect_summary(disk, state):
        yield problem_of(RuleCode.VOLUME_REDIRECTED, disk, redirected)
    if (space := disk.space) is None:
        return
    percent = space.used_mb * FULL // space.all_mb
    if percent >= full:
        level = IncidentLevel.CRITICAL if percent >= (full + FULL) / 2 else IncidentLevel.WARNING
        yield problem_of(RuleCode.VOLUME_FULL, disk, say("incident-volume-full", percent=percent), level)


def _is_unused(disk: Disk, state: State) -> bool:
    """Return whether the disk belongs to a role that a user stopped. Its state is then not checked any more."""
    role = state.find(Role, disk.role)
    return role is not None and role.state is RoleState.OFFLINE and not role.persistent_online
