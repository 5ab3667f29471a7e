"""Moves the disks of virtual machines to another shared volume. Running machines continue.

A small file beside each new disk contains the path of the old one, and when that was last changed. It shows that the
new file may be replaced after an interruption, whether a copy is up to date, and which file is deleted at the end.
"""

import asyncio
from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial
from pathlib import PurePosixPath
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.copying import clean_up, copy_image, run_detached, stop_copy
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import (
    accepted_text,
    read_definition,
    read_disks,
    write_definition,
)
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import (
    as_result,
    delete_unneeded,
    is_machine,
    remove_folders,
)
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Cancelled, Job
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import exists, text_of
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import update_ties
from clustermgr.backends.pacemaker.libvirt.disk_formats import info_command
from clustermgr.backends.pacemaker.libvirt.disk_permissions import keep_owner, share_with_qemu
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.offer_parsing import read_image
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.hardware import DiskFile
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import NOTHING, Message, say
from vms.domain import libvirt_rules
from vms.domain.commands import EvacuateVolume, MoveStorage
from vms.domain.items import VirtualMachine
from vms.domain.storage_plans import evacuation_plan
from vms.domain.volume_users import staying_outside
from vms.domain.volumes import unread_machines

POLL_SECONDS = 1.0
SOURCE_ENDING = ".moved-from"
# Not two programs of the console: if it stopped between them, the next start would use the old disk.
PIVOT = """
virsh --connect qemu:///system blockjob "$1" "$2" --pivot && mv --no-target-directory -- "$3.console-new" "$3"
"""


@dataclass(frozen=True, slots=True)
class _Move:
    """One disk on its way. `new` is the path of the copy."""

    machine: Machine
    disk: DiskFile
    new: str

    @property
    def mark(self) -> str:
        return f"{self.new}{SOURCE_ENDING}"


async def move(command: MoveStorage, cluster: ManagedCluster, job: Job) -> Message:
    """Move the disks of a machine, one after the other."""
    return as_result(await _move_machine(command.role, command.volume, command.disks, cluster, job))


async def evacuate(command: EvacuateVolume, cluster: ManagedCluster, job: Job) -> Message:
    """Move the disks of all machines away from a volume. Their definition files stay, because Pacemaker would restart a
    machine whose definition has another place."""
    folder = cluster.volumes.get(command.disk)
    if folder is None:
        raise Refused(say("volume-not-online", disk=command.disk))
    machines = sorted(cluster.state().all(VirtualMachine), key=lambda vm: vm.id)
    if unread := unread_machines(cluster.state()):  # the job tries again later
        if job.is_cancelled.is_set():
            raise Cancelled
        job.report(cancellable=True)
        raise Unreachable(say("disks-unknown", role=unread[0].id))
    remarks = await _finish_interrupted(machines, command.disk, cluster, job)
    failed = []
    for planned in evacuation_plan(cluster.state(), command.disk, command.target):
        try:
            require(planned.refusal)
            remarks += await _move_machine(planned.machine.id, planned.target, planned.disks, cluster, job)
        except Refused:  # the others can still leave
            failed.append(planned.machine.id)
        if job.is_cancelled.is_set():
            raise Cancelled
    if failed:
        raise Refused(as_result([say("evacuation-incomplete", roles=", ".join(failed)), *remarks]))
    configured = (
        (definition.id, definition.params.get("config", "")) for definition in cluster.view().cib.definitions.values()
    )
    defined = [role for role, path in configured if PurePosixPath(path).is_relative_to(folder)]
    staying = say("definitions-stay", disk=command.disk, roles=", ".join(sorted(defined))) if defined else NOTHING
    return as_result([staying, staying_outside(cluster.state(), command.disk), *remarks])


async def _finish_interrupted(
    machines: Iterable[VirtualMachine], volume: str, cluster: ManagedCluster, job: Job
) -> list[Message]:
    """Complete the moves of disks that are in their new place already, and return which old files stay."""
    search = ("find", *cluster.volumes.values(), "-maxdepth", "2", "-name", f"*{SOURCE_ENDING}")
    marks = (await hosts.run(cluster.host(), search)).out.splitlines()
    remarks = []
    for vm in machines:
        moved = [disk for disk in vm.disks if f"{disk.path}{SOURCE_ENDING}" in marks]
        if moved and all(disk.volume != volume for disk in vm.disks):  # the evacuation has no plan for it any more
            await update_ties(cluster.machine(vm.id), cluster, job)
        for disk in moved:
            planned = _Move(cluster.machine(vm.id), DiskFile(disk.id, disk.path), disk.path)
            remarks += await _finish_disk(planned, cluster)
    return remarks


