"""Disks, and disks that could be added to the cluster."""

from collections.abc import Iterator

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.access import accesses_of
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import AVAILABLE_STORAGE, CORE, DISK_TYPE, Group, GroupMember
from clustermgr.backends.windows.state.records import NO_RECORD, Record
from clusters.domain.items import Disk, Node, VolumeAccess, Witness
from clusters.domain.states import REDIRECTED_BY_DESIGN, AccessState, DiskState, DiskUse
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.domain.values.backups import Backup
from clusters.domain.values.item_copies import updated
from clusters.domain.values.node_states import IN_SERVICE

# A disk that is coming online cannot be used yet, and one that is going offline still can.
STATES = {
    2: DiskState.ONLINE, 3: DiskState.OFFLINE, 4: DiskState.FAILED, 130: DiskState.ONLINE,
    **dict.fromkeys((1, 128, 129), DiskState.OFFLINE),
}  # fmt: skip
REDIRECTED = frozenset({AccessState.FILE_SYSTEM_REDIRECTED, AccessState.BLOCK_REDIRECTED})
BACKUP_IN_PROGRESS = 1  # BackupState
MAX_DISK_MB = 2**40
MAX_FILE_SYSTEM = 40


def use_of(facts: Facts, group: Group | None, member: GroupMember) -> DiskUse:
    if member.row.is_on("IsClusterSharedVolume"):
        return DiskUse.SHARED_VOLUME
    if member.id == witness_resource(facts):
        return DiskUse.WITNESS
    is_of_role = group is not None and group.is_role and group.type not in (CORE, AVAILABLE_STORAGE)
    return DiskUse.ROLE if is_of_role else DiskUse.AVAILABLE


def witness_resource(facts: Facts) -> str:
    """Return the id of the resource that is the witness, or ""."""
    if "quorum" in facts.tables:
        return facts.first("quorum").guid("ResourceId")
    seen = facts.draft.find(Witness, "witness")
    return seen.disk if seen else ""


class Disks:
    """Updates the disks. It knows their groups, so that it need not search through thousands."""

    def __init__(self, facts: Facts) -> None:
        self._facts = facts
        self._groups: dict[str, None] = {}
        self._lists_volumes = False  # a shared volume has been among the resources

    def note(self, identity: str) -> bool:
        """Note that a group has changed, and return whether it has or had disks."""
        group = self._facts.groups.by_id.get(identity)
        had_disks = identity in self._groups
        self._groups.pop(identity, None)
        if group is not None and any(group.of_type(DISK_TYPE)):
            self._groups[identity] = None
        return had_disks or identity in self._groups

    def update(self, *, is_complete: bool) -> None:
        """Update all disks. One that has left its group may be in another one: only a complete read removes it."""
        facts = self._facts
        draft = self._facts.draft
        disks = {}
        accesses = []
        for group, member in self._members():
            disk, reached = _disk(facts, group, member)
            old = draft.find(Disk, disk.id)
            if old is None or (old.name, old.use) != (disk.name, disk.use):
                facts.plans.add(Read(Part.STORAGE))
            disks[disk.id] = disk
            accesses += reached
        left = {disk.id: disk for disk in draft.all(Disk) if disk.id not in disks and not is_complete}
        for identity in left:
            facts.plans.add_unknown("disk", identity)
        accesses += [access for access in draft.all(VolumeAccess) if access.disk in left]
        draft.replace_all(Disk, (disks | left).values())
        draft.replace_all(VolumeAccess, accesses)
        self._look_for_unknown(disks)
        if "available" in facts.tables:
            draft.replace_all(UnclusteredDisk, _unclustered(facts))

    def _members(self) -> Iterator[tuple[Group | None, GroupMember]]:
        """Where the resources never include a shared volume, its row of the table `volumes` takes their place."""
        listed = list(self._listed_members())
        yield from listed
        self._lists_volumes |= any(member.row.is_on("IsClusterSharedVolume") for _group, member in listed)
        if self._lists_volumes:
            return
        known = {"", *(member.id for _group, member in listed)}
        for identity, row in {row.guid("Id"): row for row in self._facts.rows("volumes")}.items():
            if identity not in known:
                as_resource = Record({**row.places, "IsClusterSharedVolume": len(row.values)}, [*row.values, True])
                yield None, GroupMember(identity, as_resource, NO_RECORD)

    def _listed_members(self) -> Iterator[tuple[Group | None, GroupMember]]:
        groups = self._facts.groups
        yield from ((None, member) for member in groups.loose_disks)
        for group in map(groups.by_id.__getitem__, self._groups):
            yield from ((group, member) for member in group.of_type(DISK_TYPE))

    def _look_for_unknown(self, disks: dict[str, Disk]) -> None:
        facts = self._facts
        if facts.is_read_since("disks", facts.groups.complete_order):
            for identity in {row.guid("ResourceId") for row in facts.rows("disks")} - disks.keys():
                facts.plans.add_unknown("disk", identity)


