"""Asks Hyper-V about backups just before a call, and waits for their end."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import UTC, datetime

from clustermgr.backends.windows.acting.endings import Cancelled, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.observing.timing import DEFAULT_LIMIT_SECONDS
from clustermgr.backends.windows.procedures.hypervisors import ask, has_tables, responds, runs_machines
from clustermgr.backends.windows.reads import Part
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.placement import backups
from clusters.domain.placement.leaving_nodes import is_serving
from clusters.domain.state import State
from clusters.domain.states import RoleType

PAUSES_PER_READ = 20  # a minute. Meanwhile the observer follows the backup
SINCE = "waits for backups since"


async def wait_for_backups(
    run: Run, read: Callable[[], Awaitable[object]], find: Callable[[State], list[Role]]
) -> None:
    """Return when `find` names no role directly after `read`. Raises Failed after the time limit, or Cancelled.

    Only the beginning is stored, so that Hyper-V is queried again after a restart.
    """
    await read()
    while roles := find(run.state):
        since = run.remember(SINCE, lambda: datetime.now(UTC))
        if datetime.now(UTC) - since >= backups.MAX_WAIT:
            run.forget(SINCE)
            raise Failed(backups.waited_in_vain(roles))
        await run.save()
        async with run.cancellable():
            await _pause(run, find)
            await read()
        if run.is_cancel_requested:
            raise Cancelled(say("cancelled-by-user"))
        run.report(backups.waiting_for(find(run.state)), is_waiting=bool(find(run.state)))
    run.forget(SINCE)


async def _pause(run: Run, find: Callable[[State], list[Role]]) -> None:
    for _ in range(PAUSES_PER_READ):
        if run.is_cancel_requested or not (roles := find(run.state)):
            return
        run.report(backups.waiting_for(roles), is_waiting=True)
        await run.pause(run.timing.longest_check_s)


async def read_node(run: Run, node: str) -> None:
    """Read the machines and checkpoints of a node, and the states of the machines on its shared volumes.

    Without an answer, what was last seen counts: a node whose Hyper-V hangs is one that needs a drain.
    """
    if any(role.type is RoleType.VIRTUAL_MACHINE for role in run.state.roles_on(node)):
        await _read(run, node, Part.HOST)
    await read_volumes(run, backups.coordinated_by(run.state, node))


async def read_volumes(run: Run, volumes: set[str]) -> list[str]:
    """Read the machines on these volumes, and return their nodes that are in service but have not answered."""
    users = backups.users_of(run.state, volumes, run.state.all(Role)) if volumes else []
    nodes = sorted({role.owner for role in users})
    results = await asyncio.gather(*(_read(run, node, Part.LOCAL_MACHINES) for node in nodes))
    return [node for node, is_read in zip(nodes, results, strict=True) if not is_read and is_serving(run.state, node)]


async def _read(run: Run, node: str, part: Part) -> bool:
    """Return whether the node has listed its machines. Without rights, the table is only empty."""
    with suppress(Failed, TimeoutError):
        async with asyncio.timeout(DEFAULT_LIMIT_SECONDS):
            answer = await ask(run, node, part) if await responds(run, node) else None
            if answer and has_tables(answer, "machines"):
                return bool(answer.records("machines")) or not runs_machines(run.state, node)
    return False
