"""Nodes that cannot run a role: the console offers those to which Pacemaker's own scheduler would move it."""

import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind
from clusters.domain.items import Resource, Role
from clusters.domain.placement import choice as placement
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker import example_clusters
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    run_program,
)

GROUP = f'<group id="shop">{dummy("db")}{dummy("web")}</group>'
PAIR = dummy("web") + dummy("db")
FILES = f'<clone id="files">{dummy("fs")}</clone>'
CLONE_AND_MACHINE = FILES + dummy("web")


def location(resource: str, node: str, score: str = "-INFINITY", more: str = "") -> str:
    return f'<rsc_location id="{resource}-{node}" rsc="{resource}" node="{node}" score="{score}" {more}/>'


def rule(resource: str, conditions: str, score: str = "0", more: str = "") -> str:
    content = f'<rule id="{resource}-rule" score="{score}" {more}>{conditions}</rule>'
    return f'<rsc_location id="{resource}-by-rule" rsc="{resource}">{content}</rsc_location>'


def expression(attribute: str, operation: str, value: str, more: str = "") -> str:
    facts = f'attribute="{attribute}" operation="{operation}" value="{value}" {more}'
    return f'<expression id="{attribute.strip("#")}-{operation}-{value}" {facts}/>'


def together(follower: str, leader: str) -> str:
    return f'<rsc_colocation id="{follower}-{leader}" rsc="{follower}" with-rsc="{leader}" score="INFINITY"/>'


def size(owner: str, memory: int) -> str:
    return f'<utilization id="{owner}-u">{pairs(f"{owner}-u", {"memory": memory})}</utilization>'


def attributes(node: str, **values: object) -> str:
    return f'<instance_attributes id="{node}-a">{pairs(node, values)}</instance_attributes>'


def with_error(cib: str, resource: str, code: int, status: int = 4) -> str:
    """Return the CIB in which the check of a resource on node2 ended with this error of its agent."""
    start = cib.index(f'<lrm_resource id="{resource}"', cib.index('<node_state id="2"'))
    end = cib.index("</lrm_resource>", start)
    record = cib[start:end].replace('rc-code="7"', f'rc-code="{code}"').replace('"0:7;', f'"{status}:{code};')
    return cib[:start] + record.replace('op-status="0"', f'op-status="{status}"') + cib[end:]


def health(value: str) -> dict[str, str]:
    return {"node2": pairs("health", {"#health-disk": value})}


def failures(count: str) -> dict[str, str]:
    return {"node2": pairs("failures", {"fail-count-web#start_0": count})}


def running(*resources: str) -> list[tuple[str, str]]:
    return [(resource, "node1") for resource in resources]


def alone(**options: object) -> str:
    """Return a CIB with one role, "web", on node1."""
    return build_cib(dummy("web"), " ", running=running("web"), options=options)


def offered(state: State, role: str) -> set[str]:
    names = {node.id: node.name for node in state.nodes()}
    found = state.find(Role, role)
    assert found
    return {names[candidate.node] for candidate in placement.rank(state, role, {found.owner}).candidates}


def reachable(cib: str, role: str, folder: Path) -> set[str]:
    """Return the nodes on which the scheduler would run the whole role after a move there."""
    found = set()
    for node in NODES[1:]:
        move = MoveConstraint("key", role, node, MoveKind.MOVE, until=datetime.now(UTC) + timedelta(hours=1))
        changed = cib.replace("</constraints>", f"{move.xml()}</constraints>")
        plan = run_program(changed, folder, "crm_simulate", "--simulate", "--live-check")
        members = ("db", "web") if role == "shop" else (role,)
        after = plan.partition("Revised Cluster Status")[2]
        if all(re.search(rf"\* {member}\s.*Started {node}", after) for member in members):
            found.add(node)
    return found


