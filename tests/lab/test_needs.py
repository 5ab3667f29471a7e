"""Things that no resource of the cluster provides: what the verdict says, and what a power cut then really does."""

import pytest

from clusters.domain.items import Disk
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import failure
from tests.lab.cluster.plan import HOSTS, VOLUME
from tests.lab.conftest import all_joined
from tests.lab.machines.test_machine_actions import do, machine, names
from tests.lab.test_backend import until
from vms.domain.commands import CreateMachine, DeleteMachine

pytestmark = [pytest.mark.lab, pytest.mark.thorough, pytest.mark.timeout(900)]

FOLDER = "/srv/by-hand"
# The lab's kernel has no network file system, so bindfs shows a common folder under the type of one.
MOUNT = f"mkdir -p {FOLDER} {VOLUME}/export; bindfs -o subtype=glusterfs,fsname=files:/vms {VOLUME}/export {FOLDER}"
DEVICES = {
    "definition": "",
    "iso": "<disk type='file' device='cdrom'><source file='/var/needs.iso'/><target dev='hdc'/></disk>",
    "device": "<disk type='block'><source dev='/var/needs.dev'/><target dev='vdb'/></disk>",
    "mount": f"<disk type='file'><source file='{FOLDER}/data.raw'/><target dev='vdb'/></disk>",
}


def shell(lab, node, script):
    return lab.run("exec", node, "sh", "-ec", script)


def change(lab, name, *options):
    lab.run("exec", "node2", "crm_resource", "--resource", name, *options)


@pytest.fixture
def start_with(lab):
    """Return the function that starts one machine for each need on node1. Only the given nodes meet the needs."""
    shell(lab, "node2", f"mkdir -p {VOLUME}/export; truncate -s 1M {VOLUME}/export/data.raw {VOLUME}/export/lun")
    device = shell(lab, "node2", f"losetup --find --show {VOLUME}/export/lun").strip()

    def start(nodes):
        for name, part in DEVICES.items():
            lab.run("add-vm", name, "--node", "node1", "--fill", "0")
            change(lab, name, "--meta", "-p", "target-role", "-v", "Stopped")
            lab.run("exec", "node2", "sed", "-i", f"s|</devices>|{part}</devices>|", f"{VOLUME}/{name}/{name}.xml")
        lab.settle()
        for node in nodes:
            shell(lab, node, f"cp {VOLUME}/definition/definition.xml /etc/needs.xml; truncate -s 1M /var/needs.iso")
            shell(lab, node, f"ln -s {device} /var/needs.dev; {MOUNT}")
        change(lab, "definition", "-p", "config", "-v", "/etc/needs.xml")
        for name in DEVICES:
            change(lab, name, "--meta", "-d", "target-role")
        lab.wait_until(lambda: all(lab.runs(name, "node1") for name in DEVICES))
        lab.settle()

    yield start
    for name in DEVICES:
        lab.run("rm-vm", name)
    lab.run("power-on", "node1")
    lab.wait_until(lambda: all_joined(lab))
    for node in HOSTS:
        shell(lab, node, f"rm -f /etc/needs.xml /var/needs.*; umount {FOLDER} || true")
    shell(lab, "node2", f"losetup --detach {device}; rm -r {VOLUME}/export")
    lab.settle()


@pytest.mark.parametrize(("nodes", "expected"), [(HOSTS, set()), (["node1"], set(DEVICES))], ids=["all", "one"])
async def test_the_verdict_names_the_machines_that_a_power_cut_loses(nodes, expected, lab, start_with, connect):
    start_with(nodes)
    backend = connect()
    first = (await names(backend))["node1"]

    def is_judged(seen):
        has_size = any(disk.path == FOLDER and disk.capacity_mb for disk in seen.state.all(Disk))
        return has_size and not loses(seen.state, failure(first)).missing

    state = (await until(backend, is_judged))[-1].state
    assert set(loses(state, failure(first)).lost_roles) == expected
    if not expected:
        volume = next(disk.id for disk in state.all(Disk) if disk.path == FOLDER)
        await do(backend, "create", CreateMachine("new", volume=volume, memory_mb=128, size_mb=1024, start=False))
        await until(backend, lambda seen: machine(seen, "new").disk == volume)
        await do(backend, "delete", DeleteMachine("new"))
        await until(backend, lambda seen: not lab.temporary_settings())

    lab.run("power-off", "node1")
    lab.wait_until(lambda: has_recovered(lab))
    lab.run("exec", "node2", "crm_resource", "--wait", "-T", "120")
    assert {name for name in DEVICES if not lab.runs(name, "node2", "node3")} == expected


def has_recovered(lab):
    """Return whether Pacemaker has fenced node1, and no longer takes a machine to be running there."""
    places = (shell(lab, "node2", f"crm_resource --locate --resource {name}") for name in DEVICES)
    return not any("node1" in place for place in places)
