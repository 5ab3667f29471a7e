"""Adds a server to a cluster as a node. Checks compare it with the present nodes first.

The server of a simulated cluster exists only in the command. Real clusters add nodes with their own tools.
"""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.commands import AddNode, Command
from clusters.domain.items import Network, Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import NetworkUse
from clusters.domain.versions.profiles import PROFILES
from clusters.domain.versions.windows_versions import windows_version

NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?")  # a host name without its domain
NUMBERED = re.compile(r"(.*?)([0-9]{1,9})")
MAX_CPUS = 2_048
MAX_MEMORY_MB = 64 * 1024 * 1024


class NewNodeResult(StrEnum):
    PASSED = "passed"
    WARNING = "warning"  # the node can be added, but differs from the others
    FAILED = "failed"


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of one check."""

    result: NewNodeResult
    message: Message


def findings(state: State, command: AddNode) -> tuple[Finding, ...]:
    """Return the results of all checks."""
    return tuple(
        finding
        for check in (_check_name, _check_version, _check_hardware, _check_networks, _check_storage)
        for finding in check(state, command)
    )


def refusal(state: State, command: Command) -> Message:
    """Return the first failed check, or NOTHING."""
    checks = findings(state, command) if isinstance(command, AddNode) else ()
    return next((finding.message for finding in checks if finding.result is NewNodeResult.FAILED), NOTHING)


def usual_hardware(state: State) -> Node:
    """Return a node with the hardware that most nodes have."""
    nodes = [node for node in state.nodes() if None not in (node.cpus, node.memory_mb)]
    if not nodes:
        return Node("", "", cpus=16, memory_mb=65_536)
    (kind, _count), *_rest = Counter(map(_hardware, nodes)).most_common(1)
    return next(node for node in nodes if _hardware(node) == kind)


def next_name(state: State) -> str:
    """Return the name that continues the numbers of the nodes, such as "HV07" after "HV06", or ""."""
    names = sorted((node.name for node in state.nodes()), key=lambda name: (len(name), name))
    last = NUMBERED.fullmatch(names[-1]) if names else None
    return f"{last[1]}{int(last[2]) + 1:0{len(last[2])}}" if last else ""


def _hardware(node: Node) -> tuple[str, int | None, int | None]:
    return node.hardware, node.cpus, node.memory_mb


def _check_name(state: State, command: AddNode) -> Iterator[Finding]:
    names = {text.casefold() for node in state.all(Node) for text in (node.id, node.name)}
    if not NAME.fullmatch(command.server):
        yield Finding(NewNodeResult.FAILED, say("node-name-invalid"))
    elif command.server.casefold() in names:
        yield Finding(NewNodeResult.FAILED, say("node-name-in-use", name=command.server))


def _check_version(state: State, command: AddNode) -> Iterator[Finding]:
    version = windows_version(state.cluster)
    if version is None:
        return
    if command.version not in ("", version.name):
        other = PROFILES.get(command.version)
        label = other.label if other else command.version
        yield Finding(NewNodeResult.FAILED, say("node-version-differs", version=label, expected=version.label))
    elif len(state.nodes()) >= version.max_nodes:
        yield Finding(NewNodeResult.FAILED, say("cluster-has-all-nodes", version=version.label, most=version.max_nodes))
    else:
        yield Finding(NewNodeResult.PASSED, say("node-version-equal", version=version.label))


def _check_hardware(state: State, command: AddNode) -> Iterator[Finding]:
    if not (0 < command.cpus <= MAX_CPUS and 0 < command.memory_mb <= MAX_MEMORY_MB):
        yield Finding(NewNodeResult.FAILED, say("node-size-invalid"))
        return
    usual = usual_hardware(state)
    if _hardware(usual) == (command.hardware, command.cpus, command.memory_mb):
        yield Finding(NewNodeResult.PASSED, say("node-hardware-equal"))
        return
    figures = {"hardware": usual.hardware or "–", "cpus": usual.cpus, "memory_mb": usual.memory_mb}
    yield Finding(NewNodeResult.WARNING, say("node-hardware-differs", **figures))


def _check_networks(state: State, command: AddNode) -> Iterator[Finding]:
    networks = state.all(Network)
    used = {network.id for network in networks if network.use is not NetworkUse.NONE}
    missing = [network for network in networks if network.id in command.without_networks]
    if used <= set(command.without_networks):
        yield Finding(NewNodeResult.FAILED, say("node-without-cluster-network"))
    elif missing:
        names = ", ".join(network.name for network in missing)
        yield Finding(NewNodeResult.WARNING, say("node-misses-networks", networks=names))
    else:
        yield Finding(NewNodeResult.PASSED, say("node-has-all-networks", count=len(networks)))


def _check_storage(state: State, command: AddNode) -> Iterator[Finding]:
    if command.has_storage:
        yield Finding(NewNodeResult.PASSED, say("node-reaches-storage"))
    else:
        yield Finding(NewNodeResult.WARNING, say("node-misses-storage"))
