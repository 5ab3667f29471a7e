"""Simulated use of processors, memory, storage and network: a function of the cluster's name, an id and cluster time.

Every process therefore computes the same values, also after a restart, and they use no random numbers on which
scenarios depend. They are computed only when they are read. Live migrations and copied disks add to them.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property
from zlib import crc32

from clusters.contract.backend import Reading
from clusters.domain.faults import FaultType
from clusters.domain.items import ActiveFault, Node
from clusters.domain.keys import Key
from clusters.domain.placement.balancing import ProcessorUse
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

DISCONNECTING = frozenset({FaultType.POWER, FaultType.ISOLATE})
# What a host needs itself: percent of its processors, share of its memory.
BASE_CPU = 3
BASE_MEMORY = 0.02
BITS = 0xFFFFFFFF


@dataclass(frozen=True, slots=True)
class RoleUsage:
    """What one running role uses: its node, the number of busy processors, and its reading."""

    role: str
    node: str
    processors: float
    reading: Reading


Usage = Callable[[State, datetime], Iterable[RoleUsage]]


@dataclass(frozen=True, slots=True)
class Copying:
    """Data that is being copied: from one node to another, or from one disk of a role to another if `role` is set."""

    mb_s: float
    source: str
    target: str = ""
    role: str = ""


class Readings(Mapping[Key, Reading]):
    """All readings at one moment, computed at the first access. Safe in every thread, because a State is immutable."""

    def __init__(self, usage: Iterable[Usage], state: State, at: datetime, copying: Sequence[Copying] = ()) -> None:
        self._usage = usage
        self._state = state
        self._at = at
        self._copying = copying

    def __getitem__(self, key: Key) -> Reading:
        return self._readings[key]

    def __iter__(self) -> Iterator[Key]:
        return iter(self._readings)

    def __len__(self) -> int:
        return len(self._readings)

    @cached_property
    def _readings(self) -> Mapping[Key, Reading]:
        copied = {copying.role: copying.mb_s for copying in self._copying if copying.role}
        uses = tuple(
            _with_copying(use, copied[use.role]) if use.role in copied else use
            for of in self._usage
            for use in of(self._state, self._at)
        )
        roles = {Key("role", use.role): use.reading for use in uses}
        nodes = _nodes(self._state, self._at, uses, self._copying)
        return roles | {Key("node", node): reading for node, reading in nodes}


def processor_use(usage: Iterable[Usage], state: State, moments: Sequence[datetime]) -> ProcessorUse:
    """Return the mean use of the processors at these moments."""
    nodes = defaultdict[str, float](float)
    roles = defaultdict[str, float](float)
    for at in moments:
        uses = tuple(use for of in usage for use in of(state, at))
        for use in uses:
            roles[use.role] += use.processors / len(moments)
        for node, reading in _nodes(state, at, uses):
            nodes[node] += (reading.cpu or 0) / 100 / len(moments)
    return ProcessorUse(nodes, roles)


def responding_nodes(state: State) -> frozenset[str]:
    """Return the nodes that respond. A node without power or network does not, even before the cluster notices."""
    cut = {fault.target for fault in state.all(ActiveFault) if fault.type in DISCONNECTING}
    return frozenset(node.id for node in state.all(Node) if node.state in IN_SERVICE and node.id not in cut)


def seed(cluster: str, identity: str) -> int:
    """Return a number that gives each object its own curve."""
    # Not hash(): its result differs between processes.
    return crc32(f"{cluster}/{identity}".encode())


def wave(seed: int, seconds: float, period: float) -> float:
    """Return smooth noise between 0 and 1 that changes its direction once in each period."""
    turns = seconds / period
    place = int(turns)
    part = turns - place
    # As `noise`, but without the calls: this is called several times for every object.
    before = hash((seed, place)) & BITS
    after = hash((seed, place + 1)) & BITS
    # Smoothed at both ends, because a real load has no corners.
    return (before + (after - before) * part * part * (3 - 2 * part)) / BITS


def noise(seed: int, place: int) -> float:
    """Return a number from 0 to 1 that looks random. `place` is not negative."""
    # The hash of integers is the same in every process.
    return (hash((seed, place)) & BITS) / BITS


def percent(share: float) -> int:
    """Return a share as a percentage from 0 to 100."""
    return round(100 * share) if 0 <= share <= 1 else int(share > 1) * 100


def _with_copying(use: RoleUsage, mb_s: float) -> RoleUsage:
    """Return the use of a role whose disk is being copied."""
    reading = use.reading
    read = (reading.read_mb_s or 0) + mb_s
    written = (reading.written_mb_s or 0) + mb_s
    return replace(use, reading=replace(reading, read_mb_s=read, written_mb_s=written))


@dataclass(slots=True)
class _Total:
    """What the roles of a node use together."""

    processors: float = 0.0
    memory_mb: int = 0
    read_mb_s: float = 0.0
    written_mb_s: float = 0.0
    requests_s: float = 0.0
    received_mb_s: float = 0.0
    sent_mb_s: float = 0.0

    def add(self, use: RoleUsage) -> None:
        reading = use.reading
        self.processors += use.processors
        self.memory_mb += reading.memory_mb or 0
        self.read_mb_s += reading.read_mb_s or 0
        self.written_mb_s += reading.written_mb_s or 0
        self.requests_s += reading.requests_s or 0
        self.received_mb_s += reading.received_mb_s or 0
        self.sent_mb_s += reading.sent_mb_s or 0


def _nodes(
    state: State, at: datetime, uses: Iterable[RoleUsage], migrations: Iterable[Copying] = ()
) -> Iterator[tuple[str, Reading]]:
    """Return the use of each node: that of its roles, of live migrations, and its own."""
    totals = defaultdict[str, _Total](_Total)
    for use in uses:
        totals[use.node].add(use)
    for migration in migrations:
        if migration.target:
            totals[migration.source].sent_mb_s += migration.mb_s
            totals[migration.target].received_mb_s += migration.mb_s
    responding = responding_nodes(state)
    cluster = state.cluster.name
    seconds = at.timestamp()
    for node in (node for node in state.all(Node) if node.id in responding):
        total = totals[node.id]
        own = BASE_CPU * (0.5 + wave(seed(cluster, node.id), seconds, 180)) / 100
        cpu = percent(total.processors / node.cpus + own) if node.cpus else None
        in_use = total.memory_mb + int((node.memory_mb or 0) * BASE_MEMORY)
        memory_mb = min(in_use, node.memory_mb) if node.memory_mb else in_use
        storage = total.read_mb_s, total.written_mb_s, total.requests_s
        yield node.id, Reading(cpu, memory_mb, *storage, total.received_mb_s, total.sent_mb_s)
