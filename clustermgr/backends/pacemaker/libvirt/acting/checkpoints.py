"""Creates, applies and deletes checkpoints: snapshots inside the disk images, which are on shared storage.

libvirt does not migrate a machine of which it knows snapshots. It is therefore made to forget them each time. What it
needs to return to one is in a file beside the definition, and the list of checkpoints is in the definition. So they
stay with the machine on every node.
"""

import asyncio
import hashlib
from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from xml.etree.ElementTree import Element, tostring

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting import actions
from clustermgr.backends.pacemaker.libvirt.acting.all_definitions import Described
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import (
    parsed,
    read_definition,
    read_disks,
    require_paths,
    write_definition,
)
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import as_result, delete_unneeded, proven_users
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.monitoring_pause import MonitoringPause
from clustermgr.backends.pacemaker.libvirt.acting.power import delete_saved_state, set_clock
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import exists, text_of
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import view_without_migrations
from clustermgr.backends.pacemaker.libvirt.disk_formats import info_command
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offer_parsing import read_image
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml import pending_values
from clustermgr.backends.pacemaker.libvirt.xml.hardware import DiskFile, Hardware, read_hardware, source_path
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml
from clustermgr.backends.pacemaker.state.roles import is_wanted
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import StartRole, StopRole
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from vms.domain import libvirt_rules
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, DeleteCheckpoint, RenameCheckpoint, TurnOffMachine
from vms.domain.hardware import Checkpoint, checkpoint_name

MEMORY_SECONDS = 3600.0  # for writing or reading the memory of a large machine
LOST_ANSWER_SECONDS = 600.0
# One program, which continues if the console stops. libvirt reverts one disk after the other, so a machine with several
# ($3 is then its role) must not start elsewhere if its node fails meanwhile. It is in maintenance, and does not stop.
# At its end, the program deletes the maintenance ($4).
REVERT = """
trap '' HUP PIPE
role=$3 pause=$4
trap 'cibadmin --delete-all --force --sync-call --xpath "$pause" >/dev/null 2>&1' EXIT
libvirt() { virsh --connect qemu:///system "$@" >/dev/null; }
want() { [ -z "$role" ] || crm_resource --resource="$role" --meta -p target-role -v "$1" >/dev/null; }
want Stopped || exit
libvirt snapshot-revert "$1" "$2" --running --force
code=$?
if [ "$code" = 0 ] || libvirt domid "$1"; then want Started || code=$?; fi
libvirt snapshot-delete "$1" "$2" --metadata && exit "$code"
"""


async def create(command: CreateCheckpoint, cluster: ManagedCluster, job: Job) -> Message:
    """Store the present state. Of a running machine, libvirt always stores the memory, too."""
    await _create(command.role, command.label, job.key, cluster, job)
    return NOTHING


