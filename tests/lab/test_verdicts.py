"""The verdict on the failure of each node, and then a real power cut."""

import asyncio
import time

import pytest

from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import failure
from tests.backends.simulator.setups.comparing import is_calm
from tests.lab.conftest import HOSTS
from tests.lab.lab_cluster import MACHINES
from tests.lab.test_backend import until

pytestmark = [pytest.mark.lab, pytest.mark.timeout(600)]

RECOVERY_SECONDS = 60


@pytest.fixture(scope="module")
def on_volume(lab):
    """Two machines on a volume of the cluster."""
    present = [name for name in MACHINES if f'<primitive id="{name}"' in lab.cib()]
    for name in present:
        lab.run("rm-vm", name)
    lab.run("add-volume", "first")
    for name, host in MACHINES.items():
        lab.run("add-vm", name, "--node", host, "--volume", "first")
    yield MACHINES
    for name in MACHINES:
        lab.run("rm-vm", name)
    lab.run("rm-volume", "first")
    for name in present:
        lab.run("add-vm", name, "--node", MACHINES[name])


def monitor(lab, host):
    return lab.run("exec", host, "crm_mon", "-1", "--output-as=xml", exit_codes=range(256))


@pytest.fixture
def configure(lab, on_volume):
    """Return a function that runs a program on node2. Afterwards, all nodes run, with the former configuration."""
    sections = ("resources", "constraints")
    before = [lab.run("exec", "node2", "cibadmin", "--query", "-o", section) for section in sections]
    yield lambda *words: lab.run("exec", "node2", *words)
    survivor = next(host for host in reversed(HOSTS) if 'with_quorum="true"' in monitor(lab, host))

    def have_joined():
        for host in HOSTS:
            lab.run("power-on", host)
        output = monitor(lab, survivor)
        return output.count('online="true"') == len(HOSTS) and 'pending="true"' not in output

    for section, text in zip(sections, before, strict=True):
        lab.run("exec", survivor, "cibadmin", "--replace", "--sync-call", "-o", section, "--xml-text", text)
    lab.wait_until(lambda: 'unclean="true"' not in monitor(lab, survivor))
    lab.wait_until(have_joined)
    lab.settle()


async def promised_and_lost(lab, backend, machines, host):
    """Return the machines that the verdict gives up, and those that run on no other node after the power cut."""

    def judged(seen):
        return loses(seen.state, failure(next(node.id for node in seen.state.nodes() if node.name == host)))

    verdict = judged((await until(backend, lambda seen: is_calm(seen.state) and not judged(seen).missing))[-1])
    others = [other for other in HOSTS if other != host]
    lab.run("power-off", host)
    lab.wait_until(lambda: 'online="false"' in monitor(lab, others[0]))
    end = time.monotonic() + RECOVERY_SECONDS
    while True:
        lost = {name for name in machines if not lab.runs(name, *others)}
        if not lost or time.monotonic() > end:
            return set(verdict.lost_roles), lost
        await asyncio.sleep(2)


@pytest.mark.parametrize("host", HOSTS)
async def test_each_node_can_fail(lab, backend, on_volume, configure, host):
    assert await promised_and_lost(lab, backend, on_volume, host) == (set(), set())


async def test_a_pinned_machine_is_lost(lab, backend, on_volume, configure):
    name = "vm1"
    [host] = lab.runs(name, *HOSTS)
    for other in set(HOSTS) - {host}:
        ban = f'<rsc_location id="pin-{other}" rsc="{name}" node="{other}" score="-INFINITY"/>'
        configure("cibadmin", "--create", "--sync-call", "-o", "constraints", "--xml-text", ban)
    assert await promised_and_lost(lab, backend, on_volume, host) == ({name}, {name})


async def test_the_machines_of_a_node_without_a_fencing_device_are_lost(lab, backend, on_volume, configure):
    [host] = lab.runs("vm1", *HOSTS)
    others = " ".join(other for other in HOSTS if other != host)
    configure(
        "crm_resource", "--resource", "fence-lab", "--set-parameter", "pcmk_host_list", "--parameter-value", others
    )
    lab.settle()
    there = {name for name in on_volume if lab.runs(name, host)}
    assert await promised_and_lost(lab, backend, on_volume, host) == (there, there)
