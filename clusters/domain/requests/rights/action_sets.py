"""The ready sets of actions, and which actions can be permitted for a part of a cluster."""

from collections.abc import Iterable
from enum import StrEnum

from clusters.domain.actions.definition import RightSet, Risk
from clusters.domain.actions.permits import ACKNOWLEDGE, SCREEN, LimitKind, Permit, PermitScope
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.values.releases import PRESENT, Release


class ActionSet(StrEnum):
    """The values are stored. A ready set keeps the actions that it had in the version in which it was given."""

    USE = "use"
    OPERATE_MACHINES = "operate-machines"
    OPERATE = "operate"
    CHOSEN = "chosen"


BEST = "-best"
OF_MACHINES = (RightSet.USE, RightSet.MACHINES, RightSet.IRREVERSIBLE)


def _names(*sets: RightSet) -> frozenset[str]:
    return frozenset(name for name, action in ACTIONS.items() if action.right_set in sets)


def possible_actions(kind: LimitKind) -> frozenset[str]:
    """Return the names of all actions that can be permitted with this kind of limit.

    The others, such as new machines, disks and the cluster's settings, need an operator of the whole cluster.
    """
    on_nodes = (RightSet.NODES, RightSet.OTHER_ROLES) if kind in (LimitKind.NODE, LimitKind.CLUSTER) else ()
    return _names(*OF_MACHINES, RightSet.RESOURCES, *on_nodes) | {SCREEN, ACKNOWLEDGE}


def actions_of(
    action_set: ActionSet, kind: LimitKind, chosen: Iterable[str] = (), release: Release = PRESENT
) -> frozenset[str]:
    """Return the names of the permitted actions. A move to a chosen node includes the one to the best node."""
    match action_set:
        case ActionSet.USE:
            return _known_in(release, _names(RightSet.USE)) | {SCREEN}
        case ActionSet.OPERATE_MACHINES:
            sets = OF_MACHINES if release is Release.V1_2 else (RightSet.USE, RightSet.MACHINES)
            names = _known_in(release, _names(*sets))
            return frozenset(name for name in names if ACTIONS[name].risk < Risk.DESTROYS) | {SCREEN}
        case ActionSet.OPERATE:
            return _known_in(release, possible_actions(kind))
        case ActionSet.CHOSEN:
            return possible_actions(kind) & {name + ending for name in chosen for ending in ("", BEST)}


def _known_in(release: Release, actions: Iterable[str]) -> frozenset[str]:
    return frozenset(name for name in actions if name not in ACTIONS or ACTIONS[name].since <= release)


def permit_of(
    limit: PermitScope, action_set: ActionSet, chosen: Iterable[str] = (), release: Release = PRESENT
) -> Permit:
    """Return what a permission permits that was given in this version. In 1.2, only the name of an action counted."""
    only_machines = action_set in (ActionSet.USE, ActionSet.OPERATE_MACHINES)
    may_destroy = not only_machines or release is Release.V1_2
    actions = actions_of(action_set, limit.kind, chosen, release)
    return Permit(limit, actions, only_machines, may_destroy, is_from_1_2=release is Release.V1_2)


def is_operator(kind: LimitKind, action_set: ActionSet) -> bool:
    """Return whether the permission makes somebody an operator of the whole cluster."""
    return kind is LimitKind.CLUSTER and action_set is ActionSet.OPERATE