async def apply(command: ApplyCheckpoint, cluster: ManagedCluster, job: Job) -> Message:
    """Return to a checkpoint: a running machine if the checkpoint has memory, otherwise a machine that is off."""
    mark = _identity(job.key)
    machine = cluster.machine(command.role)
    if read_hardware(await read_definition(machine, cluster)).applied == mark:
        return NOTHING  # the guest may have continued since
    checkpoint = _find(machine, command.checkpoint)
    require_own_disks = partial(_require_own_disks, machine, checkpoint, cluster)
    await require_own_disks()
    if command.keep_as:
        await _create(command.role, command.keep_as, f"{job.key}-kept", cluster, job)
    job.report(say("applying-checkpoint", checkpoint=checkpoint.name))
    must_start = checkpoint.has_memory and machine.host is None  # the memory can only be read by a running machine
    must_stop = not checkpoint.has_memory and machine.host is not None
    if must_start:
        await job.in_cluster("start", partial(cluster.pacemaker.submit, command=StartRole(command.role)))
    if must_stop:
        turn_off = TurnOffMachine(command.role)
        await job.in_cluster("off", partial(actions.submit, command=turn_off, cluster=cluster.pacemaker))
    elif not checkpoint.has_memory and _is_wanted(command.role, cluster):  # it must not start between two disks
        await job.in_cluster("off", partial(cluster.pacemaker.submit, command=StopRole(command.role)))
    if command.keep_as or must_start or must_stop:  # these steps can take long, and the answers must be fresh
        await require_own_disks()
    if checkpoint.has_memory:
        top = await _revert(command, cluster, job)
    else:
        if machine.saved:  # the next start would restore that memory over disks that no longer fit it
            await delete_saved_state(replace(machine, host=None), cluster)
        top = await read_definition(machine, cluster)
        await _change_images(await read_disks(top, cluster), "-a", checkpoint.id, cluster)
    cluster.offers.expire(*(disk.path for disk in machine.vm.disks))  # they have their former sizes again
    edits.set_own(top, "applied-by", [mark])
    edits.set_checkpoints(top, read_hardware(top).checkpoints, checkpoint.id)
    await write_definition(machine, top, cluster)
    return NOTHING


async def delete(command: DeleteCheckpoint, cluster: ManagedCluster, job: Job) -> Message:
    """Delete a checkpoint, and later ones if requested. Others then continue its parent."""
    machine = cluster.machine(command.role)
    top = await read_definition(machine, cluster)
    hardware = await read_disks(top, cluster)
    deleted = next((checkpoint for checkpoint in hardware.checkpoints if checkpoint.id == command.checkpoint), None)
    if deleted is None:
        return NOTHING  # a repeated command
    gone = {deleted.id, *(_later(deleted.id, hardware.checkpoints) if command.with_later else ())}
    job.report(say("deleting-checkpoint", checkpoint=deleted.name))
    for identity in gone:
        await _delete_snapshot(machine, hardware, identity, cluster)
    kept = await delete_unneeded([description_file(machine, identity) for identity in gone], cluster)
    left = [replace(checkpoint, parent=deleted.parent) if checkpoint.parent in gone else checkpoint
            for checkpoint in hardware.checkpoints if checkpoint.id not in gone]  # fmt: skip
    edits.set_checkpoints(top, left, deleted.parent if hardware.checkpoint in gone else hardware.checkpoint)
    await write_definition(machine, top, cluster)
    return as_result(kept.messages())


async def rename(command: RenameCheckpoint, cluster: ManagedCluster, job: Job) -> Message:
    machine = cluster.machine(command.role)
    _find(machine, command.checkpoint)
    top = await read_definition(machine, cluster)
    hardware = read_hardware(top)
    renamed = [
        replace(checkpoint, name=command.label) if checkpoint.id == command.checkpoint else checkpoint
        for checkpoint in hardware.checkpoints
    ]
    edits.set_checkpoints(top, renamed, hardware.checkpoint)
    await write_definition(machine, top, cluster)
    return NOTHING


async def _create(role: str, label: str, key: str, cluster: ManagedCluster, job: Job) -> None:
    machine = cluster.machine(role)
    identity = _identity(key)
    top = await read_definition(machine, cluster)
    hardware = await read_disks(top, cluster)
    if any(checkpoint.id == identity for checkpoint in hardware.checkpoints):
        return
    if reason := libvirt_rules.snapshot_refusal(machine.vm.power, hardware.firmware, is_on_host=bool(machine.host)):
        raise Refused(reason)
    if reason := disks_refusal(hardware):
        raise Refused(reason)
    require_paths(hardware.disks)
    at = datetime.now(UTC)
    name = label or checkpoint_name(machine.vm.name, at)
    job.report(say("creating-checkpoint", checkpoint=name))
    if machine.host:
        await _snapshot_running(machine, machine.host, identity, top, cluster)
    else:
        await _change_images(hardware, "-c", identity, cluster)
    created = Checkpoint(identity, name, hardware.checkpoint, at, has_memory=machine.host is not None)
    edits.set_checkpoints(top, (*hardware.checkpoints, created), identity)
    await write_definition(machine, top, cluster)


