"""A node that is isolated from the others but reachable for the console: its view of the cluster is not used."""

import time
from collections.abc import Iterator

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.domain.states import NodeState, RoleState
from tests.lab.administrator import Administrator
from tests.lab.conftest import HOSTS
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import names
from tests.lab.test_failures import node, observe_until, role, runs_elsewhere

pytestmark = pytest.mark.lab

PEERS = ("10.77.1.12", "10.77.1.13")
UNUSED_ADDRESS = "02:00:00:00:00:01"


@pytest.fixture
def isolated(lab: Lab, reset_machines: dict[str, str], repaired: None) -> Iterator[str]:
    """Isolate node1 on both rings, so that it cannot be fenced. On the management network, its packets to other
    nodes are sent to an adapter that does not exist; the console's computer is not affected."""
    lab.run("break-fencing", "node1")
    lab.run("unplug-cluster", "node1")
    for peer in PEERS:
        lab.run(
            "exec", "node1", "ip", "neigh", "replace", peer, "lladdr", UNUSED_ADDRESS, "dev", "eth1", "nud", "permanent"
        )
    yield "node1"
    for peer in PEERS:  # a fenced host has lost these entries
        lab.run("exec", "node1", "ip", "neigh", "del", peer, "dev", "eth1", exit_codes=(0, 1, 2))


async def test_the_view_of_the_majority_is_shown_and_the_machine_runs_once(
    lab: Lab, backend: Libvirt, isolated: str
) -> None:
    ids = await names(backend)
    # Until the majority has elected a coordinator, only the isolated node has a view.
    await observe_until(backend, lambda seen: node(seen, isolated).information.code == "node-unreachable-for-nodes")
    own = lab.run("exec", isolated, "crm_mon", "-1", "--output-as=xml")
    assert 'with_quorum="false"' in own  # the isolated node responds, but does not see the others
    assert own.count('online="true"') == 1
    for _ in range(10):
        seen = await backend.observe("")
        assert {member.name: member.state for member in seen.state.nodes()} == {
            "node1": NodeState.ISOLATED, "node2": NodeState.UP, "node3": NodeState.UP,
        }  # fmt: skip
        assert role(seen, "vm1").state is RoleState.UNKNOWN
        assert role(seen, "vm2").state is RoleState.ONLINE
        assert len(lab.runs("vm1", *HOSTS)) <= 1
    lab.run("mend-fencing", isolated)
    await observe_until(backend, runs_elsewhere("vm1", ids[isolated]))
    assert len(lab.runs("vm1", "node2", "node3")) == 1


def test_the_page_shows_the_isolated_node(lab: Lab, admin: Administrator, isolated: str) -> None:
    began = time.monotonic()
    admin.opens("nodes/?view=list")
    admin.sees(isolated, "Isolated", "node1 responds to the console, but not to the other nodes.")
    print(f"isolated on the page {time.monotonic() - began:.1f} s after it was cut off")
    admin.opens("roles/")
    admin.records_row("vm1")
    admin.sees("vm1", "Unknown", "node1 has not been fenced yet.")
    assert not lab.runs("vm1", "node2", "node3")
    lab.run("mend-fencing", isolated)
    admin.fences(isolated)
    admin.opens("roles/")
    admin.sees_running_on("vm1", ("node2", "node3"))
    admin.sees_result(isolated, "Fence", "Done")
    assert len(lab.runs("vm1", "node2", "node3")) == 1
