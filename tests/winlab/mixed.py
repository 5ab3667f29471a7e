"""What Windows has and the simulator lacks: any mode of replication, storage pools, and further types of roles."""

from typing import TYPE_CHECKING

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.roles import status
from clusters.domain.items import Resource, Role
from clusters.domain.pools.items import StoragePool
from clusters.domain.states import ResourceState, RoleType
from vms.domain.items import VirtualMachine

if TYPE_CHECKING:
    from tests.winlab.lab import Lab

MODES = {"none": 0, "primary": 1, "replica": 2, "test": 3, "extended": 4}
HEALTH = {"normal": (3, 1), "warning": (7, 2), "critical": (8, 3), "unknown": (None, None)}
"""ReplicationState and ReplicationHealth: replicating, paused, and stopped after an error."""
POOL_STATES = {state.value: state for state in (ResourceState.ONLINE, ResourceState.OFFLINE, ResourceState.FAILED)}
ROLES = {
    "BROKER": (RoleType.REPLICA_BROKER, "virtual-machine-replication-broker"),
    "SOFS": (RoleType.SCALE_OUT_FILE_SERVER, "scale-out-file-server"),
    "DHCP": (RoleType.DHCP_SERVER, "dhcp-service"),
}


def mix(lab: Lab) -> None:
    """Add a pool and three roles, and replicate the first three machines."""
    machines = sorted(machine.id for machine in lab.engine.facts.all(VirtualMachine))
    kinds = ("primary", "normal"), ("primary", "warning"), ("replica", "normal")
    for machine, (mode, health) in zip(machines, kinds, strict=False):
        replicate(lab, machine, mode, health)
    put_pool(lab, "Pool1")
    with lab.present():
        for name, (kind, resource_type) in ROLES.items():
            own_name = Resource(f"{name}.name", name, name, "network-name")
            main = Resource(f"{name}.main", f"{name} service", name, resource_type, depends_on=(own_name.id,))
            role = Role(name, name, kind, owner=lab.engine.facts.cluster.current_host)
            building.add_role(lab.engine, role, (own_name, main))
            status.refresh(lab.engine, name)
        lab.publish()


def replicate(lab: Lab, machine: str, mode: str = "primary", health: str = "normal") -> None:
    """Change the replication of the machine with this id. Windows sends no notification about it."""
    with lab.lock:
        lab.view.replication[machine] = (MODES[mode], *((0, 0) if mode in ("none", "test") else HEALTH[health]))


def put_pool(lab: Lab, name: str, state: ResourceState = ResourceState.ONLINE) -> None:
    """Add a pool, or change its state. No disk depends on it."""
    with lab.present():
        lab.engine.put(StoragePool(name.lower(), name, state))
        lab.publish()
