"""Continues drains, one step per observation, while their operations are open (see `acting.emptying`).

After the end of its operation, a node stays paused, and nothing more leaves it or stops there.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.acting import maintenance
from clustermgr.backends.pacemaker.acting.emptying import last_step, next_step, node_in_service
from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.acting.migration_queue import ANY, MigrationQueue
from clustermgr.backends.pacemaker.acting.operation_tracker import Goal, OperationTracker
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.forecasting.harm_checks import HarmChecks
from clustermgr.backends.pacemaker.observing.queries import query_node
from clustermgr.backends.pacemaker.parsing.node_bans import NodeBan, Purpose
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import emptying
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import Command, PauseNode, StopNode
from clusters.domain.items import key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from clusters.domain.state import State
from clusters.domain.states import DrainState

SUBMITTED_WITHIN_SECONDS = 60.0  # after a start of the console, open operations are submitted again within this time


class Draining:
    """Takes the steps of this console's operations. `lock` prevents that a node is paused while it is being resumed."""

    def __init__(
        self,
        executor: Executor,
        operations: OperationTracker,
        queue: MigrationQueue,
        checks: HarmChecks,
        silence_refusal: Callable[[Command, View], Awaitable[Message]],
        now: Callable[[], float] = time.monotonic,
    ) -> None:
        self.lock = asyncio.Lock()
        self._executor = executor
        self._operations = operations
        self._queue = queue
        self._checks = checks
        self._silence_refusal = silence_refusal
        self._now = now
        self._started_at = now()
        self._obstacles: dict[str, Message] = {}  # by operation key: why its next step is held back
        self._stops: dict[str, StopNode] = {}  # the last one of each node, with its accepted limits

    async def continue_all(self, view: View, transport: Transport, at: datetime) -> None:
        """Take the next step for each node. Raises TransportError."""
        obstacles = {}
        for ban in view.cib.node_bans:
            is_open = ban.key in self._operations.open_keys
            if any(True for _ in next_step(ban, view, is_open)) and self._may_continue(ban, view, at):
                async with self.lock:  # roles may have moved meanwhile, or the node was resumed
                    obstacles[ban.key] = await self._run(ban, await query_node(transport), at)
        self._obstacles = obstacles

    def limited(self, key: str, command: PauseNode | StopNode, goal: Goal) -> Goal:
        """Return a goal that also fails if the next step stays held back, and when the controller gives up."""
        if isinstance(command, StopNode):
            self._stops[command.node] = command
        deadline = self._now() + command.time_limit.total_seconds()

        def task_of(view: View) -> Task:
            task = goal(view)
            obstacle = self._obstacles.get(key)
            if task.phase is Phase.RUNNING and self._now() > deadline:
                return Task(Phase.FAILED, message=say("deadline-passed"))
            return Stalled(Phase.RUNNING, message=obstacle) if obstacle and task.phase is Phase.RUNNING else task

        return task_of

    def with_stopped_drains(self, state: State, view: View) -> State:
        """Return the state in which nodes are no longer being drained if the operation has ended."""
        last_bans = {ban.node: ban for ban in view.cib.node_bans if ban.purpose is Purpose.PAUSE}
        stopped = {node for node, ban in last_bans.items() if self._has_ended(ban.key)}
        return state.with_changes(
            (key_of(node), replace(node, drain=DrainState.FAILED, information=say("drain-unfinished", node=node.name)))
            for node in state.nodes()
            if node.name in stopped and node.drain is DrainState.DRAINING
        )

    def _has_ended(self, key: str) -> bool:
        is_waiting = key in self._operations.open_keys or key in self._queue.queued or key in self._queue.submitting
        is_known = key in self._operations.ended or self._now() - self._started_at > SUBMITTED_WITHIN_SECONDS
        return self._operations.is_own(key) and is_known and not is_waiting

    def _may_continue(self, ban: NodeBan, view: View, at: datetime) -> bool:
        """Return whether nothing migrates, except the roles that have left. The constraint of an ended stop is only
        deleted, with the other leftovers."""
        is_needed = ban.purpose is Purpose.PAUSE or ban.key in self._operations.open_keys
        ended = {*self._operations.ended, ban.key}
        return is_needed and self._operations.is_own(ban.key) and not self._queue.migrating_roles(ANY, view, at, ended)

    async def _run(self, ban: NodeBan, view: View, at: datetime) -> Message:
        """Take the next step, or return what holds it back."""
        programs = list(next_step(ban, view, ban.key in self._operations.open_keys))
        if obstacle := await self._obstacle(ban, programs, view, at):
            return obstacle
        node = node_in_service(ban, view)
        is_stop = maintenance.STOP_SERVICE in programs
        if node and is_stop and (reason := await self._silence_refusal(self._stop_of(node.id), view)):
            # No obstacle: that would disappear when the cluster notices the crash, and the node would stop after all.
            self._operations.refuse({ban.key: reason})
            return NOTHING
        for program in programs:
            try:
                await self._executor.change(program, on_node=ban.node if program == maintenance.STOP_SERVICE else "")
            except Refused as refusal:
                self._operations.refuse({ban.key: refusal.message})
                break
        return NOTHING

    def _stop_of(self, node: str) -> StopNode:
        return self._stops.get(node) or StopNode(node)

    async def _obstacle(self, ban: NodeBan, programs: list[Argv], view: View, at: datetime) -> Message:
        node = node_in_service(ban, view)
        if node is None or not programs:
            return NOTHING
        if programs == list(last_step(ban, node, view)):
            return await self._checks.emptied_node_refusal(node.id, view)
        if programs == [emptying.write(emptying.updated(ban, view))] and emptying.released_roles(ban, view):
            # The dialog has said that these roles stay, so none may restart or stop.
            pause = PauseNode(node.id, needs_proof=True)
            return await self._checks.command_refusal(pause, view, at, may_restart=False)
        return NOTHING
