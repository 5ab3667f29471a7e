"""Live migrates virtual machines (F01-F06). The cluster copies the memory, and queues what exceeds a node's limit."""

from clustermgr.backends.windows.acting.checks import Check, View, existing
from clustermgr.backends.windows.acting.endings import Declined, NoEffect
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.moves import UNDER_WAY as STAGES
from clustermgr.backends.windows.hyperv.procedures.migrating.calls import (
    WRONG_STATE,
    send_cancellation,
    send_live_migration,
)
from clustermgr.backends.windows.hyperv.procedures.migrating.events import MigrationLogs, has_own_errors
from clustermgr.backends.windows.hyperv.procedures.migrating.results import confirm_no_restart, why_it_stayed
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.role_moves import (
    ARRIVED,
    MovePlan,
    choose_target,
    move_group,
    moving,
    plan_move,
    wanted_node,
)
from clustermgr.backends.windows.procedures.role_progress import Standstill, lost_node, shows_attempt
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.migration_networks import migration_refusal
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import LIVE_STATUSES, RoleStatus
from vms.domain.commands import LiveMigrate
from vms.domain.conditions import OWNER_ONLY
from vms.domain.items import MigrationState, Power, VirtualMachine

ARRIVED_THERE = "arrived"
LEFT_THE_QUEUE = "left the queue"
STAYED = "stayed"
NO_SIGN = "no sign"
OVERDUE = "overdue"


@handles(LiveMigrate)
async def live_migrate(run: Run, command: LiveMigrate) -> Message:
    """A migration to the best node begins again if that node was paused while it waited."""
    while (result := await _migrate(run, command)) is None:
        run.forget("move: plan", "logs", "migrate", "end")
    return result


async def _migrate(run: Run, command: LiveMigrate) -> Message | None:
    """Return a remark on the success, or None if the machine needs another target."""
    plan = await plan_move(run, command.role, lambda role: _choose(run, role, command))
    machine = run.original(VirtualMachine, command.role)
    if machine.power in OWNER_ONLY:  # P25
        await move_group(run, plan.before, plan.target)
        return NOTHING
    async with moving(run, plan.before, plan.target):
        migration = Migration(run, plan, await run.group_name(machine.id))
        logs = await MigrationLogs.opened(run, plan, machine)
        await send_live_migration(run, plan)
        async with run.cancellable(migration.cancel):
            end = await run.step("end", lambda: migration.follow(logs))
        is_cancelled = run.is_cancel_requested or machine.id in run.own_moves.cancelled
    if end == LEFT_THE_QUEUE and not (is_cancelled or command.fixed_node) and _has_lost_target(run.state, plan):
        return None
    if end != ARRIVED_THERE:
        raise await why_it_stayed(run, plan, logs, is_cancelled=is_cancelled, was_only_queued=end == LEFT_THE_QUEUE)
    await confirm_no_restart(run, plan, logs)
    return migration.not_cancelled if run.is_cancel_requested else NOTHING


def _has_lost_target(state: State, plan: MovePlan) -> bool:
    has_stayed = existing(state, Role, plan.before.id).owner == plan.before.owner
    return has_stayed and existing(state, Node, plan.target).paused


