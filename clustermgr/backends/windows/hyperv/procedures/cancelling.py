"""Cancels live migrations, also those that the cluster has started itself (D03, D04)."""

from contextlib import suppress

from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Declined, Failed, Unread
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.migrating.calls import WRONG_STATE, send_cancellation
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import LIVE_STATUSES
from vms.domain.commands import CancelMigration


@handles(CancelMigration)
async def cancel_migration(run: Run, command: CancelMigration) -> None:
    role = command.role

    async def find_source() -> str:
        found = (await run.read(roles=(role,))).item(Role, role)
        if found.status not in LIVE_STATUSES:
            raise Failed(say("no-migration"))
        return found.owner

    def has_ended(view: View) -> bool:
        found = view.item(Role, role)
        if found.owner != source:
            raise Failed(say("too-late-to-cancel"))
        return found.status not in LIVE_STATUSES and found.state is not RoleState.PENDING

    source = await run.step("source", find_source)
    run.own_moves.cancelled.add(role)  # before the call, whose effect can be read earlier than its answer
    try:
        await send_cancellation(run, role)
    except Failed as failure:
        run.own_moves.cancelled.discard(role)
        if isinstance(failure, Declined) and failure.win32 == WRONG_STATE:
            has_stayed = has_ended(await run.read(roles=(role,)))
            raise Failed(say("no-migration") if has_stayed else say("too-late-to-cancel")) from failure
        raise
    await run.wait("end", Check(has_ended, [role]))
    with suppress(Unread):
        await run.read(Read(Part.MOVES, groups=(await run.group_name(role),)))
