"""Use of storage and network by machines and hosts, from the counters of libvirt."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.domain_stats import (
    MigrationJob,
    Stats,
    Transferred,
    read_job,
    read_transferred,
)
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.libvirt.readings.host_loads import TRANSFERRED
from clustermgr.backends.pacemaker.libvirt.readings.traffic import Traffic
from clusters.contract.backend import Observation, Reading
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Role
from clusters.domain.keys import Key
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script, text
from vms.domain.items import Power

NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)
VM, NODE = Key("role", "vm1"), Key("node", "1")


def recorded(name: str, **totals: int) -> str:
    """Return the recorded statistics of vm1 for this machine, with other totals."""
    statistics = text("healthy.virsh.txt").split("### node1: virsh domstats --nowait\n")[1].split("\n\n")[0]
    statistics = statistics.replace("'vm1'", f"'{name}'")
    for former, total in (("rd.bytes=25088", "read"), ("rx.bytes=1006", "received")):
        field = former.partition("=")[0]
        statistics = statistics.replace(former, f"{field}={totals.get(total, 0)}")
    return statistics


class RecordedHosts:
    """Three recorded nodes, each with one machine, and a clock that the test moves."""

    def __init__(self) -> None:
        self.now = NOON
        self.nodes = {node: RecordedNode(node, script("healthy")) for node in NODES}
        self.backend = Libvirt(Pacemaker(self.nodes.values()), lambda: self.now)

    async def look(self, read: int, received: int) -> Observation:
        """Observe ten seconds later. These are the totals of each machine then."""
        self.now += timedelta(seconds=10)
        for number, node in enumerate(self.nodes.values(), 1):
            answer = Finished(0, recorded(f"vm{number}", read=read, received=received), "")
            node.answers = {**script("healthy"), DOMSTATS: answer, TRANSFERRED: answer}
        return await self.backend.observe("")


@pytest.fixture
def hosts() -> RecordedHosts:
    return RecordedHosts()


def test_recorded_totals_are_read() -> None:
    assert read_transferred(text("healthy.virsh.txt"))["vm1"] == Transferred(25_088, 4096, 5, 1006, 516)


def test_totals_of_all_devices_are_added() -> None:
    disks = "  block.count=2\n  block.0.rd.bytes=5\n  block.1.name=sda\n  block.1.rd.bytes=6\n"
    assert read_transferred(f"Domain: 'vm'\n{disks}  net.count=0\n")["vm"] == Transferred(11, None, None, 0, 0)


@pytest.mark.parametrize("total", ["", "-5", "viel", "9" * 40])
def test_a_damaged_total_is_unknown(total: str) -> None:
    assert read_transferred(f"Domain: 'vm'\n  block.0.rd.bytes={total}\n")["vm"].read is None


def test_the_speed_of_a_live_migration_is_read() -> None:
    job = read_job(text("move-under-way.domjobinfo.txt"))
    assert job
    assert round(job.mb_s, 1) == 17.0


async def test_the_second_observation_shows_storage_and_network(hosts: RecordedHosts) -> None:
    first = await hosts.look(read=1_000_000, received=0)
    second = await hosts.look(read=1_181_000_000, received=520_000_000)
    assert (first.readings[VM].read_mb_s, first.readings[NODE].read_mb_s) == (None, None)
    assert (second.readings[VM].read_mb_s, second.readings[VM].received_mb_s) == (118.0, 52.0)
    assert (second.readings[NODE].read_mb_s, second.readings[NODE].written_mb_s) == (118.0, 0.0)


async def test_a_host_that_does_not_answer_in_time_keeps_its_other_readings(hosts: RecordedHosts) -> None:
    class HostWithSlowStorage(RecordedNode):
        async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
            if tuple(argv) == TRANSFERRED:
                raise TimedOut("node1", program="virsh", seconds="0.5")
            return await super().run(argv, deadline_s, stdin)

    hosts.nodes["node1"] = HostWithSlowStorage("node1")
    hosts.backend = Libvirt(Pacemaker(hosts.nodes.values()), lambda: hosts.now)
    await hosts.look(read=0, received=0)
    observation = await hosts.look(read=10_000_000, received=0)
    assert (observation.readings[VM].memory_mb, observation.readings[VM].read_mb_s) == (56, None)
    assert observation.readings[Key("role", "vm2")].read_mb_s == 1.0
    assert not any(source.error for source in observation.sources)


def test_a_live_migration_counts_for_both_hosts() -> None:
    subject = Subject(Role("vm1", "vm1", owner="1", target="2"), None, None)
    machines, transferred = {"vm1": Stats("vm1", Power.RUNNING)}, {"vm1": Transferred(0, 0, 0, 0, 0)}
    source = Host(machines, {"vm1": MigrationJob(1, 1, 1, 900.0)}, NOON, transferred=(NOON, transferred))
    hosts = {"1": source, "2": Host({}, {}, NOON, transferred=(NOON, {}))}
    nodes = {Key("node", node): Reading(5, 100) for node in hosts}
    readings = Traffic().complete(nodes, [subject], hosts, NOON)
    assert (readings[Key("node", "1")].sent_mb_s, readings[Key("node", "2")].received_mb_s) == (900.0, 900.0)
    assert readings[Key("node", "2")].read_mb_s == 0
