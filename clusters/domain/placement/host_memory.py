"""The memory that a real host needs for itself."""

from collections import deque
from statistics import median_low

from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait

LEAST_MB = 512
"""Stands for the share of a host without a reading. A share that was read is at least `STEP_MB`."""
STEP_MB = 1024
USUAL_MB = 2048
"""Microsoft's minimum for Windows Server with a desktop."""
UNREAD_PERCENT = 15
"""Microsoft plans with this share of a node for Azure Stack Hub."""
READINGS = 3

NEAR_LIMIT = say("host-may-need-memory")


class HostShare:
    """The share of one host, from its last readings. It follows neither small changes, nor one reading during which a
    machine has started or left."""

    def __init__(self) -> None:
        self.mb = LEAST_MB
        self._readings: deque[int] = deque(maxlen=READINGS)

    def take(self, used_mb: int | None) -> None:
        """Take the memory that is neither free nor given to machines; None if that cannot be told."""
        if used_mb is None:
            self._readings.clear()
            self.mb = LEAST_MB
            return
        self._readings.append(used_mb)
        share_mb = max(-(-median_low(self._readings) // STEP_MB), 1) * STEP_MB
        if not self.mb - STEP_MB <= share_mb <= self.mb:
            self.mb = share_mb


def doubtful_mb(state: State) -> dict[str, int]:
    """Return what each host without a reading may need beyond `host_memory_mb`. A simulated node needs exactly that."""
    if Trait.WINDOWS not in state.cluster.traits and Trait.MACHINE_FILES not in state.cluster.traits:
        return {}
    return {
        node.id: max(node.memory_mb * UNREAD_PERCENT // 100, USUAL_MB) - node.host_memory_mb
        for node in state.nodes()
        if node.memory_mb and node.host_memory_mb < STEP_MB
    }