def _disk(facts: Facts, group: Group | None, member: GroupMember) -> tuple[Disk, list[VolumeAccess]]:
    """Return a disk, and how each node reaches it if it is shared."""
    old = facts.draft.find(Disk, member.id) or Disk(member.id, member.id, capacity_mb=None, used_mb=None)
    use = use_of(facts, group, member)
    state = STATES.get(member.row.code("State"), DiskState.UNKNOWN)
    disk = updated(
        old, name=member.row.text("Name") or old.name, state=state, use=use,
        role=group.id if group and use is DiskUse.ROLE else "", owner=facts.node_id(member.row.text("OwnerNode")),
        backup=Backup.NONE,
    )  # fmt: skip
    # The table `volumes` is more exact, so what it said before a restart stays until it is read again.
    if use is not DiskUse.SHARED_VOLUME or "volumes" in facts.tables or disk.capacity_mb is None:
        disk = _with_partitions(disk, facts.rows_with("disks", "ResourceId", disk.id))
    if use is not DiskUse.SHARED_VOLUME:
        return disk, []
    volume = next(iter(facts.rows_with("volumes", "Id", disk.id)), NO_RECORD)
    disk = _with_volume(disk, volume)
    if state is DiskState.ONLINE and _is_backed_up(facts, old):
        disk = updated(disk, backup=Backup.REPORTED)
    is_in_maintenance = volume.is_on("MaintenanceMode") if volume.values else old.state is DiskState.MAINTENANCE
    if is_in_maintenance and state is not DiskState.FAILED:
        disk = updated(disk, state=DiskState.MAINTENANCE)
    accesses = accesses_of(facts, disk, member.row.lookup("Name"))
    unusual = (access for access in accesses if access.reason not in REDIRECTED_BY_DESIGN)
    is_redirected = volume.is_on("RedirectedAccess") or any(access.state in REDIRECTED for access in unusual)
    if is_redirected and disk.state is DiskState.ONLINE:
        disk = updated(disk, state=DiskState.REDIRECTED)
    return disk, accesses


def _is_backed_up(facts: Facts, old: Disk) -> bool:
    """A volume has a row for each partition."""
    rows = facts.rows_with("volumes", "Id", old.id)
    return any(row.code("BackupState") == BACKUP_IN_PROGRESS for row in rows) if rows else bool(old.backup)


def _with_partitions(disk: Disk, rows: list[Record]) -> Disk:
    """Return the disk with its sizes. Windows cannot read a disk that is offline, which keeps what was seen."""
    if not rows:
        return disk
    disk = updated(disk, number=rows[0].number_or("Number", disk.number))
    partitions = [row for row in rows if row.number("TotalSize", MAX_DISK_MB)]
    if not partitions:
        return updated(disk, capacity_mb=rows[0].megabytes("Size", MAX_DISK_MB) or disk.capacity_mb)
    total = sum(row.number_or("TotalSize", 0, MAX_DISK_MB) for row in partitions)
    free = [size for row in partitions if (size := row.number("FreeSpace", MAX_DISK_MB)) is not None]
    largest = max(partitions, key=lambda row: row.number_or("TotalSize", 0, MAX_DISK_MB))
    return updated(
        disk, capacity_mb=total, used_mb=max(total - sum(free), 0) if len(free) == len(partitions) else None,
        path=largest.text("Path"), file_system=largest.text("FileSystem", MAX_FILE_SYSTEM),
    )  # fmt: skip


def _with_volume(disk: Disk, row: Record) -> Disk:
    total = row.megabytes("Size", MAX_DISK_MB)
    free = row.megabytes("FreeSpace", MAX_DISK_MB)
    if total:
        disk = updated(disk, capacity_mb=total, used_mb=None if free is None else max(total - free, 0))
    file_system = row.text("FileSystem", MAX_FILE_SYSTEM)
    return updated(disk, path=row.text("Path") or disk.path, file_system=file_system or disk.file_system)


def _unclustered(facts: Facts) -> Iterator[UnclusteredDisk]:
    nodes = sorted(facts.draft.all(Node), key=lambda node: node.name)
    for row in facts.rows("available"):
        # The id of a disk with a master boot record is its signature, which is not a GUID.
        if identity := row.guid("Id") or row.text("Id"):
            connected = facts.node_ids(row.texts("ConnectedNodes"))
            missing = tuple(node.id for node in nodes if node.state in IN_SERVICE and node.id not in connected)
            yield UnclusteredDisk(
                identity, row.text("Name") or identity, row.number_or("Number", 0),
                row.megabytes("Size", MAX_DISK_MB) or 0,
                unreachable_from=missing if row.raw("ConnectedNodes") is not None else (),
            )  # fmt: skip
