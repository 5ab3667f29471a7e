"""Processor and memory use of machines and hosts, from the counters of libvirt."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.domain_stats import Load, read_domstats, read_load
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.readings.host_loads import LOAD
from clustermgr.backends.pacemaker.libvirt.readings.usage import Count, Usage
from clusters.contract.backend import Observation, Reading
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.keys import Key
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script, text

NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)
VM = Key("role", "vm1")
MEMORY = text("host.nodememstats.txt")
NODEINFO = "CPU(s):              2\nMemory size:         5597396 KiB\n"


class RecordedHosts:
    """Three recorded nodes with virsh, and a clock that the test moves."""

    def __init__(self) -> None:
        self.now = NOON
        self.nodes = {node: RecordedNode(node, script("healthy")) for node in NODES}
        self.busy_ns = 5_000_000_000
        self.host_ns = 1_000_000_000_000
        self.backend = Libvirt(Pacemaker(self.nodes.values()), lambda: self.now)

    async def look(self, seconds: float = 5.0, busy: float = 0.0) -> Observation:
        """Observe after some seconds in which machines and hosts used this share of one processor."""
        self.now += timedelta(seconds=seconds)
        self.busy_ns += int(busy * seconds * 1e9)
        self.host_ns += int(busy * seconds * 1e9)
        for number, (name, node) in enumerate(self.nodes.items(), 1):
            node.answers = {
                **script("healthy"),
                DOMSTATS: Finished(0, self._stats(f"vm{number}"), ""),
                (*VIRSH_READ, "nodeinfo"): Finished(0, NODEINFO, ""),
                LOAD: Finished(0, f"user: {self.host_ns}\nsystem: 0\nidle: 7\n\n{MEMORY}", ""),
            }
            assert name == node.node
        return await self.backend.observe("")

    def _stats(self, name: str) -> str:
        recorded = text("move-under-way.domstats.txt").split("\n\n")[0]
        return recorded.replace("'vm2'", f"'{name}'").replace("vcpu.0.time=5050000000", f"vcpu.0.time={self.busy_ns}")


@pytest.fixture
def hosts() -> RecordedHosts:
    return RecordedHosts()


def test_recorded_counters_are_read() -> None:
    stats = read_domstats(text("move-under-way.domstats.txt"))
    assert {name: (stat.busy_ns, stat.demand_mb) for name, stat in stats.items()} == {
        "vm2": (5_050_000_000, 57), "big": (230_000_000, 224)
    }  # fmt: skip


@pytest.mark.parametrize("name", ["healthy.virsh.txt", "standby.virsh.txt", "move-arrived.domstats.txt"])
def test_every_recorded_machine_has_processor_and_memory_use(name: str) -> None:
    stats = read_domstats(text(name)).values()
    assert all(stat.busy_ns and stat.demand_mb and stat.demand_mb <= (stat.memory_mb or 0) for stat in stats)
    assert stats


@pytest.mark.parametrize(
    ("statistics", "demand"),
    [
        ("", None),
        ("  balloon.current=98304\n", None),
        ("  balloon.current=98304\n  balloon.rss=51200\n", 50),
        ("  balloon.current=98304\n  balloon.rss=215304\n", 96),
        ("  balloon.current=98304\n  balloon.usable=999999\n", 0),
        ("  balloon.current=viel\n  balloon.usable=10\n", None),
    ],
)
def test_memory_use_is_unknown_without_guest_statistics(statistics: str, demand: int | None) -> None:
    assert read_domstats(f"Domain: 'vm'\n{statistics}")["vm"].demand_mb == demand


@pytest.mark.parametrize("time", ["", "-5", "viel", "9" * 40])
def test_a_damaged_counter_is_unknown(time: str) -> None:
    assert read_domstats(f"Domain: 'vm'\n  vcpu.0.time=7\n  vcpu.1.time={time}\n")["vm"].busy_ns is None


def test_what_a_guest_reported_only_at_its_start_is_not_its_demand() -> None:
    values = {"current": 98304, "usable": 88064, "rss": 81920, "last-update": 1000}
    stats = read_domstats("Domain: 'vm'\n" + "".join(f"  balloon.{name}={kib}\n" for name, kib in values.items()))["vm"]
    assert [stats.demand_at(datetime.fromtimestamp(seconds, UTC)) for seconds in (1010, 2000)] == [10, 80]


def test_very_large_counters_are_read() -> None:
    assert read_domstats("Domain: 'vm'\n  vcpu.0.time=4000000000000000000\n")["vm"].busy_ns == 4 * 10**18


def test_the_counters_of_a_host_are_read() -> None:
    assert read_load(text("host.nodecpustats.txt") + MEMORY, NOON) == Load(NOON, 17_705_290_000_000, 2153)
    assert read_load("error: not supported", NOON) == Load(NOON, None, None)


async def test_the_first_observation_shows_memory_only(hosts: RecordedHosts) -> None:
    assert (await hosts.look()).readings[VM] == Reading(None, 57)


async def test_the_second_observation_shows_processor_use(hosts: RecordedHosts) -> None:
    await hosts.look()
    observation = await hosts.look(5, busy=0.38)
    assert (observation.readings[VM].cpu, observation.readings[Key("node", "1")]) == (38, Reading(19, 2153))


async def test_observations_in_quick_succession_keep_the_last_value(hosts: RecordedHosts) -> None:
    await hosts.look()
    await hosts.look(5, busy=0.5)
    assert (await hosts.look(1, busy=1)).readings[VM].cpu == 50


async def test_the_use_of_an_unreachable_host_is_unknown(hosts: RecordedHosts) -> None:
    await hosts.look()
    await hosts.look(5, busy=0.5)
    hosts.nodes["node1"].error = TimedOut("node1", program="virsh", seconds="2.0")
    observation = await hosts.look(5)
    assert not {VM, Key("node", "1")} & observation.readings.keys()
    assert Key("role", "vm2") in observation.readings


async def test_a_host_without_counters_does_not_affect_others(hosts: RecordedHosts) -> None:
    class HostWithoutCounters(RecordedNode):
        async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
            if tuple(argv) == LOAD:
                raise TimedOut("node1", program="virsh", seconds="0.5")
            return await super().run(argv, deadline_s, stdin)

    hosts.nodes["node1"] = HostWithoutCounters("node1")
    hosts.backend = Libvirt(Pacemaker(hosts.nodes.values()), lambda: hosts.now)
    await hosts.look()
    observation = await hosts.look(5, busy=0.5)
    assert (Key("node", "1") in observation.readings, observation.readings[VM].cpu) == (False, 50)
    assert not any(source.error for source in observation.sources)


def count(seconds: float, busy_ns: int | None, processors: int | None = 1, host: str = "a") -> Count:
    return Count(VM, f"{host}/vm1", NOON + timedelta(seconds=seconds), busy_ns, processors, 10)


def readings(*counts: Count) -> list[int | None]:
    usage = Usage()
    return [usage.read([reading], reading.at)[VM].cpu for reading in counts]


def test_a_counter_that_was_reset_gives_no_value() -> None:
    assert readings(count(0, 9 * 10**9), count(5, 0), count(10, 10**9)) == [None, None, 20]


def test_a_moved_machine_gives_no_value_at_first() -> None:
    assert readings(count(0, 0), count(5, 10**9), count(10, 90 * 10**9, host="b")) == [None, 20, None]


def test_a_counter_that_is_too_old_gives_no_value() -> None:
    assert readings(count(0, 0), count(31, 10**9), count(36, 2 * 10**9)) == [None, None, 20]


def test_processor_use_never_exceeds_one_hundred_percent() -> None:
    assert readings(count(0, 0), count(5, 50 * 10**9)) == [None, 100]


def test_a_missing_counter_gives_no_value() -> None:
    assert readings(count(0, 0), count(5, None), count(10, 10**9), count(15, 10**9, None)) == [None, None, 10, None]
