"""Tests of disks and shared volumes: they work, every node reaches them directly, and they are not full."""

from collections import defaultdict
from collections.abc import Collection
from datetime import datetime

from clustermgr.maintenance.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    in_service,
    unknown,
    warning,
)
from clusters.domain.items import Disk, Item, Node, VolumeAccess
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import REDIRECTED_ACCESS, REDIRECTED_BY_DESIGN, AccessState, DiskState, DiskUse
from clusters.domain.text.name_lists import listed
from clusters.domain.unread import has_unread_maintenance
from clusters.domain.values.traits import Trait

ALMOST_FULL_PERCENT = 90
FULL_PERCENT = 98
NEVER_OFFLINE = frozenset({DiskUse.SHARED_VOLUME, DiskUse.WITNESS})


def all_online(state: State, at: datetime) -> Findings:
    """Find disks that do not work. Those of stopped roles may be offline."""
    disks = state.all(Disk)
    if not disks:
        yield unknown(say("found-no-disks"))
    if found := [disk for disk in disks if disk.state is DiskState.FAILED]:
        yield failed(say("found-disks-failed", disks=listed(found), count=len(found)), found)
    if found := [disk for disk in disks if disk.state is DiskState.OFFLINE and disk.use in NEVER_OFFLINE]:
        yield failed(say("found-disks-offline", disks=listed(found), count=len(found)), found)
    if found := [disk for disk in disks if disk.state is DiskState.MAINTENANCE]:
        yield warning(say("found-disks-in-maintenance", disks=listed(found), count=len(found)), found)
    if found := [disk for disk in disks if disk.state is DiskState.UNKNOWN]:
        yield unknown(say("found-disks-unknown", disks=listed(found)), found)
    if found := [disk for disk in disks if disk.state is DiskState.ONLINE and has_unread_maintenance(state, disk.id)]:
        yield unknown(say("found-maintenance-unknown", disks=listed(found)), found)


def reached_by_all(state: State, at: datetime) -> Findings:
    """Find nodes that do not reach a shared volume. No node reaches one that is offline, whatever its paths."""
    accesses = {(access.disk, access.node): access.state for access in state.all(VolumeAccess)}
    for volume in [volume for volume in _volumes(state) if volume.state is not DiskState.OFFLINE]:
        nodes = in_service(state.nodes())
        without = [node for node in nodes if accesses.get((volume.id, node.id)) is AccessState.UNAVAILABLE]
        # These clusters also stop the volumes of a paused node.
        unmounted = [node for node in without if node.paused and Trait.ALWAYS_DRAINS in state.cluster.traits]
        if unmounted:
            message = say("found-volume-unmounted", disk=volume.name, nodes=listed(unmounted), count=len(unmounted))
            yield warning(message, unmounted)
        if cut := [node for node in without if node not in unmounted]:
            message = say("found-volume-not-reached", disk=volume.name, nodes=listed(cut), count=len(cut))
            yield failed(message, (volume, *cut))
    yield from _unread_accesses(state)


def reached_directly(state: State, at: datetime) -> Findings:
    """Find nodes that write to a volume through another node, and volumes whose access is paused."""
    redirected = _accesses(state, REDIRECTED_ACCESS)
    paused = _accesses(state, {AccessState.PAUSED})
    for volume in _volumes(state):
        if nodes := redirected.get(volume.id):
            message = say("found-access-redirected", disk=volume.name, nodes=listed(nodes), count=len(nodes))
            yield warning(message, (volume,))
        if nodes := paused.get(volume.id):
            yield failed(say("found-access-paused", disk=volume.name, nodes=listed(nodes), count=len(nodes)), (volume,))
    if not state.all(VolumeAccess):
        yield unknown(say("found-no-accesses"))
    else:
        yield from _unread_accesses(state)


def _unread_accesses(state: State) -> Findings:
    known = {(access.disk, access.node) for access in state.all(VolumeAccess)}
    for volume in [volume for volume in _volumes(state) if volume.state is not DiskState.OFFLINE]:
        if missing := [node for node in in_service(state.nodes()) if (volume.id, node.id) not in known]:
            yield unknown(say("found-access-unknown", disk=volume.name, nodes=listed(missing)), (volume, *missing))


def other_disks_reached(state: State, at: datetime) -> Findings:
    """Report that it is unknown which other nodes reach the disks of roles: only their failover shows it."""
    disks = [disk for disk in state.all(Disk) if disk.use is not DiskUse.SHARED_VOLUME]
    yield unknown(say("found-paths-unknown", disks=listed(disks)), disks)


def enough_space(state: State, at: datetime) -> Findings:
    """Find shared volumes that are almost full."""
    by_message: dict[str, list[Disk]] = defaultdict(list)
    for volume in _volumes(state):
        used = volume.space.percent if volume.space else None
        if used is None:
            kind = "unknown"
        elif used >= FULL_PERCENT:
            kind = "full"
        else:
            kind = "almost"
        if used is None or used > ALMOST_FULL_PERCENT:
            by_message[kind].append(volume)
    if full := by_message["full"]:
        yield failed(say("found-volumes-full", disks=listed(full), count=len(full)), full)
    if almost := by_message["almost"]:
        disks = listed(almost)
        percent = ALMOST_FULL_PERCENT
        yield warning(say("found-volumes-almost-full", disks=disks, count=len(almost), percent=percent), almost)
    if unclear := by_message["unknown"]:
        yield unknown(say("found-space-unknown", disks=listed(unclear)), unclear)


def _volumes(state: State) -> list[Disk]:
    volumes = (disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME)
    return sorted(volumes, key=lambda disk: disk.name)


def _accesses(state: State, wanted: Collection[AccessState]) -> dict[str, list[Item]]:
    """Return the nodes in service with such an access, by volume."""
    members = {node.id: node for node in in_service(state.nodes())}
    nodes: defaultdict[str, list[Item]] = defaultdict(list)
    for access in state.all(VolumeAccess):
        is_by_design = access.state in REDIRECTED_ACCESS and access.reason in REDIRECTED_BY_DESIGN
        if access.state in wanted and access.node in members and not is_by_design:
            nodes[access.disk].append(members[access.node])
    return nodes


def has_volumes(state: State) -> bool:
    return bool(_volumes(state))


def has_other_disks(state: State) -> bool:
    return any(disk.use is not DiskUse.SHARED_VOLUME for disk in state.all(Disk)) and len(state.all(Node)) > 1


TESTS = (
    ValidationTest("disk-states", Category.STORAGE, all_online),
    ValidationTest("volume-access", Category.STORAGE, reached_by_all, has_volumes),
    ValidationTest("volume-direct-access", Category.STORAGE, reached_directly, has_volumes),
    ValidationTest("volume-space", Category.STORAGE, enough_space, has_volumes),
    ValidationTest("disk-paths", Category.STORAGE, other_disks_reached, has_other_disks),
)
