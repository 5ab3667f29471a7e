"""The ready sets of actions, and which actions can be permitted for a part of a cluster."""

from collections.abc import Iterable
from enum import StrEnum

from clusters.domain.actions.definition import Risk
from clusters.domain.actions.permits import ACKNOWLEDGE, SCREEN, Limit, LimitKind, Permit
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.values.tables import Members


class ActionSet(StrEnum):
    """The values are stored. A ready set also has the actions that later versions add to it."""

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


def actions_of(action_set: ActionSet, kind: LimitKind, chosen: Iterable[str] = ()) -> frozenset[str]:
    """Return the names of the permitted actions. A move to a chosen node includes the one to the best node."""
    match action_set:
        case ActionSet.USE:
            return USE
        case ActionSet.OPERATE_MACHINES:
            names = OF_MACHINES - IRREVERSIBLE
            return frozenset(name for name in names if name == SCREEN or ACTIONS[name].risk < Risk.DESTROYS)
        case ActionSet.OPERATE:
            return possible_actions(kind)
        case ActionSet.CHOSEN:
            return possible_actions(kind) & {name + ending for name in chosen for ending in ("", BEST)}


def permit_of(limit: Limit, action_set: ActionSet, chosen: Iterable[str] = ()) -> Permit:
    """Return what a stored permission permits."""
    only_machines = action_set in (ActionSet.USE, ActionSet.OPERATE_MACHINES)
    return Permit(limit, actions_of(action_set, limit.kind, chosen), only_machines, may_destroy=not only_machines)


def is_operator(kind: LimitKind, action_set: ActionSet) -> bool:
    """Return whether the permission makes somebody an operator of the whole cluster."""
    return kind is LimitKind.CLUSTER and action_set is ActionSet.OPERATE
