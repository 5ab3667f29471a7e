"""Reads new events from Pacemaker's records, each once, also after a restart of the console.

The cursor is the time of the newest event. Ids are remembered too, because records only have whole seconds.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from clustermgr.backends.pacemaker.observing import event_history
from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state.overrides import is_removed_here
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Level, LogEntry, Transition
from clusters.domain.state import State

MAX_KNOWN_EVENTS = 20_000
# Event ids of removed roles.
REMOVED = 90005
REMOVED_OUTSIDE = 90007
CLI_PREFIX = "cli-"  # begins the ids of the constraints with which pcs and crm_resource move roles
CLI_MOVE_WINDOW = timedelta(seconds=10)  # pcs deletes its constraint as soon as the role has moved
SETTINGS_WINDOW = timedelta(minutes=2)  # a move so soon after a change of settings is its effect
SECOND = timedelta(seconds=1)  # times in records have whole seconds
MAX_OPERATION_TIME = timedelta(minutes=15)  # an operation is recorded at its end, with the time of its start


class EventReader:
    """Remembers known events, the last owners, and the constraints with which other programs moved roles."""

    def __init__(self) -> None:
        self._known_events: dict[str, None] = {}
        self._owners: dict[str, str] = {}
        self._roles: set[str] = set()
        self._cli_moves: dict[str, tuple[str, datetime]] = {}
        self._settings_changes: dict[str, tuple[str, datetime]] = {}
        self._first_read_at = datetime.fromtimestamp(0, UTC)  # older events are not reported

    def read(
        self, chosen: ChosenView, state: State, cursor: str, at: datetime
    ) -> tuple[tuple[LogEntry, ...], tuple[Transition, ...], str]:
        """Return events and transitions since the cursor, and the next cursor. `at` is cluster time, or real time if
        unknown."""
        since = _parse_cursor(cursor)
        if since is None:
            self._first_read_at = since = at
        log: list[LogEntry] = []
        transitions: list[Transition] = []
        if chosen.trusted:
            constraints = [location for location in chosen.view.cib.locations if location.id.startswith(CLI_PREFIX)]
            self._cli_moves |= {constraint.resource: (constraint.id, at) for constraint in constraints}
            log += [entry for entry in event_history.recorded_events(chosen.view, at) if self._is_new(entry.native_id)]
            earliest = max(self._first_read_at, since - MAX_OPERATION_TIME)
            for operation in event_history.finished_operations(chosen.view, earliest):
                if self._is_new(event_history.operation_id(operation)):
                    log += filter(None, [event_history.migration_event(operation, chosen.view)])
                    cli_moves = self._recent_cli_moves(operation.at or at)
                    transition = event_history.find_transition(operation, chosen.view, self._owners, cli_moves)
                    transitions += filter(None, [transition])
            explained = {transition.key.id for transition in transitions}
            failovers = self._failed_over(chosen.view, state, at)
            transitions += (failover for failover in failovers if failover.key.id not in explained)
            log += self._removed(state, chosen.view.cib, at)
            self._owners |= {role.id: role.owner for role in state.all(Role) if role.owner}
        newest = max([since, *(entry.at for entry in log if entry.at <= at)])
        return tuple(log), tuple(map(self._add_settings_change, transitions)), newest.isoformat()

    def record_settings_change(self, role: str, key: str, at: datetime) -> None:
        """Remember that an operation changes settings of a role, because the role may then move."""
        self._settings_changes[role] = key, at

    def _add_settings_change(self, transition: Transition) -> Transition:
        """Return the transition, with a recent change of settings as its cause if there is no other one."""
        key, at = self._settings_changes.get(transition.key.id, ("", transition.at))
        if transition.cause is not Cause.UNKNOWN or not key or not at - SECOND <= transition.at <= at + SETTINGS_WINDOW:
            return transition
        return replace(transition, cause=Cause.USER, evidence=event_history.REQUESTED, operation=key)

    def _removed(self, state: State, cib: Cib, at: datetime) -> Iterator[LogEntry]:
        """Return an event for each role that has disappeared."""
        roles = {role.id for role in state.all(Role)}
        for role in sorted(self._roles - roles):
            by_console = is_removed_here(role, cib)
            yield LogEntry(
                at=at,
                level=Level.INFORMATION if by_console else Level.WARNING,
                code=REMOVED if by_console else REMOVED_OUTSIDE,
                subject=Key("role", role),
                params=(("role", role),),
                native_id=f"removed:{role}:{at.isoformat()}",
            )
        self._roles = roles

    def _recent_cli_moves(self, moment: datetime) -> dict[str, str]:
        """Return the constraints with which other programs moved roles at that time, by role."""
        since = moment - CLI_MOVE_WINDOW
        return {role: constraint for role, (constraint, seen) in self._cli_moves.items() if seen >= since}

    def _failed_over(self, view: View, state: State, at: datetime) -> Iterator[Transition]:
        for role in state.all(Role):
            old_owner = self._owners.get(role.id, "")
            if old_owner and role.owner not in ("", old_owner):
                yield from filter(None, [event_history.failover_in_progress(role, old_owner, view, at)])

    def _is_new(self, identity: str) -> bool:
        if identity in self._known_events:
            return False
        self._known_events[identity] = None
        while len(self._known_events) > MAX_KNOWN_EVENTS:
            self._known_events.pop(next(iter(self._known_events)))
        return True


def _parse_cursor(cursor: str) -> datetime | None:
    try:
        return datetime.fromisoformat(cursor)
    except ValueError:
        return None
