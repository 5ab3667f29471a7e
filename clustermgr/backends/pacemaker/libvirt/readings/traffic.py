"""Calculates how much machines and hosts read, write, receive and send.

libvirt reports totals of the machines. A host transfers what its machines do and, during live migrations, their memory.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.domain_stats import Transferred
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.libvirt.readings.usage import Counters
from clusters.contract.backend import Reading
from clusters.domain.keys import Key

MB = 1_000_000
Rate = float | None
Rates = tuple[Rate, Rate, Rate, Rate, Rate]
"""Megabytes per second read and written, requests, megabytes per second received and sent; as in `Reading`."""
UNKNOWN: Rates = (None, None, None, None, None)


class Traffic:
    """Remembers the last totals to calculate the present traffic."""

    def __init__(self) -> None:
        self._counters = Counters()

    def complete(
        self, readings: Mapping[Key, Reading], subjects: Iterable[Subject], hosts: Mapping[str, Host], now: datetime
    ) -> dict[Key, Reading]:
        """Return the readings with the use of storage and network. `hosts` has those that responded, by node id."""
        rates: dict[Key, Rates] = {}
        by_node = defaultdict[str, list[Rates]](list)
        for subject in subjects:
            owner = subject.role.owner
            name = subject.domain_name
            host = hosts.get(owner)
            if host and host.transferred and name in host.transferred[1]:
                at, machines = host.transferred
                own = rates[Key("role", subject.role.id)] = self._rates(f"{owner}/{name}", at, machines[name])
                by_node[owner].append(own)
            if host and (job := host.jobs.get(name)):
                by_node[owner].append((None, None, None, None, job.mb_s))
                by_node[subject.role.target].append((None, None, None, job.mb_s, None))
        for node, host in hosts.items():
            if host.transferred:
                rates[Key("node", node)] = _sum(by_node[node], has_machines=bool(host.machines))
        self._counters.forget(now)
        return {
            key: Reading(reading.cpu, reading.memory_mb, *rates.get(key, UNKNOWN)) for key, reading in readings.items()
        }

    def _rates(self, name: str, at: datetime, total: Transferred) -> Rates:
        """Return the present rates of a machine, as far as they are known."""

        def rate(part: str, count: int | None, unit: int = MB) -> Rate:
            growth = None if count is None else self._counters.rate(f"{name} {part}", at, count)
            return None if growth is None else growth / unit

        return (
            rate("read", total.read),
            rate("written", total.written),
            rate("requests", total.requests, 1),
            rate("received", total.received),
            rate("sent", total.sent),
        )


def _sum(parts: Sequence[Rates], has_machines: bool) -> Rates:
    """Return the sums of the known rates. A host without machines transfers nothing."""

    def total(place: int) -> Rate:
        known = [rate for part in parts if (rate := part[place]) is not None]
        return sum(known) if known or not has_machines else None

    return total(0), total(1), total(2), total(3), total(4)
