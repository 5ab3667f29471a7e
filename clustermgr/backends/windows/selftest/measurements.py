"""What a self-test has seen."""

from dataclasses import dataclass, field
from datetime import datetime

from clustermgr.backends.windows.history import records
from clustermgr.backends.windows.options import Settings
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.tables import Row, Table, Tables, rows_of

LOGS = {
    records.SYSTEM: "log-system",
    records.OPERATIONAL: "log-cluster",
    records.HIGH_AVAILABILITY: "log-clustered-machines",
    records.MACHINE_MANAGEMENT: "log-hyper-v",
}
"""The event logs that the module reads, and the names of their results."""


@dataclass(frozen=True, slots=True)
class MeasuredCall:
    """One read. After an `error`, there are no tables. `omitted` counts the rows of a log that were not kept."""

    read: Read
    at: datetime
    seconds: float
    tables: Tables = field(default_factory=dict)
    error: RemotingError | None = None
    omitted: int = 0


@dataclass(slots=True)
class Visit:
    """The session on one node, and its reads. `open_s` is None if none could be opened, and `error` says why."""

    node: str
    open_s: float | None = None
    powershell: str = ""
    error: RemotingError | None = None
    calls: list[MeasuredCall] = field(default_factory=list)

    def rows(self, part: Part, table: str) -> list[Row]:
        """Return the rows of the first read of this part."""
        call = self.call(part)
        return rows_of(call.tables, table) if call else []

    def call(self, part: Part) -> MeasuredCall | None:
        return next((call for call in self.calls if call.read.part is part), None)


@dataclass(slots=True)
class Subscription:
    """The notifications of one node. `tables` has the first of them, `names` the objects that any of them named."""

    first_beat_s: float | None = None
    listened_s: float = 0.0
    error: RemotingError | None = None
    count: int = 0
    of_other_nodes: int = 0
    names: set[str] = field(default_factory=set)
    tables: list[Table] = field(default_factory=list)


@dataclass(slots=True)
class Measurements:
    """`main` is the visit that has read the whole cluster, if any node could. `last` is its second complete read, and
    `migrations` are its reads that found a migration after a notification."""

    settings: Settings
    visits: list[Visit]
    main: Visit | None = None
    last: MeasuredCall | None = None
    scale_units: MeasuredCall | None = None  # not recorded, because a copy of the cluster has no use for them
    migrations: list[MeasuredCall] = field(default_factory=list)
    subscription: Subscription = field(default_factory=Subscription)

    def calls(self) -> list[tuple[str, MeasuredCall]]:
        """Return all reads in the order of their replies, each with the node that replied."""
        calls = [(visit.node, call) for visit in self.visits for call in visit.calls]
        later = [(self.main.node, call) for call in (*self.migrations, self.last) if self.main and call]
        return sorted([*calls, *later], key=lambda pair: pair[1].at)

    def rows(self, table: str) -> list[Row]:
        """Return the rows of the first complete read."""
        return self.main.rows(Part.CLUSTER, table) if self.main else []

    def machine_resources(self) -> list[Row]:
        return [row for row in self.rows("resources") if row.get("Type") == "Virtual Machine"]

    def changed_roles(self) -> set[str]:
        """Return the roles that have another state or owner in the last read, in small letters."""
        before = {row.get("Id"): (row.get("State"), row.get("OwnerNode")) for row in self.rows("groups")}
        return {
            str(row.get("Name")).casefold()
            for row in (rows_of(self.last.tables, "groups") if self.last else ())
            if before.get(row.get("Id")) != (row.get("State"), row.get("OwnerNode"))
        }

    def unannounced_roles(self) -> set[str]:
        """Return the changed roles that no notification has named, not even by one of their resources."""
        names = self.subscription.names
        resources = (row for row in self.rows("resources") if str(row.get("Name")).casefold() in names)
        return self.changed_roles() - names - {str(row.get("OwnerGroup")).casefold() for row in resources}


def plain_id(value: object) -> str:
    """Return a GUID without braces, in small letters."""
    return str(value).strip("{}").lower()
