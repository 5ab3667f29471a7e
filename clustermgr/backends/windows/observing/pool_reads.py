"""Whether the storage pools are read, and on which node."""

import math
from collections.abc import Iterable

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing.node_choice import NodeChoice
from clustermgr.backends.windows.options import Address
from clusters.domain.pools.items import StoragePool
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.state import State

AVOID_SECONDS = 900.0


def has_pools(state: State) -> bool:
    return bool(state.all(StoragePool)) or has_direct_storage(state)


class PoolNodeChoice:
    """Any node answers for the pools, but one that has just started can take minutes."""

    def __init__(self, choice: NodeChoice) -> None:
        self._choice = choice
        self._avoided_at: dict[str, float] = {}

    def avoid(self, nodes: Iterable[str]) -> None:
        self._avoided_at |= dict.fromkeys(map(str.casefold, nodes), clock.monotonic())

    def best(self) -> Address | None:
        recently = clock.monotonic() - AVOID_SECONDS

        def avoided_at(address: Address) -> float:
            return max(self._avoided_at.get(address.name.casefold(), -math.inf), recently)

        active = (address for address in self._choice.candidates() if address.name.casefold() in self._choice.active)
        return min(active, key=avoided_at, default=self._choice.current)
