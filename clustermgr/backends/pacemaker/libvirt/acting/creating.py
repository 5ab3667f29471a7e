"""Creates virtual machines: disk, definition, role. Each step recognizes by what exists that it is done."""

from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from uuid import NAMESPACE_OID, uuid5

from clustermgr.backends.pacemaker.libvirt import definitions, hosts
from clustermgr.backends.pacemaker.libvirt.acting import actions, adding, answer_media, membership
from clustermgr.backends.pacemaker.libvirt.acting.copying import clean_up, copy_image
from clustermgr.backends.pacemaker.libvirt.acting.definition_check import require_accepted
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import as_result
from clustermgr.backends.pacemaker.libvirt.acting.first_start import start_new
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.machine_folder import MachineFolder, discard, open_folder, write_seed
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import exists, text_of
from clustermgr.backends.pacemaker.libvirt.disk_formats import format_of_unused, info_command
from clustermgr.backends.pacemaker.libvirt.disk_permissions import keep_owner, share_with_qemu
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.offer_parsing import read_image
from clustermgr.backends.pacemaker.libvirt.platform import choose_platform
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import read_definition, write_definition
from clustermgr.backends.pacemaker.libvirt.xml.hardware import source_path
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import new_definition
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import SetRole, StopRole
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.states import Priority
from vms.domain import commands
from vms.domain.items import OfflineAction, StoredFile
lazy from clustermgr.backends.cloud_init import seed_medium


