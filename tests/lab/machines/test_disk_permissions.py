"""Disks that QEMU and the console's account can both use, although each runs as an account of its own."""

import re
from collections.abc import Callable, Iterator

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.checks.disk_check import disks_are_usable
from clustermgr.backends.pacemaker.options import transports
from clustermgr.connections.services.node_script import node_script
from clusters.contract.access_checks import AccessVerdict
from clusters.domain.commands import StartRole
from tests.lab.conftest import Closing
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_life_of_a_machine import FOLDER, NODES, TEMPLATE, do
from tests.lab.machines.test_machine_actions import is_clean
from tests.lab.test_backend import until
from vms.domain.commands import (
    CreateCheckpoint,
    CreateMachine,
    DeleteCheckpoint,
    DeleteMachine,
    DiskSource,
    SetMachine,
    TurnOffMachine,
)
from vms.domain.items import Power

pytestmark = pytest.mark.lab

ACCOUNT = "diskuser"
PREPARE = """
cp --no-clobber /etc/libvirt/qemu.conf /root
sed -i '/^user =/d; /^group =/d; /^dynamic_ownership =/d' /etc/libvirt/qemu.conf
systemctl restart libvirtd
"""
RESTORE = """
cp /root/qemu.conf /etc/libvirt
rm /root/qemu.conf
systemctl restart libvirtd
"""
# As on an NFS export with root_squash, nobody may give a file to another account.
LIKE_NFS = ("bindfs", "--chown-deny", "-o", "nonempty", f"{FOLDER}/first", f"{FOLDER}/first")


def prepare_node(lab, node):
    """Give QEMU Debian's account, then run the script for a node and the commands that it prints."""
    lab.run("exec", node, "sh", "-c", PREPARE)
    printed = lab.run("exec", node, "sh", "-c", node_script(ACCOUNT, ""))
    for command in re.findall("run once: (.*)", printed):
        lab.run("exec", node, "sh", "-c", command)


@pytest.fixture(params=["owners can change", "owners cannot change"])
def volume(request: pytest.FixtureRequest, lab: Lab) -> Iterator[str]:
    """A shared volume that belongs to the console's account."""
    lab.run("add-volume", "first")
    is_fixed = request.param == "owners cannot change"
    for node in NODES:
        prepare_node(lab, node)
        if is_fixed:
            lab.run("exec", node, *LIKE_NFS)
    yield "first"
    lab.run("rm-vm", "web")
    own = "//constraints/*[@rsc='web' or @then='web']"
    lab.run("exec", "node1", "cibadmin", "--delete-all", "--force", "--xpath", own)
    for node in NODES:
        if is_fixed:
            lab.run("exec", node, "umount", f"{FOLDER}/first")
        lab.run("exec", node, "sh", "-c", RESTORE)
    lab.run("rm-volume", "first")


@pytest.fixture
def connect(lab: Lab, closing: Closing) -> Callable[[], Libvirt]:
    """Return a function that connects as an account that is not root."""

    def create() -> Libvirt:
        backend = Libvirt(Pacemaker(transports({**lab.options(), "user": ACCOUNT}), "lab"))
        closing(backend)
        return backend

    return create


@pytest.mark.timeout(600)
async def test_disks_can_be_changed_after_the_first_run(lab: Lab, volume: str, connect: Callable[[], Libvirt]) -> None:
    for host in connect()._cluster.transports.values():
        found = await disks_are_usable(host)
        assert found.verdict is AccessVerdict.WELL, found
    create = CreateMachine("web", memory_mb=128, cpus=1, source=DiskSource.TEMPLATE, image=TEMPLATE, volume=volume,
                           size_mb=40)  # fmt: skip
    for command in (create, TurnOffMachine("web")):
        vm = await do(connect, command, 1000)
    assert vm
    assert vm.power is Power.OFF
    vm = await do(connect, SetMachine("web", sizes_mb=(("vda", "60"),)), 1000)
    assert vm
    assert [disk.size_mb for disk in vm.disks] == [60]
    vm = await do(connect, CreateCheckpoint("web", "before"), 1000)
    assert vm
    await do(connect, DeleteCheckpoint("web", vm.checkpoints[0].id), 1000)
    vm = await do(connect, StartRole("web"), 1000)
    assert vm
    assert vm.power is Power.RUNNING
    await do(connect, TurnOffMachine("web"), 1000)
    await do(connect, DeleteMachine("web"), 1000)
    await until(connect(), is_clean(lab))
