"""The IP addresses that guest agents report through libvirt."""

import asyncio
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.readings.guest_addresses import QUERY, read_addresses
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Role
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script
from vms.domain.items import VirtualMachine

MAC = "52:54:00:aa:bb:01"
TABLE = f""" Name       MAC address          Protocol     Address
-------------------------------------------------------------------------------
 lo         00:00:00:00:00:00    ipv4         127.0.0.1/8
 lo         00:00:00:00:00:00    ipv6         ::1/128
 docker0    02:42:5c:11:22:33    ipv4         172.17.0.1/16
 Ethernet 2 {MAC}    ipv6         2001:db8::7/64
 Ethernet 2 {MAC}    ipv6         fe80::5054:ff:feaa:bb01%5/64
 Ethernet 2 {MAC}    ipv4         192.0.2.7/24
 eth1       52:54:00:aa:bb:02    N/A          N/A
"""
ADDRESSES = ("192.0.2.7", "172.17.0.1", "2001:db8::7")
DEFINITION = f"""<domain><name>vm1</name><devices><interface type='bridge'><mac address='{MAC}'/></interface>
<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0' state='%s'/></channel></devices></domain>"""


@dataclass
class HostWithAgent(RecordedNode):
    """Without a `reply`, the agent never answers."""

    reply: Finished | Exception | None = None
    asked: int = 0

    async def run(self, argv, deadline_s, stdin=""):
        if tuple(argv) != (*QUERY, "vm1"):
            return await super().run(argv, deadline_s, stdin)
        self.asked += 1
        if self.reply is None:
            await asyncio.Event().wait()
        if isinstance(self.reply, Exception):
            raise self.reply
        return self.reply


class Cluster:
    def __init__(self):
        self.now = datetime(2026, 11, 22, 12, tzinfo=UTC)
        nodes = [HostWithAgent(node, script("healthy"), reply=Finished(0, TABLE, "")) for node in NODES]
        self.host = nodes[0]
        self.host.answers[DOMSTATS] = Finished(0, "Domain: 'vm1'\n  state.state=1\n  state.reason=1\n", "")
        self.set_agent("connected")
        self.backend = Libvirt(Pacemaker(nodes), lambda: self.now)

    def set_agent(self, state):
        self.host.answers[(*VIRSH_READ, "dumpxml", "--domain", "vm1")] = Finished(0, DEFINITION % state, "")

    async def addresses(self, after_s=0):
        """Observe twice, because an observation does not wait for the answer to its question."""
        self.now += timedelta(seconds=after_s)
        await self.backend.observe("")
        state = (await self.backend.observe("")).state
        assert state.find(Role, "vm1").ip_addresses == state.find(VirtualMachine, "vm1").ip_addresses
        return state.find(Role, "vm1").ip_addresses


@pytest.fixture
async def cluster():
    made = Cluster()
    yield made
    await made.backend.close()


def test_addresses_of_the_adapters_come_before_those_inside_the_guest():
    assert read_addresses(TABLE, {MAC}) == ADDRESSES


async def test_an_agent_is_asked_less_and_less_often(cluster):
    counts = []
    for seconds in (0, 19, 1, 39, 1):
        assert await cluster.addresses(seconds) == ADDRESSES
        counts.append(cluster.host.asked)
    assert counts == [1, 1, 2, 2, 3]


async def test_an_agent_that_is_not_connected_is_not_asked_and_its_addresses_are_forgotten(cluster):
    await cluster.addresses()
    cluster.set_agent("disconnected")
    assert (await cluster.addresses(61), cluster.host.asked) == ((), 1)


async def test_observations_do_not_wait_for_a_silent_agent(cluster):
    cluster.host.reply = None
    assert (await cluster.addresses(), await cluster.addresses(600), cluster.host.asked) == ((), (), 1)


async def test_an_agent_that_stops_answering_loses_its_addresses_and_is_left_alone(cluster):
    await cluster.addresses()
    cluster.host.reply = TimedOut("node1", program="virsh", seconds="3.0")
    assert (await cluster.addresses(20), await cluster.addresses(600), cluster.host.asked) == ((), (), 2)
