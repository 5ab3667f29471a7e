"""Does each volume in use keep a node with a path to it?"""

from collections import defaultdict
from collections.abc import Collection, Iterator

from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import MoveDisk
from clusters.domain.items import Disk, Role, VolumeAccess
from clusters.domain.messages import Message, say
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.placement.other_machines import other_machines
from clusters.domain.placement.recovery import by_priority
from clusters.domain.placement.role_needs import NO_PATH, UNREAD_VOLUMES, needed_volumes
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskState, DiskUse, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.outage import Outage
from clusters.domain.verdicts.pools import Absence, Pools
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, no, remark, unknown

NOT_WORKING = frozenset({DiskState.OFFLINE, DiskState.FAILED, DiskState.MAINTENANCE})
WITHOUT_ACCESS = frozenset({AccessState.UNAVAILABLE, AccessState.MAINTENANCE})
NEW_COORDINATOR = "CoordinatorChange"
"""The reason of a pause that lasts two seconds."""
HIDING_REASONS = frozenset(
    {"UserRequest", "IncompatibleFileSystemFilter", "IncompatibleVolumeFilter", "BitLockerInitializing"}
)
"""With these, only the coordinator uses its own path. ReFS and tiers do that by design, and are no fault."""
PATH_HIDDEN = "volume-path-hidden"
SERVE_ANY_VOLUME = frozenset({RoleType.SCALE_OUT_FILE_SERVER, RoleType.INFRASTRUCTURE_FILE_SERVER})


def verdict_on_pools(state: State, outage: Outage) -> Verdict:
    """Return only what Storage Spaces Direct says to an outage."""
    pools = Storage(state).pools
    return pools.verdict(outage, Absence(frozenset(), frozenset(), has_witness=True)) if pools else YES


def verdict_on_coordinator(state: State, command: MoveDisk) -> Verdict:
    """Return whether the node that is to coordinate a shared volume has its own path to it."""
    storage = Storage(state)
    disk = state.find(Disk, command.disk)
    if disk is None or disk.id not in storage.paths:
        return YES
    candidates = {command.target} if command.target else storage.serving - {disk.owner}
    if candidates & storage.paths[disk.id]:
        return YES
    if candidates & storage.unread[disk.id]:
        return unknown(Limit.STORAGE, storage.why_unread(disk.id))
    return join(no(Limit.STORAGE, say("node-does-not-reach-disk", node=node)) for node in sorted(candidates))


def hides_paths(access: VolumeAccess) -> bool:
    """Return whether the access is paused without a known reason, as Windows reports a change of the coordinator."""
    return access.state is AccessState.PAUSED and access.reason not in (NO_PATH, NEW_COORDINATOR)


class Storage:
    """The nodes through which each working shared volume is reached."""

    def __init__(self, state: State) -> None:
        self._state = state
        servers = (node for node in state.nodes() if not is_guest_node(node))
        self.serving = frozenset(node.id for node in servers if node.state in IN_SERVICE)
        self.pools = Pools(state, self.without_volume) if has_direct_storage(state) else None
        read, direct = defaultdict[str, set[str]](set), defaultdict[str, set[str]](set)
        coordinators = {disk.id: disk.owner for disk in state.all(Disk)}
        self._redirected = set[str]()
        for access in state.all(VolumeAccess):
            if hides_paths(access):
                continue
            if access.reason in HIDING_REASONS and access.node != coordinators.get(access.disk):
                self._redirected.add(access.disk)
                continue
            read[access.disk].add(access.node)
            if access.state not in WITHOUT_ACCESS and access.reason != NO_PATH:
                direct[access.disk].add(access.node)
        shared = (disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME)
        volumes = sorted(disk.id for disk in shared if disk.state not in NOT_WORKING)
        self.paths = {volume: self.serving & direct[volume] for volume in volumes}
        self.unread = {volume: self.serving - read[volume] for volume in volumes}

    def without_nodes(self, away: Collection[str], before: Collection[str]) -> Iterator[Verdict]:
        """Yield what is lost while these nodes are away, and was not lost while those `before` were."""
        for volume, paths in self.paths.items():
            if paths.difference(away) or not (paths | self.unread[volume]).difference(before):
                continue
            if self.unread[volume].difference(away):
                yield unknown(Limit.STORAGE, self.why_unread(volume))
            else:
                yield self.without_volume(volume, has_lost_paths=True)

    def why_unread(self, volume: str) -> Message:
        """Return why it is unknown whether some nodes have a path to the volume."""
        if volume in self._redirected:
            return say("volume-path-hidden", disk=volume)
        return say("volume-access-unknown", disk=volume)

    def without_volume(self, volume: str, has_lost_paths: bool = False) -> Verdict:
        """Return what stops with the volume."""
        state = self._state
        running = (role for role in state.all(Role) if role.state not in INACTIVE)
        roles = by_priority(role for role in running if self._uses(role, volume))
        others = [machine.name for machine in other_machines(state) if volume in machine.volumes]
        if roles or others:
            names = ", ".join(filter(None, (listed(roles), *others)))
            message = (
                say("verdict-volume-without-path", disk=volume, roles=names)
                if has_lost_paths
                else say("verdict-volume-lost", disk=volume, roles=names)
            )
            return no(Limit.STORAGE, message, (role.id for role in roles))
        if any(is_unread(state) for is_unread in UNREAD_VOLUMES):
            return unknown(Limit.STORAGE, say("verdict-volume-users-unknown", disk=volume))
        return remark(say("verdict-unused-volume-lost", disk=volume))

    def _uses(self, role: Role, volume: str) -> bool:
        disk = self._state.find(Disk, volume)
        if disk and disk.use is not DiskUse.SHARED_VOLUME:
            return disk.role == role.id
        return role.type in SERVE_ANY_VOLUME or volume in needed_volumes(self._state, role.id)
