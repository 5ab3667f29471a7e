"""The gate before calls that can stop a machine as a side effect."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, Gate, WsfcKind, found, step
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.journal import LEFT
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.backup_waits import require_no_backup
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.hypervisors import Inventory, inventories
from clustermgr.backends.windows.procedures.pool_health import read_pools
from clustermgr.backends.windows.procedures.remaining_nodes import require_remaining_nodes
from clustermgr.backends.windows.state.records import NO_RECORD
from clustermgr.backends.windows.state.shares import MAX_PATH, Folders
from clusters.domain.commands import Command
from clusters.domain.commands.latest_start import late_start_refusal
from clusters.domain.commands.proof import needs_proof
from clusters.domain.editing.disk_changes import WORKING
from clusters.domain.items import Disk, Item, key_of
from clusters.domain.messages import say
from clusters.domain.placement.leaving_nodes import is_serving, stops_cluster
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.settling import settling
from clusters.domain.requests import announced_stops
from clusters.domain.requests.announced_stops import LEAVING, AnnouncedLoss, AnnouncedMachine
from clusters.domain.state import State
from clusters.domain.states import DiskUse, RoleState

STOPPED = frozenset({3, 6, 32769, 32779})  # values of EnabledState: off, saved in two spellings, and fast saved
UNKNOWN_ROLE = "?"
TURN = "turn"
"""The step with which the node may leave. Its turn ends with `LEFT`, or with the command."""
UPDATING = "updating node"
"""The step of a command whose node can restart without asking, until the command has ended."""


def stop_gate(run: Run, command: Command) -> Gate:
    """Return the gate of a command. Call this before the first read, while the state is that of the dialog."""
    return partial(_pass, run, command, _announced(run, command))


async def gate_in_turn(run: Run, command: Command) -> Gate:
    """Like `stop_gate`, for a node that leaves. It waits until no other node is leaving."""
    announced = _announced(run, command)
    if run.remember("takes turns", lambda: not run.has_begun and announced_stops.takes_turns(run.state, command)):
        announced = frozenset(await run.step(TURN, partial(_wait_for_turn, run, command.subject.id, announced)))
    return partial(_pass, run, command, announced)


def _announced(run: Run, command: Command) -> frozenset[str]:
    return frozenset(run.remember("announced", lambda: sorted(announced_stops.announced_roles(run.state, command))))


async def _wait_for_turn(run: Run, node: str, announced: frozenset[str]) -> list[str]:
    """Return the announced roles, with those of the earlier nodes: they may have failed over to this one.

    Hyper-V does not show a machine that is about to start, so this also waits for roles that are arriving.
    """
    until = 0.0
    while (earlier := run.steps_of_others(TURN, until=LEFT)) or (clock.monotonic() < until and _is_changing(run, node)):
        if earlier:
            announced = announced_stops.after_waiting(announced, earlier)
            if not until:
                await run.save()
            until = clock.monotonic() + run.timing.join_s
        run.report(say("another-node-is-leaving"), is_waiting=True)
        await run.pause(run.timing.longest_check_s)
    run.report()
    return sorted(announced)


def _is_changing(run: Run, node: str) -> bool:
    return any(role.state is RoleState.PENDING for role in run.state.roles_on(node))


async def require_idle_service(run: Run, node: str) -> datetime:
    """The gate before the service of a node outside the cluster stops: its machines can run on for some minutes."""
    return _judge(run.state, AnnouncedLoss((node,)), await inventories(run, (node,), are_outside=True), ())


async def require_only_roles(run: Run, command: Command) -> None:
    """Raise Failed if a machine that no drain can move keeps the gate closed."""
    await _require(run, command, announced_stops.movable_roles(run.state, command))


async def require_proof(run: Run, node: str) -> None:
    """Raise Failed if the pool or the backups of the node cannot be read now, or if a backup is running."""
    if not is_serving(run.state, node):
        return
    await require_no_backup(run, node)
    refuse(await read_pools(run, with_drives=False))
    if has_direct_storage(run.state) and (storage := settling(run.state)).is_unknown:
        raise Failed(storage.why)


async def _pass(run: Run, command: Command, announced: frozenset[str]) -> datetime:
    view = await run.search()
    if needs_proof(command):
        await require_proof(run, command.subject.id)
    elif isinstance(command, LEAVING) and not view.errors:
        await read_pools(run, with_drives=False)  # a person may stop a node whose storage cannot be read
    refuse(late_start_refusal(command, clock.now()))
    refuse(announced_stops.departure_refusal(run.state, command, run.steps_of_others(UPDATING, until=LEFT)))
    await require_remaining_nodes(run, command)
    run.require_confirmed()
    state = await _with_possible_owners(run, command, announced)
    return await _require(run, command, announced_stops.still_announced(state, command, announced, run.confirmed))


async def _require(run: Run, command: Command, announced: Collection[str]) -> datetime:
    answers = await inventories(run, announced_stops.loss_by(run.state, command).nodes)
    return _judge(run.state, announced_stops.loss_by(run.state, command), answers, announced)


def _judge(state: State, loss: AnnouncedLoss, answers: Mapping[str, Inventory], announced: Collection[str]) -> datetime:
    roles = {machine.uuid: machine.role for machine in announced_stops.machines_of(state)}
    proofs = [
        announced_stops.proof_of(node, _machines(state, node, answer, roles), answer.asked_at, loss, announced)
        for node, answer in answers.items()
    ]
    now = clock.now()
    refuse(announced_stops.refusal(loss, proofs, now))
    return min((proof.asked_at for proof in proofs), default=now)


async def _with_possible_owners(run: Run, command: Command, announced: Collection[str]) -> State:
    """Return the state with the possible owners of the machines that are to fail over, as they are now."""
    state = run.state
    if not isinstance(command, LEAVING) or not is_serving(state, command.node) or stops_cluster(state, command.node):
        return state
    ids = {node.name.casefold(): node.id for node in state.nodes()}
    resources = (
        r for role in state.roles_on(command.node) if role.id in announced for r in state.resources_of(role.id)
    )
    changed: list[Item] = []
    for resource in (resource for resource in resources if resource.type == "virtual-machine"):
        outputs = await run.query(Call((found(WsfcKind.RESOURCE, resource.id), step("Get-ClusterOwnerNode"))))
        if not outputs or not isinstance(names := outputs[0].get("OwnerNodes"), list):
            raise Failed(say("windows-setting-unread"))
        owners = tuple(ids[key] for name in names if (key := str(name).casefold()) in ids)
        changed.append(replace(resource, possible_owners=owners if names else None))
    return state.with_changes((key_of(item), item) for item in changed)


def _machines(state: State, node: str, answer: Inventory, roles: Mapping[str, str]) -> Iterator[AnnouncedMachine]:
    """A machine or a shared volume whose paths are unknown may have to do with every other."""
    disks = [disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME or disk.owner == node]
    unplaced = {d.id for d in disks if d.use is DiskUse.SHARED_VOLUME and d.state in WORKING and not d.path}
    folders = Folders(disks)
    hardware = {row.guid("Id"): row for row in answer.hardware}
    paths = defaultdict(list, {uuid: [row.text("Path", MAX_PATH)] for uuid, row in hardware.items()})
    for row in answer.drives:
        paths[row.guid("VMId")].append(row.text("Path", MAX_PATH))
    for row in answer.machines:
        uuid = row.guid("Name")
        is_outside = hardware.get(uuid, NO_RECORD).is_on("IsClustered") is False
        volumes = {folders.split(path)[0] for path in paths[uuid]} if uuid in hardware else {d.id for d in disks}
        yield AnnouncedMachine(
            uuid, row.text("ElementName") or uuid, node, "" if is_outside else roles.get(uuid) or UNKNOWN_ROLE,
            frozenset(volumes - {""} | unplaced), row.code("EnabledState") in STOPPED,
        )  # fmt: skip
