"""The verdict on the failure of each node, and then a real power cut."""

import asyncio
import time

import pytest

from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import failure
from tests.backends.simulator.setups.comparing import is_calm
from tests.lab.conftest import HOSTS
from tests.lab.test_backend import until

pytestmark = [pytest.mark.lab, pytest.mark.timeout(600)]

RECOVERY_SECONDS = 75


@pytest.fixture
def configure(lab, reset_machines):
    """Return a function that runs a program on node2. Afterwards, all nodes run, with the former configuration."""
    sections = ("resources", "constraints")
    before = [lab.run("exec", "node2", "cibadmin", "--query", "-o", section) for section in sections]
    yield lambda *words: lab.run("exec", "node2", *words)

    def have_joined():
        for host in HOSTS:
            lab.run("power-on", host)
        output = lab.run("exec", "node3", "crm_mon", "-1", "--output-as=xml", exit_codes=(0, 102))
        return output.count('online="true"') == len(HOSTS) and 'pending="true"' not in output

    survivor = next(
        host
        for host in HOSTS
        if 'with_quorum="true"' in lab.run("exec", host, "crm_mon", "-1", "--output-as=xml", exit_codes=range(256))
    )
    for section, text in zip(sections, before, strict=True):
        lab.run("exec", survivor, "cibadmin", "--replace", "--sync-call", "-o", section, "--xml-text", text)
    lab.wait_until(have_joined)
    lab.settle()


async def promised_and_lost(lab, backend, machines, host):
    """Return the machines that the verdict gives up, and those that run on no other node after the power cut."""
    state = (await until(backend, lambda seen: is_calm(seen.state)))[-1].state
    verdict = loses(state, failure(next(node.id for node in state.nodes() if node.name == host)))
    assert not verdict.missing
    others = [other for other in HOSTS if other != host]
    lab.run("power-off", host)
    end = time.monotonic() + RECOVERY_SECONDS
    while True:
        lost = {name for name in machines if not lab.runs(name, *others)}
        if not lost or time.monotonic() > end:
            return set(verdict.lost_roles), lost
        await asyncio.sleep(2)


@pytest.mark.parametrize("host", HOSTS)
async def test_each_node_can_fail(lab, backend, reset_machines, configure, host):
    assert await promised_and_lost(lab, backend, reset_machines, host) == (set(), set())


async def test_a_pinned_machine_is_lost(lab, backend, reset_machines, configure):
    name, host = next(iter(reset_machines.items()))
    for other in set(HOSTS) - {host}:
        ban = f'<rsc_location id="pin-{other}" rsc="{name}" node="{other}" score="-INFINITY"/>'
        configure("cibadmin", "--create", "--sync-call", "-o", "constraints", "--xml-text", ban)
    assert await promised_and_lost(lab, backend, reset_machines, host) == ({name}, {name})


async def test_the_machines_of_a_node_without_a_fencing_device_are_lost(lab, backend, reset_machines, configure):
    name, host = next(iter(reset_machines.items()))
    others = " ".join(other for other in HOSTS if other != host)
    configure(
        "crm_resource", "--resource", "fence-lab", "--set-parameter", "pcmk_host_list", "--parameter-value", others
    )
    lab.settle()
    assert await promised_and_lost(lab, backend, reset_machines, host) == ({name}, {name})
