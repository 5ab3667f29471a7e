"""Finds the roles that changed, and what can have interrupted them."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from clusters.domain.incidents import outcomes
from clusters.domain.incidents.incident import Identity, ObjectProblem
from clusters.domain.incidents.lost_quorum import is_shutting_down
from clusters.domain.incidents.maintenance import is_planned
from clusters.domain.incidents.rules import RULES, RuleCode, family
from clusters.domain.incidents.trials import is_test_role
from clusters.domain.items import Disk, Node, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.observing.changes import between
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DiskState
from clusters.domain.values.registries import ListRegistry

QUORUM: Identity = (RuleCode.QUORUM.value, Key("cluster", "self"))

VOLUMES: ListRegistry[Callable[[State, str], Sequence[str]]] = ListRegistry()
"""Functions that return the volumes with the disks of a role, the main one first. Other apps add theirs."""


@dataclass(frozen=True, slots=True)
class RoleChange:
    """A changed role. `before` is None if its former state is not known, `after` if the role was removed."""

    id: str
    before: Role | None
    after: Role | None

    @property
    def key(self) -> Key:
        return Key(Role.kind, self.id)

    @property
    def is_interrupted(self) -> bool:
        return self.after is not None and outcomes.is_interrupted(self.before, self.after)


def role_changes(before: State | None, after: State) -> Iterator[RoleChange]:
    """Return the changed roles. When quorum was lost or has returned, these are all roles."""
    former = before.kinds.get(Role.kind, {}) if before else {}
    if before is None or before.cluster.has_quorum is not after.cluster.has_quorum:
        pairs = [(former.get(key), after.get(key)) for key in {**former, **after.kinds.get(Role.kind, {})}]
    else:
        pairs = [(change.before, change.after) for change in between(former, after, Role.kind)]
    for old, new in pairs:
        role = new or old
        if isinstance(role, Role) and role.type not in INTERNAL_ROLES:
            yield RoleChange(role.id, old if isinstance(old, Role) else None, new if isinstance(new, Role) else None)


def possible_causes(change: RoleChange, state: State) -> Iterator[Identity]:
    """Return what may have interrupted the role, the most extensive cause first."""
    if not state.cluster.has_quorum or is_shutting_down(state):
        yield QUORUM
    if role := change.before or change.after:
        yield family(RuleCode.NODE_DOWN), Key(Node.kind, role.owner)
        failed_disks = (disk for disk in state.all(Disk) if disk.state is DiskState.FAILED)
        for disk in failed_disks:
            if disk.role == role.id or any(disk.id in find(state, role.id) for find in VOLUMES):
                yield RuleCode.VOLUME_FAILED.value, Key(Disk.kind, disk.id)


def restart_problems(role: Role | None, last: Transition | None) -> Iterator[ObjectProblem]:
    """Return the failure of a role that the cluster restarts immediately; nothing if a user or the cluster moves it."""
    if (
        role
        and last
        and not is_planned(last)
        and last.cause in (Cause.FAILOVER, Cause.RESTART)
        and not is_test_role(role)
    ):
        rule = RULES[RuleCode.ROLE_FAILED]
        yield ObjectProblem(rule.code.value, Key(Role.kind, role.id), role.name, rule.level, last.evidence)
