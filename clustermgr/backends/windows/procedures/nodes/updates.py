"""Installs the updates of a drained node: runs its scheduled task in rounds, until Windows finds no more."""

from dataclasses import replace
from datetime import datetime
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Gate
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Ended, Failed, Unknown, Unread
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.node_failures import Position, read_joins
from clustermgr.backends.windows.procedures.nodes import update_task as task
from clustermgr.backends.windows.procedures.nodes.membership import has_left, is_member
from clustermgr.backends.windows.procedures.nodes.shutdowns import SLOWER as SLOWER_SHUTDOWN
from clustermgr.backends.windows.procedures.nodes.shutdowns import send_shutdown
from clustermgr.backends.windows.procedures.nodes.update_task import Report, TaskState
from clustermgr.backends.windows.procedures.pool_health import read_pools
from clustermgr.backends.windows.procedures.stop_gate import UPDATING, stop_gate
from clustermgr.backends.windows.state.editions import windows_update_refusal
from clustermgr.maintenance.domain.patching import updates
from clustermgr.maintenance.domain.patching.updates import (
    MAX_ROUNDS,
    Installation,
    UpdateOutcome,
    UpdateStep,
    WindowsUpdate,
    merged,
    with_installation,
)
from clusters.domain.commands import PatchNode
from clusters.domain.items import Node
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.settling import settling
from clusters.domain.requests.out_of_service import restart_refusal
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.emptied_nodes import is_emptied

RESTART_MINUTES = 30  # in `Timing.restart_s`
SLOWER = 3  # than other results, the task is read
Before = tuple[str, str, bool]
"""The last run of the task, the start of its last finished report, and whether it is running."""


@handles(PatchNode, limit=windows_update_refusal)
async def patch_node(run: Run, command: PatchNode) -> Message:
    """Windows cannot stop an installation safely, so a cancellation takes effect when the round has ended."""
    rounds = _Rounds(run, run.original(Node, command.node), command, stop_gate(run, command))
    run.remember(UPDATING, lambda: command.node)
    try:
        async with run.cancellable():
            return with_installation(await rounds.install(), rounds.installation)
    except Ended as ended:
        ended.message = with_installation(ended.message, rounds.installation)
        raise