LARGE_GROUP = f'<group id="shop">{dummy("db", size("db", 2))}{dummy("web", size("web", 2))}</group>'
SMALL = {"node1": size("n1", 4), "node2": size("n2", 3), "node3": size("n3", 4)}
BY_SIZE = {"placement-strategy": "utilization"}
CASES: dict[str, tuple[str, str, str]] = {
    "first member of a group": (build_cib(GROUP, location("db", "node2"), running=running("db", "web")), "shop",
                                "why-node-forbidden"),
    "last member of a group": (build_cib(GROUP, location("web", "node2"), running=running("db", "web")), "shop",
                               "why-node-forbidden"),
    "partner that comes first": (build_cib(PAIR, location("db", "node2") + together("web", "db"),
                                           running=running("db", "web")), "web", "why-partner-excluded"),
    "partner that follows": (build_cib(PAIR, location("web", "node2") + together("web", "db"),
                                       running=running("db", "web")), "db", "why-partner-excluded"),
    "clone that is needed": (build_cib(CLONE_AND_MACHINE, location("files", "node2") + together("web", "files"),
                                       running=[("web", "node1"), ("fs", "node1"), ("fs", "node3")]), "web",
                             "why-partner-excluded"),
    "rule that forbids": (build_cib(dummy("web"), rule("web", expression("rack", "eq", "r2"), "-INFINITY"),
                                    nodes={"node2": attributes("node2", rack="r2")}, running=running("web")), "web",
                          "why-node-forbidden"),
    "only some are searched": (build_cib(dummy("web"), "".join(
        location("web", node, "0", 'resource-discovery="exclusive"') for node in ("node1", "node3")
    ), running=running("web")), "web", "why-node-not-discovered"),
    "too small": (build_cib(dummy("web", size("web", 4)), " ", nodes=SMALL, options=BY_SIZE, running=running("web")),
                  "web", "why-node-too-small"),
    "group too large": (build_cib(LARGE_GROUP, " ", nodes=SMALL, options=BY_SIZE, running=running("db", "web")), "shop",
                        "why-node-too-small"),
    **{
        f"health {value} with {strategy}": (
            build_cib(dummy("web"), " ", transient=health(value), running=running("web"),
                      options={"node-health-strategy": strategy}), "web", "why-node-unhealthy",
        )
        for strategy, value in (
            ("migrate-on-red", "red"), ("only-green", "yellow"), ("only-green", "-INFINITY"), ("progressive", "red"),
            ("custom", "RED"),
        )
    },
    **{
        f"error {code} of the agent": (with_error(alone(), "web", code), "web", reason)
        for code, reason in (
            (2, "why-agent-refuses-values"), (3, "why-agent-unsuitable"), (4, "why-agent-without-permission"),
            (5, "why-agent-missing"),
        )
    },
    "no agent": (with_error(alone(), "web", 5, 7), "web", "why-agent-missing"),
}  # fmt: skip
"""Situations in which node2 cannot run the role, which runs on node1."""


@pytest.mark.thorough_variants
@needs_pacemaker
@pytest.mark.parametrize("name", CASES)
def test_a_node_that_cannot_run_a_role_is_no_target(name: str, tmp_path: Path) -> None:
    cib, role, reason = CASES[name]
    state = cluster_state(cib, tmp_path)
    assert offered(state, role) == reachable(cib, role, tmp_path) == {"node3"}
    refusal = placement.rank(state, role).refusal("2")
    assert refusal.code in (reason, "not-possible-owner")
    assert "node2" in sentence(refusal, names_of(state)) or refusal.code == "not-possible-owner"


ALLOWED = {
    "health is ignored": build_cib(dummy("web"), " ", transient=health("red"), running=running("web")),
    "yellow is enough": build_cib(dummy("web"), " ", transient=health("yellow"), running=running("web"),
                                  options={"node-health-strategy": "migrate-on-red"}),
    "health is only a preference": build_cib(dummy("web"), " ", transient=health("-100"), running=running("web"),
                                             options={"node-health-strategy": "progressive"}),
    "health does not matter to the role": build_cib(
        dummy("web", meta("web", allow_unhealthy_nodes="true")), " ", transient=health("red"), running=running("web"),
        options={"node-health-strategy": "only-green"},
    ),
    "an ordinary error": with_error(alone(), "web", 1),
    "not searched there": build_cib(dummy("web"), location("web", "node2", "0", 'resource-discovery="never"'),
                                    running=running("web")),
    "never too many failures": build_cib(dummy("web", meta("web", migration_threshold=0)), " ",
                                         transient=failures("INFINITY"), running=running("web")),
    "enough after others have left": build_cib(
        dummy("web", size("web", 3)) + dummy("db", size("db", 3)), " ", nodes=SMALL, options=BY_SIZE,
        running=[("web", "node1"), ("db", "node2")],
    ),
    "less preferred": build_cib(dummy("web"), location("web", "node2", "-500"), running=running("web")),
}  # fmt: skip


@pytest.mark.thorough_variants
@needs_pacemaker
@pytest.mark.parametrize("name", ALLOWED)
def test_a_node_that_can_run_a_role_is_a_target(name: str, tmp_path: Path) -> None:
    cib = ALLOWED[name]
    assert offered(cluster_state(cib, tmp_path), "web") == reachable(cib, "web", tmp_path) == {"node2", "node3"}


# Clusters in which a constraint must allow a node (symmetric-cluster=false)


