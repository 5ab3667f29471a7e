"""Quick migrates virtual machines: saves the memory, changes the owner node, and restores it (F07-F09, F15)."""

from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Ended, Failed, NoEffect, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.temporary import TemporaryChange
from clustermgr.backends.windows.hyperv.procedures.migrating.calls import is_about_the_session, send_migration
from clustermgr.backends.windows.hyperv.procedures.migrating.events import (
    MigrationLogs,
    cause_of,
    has_own_errors,
    with_events,
)
from clustermgr.backends.windows.hyperv.procedures.migrating.results import has_restarted, restart_message
from clustermgr.backends.windows.hyperv.procedures.offline_action import (
    OFFLINE_ACTION,
    change_offline_action,
    read_offline_action,
    restore_offline_action,
)
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.node_failures import may_have_guest, note_owner, owner_failure, unconfirmed
from clustermgr.backends.windows.procedures.role_moves import (
    MovePlan,
    choose_target,
    moving,
    plan_move,
    send_move,
    wait_for_arrival,
    wanted_node,
)
from clustermgr.backends.windows.procedures.role_progress import lost_node
from clusters.domain.actions.definition import ActionContext
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.values.role_statuses import RoleStatus
from vms.domain.commands import QuickMigrate
from vms.domain.conditions import OWNER_ONLY, can_quick_migrate
from vms.domain.items import OfflineAction, VirtualMachine

ENDINGS: dict[str, type[Ended]] = {ending.phase: ending for ending in (Failed, Cancelled, Unknown)}


@handles(QuickMigrate, temporary=OFFLINE_ACTION)
async def quick_migrate(run: Run, command: QuickMigrate) -> None:
    def choose(role: Role) -> str:
        refuse(can_quick_migrate(ActionContext(run.state), Key(Role.kind, role.id)))
        return choose_target(run, role, wanted_node(run, role, command))

    plan = await plan_move(run, command.role, choose)
    machine = run.original(VirtualMachine, command.role)
    async with moving(run, plan.before, plan.target, RoleStatus.QUICK_MIGRATING):
        await note_owner(run, command.role)
        logs = await MigrationLogs.opened(run, plan, machine)
        try:
            await send_migration(run, plan, "Quick")
        except Declined as refusal:
            if not is_about_the_session(refusal):
                raise
            await _move_saved(run, plan, logs, machine.offline_action)
        else:
            await _wait(run, plan, logs)
        await _confirm_memory(run, plan, logs)


async def _move_saved(run: Run, plan: MovePlan, logs: MigrationLogs, former: OfflineAction) -> None:
    """Do the same with a move, during which the offline action is Save.

    The former one returns later if the move may still begin: it would then turn off or shut down the machine.
    """
    role = plan.before.id
    change = TemporaryChange(OFFLINE_ACTION.name, role, former.name)
    needs_change = run.has_sent("save") or (former != OfflineAction.SAVE and may_have_guest(plan.before))
    if needs_change:
        run.mark_temporary(change, "save", "move")

    async def move() -> tuple[str, Message]:
        """The result is stored: after a restart, the move must not begin when the former action is back."""
        is_saving = not needs_change
        try:
            if not is_saving:
                await change_offline_action(run, role, OfflineAction.SAVE, "save")
                is_saving = True
            if not run.has_sent("move"):
                await _require_saving(run, role)
            await send_move(run, plan.before, plan.target)
            await _wait(run, plan, logs)
        except Ended as ended:
            if isinstance(ended, Declined) and not is_saving:
                raise  # nothing has changed
            return ended.phase, ended.message
        return "", NOTHING

    phase, message = await run.step("move saved", move)
    if needs_change and run.state.find(Role, role):
        if phase == Unknown.phase and run.has_sent("move"):
            left = say("hyperv-offline-action-not-restored", action=former.name.lower())
            raise Unknown(say("hyperv-quick-migration-incomplete", why=to_parameter([message, left])))
        await _restore(run, change, message or say("hyperv-quick-migrated", node=plan.target))
    if phase:
        raise ENDINGS[phase](message)


async def _require_saving(run: Run, role: str) -> None:
    """Somebody may have restored the action, or started the machine, while the console was off."""
    action = await read_offline_action(run, role)
    if action is not OfflineAction.SAVE and may_have_guest(existing(run.state, Role, role)):
        raise Failed(say("hyperv-move-would-not-save"))


async def _restore(run: Run, change: TemporaryChange, result: Message) -> None:
    try:
        async with run.restoring(change):
            await restore_offline_action(run, change)
    except (Failed, Unknown) as failure:
        left = say("hyperv-offline-action-not-restored", action=change.former.lower())
        raise Failed(
            say("hyperv-quick-migration-incomplete", why=to_parameter([result, left, failure.message]))
        ) from None


async def _wait(run: Run, plan: MovePlan, logs: MigrationLogs) -> None:
    try:
        await wait_for_arrival(run, plan.before, plan.target)
    except NoEffect:
        if not has_own_errors(events := await logs.events()):
            raise
        why = to_parameter([cause_of(events) or say("windows-role-see-events")])
        stayed = say("windows-not-moved", node=plan.before.owner, target=plan.target, why=why)
        raise Failed(with_events(stayed, events)) from None
    except Failed as failure:
        events = await logs.events()
        cause = cause_of(events)
        message = say("hyperv-quick-migration-incomplete", why=to_parameter([failure.message, cause]))
        raise Failed(with_events(message if cause else failure.message, events)) from None


async def _confirm_memory(run: Run, plan: MovePlan, logs: MigrationLogs) -> None:
    """After a failure of the source, the cluster may have started the machine on the same target."""
    if run.original(VirtualMachine, plan.before.id).power in OWNER_ONLY:
        return
    lost = lost_node(run.state, plan.before.owner) or await owner_failure(run)
    if not lost:
        return
    restarted = await has_restarted(run, plan)
    if restarted is False:
        return
    if restarted and lost.code == "node-lost":
        raise Failed(with_events(restart_message(plan, lost), await logs.events()))
    raise unconfirmed(lost)
