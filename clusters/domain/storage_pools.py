"""Storage pools of Windows clusters. The console shows them, and has no actions for them."""

from dataclasses import dataclass
from typing import ClassVar

from clusters.domain.items import Witness
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.states import ResourceState, WitnessKind, WitnessState
from clusters.domain.values.legible import Named


@dataclass(frozen=True, slots=True)
class StoragePool(Named):
    """The cluster resource of a pool. Its state says nothing about the health of single physical disks."""

    kind: ClassVar[str] = "pool"
    id: str
    name: str
    state: ResourceState = ResourceState.ONLINE
    owner: str = ""
    information: Message = NOTHING


MAX_NODES_AWAY = 2
"""No layout of Storage Spaces Direct bears more, however large the cluster is."""


def pool_has_quorum(nodes: int, present: int, has_witness: bool) -> bool:
    """Return whether a pool on equal nodes stays online. Its quorum is not dynamic, and only a witness breaks a tie."""
    return nodes - present <= MAX_NODES_AWAY and (2 * present > nodes or (2 * present == nodes and has_witness))


def has_tie_breaker(state: State) -> bool:
    witness = state.find(Witness, "witness")
    return witness is not None and witness.type is not WitnessKind.NONE and witness.state is WitnessState.ONLINE
