"""Makes the files of a clone, and removes them after a failure.

The mark in its folder names the operation, the copies, and the state of the original before the first one. The
definition is written last, after the proof that the original has not changed. From then on, it is not needed any more.
"""

import json
from dataclasses import asdict, dataclass
from datetime import UTC, datetime
from functools import partial
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt import definitions, hosts, obstacles
from clustermgr.backends.pacemaker.libvirt.acting import clone_original
from clustermgr.backends.pacemaker.libvirt.acting.clone_original import Original, read_original, why_not_off
from clustermgr.backends.pacemaker.libvirt.acting.copying import run_detached, stop_copy
from clustermgr.backends.pacemaker.libvirt.acting.definition_check import require_accepted
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import as_result, find_users
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.machine_folder import MachineFolder, open_folder, write_seed
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import delete_files, exists, text_of
from clustermgr.backends.pacemaker.libvirt.disk_permissions import keep_owner, share_with_qemu
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.xml.clone_definition import clone_definition, set_files
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import write_definition
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.libvirt.xml.hardware import read_hardware, source_path
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say
from vms.domain.cloning.refusals import RESERVE_MB
from vms.domain.commands import CloneMachine
from vms.domain.items import Power
lazy from clustermgr.backends.cloud_init import clone_medium

# With a lock on its disk, the original could not start, and the cluster would count a failure on every node.
CONVERT = ("qemu-img", "convert", "--force-share", "-p")
READ_SEED = ("sh", "-c", 'exec <"$1" && head --bytes=512K | base64', "read")  # the console's media are far smaller


@dataclass(frozen=True, slots=True)
class Mark:
    """`copies` are the names of the new disks, with the space that each needs in `sizes_mb`."""

    uuid: str
    fingerprint: str
    copies: list[str]
    sizes_mb: list[int]
    offline_action: int


@dataclass(frozen=True, slots=True)
class Clone:
    """A clone that is not complete yet."""

    command: CloneMachine
    folder: MachineFolder
    mark: Mark

    @property
    def disks(self) -> list[str]:
        return [f"{self.folder.path}/{name}" for name in self.mark.copies]

    def definition(self, original: Original) -> Element:
        top = clone_definition(original.top, self.command, self.mark.uuid, datetime.now(UTC))
        paths = {disk.target: path for disk, path in zip(original.disks, self.disks, strict=True)}
        set_files(top, paths, self.folder.nvram, self.folder.seed if self.command.new_identity else "")
        return top


async def find_begun(command: CloneMachine, uuid: str, cluster: ManagedCluster) -> Clone | None:
    """Return what this operation has begun. By this time, another volume may have most free space."""
    unmounted = cluster.unmounted_volumes  # last, because reading them raises Unreachable
    for volume in [command.volume] if command.volume else sorted(cluster.volumes, key=lambda one: one in unmounted):
        folder = MachineFolder(cluster.folder(volume, command.machine), command.machine)
        if uuid in (text := await text_of(folder.mark, cluster) or ""):
            return Clone(command, folder, Mark(**json.loads(text)))
    return None


async def begin(command: CloneMachine, uuid: str, volume: str, cluster: ManagedCluster) -> Clone:
    """Check on the nodes that the clone can be made, and create its folder. Raises Refused or Unreachable."""
    folder = MachineFolder(cluster.folder(volume, command.machine), command.machine)
    await _require_free_name(folder, cluster)
    original = await read_original(command.role, cluster)
    host = cluster.host(folder.path, *original.paths)
    await clone_original.require_copyable(original, host, cluster)
    fingerprint = await original.fingerprint(host)
    require(await why_not_off(original, cluster))
    sizes_mb = [await clone_original.copied_mb(disk, host) for disk in original.disks]
    await _require_space(volume, sum(sizes_mb) + RESERVE_MB, host, cluster)
    copies = [folder.copy_name(number, disk.format) for number, disk in enumerate(original.disks, 1)]
    clone = Clone(command, folder, Mark(uuid, fingerprint, copies, sizes_mb, original.machine.vm.offline_action))
    top = clone.definition(original)
    await _require_virtual_networks(top, host)
    require(await obstacles.tpm_loss_refusal(read_domain(write_definition(top)), cluster.transports))
    if not await open_folder(host, folder, asdict(clone.mark), cluster):
        raise Refused(say("folder-exists", folder=folder.path))
    return clone