async def _require_own_disks(machine: Machine, checkpoint: Checkpoint, cluster: ManagedCluster) -> None:
    """Raise Refused if another machine may have one of the disks, or a disk that is based on one: it would go back
    too. A checkpoint with memory also brings back the disks that were detached since."""
    top = await read_definition(machine, cluster)
    hardware = await read_disks(top, cluster)
    disks = _with_snapshots(hardware)
    if checkpoint.has_memory and (text := await text_of(file := description_file(machine, checkpoint.id), cluster)):
        for domain in _description(text, file, hardware).iterfind("domain"):
            require_paths(former := _with_snapshots(await read_disks(domain, cluster)))
            disks += former

    def is_own(other: Described) -> bool:
        is_namesake = len({_uuid(top), _uuid(other.top)} - {""}) > 1
        return other.file == machine.config or (other.name == machine.name and not other.role and not is_namesake)

    files = [*dict.fromkeys(disk.path for disk in disks if disk.path)]
    for file, users in (await proven_users(files, cluster, is_own)).items():
        raise Refused(say("checkpoint-of-needed-disk", file=file, machines=users))


def _uuid(top: Element) -> str:
    return top.findtext("uuid", "").strip().lower().replace("-", "")


async def _snapshot_running(
    machine: Machine, host: Transport, identity: str, top: Element, cluster: ManagedCluster
) -> None:
    """Let libvirt create the snapshot, keep its description, and make libvirt forget it."""
    names = (await hosts.output_of(host, (*hosts.VIRSH_READ, "snapshot-list", "--name", machine.name))).split()
    if identity not in names:
        if await exists(description_file(machine, identity), cluster):
            return
        create = (*hosts.VIRSH, "snapshot-create-as", "--domain", machine.name, "--name", identity)
        await hosts.output_of(host, create, deadline_s=MEMORY_SECONDS)
    described = (*hosts.VIRSH, "snapshot-dumpxml", "--security-info", machine.name, identity)
    description = await hosts.output_of(host, described)
    file = description_file(machine, identity)
    if read_hardware(top).pending:
        snapshot = _parsed_snapshot(description, file)
        pending_values.keep(top, snapshot)
        description = tostring(snapshot, encoding="unicode")
    await hosts.write_file(cluster.host(machine.config), file, description)
    await _forget(machine, host, identity)
    await set_clock(machine)  # the guest was paused while its memory was written


async def _revert(command: ApplyCheckpoint, cluster: ManagedCluster, job: Job) -> Element:
    """Return the running machine to a checkpoint, and return its new definition.

    libvirt stops QEMU for this and starts it again. Pacemaker must not take that for a failure.
    """
    await view_without_migrations(cluster, job)
    machine = cluster.machine(command.role)
    host = machine.running_host()
    top = await read_definition(machine, cluster)
    hardware = await read_disks(top, cluster)
    file = description_file(machine, command.checkpoint)
    description = await text_of(file, cluster)
    held = command.role if len(_with_snapshots(hardware)) > 1 else ""
    pause = MonitoringPause(command.role, cluster, job)
    revert = ("sh", "-c", REVERT, "snapshot-revert", machine.name, command.checkpoint, held, pause.path_on(host.node))
    async with pause:
        try:
            await _redefine(machine, host, command.checkpoint, hardware, cluster)
            await _run_revert(revert, machine, host)
        except Unreachable:
            if held:
                await _wait_for_revert(held, host, cluster, job)
            raise
        await set_clock(machine)
    present = (*hosts.VIRSH, "dumpxml", "--inactive", "--security-info", "--domain", machine.name)
    text = await hosts.output_of(host, present)
    await _delete_host_definition(machine, host, text)
    # The hardware is that of the checkpoint. The list of checkpoints and the notes are the present ones.
    reverted = parsed(text, machine.name)
    edits.copy_own(top, reverted)
    if description:
        pending_values.restore(_parsed_snapshot(description, file), reverted)
    if read_hardware(reverted).notes != hardware.notes:
        edits.SETTERS["notes"](reverted, hardware.notes)
    return reverted


