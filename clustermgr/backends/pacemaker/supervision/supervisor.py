"""Watches the live migrations that this console causes, with one step per observation.

It keeps `migration_block` in the configuration for as long as they last, and cleans up after one that has failed. The
order matters. First goes the constraint that moves the machine, or the migration would start again. Then the failure is
cleaned up. The block goes last, or Pacemaker would stop the guest.
"""

import asyncio
import time
from collections import Counter
from collections.abc import Callable
from datetime import datetime

from clustermgr.backends.pacemaker.acting import commands, maintenance
from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.acting.operation_tracker import OperationTracker
from clustermgr.backends.pacemaker.acting.waiting import START_GRACE, is_anything_migrating
from clustermgr.backends.pacemaker.observing.queries import EXISTS, query_node
from clustermgr.backends.pacemaker.parsing.node_bans import NodeBan
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import emptying, fencing
from clustermgr.backends.pacemaker.state.failure_policy import can_be_blocked
from clustermgr.backends.pacemaker.state.moves import (
    EXPIRES_AFTER,
    NO_OPERATION,
    MoveConstraint,
    MoveKind,
    continuation_key,
    read_moves,
)
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.remarks import busy_roles
from clustermgr.backends.pacemaker.supervision import leases, left_roles, migration_block, migrations
from clustermgr.backends.pacemaker.supervision.migrations import Migration
from clustermgr.backends.pacemaker.supervision.moving_settings import MovingSettings
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import CleanUp

MAX_CLEAN_UPS = 2
"""A machine that keeps failing is moved by a lasting rule. Pacemaker then has to move it by its offline action."""


