"""Nodes: their state, hardware and drain, and what their roles use."""

import re
from collections import Counter
from collections.abc import Iterator

from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.records import MAX_INT, MAX_TEXT, UNLIMITED, Record, safe_text
from clusters.domain.bookings import nodes_in_use
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.host_memory import LEAST_MB
from clusters.domain.states import INTERNAL_ROLES, DrainState, NodeState
from clusters.domain.values.item_copies import updated

STATES = {0: NodeState.UP, 1: NodeState.DOWN, 2: NodeState.PAUSED, 3: NodeState.JOINING}
DRAINS = {0: DrainState.NONE, 1: DrainState.DRAINING, 2: DrainState.DRAINED, 3: DrainState.FAILED}
ISOLATED = 1
QUARANTINED = 2
DRAIN_FAILED = 16
AVOID_PLACEMENT = 32
SPACE_DEGRADED = 5987  # Win32
RETURNING = 1
RETURN_FAILED = 3
SITE = "site:"
TRADEMARKS = re.compile(r"\((R|TM)\)", re.IGNORECASE)


class Usage:
    """What the roles use on each node. It is updated role by role, because a cluster has thousands."""

    def __init__(self, roles: tuple[Role, ...]) -> None:
        self.roles: Counter[str] = Counter()
        self._memory_mb: Counter[str] = Counter()
        self._unknown: Counter[str] = Counter()  # running roles whose memory is unknown
        for role in roles:
            self.add(role)

    def add(self, role: Role | None, sign: int = 1) -> None:
        if role is None or role.type in INTERNAL_ROLES:
            return
        self.roles[role.owner] += sign
        for node in nodes_in_use(role):
            self._memory_mb[node] += sign * (role.memory_mb or 0)
            self._unknown[node] += sign * (role.memory_mb is None)

    def memory_mb(self, node: str) -> int | None:
        return None if self._unknown[node] else min(self._memory_mb[node], MAX_INT)


def node_of(facts: Facts, identity: str, usage: Usage, edition: tuple[Message, ...]) -> Node:
    """Return the node. `usage` is that before the roles of the same reply, which a drain may have moved already."""
    row = facts.nodes[identity]
    name = row.text("Name") or identity
    state = _state(row)
    old = facts.draft.find(Node, identity)
    if old is None or old.name.casefold() != name.casefold():
        old = Node(identity, name, cpus=None, memory_mb=None, memory_used_mb=None)
    reported = STATES.get(row.code("State"))
    drain = DRAINS.get(row.code("NodeDrainStatus"), DrainState.NONE)
    begins = drain is not old.drain and (old.drain is DrainState.NONE or drain is DrainState.DRAINING)
    node = updated(
        old, name=name, state=state, until=None,
        paused=reported is NodeState.PAUSED if reported in (NodeState.UP, NodeState.PAUSED) else old.paused,
        drain=drain, drain_total=usage.roles[identity] if begins else old.drain_total,
        drain_done=0 if begins else old.drain_done,
        assigned_vote=row.number_or("NodeWeight", old.assigned_vote, 1),
        current_vote=row.number_or("DynamicWeight", old.current_vote, 1),
        site=_site(row), information=_information(row, state, drain), remarks=(*_remarks(row), *edition),
    )  # fmt: skip
    return _with_hardware(facts, node)


def with_usage(node: Node, usage: Usage) -> Node:
    """Return the node with the memory that its roles use, and the progress of its drain."""
    total = done = 0
    if node.drain is not DrainState.NONE:
        left = 0 if node.drain is DrainState.DRAINED else usage.roles[node.id]
        total = max(node.drain_total, node.drain_done + left)  # roles may arrive during a drain
        done = total - left
    return updated(node, memory_used_mb=usage.memory_mb(node.id), drain_done=done, drain_total=total)


def _state(row: Record) -> NodeState:
    flags = _flags(row)
    if flags & QUARANTINED:
        return NodeState.QUARANTINED
    return NodeState.ISOLATED if flags & ISOLATED else STATES.get(row.code("State"), NodeState.UNKNOWN)


def _flags(row: Record) -> int:
    return row.number_or("StatusInformation", 0)  # the highest bit means "unknown"


def _site(row: Record) -> str:
    sites = (domain[len(SITE) :] for domain in row.texts("FaultDomain") if domain.lower().startswith(SITE))
    return safe_text(next(sites, ""))


def _information(row: Record, state: NodeState, drain: DrainState) -> Message:
    if state is NodeState.ISOLATED:
        return say("incident-node-isolated")
    if state is NodeState.QUARANTINED:
        return say("windows-node-quarantined")
    if drain is DrainState.FAILED or _flags(row) & DRAIN_FAILED:
        code = row.number("DrainErrorCode", UNLIMITED)
        if code is not None and code & 0xFFFF == SPACE_DEGRADED:  # also as an HRESULT
            return say("storage-degraded")
        return say("windows-drain-error", error=code) if code else say("windows-drain-failed")
    return NOTHING


def _remarks(row: Record) -> Iterator[Message]:
    if _flags(row) & AVOID_PLACEMENT:
        yield say("windows-node-avoided")
    if row.code("NodeFailbackStatus") == RETURNING:
        yield say("windows-failback-running")
    if row.code("NodeFailbackStatus") == RETURN_FAILED:
        yield say("windows-failback-failed")


def _with_hardware(facts: Facts, node: Node) -> Node:
    for host in (facts.of_host(node.id, "host") or ())[:1]:
        cpus = host.number("LogicalProcessorCount")
        memory_mb = host.megabytes("MemoryCapacity")
        node = updated(
            node,
            cpus=cpus or node.cpus,
            memory_mb=memory_mb or node.memory_mb,
            host_memory_mb=node.host_memory_mb or LEAST_MB,
        )
    for computer in (facts.of_host(node.id, "computer") or ())[:1]:
        maker = computer.text("Manufacturer").strip()
        model = computer.text("Model").strip()
        hardware = model if model.startswith(maker) else f"{maker} {model}".strip()
        node = updated(node, hardware=hardware[:MAX_TEXT] or node.hardware)
    if facts.host_of(node.id) in facts.hosts:
        processors = facts.of_host(node.id, "processors")
        node = updated(node, processor=_processor(processors[0]) if processors else None)
    return node


def _processor(row: Record) -> str:
    """Return vendor, model and generation. Models of one generation offer the same features."""
    vendor = row.text("Manufacturer").removeprefix("Genuine").removeprefix("Authentic")
    model = TRADEMARKS.sub("", row.text("Name")).split()
    name = " ".join([vendor, *(word for word in model if word.casefold() != vendor.casefold())])
    return ", ".join(filter(None, (name, row.text("Description"))))[:MAX_TEXT]
