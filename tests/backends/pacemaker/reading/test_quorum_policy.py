"""Nodes without quorum: the cluster does what its policy says."""

from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.commands import move_refusal
from clustermgr.backends.pacemaker.acting.start_stop import start_refusal, stop_refusal
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import QUORUM
from clustermgr.backends.pacemaker.parsing.node_views import View, choose_view
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StartNode, StopNode, StopRole
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.domain.operations import Phase
from clusters.domain.quorum import survives_without
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker import example_clusters
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, needs_pacemaker, read_view, run_program
from tests.backends.pacemaker.recordings import RecordedNode


def example(name: str) -> Pacemaker:
    """Return a cluster of two nodes, of which only the first one responds."""
    # corosync-quorumtool ends with status 2 without quorum.
    votes = Finished(2, example_clusters.text(f"{name}.quorum.txt"), "")
    first = RecordedNode("node1", {**example_clusters.script(name), QUORUM: votes})
    return Pacemaker([first, RecordedNode("node2", error=NotReached("node2", reason="no route"))])


async def test_a_cluster_that_ignores_quorum_continues_on_one_node() -> None:
    cluster = example("quorum-ignored")
    state = (await cluster.observe("")).state
    assert {node.name: node.state for node in state.nodes()} == {"node1": NodeState.UP, "node2": NodeState.DOWN}
    assert {role.id: (role.status, role.owner) for role in state.all(Role)} == {
        "web": ("running", "1"), "db": ("running", "1"),
    }  # fmt: skip
    assert not any(cluster.refusal(StopRole, Key("role", role)) for role in ("web", "db"))
    assert (state.cluster.has_quorum, state.cluster.is_frozen, state.cluster.votes_present) == (True, False, 1)
    assert "quorum-ignored" in {remark.code for remark in state.cluster.remarks}


async def test_a_cluster_that_waits_for_all_nodes_says_which_one_to_start() -> None:
    cluster = example("waits-for-all")
    observation = await cluster.observe("")
    info, reason = observation.state.cluster, observation.sources[0].error
    assert (reason.code, dict(reason.params)) == ("waits-for-all-nodes", {"nodes": "node1", "missing": "node2"})
    assert "Start the missing nodes: node2." in sentence(reason)
    assert (info.has_quorum, info.votes_present, info.votes_needed) == (False, 1, 2)
    assert [node.state for node in observation.state.nodes()] == [NodeState.JOINING, NodeState.UNKNOWN]


async def test_the_missing_node_can_be_started_without_quorum() -> None:
    votes = Finished(2, example_clusters.text("waits-for-all.quorum.txt"), "")
    first = RecordedNode("node1", {**example_clusters.script("waits-for-all"), QUORUM: votes})
    second = RecordedNode("node2", default=Finished(0, "", ""))
    cluster = Pacemaker([first, second])
    state = (await cluster.observe("")).state
    missing = next(node for node in state.nodes() if node.name == "node2")
    assert cluster.refusal(StopNode, key_of(missing)).code == "waits-for-all-nodes"
    assert not cluster.refusal(StartNode, key_of(missing))
    await cluster.submit("start", StartNode(missing.id))
    assert [argv[0] for argv in second.calls if argv[0] == "systemctl"]
    assert (await cluster.observe("")).tasks["start"].phase is Phase.RUNNING


LEFT = 'in_ccm="false" crmd="offline" join="down" expected="{}"'
STOPPED, LOST = LEFT.format("down"), LEFT.format("member")


def lone_view(policy: str, folder: Path, others: str = STOPPED, **options: str) -> View:
    """Return the view of node1, where "web" runs, after the two other nodes have left."""
    cib = build_cib(
        dummy("web") + dummy("db"), running=[("web", "node1")], states={"node2": others, "node3": others},
        options={"no-quorum-policy": policy, **options},
    ).replace('have-quorum="1"', 'have-quorum="0"')  # fmt: skip
    view = read_view(cib, folder)
    return replace(view, monitor=replace(view.monitor, with_quorum=False))


def shown(*views: View) -> tuple[State, str]:
    """Return the state of the cluster, and why it is not trusted."""
    chosen = choose_view(views, (0, 0), True)
    assert chosen
    return build_state(chosen, {view.node: view for view in views}, "", State()), chosen.reason.code