async def create(command: commands.CreateMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Create a machine, make it a role, and start it. If that fails, the message says what exists by then."""
    existing: list[str] = []
    try:
        await _create(command, cluster, job, existing)
    except Refused as refused:
        if not existing:
            raise
        why = to_parameter((refused.message,))
        raise Refused(say("machine-incomplete", machine=command.machine, exists=",".join(existing), why=why)) from None
    finally:
        cluster.offers.expire()
    return NOTHING


async def discard_machine(command: commands.DiscardMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Delete what an incomplete creation has left, and nothing else."""
    volumes = [command.volume] if command.volume else list(cluster.volumes)
    folders = [MachineFolder(cluster.folder(volume, command.machine), command.machine) for volume in volumes]
    incomplete = [folder for folder in folders if await exists(folder.mark, cluster)]
    role = cluster.view().cib.definitions.get(command.machine)
    if role and role.params.get("config") not in [folder.definition for folder in incomplete]:
        raise Refused(say("machine-is-a-role", role=command.machine))
    if role:
        await _remove_role(command.machine, cluster, job)
    if incomplete and (running_on := await cluster.nodes_running(command.machine)):
        raise Refused(say("machine-runs-outside", machine=command.machine, node=running_on[0]))
    kept = [await discard(folder, cluster) for folder in incomplete]  # a repeated command finds nothing more
    cluster.offers.expire()
    return as_result(message for files in kept for message in files.messages())


async def _remove_role(name: str, cluster: ManagedCluster, job: Job) -> None:
    """Turn off a machine that was not completed, and remove its role."""
    if (machine := cluster.machine(name)).host is not None:
        turn_off = commands.TurnOffMachine(name)
        await job.in_cluster("off", partial(actions.submit, command=turn_off, cluster=cluster.pacemaker))
    else:
        await job.in_cluster("stop", partial(cluster.pacemaker.submit, command=StopRole(machine.vm.id)))
    remove = commands.RemoveMachine(name)
    await job.in_cluster("remove", partial(membership.remove, command=remove, cluster=cluster.pacemaker))


async def _create(command: commands.CreateMachine, cluster: ManagedCluster, job: Job, existing: list[str]) -> None:
    name = command.machine
    is_copy = command.source is not commands.DiskSource.EXISTING
    volume = command.volume or (cluster.volume_with_most_space() if is_copy else cluster.volume_of(command.image))
    folder = MachineFolder(cluster.folder(volume, name), name)
    host = cluster.host(folder.path, command.image, command.dvd)
    identity = str(uuid5(NAMESPACE_OID, job.key))
    if not await exists(folder.mark, cluster):
        if await _is_complete(host, folder, identity, cluster):
            return
        require(definitions.join_refusal(name, folder.definition, cluster.view()))
        if name in cluster.view().cib.definitions:
            raise Refused(say("name-used-in-cluster", name=name))
    await _require_files(command, cluster, host)
    if command.windows:  # fails before the long copy
        await cluster.guest_password(command.windows.key)
    platform = await choose_platform(command, cluster)
    if not await open_folder(host, folder, [command.source, command.image, command.size_mb], cluster):
        raise Refused(say("folder-exists", folder=folder.path))
    existing.append("folder")
    await share_with_qemu(folder.path, host)
    disk = (folder.disk, "qcow2") if is_copy else (command.image, await format_of_unused(command.image, host))
    if is_copy:
        await _create_disk(command, folder, host, job)
        existing.append("disk")
    seed = folder.seed if command.user or command.ssh_key or command.password_hash else ""
    if seed:
        await _create_seed(command, folder, identity, host, job)
    written = await text_of(folder.definition, cluster) or ""
    if identity not in written and not await cluster.nodes_running(name):
        # Also over that of an earlier attempt, which may have failed because of its settings.
        job.report(say("writing-definition"))
        answers = await answer_media.write(command.windows, folder.answer_medium, identity, cluster)
        with_medium = replace(command, dvd=answers or command.dvd)
        top = read_definition(new_definition(with_medium, identity, datetime.now(UTC), disk, seed, platform))
        own = {disk[0], folder.answer_medium}
        for device in [device for device in top.iterfind("devices/disk") if source_path(device) in own]:
            keep_owner(device, await share_with_qemu(source_path(device), host))
        await require_accepted(text := write_definition(top), host)
        await hosts.write_file(host, folder.definition, text)
    existing.append("definition")
    await _make_role(command, folder, cluster, job, existing)
    await hosts.output_of(host, ("rm", "-f", "--", folder.mark))


async def _is_complete(host: Transport, folder: MachineFolder, identity: str, cluster: ManagedCluster) -> bool:
    """Return whether this command has created the machine already."""
    text = await hosts.run(host, ("cat", "--", folder.definition))
    return text.code == 0 and identity in text.out and folder.machine in cluster.view().cib.definitions


async def _require_files(command: commands.CreateMachine, cluster: ManagedCluster, host: Transport) -> None:
    """Raise Refused unless the files that the machine needs are on shared volumes, and no other machine uses them."""
    for path in [path for path in (command.image, command.dvd) if path]:
        cluster.volume_of(path)
        if (await hosts.run(host, ("test", "-f", path))).code != 0:
            raise Refused(say("no-such-file", file=path))
    if command.source is commands.DiskSource.EMPTY:
        require(NOTHING if command.size_mb > 0 else say("disk-needs-size", disk=command.machine))
    elif not command.image:
        raise Refused(say("no-such-file", file="-"))
    elif command.source is commands.DiskSource.EXISTING and cluster.state().find(StoredFile, command.image) is None:
        raise Refused(say("no-such-file", file=command.image))


async def _create_disk(command: commands.CreateMachine, folder: MachineFolder, host: Transport, job: Job) -> None:
    if (await hosts.run(host, ("test", "-e", folder.disk))).code == 0:
        await clean_up(host, folder.disk)
        return
    job.report(say("copying-disk", file=folder.disk))
    if command.source is commands.DiskSource.TEMPLATE:
        # Of a template, the content shows the format: cloud images have all kinds of names.
        image = read_image(await hosts.output_of(host, info_command(command.image, "")))
        if image is None or image.backing:
            raise Refused(say("image-incomplete", file=command.image))
        size_mb = command.size_mb if command.size_mb > image.size_mb else 0
        await copy_image(job, host, (command.image, image.format), (folder.disk, "qcow2"), size_mb, False)
        return
    new = f"{folder.disk}.part"
    await hosts.output_of(host, ("qemu-img", "create", "-q", "-f", "qcow2", new, f"{command.size_mb}M"))
    await hosts.output_of(host, ("mv", "--no-target-directory", "--", new, folder.disk))


async def _create_seed(
    command: commands.CreateMachine, folder: MachineFolder, identity: str, host: Transport, job: Job
) -> None:
    job.report(say("writing-definition"))
    medium = seed_medium(command.machine, identity, command.user, command.ssh_key, command.password_hash)
    await write_seed(host, folder, medium)


async def _make_role(
    command: commands.CreateMachine,
    folder: MachineFolder,
    cluster: ManagedCluster,
    job: Job,
    existing: list[str],
) -> None:
    """Add the machine to the cluster with its settings, and start it."""
    pacemaker = cluster.pacemaker
    name = command.machine
    job.report(say("adding-role"))
    await adding.add(folder.definition, cluster, job)
    existing.append("role")
    if command.offline_action is not OfflineAction.SAVE:
        action = commands.SetOfflineAction(name, command.offline_action)
        await job.in_cluster("action", partial(actions.submit, command=action, cluster=pacemaker))
    if command.priority != Priority.MEDIUM:
        priority = SetRole(name, (("priority", str(int(command.priority))),))
        await job.in_cluster("settings", partial(pacemaker.submit, command=priority))
    if command.start:
        await start_new(name, cluster, job, node=command.node, shown=command.shown_node)