class _Rounds:
    def __init__(self, run: Run, node: Node, command: PatchNode, gate: Gate) -> None:
        self.installation = Installation()
        self._run = run
        self._node = node
        self._minutes = command.return_minutes
        self._has_window = command.not_after is not None
        self._gate = gate
        self._limit_s = run.timing.restart_s * command.return_minutes / RESTART_MINUTES
        self._earlier: tuple[WindowsUpdate, ...] = ()  # of the rounds that have ended
        self._was_down = False  # since the cause of the next restart

    async def install(self) -> Message:
        for number in range(1, MAX_ROUNDS + 1):
            self.installation, self._earlier = replace(self.installation, round=number), self.installation.updates
            if await self._round() == task.UP_TO_DATE:
                self.installation = replace(self.installation, is_complete=True)
                count = sum(update.outcome in updates.INSTALLED for update in self.installation.updates)
                return say("windows-updates-installed", count=count) if count else say("windows-no-updates")
        raise Failed(say("windows-updates-remain", node=self._node.id, most=MAX_ROUNDS))

    async def _round(self) -> int:
        run = self._run
        node = self._node
        await self._require("may start")
        self._show(UpdateStep.SEARCHING)
        position = await run.step(self._name("log"), partial(read_joins, run, node, 0))
        before = await run.step(self._name("before"), self._before)
        if self._has_window:
            await task.leave_restart_to_console(run, self._name("no restart"), node.id)
        if before[2]:
            await run.adopt(self._name("running"))
        else:
            await task.start_task(run, self._name("start"), node.id, self._gate)
        self._was_down = False
        result, text, rows = await run.step(self._name("result"), partial(self._follow, before))
        self._add(tuple(WindowsUpdate(title, UpdateOutcome(outcome), error) for title, outcome, error in rows))
        is_accepted = True
        if result == task.NEEDS_RESTART:
            await self._require("may restart")
            self._was_down = False
            is_accepted = await send_shutdown(run, self._name("restart"), node, self._restart_gate, restart=True)
        if result in (task.RESTARTS, task.NEEDS_RESTART):
            await self._restart(position, is_accepted=is_accepted)
        elif result not in (task.UP_TO_DATE, task.INSTALLED):
            raise Failed(self._failure(result, text))
        return result

    async def _require(self, name: str) -> None:
        """Raise Cancelled, or Failed if the node must not restart now. The task restarts it without asking."""

        async def refusal() -> Message:
            if (await self._run.updating.check()).is_running:
                return say("windows-updates-during-updating", node=self._node.id)
            state, node = (view := await self._run.read(*COMPLETE)).state, view.item(Node, self._node.id)
            if node.state not in IN_SERVICE:
                return say("windows-updates-node-down", node=node.id)
            if not is_emptied(state, node):
                return say("windows-updates-need-drain", node=node.id)
            return await _restart_refusal(self._run, node.id)

        reason = await self._run.step(self._name(name), refusal)
        if self._run.remember(self._name(f"{name} cancelled"), lambda: self._run.is_cancel_requested):
            raise Cancelled(say("windows-updates-cancelled", node=self._node.id))
        if reason:
            raise Failed(reason)

    async def _restart_gate(self) -> datetime:
        """A stored step says nothing about the storage after the console has been away."""
        if has_direct_storage(self._run.state):
            refuse(await _restart_refusal(self._run, self._node.id))
        return await self._gate()

    async def _before(self) -> Before:
        found = await (self._read() if self.installation.round > 1 else task.read_task(self._run, self._node.id))
        is_ours = found.is_running and found.report.is_unfinished
        return found.last_run, "" if is_ours else found.report.started, found.is_running

    async def _follow(self, before: Before) -> tuple[int, str, list[tuple[str, str, str]]]:
        """Return the result of the task, with the message and the updates of its script.

        Times only tell runs apart: clocks differ, and some versions of Windows omit the seconds of the last run.
        """
        last_run, started, has_begun = before
        began = clock.monotonic()
        while True:
            is_late = clock.monotonic() - began >= self._run.timing.unanswered_s
            found = await self._read()
            report = found.report if found.report.started not in ("", started) else Report()
            has_begun |= found.is_running or found.last_run != last_run or bool(report.started)
            if has_begun and not found.is_running:
                break
            if is_late and not has_begun:
                raise Failed(say("windows-update-task-not-started", node=self._node.id))
            self._was_down = False  # the task is running, so an earlier outage was not its restart
            self._add(report.updates)
            self._show(report.step)
            await self._pause()
        if report.result is None:  # the script may have ended between the two reads
            report = last if (last := (await self._read()).report).started != started else Report()
        rows = [(update.title, update.outcome.value, update.error) for update in report.updates]
        return _result(found, report), report.message, rows

    async def _read(self) -> TaskState:
        """Wait for a node that restarts. WinRM can start minutes after the Cluster service."""
        began = clock.monotonic()
        while True:
            is_late = clock.monotonic() - began >= self._limit_s
            try:
                return await task.read_task(self._run, self._node.id)
            except (Declined, Unread) as error:
                known = self._run.state.find(Node, self._node.id)
                is_down = known is not None and known.state not in IN_SERVICE
                self._was_down |= is_down
                if is_late and is_down:
                    raise self._not_returned() from error
                if is_late:
                    raise Unknown(say("windows-result-unread", why=to_parameter([error.message]))) from error
                self.installation = replace(self.installation, step=UpdateStep.UNKNOWN)
                why = to_parameter([say("windows-updates-node-left") if is_down else error.message])
                self._report(say("windows-updates-unread", round=self.installation.round, why=why))
            await self._pause()

    async def _restart(self, position: Position | None, *, is_accepted: bool) -> None:
        at = self._run.remember(self._name("restarts at"), clock.now)
        self.installation = replace(self.installation, restarts=(*self.installation.restarts, at))
        await self._run.save()  # a node that restarts cannot tell its result again
        await self._run.step(self._name("returned"), partial(self._wait_for_return, position, is_accepted=is_accepted))
        await self._run.save()

    async def _wait_for_return(self, position: Position | None, *, is_accepted: bool) -> None:
        """Wait until the node has left, and is back. If the console has missed that, the node's log shows it."""
        run = self._run
        node = self._node
        began = clock.monotonic()
        was_gone = self._was_down
        while True:
            self._show(UpdateStep.RESTARTING)
            read_at = clock.monotonic()
            view = await run.search()
            was_gone |= has_left(view, node)
            if is_member(view, node) and position and not was_gone:
                newer = await read_joins(run, node, position[0])
                position = newer or position
                was_gone = bool(newer and newer[1])
                is_lost = not is_accepted and read_at - began >= SLOWER_SHUTDOWN * run.timing.unanswered_s
                if newer and is_lost and not was_gone:
                    raise Failed(say("windows-call-lost"))
            if was_gone and is_member(view, node):
                return
            if read_at - began >= self._limit_s:
                still_running = Unknown(say("windows-node-still-running", node=node.id))
                raise still_running if is_member(view, node) else self._not_returned()
            await run.pause_after_search(view, clock.monotonic() - read_at)

    def _failure(self, result: int, text: str) -> Message:
        node = self._node.id
        if result == task.SOME_FAILED:
            count = sum(update.outcome in updates.FAILED for update in self.installation.updates)
            return say("windows-updates-failed", node=node, count=max(count, 1))
        if result == task.STOPPED:
            return say("windows-update-task-stopped", node=node)
        if result == task.ERROR and text:
            return say("windows-update-task-error", node=node, text=text)
        return say("windows-update-task-failed", node=node, result=f"0x{result:X}")

    def _not_returned(self) -> Failed:
        return Failed(say("windows-updates-node-not-returned", node=self._node.id, most=self._minutes))

    def _add(self, of_round: tuple[WindowsUpdate, ...]) -> None:
        self.installation = replace(self.installation, updates=merged(self._earlier, of_round))

    def _show(self, step: UpdateStep) -> None:
        self.installation, number = replace(self.installation, step=step), self.installation.round
        self._report({
            UpdateStep.SEARCHING: say("windows-updates-searching", round=number),
            UpdateStep.DOWNLOADING: say("windows-updates-downloading", round=number),
            UpdateStep.INSTALLING: say("windows-updates-installing", round=number),
            UpdateStep.RESTARTING: say("windows-updates-restarting", round=number),
        }[step])  # fmt: skip

    def _report(self, message: Message) -> None:
        if self._run.is_cancel_requested:
            message = say("windows-updates-cancelling", why=to_parameter([message]))
        self._run.report(with_installation(message, self.installation))

    async def _pause(self) -> None:
        await self._run.pause(SLOWER * self._run.timing.longest_check_s)

    def _name(self, step: str) -> str:
        return f"round {self.installation.round}: {step}"


async def _restart_refusal(run: Run, node: str) -> Message:
    unread = await read_pools(run)
    storage = settling(run.state)
    return unread or (storage.why if storage.is_unknown else restart_refusal(run.state, node))


def _result(found: TaskState, report: Report) -> int:
    """The script's own result counts. Task Scheduler can report 0 for a run that a restart has interrupted, also
    before its first report."""
    if report.result is not None:
        return report.result
    return task.STOPPED if found.result == task.UP_TO_DATE else found.result
