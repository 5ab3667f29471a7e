"""Writes the folder and the files of a new machine. The first file marks the others as the console's."""

import asyncio
import json
from base64 import b64decode

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, step
from clustermgr.backends.windows.acting.checks import Check
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.creation_plan import CreationPlan
from clustermgr.backends.windows.hyperv.procedures.discarding import Leftover, discard, remove_machines
from clustermgr.backends.windows.state.records import MB
from clusters.domain.messages import say
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.windows import windows_paths as paths
lazy from clustermgr.backends.cloud_init import seed_medium

COPY_SECONDS = 6 * 3600.0
MAX_COPY_TRIES = 240


def mark_of(command: CreateMachine) -> str:
    return paths.MARK_OF_EXISTING_DISK if command.source is DiskSource.EXISTING else paths.MARK_OF_NEW_DISK


async def clear_leftovers(run: Run, command: CreateMachine, plan: CreationPlan) -> None:
    """Delete what earlier attempts have left, apart from a disk that is as this command wants it."""
    for leftover in plan.leftovers:
        if await _is_same(run, command, plan, leftover):
            await remove_machines(run, leftover)
            if seeds := [path for path in leftover.files if paths.name_of(path) in paths.SEEDS]:
                await volume_files.delete_files(run, "former seed", *seeds)
        elif leftover.machines and leftover.mark != paths.MARK_OF_EXISTING_DISK:  # somebody may have used it since
            raise Failed(say("hyperv-other-unfinished-machine", name=command.machine, folder=leftover.folder))
        else:
            await discard(run, leftover)


async def open_folder(run: Run, command: CreateMachine, plan: CreationPlan) -> None:
    folder = paths.MachineFolder(plan.root, command.machine)
    await run.send("folder", Call((step("New-WsfcFile", Path=folder.path),), node=plan.node))
    await run.send("mark", _marking(command, plan))


async def create_disk(run: Run, command: CreateMachine, plan: CreationPlan) -> str:
    """Return the path of the machine's disk."""
    path = paths.MachineFolder(plan.root, command.machine).disk(command.image)
    path = command.image if command.source is DiskSource.EXISTING else path
    if await run.step("has disk", lambda: _is_there_and_unused(run, path)):
        return path
    if command.source is DiskSource.EXISTING:
        raise Failed(say("no-such-file", file=path))
    if command.source is DiskSource.TEMPLATE:
        await _copy_unless_cancelled(run, command.image, path, plan.node)
    else:
        steps = step("New-VHD", Path=path, SizeBytes=command.size_mb * MB, Dynamic=True, Confirm=False), NO_OUTPUT
        await run.send(
            "disk", Call(steps, node=plan.node, limit_s=volume_files.LONG_SECONDS), volume_files.has_file(path)
        )
    return path


async def create_seed(run: Run, command: CreateMachine, plan: CreationPlan) -> str:
    """Return the path of the medium with the first account of a cloud image, or "" if it needs none."""
    if not (command.user or command.ssh_key or command.password_hash):
        return ""
    path = paths.MachineFolder(plan.root, command.machine).file(paths.SEED)
    medium = seed_medium(command.machine, plan.mac, command.user, command.ssh_key, command.password_hash)
    call = Call((step("New-WsfcFile", Path=path, Content=b64decode(medium)),), node=plan.node)
    await run.send("seed", call, volume_files.has_file(path))
    return path


def _marking(command: CreateMachine, plan: CreationPlan) -> Call:
    """The node refuses this if the mark is there with another content."""
    content = json.dumps([command.source, paths.compared(command.image), command.size_mb]).encode()
    path = paths.MachineFolder(plan.root, command.machine).file(mark_of(command))
    return Call((step("New-WsfcFile", Path=path, Content=content),), node=plan.node)


async def _is_same(run: Run, command: CreateMachine, plan: CreationPlan, leftover: Leftover) -> bool:
    if (leftover.folder, leftover.mark) != (paths.MachineFolder(plan.root, command.machine).path, mark_of(command)):
        return False
    try:
        await run.send("former mark", _marking(command, plan))
    except Declined as declined:
        if declined.error_id != "WsfcFileExists":
            raise
        return False
    return True


async def _is_there_and_unused(run: Run, path: str) -> bool:
    if paths.compared(path) not in await volume_files.files_in(run, paths.folder_of(path)):
        return False
    await volume_files.require_unused(run, path)
    return True


async def _copy_unless_cancelled(run: Run, template: str, path: str, node: str) -> None:
    """The node may finish the copy nevertheless. The mark covers that file too."""

    async def stop_waiting() -> None:
        limit.reschedule(0)

    try:
        async with run.cancellable(stop_waiting), asyncio.timeout(None) as limit:
            await _copy(run, template, path, node)
    except TimeoutError:
        raise Cancelled(say("cancelled-by-user")) from None


async def _copy(run: Run, template: str, path: str, node: str) -> None:
    """After a lost connection, the node may still be copying, and then has the unfinished file open."""
    call = Call((step("New-WsfcFile", Path=path, Source=template),), node=node, limit_s=COPY_SECONDS)
    for attempt in range(1, MAX_COPY_TRIES + 1):
        try:
            await run.send(f"copy {attempt}", call, volume_files.has_file(path))
        except Declined as declined:
            if declined.error_id != "IOException" or attempt == MAX_COPY_TRIES:
                raise
            if not await run.step(f"copy {attempt}: has begun", lambda: _has_begun(run, path)):
                raise
            await run.wait(f"copy {attempt}: pause", Check(lambda view: view.is_late))
        else:
            return


async def _has_begun(run: Run, path: str) -> bool:
    """Windows deletes the beginning of a copy that fails, for example because the volume is full."""
    files = await volume_files.files_in(run, paths.folder_of(path))
    return bool(volume_files.present((path, path + paths.PART), files))
