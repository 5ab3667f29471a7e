"""Guest nodes and remote nodes are known only through the cluster nodes that connect to them."""

import pytest

from clustermgr.backends.pacemaker.acting.commands import move_refusal
from clustermgr.backends.pacemaker.libvirt.guest_services import with_guest_services
from clusters.domain.commands import StopRole
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.placement.dependents import dependent_roles
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.states import NodeState
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.storage import Storage
from tests.backends.pacemaker.recordings import chosen_view, state
from vms.domain.items import GuestService

RECORDING = "ways-unclean"  # node1 healthy, node2 lost, node3 unclean; each connects to a guest node and a remote node


def node_state(name: str) -> tuple[NodeState, Message]:
    node = state(RECORDING).find(Node, name)
    assert node
    return node.state, node.information


def role_state(name: str) -> tuple[str, Message]:
    role = state(RECORDING).find(Role, name)
    assert role
    return role.status, role.information


@pytest.mark.parametrize("kind", ["guest", "remote"])
def test_a_remote_node_behind_a_healthy_node_has_its_reported_state(kind: str) -> None:
    assert node_state(f"{kind}-well")[0] is NodeState.UP
    assert role_state(f"on-{kind}-well")[0] == "running"


@pytest.mark.parametrize(("kind", "condition", "host", "identity"), [
    ("guest", "lost", "node2", "2"),
    ("guest", "unclean", "node3", "3"),
    ("remote", "lost", "node2", "2"),
    ("remote", "unclean", "node3", "3"),
])  # fmt: skip
def test_a_remote_node_behind_an_unclean_node_is_unknown_with_its_roles(
    kind: str, condition: str, host: str, identity: str
) -> None:
    assert node_state(f"{kind}-{condition}") == (
        NodeState.UNKNOWN,
        say("node-path-uncertain", node=f"{kind}-{condition}", nodes=host),
    )
    assert role_state(f"on-{kind}-{condition}") == ("unknown", say("owner-unclean", node=identity))


@pytest.mark.parametrize("kind", ["guest", "remote"])
def test_roles_are_not_moved_from_an_unknown_remote_node(kind: str) -> None:
    view = chosen_view(RECORDING).view
    assert move_refusal(f"on-{kind}-unclean", view, False) == say("owner-unclean", node=f"{kind}-unclean")


def test_a_remote_node_without_a_connection_is_unknown() -> None:
    nowhere = state(
        RECORDING, lambda recording: recording.replace('<resource id="remote-well"', '<resource id="other"')
    )
    node = nowhere.find(Node, "remote-well")
    assert node
    assert (node.state, node.information.code) == (NodeState.UNKNOWN, "node-facts-missing")


def test_a_circular_connection_makes_a_remote_node_unknown() -> None:
    here = '<node name="node1" id="1" cached="true"/>'
    circle = here.replace("node1", "remote-well").replace('id="1"', 'id="remote-well"')

    def with_circular_connection(recording: str) -> str:
        before, found, after = recording.partition('<resource id="remote-well"')
        return before + found + after.replace(here, circle, 1)

    found = state(RECORDING, with_circular_connection).find(Node, "remote-well")
    assert found
    assert found.state is NodeState.UNKNOWN


def test_a_guest_node_is_a_part_of_its_machine() -> None:
    found = with_guest_services(state(RECORDING))
    service = found.find(GuestService, "on-guest-well")
    assert service
    assert (service.nodes, service.guest_cluster, service.state) == (("vm-well",), "guest-well", "online")
    assert "guest-well" not in Storage(found).serving
    assert "remote-well" in Storage(found).serving
    assert {"guest-well", "remote-well"} & {node.id for node in hosts_among(found.nodes())} == {"remote-well"}
    assert verdict_on(found, [StopRole("vm-well")]).lost_roles == ("on-guest-well",)
    assert not dependent_roles(found, Key("role", "vm-well"))  # a live migration does not interrupt it
