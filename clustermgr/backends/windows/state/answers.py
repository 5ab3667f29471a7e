"""A reply that has been checked, so that nothing can fail while it is used."""

from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.windows.reads import Part, Read, Reply
from clustermgr.backends.windows.state.records import NO_RECORD, Record, host_name, records_of, safe_text
from clustermgr.backends.windows.tables import Malformed, incomplete_tables

MODULE_VERSION = 1
"""The oldest version of the module on the nodes whose tables are understood."""
NETBIOS_LENGTH = 15
OF_GROUPS = ("groups", "resources", "parameters")
REQUIRED = {Part.CLUSTER: ("cluster", "nodes", "networks", "interfaces", *OF_GROUPS), Part.GROUPS: OF_GROUPS}


@dataclass(frozen=True, slots=True)
class Rows:
    """The rows of a table, with the order of the read that returned them."""

    order: int
    records: list[Record]


class TableAnswer:
    """The tables of a reply. Raises Malformed if it cannot be used at all."""

    def __init__(self, reply: Reply) -> None:
        self.read = reply.read
        self.order = reply.order
        self.at = reply.at
        self._tables = reply.tables
        self._incomplete = incomplete_tables(reply.tables)
        self._records: dict[str, list[Record]] = {}
        begin = self.first("begin")
        began = begin.time("Time")
        if began is None or "end" not in reply.tables:
            raise Malformed("the reply has no beginning or no end")
        if begin.number_or("Module", 0) < MODULE_VERSION:
            raise Malformed(f"the module on the node is older than version {MODULE_VERSION}")
        # Both by the clock of the node.
        self.began: datetime = began
        self.ended: datetime = max(self.first("end").time("Time") or began, began)
        self.host = _host(begin, reply.read)
        self._check()

    def is_complete(self, table: str) -> bool:
        """Return whether the node could read the whole table. It may say that this Windows has no such objects."""
        return table in self._tables and table not in self._incomplete

    def problem(self, table: str) -> str:
        """Return what Windows says about an incomplete table, or ""."""
        return safe_text(" ".join(self._incomplete.get(table, "").split())).rstrip(".")

    def is_unsupported(self, table: str) -> bool:
        """Return whether this version of Windows has no such objects."""
        return table in self._tables and self._tables[table].values is None

    def records(self, table: str) -> list[Record]:
        """Return the rows of a table, complete or not."""
        if table not in self._records:
            self._records[table] = records_of(self._tables[table]) if table in self._tables else []
        return self._records[table]

    def first(self, table: str) -> Record:
        return next(iter(self.records(table)), NO_RECORD)

    def keep_newer(self, kept: dict[str, Rows], *tables: str) -> None:
        """Put these tables into `kept`, unless they are incomplete or older than those there."""
        for table in tables:
            if self.is_complete(table) and (table not in kept or kept[table].order <= self.order):
                kept[table] = Rows(self.order, self.records(table))

    def _check(self) -> None:
        for table in REQUIRED.get(self.read.part, ()):
            if not self.is_complete(table) or self.is_unsupported(table):
                raise Malformed(f"the table {table!r} is missing or incomplete")
        if self.read.part is Part.CLUSTER and not (
            self.records("cluster") and any(map(node_id, self.records("nodes")))
        ):
            raise Malformed("the reply describes no cluster with nodes")
        # Otherwise all roles, or all their resources, would count as deleted.
        for table, dependent in (("groups", "resources"), ("resources", "parameters")):
            if self.read.part is Part.CLUSTER and self.records(dependent) and not self.records(table):
                raise Malformed(f"the table {table!r} is empty, although the table {dependent!r} is not")


def node_id(row: Record) -> str:
    """Return the id of a row of the table `nodes`, which is a small number; "" if it has none."""
    number = row.number("Id")
    return "" if number is None else str(number)


def _host(begin: Record, read: Read) -> str:
    """Return the node that has answered. Windows shortens its name in `begin` to 15 characters."""
    answered = host_name(begin.text("Node"))
    asked = host_name(read.node)
    return asked if not answered or asked[:NETBIOS_LENGTH] == answered else answered
