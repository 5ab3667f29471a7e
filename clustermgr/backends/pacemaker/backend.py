"""The backend of one Pacemaker cluster. It queries all nodes, trusts the view that has quorum, and sends commands with
Pacemaker's own programs. Observations show the results.

Moves are stored in the cluster's configuration (see `moving`). Other commands can be repeated, and are kept in memory.
"""

import asyncio
import contextlib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from clustermgr.backends.pacemaker.acting import (
    commands,
    drains,
    maintenance,
    move_cancellation,
    move_results,
    settings,
)
from clustermgr.backends.pacemaker.acting.background import SingleTask
from clustermgr.backends.pacemaker.acting.emptying import first_step, has_begun
from clustermgr.backends.pacemaker.acting.migration_queue import (
    ANY,
    QueuedRequest,
    queued_request,
    roles_moved_by,
    waits_for,
)
from clustermgr.backends.pacemaker.acting.operation_tracker import Goal
from clustermgr.backends.pacemaker.acting.patch_commands import PatchCommands
from clustermgr.backends.pacemaker.acting.waiting import is_anything_migrating
from clustermgr.backends.pacemaker.cluster import wall_time
from clustermgr.backends.pacemaker.draining import Draining
from clustermgr.backends.pacemaker.forecasting import hand_back_checks, remaining_nodes
from clustermgr.backends.pacemaker.forecasting.node_choice import is_stopped
from clustermgr.backends.pacemaker.observing.event_reader import EventReader
from clustermgr.backends.pacemaker.observing.failure_output import FailureOutput
from clustermgr.backends.pacemaker.observing.queries import EXISTS
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View, find_node, node_name
from clustermgr.backends.pacemaker.powering import LastSeen, PoweringCluster
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind, lease_end, parent_key, read_moves
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.whole_cluster.refusals import single_start_refusal
from clusters.contract.backend import Observation, Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import (
    BringOnline,
    CleanUp,
    Command,
    Failback,
    FenceNode,
    ManageRole,
    MoveDisk,
    MoveRole,
    PatchNode,
    PauseNode,
    ResumeNode,
    SetResource,
    SetRole,
    StartCluster,
    StartNode,
    StartRole,
    StopCluster,
    StopNode,
    StopRole,
)
from clusters.domain.commands.latest_start import late_start_refusal
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import ENDINGS, RUNNING, Phase, Task
from clusters.domain.values.delays import MAX_DELAY, MAX_DELAY_MINUTES
from clusters.domain.values.migration_transport import MigrationTransport
from clusters.domain.verdicts.steering import Arrival

KEEP_ENDED_SECONDS = 3.0  # the constraint of an ended move stays that long, so that other consoles observe the end