@pytest.mark.slow
@needs_pacemaker
@pytest.mark.parametrize(("policy", "fencing", "reason", "roles"), [
    ("ignore", "false", "", {"web": RoleState.ONLINE, "db": RoleState.OFFLINE}),
    ("Freeze", "false", "", {"web": RoleState.ONLINE, "db": RoleState.OFFLINE}),
    ("stop", "false", "no-view-with-quorum", {"web": RoleState.UNKNOWN, "db": RoleState.UNKNOWN}),
    ("demote", "false", "no-quorum-demotes", {"web": RoleState.UNKNOWN, "db": RoleState.UNKNOWN}),
    # Without fencing, or if the cluster never had quorum, Pacemaker stops the roles instead.
    ("suicide", "false", "no-view-with-quorum", {"web": RoleState.UNKNOWN, "db": RoleState.UNKNOWN}),
    ("suicide", "true", "no-view-with-quorum", {"web": RoleState.UNKNOWN, "db": RoleState.UNKNOWN}),
])  # fmt: skip
def test_without_quorum_the_policy_decides(
    policy: str, fencing: str, reason: str, roles: dict[str, RoleState], tmp_path: Path
) -> None:
    state, code = shown(lone_view(policy, tmp_path, **{"stonith-enabled": fencing}))
    assert code == reason
    assert {role.id: role.state for role in state.all(Role)} == roles


@needs_pacemaker
@pytest.mark.parametrize("policy", ["suicide", "fence"])
def test_nodes_that_will_be_fenced_say_so(policy: str, tmp_path: Path) -> None:
    view = lone_view("suicide", tmp_path)
    view = replace(view, monitor=replace(view.monitor, options=(("no-quorum-policy", policy),)))
    assert shown(view)[1] == "no-quorum-fences"


@needs_pacemaker
def test_a_frozen_cluster_starts_no_roles(tmp_path: Path) -> None:
    view = lone_view("freeze", tmp_path)
    state, _ = shown(view)
    assert start_refusal("db", view).code == "why-no-quorum"
    assert not stop_refusal("web", view)
    assert move_refusal("web", view, live=False).code == "why-no-quorum"
    db = state.find(Role, "db")
    assert db
    assert db.placement_reasons[0].code == "why-no-quorum"
    assert state.cluster.is_frozen
    assert "quorum-frozen" in {remark.code for remark in state.cluster.remarks}


@pytest.mark.slow
@needs_pacemaker
@pytest.mark.parametrize(("policy", "started"), [("ignore", True), ("freeze", False)])
def test_pacemaker_starts_the_same_roles(policy: str, started: bool, tmp_path: Path) -> None:
    lone_view(policy, tmp_path)
    plan = run_program((tmp_path / "cib.xml").read_text(), tmp_path, "crm_simulate", "--live-check", "--simulate")
    assert ("Resource action: db              start on node1" in plan) is started


@needs_pacemaker
def test_a_role_may_still_run_on_a_node_that_a_frozen_cluster_has_lost(tmp_path: Path) -> None:
    state, _ = shown(lone_view("freeze", tmp_path, LOST))
    roles = {role.id: (role.state, role.information.code) for role in state.all(Role)}
    assert roles == {"web": (RoleState.ONLINE, ""), "db": (RoleState.UNKNOWN, "may-run-on-lost-nodes")}


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize("policy", ["ignore", "freeze"])
def test_two_parts_without_quorum_are_not_trusted(policy: str, tmp_path: Path) -> None:
    first = lone_view(policy, tmp_path)
    swapped = {"1": "2", "2": "1"}
    others = tuple(replace(node, id=swapped.get(node.id, node.id)) for node in first.monitor.nodes)
    names = {node.id: node.name for node in first.monitor.nodes}
    others = tuple(replace(node, name=names[node.id]) for node in others)
    second = replace(first, node="node2", monitor=replace(first.monitor, nodes=others))
    assert shown(first, second)[1] == "parts-without-quorum"


@needs_pacemaker
@pytest.mark.parametrize(("policy", "spare"), [("ignore", 1), ("stop", 0)])
def test_a_cluster_that_ignores_quorum_survives_all_but_one_node(policy: str, spare: int, tmp_path: Path) -> None:
    view = read_view(build_cib(dummy("web"), options={"no-quorum-policy": policy}), tmp_path)
    state, _ = shown(view)
    assert (state.cluster.survives, survives_without(state, "1")) == (1 + spare, spare)
