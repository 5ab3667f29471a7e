"""Moves the files of a virtual machine to another volume."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import asdict
from functools import partial
from typing import Any

from clustermgr.backends.windows.acting.checks import read_on
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.backup_gate import BackupRuns, read_backup
from clustermgr.backends.windows.hyperv.procedures.hyperv_jobs import has_jobs_table, is_running, jobs_of
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, read_once
from clustermgr.backends.windows.hyperv.procedures.membership import refresh_after_change
from clustermgr.backends.windows.hyperv.procedures.placed_machines import Placed, exact, read_machines
from clustermgr.backends.windows.hyperv.procedures.registration import register
from clustermgr.backends.windows.hyperv.procedures.storage_move import Progress, StorageMoveSteps
from clustermgr.backends.windows.hyperv.procedures.storage_plan import StoragePlan, plan_move
from clustermgr.backends.windows.procedures.backup_waits import wait_for_backups
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.state import State
from vms.domain.commands import MoveStorage
from vms.domain.conditions import AT_REST
from vms.domain.items import Power, VirtualMachine
from vms.domain.windows import windows_paths as paths

Machines = Callable[[], Awaitable[Sequence[Placed]]]


@handles(MoveStorage)
async def move_storage(run: Run, command: MoveStorage) -> Message:
    def report(share: float) -> None:
        run.report(say("moving-storage", disk=command.volume), share)

    return await move_files(run, command, lambda: read_machines(run), report)


async def move_files(
    run: Run, command: MoveStorage, machines: Machines, report: Progress, leaving: str = ""
) -> Message:
    """Return a remark on the success. With `leaving`, the id of a volume, only what is on that one moves."""
    role = command.role
    await register(run, role)
    while True:
        try:
            return await _move(run, command, machines, report, leaving)
        except BackupRuns:
            # Nothing was sent. A backup changes the files, so they are read and planned again.
            run.forget(f"{role}: before", f"{role}: plan", f"{role}: former jobs")
            await wait_for_backups(run, partial(read_backup, run, role), lambda state: backups.of_role(state, role))


async def _move(run: Run, command: MoveStorage, machines: Machines, report: Progress, leaving: str) -> Message:
    role = command.role
    found = await read_once(run, f"{role}: before", role, "drives", "files", refuse=_refuse)

    async def decide() -> dict[str, Any]:
        return asdict(await plan_move(run, command, found, await machines(), leaving))

    plan = StoragePlan(**await run.step(f"{role}: plan", decide))
    if not plan.parameters:
        return NOTHING
    former = await run.step(f"{role}: former jobs", lambda: _former_jobs(run, found.machine))
    await StorageMoveSteps(run, found.machine, plan, former, report).carry_out()
    remark = await refresh_after_change(run, role, f"{role}: refresh")
    folders = (paths.folder_of(path) for path in (*plan.sources, *plan.copies))
    listed = [folder for folder in folders if volume_files.volume_with(run.state, folder)]
    await volume_files.show(run, Read(Part.STORAGE), *([volume_files.listing(*listed)] if listed else ()))
    return remark


def _refuse(found: Found, state: State) -> None:
    if reason := backups.refusal(backups.of_role(state, found.machine.id)):
        raise BackupRuns(reason)
    if (power := found.machine.power) not in AT_REST:
        raise Failed(say("state-unknown") if power is Power.UNKNOWN else say("busy", doing=power))


async def _former_jobs(run: Run, machine: VirtualMachine) -> list[str]:
    """Return the ids of the machine's jobs, which have all ended. Raises Failed."""
    view = await run.read(read_on(run.state, machine.owner, Part.JOBS))
    if not has_jobs_table(view):
        raise Failed(say("machine-read-incomplete"))
    if any(map(is_running, jobs_of(view, machine.uuid))):
        raise Failed(say("hyperv-machine-has-job"))
    return [exact(job, "Id") for job in jobs_of(view, machine.uuid)]
