"""Whether a cluster can do its own part of a replication."""

from functools import cached_property

from clusters.domain.bookings import INACTIVE
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Disk, Node, Role
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, RoleType
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.replication import ReplicationMode
from vms.domain.items import VirtualMachine
from vms.domain.volumes import volumes_of

CUT_LINK = fault_id(Fault(FaultType.REPLICATION_LINK))


class Readiness:
    """Says for each role of one state whether its link, node and volume work. A replica also needs the broker."""

    def __init__(self, state: State) -> None:
        self._state = state
        is_connected = state.cluster.has_quorum and state.find(ActiveFault, CUT_LINK) is None
        self._nodes = {node.id for node in state.all(Node) if is_connected and node.state in IN_SERVICE}
        volumes = (disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME)
        self._lost = {disk.id for disk in volumes if disk.state in (DiskState.OFFLINE, DiskState.FAILED)}

    @cached_property
    def _receives(self) -> bool:
        brokers = (role for role in self._state.all(Role) if role.type is RoleType.REPLICA_BROKER)
        return all(broker.state not in INACTIVE for broker in brokers)

    def __call__(self, role: Role) -> bool:
        machine = self._state.find(VirtualMachine, role.id)
        if machine is None or volumes_of(machine) & self._lost or role.owner not in self._nodes:
            return False
        return role.replication_mode is ReplicationMode.PRIMARY or self._receives
