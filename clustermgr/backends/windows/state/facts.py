"""The rows that were read about a cluster, and the items that were made from them."""

from collections.abc import Iterable

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.answers import Rows, TableAnswer, node_id
from clustermgr.backends.windows.state.draft import Draft
from clustermgr.backends.windows.state.groups import Groups
from clustermgr.backends.windows.state.machine_owners import MachineOwners
from clustermgr.backends.windows.state.plans import Plans
from clustermgr.backends.windows.state.records import NO_RECORD, Record, host_name
from clusters.domain.items import Node
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

TABLES = {
    Part.CLUSTER: ("cluster", "nodes", "networks", "interfaces", "quorum", "migration", "sites", "sets", "rules"),
    Part.ROLES: ("preferred", "types", "dependencies"),
    Part.STORAGE: ("disks", "volumes", "access", "available"),
}
OF_HOSTS = ("host", "computer", "processors", "system", "switches", "certificates", "shares")


class Facts:
    """The newest complete rows of each table. Tables refer to each other by names, which are looked up here."""

    def __init__(self, last_seen: State) -> None:
        self.draft = Draft(last_seen)
        self.plans = Plans()
        self.groups = Groups(self.plans)
        self.tables: dict[str, Rows] = {}
        self.owners = MachineOwners()
        self.hosts: dict[str, dict[str, Rows]] = {}  # the tables that each node has about itself, by its name
        self.nodes: dict[str, Record] = {}  # by id
        self.nodes_named = 0  # the order of the read since which the cluster has these nodes
        self._node_ids: dict[str, str] = {}
        self._indexes: dict[tuple[str, str], dict[str, list[Record]]] = {}

    @property
    def has_cluster(self) -> bool:
        return "cluster" in self.tables

    def take(self, answer: TableAnswer) -> None:
        """Keep the tables of a reply, apart from those of groups."""
        tables = TABLES.get(answer.read.part, ())
        answer.keep_newer(self.tables, *tables)
        self._indexes = {key: index for key, index in self._indexes.items() if key[0] not in tables}
        if answer.read.part is Part.HOST:
            answer.keep_newer(self.hosts.setdefault(answer.host, {}), *OF_HOSTS)
        if answer.read.part is Part.CLUSTER:
            self._take_nodes(self.tables["nodes"])

    def rows(self, table: str) -> list[Record]:
        return self.tables[table].records if table in self.tables else []

    def first(self, table: str) -> Record:
        return next(iter(self.rows(table)), NO_RECORD)

    def is_read_since(self, table: str, order: int) -> bool:
        return table in self.tables and self.tables[table].order >= order

    def rows_with(self, table: str, column: str, value: str) -> list[Record]:
        """Return the rows that have this id or name in a column."""
        if (table, column) not in self._indexes:
            index = self._indexes[table, column] = {}
            for row in self.rows(table):
                key = row.guid(column) if column.endswith("Id") else row.lookup(column)
                index.setdefault(key, []).append(row)
        return self._indexes[table, column].get(value.casefold(), [])

    def setting(self, name: str) -> Record:
        """Return the row of a property of the cluster."""
        return next(iter(self.rows_with("cluster", "Name", name)), NO_RECORD)

    def of_host(self, node: str, table: str) -> list[Record] | None:
        """Return a table that the node with this id has about itself; None if it has not been read."""
        rows = self.hosts.get(self.host_of(node), {}).get(table)
        return rows.records if rows else None

    def host_of(self, node: str) -> str:
        """Return the name by which the tables of the node are kept."""
        return host_name(self.nodes.get(node, NO_RECORD).text("Name"))

    def node_id(self, name: str) -> str:
        """Return the id of the node with this name, or "". An unknown name causes a complete read."""
        identity = self._node_ids.get(host_name(name), "")
        if name and not identity:
            self.plans.add_unknown("node", name)
        return identity

    def node_ids(self, names: Iterable[str]) -> tuple[str, ...]:
        return tuple(dict.fromkeys(filter(None, map(self.node_id, names))))

    def role_ids(self, names: Iterable[str]) -> tuple[str, ...]:
        """Return the ids of the roles with these names. An unknown name causes a complete read."""
        groups = {name: self.groups.named(name) for name in names}
        for name in (name for name, group in groups.items() if group is None):
            self.plans.add_unknown("group", name.casefold())
        return tuple(dict.fromkeys(group.id for group in groups.values() if group and group.is_role))

    def is_in_service(self, node: str) -> bool:
        found = self.draft.find(Node, node)
        return found is not None and found.state in IN_SERVICE

    def read_on(self, node: str, part: Part, machine: str = "") -> Read | None:
        """Return a read that this node must answer; None if it is not in service."""
        name = self.nodes.get(node, NO_RECORD).text("Name")
        return Read(part, name, machine=machine) if name and self.is_in_service(node) else None

    def plan_on(self, node: str, part: Part, after_s: float = 0.0, machine: str = "") -> None:
        if read := self.read_on(node, part, machine):
            self.plans.add(read, after_s)

    def _take_nodes(self, rows: Rows) -> None:
        nodes = {identity: row for row in rows.records if (identity := node_id(row))}
        for identity, old in self.nodes.items():
            # After an eviction, Windows gives the id to another node.
            before = old.guid("NodeInstanceID")
            now = nodes.get(identity, NO_RECORD).guid("NodeInstanceID")
            if identity not in nodes or (before and now and before != now):
                self.hosts.pop(self.host_of(identity), None)
                self.draft.remove(Node, identity)
        ids = {host_name(row.text("Name")): identity for identity, row in nodes.items() if row.text("Name")}
        if self.nodes and ids != self._node_ids:
            self.nodes_named = rows.order
        self.nodes = nodes
        self._node_ids = ids
