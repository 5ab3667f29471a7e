"""Capacity of nodes and use by roles, compared with the real scheduler."""

from collections.abc import Mapping
from pathlib import Path

from clusters.domain.items import Node, Role
from clusters.domain.messages import Message
from clusters.domain.state import State
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    cluster_state,
    dummy,
    needs_pacemaker,
    pairs,
    run_program,
)

pytestmark = needs_pacemaker

BALANCED = {"placement-strategy": "balanced"}
RULE = '<rule id="r"><date_expression id="d" operation="gt" start="2020-01-01"/></rule>'


def utilization(owner: str, rule: str = "", **figures: object) -> str:
    return f'<utilization id="{owner}-takes">{rule}{pairs(f"{owner}-takes", figures)}</utilization>'


CAPACITY = {"node1": utilization("n1", cpu=4), "node2": utilization("n2", cpu=2), "node3": utilization("n3", cpu=1)}
LARGE = dummy("here", utilization("here", cpu=2)) + dummy("large", utilization("large", cpu=3))


def build_cluster(
    folder: Path, options: Mapping[str, str] = BALANCED, capacity: Mapping[str, str] = CAPACITY, resources: str = LARGE
) -> tuple[State, str]:
    """Return the state of the cluster, and its CIB."""
    cib = build_cib(resources, options=options, nodes=capacity, running=(("here", "node1"),))
    return cluster_state(cib, folder), cib


PARAMETERS = ("node", "name", "strategy", "figures", "used", "all", "needed", "free")


def lines(messages: tuple[Message, ...], prefix: str) -> list[str]:
    """Return the code and the parameters of each message."""
    found = [(message.code, dict(message.params)) for message in messages if message.code.startswith(prefix)]
    return [" ".join((code, *(facts[name] for name in PARAMETERS if name in facts))) for code, facts in found]


def find_role(state: State, name: str) -> Role:
    role = state.find(Role, name)
    assert role
    return role


def test_a_node_shows_its_used_capacity(tmp_path: Path) -> None:
    state, _ = build_cluster(tmp_path)
    assert [lines(node.remarks, "capacity") for node in state.all(Node)] == [
        ["capacity cpu 2 4"], ["capacity cpu 0 2"], ["capacity cpu 0 1", "capacity-may-not-suffice node3 cpu"],
    ]  # fmt: skip


def test_a_role_without_a_node_names_the_capacity_that_each_node_lacks(tmp_path: Path) -> None:
    state, cib = build_cluster(tmp_path)
    large = find_role(state, "large")
    assert large.state == "offline"
    assert lines(large.placement_reasons, "why-node") == [
        "why-node-full node1 cpu 3 2", "why-node-full node2 cpu 3 2", "why-node-full node3 cpu 3 1",
    ]  # fmt: skip
    plan = run_program(cib, tmp_path, "crm_simulate", "--simulate", f"--xml-file={tmp_path / 'cib.xml'}")
    assert "Start      large" not in plan
    with_default_strategy = cib.replace("balanced", "default")
    assert "Start      large" in run_program(
        with_default_strategy, tmp_path, "crm_simulate", "--simulate", f"--xml-file={tmp_path}/cib.xml"
    )


def test_a_group_names_the_capacity_that_its_first_resource_lacks(tmp_path: Path) -> None:
    group = f'<group id="g">{dummy("one", utilization("one", cpu=9))}{dummy("two", utilization("two", cpu=1))}</group>'
    state, _ = build_cluster(tmp_path, resources=dummy("here", utilization("here", cpu=2)) + group)
    assert "why-node-full node1 cpu 9 2" in lines(find_role(state, "g").placement_reasons, "why-node")
    assert lines(find_role(state, "g").placement_reasons, "role-capacity") == ["role-capacity cpu 10"]


def test_a_node_without_a_configured_capacity_has_none(tmp_path: Path) -> None:
    state, _ = build_cluster(tmp_path, capacity={})
    assert "why-node-full node2 cpu 3 0" in lines(find_role(state, "large").placement_reasons, "why-node")


def test_the_default_placement_strategy_ignores_capacity_and_the_page_says_so(tmp_path: Path) -> None:
    state, _ = build_cluster(tmp_path, options={})
    assert lines(find_role(state, "here").placement_reasons, "role-capacity") == ["role-capacity-ignored cpu 2"]
    assert not lines(find_role(state, "large").placement_reasons, "why-node-full")
    assert lines(state.cluster.remarks, "capacity") == ["capacity-ignored default"]


def test_without_configured_capacity_nothing_is_shown(tmp_path: Path) -> None:
    state, _ = build_cluster(tmp_path, options={}, capacity={}, resources=dummy("here"))
    assert not lines(state.cluster.remarks, "capacity")
    assert not lines(find_role(state, "here").placement_reasons, "role-capacity")


def test_capacity_that_depends_on_a_rule_is_unknown(tmp_path: Path) -> None:
    ruled = dummy("here", utilization("here", RULE, cpu=2))
    state, _ = build_cluster(tmp_path, resources=ruled)
    node = state.find(Node, "1")
    assert node
    assert lines(node.remarks, "capacity") == ["capacity-unknown cpu", "capacity-may-not-suffice node1 cpu"]
    assert lines(find_role(state, "here").placement_reasons, "role-capacity") == ["role-capacity cpu ?"]
