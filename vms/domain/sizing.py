"""Says whether a new or changed virtual machine fits: on which nodes, after the loss of a node, and on its volume."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import count

from clusters.domain.items import Disk, Item, Resource, Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State, for_last_state
from clusters.domain.states import DiskState, DiskUse, RoleState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.margin import margin, single_failures
from clusters.domain.verdicts.verdict import YES, Verdict
from clusters.domain.verdicts.votes import at_present
from vms.domain.items import UnclusteredMachine

NUMBER_AT_END = re.compile(r"(.*?)(\d+)", re.DOTALL)


@dataclass(frozen=True, slots=True)
class NodeRoom:
    """The memory of one node before and with the machine. `refusal` says why the node cannot take it."""

    node: str
    name: str
    memory_mb: int  # 0: it is unknown, or its use is
    before_mb: int
    after_mb: int
    refusal: Message
    is_unknown: bool = False  # its free memory
    doubts: tuple[Message, ...] = ()


@dataclass(frozen=True, slots=True)
class Fit:
    """Where a machine fits. `node` is the requested or the best one, or "" if there is none; then `refusal` says why.

    `stranded` is the largest number of roles that could not restart after the loss of one node, with this machine.
    `after_failure` says whether the cluster then survives the loss of any node.
    """

    node: str
    refusal: Message
    rooms: tuple[NodeRoom, ...]
    stranded: int = 0
    after_failure: Verdict = YES

    @property
    def count(self) -> int:
        """Return how many nodes can certainly take the machine."""
        return sum(not room.refusal and not room.is_unknown and not room.doubts for room in self.rooms)


def fit(state: State, role: Role, node: str = "", *, shown: str = "", with_failures: bool = True) -> Fit:
    """Return where the role fits, with its memory in `memory_mb`. What it uses in the state now counts as free.

    Without `with_failures`, the slow question what happens after the loss of a node is not asked.
    """
    stopped = replace(role, state=RoleState.OFFLINE, owner="", target="")
    items = [stopped] if state.find(Role, role.id) else planned(stopped, state)
    without = state.with_changes((key_of(item), item) for item in items)
    capacity = Capacity(without)
    ranking = placement.rank(without, role.id, capacity=capacity)
    refusals = {refusal.node: refusal.reason for refusal in ranking.refusals}
    target = node or placement.still_fitting(stopped, shown, capacity) or ranking.best
    refusal = refusals.get(target, NOTHING) if node else ranking.reason
    in_doubt = [missing.message for missing in at_present(state).missing]
    rooms = []
    for member in capacity.nodes:
        used = capacity.bookings.memory_mb[member.id] + capacity.other_machines_mb[member.id]
        added = role.known_memory_mb if member.id == target and not refusal else 0
        reason = refusals.get(member.id, NOTHING)
        is_unknown = member.id in capacity.unknown_memory or (member.is_memory_unknown and member.state in IN_SERVICE)
        doubts = () if reason else (*in_doubt, *placement.doubts(stopped, member.id, capacity))
        all_mb = member.memory.all_mb if member.memory else 0
        rooms.append(NodeRoom(member.id, member.name, all_mb, used, used + added, reason, is_unknown, doubts))
    if refusal or not target:
        return Fit("", refusal, tuple(rooms))
    if not with_failures:
        return Fit(target, refusal, tuple(rooms))
    running = replace(role, state=RoleState.ONLINE, owner=target, target="")
    afterwards = without.with_changes([(key_of(role), running)])
    stranded = max((len(loss.stranded) for loss in single_failures(afterwards)), default=0)
    return Fit(target, refusal, tuple(rooms), stranded, margin(afterwards).for_one_node)


def planned(role: Role, state: State) -> list[Item]:
    """Return the items of a machine that does not exist yet. It is known that every node will be a possible owner."""
    return [role, Resource(role.id, role.name, role.id, possible_owners=tuple(node.id for node in state.nodes()))]


def shared_volumes(state: State) -> tuple[Disk, ...]:
    """Return the volumes that can hold the disks of machines. The one with most free space comes first."""
    online = (DiskState.ONLINE, DiskState.REDIRECTED)
    volumes = (disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk.state in online)
    return tuple(sorted(volumes, key=lambda disk: (-free_mb(disk), disk.name)))


def free_mb(volume: Disk) -> int:
    """Return the free space of a volume; 0 if it is unknown."""
    return volume.space.free_mb if volume.space else 0


def volume_refusal(volume: Disk | None, size_mb: int) -> Message:
    """Return why a disk of that size does not fit on the volume, or NOTHING. An unknown size refuses nothing."""
    if volume is None:
        return say("no-shared-volume")
    if volume.space and size_mb > free_mb(volume):
        return say("volume-too-small", disk=volume.id, needed_mb=size_mb, free_mb=free_mb(volume))
    return NOTHING


@for_last_state
def names_in_use(state: State) -> frozenset[str]:
    """Return the names of all roles and machines, in lower case. An incomplete machine can be created again."""
    complete = (machine for machine in state.all(UnclusteredMachine) if machine.config)
    machines: Iterable[Role | UnclusteredMachine] = (*state.all(Role), *complete)
    return frozenset(text.casefold() for machine in machines for text in (machine.id, machine.name))


def free_name(state: State, name: str) -> str:
    """Return the name, or the next one that is not in use: "WEB-13" after "WEB-12"."""
    used = names_in_use(state)
    return next(found for found in numbered_names(name) if found.casefold() not in used)


def numbered_names(name: str) -> Iterator[str]:
    """Yield the name, and those that follow it: "WEB-09", "WEB-10"; or "WEB", "WEB-2"."""
    yield name
    numbered = NUMBER_AT_END.fullmatch(name)
    stem, digits = numbered.groups() if numbered else (f"{name}-", "1")
    yield from (f"{stem}{number:0{len(digits)}}" for number in count(int(digits) + 1))
