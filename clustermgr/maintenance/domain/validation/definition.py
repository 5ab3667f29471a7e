"""What a validation test is, and what it finds.

A test that the state cannot answer finds `unknown`, and is then never shown as passed. Messages contain the names of
objects instead of their ids, because a report is read long after the objects are gone.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from clusters.domain.items import Item, Node, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import is_windows

MAX_OBJECTS = 100  # with links
WITHOUT_CLUSTER_SERVICES = frozenset({"node-is-guest", "node-is-remote"})
"""Remarks of nodes that only run roles: they have no vote and no address for cluster traffic."""


class Category(StrEnum):
    """The groups of tests, in the order of the page."""

    NODES = "nodes"
    NETWORKS = "networks"
    STORAGE = "storage"
    QUORUM = "quorum"
    CONFIGURATION = "configuration"
    ROLES = "roles"
    MACHINES = "machines"


class ValidationVerdict(StrEnum):
    """The result of a test, worst first."""

    FAILED = "failed"
    WARNING = "warning"
    NOT_RUN = "not-run"  # the data does not answer it
    PASSED = "passed"


@dataclass(frozen=True, slots=True)
class CheckFinding:
    """What a test has found, and the objects that it is about. `cause` is the message of the cluster about it."""

    result: ValidationVerdict
    message: Message
    objects: tuple[Key, ...] = ()
    cause: Message = NOTHING


Findings = Iterator[CheckFinding]
Search = Callable[[State, datetime], Findings]
"""Yield what is wrong in the state at that cluster time, and what is unknown. Nothing means that the test passed."""


def everywhere(state: State) -> bool:
    """The test has a meaning for every cluster."""
    return True


def on_windows(state: State) -> bool:
    """Return whether the cluster is a Windows cluster, real or simulated."""
    return is_windows(state.cluster)


def on_real_windows(state: State) -> bool:
    """Return whether the cluster was read from Windows, which does not report all that the simulator knows."""
    return Trait.WINDOWS in state.cluster.traits


def remarks_of(state: State) -> dict[str, dict[str, str]]:
    """Return the parameters of the cluster's remarks, by their codes."""
    return {remark.code: dict(remark.params) for remark in state.cluster.remarks}


def has_trait(trait: Trait) -> Callable[[State], bool]:
    """Return the condition that the cluster behaves in that way."""
    return lambda state: trait in state.cluster.traits


@dataclass(frozen=True, slots=True)
class ValidationTest:
    """One test. `applies` says whether it has a meaning for a cluster."""

    name: str
    category: Category
    search: Search
    applies: Callable[[State], bool] = everywhere


def failed(message: Message, objects: Iterable[Item] = ()) -> CheckFinding:
    """Return a finding that must be solved."""
    return CheckFinding(ValidationVerdict.FAILED, message, _keys(objects))


def warning(message: Message, objects: Iterable[Item] = ()) -> CheckFinding:
    """Return a finding that an administrator should know."""
    return CheckFinding(ValidationVerdict.WARNING, message, _keys(objects))


def unknown(message: Message, objects: Iterable[Item] = ()) -> CheckFinding:
    """Return why the test could not be run, for the whole cluster or for some objects."""
    return CheckFinding(ValidationVerdict.NOT_RUN, message, _keys(objects))


def full_nodes(state: State) -> tuple[Node, ...]:
    """Return the nodes that vote and take part in cluster traffic, by name."""
    nodes = state.nodes()
    return tuple(node for node in nodes if not WITHOUT_CLUSTER_SERVICES & {remark.code for remark in node.remarks})


def in_service(nodes: Iterable[Node]) -> tuple[Node, ...]:
    """Return the nodes that are up or paused. Others are reported by the tests of nodes only."""
    return tuple(node for node in nodes if node.state in IN_SERVICE)


def _keys(objects: Iterable[Item]) -> tuple[Key, ...]:
    return tuple(key_of(item) for item in sorted(objects, key=lambda item: item.name)[:MAX_OBJECTS])
