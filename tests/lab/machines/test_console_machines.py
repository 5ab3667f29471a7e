"""A cluster whose only virtual machines come from the console, so that none of them shows others how to migrate."""

import re
from collections.abc import Callable, Iterator

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.checks.migration_check import errors_of, uri_with
from clustermgr.backends.pacemaker.options import transports
from clustermgr.backends.pacemaker.supervision import migration_block
from clusters.domain.commands import StartRole
from clusters.domain.values.migration_transport import MigrationTransport
from tests.lab.conftest import Closing
from tests.lab.lab_cluster import MACHINES, Lab
from tests.lab.machines.test_life_of_a_machine import NODES, TEMPLATE, do
from vms.domain.commands import CreateMachine, DiskSource, LiveMigrate, RepairMachine

pytestmark = pytest.mark.lab

PARAMETER = ("crm_resource", "--resource", "web", "--set-parameter")


@pytest.fixture
def volume(lab: Lab) -> Iterator[str]:
    """A shared volume in a cluster without other virtual machines."""
    present = [name for name in MACHINES if f'<primitive id="{name}"' in lab.cib()]
    for name in present:
        lab.run("rm-vm", name)
    lab.run("add-volume", "first")
    yield "first"
    lab.run("rm-vm", "web")
    own = "//constraints/*[@rsc='web' or @then='web']"
    lab.run("exec", "node1", "cibadmin", "--delete-all", "--force", "--xpath", own)
    lab.run("exec", "node1", *migration_block.delete(migration_block.label_of("")))
    lab.run("rm-volume", "first")
    for name in present:
        lab.run("add-vm", name, "--node", MACHINES[name])


def parameter(lab: Lab, name: str) -> str:
    found = re.search(f'name="{name}" value="([^"]*)"', lab.cib())
    return found[1] if found else ""


def process(lab: Lab, node: str) -> str:
    """Return the process id of the machine on that node, which changes when it is restarted."""
    return lab.run("exec", node, "cat", "/run/libvirt/qemu/web.pid")


async def test_a_machine_of_the_console_migrates_there_and_back(
    lab: Lab, volume: str, connect: Callable[[], Libvirt]
) -> None:
    ids = {node.name: node.id for node in (await connect().observe("")).state.nodes()}
    create = CreateMachine("web", memory_mb=128, cpus=1, source=DiskSource.TEMPLATE, image=TEMPLATE, volume=volume,
                           size_mb=40, start=False)  # fmt: skip
    await do(connect, create, 1000)
    assert parameter(lab, "migration_transport") == "ssh"
    # libvirt considers the shared volume of the lab a local folder.
    lab.run("exec", "node1", *PARAMETER, "migrate_options", "--parameter-value=--unsafe")
    vm = await do(connect, StartRole("web"), 1000)
    assert vm
    first = next(name for name, identity in ids.items() if identity == vm.owner)
    there = next(name for name in NODES if name != first)
    for node in (there, first):
        vm = await do(connect, LiveMigrate("web", ids[node]), 1000)
        assert vm
        assert (vm.owner, lab.runs("web", *NODES)) == (ids[node], [node])

    # A machine of an earlier version gets its transport without a restart.
    before = process(lab, first)
    lab.run("exec", "node1", "crm_resource", "--resource", "web", "--meta", "--set-parameter=is-managed", "-v", "false")
    lab.run("exec", "node1", "crm_resource", "--resource", "web", "--delete-parameter=migration_transport")
    lab.run("exec", "node1", "crm_resource", "--resource", "web", "--refresh")
    lab.settle()
    lab.run("exec", "node1", "crm_resource", "--resource", "web", "--meta", "--delete-parameter=is-managed")
    lab.settle()
    await do(connect, RepairMachine("web"), 1000)
    lab.settle()
    assert (parameter(lab, "migration_transport"), process(lab, first)) == ("ssh", before)
    await do(connect, LiveMigrate("web", ids[there]), 1000)
    assert lab.runs("web", *NODES) == [there]


async def test_each_transport_is_tested_from_node_to_node(lab: Lab, closing: Closing) -> None:
    backend = Pacemaker(transports(lab.options()))
    closing(backend)
    host = backend.transports["node1"]
    found = {transport: await errors_of(host, NODES, uri_with(transport)) for transport in MigrationTransport}
    assert found == {
        MigrationTransport.SSH: {"node2": "", "node3": ""},
        MigrationTransport.TCP: {"node2": "", "node3": ""},
        MigrationTransport.TLS: {"node2": "cause-certificate", "node3": "cause-certificate"},
    }
