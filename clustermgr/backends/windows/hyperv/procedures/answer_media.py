"""Writes and removes the medium with the answer file of a Windows guest. No step stores its content."""

from functools import partial

from clustermgr.backends.answer_file import answer_medium
from clustermgr.backends.windows.acting.calls import Call, step
from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.creation_plan import CreationPlan
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, machine_check, read_again, read_once
from clustermgr.backends.windows.hyperv.procedures.membership import refresh_after_change
from clustermgr.backends.windows.hyperv.procedures.placed_machines import exact, last_seen
from clustermgr.backends.windows.hyperv.procedures.setting_calls import on_device
from clustermgr.backends.windows.state.records import Record, safe_text
from clusters.contract.backend import Refused
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from vms.domain.commands import CreateMachine, RemoveAnswerFile
from vms.domain.items import UnclusteredMachine, VirtualMachine
from vms.domain.windows import windows_paths as paths
from vms.domain.windows.answer_files import is_answer_medium


async def password_for(run: Run, command: CreateMachine) -> str:
    """Return the administrator's password, or "" without an answer file. Raises Failed."""
    try:
        return await run.guest_password(command.windows.key) if command.windows else ""
    except Refused as refused:
        raise Failed(refused.message) from refused


async def write(run: Run, command: CreateMachine, plan: CreationPlan) -> str:
    """Return the path of the medium, or "" if the machine needs none."""
    if command.windows is None:
        return ""
    path = paths.MachineFolder(plan.root, command.machine).file(paths.ANSWER_MEDIUM)
    medium = answer_medium(command.windows, await password_for(run, command), plan.mac)
    call = Call((step("New-WsfcFile", Path=path, Content=medium),), node=plan.node)
    await run.send("answer file", call, volume_files.has_file(path))
    return path


@handles(RemoveAnswerFile)
async def remove(run: Run, command: RemoveAnswerFile) -> Message:
    """Eject the medium, and delete it only then: Hyper-V does not start a machine whose medium is missing."""
    role = command.role
    before = await read_once(run, "before", role, "dvds", "checkpoints")
    offline = run.remember("offline volumes", partial(_offline_volumes, run.state))
    files = await run.step("files", partial(own_media, run, before))
    for drive in (exact(row, "Id") for row in _drives(before)):
        await run.send(f"eject {drive}", on_device(before.machine, drive, "Set-VMDvdDrive", Path=None))
    await run.wait("ejected", machine_check(role, _is_ejected, "dvds"))
    remark = await refresh_after_change(run, role) if _drives(before) else NOTHING
    await read_again(run, role)
    if offline and not files:
        raise Failed(say("answer-file-not-found", disk=offline[0]))
    for file in files:
        if user := other_user(run.state, before, file):
            raise _stays(file, say("hyperv-file-used-by", file=safe_text(file), name=user.name))
        if before.tables["checkpoints"]:
            raise _stays(file, say("checkpoint-may-need-answer-file"))
        try:
            await volume_files.delete_marks(run, f"delete {file}", file)
        except Failed as failed:
            raise _stays(file, failed.message) from failed
    return remark


def other_user(state: State, found: Found, medium: str) -> VirtualMachine | None:
    """Return another machine that was seen with the medium. Only a read of one machine shows its DVD drives."""
    machines = (*state.all(VirtualMachine), *(outside.machine for outside in state.all(UnclusteredMachine)))
    others = (machine for machine in machines if machine.uuid != found.machine.uuid)
    return next((other for other in others if paths.compared(other.dvd or "") == paths.compared(medium)), None)


def _offline_volumes(state: State) -> list[str]:
    online = volume_files.online_volumes(state)
    return [disk.id for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk not in online]


def _stays(file: str, why: Message) -> Failed:
    return Failed(say("answer-file-stays", file=safe_text(file), why=to_parameter([why])))


def _drives(found: Found) -> list[Record]:
    return [row for row in found.tables["dvds"] if is_answer_medium(exact(row, "Path"))]


def _is_ejected(now: Found, view: View) -> bool:
    return view.expect(not _drives(now))


async def own_media(run: Run, found: Found) -> list[str]:
    """Return the machine's media that exist, also after they were ejected, or its other files have moved."""
    state = run.state
    name = paths.folder_name(found.machine.name)
    home = exact(found.first("hardware"), "Path")
    folders = (
        home,
        *(paths.joined(volume.path, name) for volume in volume_files.online_volumes(state)),
        *(paths.folder_of(exact(row, "Path")) for row in _drives(found)),
    )
    others = (machine for machine in last_seen(state) if machine.uuid != found.machine.uuid)
    foreign = {paths.compared(paths.folder_of(disk)) for machine in others for disk in machine.disks}
    if paths.name_of(home).casefold() == name.casefold():
        foreign.discard(paths.compared(home))
    shared = {paths.compared(folder): folder for folder in folders if volume_files.volume_with(state, folder)}
    own = [folder for key, folder in shared.items() if key not in foreign]
    listed = await volume_files.files_in(run, *own)
    return volume_files.present((paths.joined(folder, paths.ANSWER_MEDIUM) for folder in own), listed)
