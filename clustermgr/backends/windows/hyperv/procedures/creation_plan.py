"""Decides where a new machine is created, and refuses it before anything has changed."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from secrets import token_hex

from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.discarding import Leftover, find_leftovers
from clustermgr.backends.windows.hyperv.procedures.placed_machines import Placed, read_machines, user_of
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import safe_text
from clusters.domain.items import Disk, Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.versions.features import not_in_version
from vms.domain import admission
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.items import HostOffer, UnclusteredMachine, VirtualMachine
from vms.domain.windows import windows_paths as paths

MAC_PREFIX = "0a"  # locally administered, so that no manufacturer and no range of a node has it


@dataclass(frozen=True, slots=True)
class CreationPlan:
    """`root` is the path of the volume. `leftovers` are those of earlier attempts."""

    volume: str
    root: str
    node: str
    mac: str
    leftovers: Sequence[Leftover]


async def plan_creation(run: Run, command: CreateMachine, more_switches: Sequence[str] = ()) -> CreationPlan:
    """Raises Failed."""
    _refuse(paths.name_refusal(command.machine) if command.machine.strip() else say("name-missing"))
    volumes = volume_files.online_volumes(run.state)
    folders = [paths.MachineFolder(volume.path, command.machine) for volume in volumes]
    media = (
        paths.folder_of(path) for path in (command.image, command.dvd) if volume_files.volume_with(run.state, path)
    )
    await run.read(Read(Part.GROUPS, groups=(command.machine,)))
    files = await volume_files.files_in(run, *(folder.path for folder in folders), *media)
    leftovers = await find_leftovers(run, folders, files)
    if leftovers and not command.volume:  # its disk has changed which volume has most free space
        command = replace(command, volume=_volume_of(volumes, leftovers[0].folder))
    _refuse(not_in_version(run.state, command) or admission.refusal(run.state, command))
    volume = admission.volume_for(run.state, command)
    node = _node(run.state, command, {command.switch, *more_switches} - {""})
    assert volume is not None
    own = {uuid for leftover in leftovers for uuid, _ in leftover.machines}
    machines = await read_machines(run, "" if command.source is DiskSource.EXISTING else node)
    folder = paths.MachineFolder(volume.path, command.machine)
    others = [machine for machine in machines if machine.uuid not in own]
    _refuse(next(_conflicts(command, folder, files, others, leftovers), NOTHING))
    if command.source is DiskSource.EXISTING and not own:
        await volume_files.require_unused(run, command.image)
    return CreationPlan(volume.id, volume.path, node, free_mac(run.state), leftovers)


def _node(state: State, command: CreateMachine, switches: set[str]) -> str:
    """Return the requested node, or the best one that has the virtual switches."""
    fit = admission.fit(state, command)
    if command.node and existing(state, Node, command.node).state not in IN_SERVICE:
        raise Failed(say("node-down"))
    rooms = sorted(fit.rooms, key=lambda room: (room.node != fit.node, bool(room.refusal), room.before_mb))
    active = (room for room in rooms if existing(state, Node, room.node).state is NodeState.UP)
    nodes = [command.node] if command.node else [room.node for room in active if not (command.start and room.refusal)]
    if not nodes:
        raise Failed(say("no-node-can-host"))
    missing = {}
    for node in nodes:
        offer = state.find(HostOffer, node)
        if offer is None or switches.issubset(offer.switches):
            return node
        missing[node] = switches.difference(offer.switches)
    switch = min(missing[nodes[0]])
    without = (node for node in nodes if switch in missing[node])
    raise Failed(say("hyperv-switch-not-on-node", switch=switch, nodes=",".join(without)))


def _conflicts(
    command: CreateMachine, folder: paths.MachineFolder, files: Collection[str], others: Sequence[Placed],
    leftovers: Sequence[Leftover],
) -> Iterator[Message]:  # fmt: skip
    """Yield what belongs to other machines, or may."""
    if any(machine.name.casefold() == command.machine.casefold() for machine in others):
        yield say("name-used-in-cluster", name=command.machine)
    is_existing = command.source is DiskSource.EXISTING
    if is_existing and (user := user_of(others, command.image)):
        yield say("hyperv-file-used-by", file=safe_text(command.image), name=user.name)
    known = {path for left in leftovers for path in (*left.files, folder.file(left.mark))}
    known |= {folder.file(mark + paths.PART) for mark in paths.MARKS}
    foreign = {path for path in files if paths.folder_of(path) == paths.compared(folder.path)}
    foreign -= set(map(paths.compared, known))
    # The existing disk may be in the folder, with others that the machine once had.
    has_seed = any(paths.compared(folder.file(seed)) in foreign for seed in paths.SEEDS)
    is_in_the_way = has_seed if is_existing else bool(foreign)
    if is_in_the_way or any(machine.has_files_in(folder.path) for machine in others):
        yield say("folder-exists", folder=folder.path)


def _volume_of(volumes: Sequence[Disk], folder: str) -> str:
    return next(volume.id for volume in volumes if paths.is_in(folder, volume.path))


def free_mac(state: State) -> str:
    """Return an address that no adapter has, as Hyper-V writes it."""
    machines = (*state.all(VirtualMachine), *(outside.machine for outside in state.all(UnclusteredMachine)))
    used = {adapter.mac.replace(":", "") for machine in machines for adapter in machine.adapters}
    while (address := MAC_PREFIX + token_hex(5)) in used:
        continue
    return address.upper()


def _refuse(reason: Message) -> None:
    if reason:
        raise Failed(reason)
