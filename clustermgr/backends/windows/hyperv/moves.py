"""Live migrations: which machines move or wait, how far they are, and how a migration has ended."""

from dataclasses import dataclass
from itertools import batched

from clustermgr.backends.windows.hyperv.power import STOPPED
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import Group, GroupMember
from clustermgr.backends.windows.state.records import UNLIMITED, Record
from clustermgr.backends.windows.state.resources import state_of
from clustermgr.backends.windows.state.roles import CANNOT_START, QUEUED
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import NodeState, ResourceState
from clusters.domain.values.item_copies import updated
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import RoleStatus
from vms.domain.items import MigrationState, VirtualMachine

WAITING = 32771
MIGRATING = 32774
WITH_PROGRESS = frozenset({WAITING, 32772, 32773, MIGRATING, 32778, 32779})
"""What Windows does with a machine: it waits to start, merges disks, is exported, migrates, or moves its disks."""
UNDER_WAY = {state.value: state for state in (MigrationState.SETUP, MigrationState.TRANSFER, MigrationState.MOVE)}
ENDED = {state.value: state for state in (MigrationState.CANCELLED, MigrationState.FAILED)}
SWITCHING = frozenset({ResourceState.OFFLINE_PENDING, ResourceState.OFFLINE, ResourceState.ONLINE_PENDING})
"""The states that the resource passes when the machine changes its node."""
ANOTHER_IN_PROGRESS = 2147942570
EVERY_SECONDS = 2.0
MAX_NAMES = 50


@dataclass(frozen=True, slots=True)
class Move:
    """A row of the table `moves`."""

    order: int
    row: Record


def activity(row: Record) -> int:
    """Return what Windows does with the machine: the upper half of a number of its resource."""
    return row.flags("ResourceSpecificData1") >> 32


class Moves:
    """Follows the machines that move. The table `moves` gives the progress; only the group says when a move has ended,
    because it also has the new owner."""

    def __init__(self, facts: Facts) -> None:
        self.busy: dict[str, str] = {}  # the roles whose machines Windows works on, with their owners
        self._facts = facts
        self._sources: dict[str, str] = {}  # of the roles that migrate
        self._waiting: dict[str, str] = {}  # likewise, of the roles that are queued
        self._rows: dict[str, Move] = {}
        self._stayed: list[str] = []  # names of roles whose migration has just ended on their old node

    def take(self, answer: TableAnswer) -> set[str]:
        """Keep the rows of the table `moves`, and return their roles. Groups that differ from them are read again."""
        groups = self._facts.groups
        roles = set()
        outdated = set()
        for row in answer.records("moves"):
            group = groups.holder_of(row.guid("Id"))
            member = next((member for member in group.members if member.id == row.guid("Id")), None) if group else None
            if group is None or member is None:
                self._facts.plans.add_unknown("resource", row.guid("Id"))
            elif answer.order >= max(group.changed, self._rows[group.id].order if group.id in self._rows else 0):
                self._rows[group.id] = Move(answer.order, row)
                roles.add(group.id)
                outdated |= {group.id} if _position(row) != _position(member.row) else set()
        if answer.is_complete("moves") and not answer.read.groups:
            outdated |= self.busy.keys() - roles
        names = [group.name for role in outdated if (group := groups.by_id.get(role)) and group.order < answer.order]
        self._plan(Part.GROUPS, names)
        return roles

    def update(
        self, group: Group, member: GroupMember, machine: VirtualMachine, old_owner: str
    ) -> tuple[VirtualMachine, str]:
        """Return the machine with its migration, and the status "live-migrating", "queued" or ""."""
        doing = activity(member.row)
        move = self._rows.get(group.id)
        is_served = self._can_send(machine.owner) and state_of(member) is not ResourceState.FAILED
        if is_served and (doing == MIGRATING or self._is_switching(group, member, machine, old_owner)):
            self._sources.setdefault(group.id, machine.owner)
            self._waiting.pop(group.id, None)
            self.busy[group.id] = machine.owner
            return _migrating(machine, group, member, move), RoleStatus.LIVE_MIGRATING
        source = self._sources.pop(group.id, None)
        waited = self._waiting.pop(group.id, None)
        is_queued = is_served and bool(group.row.flags("StatusInformation") & QUEUED)
        if is_queued:
            self._waiting[group.id] = machine.owner
        elif is_served and machine.owner in (source, waited):
            self._stayed.append(group.name)
        self.busy.pop(group.id, None)
        if is_queued or (is_served and doing in WITH_PROGRESS):
            self.busy[group.id] = machine.owner
        self._rows.pop(group.id, None)
        return _not_migrating(machine, group, move, old_owner), RoleStatus.QUEUED if is_queued else ""

    @property
    def has_migrations(self) -> bool:
        return bool(self._sources)

    def forget(self, role: str) -> None:
        for by_role in (self.busy, self._sources, self._waiting, self._rows):
            by_role.pop(role, None)

    def plan(self, after_s: float = EVERY_SECONDS) -> None:
        """Plan the reads that follow the moves, and that say why a machine has stayed on its node."""
        self._plan(Part.MOVES, self._stayed)
        self._stayed = []
        if self.busy:
            self._facts.plans.add(Read(Part.MOVES), after_s)
        for node in set(self.busy.values()):
            self._facts.plan_on(node, Part.JOBS, after_s)

    def _plan(self, part: Part, names: list[str]) -> None:
        for groups in batched(sorted(names), MAX_NAMES, strict=False):
            self._facts.plans.add(Read(part, groups=groups))

    def _can_send(self, node: str) -> bool:
        """Return whether machines can migrate from the node. One in quarantine is drained in this way (R04)."""
        found = self._facts.draft.find(Node, node)
        return found is not None and (found.state in IN_SERVICE or found.state is NodeState.QUARANTINED)

    def _is_switching(self, group: Group, member: GroupMember, machine: VirtualMachine, old_owner: str) -> bool:
        """Return whether a migration is at its end, where the resource goes offline and comes online on the target."""
        source = self._sources.get(group.id, old_owner if machine.migration in UNDER_WAY else "")
        is_wanted = group.row.is_on("PersistentState") and not group.row.flags("StatusInformation") & CANNOT_START
        is_running = machine.power not in STOPPED
        return bool(is_wanted) and is_running and state_of(member) in SWITCHING and self._can_send(source)