async def complete(clone: Clone, cluster: ManagedCluster, job: Job) -> None:
    """Copy what is still missing, and write the definition. Raises Refused, Cancelled or Unreachable."""
    if await exists(clone.folder.definition, cluster):
        return
    original = await _unchanged_original(clone, cluster)
    host = cluster.host(clone.folder.path, original.nvram, *original.paths)
    await share_with_qemu(clone.folder.path, host)
    if clone.command.new_identity:
        await _create_seed(clone, original, cluster)
    for index, (disk, path) in enumerate(zip(original.disks, clone.disks, strict=True)):
        program = (*CONVERT, "-f", disk.format, "-O", path.rpartition(".")[2], "--", disk.path, f"{path}.part")
        await run_detached(job, host, path, program, follow=partial(_follow, clone, original, index, cluster, job))
    # Often only root may read it. The firmware then starts with its default settings.
    if original.nvram and (await hosts.run(host, ("test", "-r", original.nvram))).code == 0:
        await hosts.output_of(host, ("cp", "--no-target-directory", "--", original.nvram, clone.folder.nvram))
        await hosts.output_of(host, ("sync", "--data", "--", clone.folder.nvram))
        await share_with_qemu(clone.folder.nvram, host)
    job.report(say("writing-definition"), cancellable=True)
    top = clone.definition(await _unchanged_original(clone, cluster))
    for device in top.iterfind("devices/disk[source]"):
        keep_owner(device, await share_with_qemu(source_path(device), host))
    await require_accepted(text := write_definition(top), host)
    await hosts.write_file(host, clone.folder.definition, text)


async def remove(clone: Clone, cluster: ManagedCluster) -> None:
    """Stop the copy, and delete all files of the clone or none. Raises Refused or Unreachable.

    A node that is known to be down need not answer: it runs no machine, and these files are new.
    """
    host = cluster.host(clone.folder.path)
    for path in clone.disks:
        await stop_copy(host, path)
    files = [path for path in clone.folder.created_files(clone.mark.copies) if await exists(path, cluster)]
    require(as_result((await find_users(files, cluster, lambda other: False, cluster.nodes_down)).messages()))
    await delete_files(files, cluster)
    await hosts.run(host, ("rmdir", "--", clone.folder.path))


async def _create_seed(clone: Clone, original: Original, cluster: ManagedCluster) -> None:
    seed = read_hardware(original.top).seed
    if not seed:
        raise Refused(say("clone-identity-impossible"))
    host = cluster.host(clone.folder.path, seed)
    former = await hosts.output_of(host, (*READ_SEED, seed))
    await write_seed(host, clone.folder, clone_medium(clone.command.machine, clone.mark.uuid, former))


async def _follow(
    clone: Clone, original: Original, index: int, cluster: ManagedCluster, job: Job, progress: float | None
) -> None:
    """Report the progress over all disks. Raise Refused as soon as the copy is known to be useless."""
    sizes = clone.mark.sizes_mb
    step = say("clone-copying", machine=clone.command.machine, number=index + 1, count=len(sizes))
    job.report(step, (sum(sizes[:index]) + sizes[index] * (progress or 0)) / sum(sizes), cancellable=True)
    is_running = cluster.machine(clone.command.role).vm.power is Power.RUNNING
    if is_running or await _is_changed(clone, original, cluster):
        raise Refused(say("clone-original-changed"))


async def _unchanged_original(clone: Clone, cluster: ManagedCluster) -> Original:
    """Return the original, or raise Refused. Its files are examined last, when all that it wrote has reached them."""
    original = await read_original(clone.command.role, cluster)
    if await why_not_off(original, cluster) or await _is_changed(clone, original, cluster):
        raise Refused(say("clone-original-changed"))
    return original


async def _is_changed(clone: Clone, original: Original, cluster: ManagedCluster) -> bool:
    return await original.fingerprint(cluster.host(*original.paths)) != clone.mark.fingerprint


async def _require_free_name(folder: MachineFolder, cluster: ManagedCluster) -> None:
    name = folder.machine
    require(definitions.join_refusal(name, folder.definition, cluster.view()))
    if nodes := await hosts.nodes_defining(cluster.transports, name) or await cluster.nodes_running(name):
        raise Refused(say("another-machine-there", name=name, node=nodes[0]))
    if await exists(folder.mark, cluster):
        raise Refused(say("clone-name-incomplete", name=name))


async def _require_space(volume: str, needed_mb: int, host: Transport, cluster: ManagedCluster) -> None:
    text = await hosts.output_of(host, ("df", "--block-size=1M", "--output=avail", "--", cluster.volumes[volume]))
    free = "".join(text.split()[-1:])
    if not free.isdecimal():
        raise Refused(say("clone-space-unknown", disk=volume))
    if int(free) < needed_mb:
        raise Refused(say("volume-too-small", disk=volume, needed_mb=needed_mb, free_mb=int(free)))


async def _require_virtual_networks(top: Element, host: Transport) -> None:
    """Raise Refused for a network that hands out devices of the host, which libvirt cannot disconnect."""
    for source in top.iterfind("devices/interface[@type='network']/link[@state='down']/../source"):
        network = source.get("network", "")
        described = await hosts.run(host, (*hosts.VIRSH_READ, "net-dumpxml", "--network", network))
        if "mode='hostdev'" in described.out:
            raise Refused(say("adapter-of-the-host", adapter=network))
