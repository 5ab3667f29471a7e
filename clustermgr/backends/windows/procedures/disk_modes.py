"""Turns maintenance mode and redirected access on and off, and makes disks shared volumes."""

from clustermgr.backends.windows.acting.calls import Call, Gate, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import CLUSTER, STORAGE, achieve, leaving, refuse, row_of, rows
from clustermgr.backends.windows.procedures.stop_gate import stop_gate
from clustermgr.backends.windows.reads import Step
from clusters.domain.commands import SetDisk
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import DiskState, DiskUse

COLUMNS = {"maintenance": "MaintenanceMode", "redirected": "RedirectedAccess"}
LIMIT_SECONDS = 900.0  # the cmdlets wait until the machines on a volume are offline


@handles(SetDisk)
async def set_disk(run: Run, command: SetDisk) -> None:
    modes = dict(command.values)
    gate = stop_gate(run, command)
    for mode, value in modes.items():
        if mode != "shared" and mode not in COLUMNS:
            raise Failed(say("no-such-property", name=mode))
        if value not in ("on", "off"):
            raise Failed(say("not-a-value", value=value))
    for mode, value in modes.items():
        if mode == next(iter(modes)):
            await _set_mode(run, command.disk, mode, value == "on", gate)
        else:
            with leaving(say("windows-partly-changed")):
                await _set_mode(run, command.disk, mode, value == "on", gate)


async def _set_mode(run: Run, identity: str, mode: str, on: bool, gate: Gate) -> None:
    def is_set(view: View) -> bool:
        if mode == "shared":
            return view.item(Disk, identity).use is (DiskUse.SHARED_VOLUME if on else DiskUse.AVAILABLE)
        rows(view, "volumes")
        return row_of(view, "volumes", identity).is_on(COLUMNS[mode]) is on

    async def plan() -> tuple[Disk, bool]:
        view = await run.read(CLUSTER, STORAGE)
        if not (is_reached := is_set(view)):
            refuse(_refusal(view.item(Disk, identity), mode, on))
        return view.item(Disk, identity), is_reached

    disk, is_reached = await run.step(f"{mode}: plan", plan)
    call = Call(_steps(disk, mode, on), limit_s=LIMIT_SECONDS, gate=gate if mode == "maintenance" and on else None)
    if mode == "maintenance" and disk.use is not DiskUse.SHARED_VOLUME:
        await run.send(mode, call)  # no table has the mode of other disks
    elif not is_reached:
        await achieve(run, mode, call, Check(is_set, reads=[CLUSTER, STORAGE]))


def _refusal(disk: Disk, mode: str, on: bool) -> Message:
    if mode == "shared":
        needed_use = DiskUse.AVAILABLE if on else DiskUse.SHARED_VOLUME
        return NOTHING if disk.use is needed_use else say("disk-in-use")
    if mode == "maintenance":
        return say("witness-no-maintenance") if disk.use is DiskUse.WITNESS else NOTHING
    if disk.use is not DiskUse.SHARED_VOLUME:
        return say("not-a-shared-volume")
    # The same cmdlet ends both modes.
    return say("already-in-maintenance") if disk.state is DiskState.MAINTENANCE else NOTHING


def _steps(disk: Disk, mode: str, on: bool) -> tuple[Step, ...]:
    kind = WsfcKind.VOLUME if disk.use is DiskUse.SHARED_VOLUME else WsfcKind.RESOURCE
    if mode == "shared" and on:
        return pipeline(kind, disk.id, "Add-ClusterSharedVolume")
    if mode == "shared":
        return pipeline(kind, disk.id, "Remove-ClusterSharedVolume", Confirm=False)
    if not on:
        return pipeline(kind, disk.id, "Resume-ClusterResource")
    redirects = {"RedirectedAccess": True} if mode == "redirected" else {}
    return pipeline(kind, disk.id, "Suspend-ClusterResource", **redirects, Force=True, Confirm=False)
