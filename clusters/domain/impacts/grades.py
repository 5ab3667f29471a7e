"""How one role is interrupted when the cluster takes it offline, drains it, or loses it."""

from collections.abc import Callable, Iterable, Iterator
from enum import Enum, auto

from clusters.domain.bookings import may_run
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.impact import Down, RoleInterruption, role_key
from clusters.domain.values.registries import Registry


class Treatment(Enum):
    """What the cluster does with a role."""

    TAKEN_OFFLINE = auto()  # a machine, by its offline action
    DRAINED = auto()  # also failback, and every other move whose method the cluster chooses
    SAVED = auto()
    CUT_OFF = auto()  # from its power or its storage


GRADES: Registry[RoleType, Callable[[State, Role, Treatment], Down | None]] = Registry()
"""For the types of roles that do not simply stop. `vms` adds virtual machines."""


def grade_of(state: State, role: Role, treatment: Treatment) -> Down | None:
    """Return how the role is interrupted, or None if it is not."""
    if role.type in GRADES:
        return GRADES[role.type](state, role, treatment)
    if not may_run(role):
        return None
    return Down.POWER_CUT if treatment is Treatment.CUT_OFF else Down.SHUT_DOWN


def interrupted(
    state: State, roles: Iterable[Role | None], treatment: Treatment, *, is_lost: bool = False
) -> Iterator[RoleInterruption]:
    for role in filter(None, roles):
        if down := grade_of(state, role, treatment):
            yield RoleInterruption(role_key(role.id), down, is_lost)
