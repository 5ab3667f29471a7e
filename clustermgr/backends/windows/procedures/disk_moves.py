"""Changes the coordinator of a shared volume, or the owner node of the group that has a disk."""

from datetime import datetime
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.backup_waits import read_users, read_volumes
from clustermgr.backends.windows.procedures.goals import refuse, row_of
from clustermgr.backends.windows.procedures.resource_states import group_of, is_changing, of_group, read_group
from clustermgr.backends.windows.procedures.role_progress import Standstill, lost_node
from clustermgr.backends.windows.procedures.stop_gate import stop_gate
from clusters.domain.commands import MoveDisk
from clusters.domain.editing import cluster_changes
from clusters.domain.editing.disk_changes import WORKING
from clusters.domain.items import Disk, Node, VolumeAccess
from clusters.domain.messages import say
from clusters.domain.placement import backups
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskUse, NodeState


@handles(MoveDisk)
async def move_disk(run: Run, command: MoveDisk) -> None:
    async def plan() -> tuple[Disk, Node]:
        view = await read_group(run, group_of(run.state, run.original(Disk, command.disk)))
        present = view.item(Disk, command.disk)
        return present, _target(view.state, present, command.target)

    def has_begun(view: View) -> bool:
        return view.item(Disk, disk.id).owner != disk.owner or is_changing(view, row_of(view, "resources", disk.id))

    def has_ended(view: View) -> bool:
        present = view.item(Disk, disk.id)
        is_working = is_changing(view, row_of(view, "resources", disk.id))
        is_usable = present.state in WORKING or disk.state not in WORKING
        if present.owner == target.id and is_usable and not is_working:
            return True
        has_proof = present.owner != disk.owner or not is_usable or bool(lost_node(view.state, target.id))
        if standstill.is_reached(view, is_working=is_working, has_proof=has_proof):
            stayed = say("windows-disk-not-moved", node=present.owner, target=target.id)
            raise Failed(stayed if is_usable else say("windows-resource-not-started", name=disk.name))
        return False

    standstill = Standstill()
    gate = stop_gate(run, command)
    disk, target = await run.step("plan", plan)
    if target.id == disk.owner:
        return
    group = group_of(run.state, disk)
    found = (
        (WsfcKind.GROUP, group, "Move-ClusterGroup")
        if group
        else (WsfcKind.VOLUME, disk.id, "Move-ClusterSharedVolume")
    )
    call = Call(
        pipeline(*found, Node=target.name, Wait=0), gate=gate if group else partial(_refuse_backups, run, disk.id)
    )
    await run.send("move", call, of_group(group, has_begun))
    await run.wait("move: end", of_group(group, has_ended))


async def _refuse_backups(run: Run, volume: str) -> datetime:
    unread_state = await read_volumes(run, {volume})
    unread = await read_users(run, {volume})
    refuse(backups.volume_move_refusal(run.state, volume))
    if unread:
        raise Failed(say("volume-backups-unread", nodes=",".join(unread)))
    refuse(unread_state)
    return clock.now()


def _target(state: State, disk: Disk, chosen: str) -> Node:
    """Return the chosen node, or else the best one. Raises Failed."""
    if disk.use is DiskUse.ROLE:
        raise Failed(say("disk-belongs-to-role", role=disk.role))
    if disk.use is DiskUse.WITNESS:  # it moves with the core resources
        refuse(cluster_changes.core_refusal(state))
    node = state.find(Node, chosen) if chosen else _best(state, disk)
    if node is None:
        raise Failed(say("no-such-node", node=chosen) if chosen else say("no-other-node-up"))
    if node.id != disk.owner and node.state is not NodeState.UP:
        raise Failed(say("target-not-up", node=node.id))
    return node


def _best(state: State, disk: Disk) -> Node | None:
    """Return a node with its own path to the disk, and with the fewest shared volumes."""
    coordinators = [other.owner for other in state.all(Disk) if other.use is DiskUse.SHARED_VOLUME]

    def rank(node: Node) -> tuple[bool, int]:
        access = state.find(VolumeAccess, f"{disk.id}@{node.id}")
        has_no_path = access is not None and access.state in (AccessState.BLOCK_REDIRECTED, AccessState.UNAVAILABLE)
        return has_no_path, coordinators.count(node.id)

    others = (node for node in state.nodes() if node.state is NodeState.UP and node.id != disk.owner)
    return min(others, key=rank, default=None)
