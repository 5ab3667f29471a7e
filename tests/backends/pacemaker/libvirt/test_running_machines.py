"""The answer of a node to "which machines run here, and which need this folder?". Paths are resolved for real."""

import pytest

from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.running_machines import PROCESSES, RUNNING, RunningMachines
from clusters.contract.ssh.errors import ProgramMissing
from clusters.contract.ssh.transport import Finished, Local
from tests.backends.pacemaker.recordings import RecordedNode

HYPERVISOR = RunningMachines(lambda: {"web": "role-of-web"})
NO_LIBVIRT = Finished(1, "", "error: failed to connect to the hypervisor")


class Host(RecordedNode):
    async def run(self, argv, deadline_s, stdin=""):
        return await (Local(self.node) if argv[0] == "realpath" else super()).run(argv, deadline_s, stdin)


async def test_machines_of_the_cluster_are_named_by_their_role():
    node = Host("n", {RUNNING: Finished(0, "web\nBüro 2\n\n", "")})
    assert await HYPERVISOR.running(node) == {"role-of-web", "Büro 2"}


@pytest.mark.parametrize(
    ("processes", "machines"),
    [
        (Finished(0, "    1 systemd\n   77 sshd\n   78 kvm-irqfd-clean\n", ""), frozenset()),
        (Finished(0, "    1 systemd\n  900 qemu-system-x86\n", ""), None),
        (Finished(0, "    1 systemd\n  900 qemu-kvm\n", ""), None),
        (Finished(0, "   77 sshd\n", ""), None),
        (Finished(1, "", ""), None),
    ],
    ids=["no QEMU", "Debian", "Red Hat", "hidden processes", "no list"],
)
async def test_without_libvirt_only_a_complete_list_of_processes_proves_an_empty_node(processes, machines):
    assert await HYPERVISOR.running(Host("n", {RUNNING: NO_LIBVIRT, PROCESSES: processes})) == machines


async def test_a_node_that_does_not_answer_proves_nothing():
    node = Host("n", error=ProgramMissing("n", program="virsh"))
    assert (await HYPERVISOR.running(node), await HYPERVISOR.using(node, ["/srv"], ())) == (None, None)


@pytest.mark.parametrize(
    ("device", "uses_volume"),
    [
        ("<disk><source file='{}/volume/a.qcow2'/></disk>", True),
        ("<disk><source file='{}/link/a.qcow2'/></disk>", True),
        ("<disk><source file='/a'/><backingStore><source file='{}/volume/base'/></backingStore></disk>", True),
        ("<nvram>{}/volume/a.nvram</nvram>", True),
        ("<disk><source pool='p' volume='v'/></disk>", True),
        ("<disk", True),
        ("<disk><source file='{}/volume2/a.qcow2'/></disk>", False),
    ],
    ids=["disk", "link", "base", "firmware", "pool", "unreadable", "similar name"],
)
async def test_a_machine_needs_a_folder_unless_all_its_files_are_elsewhere(tmp_path, device, uses_volume):
    (tmp_path / "link").symlink_to(tmp_path / "volume")
    definition = Finished(0, f"<domain><devices>{device.format(tmp_path)}</devices></domain>", "")
    node = Host("n", {RUNNING: Finished(0, "a\nweb\n", ""), (*VIRSH_READ, "dumpxml", "--domain", "a"): definition})
    found = await HYPERVISOR.using(node, [f"{tmp_path}/volume"], ignored={"role-of-web"})
    assert found == ({"a"} if uses_volume else set())
