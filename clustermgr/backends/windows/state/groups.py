"""The groups of a cluster with their resources, each from the newest read that has covered it."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.plans import Plans
from clustermgr.backends.windows.state.records import NO_RECORD, Record

# The last is Cluster-Aware Updating.
CORE = 1
AVAILABLE_STORAGE = 2
UPDATING = 117
POOL = 5
NO_ROLES = frozenset({3, 4, POOL})  # temporary groups, shared volumes and storage pools
DISK_TYPE = "physical disk"
POOL_TYPE = "storage pool"
UNLISTED_COLUMNS = {"Name": 0, "OwnerNode": 1, "GroupType": 2}


@dataclass(slots=True)
class GroupMember:
    """A resource, with its row of the table `parameters`."""

    id: str
    row: Record
    parameters: Record

    @property
    def type(self) -> str:
        return self.row.lookup("Type")


@dataclass(slots=True)
class Group:
    """A group. The three numbers are orders of reads: earlier rows about it in other tables may be outdated."""

    id: str
    row: Record
    members: list[GroupMember] = field(default_factory=list)
    order: int = field(default=0, compare=False)  # of the last read
    named: int = field(default=0, compare=False)  # since when it has its name and these resources
    changed: int = field(default=0, compare=False)  # since when it has this owner and these states

    @property
    def name(self) -> str:
        """The name as Windows has it, for calls."""
        name = self.row.raw("Name")
        return name if isinstance(name, str) else ""

    @property
    def type(self) -> int:
        return self.row.code("GroupType")

    @property
    def is_role(self) -> bool:
        return self.type not in NO_ROLES

    def of_type(self, resource_type: str) -> Iterator[GroupMember]:
        return (member for member in self.members if member.type == resource_type)


Differences = dict[str, Group | None]
"""The groups that are new, changed or deleted, by id, each as it was before."""


class Groups:
    """Combines complete reads and reads of single groups, in whatever order their replies arrive."""

    def __init__(self, plans: Plans) -> None:
        self.by_id: dict[str, Group] = {}
        self.complete_order = -1
        # Shared volumes whose groups the table does not list.
        self.loose_disks: list[GroupMember] = []
        self._plans = plans
        self._ids: dict[str, str] = {}  # by name; former names stay until the next complete read
        self._holders: dict[str, str] = {}  # the group of each resource
        self._missing: dict[str, int] = {}  # names without a group, with the order of that read

    def named(self, name: str) -> Group | None:
        return self.by_id.get(self._ids.get(name.casefold(), ""))

    def holder_of(self, resource: str) -> Group | None:
        return self.by_id.get(self._holders.get(resource, ""))

    def take_all(self, answer: TableAnswer) -> Differences:
        """Take a complete read, which must be the newest one."""
        differences: Differences = {}
        groups, loose = self._parse(answer)
        self.loose_disks = loose
        for group in [group for group in self.by_id.values() if group.id not in groups]:
            self._remove(group, answer.order, differences)
        self._store(groups.values(), answer.order, differences)
        self.complete_order = answer.order
        self._missing = {name: order for name, order in self._missing.items() if order > answer.order}
        self._ids = {group.name.casefold(): group.id for group in reversed(self.by_id.values())}
        return differences

    def take_some(self, answer: TableAnswer) -> Differences:
        """Take a read of some groups. A name without a row is deleted."""
        differences: Differences = {}
        if answer.order < self.complete_order:
            return differences
        groups, _loose = self._parse(answer)
        self._store(groups.values(), answer.order, differences)
        returned = {row.lookup("Name") for row in answer.records("groups")}
        for name in {name.casefold() for name in answer.read.groups} - returned:
            group = self.named(name)
            if group and group.type == POOL:  # WMI may never list it, so only a complete read has its resource
                self._plans.add(Read(Part.CLUSTER))
                continue
            self._missing[name] = max(answer.order, self._missing.get(name, 0))
            if group and group.name.casefold() == name:
                self._remove(group, answer.order, differences)
        return differences

    def _parse(self, answer: TableAnswer) -> tuple[dict[str, Group], list[GroupMember]]:
        """Return the groups of a reply by id, and the shared volumes without a group."""
        groups: dict[str, Group] = {}
        by_name: dict[str, Group] = {}
        for row in answer.records("groups"):
            name = row.lookup("Name")
            if name and (identity := row.guid("Id") or self._ids.get(name, "")):
                by_name.setdefault(name, groups.setdefault(identity, Group(identity, row)))
        parameters = {row.guid("Id"): row for row in answer.records("parameters")}
        loose = []
        for identity, row in {row.guid("Id"): row for row in answer.records("resources")}.items():
            if not identity:
                continue
            member = GroupMember(identity, row, parameters.get(identity, NO_RECORD))
            if group := by_name.get(row.lookup("OwnerGroup")):
                group.members.append(member)
            elif row.is_on("IsClusterSharedVolume"):
                loose.append(member)
            elif member.type == POOL_TYPE:
                groups[identity] = _unlisted_group(member)
            else:
                self._plans.add_unknown("group", row.lookup("OwnerGroup"))
        for group in groups.values():
            group.members.sort(key=lambda member: member.id)  # WMI has no fixed order
        return groups, loose

    def _store(self, groups: Iterable[Group], order: int, differences: Differences) -> None:
        for group in groups:
            old = self.by_id.get(group.id)
            if (old and old.order > order) or self._missing.get(group.name.casefold(), -1) > order:
                continue
            if old != group:
                group.members = [member for member in group.members if self._claim(member, group, order, differences)]
            if old is not None and old == group:
                old.order = order
            else:
                self._replace(old, group, order)
                differences.setdefault(group.id, old)

    def _claim(self, member: GroupMember, group: Group, order: int, differences: Differences) -> bool:
        """Take the resource from the group that had it, unless a newer read has found it there."""
        holder = self.holder_of(member.id)
        if holder is None or holder.id == group.id:
            return True
        if holder.order > order:
            return False
        left = [other for other in holder.members if other.id != member.id]
        differences.setdefault(holder.id, holder)
        self.by_id[holder.id] = Group(holder.id, holder.row, left, holder.order, order, holder.changed)
        return True

    def _replace(self, old: Group | None, group: Group, order: int) -> None:
        since = order if self.complete_order >= 0 else 0  # the first read finds no change
        group.order = order
        group.named = old.named if old and _names(old) == _names(group) else since
        group.changed = old.changed if old and _states(old) == _states(group) else since
        for member in old.members if old else ():
            self._holders.pop(member.id, None)
        self._holders |= {member.id: group.id for member in group.members}
        self.by_id[group.id], self._ids[group.name.casefold()] = group, group.id

    def _remove(self, group: Group, order: int, differences: Differences) -> None:
        if group.order <= order:
            differences.setdefault(group.id, self.by_id.pop(group.id))
            for member in group.members:
                self._holders.pop(member.id, None)


def _unlisted_group(pool: GroupMember) -> Group:
    """Return the group of a storage pool, which WMI can leave out on Server 2025."""
    row = Record(UNLISTED_COLUMNS, [pool.row.raw("OwnerGroup"), pool.row.raw("OwnerNode"), POOL])
    return Group(pool.id, row, [pool])


def _names(group: Group) -> object:
    return group.name, [(member.id, member.row.raw("Name")) for member in group.members]


def _states(group: Group) -> object:
    return group.row.raw("OwnerNode"), [member.row.raw("State") for member in group.members]
