"""Deletes virtual machines with their disks. Files that another machine needs, or may need, stay."""

import contextlib
from dataclasses import replace
from functools import partial
from pathlib import PurePosixPath
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting import membership
from clustermgr.backends.pacemaker.libvirt.acting.all_definitions import Described
from clustermgr.backends.pacemaker.libvirt.acting.answer_media import own_media
from clustermgr.backends.pacemaker.libvirt.acting.checkpoints import description_file
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import parsed, read_disks
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import (
    as_result,
    find_unneeded,
    is_machine,
    remove_folders,
)
from clustermgr.backends.pacemaker.libvirt.acting.file_users import Kept
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import delete_files, text_of
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.offer_parsing import INCOMPLETE_MARK, FoundFile
from clustermgr.backends.pacemaker.libvirt.offered_items import volume_of
from clustermgr.backends.pacemaker.libvirt.offline import definition_of, state_file
from clustermgr.backends.pacemaker.libvirt.xml.hardware import DiskFile
from clustermgr.backends.pacemaker.state.overrides import KEEP_PREFIX, labels
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.commands import StopRole
from clusters.domain.messages import NOTHING, Message, say
from vms.domain.commands import DeleteMachine, RemoveMachine
from vms.domain.items import FileType
from vms.domain.windows.windows_paths import ANSWER_MEDIUM

REMOVE = "remove"


async def delete(command: DeleteMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Delete the disks, then the definition, and then the role.

    In this order, a repeated command still knows what belongs to the machine.
    """
    if command.role not in cluster.view().cib.definitions:
        if f"{KEEP_PREFIX}{job.part_key(REMOVE)}" in labels(cluster.view().cib):
            return NOTHING  # this command has deleted it already
        raise Refused(say("role-unknown", role=command.role))
    require(membership.removal_refusal(command.role, cluster.pacemaker))
    machine = cluster.machine(command.role)
    text = await text_of(machine.config, cluster)  # None: an earlier attempt has deleted all
    top = None if text is None else parsed(text, machine.config)
    if top is not None:  # the last observation may not have read it
        machine = replace(machine, name=top.findtext("name", "").strip() or machine.name)
    if machine.host is not None or await cluster.nodes_running(machine.name):
        raise Refused(say("turn-off-first"))
    # The cluster must not start it any more.
    await job.in_cluster("stop", partial(cluster.pacemaker.submit, command=StopRole(command.role)))
    job.report(say("deleting-files"))
    kept = Kept() if top is None else await _delete_files(machine, top, cluster)
    await remove_folders([machine.config], cluster)
    remove = RemoveMachine(command.role)
    await job.in_cluster(REMOVE, partial(membership.remove, command=remove, cluster=cluster.pacemaker))
    cluster.offers.expire()
    return as_result(kept.messages())


async def _delete_files(machine: Machine, top: Element, cluster: ManagedCluster) -> Kept:
    """Delete the files of the machine, and its definition last. Return those that stay."""
    hardware = await read_disks(top, cluster)
    uuid = top.findtext("uuid", "").strip().lower()
    resource = definition_of(machine.vm.id, cluster.view())

    def is_own(other: Described) -> bool:
        return (resource is not None and other.role == resource.id) or is_machine(machine.name, uuid, other)

    disks = [disk.path for disk in hardware.disks if _is_own_disk(disk)]
    saved = state_file(resource, machine.name)
    descriptions = (description_file(machine, checkpoint.id) for checkpoint in hardware.checkpoints)
    # Administrators may attach a file of that name to many machines. The console's one is in the machine's folder.
    seed = hardware.seed if PurePosixPath(hardware.seed).parent.name == machine.name else ""
    is_inserted = hardware.dvd.endswith(f"/{machine.name}/{ANSWER_MEDIUM}")
    answers = hardware.dvd if is_inserted else f"{machine.folder}/{ANSWER_MEDIUM}"
    settings = (f"{machine.folder}/{INCOMPLETE_MARK}", f"{machine.config}{hosts.NEW}", machine.config)
    # The saved memory comes first: if it is in a folder that the account may not change, the machine stays whole.
    files = [path for path in (saved, *disks, seed, answers, hardware.nvram, *descriptions) if path.startswith("/")]
    with contextlib.suppress(Refused):  # a folder that cannot be read must not prevent the deletion
        files += [path for path in await own_media(machine, cluster) if path != answers]
    unneeded, kept = await find_unneeded([*files, *settings], cluster, is_own)
    await delete_files([path for path in unneeded if path not in settings], cluster)
    await remove_folders(files, cluster)
    await delete_files([path for path in unneeded if path in settings], cluster)
    cluster.offers.expire(*unneeded)
    local = [path for path in disks if not volume_of(path, cluster.volumes) and path not in kept.files]
    others = [disk.label for disk in hardware.disks if not _is_own_disk(disk)]
    others += [path for path in local if await _is_on_a_node(path, cluster)]
    return replace(kept, foreign=(*kept.foreign, *others))


def _is_own_disk(disk: DiskFile) -> bool:
    """Return whether the disk is a file that may be deleted: no template or installation medium, and not shared."""
    kind = FoundFile(disk.path, 0, 0, "").type
    return disk.is_file and not disk.is_shared and kind not in (FileType.TEMPLATE, FileType.ISO)


async def _is_on_a_node(path: str, cluster: ManagedCluster) -> bool:
    """Return whether a node that responds still has a file outside the shared volumes."""
    for host in cluster.transports.values():
        with contextlib.suppress(Unreachable):
            if (await hosts.run(host, ("test", "-e", path))).code == 0:
                return True
    return False
