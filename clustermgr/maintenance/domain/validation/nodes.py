"""Tests of nodes: they have the same hardware and version, and all of them are in service."""

from collections import Counter
from collections.abc import Callable
from datetime import datetime

from clustermgr.maintenance.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    full_nodes,
    has_trait,
    in_service,
    remarks_of,
    unknown,
    warning,
)
from clusters.domain.editing.node_differences import comparable_memory
from clusters.domain.items import Node
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState
from clusters.domain.text.name_lists import listed
from clusters.domain.values.traits import Trait

Value = str | int
Describe = Callable[[str, int, Value, Value], Message]
"""Return the message about nodes (their names and number) with another value than the usual one."""


def equal_models(state: State, at: datetime) -> Findings:
    return _equal(
        state,
        lambda node: node.hardware,
        lambda nodes, count, value, usual: say("found-other-model", nodes=nodes, count=count, value=value, usual=usual),
    )


def equal_processors(state: State, at: datetime) -> Findings:
    return _equal(
        state,
        lambda node: node.cpus or 0,
        lambda nodes, count, value, usual: say(
            "found-other-processors", nodes=nodes, count=count, value=value, usual=usual
        ),
    )


def equal_memory(state: State, at: datetime) -> Findings:
    memory = comparable_memory(full_nodes(state))
    return _equal(
        state,
        lambda node: memory[node.id],
        lambda nodes, count, value, usual: say(
            "found-other-memory", nodes=nodes, count=count, value=value, usual=usual
        ),
    )


def _equal(state: State, value_of: Callable[[Node], Value], describe: Describe) -> Findings:
    """Compare one value of all nodes. Each value that is not the usual one is a finding."""
    nodes = full_nodes(state)
    if len(nodes) < 2:
        yield unknown(say("found-nothing-to-compare"))
        return
    if missing := tuple(node for node in nodes if not value_of(node)):
        yield unknown(say("found-value-not-reported", nodes=listed(missing)), missing)
    values = Counter(value_of(node) for node in nodes if value_of(node))
    (usual, _count), *others = values.most_common() or [("", 0)]
    for value, _count in others:
        found = tuple(node for node in nodes if value_of(node) == value)
        yield warning(describe(listed(found), len(found), value, usual), found)


def equal_versions(state: State, at: datetime) -> Findings:
    """Compare the versions. Real clusters report differences; a simulated one has one version by design."""
    codes = remarks_of(state)
    if not state.cluster.profile:
        yield unknown(say("found-no-version"))
    if "cluster-versions-differ" in codes:
        yield warning(say("found-other-versions"), state.nodes())
    if differing := codes.get("windows-versions-differ"):
        yield warning(say("found-other-windows-versions", versions=differing.get("versions", "")), state.nodes())
    for code in codes.keys() & {"node-version-unknown", "windows-node-version-missing"}:
        yield unknown(say("found-version-not-reported", nodes=codes[code].get("nodes", "")))


def all_up(state: State, at: datetime) -> Findings:
    nodes = state.nodes()
    if not nodes:
        yield unknown(say("found-no-nodes"))
    if found := _in_state(nodes, NodeState.DOWN):
        yield failed(say("found-nodes-down", nodes=listed(found), count=len(found)), found)
    if found := _in_state(nodes, NodeState.JOINING):
        yield warning(say("found-nodes-joining", nodes=listed(found), count=len(found)), found)
    if found := _in_state(nodes, NodeState.UNKNOWN):
        yield unknown(say("found-nodes-unknown", nodes=listed(found)), found)


def none_quarantined(state: State, at: datetime) -> Findings:
    if found := _in_state(state.nodes(), NodeState.ISOLATED):
        yield failed(say("found-nodes-isolated", nodes=listed(found), count=len(found)), found)
    if found := _in_state(state.nodes(), NodeState.QUARANTINED):
        yield failed(say("found-nodes-quarantined", nodes=listed(found), count=len(found)), found)
    if found := _in_state(state.nodes(), NodeState.UNKNOWN):
        yield unknown(say("found-nodes-unknown", nodes=listed(found)), found)


def none_paused(state: State, at: datetime) -> Findings:
    paused = tuple(node for node in state.nodes() if node.paused or node.state is NodeState.PAUSED)
    stuck = tuple(node for node in paused if node.drain is DrainState.FAILED)
    if stuck:
        yield warning(say("found-drains-stopped", nodes=listed(stuck), count=len(stuck)), stuck)
    if others := tuple(node for node in paused if node not in stuck):
        yield warning(say("found-nodes-paused", nodes=listed(others), count=len(others)), others)
    if unclear := tuple(node for node in _in_state(state.nodes(), NodeState.UNKNOWN) if node not in paused):
        yield unknown(say("found-nodes-unknown", nodes=listed(unclear)), unclear)


def all_healthy(state: State, at: datetime) -> Findings:
    """Find nodes that report a fault of their hardware, such as a failing disk."""
    nodes = in_service(state.nodes())
    if found := [node for node in nodes if any(remark.code == "node-health" for remark in node.remarks)]:
        yield failed(say("found-unhealthy-nodes", nodes=listed(found), count=len(found)), found)


def equal_sites(state: State, at: datetime) -> Findings:
    """Find nodes without a site in a cluster that has sites."""
    if found := tuple(node for node in state.nodes() if not node.site):
        yield warning(say("found-nodes-without-site", nodes=listed(found), count=len(found)), found)


def _in_state(nodes: tuple[Node, ...], state: NodeState) -> tuple[Node, ...]:
    return tuple(node for node in nodes if node.state is state)


TESTS = (
    ValidationTest("node-models", Category.NODES, equal_models),
    ValidationTest("node-processors", Category.NODES, equal_processors),
    ValidationTest("node-memory", Category.NODES, equal_memory),
    ValidationTest("node-versions", Category.NODES, equal_versions),
    ValidationTest(
        "node-sites", Category.NODES, equal_sites, lambda state: any(node.site for node in state.nodes())
    ),
    ValidationTest("node-states", Category.NODES, all_up),
    ValidationTest("node-quarantine", Category.NODES, none_quarantined),
    ValidationTest("node-pauses", Category.NODES, none_paused),
    ValidationTest("node-health", Category.NODES, all_healthy, has_trait(Trait.FENCING)),
)  # fmt: skip
