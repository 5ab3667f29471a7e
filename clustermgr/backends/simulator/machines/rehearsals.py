"""Virtual machines in the ready-made rehearsals."""

from collections.abc import Iterator

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.rehearsals.machines import Group, Machines
from clusters.domain.state import State
from vms.domain.commands import MoveStorage
from vms.domain.items import GuestService, Power, VirtualMachine


def _guest_clusters(state: State) -> Iterator[Group]:
    return ((service.name, service.nodes) for service in state.all(GuestService))


def _has_unread_disks(state: State) -> bool:
    running = (machine for machine in state.all(VirtualMachine) if machine.power is Power.RUNNING)
    return any(not (machine.is_hardware_known or machine.disk) for machine in running)


MACHINES = Machines(VIRTUAL_MACHINES, _guest_clusters, MoveStorage, _has_unread_disks)
