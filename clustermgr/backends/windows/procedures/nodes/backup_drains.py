"""Drains a node between backups: it waits for those that run, and drains again if a new one has kept a machine."""

from collections.abc import Awaitable, Callable
from functools import partial

from clustermgr.backends.windows.acting.checks import Check, View, existing
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.backup_waits import read_node, wait_for_backups
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.placement import backups
from clusters.domain.state import State

LOCKED = 5960  # Win32
MAX_DRAINS = 5
STEPS = ("refusal", "drain", "resume", "resume ended", "drain again", "has begun")
"""Those of a drain that has failed."""


async def drain_between_backups(run: Run, node: str, drain: Callable[[], Awaitable[None]]) -> None:
    backed_up = set[str]()  # a short backup can be over when the drain ends

    def note(view: View) -> None:
        backed_up.update(role.id for role in view.state.roles_on(node) if role.backup)

    for number in range(1, MAX_DRAINS + 1):
        if not run.has_sent("drain"):
            was_paused = existing(run.state, Node, node).paused
            await wait_for_backups(run, partial(read_node, run, node), partial(_awaited, node, was_paused))
        backed_up.clear()
        try:
            async with run.following(Check(note)):
                await drain()
        except Failed as failed:
            if number == MAX_DRAINS or not _has_kept_roles(failed):
                raise
            await read_node(run, node)
            if not any(role.backup or role.id in backed_up for role in run.state.roles_on(node)):
                raise
            run.forget(*STEPS, f"{Node.kind} {node}")
        else:
            return


def _awaited(node: str, was_paused: bool, state: State) -> list[Role]:
    roles = backups.holding_node(state, node)
    if roles and was_paused and not existing(state, Node, node).paused:
        raise Cancelled(say("windows-drain-resumed"))
    return roles


def _has_kept_roles(failed: Failed) -> bool:
    return failed.win32 == LOCKED if isinstance(failed, Declined) else failed.message.code == "windows-drain-stopped"
