"""The lines for storage pools, with their disks and jobs."""

from clustermgr.backends.simulator.pools.drives import OK
from clustermgr.backends.simulator.scenario.observed.hardware_layouts import A_DISK, A_NODE
from clustermgr.backends.simulator.scenario.observed.layouts import Scene, Shape, Values, VerbLayout
from clustermgr.backends.simulator.scenario.observed.notations import number, optional, reference, references
from clustermgr.backends.simulator.scenario.observed.texts import UNKNOWN
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.states import FaultDomain, Resiliency, StorageHealth

A_POOL = reference("pool")
BYTES = optional(number(2**60), UNKNOWN)


def _first_pool(values: Values, scene: Scene) -> str:
    return min((pool.id for pool in scene.state.all(StoragePool)), default="")


HEALTHY = {"pool": _first_pool, "health": StorageHealth.HEALTHY, "status": OK}
POOL = VerbLayout(
    "pool", Shape(StoragePool, {"owner": "on", "size_mb": "size", "allocated_mb": "allocated"}, {"on": A_NODE})
)
VIRTUAL_DISK = VerbLayout(
    "virtual-disk",
    Shape(
        PoolVirtualDisk,
        {"size_mb": "size", "footprint_mb": "footprint"},
        {"pool": A_POOL, "disk": A_DISK, "outdated_on": optional(references("node"), UNKNOWN)},
    ),
    usual={**HEALTHY, "resiliency": Resiliency.MIRROR, "fault_domain": FaultDomain.NODE},
)
PHYSICAL_DISK = VerbLayout(
    "physical-disk",
    Shape(PhysicalDisk, {"node": "on", "size_mb": "size"}, {"pool": A_POOL, "on": A_NODE}),
    usual=HEALTHY,
    always=["on"],
)
JOB = VerbLayout(
    "storage-job",
    Shape(
        StorageJob,
        notations={
            "pool": A_POOL,
            "virtual_disk": reference("virtual-disk"),
            "bytes_done": BYTES,
            "bytes_total": BYTES,
        },
    ),
    usual={"pool": _first_pool},
)
LAYOUTS = (POOL, VIRTUAL_DISK, PHYSICAL_DISK, JOB)
