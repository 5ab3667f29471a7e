"""How one role is interrupted when the cluster takes it offline, drains it, or loses it."""

from collections.abc import Callable, Iterable, Iterator
from enum import Enum, auto
from typing import NamedTuple

from clusters.domain.bookings import may_run
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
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


class Grade(NamedTuple):
    """How a role is interrupted, and what decides that."""

    down: Down
    cause: Message = NOTHING


GRADES: Registry[RoleType, Callable[[State, Role, Treatment], Grade | None]] = Registry()
"""For the types of roles that do not simply stop. `vms` adds virtual machines."""
LOSES_DISK = say("cause-loses-disk")


def grade_of(state: State, role: Role, treatment: Treatment) -> Grade | None:
    """Return how the role is interrupted, or None if it is not."""
    if role.type in GRADES:
        return GRADES[role.type](state, role, treatment)
    if not may_run(role):
        return None
    if treatment is Treatment.CUT_OFF:
        return Grade(Down.POWER_CUT)
    return Grade(Down.SHUT_DOWN, say("cause-is-no-machine") if treatment is Treatment.DRAINED else NOTHING)


def interrupted(
    state: State, roles: Iterable[Role | None], treatment: Treatment, *, is_lost: bool = False, cause: Message = NOTHING
) -> Iterator[RoleInterruption]:
    """`cause` says more than that of the grade, such as why the role is treated in this way at all."""
    for role in filter(None, roles):
        if grade := grade_of(state, role, treatment):
            yield RoleInterruption(role_key(role.id), grade.down, is_lost, cause or grade.cause)
