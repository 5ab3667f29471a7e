"""Finds the roles that have not failed, but need somebody: they hang, are stuck, or keep crashing."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain.incidents.conditions.lasting import lacks_mount
from clusters.domain.incidents.conditions.modes import has_failed_instance, is_unmanaged
from clusters.domain.incidents.incident import ObjectProblem, Standing, problem_of
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Item, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.placement.replicas import has_old_copy
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.registries import Registry
from clusters.domain.values.replication import ReplicationHealth
from clusters.domain.values.role_statuses import LIVE_STATUSES, WARNING, RoleStatus

HANGS_AFTER = timedelta(minutes=10)
STUCK_AFTER = timedelta(minutes=15)
WARNS_AFTER = timedelta(minutes=15)
RESTARTS = 3
RESTARTS_WITHIN = timedelta(hours=24)
STUCK = "incident-role-stuck"

HAS_LOST_HEARTBEAT: Registry[str, Callable[[Item], bool]] = Registry()
"""By the kind of an object that has the id of its role: whether its guest has stopped responding. `vms` adds one."""


def degradation(role: Role, state: State) -> ObjectProblem | None:
    """Return what is wrong with a role that runs or changes. Much of that is usual for some minutes."""
    runs = role.status in (RoleStatus.RUNNING, RoleStatus.ONLINE)
    if (runs or role.status in LIVE_STATUSES) and _has_lost_heartbeat(role, state):
        return _problem(role, Standing.USUAL, HANGS_AFTER, say("incident-heartbeat-lost"))
    if _is_pending(role):
        stuck = _problem(role, Standing.USUAL, STUCK_AFTER, say(STUCK, status=role.status, progress=role.progress or 0))
        return replace(stuck, restarts_on_progress=True)
    if runs and role.severity == WARNING and role.information and not is_unmanaged(role):
        return _problem(role, Standing.EARLY, WARNS_AFTER, role.information)
    if has_failed_instance(role) and not lacks_mount(role, state):
        return _problem(role, Standing.EARLY, WARNS_AFTER, role.information)
    if role.replication_health is ReplicationHealth.WARNING and not has_old_copy(role):
        return _problem(role, Standing.EARLY, WARNS_AFTER, say("incident-replication-warns"))
    return None


def repeated_restarts(
    state: State, failures: Mapping[str, Iterable[datetime]], now: datetime
) -> Iterator[ObjectProblem]:
    """Yield the roles that keep failing, although each restart is too quick for an alert. Times are cluster times."""
    for identity, times in failures.items():
        role = state.find(Role, identity)
        count = sum(now - at < RESTARTS_WITHIN for at in times)
        if role and role.persistent_online and count >= RESTARTS:
            yield problem_of(RuleCode.ROLE_DEGRADED, role, say("incident-role-restarts", count=count))


def _is_pending(role: Role) -> bool:
    """A live migration waits for others, and a large machine needs long for it. Only its progress would tell."""
    if role.status in LIVE_STATUSES:
        return role.status == RoleStatus.LIVE_MIGRATING and role.progress is not None
    return role.state is RoleState.PENDING


def _has_lost_heartbeat(role: Role, state: State) -> bool:
    for kind, has_lost in HAS_LOST_HEARTBEAT.items():
        guest = state.kinds.get(kind, {}).get(Key(kind, role.id))
        if guest is not None and has_lost(guest):
            return True
    return False


def _problem(role: Role, standing: Standing, wait: timedelta, summary: Message) -> ObjectProblem:
    return replace(problem_of(RuleCode.ROLE_DEGRADED, role, summary), standing=standing, wait=wait)
