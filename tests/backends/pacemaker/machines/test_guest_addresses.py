"""The IP addresses that guest agents report through libvirt."""

import asyncio
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.domain_stats import Stats
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject, machine
from clustermgr.backends.pacemaker.libvirt.readings.guest_addresses import QUERY, GuestAgents, read_addresses
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Role
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script
from vms.domain.items import Power, VirtualMachine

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
LATE = TimedOut("node1", program="virsh", seconds="3.0")
NOT_RESPONDING = Finished(1, "", "error: Guest agent is not responding: Guest agent not available for now")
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


@pytest.mark.slow_variants
@pytest.mark.parametrize("silence", [LATE, NOT_RESPONDING], ids=["late", "not responding"])
async def test_addresses_survive_a_missing_reply_and_the_agent_is_soon_asked_again(cluster, silence):
    for seconds in (0, 20, 40, 80, 160):
        await cluster.addresses(seconds)
    cluster.host.reply = silence
    assert (await cluster.addresses(300), cluster.host.asked) == (ADDRESSES, 6)
    cluster.host.reply = Finished(0, TABLE.replace("192.0.2.7", "192.0.2.8"), "")
    assert (await cluster.addresses(20))[0] == "192.0.2.8"
    cluster.host.reply = silence
    assert (await cluster.addresses(300))[0] == "192.0.2.8"


async def test_addresses_appear_soon_after_a_late_first_reply(cluster):
    cluster.host.reply = LATE
    assert await cluster.addresses() == ()
    cluster.host.reply = Finished(0, TABLE, "")
    assert await cluster.addresses(20) == ADDRESSES


async def test_an_agent_that_stays_silent_loses_its_addresses_and_is_asked_less_and_less_often(cluster):
    await cluster.addresses()
    cluster.host.reply = LATE
    seen = [(await cluster.addresses(seconds), cluster.host.asked) for seconds in (20, 299, 1, 297, 1)]
    assert seen == [(ADDRESSES, 2), (ADDRESSES, 3), ((), 3), ((), 3), ((), 4)]


async def test_an_agent_that_reports_no_address_is_believed(cluster):
    await cluster.addresses()
    cluster.host.reply = Finished(0, "", "")
    assert await cluster.addresses(20) == ()


@pytest.mark.parametrize(
    ("event", "addresses"),
    [
        ("event 'reboot' for domain 'vm1'", ()),
        ("event 'lifecycle' for domain 'vm1': Started Booted", ()),
        ("event 'lifecycle' for domain 'vm1': Started Migrated", ADDRESSES),
        ("event 'reboot' for domain 'vm10'", ADDRESSES),
    ],
)
async def test_addresses_do_not_survive_a_restart_of_their_guest(cluster, event, addresses):
    await cluster.addresses()
    cluster.host.reply = LATE
    cluster.backend._read_event(event)
    assert await cluster.addresses(20) == addresses


async def test_a_new_host_does_not_call_a_silent_guest_one_without_addresses(cluster):
    agents, domains = GuestAgents(lambda: cluster.now), {"vm1": read_domain(DEFINITION % "connected")}
    cluster.host.reply = LATE
    agents.read(cluster.host, domains, {"vm1"})
    await asyncio.sleep(0)
    assert (agents.read(cluster.host, domains, ()), cluster.host.asked) == ({}, 1)
    cluster.now += timedelta(minutes=5)
    assert agents.read(cluster.host, domains, ()) == {"vm1": ()}


@pytest.mark.parametrize(("started_s", "addresses"), [(0, ADDRESSES), (60, ())], ids=["same run", "restarted"])
def test_until_a_host_has_an_answer_only_the_same_run_keeps_its_addresses(started_s, addresses):
    at = datetime(2026, 11, 22, 12, tzinfo=UTC)
    before = VirtualMachine("vm1", "vm1", "vm1", owner="1", started_at=at, ip_addresses=ADDRESSES)
    subject = Subject(Role("vm1", "vm1", owner="2"), None, None, started=at + timedelta(seconds=started_s))
    host = Host({"vm1": Stats("vm1", Power.RUNNING, booted=True)}, {}, at)
    assert machine(subject, {"2": host}, before).ip_addresses == addresses
