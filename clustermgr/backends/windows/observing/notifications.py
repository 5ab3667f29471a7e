"""What to read after the notifications of a cluster. They name objects, but do not say enough about them."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from clustermgr.backends.windows.reads import Part, Reply
from clustermgr.backends.windows.tables import Row, rows_of

NODE = 2  # EventObjectType
GROUP = 3  # EventObjectType
RESOURCE = 4  # EventObjectType
REGISTRY = 8  # EventObjectType
STORAGE_GROUPS = (2, 4)  # GroupType: available storage, shared volume


@dataclass(slots=True)
class NeededReads:
    """Parts of the cluster, and the names of single roles."""

    parts: set[Part] = field(default_factory=set)
    groups: set[str] = field(default_factory=set)
    has_node_changed: bool = False


class Names:
    """The groups of resources, and which of both are storage, by the names that Windows uses."""

    def __init__(self) -> None:
        self._groups: dict[str, str] = {}
        self._disks: frozenset[str] = frozenset()
        self._storage_groups: frozenset[str] = frozenset()

    def take(self, reply: Reply) -> None:
        """Learn the names in a reply. Another thread may use them meanwhile."""
        if reply.read.part not in (Part.CLUSTER, Part.GROUPS):
            return
        resources = rows_of(reply.tables, "resources")
        groups = {_name(row): str(row["OwnerGroup"]) for row in resources if row.get("OwnerGroup")}
        disks = frozenset(_name(row) for row in resources if row.get("Type") == "Physical Disk")
        storage = (_name(row) for row in rows_of(reply.tables, "groups") if row.get("GroupType") in STORAGE_GROUPS)
        if reply.read.part is Part.CLUSTER:
            self._groups, self._disks, self._storage_groups = groups, disks, frozenset(storage)
        else:
            self._groups.update(groups)
            self._disks, self._storage_groups = self._disks | disks, self._storage_groups.union(storage)

    def needed_after(self, events: Iterable[Row]) -> NeededReads:
        """Return what must be read after these rows of the table "events"."""
        needed = NeededReads()
        for event in events:
            if (kind := event.get("EventObjectType")) in (GROUP, RESOURCE):
                self._add_role(event, needed)
            elif kind == NODE:
                needed.parts |= {Part.CLUSTER, Part.STORAGE, Part.MACHINES}
                needed.has_node_changed |= not event.get("EventProperty")
            elif kind != REGISTRY:
                needed.parts.add(Part.CLUSTER)
        return needed

    def _add_role(self, event: Row, needed: NeededReads) -> None:
        name = str(event.get("EventObjectName") or "")
        is_group = event["EventObjectType"] == GROUP
        # Only changes of the state name the group of a resource.
        group = name if is_group else str(event.get("EventGroup") or self._groups.get(name.casefold(), ""))
        if group and event.get("EventProperty") != "Name":
            needed.groups.add(group)
        else:
            needed.parts.add(Part.CLUSTER)
        if group.casefold() in self._storage_groups or (not is_group and name.casefold() in self._disks):
            needed.parts.add(Part.STORAGE)
        if event.get("EventNewState") is None:
            needed.parts.add(Part.ROLES)


def _name(row: Row) -> str:
    return str(row.get("Name")).casefold()
