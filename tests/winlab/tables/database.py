"""The cluster database: rows that are computed again only when their items change, and the notifications for that."""

from collections.abc import Iterable, Iterator

from clusters.domain.items import Resource, Role
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from tests.winlab.tables import cluster
from tests.winlab.tables import notifications as events
from tests.winlab.tables.columns import Row, Rows
from tests.winlab.tables.groups import Group, group_of
from tests.winlab.tables.own_groups import CAU_GROUP, own_groups
from tests.winlab.tables.view import View

SMALL_TABLES = ("cluster", "nodes", "networks", "interfaces", "quorum", "migration", "sites", "sets", "rules")
OBJECT_TYPES = {"nodes": events.NODE, "networks": events.NETWORK, "interfaces": events.INTERFACE}
OF_ROLES = frozenset({"role", "resource", "vm", "node"})  # kinds of items that change all the time


class Database:
    def __init__(self, view: View) -> None:
        self.view, self.state = view, State()
        self.groups: dict[str, Group] = {}  # by the id of their role
        self.tables: dict[str, Rows] = {}
        self._own: set[str] = set()
        self._by_name: dict[str, str] = {}
        self.update()

    def update(self) -> list[Row]:
        """Follow the simulator. Return the notifications."""
        before, self.state = self.state, self.view.engine.state()
        changes, view = diff(before, self.state), self.view
        kinds = {change.key.kind for change in changes}
        view.number_nodes()
        items = (item for change in changes for item in (change.before, change.after) if item)
        roles = dict.fromkeys(item.id if isinstance(item, Role) else getattr(item, "role", "") for item in items)
        groups = {key: (role := self.state.find(Role, key)) and group_of(view, role) for key in roles}
        if kinds - OF_ROLES or view.has_cau_role != (CAU_GROUP in self._own):
            own = own_groups(view)
            groups |= dict.fromkeys(self._own) | own
            self._own = set(own)
        is_renamed = any(_is_renamed(change.before, change.after) for change in changes)
        names = SMALL_TABLES if kinds - OF_ROLES or is_renamed else ("nodes", "sites")
        found = [event for name in names for event in self._replace_table(name, getattr(cluster, name)(view))]
        return found + [event for key, group in groups.items() for event in self._replace_group(key, group)]

    def named(self, names: Iterable[str]) -> list[tuple[str, Group]]:
        """Return the groups that exist of these, with the id of their role. Windows ignores the case of letters."""
        keys = (self._by_name.get(name.lower()) for name in names)
        return [(key, self.groups[key]) for key in keys if key]

    def _replace_group(self, key: str, group: Group | None) -> Iterator[Row]:
        before = self.groups.get(key)
        if before == group:
            return
        if before and self._by_name.get(before.row.Name.lower()) == key:
            del self._by_name[before.row.Name.lower()]
        if group:
            self.groups[key], self._by_name[group.row.Name.lower()] = group, key
        else:
            del self.groups[key]
        yield from events.of_group(before, group)

    def _replace_table(self, name: str, rows: Rows) -> Iterable[Row]:
        before, self.tables[name] = self.tables.get(name), rows
        if before == rows:
            return ()
        if name in OBJECT_TYPES:
            return events.of_rows(OBJECT_TYPES[name], before, rows)
        own_name = self.state.cluster.name
        if name == "cluster":
            changed = (row.Name for row in rows if row not in (before or ()))
            return [events.notification(events.CLUSTER, own_name) for _setting in changed]
        return [events.notification(events.QUORUM if name == "quorum" else events.REGISTRY, own_name)]


def group_tables(groups: Iterable[Group]) -> dict[str, Rows]:
    groups = list(groups)
    members = [member for group in groups for member in group.members]
    return {
        "groups": [group.row for group in groups],
        "resources": [member.row for member in members],
        "parameters": [member.parameters for member in members if member.parameters],
    }


def _is_renamed(before: object, after: object) -> bool:
    """Sets and rules have the names of roles."""
    return isinstance(before, Role | Resource) and after is not None and before.name != after.name
