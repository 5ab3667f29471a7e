"""Checks the commands for a Pacemaker cluster, and sends, queues or cancels them."""

import contextlib
from collections.abc import Callable, Iterable, Mapping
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
from clustermgr.backends.pacemaker.draining import Draining
from clustermgr.backends.pacemaker.forecasting import remaining_nodes
from clustermgr.backends.pacemaker.forecasting.node_choice import is_stopped
from clustermgr.backends.pacemaker.observing.event_reader import EventReader
from clustermgr.backends.pacemaker.observing.queries import EXISTS
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node, node_name
from clustermgr.backends.pacemaker.powering import LastSeen, PoweringCluster
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import MoveKind, lease_end
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.whole_cluster.refusals import single_start_refusal
from clusters.contract.backend import Refused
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
from clusters.domain.operations import Phase, Task
from clusters.domain.verdicts.steering import Arrival


class CommandingCluster(PoweringCluster):
    """The part of the Pacemaker backend that takes commands. Observations show their results."""

    def __init__(
        self,
        transports: Iterable[Transport],
        name: str,
        own: str,
        now: Callable[[], datetime],
        last_seen: LastSeen | None,
        patch_command: Argv,
    ) -> None:
        super().__init__(transports, name, own, now, last_seen)
        self._event_reader = EventReader()
        self._patch_commands = PatchCommands(patch_command, self.transports)
        self._draining = Draining(
            self._executor, self._operations, self._queue, self.harm_checks, self._silence_refusal
        )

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
        if command is ManageRole and self._is_paused_here(key.id):
            return say("role-paused-by-operation", role=key.id)
        return single_start_refusal(key.id, self._trusted_view(command)) if command is StartNode else NOTHING

    def _is_paused_here(self, role: str) -> bool:
        keys = overrides.pauses(role, self._trusted_view().cib).values()
        return any(key in self._operations.open_keys for key in keys)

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
