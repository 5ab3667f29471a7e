"""The events that explain a change, and the cause that each gives."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from enum import Enum, auto

from clustermgr.backends.windows.history.directory import MACHINE, Directory
from clusters.domain.items import ClusterInfo, Disk, Node, Role, VolumeAccess
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason, LogEntry
from clusters.domain.messages import say

CLUSTER = Key(ClusterInfo.kind, "self")
RESOURCE_FAILED = 1069
FAILOVER = 1153
FAILBACK = 1154
BALANCED = 1808
PREEMPTED = 1251
APPLICATION_CRITICAL = 1250
NETWORK_LOST = 1255
SERVICE_STOPPED = 1063
QUARANTINED = 1672
ISOLATED = 1673

STATES_AFTER: dict[int, tuple[str, ...]] = {
    **dict.fromkeys((1061, 1062, 1680), ("up", "paused")),
    **dict.fromkeys((SERVICE_STOPPED, 1135, 1177, 1130), ("down",)),
    **dict.fromkeys((1125, 1128), ("up",)),
    **dict.fromkeys((1127, 1558, 1562, 1563, 1564, 1658, 1659), ("failed",)),
    QUARANTINED: ("quarantined",), ISOLATED: ("isolated",), 1126: ("unreachable",), 1129: ("partitioned",),
    5120: ("paused",), 5121: ("block-redirected", "fs-redirected"), 5122: ("direct",), 5142: ("unavailable",),
}  # fmt: skip
"""By event ID: the states of its subject that the event explains."""
QUORUM_AFTER = {1061: "true", 1177: "false"}


class Effect(Enum):
    """What happens to a role after an event."""

    RESTART = auto()  # on its node or, if that does not help, on another one
    FAILOVER = auto()
    MOVE = auto()
    STOP = auto()


@dataclass(frozen=True, slots=True)
class RoleEvidence:
    """An event that interrupts or moves a role. `source` and `target` are ids of nodes, or "" if it names none."""

    at: datetime
    role: str
    effect: Effect
    reason: ChangeReason
    source: str = ""
    target: str = ""


@dataclass(frozen=True, slots=True)
class StateEvidence:
    """An event after which another object has one of these states."""

    at: datetime
    key: Key
    states: tuple[str, ...]
    reason: ChangeReason


def role_evidence(entry: LogEntry, node: str, directory: Directory) -> Iterator[RoleEvidence]:
    """Yield what the event says about roles. `node` is the name of the node that logged it."""
    params = dict(entry.params)
    if found := _role_reason(entry.code, params, node):
        source = directory.id_of(Node.kind, params["source"]) if "source" in params else entry.node
        target = directory.id_of(Node.kind, params.get("target", ""))
        for role in filter(None, _roles(params, directory)):
            yield RoleEvidence(entry.at, role, *found, source, target)


def _role_reason(code: int, params: dict[str, str], node: str) -> tuple[Effect, ChangeReason] | None:
    logged = say("event-logged", node=node, event=code)
    balanced = say("balanced", source=params.get("source", ""), target=params.get("target", ""))
    failed = ChangeReason(Cause.RESTART, say("resource-failed", resource=params.get("resource", "")))
    return {
        RESOURCE_FAILED: (Effect.RESTART, failed),
        APPLICATION_CRITICAL: (Effect.RESTART, ChangeReason(Cause.RESTART, logged)),
        FAILOVER: (Effect.FAILOVER, ChangeReason(Cause.FAILOVER, logged)),
        FAILBACK: (Effect.MOVE, ChangeReason(Cause.FAILBACK, logged)),
        NETWORK_LOST: (Effect.MOVE, ChangeReason(Cause.CLUSTER, logged)),
        BALANCED: (Effect.MOVE, ChangeReason(Cause.BALANCER, balanced)),
        PREEMPTED: (Effect.STOP, ChangeReason(Cause.PRIORITY, say("preempted", by=params.get("by", "")))),
    }.get(code)


def _roles(params: dict[str, str], directory: Directory) -> Iterator[str]:
    yield directory.id_of(Role.kind, params.get("role", ""))
    names = params.get("roles", "")
    for name in {names, *map(str.strip, names.replace(";", ",").split(","))} - {""}:
        yield directory.id_of(Role.kind, name) or directory.id_of(MACHINE, name)


def state_evidence(entry: LogEntry, node: str) -> Iterator[StateEvidence]:
    """Yield what the event says about nodes, the quorum, networks, volumes and the witness."""
    if entry.subject is None or entry.code not in STATES_AFTER:
        return
    key = entry.subject
    reason = _state_reason(entry, node)
    if key.kind == Disk.kind:
        key = Key(VolumeAccess.kind, f"{key.id}@{entry.node}")
    yield StateEvidence(entry.at, key, STATES_AFTER[entry.code], reason)
    if entry.code in QUORUM_AFTER:
        yield StateEvidence(entry.at, CLUSTER, (QUORUM_AFTER[entry.code],), reason)


def _state_reason(entry: LogEntry, node: str) -> ChangeReason:
    subject = dict(entry.params).get("node", node)
    if entry.code == SERVICE_STOPPED:
        return ChangeReason(Cause.OUTSIDE, say("node-stopped", node=subject))
    evidence = {
        1061: say("cluster-formed"),
        1062: say("node-joined", node=subject),
        1177: say("quorum-lost"),
        1680: say("node-returned", node=subject),
        ISOLATED: say("heartbeats-lost"),
        QUARANTINED: say("node-was-quarantined", node=subject),
    }.get(entry.code)
    return ChangeReason(Cause.CLUSTER, evidence or say("event-logged", node=node, event=entry.code))
