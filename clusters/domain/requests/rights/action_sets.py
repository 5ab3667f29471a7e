"""The ready sets of actions, and which actions can be permitted for a part of a cluster."""

from collections.abc import Iterable
from enum import StrEnum

from clusters.domain.actions.definition import Risk
from clusters.domain.actions.permits import ACKNOWLEDGE, SCREEN, Limit, LimitKind, Permit
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.requests.rights.releases import PRESENT, Release, release_of
from clusters.domain.values.tables import Members


class ActionSet(StrEnum):
    """The values are stored. A ready set keeps the actions that it had in the version in which it was given."""

    USE = "use"
    OPERATE_MACHINES = "operate-machines"
    OPERATE = "operate"
    CHOSEN = "chosen"


USE = frozenset({SCREEN, "start-role", "shut-down"})

OF_MACHINES = Members({
    SCREEN, "start-role", "set-priority", "set-preferred-owners", "set-failover", "set-anti-affinity", "unmanage",
    "manage", "clean-up", "set-failures", "set-apart-always",
})  # fmt: skip
"""Actions that change only one machine, or whose further objects `requests` checks. `vms` adds its own.

These are lists, so that a new action needs an operator of the whole cluster until it is added here.
"""
OF_RESOURCES = frozenset(
    {"bring-online", "take-offline", "set-possible-owners", "set-policies", "set-resource-failures"}
)
OF_OTHER_ROLES = frozenset({"stop-role", "move-role", "move-role-best"})
OF_NODES = frozenset({
    "pause", "pause-drain", "resume", "resume-fail-back", "start-node", "stop-node", "shut-down-node", "restart-node",
    "node-maintenance-on", "node-maintenance-off", "start-storage-maintenance", "end-storage-maintenance",
})  # fmt: skip

IRREVERSIBLE: Members[str] = Members()
"""Actions that an operator of machines could not reverse, although they do not declare that. `vms` adds them."""

BEST = "-best"


def possible_actions(kind: LimitKind) -> frozenset[str]:
    """Return the names of all actions that can be permitted with this kind of limit.

    The others, such as new machines, disks and the cluster's settings, need an operator of the whole cluster.
    """
    on_nodes = OF_NODES | OF_OTHER_ROLES if kind in (LimitKind.NODE, LimitKind.CLUSTER) else frozenset()
    return frozenset({*OF_MACHINES, *OF_RESOURCES, *on_nodes, ACKNOWLEDGE})


def actions_of(
    action_set: ActionSet, kind: LimitKind, chosen: Iterable[str] = (), release: Release = PRESENT
) -> frozenset[str]:
    """Return the names of the permitted actions. A move to a chosen node includes the one to the best node."""
    match action_set:
        case ActionSet.USE:
            return USE
        case ActionSet.OPERATE_MACHINES:
            names = _known_in(release, OF_MACHINES if release is Release.V1_2 else OF_MACHINES - IRREVERSIBLE)
            return frozenset(name for name in names if name == SCREEN or ACTIONS[name].risk < Risk.DESTROYS)
        case ActionSet.OPERATE:
            return _known_in(release, possible_actions(kind))
        case ActionSet.CHOSEN:
            return possible_actions(kind) & {name + ending for name in chosen for ending in ("", BEST)}


def _known_in(release: Release, actions: Iterable[str]) -> frozenset[str]:
    return frozenset(name for name in actions if release_of(name) <= release)


def permit_of(limit: Limit, action_set: ActionSet, chosen: Iterable[str] = (), release: Release = PRESENT) -> Permit:
    """Return what a permission permits that was given in this version. In 1.2, only the name of an action counted."""
    only_machines = action_set in (ActionSet.USE, ActionSet.OPERATE_MACHINES)
    may_destroy = not only_machines or release is Release.V1_2
    actions = actions_of(action_set, limit.kind, chosen, release)
    return Permit(limit, actions, only_machines, may_destroy, is_from_1_2=release is Release.V1_2)


def is_operator(kind: LimitKind, action_set: ActionSet) -> bool:
    """Return whether the permission makes somebody an operator of the whole cluster."""
    return kind is LimitKind.CLUSTER and action_set is ActionSet.OPERATE
