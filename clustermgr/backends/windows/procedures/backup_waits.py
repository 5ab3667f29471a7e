"""Asks Hyper-V about backups just before a call, and waits for their end."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.endings import Cancelled, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.observing.timing import DEFAULT_LIMIT_SECONDS
from clustermgr.backends.windows.procedures.goals import refuse, rows
from clustermgr.backends.windows.procedures.hypervisors import ask, has_tables, responds, runs_machines
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import Disk, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import backups
from clusters.domain.placement.leaving_nodes import is_serving
from clusters.domain.state import State
from clusters.domain.states import DiskState, RoleType
from clusters.domain.text.name_lists import listed

PAUSES_PER_READ = 20  # a minute. Meanwhile the observer follows the backup
SINCE = "waits for backups since"
MOUNTED = (DiskState.ONLINE, DiskState.REDIRECTED)
Find = Callable[[State], Sequence[backups.BackedUp]]


async def wait_for_backups[T](run: Run, read: Callable[[], Awaitable[T]], find: Find) -> T:
    """Return the result of the `read` after which `find` is empty. Raises Failed after the time limit, or Cancelled.

    Only the beginning is stored, so that Hyper-V is queried again after a restart.
    """
    result = await read()
    while roles := find(run.state):
        since = run.remember(SINCE, clock.now)
        if clock.now() - since >= backups.MAX_WAIT:
            run.forget(SINCE)
            raise Failed(backups.waited_in_vain(roles))
        await run.save()
        async with run.cancellable():
            await _pause(run, find)
            result = await read()
        if run.is_cancel_requested:
            raise Cancelled(say("cancelled-by-user"))
        run.report(backups.waiting_for(find(run.state)), is_waiting=bool(find(run.state)))
    run.forget(SINCE)
    return result


async def _pause(run: Run, find: Find) -> None:
    for _ in range(PAUSES_PER_READ):
        if run.is_cancel_requested or not (roles := find(run.state)):
            return
        run.report(backups.waiting_for(roles), is_waiting=True)
        await run.pause(run.timing.longest_check_s)


async def require_no_backup(run: Run, node: str) -> None:
    """Raise Failed unless fresh answers show that no backup needs the node."""
    unread = await read_node(run, node)
    refuse(backups.refusal(backups.holding_node(run.state, node)) or without_proof(unread))


def without_proof(unread: Message) -> Message:
    return unread and say("backups-unproven", why=to_parameter([unread]))


async def read_node(run: Run, node: str) -> Message:
    """Read the backups of a node's machines and shared volumes. Return what has not answered, or NOTHING.

    For that part, the state keeps what was last seen.
    """
    has_machines = any(role.type is RoleType.VIRTUAL_MACHINE for role in run.state.roles_on(node))
    is_read = not (has_machines and is_serving(run.state, node)) or await _read(run, node, Part.HOST, "checkpoints")
    volumes = backups.coordinated_by(run.state, node)
    of_volumes = await read_volumes(run, volumes)
    silent = {*await read_users(run, volumes), *(() if is_read else (node,))}
    return say("backups-unread", nodes=",".join(sorted(silent))) if silent else of_volumes


async def read_volumes(run: Run, volumes: set[str]) -> Message:
    """Read the backup state of these volumes, and return for which it is missing, or NOTHING."""
    disks = [disk for disk in run.state.all(Disk) if disk.id in volumes and disk.state in MOUNTED]
    if not disks:
        return NOTHING
    with suppress(Failed, TimeoutError):
        async with asyncio.timeout(DEFAULT_LIMIT_SECONDS):
            found = rows(await run.read(Read(Part.STORAGE)), "volumes")
        known = {row.guid("Id") for row in found if row.number("BackupState") is not None}
        disks = [disk for disk in disks if disk.id not in known]
    return say("backup-state-unread", names=listed(disks)) if disks else NOTHING


async def read_users(run: Run, volumes: set[str]) -> list[str]:
    """Read the machines on these volumes, and return their nodes that are in service but have not answered."""
    users = backups.users_of(run.state, volumes, run.state.all(Role)) if volumes else []
    nodes = sorted({role.owner for role in users})
    results = await asyncio.gather(*(_read(run, node, Part.LOCAL_MACHINES) for node in nodes))
    return [node for node, is_read in zip(nodes, results, strict=True) if not is_read and is_serving(run.state, node)]


async def _read(run: Run, node: str, part: Part, *tables: str) -> bool:
    """Return whether the node has listed its machines. Without rights, the table is only empty."""
    with suppress(Failed, TimeoutError):
        async with asyncio.timeout(DEFAULT_LIMIT_SECONDS):
            answer = await ask(run, node, part) if await responds(run, node) else None
            if answer and has_tables(answer, "machines", *tables):
                return bool(answer.records("machines")) or not runs_machines(run.state, node)
    return False