class Supervisor:
    """Keeps the temporary settings of the console whose keys begin with `own`."""

    def __init__(
        self, own: str, executor: Executor, operations: OperationTracker, now: Callable[[], float] = time.monotonic
    ) -> None:
        self.settings = MovingSettings(executor, operations, now)
        self._own = own
        self._label = migration_block.label_of(own)
        self._executor = executor
        self._operations = operations
        self._now = now
        self._lock = asyncio.Lock()  # so that the block is not deleted just after a request has written it
        self._needed_at = now()
        self._failed: set[Migration] = set()  # remembered, because their constraints go before the clean-up
        self._clean_ups: Counter[str] = Counter()  # by role, since the last request

    async def protect(self, view: View, at: datetime) -> None:
        """Call this just before a change that may cause live migrations. Raises Refused or Unreachable."""
        async with self._lock:
            self._clean_ups.clear()
            # A change during a migration could end it. `step` adds the block that a drain lacks.
            if (
                not is_anything_migrating(view)
                and migration_block.is_useful(view)
                and not migration_block.is_dangerous(view)
            ):
                await self._executor.change_or_raise(migration_block.write(self._label, at))
            self._needed_at = self._now()

    def observe(self, view: View) -> None:
        """Note the failed migrations of this console, and whether further ones may begin."""
        self._failed = {one for one in migrations.blocked(view) if one in self._failed or self._cause(one, view)}
        if self._may_migrate(view):
            self._needed_at = self._now()

    async def step(self, view: View, transport: Transport, at: datetime) -> None:
        """Make the changes that are due, after reading the node again. Raises Refused or TransportError."""
        if not (self._cleanable(view) or self._upkeep(view, at)):
            return
        async with self._lock:
            newest = await query_node(transport)
            if not newest.is_in_service:
                return
            self.observe(newest)
            cleanable = self._cleanable(newest)
            # The block is deleted only after a later reading has shown that the clean-up has worked.
            programs = self._renewal(newest, at) if cleanable else self._upkeep(newest, at)
            for migration in cleanable:
                programs += self._clean_up(migration, newest)
                self._needed_at = self._now()
            await self._change(programs, newest)
            self._clean_ups.update(migration.role for migration in cleanable)

    async def _change(self, programs: list[Argv], view: View) -> None:
        """Run programs although machines may be migrating.

        Each change makes Pacemaker plan again, and it restarts a migrating machine for which it then chooses another
        node. So these machines are pinned to their targets first.
        """
        if programs:
            await self.pin(view)
        for program in programs:
            await self._executor.change(program)

    async def pin(self, view: View) -> None:
        """Give each migration in progress a constraint for its target, unless it has one."""
        pinned = {move.role for move in read_moves(view.cib) if not (move.away or move.withdrawn)}
        pins = [(self._pin_of(one, view), ()) for one in migrations.in_progress(view) if one.role not in pinned]
        if pins:
            await self._executor.change(commands.create_moves(pins, view.cib), accepted_codes=(EXISTS,))

    def own_migrations(self, view: View) -> dict[str, MoveConstraint]:
        """Return the move of each role that is migrating because of this console. A role that a drain or a rule moves
        gets its constraint only from `pin`."""
        found = {}
        for migration in migrations.in_progress(view):
            if self._cause(migration, view):
                written = self._moves_of(migration, view)
                found[migration.role] = written[0] if written else self._pin_of(migration, view)
        return found

    def _pin_of(self, migration: Migration, view: View) -> MoveConstraint:
        number = list(view.monitor.by_id).index(migration.role)
        key = continuation_key(number, self._cause(migration, view) or self._key_without_operation(migration))
        until = migration.began + EXPIRES_AFTER
        return MoveConstraint(key, migration.role, migration.target, MoveKind.LIVE, until=until)

    def _key_without_operation(self, migration: Migration) -> str:
        return f"{self._own}{NO_OPERATION}{migration.began.timestamp():.0f}"

    def _cause(self, migration: Migration, view: View) -> str:
        """Return the key of what has caused the migration, or "" if this console has not."""
        for move in self._moves_of(migration, view):
            if NO_OPERATION not in move.key:
                return move.key
        for ban in self._bans_of(migration, view):
            if ban.key in self._operations:
                return ban.key
        is_covered = migration_block.is_written(self._label, view.cib) and can_be_blocked(migration.resource, view.cib)
        if is_covered and not self._is_moved_by_others(migration, view):
            return self._key_without_operation(migration)
        return ""

    def _is_moved_by_others(self, migration: Migration, view: View) -> bool:
        """Return whether `crm_resource` or another console has asked for this migration."""
        typed = {f"cli-prefer-{migration.role}", f"cli-ban-{migration.role}-on-{migration.source}"}
        keys = [move.key for move in read_moves(view.cib) if move.role == migration.role]
        keys += [ban.key for ban in view.cib.node_bans if ban.node == migration.source]
        is_typed = any(location.id in typed for location in view.locations([migration.role]))
        return is_typed or not all(map(self._operations.is_own, keys))

    def _own_moves(self, view: View) -> list[MoveConstraint]:
        return [move for move in read_moves(view.cib) if self._operations.is_own(move.key)]

    def _moves_of(self, migration: Migration, view: View) -> list[MoveConstraint]:
        return [move for move in self._own_moves(view) if move.role == migration.role]

    def _bans_of(self, migration: Migration, view: View) -> list[NodeBan]:
        return [ban for ban in view.cib.node_bans if ban.node == migration.source and self._operations.is_own(ban.key)]

    def _open_bans(self, view: View) -> list[NodeBan]:
        return [ban for ban in view.cib.node_bans if ban.key in self._operations.open_keys]

    def _may_migrate(self, view: View) -> bool:
        """Return whether Pacemaker may still be working on what the console has requested."""
        if self._own_moves(view) or self._open_bans(view) or self._to_clean_up():
            return True
        if any(fencing.is_due(node, view) for node in view.monitor.nodes):
            return True  # a new coordinator does not know the migrations in progress yet
        return bool(busy_roles(view.monitor)) or is_anything_migrating(view)

    def _to_clean_up(self) -> list[Migration]:
        return [migration for migration in self._failed if self._clean_ups[migration.role] < MAX_CLEAN_UPS]

    def _cleanable(self, view: View) -> list[Migration]:
        """Return the failed migrations whose operation has its result, and which nothing of ours would repeat."""
        found = []
        for migration in self._to_clean_up():
            moves = self._moves_of(migration, view)
            is_reported = all(move.cancelled or move.key in self._operations.ended for move in moves)
            is_drained = any(self._drains(ban, migration.role) for ban in self._bans_of(migration, view))
            if is_reported and not is_drained and not self.settings.moves(migration.role):
                found.append(migration)
        return found

    def _drains(self, ban: NodeBan, role: str) -> bool:
        return ban.key in self._operations.open_keys or ban.is_steered or role not in emptying.excepted_roles(ban)

    def _clean_up(self, migration: Migration, view: View) -> list[Argv]:
        withdrawals = [commands.withdraw_move(move) for move in self._moves_of(migration, view) if not move.withdrawn]
        return [*withdrawals, *maintenance.clean_up(CleanUp(migration.role), view)]

    def _upkeep(self, view: View, at: datetime) -> list[Argv]:
        """Return the programs that renew what is needed, and delete the block if it is not."""
        renewals = self._renewal(view, at)
        is_unused = self._now() - self._needed_at > START_GRACE.total_seconds()
        if migration_block.is_written(self._label, view.cib):
            if is_unused or migration_block.is_dangerous(view):
                return [*renewals, migration_block.delete(self._label)]
        elif self._open_bans(view) and migration_block.is_useful(view) and not migration_block.is_dangerous(view):
            return [*renewals, migration_block.write(self._label, at)]
        return renewals

    def _renewal(self, view: View, at: datetime) -> list[Argv]:
        """Return the programs that keep settings from ending too early."""
        labels = [self._label, *(ban.id for ban in self._open_bans(view))]
        labels += [move.id for move in self._own_moves(view) if move.key not in self._operations.ended]
        renewals = leases.renewals({*labels, *leases.of_jobs(view, self._operations)}, view, at)
        return [*left_roles.holds(view, self._operations.is_own), *renewals]
