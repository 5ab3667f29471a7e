"""The moves of a Pacemaker cluster. They are stored in its configuration (see `state.moves`), or wait in a queue."""

import contextlib
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from clustermgr.backends.pacemaker.acting import commands, move_cancellation, move_results, steering, targets
from clustermgr.backends.pacemaker.acting.migration_queue import ANY, MigrationQueue, PlannedMove, QueuedRequest
from clustermgr.backends.pacemaker.acting.operation_tracker import OperationTracker
from clustermgr.backends.pacemaker.cluster import ObservedCluster
from clustermgr.backends.pacemaker.forecasting.forecasting import MOVE_CHECK_SECONDS
from clustermgr.backends.pacemaker.observing.queries import EXISTS, query_node
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state import fencing, overrides
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind, read_moves
from clustermgr.backends.pacemaker.supervision.supervisor import Supervisor
from clusters.contract.backend import Refused
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.verdicts.steering import Arrival

WAYS = {MoveKind.LIVE: ArrivalMethod.LIVE, MoveKind.QUICK: ArrivalMethod.SAVED, MoveKind.MOVE: ArrivalMethod.STARTS}


class MovingCluster(ObservedCluster):
    """The part of the Pacemaker backend that moves roles.

    Keys of this console's operations begin with `own`.
    """

    def __init__(self, transports: Iterable[Transport], name: str, own: str, now: Callable[[], datetime]) -> None:
        super().__init__(transports, name, now)
        self._queue = MigrationQueue()
        self._operations = OperationTracker(own)
        self._cancelled_moves: set[str] = set()
        self._cancellation_reasons: dict[str, Message] = {}  # of the moves that the console cancels by itself
        self._supervisor = Supervisor(own, self._executor, self._operations)

    def move_refusal(self, role: str, live: bool = True) -> Message:
        """Return why a role cannot be moved now, or NOTHING."""
        if not self._is_observed:
            return NOTHING
        return self.why_untrusted() or commands.move_refusal(role, self._trusted_view(), live)

    async def move_role(
        self,
        key: str,
        role: str,
        target: str,
        kind: MoveKind,
        stopping: Mapping[str, str] = frozendict(),
        *,
        shown: str = "",
    ) -> None:
        """Move a role to a node, or with "" to the `shown` or the best one. Continues a move that is in progress.
        `stopping` are parameters for the stop of its virtual machines, instead of the usual ones."""
        if key in self._operations or key in self._queue.queued:
            return
        plan = partial(self._plan_move, key, role, target, kind, stopping, shown)
        wanted = plan()
        if wanted and not self._has_to_wait(QueuedRequest(key, ANY, move=wanted[0], plan=plan), self._trusted_view()):
            await self._write_moves([wanted])

    def _plan_move(
        self, key: str, role: str, target: str, kind: MoveKind, stopping: Mapping[str, str], shown: str = ""
    ) -> PlannedMove | None:
        """Return the move to write; None if it is written already or the role is there."""
        view = self._trusted_view()
        if any(move.key == key for move in read_moves(view.cib)):
            return None
        unit = move_results.find_unit(view, role)
        target_node = find_node(target or shown, view)
        if unit and target_node and move_results.has_arrived(unit, target_node.name, away=False, view=view):
            message = say("already-on-node", node=target_node.name)
            self._operations.end(key, Task(Phase.SUCCEEDED, progress=1.0, message=message))
            return None
        reason = commands.move_refusal(role, view, kind is MoveKind.LIVE)
        if reason or unit is None:
            raise Refused(reason)
        if reason := targets.target_refusal(unit, target, self._operations.ended_keys(), view):
            raise Refused(reason)
        self.harm_checks.confirmations.require(key)
        move = targets.plan_move(key, unit, target, kind, view, self._cluster_time(view))
        return replace(move, shown=shown), stopping

    async def _with_targets(self, planned: Sequence[MoveConstraint], view: View) -> list[MoveConstraint]:
        """Return the moves. Those to the best node get a target if the console has to choose it."""
        at = self._cluster_time(view)
        ids = {node.name: node.id for node in view.monitor.nodes}
        arrivals = {}
        for move in planned:
            node = move.shown if move.away else ids.get(move.node, "")
            arrivals[move.key] = Arrival(move.role, WAYS[move.kind], node, is_fixed=not move.away)
        chosen = await self._node_choice.book(arrivals, view, at)
        return [targets.with_target(move, chosen.get(move.role, ""), view, at) for move in planned]

    async def _write_moves(self, planned_moves: Sequence[PlannedMove]) -> None:
        """Write moves in one change. Moves that Pacemaker would not carry out fail."""
        with self._node_choice.released_on_error({move.key for move, _ in planned_moves}):
            await self._check_and_write(planned_moves)

    async def _check_and_write(self, planned_moves: Sequence[PlannedMove]) -> None:
        view = self._trusted_view()
        planned = [move for move, _ in planned_moves]
        ended = self._operations.ended_keys()
        self._queue.record_planned(planned, MOVE_CHECK_SECONDS)
        # The preference of a start that has just ended would keep its role from moving.
        for label in overrides.ended_steering(view.cib, ended) if planned else ():
            await self._executor.change_or_raise(overrides.delete(label))
        to_best = {move.key for move in planned if move.away}
        unshown = {move.key for move in planned if move.away and not move.shown}
        planned = await self._with_targets(planned, view)
        planned_moves = [(move, stopping) for move, (_, stopping) in zip(planned, planned_moves, strict=True)]
        self._queue.record_planned(planned, MOVE_CHECK_SECONDS)
        refusals = await self.harm_checks.moves_refusal(planned, ended, view, self._cluster_time(view), unshown)
        self._operations.refuse(refusals)
        changes = []
        for move, stopping in [move for move in planned_moves if move[0].key not in refusals]:
            self._queue.record_sent(move.key, move.role)
            await self._clear_ended((move.role,), view)
            unit = move_results.find_unit(view, move.role)
            for argv in steering.keep_in_place(move.role, view) if move.key in to_best and not move.away else ():
                await self._executor.change_or_raise(argv)
            changes.append((move, overrides.of_move(move, unit, view.cib, stopping) if unit else ()))
        if changes:
            await self._supervisor.protect(view, self._cluster_time(view))
            await self._executor.change_or_raise(commands.create_moves(changes, view.cib), accepted_codes=(EXISTS,))

    async def _clear_ended(self, roles: Container[str], view: View) -> None:
        """Remove the constraints and stops of ended operations. Leave them if nothing can be changed without quorum."""
        keys = self._operations.ended_keys()
        ended = [move for move in read_moves(view.cib) if move.role in roles and move.key in keys]
        stops = overrides.ended_stops(view.cib, self._operations.open_keys, self._operations.is_own)
        if not self.why_untrusted():
            for label in (*(move.id for move in ended), *stops):
                await self._executor.change_or_raise(overrides.delete(label))

    def confirm_live_migrations(self, roles: Container[str]) -> dict[str, Task]:
        """Correct the result of moves that Pacemaker recorded as a restart, although the hosts report a live migration
        (docs/reference/pacemaker-rules.md). Return the corrected tasks."""
        return self._operations.confirm_live_migrations(roles, read_moves(self.chosen.view.cib) if self.chosen else ())

    def cancel_refusal(self, role: str) -> Message:
        """Return why the move of a role cannot be cancelled, or NOTHING."""
        if self.chosen is None or not self.chosen.trusted:
            return self.why_untrusted()
        if self._queue.queued_move(role):
            return NOTHING
        return move_cancellation.refusal(role, self._open_move(role), self.chosen.view)

    def migrations_to_abort(self) -> dict[str, str]:
        """Return the live migrations that the hypervisor has to abort: their roles by operation key."""
        if self.chosen is None or not self.chosen.trusted:
            return {}
        migrations = move_cancellation.migrations_to_abort(self.chosen.view)
        ended = self._operations.ended
        return {key: role for key, role in migrations.items() if self._operations.is_own(key) and key not in ended}

    def _open_move(self, role: str) -> MoveConstraint | None:
        if self.chosen is None:
            return None
        view = self.chosen.view
        for move in read_moves(view.cib):
            if move.role == role and self._operations.is_own(move.key) and move.key not in self._operations.ended:
                return move
        unit = move_results.find_unit(view, role)
        if unit is None or move_results.is_settled(unit):
            return None
        return self._supervisor.own_migrations(view).get(role)

    def _cancel_for_fencing(self, view: View, at: datetime) -> None:
        """Cancel this console's live migrations if a node is lost: its fencing and its roles wait for them."""
        for move in self._supervisor.own_migrations(view).values():
            # Not the time of Pacemaker's record, which a new coordinator writes again after the fencing.
            nodes = ", ".join(fencing.lost_since(move.requested_at or at, view))
            if nodes and move.key not in self._cancelled_moves and not move_results.abort_refusal(move, view):
                self._cancelled_moves.add(move.key)
                self._cancellation_reasons[move.key] = say("cancelled-for-fencing", nodes=nodes)

    def _with_cancellation_reason(self, key: str, task: Task) -> Task:
        """Return the result of a move, which says why the console has cancelled it."""
        reason = self._cancellation_reasons.pop(key, None)
        return replace(task, message=reason) if reason and task.phase is Phase.CANCELLED else task

    async def _supervise(self, view: View, at: datetime) -> None:
        """Continue cancellations, and keep up the temporary settings. After a failure, the next observation retries."""
        self._cancel_for_fencing(view, at)
        with contextlib.suppress(TransportError, Refused):
            if any(move.key in self._cancelled_moves for move in self._supervisor.own_migrations(view).values()):
                await self._supervisor.pin(view)
        for move in read_moves(view.cib):
            await self._continue_cancelling(move, view, at)
        with contextlib.suppress(TransportError, Refused):
            await self._supervisor.step(view, self.transports[view.node], at)

    async def _continue_cancelling(self, move: MoveConstraint, view: View, at: datetime) -> None:
        """Take the next step to cancel a move. Query the node again first: the move may have started meanwhile."""
        requested = move.key in self._cancelled_moves
        if self._operations.is_own(move.key) and (program := move_cancellation.next_step(move, requested, view, at)):
            with contextlib.suppress(TransportError, Refused):
                newest = await query_node(self.transports[view.node])
                if move_cancellation.next_step(move, requested, newest, at) == program:
                    await self._executor.change(program)

    def _has_to_wait(self, request: QueuedRequest | None, view: View) -> bool:
        at = self._cluster_time(view)
        ended = self._operations.ended
        return request is not None and self._queue.add_if_blocked(request, view, at, ended)
