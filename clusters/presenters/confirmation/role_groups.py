"""The table of a cluster that shuts down or starts: one line for all roles that share their fate."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum, auto

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import npgettext_lazy

from clusters.domain.impacts import of_cluster
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.recovery import by_priority, starts_by_itself
from clusters.domain.state import State
from clusters.domain.states import Priority, RoleType
from clusters.domain.values.impact import Down, RoleInterruption
from clusters.presenters.words.sentences import sentence

MAX_UNFOLDED = 8
NAMES_OF_FOLDED = 2
BY_OWN_ACTION = frozenset({"cause-offline-action", "cause-offline-action-unread"})
"""The title of a line already says these causes."""
TOO_SLOW = say("cause-guest-too-slow")


class Way(IntEnum):
    """What happens to a role, in the order of the lines."""

    TURN_OFF = auto()
    UNKNOWN = auto()
    FORCED = auto()
    SHUT_DOWN = auto()
    STOP = auto()
    SAVE = auto()
    NOT_RUNNING = auto()
    START = auto()
    STAY_OFF = auto()


@dataclass(frozen=True, slots=True)
class Heading:
    """A heading has either the `shape` of a state or an `icon`."""

    title: Promise
    meaning: Promise | str = ""
    shape: str = ""
    icon: str = ""
    tone: str = "calm"
    is_idle: bool = False


HEADINGS = {
    Way.TURN_OFF: Heading(lazy("Turn off"), lazy("Like cutting the power"), shape="crit", tone="crit"),
    Way.UNKNOWN: Heading(lazy("Unknown"), lazy("Can be Turn off"), shape="unknown", tone="unk"),
    Way.FORCED: Heading(lazy("Shut down (forced)"), lazy("Unsaved work is lost"), shape="crit", tone="crit"),
    Way.SHUT_DOWN: Heading(lazy("Shut down"), lazy("Closes the applications"), icon="power"),
    Way.STOP: Heading(lazy("Stop role"), icon="player-stop"),
    Way.SAVE: Heading(lazy("Save"), lazy("Keeps the memory"), icon="device-floppy"),
    Way.NOT_RUNNING: Heading(lazy("Not running"), shape="off", is_idle=True),
    Way.START: Heading(lazy("Will start"), icon="player-play"),
    Way.STAY_OFF: Heading(lazy("Will stay off"), shape="off", is_idle=True),
}
OF_MACHINES = {
    Down.PAUSED: Way.SAVE,
    Down.SHUT_DOWN: Way.SHUT_DOWN,
    Down.FORCED: Way.FORCED,
    Down.POWER_CUT: Way.TURN_OFF,
    Down.UNKNOWN: Way.UNKNOWN,
}
LOSE_DATA = (Way.TURN_OFF, Way.UNKNOWN, Way.FORCED)


class NextStart(IntEnum):
    """What a role does when its cluster starts."""

    RESUMES = auto()
    STARTS_AGAIN = auto()
    STARTS = auto()
    NO_AUTO_START = auto()
    STAYS_OFF = auto()


NEXT_STARTS = {
    NextStart.RESUMES: npgettext_lazy("roles", "Resumes", "Resume"),
    NextStart.STARTS_AGAIN: npgettext_lazy("roles", "Starts again", "Start again"),
    NextStart.STARTS: npgettext_lazy("roles", "Starts", "Start"),
    NextStart.NO_AUTO_START: npgettext_lazy("roles", "Stays off: No Auto Start", "Stay off: No Auto Start"),
    NextStart.STAYS_OFF: npgettext_lazy("roles", "Stays off", "Stay off"),
}
WHY_AT_START = {
    NextStart.STARTS: lazy("Highest priority first"),
    NextStart.NO_AUTO_START: lazy("No Auto Start"),
    NextStart.STAYS_OFF: lazy("Stopped earlier"),
}


@dataclass(frozen=True, slots=True)
class RoleGroup:
    """One line. `cause` says why its roles do not stop by their offline action."""

    way: Way
    roles: Sequence[Role]
    remark: str  # in the last column
    cause: str = ""

    @property
    def heading(self) -> Heading:
        return HEADINGS[self.way]

    @property
    def can_lose_data(self) -> bool:
        return self.way in LOSE_DATA

    @property
    def folded(self) -> Sequence[str]:
        if self.can_lose_data or len(self.roles) <= MAX_UNFOLDED:
            return ()
        return [role.name for role in self.roles[NAMES_OF_FOLDED:]]

    @property
    def unfolded(self) -> Sequence[str]:
        count = len(self.roles) - len(self.folded)
        return [role.name for role in self.roles[:count]]


@dataclass(frozen=True, slots=True)
class GroupTable:
    """The content of `clusters/confirmation/groups.html`."""

    first_column: str
    last_column: str
    groups: Sequence[RoleGroup]

    def roles(self, *ways: Way) -> list[Role]:
        return [role for group in self.groups if group.way in ways for role in group.roles]


def groups_of_shutdown(state: State, too_slow: Iterable[str]) -> GroupTable:
    """`too_slow` are the machines that the forecast turns off, because they do not stop in time."""
    stops = {stop.role: stop for stop in of_cluster.stops(state)}
    terminated = set(too_slow)
    found = defaultdict[tuple[Way, Message, NextStart], list[Role]](list)
    for role in by_priority(of_cluster.workloads(state)):
        way, cause = _way_of(role, stops.get(role.id))
        if role.id in terminated and way is not Way.TURN_OFF:
            way, cause = Way.TURN_OFF, TOO_SLOW
        found[way, cause, _next_start(role, way)].append(role)
    return GroupTable(_("Offline action"), _("At the next start"), list(_lines_of_shutdown(found)))


def groups_of_start(state: State) -> GroupTable:
    found = defaultdict[NextStart, list[Role]](list)
    for role in by_priority(of_cluster.workloads(state)):
        if starts_by_itself(role):
            found[NextStart.STARTS].append(role)
        elif role.priority <= Priority.NO_AUTO_START:
            found[NextStart.NO_AUTO_START].append(role)
        else:
            found[NextStart.STAYS_OFF].append(role)
    groups = []
    for start, roles in sorted(found.items()):
        way = Way.START if start is NextStart.STARTS else Way.STAY_OFF
        groups.append(RoleGroup(way, roles, str(WHY_AT_START[start])))
    return GroupTable(_("Result"), _("Remark"), groups)


def _lines_of_shutdown(found: Mapping[tuple[Way, Message, NextStart], list[Role]]) -> Iterator[RoleGroup]:
    for way, cause, start in sorted(found, key=lambda key: (key[0], key[1].code, key[2])):
        roles = found[way, cause, start]
        yield RoleGroup(way, roles, NEXT_STARTS[start] % len(roles), sentence(cause))


def _way_of(role: Role, stop: RoleInterruption | None) -> tuple[Way, Message]:
    if stop is None:
        return Way.NOT_RUNNING, NOTHING
    if role.type is not RoleType.VIRTUAL_MACHINE:
        return Way.STOP, NOTHING
    return OF_MACHINES[stop.down], NOTHING if stop.cause.code in BY_OWN_ACTION else stop.cause


def _next_start(role: Role, way: Way) -> NextStart:
    if way is Way.NOT_RUNNING:
        return NextStart.STARTS if starts_by_itself(role) else NextStart.STAYS_OFF
    if starts_by_itself(role):
        return NextStart.RESUMES if way is Way.SAVE else NextStart.STARTS_AGAIN
    return NextStart.NO_AUTO_START if role.priority <= Priority.NO_AUTO_START else NextStart.STAYS_OFF
