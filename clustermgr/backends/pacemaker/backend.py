"""The backend of one Pacemaker cluster. It queries all nodes, trusts the view that has quorum, and sends commands with
Pacemaker's own programs. Observations show the results.

Moves are stored in the cluster's configuration (see `moving`). Other commands can be repeated, and are kept in memory
(see `commanding`).
"""

import asyncio
import contextlib
from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import datetime
from functools import partial

from clustermgr.backends.pacemaker.acting import (
    move_cancellation,
    move_results,
)
from clustermgr.backends.pacemaker.acting.background import SingleTask
from clustermgr.backends.pacemaker.acting.migration_queue import (
    ANY,
)
from clustermgr.backends.pacemaker.acting.waiting import is_anything_migrating
from clustermgr.backends.pacemaker.cluster import wall_time
from clustermgr.backends.pacemaker.commanding import CommandingCluster
from clustermgr.backends.pacemaker.forecasting import hand_back_checks
from clustermgr.backends.pacemaker.observing.failure_output import FailureOutput
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.powering import LastSeen
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, parent_key, read_moves
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.contract.backend import Observation, Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say
from clusters.domain.operations import ENDINGS, RUNNING, Phase, Task
from clusters.domain.values.delays import MAX_DELAY, MAX_DELAY_MINUTES
from clusters.domain.values.migration_transport import MigrationTransport

KEEP_ENDED_SECONDS = 3.0  # the constraint of an ended move stays that long, so that other consoles observe the end


class Pacemaker(CommandingCluster):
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
        super().__init__(transports, name, own, now, last_seen, patch_command)
        self._cleanup = SingleTask()
        self._failure_output = FailureOutput()
        self._leftovers = overrides.UnusedOverrides()
        self._trusted_at: datetime | None = None  # wall time of the last trusted view
        self.migration_transport = migration_transport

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

    async def close(self) -> None:
        self.observation_trigger.cancel()
        await asyncio.gather(self._cleanup.close(), self._background.close(), self._patch_commands.close())
        await self._sending.close()
        await self._notifications.close()
        await self._observer.close()
        await self._close_transports()