async def _move_machine(
    role: str, volume: str, only: tuple[str, ...], cluster: ManagedCluster, job: Job
) -> list[Message]:
    """Move the disks, and return which old files stay."""
    machine = cluster.machine(role)
    hardware = await read_disks(await read_definition(machine, cluster), cluster)
    folder = cluster.folder(volume, machine.name)
    if reason := libvirt_rules.block_copy_refusal(
        is_on_host=bool(machine.host), has_checkpoints=bool(hardware.checkpoints)
    ):
        raise Refused(reason)
    disks = [disk for disk in hardware.disks if not only or disk.target in only]
    leaving = [disk for disk in disks if not PurePosixPath(disk.path).is_relative_to(cluster.volumes[volume])]
    moves = [_Move(machine, disk, f"{folder}/{PurePosixPath(disk.path).name}") for disk in leaving]
    for planned in moves:
        await _require_possible(planned, bool(hardware.checkpoints), cluster)
    remarks = []
    for disk in [disk for disk in disks if disk not in leaving]:  # moved before an interruption
        remarks += await _finish_disk(_Move(machine, disk, disk.path), cluster)
    for planned in moves:
        await _copy(planned, bool(hardware.checkpoints), cluster, job)
        await write_definition(machine, await _changed_definition(planned, cluster), cluster)
        if planned is not moves[-1]:
            remarks += await _delete_old(planned, cluster)
    await update_ties(machine, cluster, job)
    if moves:  # its mark has shown until now that the ties may be missing
        remarks += await _delete_old(moves[-1], cluster)
    cluster.offers.expire()
    return remarks


async def _require_possible(planned: _Move, has_checkpoints: bool, cluster: ManagedCluster) -> None:
    """Raise Refused if the copy would not be the same disk for the guest, or libvirt refuses it."""
    disk = planned.disk
    if not disk.is_file or disk.is_shared or not disk.is_plain:
        raise Refused(say("disk-cannot-move", disk=disk.label))
    if has_checkpoints:  # the file is copied as it is, and might not find its base from the new folder
        image = read_image(await hosts.output_of(cluster.host(disk.path), info_command(disk.path, disk.format)))
        if image is None or image.backing:
            raise Refused(say("disk-with-base-and-checkpoints", file=disk.path))
    await accepted_text(planned.machine, await _changed_definition(planned, cluster), cluster)


async def _copy(planned: _Move, has_checkpoints: bool, cluster: ManagedCluster, job: Job) -> None:
    machine = planned.machine
    source = planned.disk.path
    changed = await _prepare(planned, cluster)
    try:
        if machine.host:
            await _copy_running(planned, machine.host, cluster, job)
        else:
            await _copy_stopped(planned, has_checkpoints, cluster.host(planned.new, source), job)
    except Cancelled:
        kept = await delete_unneeded([planned.new], cluster)
        if not kept.doubtful:  # otherwise the next move replaces the copy
            await hosts.output_of(cluster.host(planned.new), ("rm", "-f", "--", planned.mark))
        raise Cancelled(as_result(kept.messages())) from None
    if machine.host is None and await _last_change(source, cluster.host(source)) != changed:
        raise Unreachable(say("started-meanwhile", role=machine.vm.id))  # the copy is old: begin again


async def _prepare(planned: _Move, cluster: ManagedCluster) -> str:
    """Make sure that the new path is free, or belongs to an interrupted move of this disk. Return when the disk was
    last changed. A copy from before that time is deleted."""
    host = cluster.host(planned.new, planned.disk.path)
    source = planned.disk.path
    changed = await _last_change(source, host)
    former = (await text_of(planned.mark, cluster) or "").splitlines()
    if former[:1] == [source] and (former[1:] == [changed] or planned.machine.host):
        return changed  # a running machine changes its disk, and may use the copy already
    if former[:1] == [source]:
        await stop_copy(host, planned.new)
        await _delete_copy(planned, cluster)
    elif await exists(planned.new, cluster):
        raise Refused(say("file-exists", file=planned.new))
    folder = str(PurePosixPath(planned.new).parent)
    await hosts.output_of(host, ("mkdir", "-p", "--", folder))
    await share_with_qemu(folder, host)
    await hosts.write_file(host, planned.mark, f"{source}\n{changed}\n")
    return changed


async def _delete_copy(planned: _Move, cluster: ManagedCluster) -> None:
    """Delete the copy of an earlier attempt. Raises Refused if a machine may have got it as a disk meanwhile."""
    require(as_result((await delete_unneeded([planned.new], cluster)).messages()))


async def _last_change(path: str, host: Transport) -> str:
    return (await hosts.output_of(host, ("stat", "--dereference", "--format=%y", "--", path))).strip()


