"""Virtual machines in the ready-made rehearsals."""

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.rehearsals.machines import Machines
from vms.domain.commands import MoveStorage

MACHINES = Machines(VIRTUAL_MACHINES, MoveStorage)
