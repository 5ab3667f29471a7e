"""Adds disks to the cluster, and removes them. Their data stays."""

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import CLUSTER, STORAGE, achieve, achieve_removal, refuse, rows
from clustermgr.backends.windows.procedures.stop_gate import stop_gate
from clusters.domain.commands import AddDisk, RemoveDisk
from clusters.domain.editing import disk_changes
from clusters.domain.items import Disk
from clusters.domain.unclustered_disks import UnclusteredDisk

LIMIT_SECONDS = 300.0  # both cmdlets wait until the disk is online or offline


@handles(AddDisk)
async def add_disk(run: Run, command: AddDisk) -> None:
    async def disks_before() -> tuple[str, ...]:
        view = await run.read(STORAGE)
        rows(view, "available")
        refuse(disk_changes.addition_refusal(view.state, view.state.find(UnclusteredDisk, command.unclustered)))
        return tuple(disk.id for disk in view.state.all(Disk))

    def is_added(view: View) -> bool:
        """In the cluster, the disk has another id."""
        has_new_disk = any(disk.id not in before for disk in view.state.all(Disk))
        return has_new_disk and view.state.find(UnclusteredDisk, command.unclustered) is None

    before = await run.step("plan", disks_before)
    call = Call(
        pipeline(WsfcKind.AVAILABLE_DISK, command.unclustered, "Add-ClusterDisk"), once=True, limit_s=LIMIT_SECONDS
    )
    await achieve(run, "disk", call, Check(is_added, reads=[CLUSTER, STORAGE]))


@handles(RemoveDisk)
async def remove_disk(run: Run, command: RemoveDisk) -> None:
    async def check() -> None:
        view = await run.read(CLUSTER)  # Windows also removes a disk that a role has got meanwhile
        refuse(disk_changes.removal_refusal(view.state, view.item(Disk, command.disk)))

    gate = stop_gate(run, command)
    await run.step("check", check)
    steps = pipeline(WsfcKind.RESOURCE, command.disk, "Remove-ClusterResource", Force=True, Confirm=False)
    is_gone = Check(lambda view: view.state.find(Disk, command.disk) is None, reads=[CLUSTER, STORAGE])
    await achieve_removal(run, "disk", Call(steps, once=True, limit_s=LIMIT_SECONDS, gate=gate), is_gone)
