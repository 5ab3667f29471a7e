"""Nodes in standby, in maintenance, unclean or lost: the console and the real crm_mon agree."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from clustermgr.backends.pacemaker.acting.commands import HANDLERS
from clustermgr.backends.pacemaker.observing.queries import MONITOR
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state import drained_roles
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.commands import PauseNode
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, meta, needs_pacemaker, pairs, run_program

pytestmark = needs_pacemaker

FENCING = {"stonith-enabled": "true"}
LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"'
LEFT = 'in_ccm="false" crmd="offline" join="down" expected="down"'
JOINING = 'in_ccm="true" crmd="online" join="pending" expected="member"'


def node_attributes(**values: str) -> Mapping[str, str]:
    """Return permanent attributes of node1."""
    return {"node1": f'<instance_attributes id="own">{pairs("own", values)}</instance_attributes>'}


def node_and_role(folder: Path, resources: str = "", **facts: Any) -> tuple[Node, Role]:
    """Return node1 and its role, from the view of node2."""
    cib = build_cib(resources or dummy("web"), **{"running": (("web", "node1"),), **facts})
    view = View("node2", read_monitor(run_program(cib, folder, *MONITOR)), read_cib(cib))
    state = build_state(ChosenView(view, trusted=True), {"node2": view}, "", State())
    node, role = state.find(Node, "1"), state.find(Role, "web")
    assert node
    assert role
    return node, role


@pytest.mark.slow_variants
@pytest.mark.parametrize(("facts", "state", "drain", "information", "status"), [
    ({}, NodeState.UP, DrainState.NONE, "", "running"),
    ({"nodes": node_attributes(standby="on")}, NodeState.PAUSED, DrainState.DRAINING, "", "running"),
    ({"nodes": node_attributes(maintenance="true")}, NodeState.PAUSED, DrainState.NONE, "node-maintenance", "running"),
    # No role leaves a node in maintenance.
    ({"nodes": node_attributes(standby="on", maintenance="true")}, NodeState.PAUSED, DrainState.FAILED,
     "node-maintenance", "running"),
    ({"nodes": node_attributes(standby="on"), "options": {"maintenance-mode": "true"}}, NodeState.PAUSED,
     DrainState.FAILED, "drain-held", "running"),
    ({"states": {"node1": LOST}, "options": FENCING}, NodeState.UNKNOWN, DrainState.NONE, "node-unclean", "unknown"),
    ({"states": {"node1": LOST}, "options": FENCING, "nodes": node_attributes(maintenance="true")}, NodeState.UNKNOWN,
     DrainState.NONE, "node-unclean", "unknown"),
    ({"transient": {"node1": pairs("t", {"terminate": "true"})}, "options": FENCING}, NodeState.UNKNOWN,
     DrainState.NONE, "node-unclean-online", "unknown"),
    ({"states": {"node1": LOST}}, NodeState.DOWN, DrainState.NONE, "node-lost-unfenced", "offline"),
    ({"states": {"node1": JOINING}, "options": FENCING}, NodeState.JOINING, DrainState.NONE, "node-pending", "unknown"),
    ({"transient": {"node1": pairs("t", {"shutdown": "1795383757"})}}, NodeState.UP, DrainState.DRAINING,
     "node-shutting-down", "running"),
])  # fmt: skip
def test_the_state_of_a_node_is_that_of_pacemaker(
    facts: dict[str, Any], state: NodeState, drain: DrainState, information: str, status: str, tmp_path: Path
) -> None:
    node, role = node_and_role(tmp_path, **facts)
    assert (node.state, node.drain, node.information.code, role.status) == (state, drain, information, status)


def test_a_node_that_was_shut_down_has_left_the_cluster(tmp_path: Path) -> None:
    node, _ = node_and_role(tmp_path, running=(), states={"node1": LEFT}, options=FENCING)
    assert (node.state, node.information.code) == (NodeState.DOWN, "node-left")


def test_an_unmanaged_role_makes_a_drain_fail(tmp_path: Path) -> None:
    unmanaged = dummy("web", meta("web", is_managed="false"))
    node, _ = node_and_role(tmp_path, unmanaged, nodes=node_attributes(standby="on"))
    assert (node.drain, node.information.code) == (DrainState.FAILED, "drain-held")
    assert dict(node.information.params)["roles"] == "web"


@pytest.mark.parametrize("options", [{}, {"maintenance-mode": "true"}])
def test_a_pause_fails_if_only_unmanaged_roles_remain(options: dict[str, str], tmp_path: Path) -> None:
    unmanaged = dummy("web", "" if options else meta("web", is_managed="false"))
    cib = build_cib(unmanaged, running=(("web", "node1"),), nodes=node_attributes(standby="on"), options=options)
    view = View("node2", read_monitor(run_program(cib, tmp_path, *MONITOR)), read_cib(cib))
    task = HANDLERS[PauseNode].task(PauseNode("1"), view)
    assert (task.phase, task.message.code) == (Phase.FAILED, "drain-held")


@pytest.mark.parametrize(("arrival", "code"), [("start", "drain-interrupted-roles"), ("migrate_from", "")])
def test_a_drain_names_a_role_that_was_started_instead_of_migrated(arrival, code, tmp_path, monkeypatch):
    web = dummy("web", meta("web", allow_migrate="true"))
    cib = build_cib(web, running=(("web", "node2"),), nodes=node_attributes(standby="on"))
    monitor = read_monitor(run_program(cib, tmp_path, *MONITOR))
    view = View("node2", monitor, read_cib(cib.replace('operation="start"', f'operation="{arrival}"')))
    monkeypatch.setattr(drained_roles, "roles_to_fail_back", lambda node, view: ["web"])
    task = HANDLERS[PauseNode].task(PauseNode("1"), view)
    assert (task.phase, task.message.code) == (Phase.SUCCEEDED, code)


@pytest.mark.parametrize(("expected", "state"), [("", NodeState.JOINING), ('expected="down"', NodeState.DOWN)])
def test_a_node_with_only_corosync_is_joining_if_it_has_never_been_a_member(expected, state, tmp_path):
    cib = build_cib(
        dummy("web"), options=FENCING, states={"node3": f'in_ccm="true" crmd="offline" join="down" {expected}'}
    )
    view = View("node1", read_monitor(run_program(cib, tmp_path, *MONITOR)), read_cib(cib))
    assert build_state(ChosenView(view, trusted=True), {}, "", State()).find(Node, "3").state is state


@pytest.mark.parametrize("code", ["migration-test-failed", "drain-held"])
def test_the_cause_of_a_failed_migration_is_shown_in_words(code):
    assert "refused the login" in sentence(say(code, node="node1", roles="web", cause="cause-login"))
