"""Storage pools, which only real Windows clusters have. The console shows them, and has no actions for them."""

from dataclasses import dataclass
from typing import ClassVar

from clusters.domain.messages import NOTHING, Message
from clusters.domain.states import ResourceState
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
