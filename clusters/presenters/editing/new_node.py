"""The page that adds a node: what is entered, and the results of the checks."""

from collections.abc import Mapping
from dataclasses import dataclass

from clusters.domain.commands import AddNode
from clusters.domain.editing.new_nodes import NewNodeResult, findings, next_name, usual_hardware
from clusters.domain.items import Network
from clusters.domain.state import State
from clusters.domain.versions.profiles import PROFILES
from clusters.domain.versions.windows_versions import windows_version
from clusters.models import Cluster
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

MAX_EVICTED = 5
SHAPES = {
    NewNodeResult.PASSED: ("good", "calm"),
    NewNodeResult.WARNING: ("warn", "warn"),
    NewNodeResult.FAILED: ("crit", "crit"),
}


@dataclass(frozen=True, slots=True)
class CheckResult:
    """One line of the checks. `shape` and `tone` are those of a state."""

    shape: str
    tone: str
    text: str


@dataclass(frozen=True, slots=True)
class NodeChoice:
    """A version, a network or an evicted node that can be chosen."""

    value: str
    label: str
    is_selected: bool = False


@dataclass(frozen=True, slots=True)
class NewNode:
    """The content of `clusters/nodes/newnode.html`. `memory` is in gigabytes, unless the user entered a unit."""

    entered: AddNode
    memory: str
    versions: tuple[NodeChoice, ...]
    networks: tuple[NodeChoice, ...]
    evicted: tuple[NodeChoice, ...]
    checks: tuple[CheckResult, ...]


def proposed_node(cluster: Cluster, state: State, name: str) -> AddNode:
    """Return the usual hardware of the nodes, or that of an evicted node with this name."""
    usual = usual_hardware(state)
    fields: Mapping[str, object] = {
        "cpus": usual.cpus, "memory_mb": usual.memory_mb, "hardware": usual.hardware, "site": usual.site,
    }  # fmt: skip
    known = cluster.nodes.filter(gone=True, key=name, cpus__isnull=False, memory_mb__isnull=False)
    evicted = known.values(*fields).first() if name else None
    return AddNode(name or next_name(state), **(evicted or fields))


def present_new_node(cluster: Cluster, state: State, entered: AddNode, memory: str) -> NewNode:
    """Return the page with the entered values."""
    version = windows_version(state.cluster)
    selected = entered.version or (version.name if version else "")
    networks = sorted(state.all(Network), key=lambda network: network.name)
    evicted = cluster.nodes.filter(gone=True).order_by("-seq").values_list("key", "name")[:MAX_EVICTED]
    return NewNode(
        entered=entered,
        memory=memory,
        versions=tuple(
            NodeChoice(profile.name, profile.label, profile.name == selected) for profile in PROFILES.values()
        ),
        networks=tuple(
            NodeChoice(network.id, network.name, network.id not in entered.without_networks) for network in networks
        ),
        evicted=tuple(NodeChoice(key, name, key == entered.server) for key, name in evicted),
        checks=present_checks(state, entered),
    )


def present_checks(state: State, entered: AddNode) -> tuple[CheckResult, ...]:
    """Return the results of the checks, failed ones first."""
    order = (NewNodeResult.FAILED, NewNodeResult.WARNING, NewNodeResult.PASSED)
    results = sorted(findings(state, entered), key=lambda finding: order.index(finding.result))
    names = names_of(state)
    return tuple(CheckResult(*SHAPES[finding.result], sentence(finding.message, names)) for finding in results)