def _position(row: Record) -> tuple[str, int, int]:
    return row.lookup("OwnerNode"), row.code("State"), activity(row)


def _migrating(machine: VirtualMachine, group: Group, member: GroupMember, move: Move | None) -> VirtualMachine:
    if activity(member.row) != MIGRATING:
        state = MigrationState.MOVE
        progress = machine.migration_progress
    else:
        state = machine.migration if machine.migration in UNDER_WAY else MigrationState.TRANSFER
        progress = _percent(member.row)
        if move is not None and activity(move.row) == MIGRATING:
            state = UNDER_WAY.get(move.row.code("MigrationState"), state)
            if move.order > group.order:
                progress = move.row.number_or("MigrationProgress", _percent(move.row), 100)
    return updated(machine, migration=state, migration_progress=progress, migration_failure=NOTHING)


def _percent(row: Record) -> int:
    return min(row.flags("ResourceSpecificData1") & 0xFF, 100)


def _not_migrating(machine: VirtualMachine, group: Group, move: Move | None, old_owner: str) -> VirtualMachine:
    """Return the machine with the result of its last migration, which is shown until it stops or moves."""
    state = machine.migration
    failure = machine.migration_failure
    if state in UNDER_WAY or machine.power in STOPPED or machine.owner != old_owner:
        state = MigrationState.NONE
        failure = NOTHING
    if move is not None and move.order >= group.changed and move.row.code("MigrationState") in ENDED:
        state = ENDED[move.row.code("MigrationState")]
        failure = _failure(move.row) if state is MigrationState.FAILED else NOTHING
    return updated(machine, migration=state, migration_progress=None, migration_failure=failure)


def _failure(row: Record) -> Message:
    if row.number("MigrationFailureReason", UNLIMITED) == ANOTHER_IN_PROGRESS:
        return say("hyperv-another-migration")
    return say("hyperv-migration-reason-in-logs")