OPT_IN = {"symmetric-cluster": "false"}
RACKS = {node: attributes(node, rack=rack) for node, rack in (("node1", "1"), ("node2", "2"), ("node3", "10"))}
EXPIRED = '<date_expression id="d" operation="lt" end="2020-01-01 00:00:00Z"/>'
BEGUN = '<date_expression id="d" operation="gt" start="2020-01-01 00:00:00Z"/>'
NOT_DEFINED = '<expression id="e" attribute="disk" operation="not_defined"/>'


@pytest.mark.thorough_variants
@pytest.mark.slow
@needs_pacemaker
@pytest.mark.parametrize(("constraint", "allowed"), [
    (rule("web", expression("#uname", "ne", "node3")), "12"),
    (rule("web", expression("rack", "lt", "10")), "12"),
    (rule("web", expression("rack", "gte", "2", 'type="string"')), "2"),
    (rule("web", expression("rack", "eq", "1") + expression("rack", "eq", "10"), more='boolean-op="or"'), "13"),
    (rule("web", NOT_DEFINED, "100"), "123"),
    (rule("web", expression("#kind", "eq", "cluster") + BEGUN), "123"),
    (rule("web", expression("rack", "eq", "1") + EXPIRED), ""),
    (location("web", "node2", "0"), "2"),
    ("", ""),
])  # fmt: skip
def test_only_allowed_nodes_are_possible_owners(constraint: str, allowed: str, tmp_path: Path) -> None:
    cib = build_cib(dummy("web"), constraint, options=OPT_IN, nodes=RACKS)
    web = cluster_state(cib, tmp_path).find(Resource, "web")
    assert web
    assert web.possible_owners == (None if allowed == "123" else tuple(allowed))
    started = set()
    for node in NODES:  # would the scheduler start the role there if the others were forbidden?
        others = "".join(location("web", member).replace('id="', 'id="no-') for member in NODES if member != node)
        changed = cib.replace("<constraints>", f"<constraints>{others}")
        plan = run_program(changed, tmp_path, "crm_simulate", "--simulate", "--live-check")
        started |= {node[-1]} if f"start on {node}" in plan else set()
    assert started == set(allowed)


@needs_pacemaker
def test_all_members_of_a_group_must_be_allowed(tmp_path: Path) -> None:
    constraints = location("db", "node1", "0") + location("db", "node2", "0") + location("web", "node1", "0")
    state = cluster_state(build_cib(GROUP, constraints, options=OPT_IN), tmp_path)
    assert offered(state, "shop") == {"node1"}


@needs_pacemaker
@pytest.mark.parametrize(("constraints", "options"), [
    (location("fs", "node3"), {}),
    (rule("files", expression("#uname", "eq", "node3"), "-INFINITY"), {}),
    (rule("files", expression("#uname", "ne", "node3")), OPT_IN),
])  # fmt: skip
def test_a_clone_is_complete_on_the_nodes_that_its_constraints_allow(
    constraints: str, options: dict[str, str], tmp_path: Path
) -> None:
    cib = build_cib(FILES, constraints, options=options, running=[("fs", "node1"), ("fs", "node2")])
    role = cluster_state(cib, tmp_path).find(Role, "files")
    assert role
    assert role.state is RoleState.ONLINE


# Reasons of stopped roles


def reasons(state: State, role: str) -> list[str]:
    found = state.find(Role, role)
    assert found
    return [f"{message.code} {dict(message.params).get('node', '')}".strip() for message in found.placement_reasons]


def test_a_shutdown_lock_is_the_only_reason() -> None:
    state = example_clusters.state("shutdown-lock")
    assert reasons(state, "web") == [
        "why-locked node2", "why-node-possible node1", "why-node-offline node2", "why-node-possible node3",
    ]  # fmt: skip
    assert [refusal.reason.code for refusal in placement.rank(state, "web").refusals] == [
        "why-node-locked-out", "node-down", "why-node-locked-out",
    ]  # fmt: skip


@needs_pacemaker
def test_a_stopped_role_has_the_reason_of_each_node(tmp_path: Path) -> None:
    cib = build_cib(
        dummy("web"), location("web", "node1", "-5"), options={"node-health-strategy": "only-green"},
        transient={"node3": pairs("health", {"#health-disk": "red"})},
    )  # fmt: skip
    found = reasons(cluster_state(with_error(cib, "web", 5), tmp_path), "web")
    assert found[:3] == ["why-node-avoided node1", "why-agent-missing node2", "why-node-unhealthy node3"]


@pytest.mark.slow
@needs_pacemaker
def test_a_wrong_configuration_excludes_all_nodes(tmp_path: Path) -> None:
    cib = with_error(alone(), "web", 6)
    ranking = placement.rank(cluster_state(cib, tmp_path), "web")
    assert {refusal.reason.code for refusal in ranking.refusals} == {"why-misconfigured"}
    assert ranking.candidates == ()
    assert reachable(cib, "web", tmp_path) == set()