async def _run_revert(program: tuple[str, ...], machine: Machine, host: Transport) -> None:
    """Raise Refused or Unreachable. The last step of the program fails if the guest is gone."""
    try:
        hosts.require_success(host, hosts.VIRSH, await hosts.run(host, program, deadline_s=MEMORY_SECONDS))
    except Refused as refused:
        if await hosts.nodes_running({host.node: host}, machine.name):
            raise
        why = to_parameter([refused.message])
        raise Refused(say("guest-ended-during-checkpoint", role=machine.vm.id, why=why)) from refused


async def _wait_for_revert(role: str, host: Transport, cluster: ManagedCluster, job: Job) -> None:
    """Wait for a program whose answer was lost. If the pause ended before it, Pacemaker would stop the machine."""
    with suppress(TimeoutError):
        async with asyncio.timeout(LOST_ANSWER_SECONDS):
            await job.next_observation()  # may be older than the program
            while True:
                await job.next_observation()
                with suppress(Unreachable):
                    if _is_wanted(role, cluster) or host.node in cluster.nodes_down:
                        return


def _is_wanted(role: str, cluster: ManagedCluster) -> bool:
    view = cluster.view()
    unit = find_unit(view, role)
    return unit is not None and any(is_wanted(unit, view.cib, member) for member in unit.members)


async def _delete_host_definition(machine: Machine, host: Transport, text: str) -> None:
    """Delete the definition that libvirt 11 stores on the node during a revert, unless the cluster uses that file.

    libvirt still takes the machine for transient, and only undefines it after it was defined.
    """
    is_same_file = ("test", machine.config, "-ef", f"/etc/libvirt/qemu/{machine.name}.xml")
    if (await hosts.run(host, is_same_file)).code == 1:
        await hosts.output_of(host, (*hosts.VIRSH, "define", "/dev/stdin"), text)
        await hosts.output_of(host, (*hosts.VIRSH, "undefine", "--keep-nvram", "--domain", machine.name))
        if (await hosts.run(host, ("test", "-e", machine.config))).code == 1:  # by a link that only root can see
            await hosts.write_file(host, machine.config, text)


async def _delete_snapshot(machine: Machine, hardware: Hardware, identity: str, cluster: ManagedCluster) -> None:
    """Delete a snapshot from the disk images. One that is already gone is no error."""
    if machine.host is None:
        await _change_images(hardware, "-d", identity, cluster)
        return
    image_host = _image_host(hardware, cluster)
    if not any([await _is_in_image(disk.path, identity, image_host) for disk in _with_snapshots(hardware)]):
        return
    await _redefine(machine, machine.host, identity, hardware, cluster)
    await hosts.output_of(
        machine.host, (*hosts.VIRSH, "snapshot-delete", machine.name, identity), deadline_s=MEMORY_SECONDS
    )


async def _redefine(
    machine: Machine, host: Transport, identity: str, hardware: Hardware, cluster: ManagedCluster
) -> None:
    """Describe a snapshot to libvirt, with the present places of the disks."""
    file = description_file(machine, identity)
    text = await text_of(file, cluster)
    if not text:  # created while the machine was off
        text = f"<domainsnapshot><name>{identity}</name><state>shutoff</state><creationTime>0</creationTime>"
        present = (*hosts.VIRSH, "dumpxml", "--security-info", "--domain", machine.name)
        text += f"{await hosts.output_of(host, present)}</domainsnapshot>"
    argv = (*hosts.VIRSH, "snapshot-create", machine.name, "/dev/stdin", "--redefine")
    await hosts.output_of(host, argv, tostring(_description(text, file, hardware), encoding="unicode"))


