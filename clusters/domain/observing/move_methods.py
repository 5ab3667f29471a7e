"""How roles get to another node, from their statuses on the way."""

from collections.abc import Iterable
from datetime import datetime
from enum import StrEnum

from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.values.role_statuses import CONNECTED_STATUSES, RoleStatus


class Method(StrEnum):
    """How a role gets to another node. Only a live migration keeps clients connected."""

    LIVE = "live"
    QUICK = "quick"
    MOVE = "move"
    RESTART = "restart"  # started again after its node or the role failed
    OWNER = "owner"  # the role is offline, so only its owner changes
    UNKNOWN = ""


MOVE_STATUSES: dict[str, Method] = {
    RoleStatus.LIVE_MIGRATING: Method.LIVE,
    RoleStatus.QUICK_MIGRATING: Method.QUICK,
    RoleStatus.MOVING: Method.MOVE,
}
"""The method, by the role's status during the move."""


def methods_of(transitions: Iterable[Transition]) -> dict[str, Method]:
    """Return how each role moves, from its statuses on the way. Roles that stay are left out."""
    methods: dict[str, Method] = {}
    moved = set[Key]()
    saved_on_source = set[Key]()
    for transition in transitions:
        if transition.what == "owner":
            moved.add(transition.key)
        if transition.key.kind != "role" or transition.what != "status":
            continue
        if transition.after == RoleStatus.SAVED and transition.key not in moved:
            saved_on_source.add(transition.key)
        manner = MOVE_STATUSES.get(transition.after)
        if manner is Method.LIVE:
            saved_on_source.discard(transition.key)
        # A move also starts the role on its target, which is not a restart.
        if manner is not None:
            methods[transition.key.id] = manner
        elif transition.after not in CONNECTED_STATUSES:
            methods.setdefault(transition.key.id, Method.RESTART)
    for key in saved_on_source & moved:
        if methods.get(key.id) is Method.LIVE:  # it has failed, and the node has shut down anyway
            methods[key.id] = Method.MOVE
    return methods


def seconds_of(transitions: Iterable[Transition]) -> dict[str, int]:
    """Return the seconds from the first interrupting status of each role to its last change.

    Roles whose transitions all have the same time are left out.
    """
    began: dict[str, datetime] = {}
    seconds: dict[str, int] = {}
    for transition in transitions:
        if transition.key.kind != "role" or transition.what not in ("status", "owner"):
            continue
        if transition.what == "status" and transition.after not in CONNECTED_STATUSES:
            began.setdefault(transition.key.id, transition.at)
        if (start := began.get(transition.key.id)) and transition.at > start:
            seconds[transition.key.id] = round((transition.at - start).total_seconds())
    return seconds
