"""Deletes virtual machines with their disks. Files that another machine uses stay."""

from collections.abc import Iterable
from functools import partial
from pathlib import PurePosixPath

from clusters.backends.base import Refused, Unreachable
from clusters.backends.pacemaker.state.overrides import KEEP_PREFIX, labels
from clusters.domain.commands import StopRole
from clusters.domain.messages import NOTHING, Message, say
from vms.backends.libvirt import hosts, membership
from vms.backends.libvirt.checkpoints import description_file
from vms.backends.libvirt.definition_files import read_definition
from vms.backends.libvirt.hardware import Hardware, read_hardware
from vms.backends.libvirt.jobs import Job
from vms.backends.libvirt.managed_cluster import Machine, ManagedCluster, require
from vms.backends.libvirt.offer_parsing import INCOMPLETE_MARK, FoundFile
from vms.backends.libvirt.offered_items import place_name
from vms.backends.libvirt.shared_files import delete_files, exists
from vms.domain.commands import DeleteMachine, RemoveMachine
from vms.domain.items import FileType, UnclusteredMachine, VirtualMachine

REMOVE = "remove"


async def delete(command: DeleteMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Delete the disks, then the definition, and then the role.

    In this order, a repeated command still knows what belongs to the machine.
    """
    if command.role not in cluster.view().cib.definitions:
        if f"{KEEP_PREFIX}{job.part_key(REMOVE)}" in labels(cluster.view().cib):
            return NOTHING  # this command has deleted it already
        raise Refused(say("role-unknown", role=command.role))
    require(membership.against_removing(command.role, cluster.pacemaker))
    machine = cluster.machine(command.role)
    if machine.host is not None or await cluster.nodes_running(machine.name):
        raise Refused(say("turn-off-first"))
    # The cluster must not start it any more.
    await job.in_cluster("stop", partial(cluster.pacemaker.submit, command=StopRole(command.role)))
    job.report(say("deleting-files"))
    files = []
    if await exists(machine.config, cluster):  # otherwise an earlier attempt deleted all
        hardware = read_hardware(await read_definition(machine, cluster))
        files = own_files(machine, hardware, cluster)
        await delete_files([*files, f"{machine.folder}/{INCOMPLETE_MARK}"], cluster)
        await _remove_folders(files, cluster)
        await delete_files([f"{machine.config}.console-new", machine.config], cluster)
    await _remove_folders([machine.config], cluster)
    remove = RemoveMachine(command.role)
    await job.in_cluster(REMOVE, partial(membership.remove, command=remove, cluster=cluster.pacemaker))
    cluster.offers.expire(*files)
    return NOTHING


async def _remove_folders(files: Iterable[str], cluster: ManagedCluster) -> None:
    """Delete the folders of deleted files, unless they contain others."""
    for folder in dict.fromkeys(str(PurePosixPath(file).parent) for file in files):
        if folder not in cluster.volumes.values():
            await hosts.run(cluster.host(folder), ("rmdir", "--", folder))


def own_files(machine: Machine, hardware: Hardware, cluster: ManagedCluster, *former: str) -> list[str]:
    """Return the files that only this machine uses, also of its `former` disks.

    Raises Unreachable while the disks of another machine are unknown.
    """
    state = cluster.state()
    others = [vm for vm in state.all(VirtualMachine) if vm.id != machine.vm.id]
    require_disks(others)
    outside = (vm.machine for vm in state.all(UnclusteredMachine) if vm.machine.uuid != machine.vm.uuid)
    used = {disk.path for other in (*others, *outside) for disk in other.disks}
    used |= {image.backing for image in cluster.offers.images.values()}
    names = {place_name(path) for path in used}
    disks = (disk.path for disk in hardware.disks if FoundFile(disk.path, 0, 0, "").type is FileType.DISK)
    descriptions = (description_file(machine, checkpoint.id) for checkpoint in hardware.checkpoints)
    # Administrators may attach a file of that name to many machines. The console's one is in the machine's folder.
    seed = hardware.seed if PurePosixPath(hardware.seed).parent.name == machine.name else ""
    files = (*disks, seed, hardware.nvram, machine.saved, *descriptions, *former)
    return [path for path in files if path.startswith("/") and place_name(path) not in names]


def require_disks(machines: Iterable[VirtualMachine]) -> None:
    """Raise Unreachable if the definition of a machine was not read yet, so that the job tries again later."""
    if unknown := next((vm for vm in machines if not (vm.is_hardware_known and vm.uuid)), None):
        raise Unreachable(say("disks-unknown", role=unknown.id))
