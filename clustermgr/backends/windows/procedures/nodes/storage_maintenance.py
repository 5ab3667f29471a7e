"""Starts and ends storage maintenance mode for the drives of a node."""

from contextlib import nullcontext
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, step
from clustermgr.backends.windows.acting.endings import Failed, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import require, unmet
from clustermgr.backends.windows.procedures.pool_health import read_pools
from clusters.domain.actions import conditions as when
from clusters.domain.commands import SetStorageMaintenance
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.settling import unhealthy_volumes, why_unread
from clusters.domain.pools.states import DriveUsage, StorageStatus
from clusters.domain.state import State

LIMIT_SECONDS = 600.0
MAX_ENDINGS = 3  # the drives of a node that has just started appear one after the other


@handles(SetStorageMaintenance)
async def set_storage_maintenance(run: Run, command: SetStorageMaintenance) -> None:
    await require(run, partial(_refusal, command))
    await (_start if command.on else _end)(run, command.node)


def _refusal(command: SetStorageMaintenance, state: State) -> Message:
    if not has_direct_storage(state):
        return say("no-storage-pool")
    node = state.find(Node, command.node)
    if command.on and node and not node.paused:
        return say("windows-storage-mode-needs-pause", node=node.id)
    return unmet(state, command.subject, when.node_in_service, *([when.node_not_draining] if command.on else []))


async def _start(run: Run, node: str) -> None:
    """Windows can fail halfway. Drives that stay in the mode keep every volume degraded, and prevent every drain."""
    is_done, refusal = await run.step("before", partial(_before_start, run, node))
    if refusal:
        raise Failed(refusal)
    if is_done or not (failure := await run.step("started", partial(_change, run, "start", node, on=True))):
        return
    try:
        await _end(run, node)
    except Failed as failed:
        why = to_parameter([failure, failed.message])
        raise Failed(say("windows-storage-mode-not-started", node=node, why=why)) from failed
    if failure.code == "storage-degraded":
        raise Failed(failure)
    raise Failed(say("windows-storage-mode-undone", node=node, why=to_parameter([failure])))


async def _before_start(run: Run, node: str) -> tuple[bool, Message]:
    """Return whether the drives are in the mode already, and why they must not enter it."""
    if unread := await read_pools(run) or why_unread(run.state):
        return False, unread
    if _has_started(run.state, node):
        return True, NOTHING
    return False, say("storage-degraded") if unhealthy_volumes(run.state) else NOTHING


async def _end(run: Run, node: str) -> None:
    """The call is sent also if no drive seems to be in the mode, or if none can be read."""
    for number in range(1, MAX_ENDINGS + 1):
        failure = await run.step(f"ended {number}", partial(_change, run, f"end {number}", node, on=False))
        if not failure:
            return
    raise Failed(say("windows-storage-mode-not-ended", node=node, why=to_parameter([failure])))


async def _change(run: Run, name: str, node: str, *, on: bool) -> Message:
    """Return NOTHING when the drives show the change, otherwise the reason. A refusal can be that of a repetition."""
    call = Call((step("Set-WsfcStorageMaintenance", Id=node, Enabled=on),), other_than=node, limit_s=LIMIT_SECONDS)
    failure = NOTHING
    try:
        with nullcontext() if on else run.cleaning_up():
            await run.send(name, call)
    except (Failed, Unknown) as ended:
        failure = ended.message
    is_reached = _has_started if on else _has_ended
    end = clock.monotonic() + run.timing.unanswered_s
    while not (unread := await read_pools(run)):
        if is_reached(run.state, node) and (not failure or _is_understood(run.state, node)):
            return NOTHING
        if failure or clock.monotonic() >= end:
            break
        await run.pause(run.timing.longest_check_s)
    return failure or unread or say("windows-call-without-effect")


def _drives(state: State, node: str) -> list[PhysicalDisk]:
    return [one for one in state.all(PhysicalDisk) if one.node == node and one.usage is not DriveUsage.RETIRED]


def _has_started(state: State, node: str) -> bool:
    drives = [one for one in _drives(state, node) if not one.is_lost]
    if not drives:  # a node may have none, but then all others must be known to be elsewhere
        return all(one.node or one.is_lost for one in state.all(PhysicalDisk))
    return all(StorageStatus.IN_MAINTENANCE in one.status for one in drives)


def _has_ended(state: State, node: str) -> bool:
    """A lost drive would return in the mode, so it counts too. So does one whose node is unknown."""
    drives = _drives(state, node)
    have_returned = not drives or not all(one.is_lost for one in drives)
    return have_returned and not any(one.is_in_maintenance for one in (*drives, *_drives(state, "")))


def _is_understood(state: State, node: str) -> bool:
    """A status that the console does not know may be the mode."""
    drives = (*_drives(state, node), *_drives(state, ""))
    return all(one.status and set(StorageStatus).issuperset(one.status) for one in drives)
