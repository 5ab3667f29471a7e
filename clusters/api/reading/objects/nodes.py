"""The fields of nodes."""

from datetime import datetime
from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.api.schemas import MessageOut
from clusters.domain.items import Node
from clusters.domain.states import DrainState, NodeState
from clusters.presenters.words import states


class NodeData(Identity):
    """A server of the cluster."""

    state: NodeState
    status: Annotated[
        str, Field(description="As pages show it: the state, or paused, draining, drained or drain-failed.")
    ]
    paused: Annotated[bool, Field(description="A node stays paused while it is down.")]
    drain: DrainState
    drain_done: Annotated[int, Field(description="Roles that have left the node in this drain.")]
    drain_total: int
    until: Annotated[datetime | None, Field(description="The end of isolation or quarantine.")]
    assigned_vote: int
    current_vote: int
    cpus: int | None
    memory_mb: int | None
    memory_used_mb: Annotated[int | None, Field(description="The memory that is assigned to its roles.")]
    host_memory_mb: Annotated[int, Field(description="The memory that virtual machines cannot have.")]
    hardware: str | None
    site: str | None
    information: MessageOut | None
    remarks: list[MessageOut]


def describe_node(node: Node, others: References) -> NodeData:
    return {
        "id": node.id,
        "name": node.name,
        "state": node.state,
        "status": states.node_word(node),
        "paused": node.paused,
        "drain": node.drain,
        "drain_done": node.drain_done,
        "drain_total": node.drain_total,
        "until": node.until,
        "assigned_vote": node.assigned_vote,
        "current_vote": node.current_vote,
        "cpus": node.cpus or None,
        "memory_mb": node.memory_mb or None,
        "memory_used_mb": node.memory_used_mb if node.memory_mb else node.memory_used_mb or None,
        "host_memory_mb": node.host_memory_mb,
        "hardware": node.hardware or None,
        "site": node.site or None,
        "information": others.message(node.information),
        "remarks": others.messages(node.remarks),
    }


NODES = ObjectKind(
    item=Node,
    endpoint="nodes",
    singular="node",
    shape=NodeData,
    describe=describe_node,
    filters=("state",),
    states={*NodeState, *states.NODE},
    page_kind="node",
)
