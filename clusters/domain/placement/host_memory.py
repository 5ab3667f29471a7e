"""The memory that a real host needs for itself. Neither Hyper-V nor libvirt reports it, so it is assumed."""

from collections import Counter

from clusters.domain.messages import say
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.states import DriveUsage
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import number

LEAST_MB = 512
"""Microsoft's default of `RootMemoryReserved`: a cluster starts no machine that would leave less. Also for Linux."""
USUAL_MB = 2048
"""Microsoft's minimum for Windows Server with a desktop."""
CACHE_DRIVE_SHARE = 256
"""Storage Spaces Direct needs 4 GB for each TB of cache drives in the server."""

NEAR_LIMIT = say("host-may-need-memory")


def doubtful_mb(state: State) -> dict[str, int]:
    """Return, by node, what the host may need beyond `host_memory_mb`. A simulated node needs exactly that."""
    if Trait.WINDOWS not in state.cluster.traits and Trait.MACHINE_FILES not in state.cluster.traits:
        return {}
    cache_mb = Counter[str]()
    for drive in state.all(PhysicalDisk):
        if drive.usage is DriveUsage.CACHE:
            cache_mb[drive.node] += drive.size_mb or 0
    usual_mb = USUAL_MB + number(state.cluster.properties, "BlockCacheSize", 0)
    return {
        node.id: max(usual_mb + cache_mb[node.id] // CACHE_DRIVE_SHARE - node.host_memory_mb, 0)
        for node in state.nodes()
        if node.memory_mb
    }
