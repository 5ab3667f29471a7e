"""Calculates the processor use of machines and hosts.

Both report their total processor time. The present use is the difference between two observations.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clusters.contract.backend import Reading
from clusters.domain.keys import Key
from vms.domain.items import Power, VirtualMachine

MIN_SPAN_SECONDS = 4.0  # a shorter time would be inaccurate
MAX_SPAN_SECONDS = 30.0  # a longer time would not show the present load
RUNNING = frozenset({Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL, Power.STARTING, Power.STOPPING, Power.SAVING})


@dataclass(frozen=True, slots=True)
class Count:
    """The processor time and memory of one object, at a wall time.

    `counter` identifies the machine on its host, because the count starts again on another host.
    """

    key: Key
    counter: str
    at: datetime
    busy_ns: int | None
    processors: int | None
    memory_mb: int | None


@dataclass(slots=True)
class Counter:
    """A total, and its present growth per second; None if that is not known yet."""

    at: datetime
    total: int
    rate: float | None = None

    def update(self, at: datetime, total: int) -> float | None:
        """Return the present growth. A total that has decreased has started again."""
        seconds = (at - self.at).total_seconds()
        if not 0 <= seconds <= MAX_SPAN_SECONDS or total < self.total:
            self.at = at
            self.total = total
            self.rate = None
        elif seconds >= MIN_SPAN_SECONDS:
            self.rate = (total - self.total) / seconds
            self.at = at
            self.total = total
        return self.rate


class Counters:
    """The last totals, by name."""

    def __init__(self) -> None:
        self._counters: dict[str, Counter] = {}

    def rate(self, name: str, at: datetime, total: int) -> float | None:
        """Return the present growth per second of this total."""
        return self._counters.setdefault(name, Counter(at, total)).update(at, total)

    def forget(self, now: datetime) -> None:
        """Forget totals that are too old."""
        kept = self._counters.items()
        self._counters = {
            name: counter for name, counter in kept if (now - counter.at).total_seconds() <= MAX_SPAN_SECONDS
        }


class Usage:
    """Remembers the last totals to calculate the load."""

    def __init__(self) -> None:
        self._counters = Counters()

    def read(self, counts: Iterable[Count], now: datetime) -> dict[Key, Reading]:
        """Return the readings from these counts and the previous ones."""
        readings = {count.key: Reading(self._cpu(count), count.memory_mb) for count in counts}
        self._counters.forget(now)
        return readings

    def _cpu(self, count: Count) -> int | None:
        if count.busy_ns is None or not count.processors:
            return None
        rate = self._counters.rate(count.counter, count.at, count.busy_ns)
        return None if rate is None else round(100 * min(rate / (count.processors * 1e9), 1.0))


def counts(
    subjects: Iterable[Subject],
    machines: Mapping[str, VirtualMachine],
    hosts: Mapping[str, Host],
    sizes: Mapping[str, tuple[int, int]],
) -> Iterator[Count]:
    """Return the counts of the running machines and of their hosts. `hosts` has those that responded, by node id."""
    for subject in subjects:
        host = hosts.get(subject.role.owner)
        stats = host.machines.get(subject.domain_name) if host else None
        if host and stats and machines[subject.role.id].power in RUNNING:
            name = f"{subject.role.owner}/{stats.name}"
            demand_mb = stats.demand_at(host.at)
            yield Count(Key("role", subject.role.id), name, host.at, stats.busy_ns, stats.cpus, demand_mb)
    for node, host in hosts.items():
        if host.load:
            processors, _ = sizes.get(node, (0, 0))
            yield Count(Key("node", node), node, host.load.at, host.load.busy_ns, processors, host.load.used_mb)