async def _copy_stopped(planned: _Move, has_checkpoints: bool, host: Transport, job: Job) -> None:
    source = planned.disk.path
    kind = planned.disk.format
    if has_checkpoints:  # only a copy of the file contains them
        copy = ("cp", "--sparse=always", "--no-target-directory", "--", source, f"{planned.new}.part")
        await run_detached(job, host, planned.new, copy)
    else:
        await copy_image(job, host, (source, kind), (planned.new, kind))


async def _copy_running(planned: _Move, host: Transport, cluster: ManagedCluster, job: Job) -> None:
    """Let QEMU copy the disk while the machine writes to it, and switch to the copy. Continues a copy in progress."""
    name = planned.machine.name
    target = planned.disk.target
    present = await hosts.output_of(host, (*hosts.VIRSH_READ, "domblklist", name))
    if any(line.split(maxsplit=1) == [target, planned.new] for line in map(str.strip, present.splitlines())):
        return  # interrupted after the switch
    if not await _copied(host, name, target):
        await _delete_copy(planned, cluster)
        copy = await _empty_copy(planned, cluster)
        start = (*hosts.VIRSH, "blockcopy", name, target, "--xml", "/dev/stdin", "--reuse-external", "--transient-job")
        await hosts.output_of(host, start, tostring(copy, encoding="unicode"))
    while True:
        copied, total = await _copied(host, name, target) or (0, 0)
        if job.is_cancelled.is_set():
            await hosts.output_of(host, (*hosts.VIRSH, "blockjob", name, target, "--abort"))
            raise Cancelled
        if total and copied == total:
            config = planned.machine.config
            text = await accepted_text(planned.machine, await _changed_definition(planned, cluster), cluster)
            await hosts.prepare_replacement(cluster.host(config), config, text)
            # Refused while the copy is not quite complete.
            if (await hosts.run(host, ("sh", "-c", PIVOT, "pivot", name, target, config))).code == 0:
                return
        elif not total:
            raise Refused(say("image-not-written", file=planned.new, node=host.node, reason="virsh blockcopy"))
        job.report(say("copying-disk", file=planned.new), copied / total, cancellable=True)
        await asyncio.sleep(POLL_SECONDS)


async def _empty_copy(planned: _Move, cluster: ManagedCluster) -> Element:
    """Create the file for the copy, which QEMU might not be allowed to, and return it as a disk for libvirt."""
    host = cluster.host(planned.new, planned.disk.path)
    kind = planned.disk.format
    image = read_image(await hosts.output_of(host, info_command(planned.disk.path, kind)))
    if image is None:
        raise Refused(say("image-incomplete", file=planned.disk.path))
    await hosts.output_of(host, ("qemu-img", "create", "-q", "-f", kind, planned.new, str(image.size)))
    disk = Element("disk", {"type": "file", "device": "disk"})
    SubElement(disk, "driver", {"name": "qemu", "type": kind})
    SubElement(disk, "source", {"file": planned.new})
    keep_owner(disk, await share_with_qemu(planned.new, host))
    return disk


async def _copied(host: Transport, name: str, target: str) -> tuple[int, int] | None:
    """Return how much is copied, and the total; None if no copy is in progress."""
    text = await hosts.output_of(host, (*hosts.VIRSH_READ, "blockjob", name, target, "--raw"))
    values = dict(line.strip().partition("=")[::2] for line in text.splitlines())
    copied = values.get("cur", "")
    total = values.get("end", "")
    return (int(copied), max(int(total), 1)) if copied.isdecimal() and total.isdecimal() else None


async def _changed_definition(planned: _Move, cluster: ManagedCluster) -> Element:
    """Return the definition with the new path."""
    top = await read_definition(planned.machine, cluster)
    disk = edits.find_disk(top, planned.disk.target)
    if disk is not None:
        edits.set_file(disk, planned.new)
        keep_owner(disk, await share_with_qemu(planned.new, cluster.host(planned.new)))
    return top


async def _finish_disk(moved: _Move, cluster: ManagedCluster) -> list[Message]:
    """Take the last steps for a disk that an interrupted job has moved. Return why its old file stays."""
    if not await exists(moved.mark, cluster):
        return []
    await write_definition(moved.machine, await read_definition(moved.machine, cluster), cluster)  # on all nodes
    return await _delete_old(moved, cluster)


async def _delete_old(planned: _Move, cluster: ManagedCluster) -> list[Message]:
    """Delete the old file of a disk that has moved, or return why it stays."""
    mark = await text_of(planned.mark, cluster)
    if mark is None:
        return []
    source = mark.partition("\n")[0]
    machine = planned.machine
    host = cluster.host(planned.mark)
    kept = await delete_unneeded([source], cluster, partial(is_machine, machine.name, machine.vm.uuid))
    await remove_folders([source], cluster)
    await clean_up(host, planned.new)
    await hosts.output_of(host, ("rm", "-f", "--", planned.mark))
    return kept.messages()
