"""Creates virtual machines: folder, disk, machine, role, first start.

If a step fails, what exists stays. The same command continues with the disk, and `DiscardMachine` deletes it all.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import astuple, replace
from functools import partial
from typing import Any

from clustermgr.backends.windows.acting.checks import read_on
from clustermgr.backends.windows.acting.endings import Cancelled, Ended, Failed, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import answer_media, new_files, new_hardware, volume_files
from clustermgr.backends.windows.hyperv.procedures.creation_plan import CreationPlan, plan_creation
from clustermgr.backends.windows.hyperv.procedures.discarding import Leftover
from clustermgr.backends.windows.hyperv.procedures.membership import add_to_cluster
from clustermgr.backends.windows.hyperv.procedures.offline_action import change_offline_action
from clustermgr.backends.windows.procedures.role_settings import change_role
from clustermgr.backends.windows.procedures.role_states import start_group
from clustermgr.backends.windows.reads import Part
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.states import Priority
from vms.domain.commands import CreateMachine
from vms.domain.items import OfflineAction, VirtualMachine
from vms.domain.windows import windows_paths as paths


@handles(CreateMachine)
async def create_machine(run: Run, command: CreateMachine) -> Message:
    """Create the machine. The result has its id as `uuid`, because another machine can get the same name."""
    plan = await _plan(run, command)
    name = command.machine
    folder = paths.MachineFolder(plan.root, command.machine)
    await new_files.clear_leftovers(run, command, plan)
    try:
        async with run.cancellable():
            uuid = await _prepare(run, command, plan)
        run.report(say("creation-add"), 0.85)
        with _naming_unfinished(uuid), _ending_as(partial(_left_machine, folder), may_have_succeeded=True):
            role = await add_to_cluster(run, uuid, plan.node)
    except Ended:
        await _show(run, folder)
        await volume_files.show(run, read_on(run.state, plan.node, Part.HOST))
        raise
    with _ending_as(lambda why: say("hyperv-created-incompletely", name=name, uuid=uuid, why=why)):
        # From here on, it is a role like any other.
        await volume_files.delete_marks(run, "complete", folder.file(new_files.mark_of(command)))
        await _show(run, folder)
        await _configure_role(run, command, role)
    if command.start:
        run.report(say("creation-start"), 0.9)
        with _ending_as(lambda why: say("hyperv-created-not-started", name=name, why=why), may_have_succeeded=True):
            await start_group(run, role)
    await _show_machine(run, role)
    return say("hyperv-created", name=name, uuid=uuid)


async def _plan(run: Run, command: CreateMachine) -> CreationPlan:
    async def decide() -> tuple[Any, ...]:
        await answer_media.password_for(run, command)  # fails before the long copy
        return astuple(await plan_creation(run, command))

    volume, root, node, mac, leftovers = await run.step("plan", decide)
    return CreationPlan(volume, root, node, mac, [Leftover(*values) for values in leftovers])


async def _prepare(run: Run, command: CreateMachine, plan: CreationPlan) -> str:
    """Create the files and the machine, and return its id."""
    folder = paths.MachineFolder(plan.root, command.machine)
    run.report(say("creation-copy", disk=plan.volume))
    await new_files.open_folder(run, command, plan)
    with _ending_as(partial(_left_files, folder)):
        disk = await new_files.create_disk(run, command, plan)
        seed = await answer_media.write(run, command, plan) or await new_files.create_seed(run, command, plan)
        _end_if_cancelled(run, "files")
    run.report(say("creation-define", node=plan.node), 0.8)
    with _ending_as(partial(_left_machine, folder)):
        uuid = await new_hardware.define_machine(run, command, plan, disk)
        await new_hardware.equip(run, command, plan, uuid, disk, [path for path in (command.dvd, seed) if path])
        _end_if_cancelled(run, "machine")
    return uuid


async def _configure_role(run: Run, command: CreateMachine, role: str) -> None:
    if command.priority != Priority.MEDIUM:
        await change_role(run, role, (("priority", str(int(command.priority))),))
    if command.offline_action is not OfflineAction.SAVE:
        await change_offline_action(run, role, command.offline_action)


def _end_if_cancelled(run: Run, after: str) -> None:
    if run.remember(f"is cancelled after {after}", lambda: run.is_cancel_requested):
        raise Cancelled(say("cancelled-by-user"))


def _left_files(folder: paths.MachineFolder, why: str) -> Message:
    return say("hyperv-creation-left-files", name=folder.machine, folder=folder.path, why=why)


def _left_machine(folder: paths.MachineFolder, why: str) -> Message:
    return say("hyperv-creation-left-machine", name=folder.machine, folder=folder.path, why=why)


@contextmanager
def _ending_as(with_reason: Callable[[str], Message], *, may_have_succeeded: bool = False) -> Iterator[None]:
    """Add to a failure what exists. If later steps are missing, the command has failed whatever a lost call did."""
    try:
        yield
    except Ended as ended:
        if isinstance(ended, Unknown) and may_have_succeeded:
            raise
        message = with_reason(to_parameter([ended.message]))
        raise (Cancelled if isinstance(ended, Cancelled) else Failed)(message) from ended


@contextmanager
def _naming_unfinished(uuid: str) -> Iterator[None]:
    """Add the id of the machine to an ending, as `unfinished`. It may be a role, and its folder still has the mark."""
    try:
        yield
    except Ended as ended:
        ended.message = replace(ended.message, params=tuple(sorted((*ended.message.params, ("unfinished", uuid)))))
        raise


async def _show(run: Run, folder: paths.MachineFolder) -> None:
    await volume_files.show(run, volume_files.listing(folder.path))


async def _show_machine(run: Run, role: str) -> None:
    if machine := run.state.find(VirtualMachine, role):
        reads = (read_on(run.state, machine.owner, part, machine.uuid) for part in (Part.MACHINE, Part.MACHINE_FILES))
        await volume_files.show(run, *reads, roles=(role,))
