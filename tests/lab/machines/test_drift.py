"""A running guest that was changed outside the cluster is shown, and a click refreshes its configuration."""

from collections.abc import Iterator

import pytest

from tests.lab.administrator import Administrator
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab

pytestmark = pytest.mark.lab

FOLDER = "/srv/ClusterStorage/Volume1/vm3"
NODES = ("node1", "node2", "node3")
NET = "guests"


@pytest.fixture
def network(lab: Lab, third: str) -> Iterator[str]:
    """Add a network bridge for guests to each host. The third machine is stopped before they are removed."""
    for node in NODES:
        lab.run("exec", node, "ip", "link", "add", NET, "type", "bridge")
    yield NET
    lab.run(
        "exec", "node1", "crm_resource", "--resource", third, "--meta", "--set-parameter=target-role", "-v", "Stopped"
    )
    lab.settle()
    for node in NODES:
        lab.run("exec", node, "ip", "link", "delete", NET)


def test_manually_attached_devices_are_shown_and_added_by_refreshing(
    lab: Lab, third: str, network: str, admin: Administrator
) -> None:
    guest = Guest(lab, third)
    lab.run("exec", "node3", "qemu-img", "create", "-q", "-f", "qcow2", f"{FOLDER}/more.qcow2", "8M")
    admin.opens("roles/")
    admin.sees(third, "Running", "node3")
    more = (f"{FOLDER}/more.qcow2", "vdb", "--subdriver", "qcow2", "--cache", "none", "--live")
    lab.run("exec", "node3", "virsh", "attach-disk", third, *more)
    lab.run("exec", "node3", "virsh", "attach-interface", third, "bridge", network, "--model", "virtio", "--live")
    admin.sees_on(f"roles/{third}", "Changed outside the cluster", "disk now vda", "vdb", f"network now {network}")
    admin.runs_action("roles/", third, "refresh-configuration")
    admin.sees_result(third, "Refresh configuration", "Done")
    admin.sees_on(f"roles/{third}", "Running on node3")
    admin.no_longer_sees("Changed outside the cluster")
    held = lab.run("exec", "node1", "cat", f"{FOLDER}/{third}.xml")
    assert "more.qcow2" in held
    assert f"bridge='{network}'" in held
    admin.runs_action("roles/", third, "live-migrate", "node1")
    admin.sees_result(third, "Live migration", "Done")
    assert "vdb" in lab.run("exec", "node1", "virsh", "domblklist", third)
    assert network in lab.run("exec", "node1", "virsh", "domiflist", third)
    guest.wait_for_heartbeats()
    assert guest.output().is_uninterrupted
