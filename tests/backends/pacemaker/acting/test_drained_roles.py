"""Roles that a drain moved away are stored at the node. They return only if the node is still paused when the console
resumes it: an administrator may have ended the pause with another program."""

from datetime import UTC, datetime
from pathlib import Path

from clustermgr.backends.pacemaker.acting import drains
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.state import drained_roles
from clustermgr.backends.pacemaker.state.moves import (
    EXPIRES_AFTER,
    MoveConstraint,
    MoveKind,
    continuation_key,
    failback_key,
)
from clusters.domain.commands import Failback, PauseNode, ResumeNode
from clusters.domain.items import Role
from tests.backends.pacemaker import pacemaker_programs
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    cluster_state,
    dummy,
    needs_pacemaker,
    pairs,
    scheduler_nodes,
)
from tests.backends.pacemaker.test_backend import changes

pytestmark = needs_pacemaker

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
ROLES = dummy("gone") + dummy("here")
PLACEMENT = (("gone", "node2"), ("here", "node1"))


def cib_with_drained_role(standby: str = "", constraints: str = "", drained: str = "gone") -> str:
    """Return a CIB with the drained roles that the console stored at node1."""
    values = {"console-drained": drained} if drained else {}
    own = pairs("n1", values | ({"standby": standby} if standby else {}))
    attributes = {"node1": f'<instance_attributes id="n1">{own}</instance_attributes>'}
    return build_cib(ROLES, constraints, nodes=attributes, running=PLACEMENT)


def home_node(cib: str, folder: Path) -> str:
    role = cluster_state(cib, folder).find(Role, "gone")
    assert role
    return role.home


def stored_roles(cib: str, folder: Path) -> str:
    return drained_roles.store_roles("1", pacemaker_programs.read_view(cib, folder))[-1]


def test_a_drained_role_belongs_to_its_node_during_the_pause(tmp_path: Path) -> None:
    assert home_node(cib_with_drained_role("on"), tmp_path) == "1"


def test_a_drained_role_belongs_to_no_node_once_the_pause_was_ended_elsewhere(tmp_path: Path) -> None:
    assert home_node(cib_with_drained_role(), tmp_path) == ""
    assert home_node(cib_with_drained_role("off"), tmp_path) == ""


def test_a_paused_node_that_fails_is_still_paused(tmp_path: Path) -> None:
    lost = cib_with_drained_role("on").replace(
        pacemaker_programs.JOINED, 'in_ccm="false" crmd="offline" join="down" expected="member"', 1
    )
    assert home_node(lost, tmp_path) == "1"


def test_a_new_pause_forgets_the_roles_of_an_earlier_one(tmp_path: Path) -> None:
    """Otherwise roles of an earlier pause would move to this node, too."""
    assert stored_roles(cib_with_drained_role(), tmp_path) == "--update=here"


def test_pausing_a_paused_node_adds_to_its_drained_roles(tmp_path: Path) -> None:
    assert stored_roles(cib_with_drained_role("on"), tmp_path) == "--update=gone here"


def resume_constraint(child: str) -> str:
    return MoveConstraint(child, "gone", "node2", MoveKind.LIVE, until=NOON + EXPIRES_AFTER).xml()


def test_a_drained_role_belongs_to_its_node_until_the_resume_has_ended(tmp_path: Path) -> None:
    for child in (continuation_key(0, "k"), failback_key(0, "k")):
        assert home_node(cib_with_drained_role(constraints=resume_constraint(child)), tmp_path) == "1"


def test_a_move_is_not_taken_for_a_resume(tmp_path: Path) -> None:
    assert home_node(cib_with_drained_role(constraints=resume_constraint("k")), tmp_path) == ""


def test_the_second_step_of_a_resume_moves_the_drained_roles_back(tmp_path: Path) -> None:
    assert [
        unit.id for unit in drains.roles_to_return("1", pacemaker_programs.read_view(cib_with_drained_role(), tmp_path))
    ] == ["gone"]


def test_a_role_drained_from_two_nodes_returns_to_the_one_that_is_resumed(tmp_path: Path) -> None:
    """The role was drained from node1 to node2, and from there to node3."""
    own = '<instance_attributes id="{0}">' + pairs("{0}", {"console-drained": "gone", "standby": "on"})
    nodes = {node: own.format(node) + "</instance_attributes>" for node in ("node1", "node2")}
    view = pacemaker_programs.read_view(build_cib(ROLES, nodes=nodes, running=(("gone", "node3"),)), tmp_path)
    assert [[unit.id for unit in drains.roles_to_return(node, view)] for node in ("1", "2", "3")] == [
        ["gone"],
        ["gone"],
        [],
    ]


async def test_observing_does_not_delete_the_stored_drained_roles(tmp_path: Path) -> None:
    nodes = scheduler_nodes(cib_with_drained_role(), tmp_path)
    backend = Pacemaker(nodes)
    for _ in range(8):
        await backend.observe("")
    assert not changes(nodes)
    await backend.submit("k", PauseNode("1"))
    assert ("crm_attribute", "--node=node1", "--name=console-drained", "--update=here") in changes(nodes)


async def test_no_role_returns_if_the_console_did_not_pause_the_node(tmp_path: Path) -> None:
    nodes = scheduler_nodes(cib_with_drained_role("on", drained=""), tmp_path)
    backend = Pacemaker(nodes)
    await backend.observe("")
    await backend.submit("k", ResumeNode("1", Failback.IMMEDIATE))
    assert not [argv for argv in changes(nodes) if argv[0] == "cibadmin"]


def test_a_drain_shows_how_many_roles_have_moved(tmp_path: Path) -> None:
    (node,) = [node for node in cluster_state(cib_with_drained_role("on"), tmp_path).nodes() if node.id == "1"]
    assert (node.drain_done, node.drain_total) == (1, 2)