def _description(text: str, file: str, hardware: Hardware) -> Element:
    """Return the description of a snapshot with the present places of the disks. Raises Refused."""
    top = _parsed_snapshot(text, file)
    for unknown in (*top.findall("parent"), *top.findall(pending_values.TAG)):  # libvirt knows neither
        top.remove(unknown)
    places = {disk.target: disk.path for disk in hardware.disks if disk.is_file and not disk.pool}
    for domain in (*top.findall("domain"), *top.findall("inactiveDomain")):
        for target, path in places.items():
            disk = edits.find_disk(domain, target)
            if disk is not None and source_path(disk) != path:
                edits.set_file(disk, path)
    return top


def _parsed_snapshot(text: str, file: str) -> Element:
    try:
        return parse_xml(text, "domainsnapshot")
    except UnreadableOutput as unreadable:
        raise Refused(say("no-domain-there", file=file, reason=unreadable)) from unreadable


async def _forget(machine: Machine, host: Transport, identity: str) -> None:
    """Make libvirt forget a snapshot, which stays in the disk images."""
    await hosts.output_of(host, (*hosts.VIRSH, "snapshot-delete", machine.name, identity, "--metadata"))


async def _change_images(hardware: Hardware, option: str, identity: str, cluster: ManagedCluster) -> None:
    """Create (-c), apply (-a) or delete (-d) a snapshot in the disk images of a machine that is off."""
    host = _image_host(hardware, cluster)
    for disk in _with_snapshots(hardware):
        if await _is_in_image(disk.path, identity, host) is not (option == "-c"):
            await hosts.output_of(
                host, ("qemu-img", "snapshot", option, identity, disk.path), deadline_s=MEMORY_SECONDS
            )


def disks_refusal(hardware: Hardware) -> Message:
    """Return why these disks cannot have a checkpoint, or NOTHING."""
    for disk in hardware.disks:
        if disk.format != "qcow2":
            return say("checkpoint-needs-qcow2", file=disk.label)
        if disk.source:
            return say("disk-without-path", disk=disk.label)
    return NOTHING


def _with_snapshots(hardware: Hardware) -> list[DiskFile]:
    """Return the disks that can have snapshots. Others may have been added after the checkpoint."""
    return [disk for disk in hardware.disks if disk.format == "qcow2"]


async def _is_in_image(path: str, identity: str, host: Transport) -> bool:
    image = read_image(await hosts.output_of(host, info_command(path, "qcow2")))
    return image is not None and identity in image.snapshots


def _image_host(hardware: Hardware, cluster: ManagedCluster) -> Transport:
    """Return a node on which all volumes with disks of the machine are mounted. Raises Refused or Unreachable."""
    require_paths(_with_snapshots(hardware))
    return cluster.host(*(disk.path for disk in hardware.disks))


def _find(machine: Machine, identity: str) -> Checkpoint:
    for checkpoint in machine.vm.checkpoints:
        if checkpoint.id == identity:
            return checkpoint
    raise Refused(say("no-such-checkpoint", checkpoint=identity))


def _later(identity: str, checkpoints: Collection[Checkpoint]) -> set[str]:
    """Return the checkpoints that continue this one, directly or not."""
    children = {checkpoint.id for checkpoint in checkpoints if checkpoint.parent == identity}
    return children.union(*(_later(child, checkpoints) for child in children))


def _identity(key: str) -> str:
    """Return the id of the checkpoint that an operation creates."""
    return f"checkpoint-{hashlib.sha256(key.encode()).hexdigest()[:12]}"


def description_file(machine: Machine, identity: str) -> str:
    """Return the file with libvirt's description of a checkpoint."""
    return f"{machine.folder}/{machine.name}.{identity}"
