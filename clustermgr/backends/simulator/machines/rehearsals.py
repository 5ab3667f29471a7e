"""Virtual machines in the ready-made rehearsals."""

from collections.abc import Iterator

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.rehearsals.machines import Group, Machines
from clusters.domain.state import State
from vms.domain.commands import MoveStorage
from vms.domain.items import GuestService


def _guest_clusters(state: State) -> Iterator[Group]:
    return ((service.name, service.nodes) for service in state.all(GuestService))


MACHINES = Machines(VIRTUAL_MACHINES, _guest_clusters, MoveStorage)
