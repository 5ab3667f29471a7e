"""Writes and removes the medium with the answer file of a Windows guest."""

from base64 import b64encode

from clustermgr.backends.answer_file import answer_medium
from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.checkpoints import description_file
from clustermgr.backends.pacemaker.libvirt.acting.configuring import configure
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import read_definition
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import as_result, delete_unneeded
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import exists, text_of
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import update_ties
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster
from clustermgr.backends.pacemaker.libvirt.xml.hardware import read_hardware
from clustermgr.backends.pacemaker.libvirt.xml.mac_addresses import fixed_mac
from clusters.contract.backend import Refused
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from vms.domain.commands import RemoveAnswerFile, SetMachine, WindowsSetup
from vms.domain.windows.answer_files import is_answer_medium
from vms.domain.windows.windows_paths import ANSWER_MEDIUM

WRITE = 'umask 077 && base64 --decode >"$1"'  # from standard input, because all accounts see arguments


async def write(setup: WindowsSetup | None, path: str, uuid: str, cluster: ManagedCluster) -> str:
    """Replace the medium of an earlier attempt. Return its path, or "" if the machine needs none."""
    host = cluster.host(path)
    await hosts.output_of(host, ("rm", "-f", "--", path))
    if setup is None:
        return ""
    medium = answer_medium(setup, await cluster.guest_password(setup.key), fixed_mac(uuid, "net0"))
    await hosts.output_of(host, ("sh", "-c", WRITE, "decode", path), b64encode(medium).decode())
    return path


async def remove(command: RemoveAnswerFile, cluster: ManagedCluster, job: Job) -> Message:
    """Eject the medium, and delete it. Another medium stays in the drive."""
    machine = cluster.machine(command.role)
    hardware = read_hardware(await read_definition(machine, cluster))
    if is_answer_medium(hardware.dvd):
        await configure(SetMachine(command.role, (("dvd", ""),)), cluster, job)
    files = await own_media(machine, cluster)
    if files and not is_answer_medium(hardware.dvd):  # an interrupted job may have ejected it
        await update_ties(machine, cluster, job)
    if cluster.unmounted_volumes and not files:
        raise Refused(say("answer-file-not-found", disk=min(cluster.unmounted_volumes)))
    for checkpoint in hardware.checkpoints if files else ():
        # To apply one with memory, libvirt ends the machine, and cannot start it again without the medium.
        if ANSWER_MEDIUM in (await text_of(description_file(machine, checkpoint.id), cluster) or ""):
            raise _stays(files[0], say("checkpoint-may-need-answer-file"))
    if (kept := await delete_unneeded(files, cluster)).files:
        raise _stays(min(kept.files), as_result(kept.messages()))
    return NOTHING


async def own_media(machine: Machine, cluster: ManagedCluster) -> list[str]:
    """Look on each mounted volume, because the other files of the machine may have moved.

    Waiting for a volume would block all other operations of the machine.
    """
    unmounted = cluster.unmounted_volumes
    folders = [cluster.folder(volume, machine.name) for volume in cluster.volumes if volume not in unmounted]
    paths = [f"{folder}/{ANSWER_MEDIUM}" for folder in folders]
    return [path for path in paths if await exists(path, cluster)]


def _stays(file: str, why: Message) -> Refused:
    return Refused(say("answer-file-stays", file=file, why=to_parameter([why])))