class Migration:
    """Follows a live migration that the cluster has accepted. `not_cancelled` says why it went on after a request."""

    def __init__(self, run: Run, plan: MovePlan, group_name: str) -> None:
        self.not_cancelled = say("hyperv-cancelled-too-late")
        self._run = run
        self._before = plan.before
        self._target = plan.target
        self._of_stage = Read(Part.MOVES, groups=(group_name,))
        self._standstill = Standstill()
        self._statuses: set[str] = set()
        self._is_late = False
        self._had_stage = False
        self._read_logs_after_s = 0.0

    async def follow(self, logs: MigrationLogs) -> str:
        """Return how the migration has ended. If it fails between two reads, only the logs may show that."""
        check: Check[str | None] = Check(self.end, [self._before.id], self.reads)
        while (end := await self._run.watch(check)) in (NO_SIGN, OVERDUE):
            if has_own_errors(await logs.events()):
                return STAYED
            if end == OVERDUE:
                raise NoEffect
        return end

    def reads(self, state: State) -> list[Read]:
        """Return the read for the stage, but not for the hundreds of migrations that may wait."""
        status = existing(state, Role, self._before.id).status
        is_unreported = status != RoleStatus.QUEUED and (
            self._statuses == {RoleStatus.QUEUED} or (self._is_late and not self._statuses)
        )
        return [self._of_stage] if status == RoleStatus.LIVE_MIGRATING or is_unreported else []

    def end(self, view: View) -> str:
        """Report the progress, and return how the migration has ended, or ""."""
        role = view.item(Role, self._before.id)
        is_under_way = role.status in LIVE_STATUSES
        is_served = not lost_node(view.state, role.owner)
        is_online = role.state in ARRIVED.get(self._before.state, {RoleState.ONLINE})
        if role.owner == self._target and role.status != RoleStatus.LIVE_MIGRATING and is_online and is_served:
            return ARRIVED_THERE
        # The next migration, such as that of a drain, may have begun on another node.
        is_ours = is_under_way and role.owner in (self._before.owner, self._target)
        if is_ours:
            self._statuses.add(role.status)
            self._report(view, role)
        self._is_late |= view.is_late
        has_stage = self._has_only_a_stage(view)
        self._had_stage |= has_stage
        is_working = is_served and (is_ours or has_stage or role.state is RoleState.PENDING)
        if not self._standstill.is_reached(view, is_working=is_working, has_proof=True):  # the proof follows
            return ""
        if not (self._standstill.has_begun or self._shows_attempt(view)):
            return self._without_sign(view)
        return LEFT_THE_QUEUE if self._statuses == {RoleStatus.QUEUED} and not self._had_stage else STAYED

    async def cancel(self) -> None:
        """Windows also answers "wrong state" before the migration has begun."""
        role = self._before.id
        await self._run.wait("begun", Check(lambda view: view.item(Role, role).status in LIVE_STATUSES, [role]))
        try:
            await send_cancellation(self._run, role)
        except Declined as refusal:
            self.not_cancelled = self.not_cancelled if refusal.win32 == WRONG_STATE else refusal.message

    def _has_only_a_stage(self, view: View) -> bool:
        """Return whether the migration is in progress, although the status of its resource has never said so."""
        stages = (row.code("MigrationState") for row in view.records("moves"))
        return RoleStatus.LIVE_MIGRATING not in self._statuses and any(stage in STAGES for stage in stages)

    def _shows_attempt(self, view: View) -> bool:
        """The result that Windows keeps for a machine is no proof: it can be that of an earlier migration."""
        is_cancelled = self._before.id in self._run.own_moves.cancelled or self._run.remembers("cancel")
        return is_cancelled or shows_attempt(view.state, self._before, self._target)

    def _without_sign(self, view: View) -> str:
        """Ask for the logs at growing intervals: hundreds of migrations may wait."""
        if view.is_overdue:
            return OVERDUE
        if view.waited_s <= self._read_logs_after_s:
            return ""
        self._read_logs_after_s = 2 * view.waited_s
        return NO_SIGN

    def _report(self, view: View, role: Role) -> None:
        if role.status == RoleStatus.QUEUED:
            reason = self._run.own_moves.slots(view.state).limit_reached(role.owner, self._target)
            self._run.report(reason or say("windows-move-queued"), is_waiting=True)
            return
        machine = view.item(VirtualMachine, role.id)
        percent = machine.migration_progress
        self._run.report(_stage(machine, self._target), None if percent is None else percent / 100)


def _stage(machine: VirtualMachine, target: str) -> Message:
    if machine.migration is MigrationState.MOVE:
        return say("hyperv-migration-switching", target=target)
    if machine.migration is MigrationState.SETUP or not machine.migration_progress:
        return say("hyperv-migration-preparing", target=target)
    return say("hyperv-migration-copying", target=target)


def _choose(run: Run, role: Role, command: LiveMigrate) -> str:
    machine = run.original(VirtualMachine, role.id)
    if machine.power in OWNER_ONLY:
        return choose_target(run, role, wanted_node(run, role, command))
    if machine.power is not Power.RUNNING:
        refuse(say("state-unknown") if machine.power is Power.UNKNOWN else say("invalid-state", power=machine.power))
    target = choose_target(run, role, wanted_node(run, role, command, ArrivalMethod.LIVE), ArrivalMethod.LIVE)
    refuse(migration_refusal(run.state, role.owner, target))
    return target
