"""Quick migrates virtual machines: saves the memory, changes the owner node, and restores it (F07-F09, F15)."""

from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Ended, Failed, NoEffect, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.migrating.calls import is_about_the_session, send_migration
from clustermgr.backends.windows.hyperv.procedures.migrating.events import (
    MigrationLogs,
    cause_of,
    has_own_errors,
    with_events,
)
from clustermgr.backends.windows.hyperv.procedures.migrating.results import has_restarted, restart_message
from clustermgr.backends.windows.hyperv.procedures.offline_action import change_offline_action
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.role_moves import (
    MovePlan,
    choose_target,
    moving,
    plan_move,
    send_move,
    wait_for_arrival,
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


@handles(QuickMigrate)
async def quick_migrate(run: Run, command: QuickMigrate) -> None:
    def choose(role: Role) -> str:
        refuse(can_quick_migrate(ActionContext(run.state), Key(Role.kind, role.id)))
        return choose_target(run, role, command.target)

    plan = await plan_move(run, command.role, choose)
    machine = run.original(VirtualMachine, command.role)
    async with moving(run, plan.before, plan.target, RoleStatus.QUICK_MIGRATING):
        logs = await MigrationLogs.opened(run, plan, machine)
        try:
            await send_migration(run, plan, "Quick")
        except Declined as refusal:
            if not is_about_the_session(refusal):
                raise
            await _move_saved(run, plan, logs, machine.offline_action)
        else:
            await _wait(run, plan, logs)


async def _move_saved(run: Run, plan: MovePlan, logs: MigrationLogs, former: OfflineAction) -> None:
    """Do the same with a move, during which the offline action is Save.

    The former one returns, unless the move may still begin: it would then turn off or shut down the machine.
    """
    role = plan.before.id

    async def move() -> tuple[str, Message]:
        """The result is stored: after a restart, the move must not begin when the former action is back."""
        is_saving = former == OfflineAction.SAVE
        try:
            if not is_saving:
                await change_offline_action(run, role, OfflineAction.SAVE, "save")
                is_saving = True
            await send_move(run, plan.before, plan.target)
            await _wait(run, plan, logs)
        except Ended as ended:
            if isinstance(ended, Declined) and not is_saving:
                raise  # nothing has changed
            return ended.phase, ended.message
        return "", NOTHING

    phase, message = await run.step("move saved", move)
    if former != OfflineAction.SAVE and run.state.find(Role, role):
        if phase == Unknown.phase and run.has_sent("move"):
            left = say("hyperv-offline-action-not-restored", action=former.name.lower())
            raise Unknown(say("hyperv-quick-migration-incomplete", why=to_parameter([message, left])))
        await _restore(run, role, former, message or say("hyperv-quick-migrated", node=plan.target))
    if phase:
        raise ENDINGS[phase](message)


async def _restore(run: Run, role: str, former: OfflineAction, result: Message) -> None:
    try:
        await change_offline_action(run, role, former, "former action")
    except (Failed, Unknown) as failure:
        left = say("hyperv-offline-action-not-restored", action=former.name.lower())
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
    has_memory = run.original(VirtualMachine, plan.before.id).power not in OWNER_ONLY
    if has_memory and (lost := lost_node(run.state, plan.before.owner)) and await has_restarted(run, plan):
        raise Failed(with_events(restart_message(plan, lost), await logs.events()))