class Pacemaker(PoweringCluster):
    """Has one transport for each node. `name` is shown until the cluster reports its own. Keys of this console's
    operations begin with `own`; constraints of other consoles are observed but never removed."""

    def __init__(
        self,
        transports: Iterable[Transport],
        name: str = "",
        own: str = "",
        now: Callable[[], datetime] = wall_time,
        patch_command: Argv = (),
        migration_transport: MigrationTransport | None = None,
        last_seen: LastSeen | None = None,
    ) -> None:
        super().__init__(transports, name, own, now, last_seen)
        self._cleanup = SingleTask()
        self._event_reader = EventReader()
        self._failure_output = FailureOutput()
        self._leftovers = overrides.UnusedOverrides()
        self._trusted_at: datetime | None = None  # wall time of the last trusted view
        self.migration_transport = migration_transport
        self._patch_commands = PatchCommands(patch_command, self.transports)
        self._draining = Draining(
            self._executor, self._operations, self._queue, self.harm_checks, self._silence_refusal
        )

    # observing

    async def observe(self, cursor: str) -> Observation:
        """Raises Unreachable if no node reports the state of the cluster, or that Pacemaker is stopped."""
        answers, errors, chosen = await self._read()
        self.observation_trigger.block_for(self._observer.min_interval_s)
        self._is_observed = True
        self._notice(errors)
        if chosen is None:
            self.chosen = None
            self._executor.trusted_node = ""
            return await self._observe_outage(cursor)
        chosen = replace(chosen, view=await self._failure_output.with_output(chosen.view, self.transports))
        await self._compare_clocks(chosen.view)
        before = self._state
        await self._store(chosen, answers)
        self.outage = None
        view = chosen.view
        at = self._cluster_time(chosen.view)
        runs = await self._continue_runs(lambda run: run.in_cluster(chosen))
        tasks = await self._tasks(chosen, at) | runs
        if not chosen.trusted:
            self._state = self._with_stopped_nodes(self._state)
        self._state = move_cancellation.hide_cancelled_migrations(self._state, before, self._operations.ended, view)
        state = self._draining.with_stopped_drains(self._queue.with_queued_moves(self._state, view), view)
        log, transitions, cursor = self._event_reader.read(chosen, self._state, cursor, at)
        moving = any(task.phase not in ENDINGS for task in tasks.values())
        pause_s = self._observer.pause_s(busy=False)
        return Observation(
            at=at,
            state=state,
            tasks=tasks,
            transitions=transitions,
            log=(*log, *self._departure_events(state, at)),
            logs_transitions=False,
            cursor=cursor,
            sources=tuple(self._source_status.sources(chosen.reason, errors, pause_s, self._notifications.is_complete)),
            interval_s=self._observer.pause_s(moving or is_anything_migrating(view)),
        )

    # results of commands

    async def _tasks(self, chosen: ChosenView, at: datetime) -> dict[str, Task]:
        """Return the tasks of moves from the cluster's configuration, and of other commands from memory."""
        if not chosen.trusted:
            moves = [move.key for move in read_moves(chosen.view.cib) if not parent_key(move.key)]
            waiting = dict.fromkeys((*self._queue.queued, *self._queue.submitting), Task(Phase.WAITING))
            running = dict.fromkeys([*moves, *self._operations.goals], RUNNING)
            return {**running, **waiting, **self._operations.ended}
        self._end_overdue_work(chosen.view)
        self.harm_checks.confirmations.forget_old({*self._queue.queued, *self._queue.submitting})
        self._supervisor.observe(chosen.view)
        # Before this observation ends more operations: the state shows the effects of those only afterwards.
        self._node_choice.release(self._operations.ended)
        ended = [move.id for move in read_moves(chosen.view.cib) if self._is_removable(move, chosen.view, at)]
        self._operations.update(chosen.view)
        leftovers = self._leftovers.find(chosen.view, self._operations.open_keys, self._operations.is_own)
        ended += overrides.ended_steering(chosen.view.cib, self._operations.ended)
        await self._cleanup.begin(partial(self._clean_up, [*ended, *leftovers], chosen.view, at))
        moves_now = {
            move.key: move_cancellation.cancellable_task(move, move.key in self._cancelled_moves, chosen.view, at)
            for move in read_moves(chosen.view.cib)
        }
        waiting = self._queue.tasks(chosen.view, at, self._operations.ended)
        tasks = {**self._operations.in_progress(), **moves_now, **waiting, **self._operations.ended}
        return {key: task for key, task in tasks.items() if not parent_key(key)}

    def _end_overdue_work(self, view: View) -> None:
        """After a long time without a trusted view, send no queued request, and let no drain continue."""
        last = self._trusted_at
        self._trusted_at = self._now()
        if last and self._trusted_at - last > MAX_DELAY:
            begun = (ban.key for ban in view.cib.node_bans if ban.key in self._operations.goals)
            reasons = dict.fromkeys(begun, say("overdue-not-sent-again", minutes=MAX_DELAY_MINUTES))
            reasons |= dict.fromkeys(self._queue.queued, say("overdue-not-sent", minutes=MAX_DELAY_MINUTES))
            self._operations.refuse(reasons)
            self._queue.queued.clear()

    def _is_removable(self, move: MoveConstraint, view: View, at: datetime) -> bool:
        """Return whether the constraint of an ended move can be removed. The end is reported first."""
        current = move_results.move_task(move, view, at)
        task = self._operations.ended.get(move.key) or self._operations.with_stall(move.key, current)
        if task.phase not in ENDINGS:
            return False
        self._operations.end(move.key, self._with_cancellation_reason(move.key, task))
        time = asyncio.get_running_loop().time()
        return self._operations.is_own(move.key) and time >= self._leftovers.keep_until(
            move.key, time + KEEP_ENDED_SECONDS
        )

    async def _clean_up(self, old_labels: Iterable[str], view: View, at: datetime) -> None:
        """Remove constraints of ended operations, and send waiting requests. Both wait during a live migration: a
        change of the configuration makes Pacemaker plan again, which can end the migration."""
        # These were cancelled while they were being submitted. That failed, so they are in the queue again.
        for key in self._cancelled_moves & self._queue.queued.keys():
            await self.cancel(key)
        with contextlib.suppress(TransportError, Unreachable):
            await self._supervisor.settings.undo_failed(
                view, partial(self.harm_checks.command_refusal, view=view, at=at)
            )
        await self._supervise(view, at)
        ended = self._operations.ended
        hypervisor = self.harm_checks.hypervisor
        # Check again before each change: a migration may have started. After a failure, try again next time.
        with contextlib.suppress(TransportError, Unreachable):
            for label in old_labels:
                if await hand_back_checks.must_stay(label, self._trusted_view(), self.transports, hypervisor):
                    continue
                if not self._queue.migrating_roles(ANY, self._trusted_view(), at, ended):
                    with contextlib.suppress(Refused):
                        await self._executor.change(overrides.delete(label))
            await self._draining.continue_all(self._trusted_view(), self.transports[view.node], at)
            await self._queue.submit_due(self._trusted_view(), at, ended, self._write_moves, self._operations.end)

    # commands

    def refusal(self, command: type, key: Key) -> Message:
        """Return why the cluster cannot carry out that kind of command on the object, or NOTHING."""
        if command is PatchNode:
            return self._patch_commands.refusal()
        if not self._is_observed:
            return commands.unsupported_refusal(command)
        if command is StopCluster:
            return self._shutdown_refusal()
        if command is StartCluster:
            return self._start_refusal()
        if reason := self.why_untrusted(command) or commands.refusal(command, key, self._trusted_view(command)):
            return reason
        return single_start_refusal(key.id, self._trusted_view(command)) if command is StartNode else NOTHING

    async def submit(self, key: str, command: Command) -> None:
        """Raises Refused with the reason, or Unreachable if there is no trusted view now."""
        if key in self._operations or key in self._queue.queued:
            return
        if isinstance(command, StopCluster):
            await self._shut_down(key)
            return
        if isinstance(command, StartCluster):
            await self._start(key)
            return
        view = self._trusted_view(type(command))
        if isinstance(command, MoveRole):
            await self.move_role(key, command.role, command.fixed_node, MoveKind.MOVE, shown=command.shown_node)
        elif isinstance(command, MoveDisk):
            await self.move_role(key, settings.role_of(command.disk, view), command.target, MoveKind.MOVE)
        elif isinstance(command, StartRole | BringOnline) and is_stopped(command.subject.id, view):
            await self.start_role(key, Arrival(command.subject.id))
        else:
            await self._submit_other(key, command, view)

    async def _submit_other(self, key: str, command: Command, view: View) -> None:
        if isinstance(command, SetRole | SetResource):
            command = settings.changed(command, self._state)
            role = settings.role_of(command.subject.id, view)
            self._event_reader.record_settings_change(role, key, self._cluster_time(view))
        if reason := self.refusal(type(command), command.subject) or commands.values_refusal(command, view):
            raise Refused(reason)
        if (reason := late_start_refusal(command, datetime.now(UTC))) and not has_begun(key, command, view):
            raise Refused(reason)
        if not has_begun(key, command, view) and (reason := await self._silence_refusal(command, view)):
            raise Refused(reason)
        for dropped in self._queue.drop_pauses(command):
            self._operations.end(dropped, Task(Phase.CANCELLED))
        if isinstance(command, PatchNode):
            obstacle = await self.harm_checks.restart_refusal(command.node, view)
            self._operations.goals[key] = self._patch_commands.begin(command, view, obstacle)
            return
        if not self._has_to_wait(queued_request(key, command, view, partial(self.submit, key, command)), view):
            await self._send(key, command, view)

    async def _silence_refusal(self, command: Command, view: View) -> Message:
        return await remaining_nodes.refusal(command, self._state, view, self.transports)

    async def _send(self, key: str, command: Command, view: View) -> None:
        """Run the programs of a command that need not wait."""
        moved = roles_moved_by(command, view) if waits_for(command) == ANY else ()
        if waits_for(command) == ANY:
            self._queue.record_sent(key, *moved)
        await self._clear_ended(moved if waits_for(command) == ANY else (command.subject.id,), view)
        try:
            async with self._without_harm(key, command, view):
                await self._run_programs(key, command, view)
        except Refused:
            self._queue.forget_sent(key)
            raise

    async def _run_programs(self, key: str, command: Command, view: View) -> None:
        if isinstance(command, ResumeNode):
            await self._resume(key, command, view, drains.resume_task)
            return
        if isinstance(command, PauseNode):
            self._operations.drains[key] = command.node
        handler = commands.HANDLERS[type(command)]
        node = find_node(handler.node(command, view), view)
        targets = self.harm_checks.hypervisor.drain_targets([command])
        first = first_step(key, command, view, self._cluster_time(view), targets)
        programs = (*handler.programs(command, view), *first)
        goal: Goal = partial(handler.task, command)
        if isinstance(command, PauseNode | StopNode):
            goal = self._draining.limited(key, command, goal)
        elif isinstance(command, FenceNode):
            goal = partial(maintenance.fencing_task, command, view)
        if waits_for(command) == ANY or isinstance(command, ManageRole | CleanUp):
            await self._supervisor.protect(view, self._cluster_time(view))
        before = self._state
        await self.start_operation(key, programs, goal, node.name if node else "", handler.deadline_s)
        leaving = self.harm_checks.leaving.get(key)
        if leaving and key in self._operations.goals and (undo := command.undo(before)):
            self._queue.record_sent(key, *leaving)
            self._supervisor.settings.follow(key, undo, leaving, view)

    async def _resume(self, key: str, command: ResumeNode, view: View, goal: Callable[..., Task]) -> None:
        """Resume a node, in one or two steps. Steps that were taken before a restart of the console are skipped."""
        at = self._cluster_time(view)
        ended = self._operations.ended_keys()
        planned = drains.plan_failbacks(key, command, view, at)
        refused = await self.harm_checks.failbacks_refusal(command, drains.unwritten(planned, view), ended, view, at)
        failbacks = [move for move in planned if move.role not in refused]
        async with self._draining.lock:
            await self._supervisor.protect(view, at)
            for argv in drains.resume(key, command, failbacks, view, at, ended):
                await self._executor.change_or_raise(argv, accepted_codes=(EXISTS,))
        if drains.needs_second_step(command, view):
            self.harm_checks.confirmations.forget(key)  # a refusal would leave the node half resumed
            self._queue.queued[key] = QueuedRequest(key, ANY, partial(self.submit, key, command), command=command)
        else:
            resumed = partial(goal, key, command, self._operations.ended)
            skipped = drains.not_migratable(command, view)
            self._operations.goals[key] = partial(drains.with_staying_roles, resumed, command.node, refused, skipped)

    async def stop_role(self, key: str, role: str, stopping: Mapping[str, str]) -> None:
        """Take a role offline, with other parameters for the stop of its virtual machines than usual."""
        view = self._trusted_view()
        reason = self.refusal(StopRole, Key("role", role))
        unit = move_results.find_unit(view, role)
        if reason or unit is None:
            raise Refused(reason)
        if self._has_to_wait(QueuedRequest(key, role, partial(self.stop_role, key, role, stopping)), view):
            return
        await self._clear_ended((role,), view)
        until = lease_end(self._cluster_time(view))
        changes = [(overrides.stop_label(key), overrides.of_stop(unit, stopping), until, None)]
        handler = commands.HANDLERS[StopRole]
        command = StopRole(role)
        programs = (overrides.create(changes, view.cib), *handler.programs(command, view))
        async with self._without_harm(key, command, view):
            await self.start_operation(key, programs, partial(handler.task, command))

    async def cancel(self, key: str) -> None:
        """Cancel an operation. Waiting requests are dropped; a move is cancelled during the next observations (see
        `move_cancellation`). Raises Refused or Unreachable if a drain cannot be cancelled yet."""
        if key in self._operations.drains:
            await self._cancel_drain(key)
        elif request := self._queue.queued.pop(key, None):
            self._operations.end(key, Task(Phase.CANCELLED))
            with contextlib.suppress(TransportError, Refused):
                for argv in drains.discard_record(request.command, self.chosen.view) if self.chosen else ():
                    await self._executor.change(argv)
        else:
            self._cancelled_moves.add(key)

    async def _cancel_drain(self, key: str) -> None:
        """Resume the node as soon as no migration is in progress. Until then, do not report the drain as completed."""
        if key not in self._operations.drains:  # the node was resumed while this waited
            return
        command = ResumeNode(self._operations.drains[key], Failback.NONE)
        view = self._trusted_view()
        if reason := self.refusal(ResumeNode, command.subject):
            raise Refused(reason)
        self._queue.queued.pop(key, None)
        self._operations.goals[key] = partial(drains.cancelled_drain_task, key, command, self._operations.ended)
        if self._has_to_wait(queued_request(key, command, view, partial(self._cancel_drain, key)), view):
            return
        self._queue.record_sent(key, *roles_moved_by(command, view))
        async with self._checking:
            if reason := await self.harm_checks.command_refusal(command, view, self._cluster_time(view)):
                name = node_name(command.node, view)
                why = to_parameter([reason])
                self._operations.refuse({key: say("drain-ended-node-paused", node=name, why=why)})
            else:
                await self._resume(key, command, view, drains.cancelled_drain_task)

    async def cancel_move(self, key: str, role: str) -> None:
        """Cancel the move of a role, as an operation of its own. Raises Refused or Unreachable."""
        if key in self._operations:
            return
        if reason := self.cancel_refusal(role):
            raise Refused(reason)
        queued = self._queue.queued_move(role)
        move = queued.move if queued else self._open_move(role)
        assert move is not None
        await self.cancel(move.key)
        self._operations.goals[key] = partial(move_cancellation.cancellation_task, move, self._operations.ended)

    async def close(self) -> None:
        self.observation_trigger.cancel()
        await asyncio.gather(self._cleanup.close(), self._background.close(), self._patch_commands.close())
        await self._sending.close()
        await self._notifications.close()
        await self._observer.close()
        await self._close_transports()
