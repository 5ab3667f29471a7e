"""Which tables must have rows. Without a right, Windows often returns nothing instead of an error."""

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import Record, host_name, records_of
from clustermgr.backends.windows.tables import Tables, rows_of

ONLINE = 2
REPLICATED = (1, 2, 4)  # values of ReplicationMode
NEVER_EMPTY = ("nodes", "networks", "interfaces", "groups", "types", "host", "computer", "pools")
OF_MACHINES = ("machines", "hardware")
OF_COUNTERS = ("diskload", "networkload")


class Expected:
    """Follows the resources that are online, because other tables must describe them too."""

    def __init__(self) -> None:
        self._hosts: dict[str, str] = {}  # of running machines, by the name of the role
        self._of_storage: tuple[str, ...] = ()

    def take(self, read: Read, tables: Tables) -> None:
        if "resources" not in tables:
            return
        online = [row for row in records_of(tables["resources"]) if row.raw("State") == ONLINE]
        if read.part is Part.CLUSTER:
            self._hosts = {}
            self._of_storage = _storage_tables(online)
        for name in read.groups:
            self._hosts.pop(name.casefold(), None)
        machines = (row for row in online if row.lookup("Type") == "virtual machine")
        self._hosts |= {row.lookup("OwnerGroup"): host_name(row.lookup("OwnerNode")) for row in machines}

    def runs_machines(self, node: str) -> bool:
        return host_name(node) in self._hosts.values()

    def empty_tables(self, part: Part, tables: Tables, node: str) -> list[str]:
        """Return the tables of a reply that have no rows, although they must have some."""
        needed = (*NEVER_EMPTY, *self._needed(part, tables, node))
        return [name for name in needed if name in tables and not tables[name].values]

    def _needed(self, part: Part, tables: Tables, node: str) -> tuple[str, ...]:
        filled = {name for name, table in tables.items() if table.values}
        match part:
            case Part.CLUSTER if self._hosts:
                return ("parameters",)
            case Part.CLUSTER if "parameters" in filled:
                return ("resources",)
            case Part.STORAGE:
                return self._of_storage
            case Part.HOST | Part.LOCAL_MACHINES if filled.intersection(OF_MACHINES) or self.runs_machines(node):
                return OF_MACHINES
            case Part.REPLICATION if shows_replication(tables):
                return ("replication",)
            case Part.LOAD if self.runs_machines(node):
                # A machine may have no disk, or no network adapter.
                return (*OF_COUNTERS, "processorload") if filled.isdisjoint(OF_COUNTERS) else ("processorload",)
        return ()


def shows_pools(snapshot: Tables) -> bool:
    """Return whether the part Cluster has a storage pool, or says that there must be one."""
    resources = records_of(snapshot["resources"]) if "resources" in snapshot else []
    return shows_direct_storage(snapshot) or any(row.lookup("Type") == "storage pool" for row in resources)


def shows_direct_storage(snapshot: Tables) -> bool:
    return any(row.get("Name") == "S2DEnabled" and row.get("Value") for row in rows_of(snapshot, "cluster"))


def shows_replication(tables: Tables) -> bool:
    return any(row.get("ReplicationMode") in REPLICATED for row in rows_of(tables, "machines"))


def _storage_tables(online: list[Record]) -> tuple[str, ...]:
    disks = [row for row in online if row.lookup("Type") == "physical disk"]
    if any(row.is_on("IsClusterSharedVolume") for row in disks):
        return "disks", "volumes"
    return ("disks",) if disks else ()
