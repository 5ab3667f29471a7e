"""Decides which files of a machine move to which folder. No file of another machine is moved or replaced."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import count
from typing import Any

from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found
from clustermgr.backends.windows.hyperv.procedures.placed_machines import Placed, exact, user_of
from clustermgr.backends.windows.state.records import safe_text
from clusters.domain.items import Disk
from clusters.domain.messages import say
from vms.domain import storage_plans
from vms.domain.commands import MoveStorage
from vms.domain.windows import windows_paths as paths

DISK_FOLDER = "Virtual Hard Disks"  # which Hyper-V creates in the folder of a machine
MAX_FOLDERS = 20


@dataclass(frozen=True, slots=True)
class StoragePlan:
    """`drives` are the ids of those that move; `sources` their files, and `copies` the new paths of these."""

    root: str
    drives: Sequence[str]
    moves_configuration: bool
    sources: Sequence[str]
    copies: Sequence[str]
    parameters: dict[str, Any]  # of Move-VMStorage; none if nothing has to move


async def plan_move(
    run: Run, command: MoveStorage, found: Found, machines: Sequence[Placed], leaving: str
) -> StoragePlan:
    """With `leaving`, the id of a volume, only what is on that one moves. Raises Failed."""
    if refusal := storage_plans.refusal(run.state, command):
        raise Failed(refusal)
    root = existing(run.state, Disk, command.volume).path
    disks = _disks(run, command, found, leaving)
    moving = {drive: path for drive, path in disks.items() if not paths.is_in(path, root)}
    home = exact(found.first("hardware"), "Path")
    with_configuration = not paths.is_in(home, root) and _is_configuration_wanted(run, command, found, leaving)
    if not moving and not with_configuration:
        return StoragePlan(root, (), False, (), (), {})
    chains = [_own_chain(found, path, machines) for path in moving.values()]
    names = [paths.name_of(path).lower() for chain in chains for path in chain]
    if len(set(names)) < len(names):
        raise Failed(say("hyperv-disks-with-one-name"))
    folder = await _free_folder(run, root, found, names, machines)
    is_all = with_configuration and len(moving) == len(found.tables["drives"])
    parameters = {"DestinationStoragePath": folder} if is_all else _parts(folder, moving.values(), with_configuration)
    sources = [path for chain in chains for path in chain]
    copies = [paths.joined(paths.joined(folder, DISK_FOLDER) if is_all else folder, paths.name_of(s)) for s in sources]
    return StoragePlan(root, tuple(moving), with_configuration, sources, copies, parameters)


def _disks(run: Run, command: MoveStorage, found: Found, leaving: str) -> dict[str, str]:
    """Return the files of the disks that the command means, by drive. A disk of the node has none."""
    disks = {row.text("Id"): exact(row, "Path") for row in found.tables["drives"]}
    if named := next((drive for drive in command.disks if not disks.get(drive)), ""):
        name = next((disk.name for disk in found.machine.disks if disk.id == named), named)
        raise Failed(say("hyperv-disk-is-no-file", name=name))
    source = existing(run.state, Disk, leaving).path if leaving else ""
    wanted = (drive for drive in command.disks or disks if disks[drive])
    return {drive: disks[drive] for drive in wanted if not source or paths.is_in(disks[drive], source)}


def _is_configuration_wanted(run: Run, command: MoveStorage, found: Found, leaving: str) -> bool:
    """The configuration and the checkpoints go with the first disk."""
    if leaving:
        return paths.is_in(exact(found.first("hardware"), "Path"), existing(run.state, Disk, leaving).path)
    return not command.disks or found.machine.disks[0].id in command.disks


def _own_chain(found: Found, path: str, machines: Sequence[Placed]) -> list[str]:
    """Return the files of a disk with its checkpoints. Raises Failed if other machines may need one of them."""
    parents = {paths.compared(exact(row, "Path")): exact(row, "ParentPath") for row in found.tables["files"]}
    chain = [path]
    while (parent := parents.get(paths.compared(chain[-1]))) and len(chain) <= len(parents):
        if paths.without_checkpoint(chain[-1]) == chain[-1]:
            raise Failed(say("hyperv-disk-is-differencing", file=safe_text(chain[-1]), parent=safe_text(parent)))
        chain.append(parent)
    if paths.without_checkpoint(chain[-1]) != chain[-1]:
        raise Failed(say("hyperv-checkpoint-files-unread"))
    for file in chain:
        if user := user_of(machines, file, found.machine.uuid):
            raise Failed(say("hyperv-file-used-by", file=safe_text(file), name=user.name))
        if file.lower().endswith(".vhds") or paths.is_template(file):
            raise Failed(say("hyperv-disk-is-shared", file=safe_text(file)))
    return chain


async def _free_folder(run: Run, root: str, found: Found, names: Collection[str], machines: Sequence[Placed]) -> str:
    """Return a folder with the name of the machine, and with a number if something else is in the way."""
    others = [machine for machine in machines if machine.uuid != found.machine.uuid]
    for _, folder in zip(range(MAX_FOLDERS), _folders(root, found.machine.name), strict=False):
        if not any(machine.has_files_in(folder) for machine in others):
            files = await volume_files.files_in(run, folder, paths.joined(folder, DISK_FOLDER))
            if {*names, *paths.MARKS}.isdisjoint(map(paths.name_of, files)):
                return folder
    raise Failed(say("folder-exists", folder=next(_folders(root, found.machine.name))))


def _folders(root: str, machine: str) -> Iterator[str]:
    first = paths.joined(root, paths.folder_name(machine))
    yield first
    yield from (f"{first} ({number})" for number in count(2))


def _parts(folder: str, disks: Collection[str], with_configuration: bool) -> dict[str, Any]:
    moves = [
        {"SourceFilePath": path, "DestinationFilePath": paths.joined(folder, paths.name_of(path))} for path in disks
    ]
    others = ("VirtualMachinePath", "SnapshotFilePath", "SmartPagingFilePath") if with_configuration else ()
    return {**dict.fromkeys(others, folder), **({"Vhds": moves} if moves else {})}
