"""The calls with which the console reads a Windows cluster, and their replies."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any

from clustermgr.backends.windows.tables import Tables

Step = tuple[str, Mapping[str, Any]]
"""A command of a pipeline, and its parameters."""


class Part(StrEnum):
    """What a call reads. The first eight are the values of `Get-WsfcSnapshot -Part`."""

    CLUSTER = "Cluster"
    ROLES = "Roles"
    STORAGE = "Storage"
    MACHINES = "Machines"
    LOCAL_MACHINES = "LocalMachines"
    MOVES = "Moves"
    JOBS = "Jobs"
    LOAD = "Load"
    GROUPS = "Groups"  # some roles, with their resources and machines
    HOST = "Host"  # the hardware of a node, and the settings of its machines
    MACHINE = "Machine"  # the details of one machine
    MACHINE_FILES = "MachineFiles"  # the sizes of the disks of one machine
    PARENTS = "Parents"  # of the disks of all machines of a node
    MONITORED = "Monitored"  # the services that the cluster monitors in one guest
    LOG = "Log"
    FILES = "Files"  # disks and installation media on the shared volumes. Only operators may read them
    POOLS = "Pools"  # with their virtual disks and repairs
    POOL_DISKS = "PoolDisks"  # their physical disks and faults
    SCALE_UNITS = "ScaleUnits"  # what storage maintenance mode acts on. Only the self-test reads them
    REPLICATION = "Replication"  # of the machines of a node, or of one machine


MAX_SINGLE_READS = 5
"""For more machines of one node, a read of the whole node is faster."""
MAY_HANG = (Part.MACHINE_FILES, Part.PARENTS, Part.MONITORED)
"""These wait for a disk or a guest, so the other reads of their node must not wait for them."""
OF_POOLS = (Part.POOLS, Part.POOL_DISKS)
"""Only clusters with a pool are asked for these."""
FIXED_STEPS: Mapping[Part, Step] = {
    Part.HOST: ("Get-WsfcMachine", {}),
    Part.PARENTS: ("Get-WsfcMachine", {"Files": True}),
    Part.POOLS: ("Get-WsfcPool", {}),
    Part.POOL_DISKS: ("Get-WsfcPool", {"Disks": True}),
    Part.SCALE_UNITS: ("Get-WsfcPool", {"Units": True}),
}


@dataclass(frozen=True, slots=True)
class Read:
    """One call. `node` is the name of the node that must answer, or "" if any node can."""

    part: Part
    node: str = ""
    groups: tuple[str, ...] = ()  # names of roles, for GROUPS and MOVES
    machine: str = ""  # the id that Hyper-V has for it
    log: str = ""  # the name of an event log
    after: int = 0  # the number of the last known event in that log
    folders: tuple[str, ...] = ()  # for FILES: only these, without the folders in them

    @property
    def step(self) -> Step:
        if self.part in FIXED_STEPS:
            return FIXED_STEPS[self.part]
        match self.part:
            case Part.GROUPS:
                return "Get-WsfcSnapshot", {"Group": self.groups}
            case Part.MACHINE:
                return "Get-WsfcMachine", {"Id": self.machine}
            case Part.MACHINE_FILES:
                return "Get-WsfcMachine", {"Id": self.machine, "Files": True}
            case Part.MONITORED:
                return "Get-WsfcMachine", {"Id": self.machine, "Monitored": True}
            case Part.FILES:
                return "Get-WsfcFile", {"Folder": self.folders} if self.folders else {}
            case Part.REPLICATION:
                return "Get-WsfcReplication", {"Id": self.machine} if self.machine else {}
            case Part.LOG:
                return "Get-WsfcLog", {"Log": self.log, "After": self.after}
        return "Get-WsfcSnapshot", {"Part": [self.part.value]} | ({"Group": self.groups} if self.groups else {})

    @property
    def last_table(self) -> str:
        """The table without which the reply is incomplete."""
        return "log" if self.part is Part.LOG else "end"


@dataclass(frozen=True, slots=True)
class Reply:
    """The tables that a node returned.

    Reads run at the same time, so a slow reply can arrive after a newer one. `order` counts the reads as they are sent:
    where two replies describe the same object, the one with the higher number is newer.
    """

    read: Read
    tables: Tables
    order: int
    at: datetime  # of its arrival, by the console's clock


@dataclass(frozen=True, slots=True)
class Planned:
    """A read that is needed after this time. The same read is never planned twice: the earlier time counts."""

    read: Read
    after_s: float = 0.0
