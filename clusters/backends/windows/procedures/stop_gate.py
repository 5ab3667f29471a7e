"""The gate before calls that can stop a machine as a side effect."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from clusters.backends.windows.acting.calls import Call, Gate, Kind, found, step
from clusters.backends.windows.acting.endings import Failed
from clusters.backends.windows.acting.run import Run
from clusters.backends.windows.procedures.goals import refuse
from clusters.backends.windows.procedures.hypervisors import Inventory, inventories
from clusters.backends.windows.state.records import NO_RECORD
from clusters.backends.windows.state.shares import MAX_PATH, Folders
from clusters.domain import announced_stops
from clusters.domain.announced_stops import LEAVING, Machine
from clusters.domain.commands import Command
from clusters.domain.disk_changes import WORKING
from clusters.domain.items import Disk, Item, key_of
from clusters.domain.leaving_nodes import is_serving, stops_cluster
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskUse

STOPPED = frozenset({3, 6, 32769})  # values of EnabledState: off, and saved in two spellings
UNKNOWN_ROLE = "?"


def stop_gate(run: Run, command: Command) -> Gate:
    """Return the gate of a command. Call this before the first read, while the state is that of the dialog."""
    announced = run.remember("announced", lambda: sorted(announced_stops.announced_roles(run.state, command)))
    return partial(_pass, run, command, frozenset(announced))


async def require_only_roles(run: Run, command: Command) -> None:
    """Raise Failed if a machine that no drain can move keeps the gate closed."""
    await _require(run, command, announced_stops.movable_roles(run.state, command))


async def _pass(run: Run, command: Command, announced: frozenset[str]) -> datetime:
    await run.search()
    still = announced_stops.announced_roles(await _with_possible_owners(run, command, announced), command)
    return await _require(run, command, announced & still)


async def _require(run: Run, command: Command, announced: Collection[str]) -> datetime:
    answers = await inventories(run, announced_stops.loss_by(run.state, command).nodes)
    state = run.state
    loss, roles = announced_stops.loss_by(state, command), {m.uuid: m.role for m in announced_stops.machines_of(state)}
    proofs = [
        announced_stops.proof_of(node, _machines(state, node, answer, roles), answer.asked_at, loss, announced)
        for node, answer in answers.items()
    ]
    now = datetime.now(UTC)
    refuse(announced_stops.refusal(loss, proofs, now))
    return min((proof.asked_at for proof in proofs), default=now)


async def _with_possible_owners(run: Run, command: Command, announced: Collection[str]) -> State:
    """Return the state with the possible owners of the machines that are to fail over, which no regular read has."""
    state = run.state
    if not isinstance(command, LEAVING) or not is_serving(state, command.node) or stops_cluster(state, command.node):
        return state
    ids = {node.name.casefold(): node.id for node in state.nodes()}
    resources = (
        r for role in state.roles_on(command.node) if role.id in announced for r in state.resources_of(role.id)
    )
    changed: list[Item] = []
    for resource in (resource for resource in resources if resource.type == "virtual-machine"):
        outputs = await run.query(Call((found(Kind.RESOURCE, resource.id), step("Get-ClusterOwnerNode"))))
        if not outputs or not isinstance(names := outputs[0].get("OwnerNodes"), list):
            raise Failed(say("windows-setting-unread"))
        owners = tuple(ids[key] for name in names if (key := str(name).casefold()) in ids)
        changed.append(replace(resource, possible_owners=owners if names else None))
    return state.with_changes((key_of(item), item) for item in changed)


def _machines(state: State, node: str, answer: Inventory, roles: Mapping[str, str]) -> Iterator[Machine]:
    """A machine or a shared volume whose paths are unknown may have to do with every other."""
    disks = [disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME or disk.owner == node]
    unplaced = {d.id for d in disks if d.use is DiskUse.SHARED_VOLUME and d.state in WORKING and not d.path}
    folders, hardware = Folders(disks), {row.guid("Id"): row for row in answer.hardware}
    paths = defaultdict(list, {uuid: [row.text("Path", MAX_PATH)] for uuid, row in hardware.items()})
    for row in answer.drives:
        paths[row.guid("VMId")].append(row.text("Path", MAX_PATH))
    for row in answer.machines:
        uuid = row.guid("Name")
        is_outside = hardware.get(uuid, NO_RECORD).is_on("IsClustered") is False
        volumes = {folders.split(path)[0] for path in paths[uuid]} if uuid in hardware else {d.id for d in disks}
        yield Machine(
            uuid, row.text("ElementName") or uuid, node, "" if is_outside else roles.get(uuid) or UNKNOWN_ROLE,
            frozenset(volumes - {""} | unplaced), row.code("EnabledState") in STOPPED,
        )  # fmt: skip
