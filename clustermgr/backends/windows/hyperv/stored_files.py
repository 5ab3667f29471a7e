"""The files on the shared volumes that new machines can use, and those of machines whose creation has not ended.

Only the name and the folder of a file say what it is, as in vms/domain/windows/windows_paths.py.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import islice

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.shares import MAX_PATH, Folders
from clusters.domain.items import Disk
from clusters.domain.states import DiskState, DiskUse
from vms.domain.items import FileType, StoredFile, UnclusteredMachine, VirtualMachine
from vms.domain.windows import windows_paths as paths

EVERY = timedelta(minutes=5)
REST_FACTOR = 20  # after a long listing, the pause is so many times as long
MAX_FILES = 5000
CLOUD_IMAGE = re.compile(r"cloud|generic", re.IGNORECASE)


@dataclass(slots=True)
class Listing:
    """The files of one folder, with their sizes in MB."""

    order: int
    sizes: dict[str, int] = field(default_factory=dict)


class StoredFiles:
    """`is_listed`: all volumes are listed regularly. Otherwise only the folders are known that a command has read."""

    def __init__(self, facts: Facts, *, is_listed: bool) -> None:
        self._facts = facts
        self._is_listed = is_listed
        self._listings: dict[str, Listing] = {}
        self._order = 0  # of the last listing of all volumes
        self._due: datetime | None = None
        self._volumes: set[str] = set()
        for file in facts.draft.all(StoredFile) if is_listed else ():
            self._listings.setdefault(_key(file.id), Listing(0)).sizes[file.id] = file.size_mb

    def reads(self) -> Sequence[Read]:
        return (Read(Part.FILES),) if self._is_listed else ()

    def plan(self, answer: TableAnswer) -> None:
        """After a read of the storage, plan a listing if it is due, or if other volumes are online."""
        if not self._is_listed or "volumes" not in self._facts.tables:
            return
        volumes = self._online_volumes()
        is_due = self._due is None or (answer.read.part is Part.STORAGE and answer.at >= self._due)
        if is_due or volumes != self._volumes:
            self._due = answer.at + EVERY
            self._volumes = volumes
            self._facts.plans.add(Read(Part.FILES))

    def take(self, answer: TableAnswer) -> None:
        if not answer.is_complete("stored") or answer.order < self._order:
            return
        found = {paths.compared(folder): Listing(answer.order) for folder in answer.read.folders}
        for row in answer.records("stored"):
            if (path := row.text("FullName", MAX_PATH)) == row.raw("FullName"):  # others could not be named in a call
                size_mb = row.megabytes("Length", MAX_DISK_MB) or 0
                found.setdefault(_key(path), Listing(answer.order)).sizes[path] = size_mb
        newer = {key: listing for key, listing in self._listings.items() if listing.order > answer.order}
        if answer.read.folders:
            self._listings |= found | newer
        else:
            self._listings, self._order = found | newer, answer.order
            self._due = answer.at + max(EVERY, REST_FACTOR * (answer.ended - answer.began))

    def is_unfinished(self, machine: str, folder: str) -> bool:
        """Return whether the console has begun to create this machine in this folder, and has not finished."""
        return paths.name_of(folder).lower() == machine.lower() and bool(self._marks(paths.compared(folder)))

    def update(self, folders: Folders) -> None:
        """Update the items. The machines must be current."""
        self._facts.draft.replace_all(StoredFile, islice(self._files(folders), MAX_FILES) if self._listings else ())

    def _files(self, folders: Folders) -> Iterator[StoredFile]:
        draft = self._facts.draft
        volumes = self._online_volumes()
        # The existing disk of an incomplete machine stays on offer, so that its creation can be repeated.
        complete = (outside.machine for outside in draft.all(UnclusteredMachine) if outside.config)
        machines = (*draft.all(VirtualMachine), *complete)
        used = {paths.compared(paths.without_checkpoint(disk.path)) for vm in machines for disk in vm.disks}
        # A checkpoint also needs disks that were detached after it.
        closed = {_key(disk.path) for vm in machines if vm.checkpoints for disk in vm.disks}
        is_use_known = all(vm.is_hardware_known for vm in machines) and self._has_all_hosts()
        for key, listing in self._listings.items():
            unfinished = self._unfinished(key)
            for path, size_mb in listing.sizes.items():
                is_used = paths.compared(path) in used
                if paths.compared(path) in unfinished:
                    kind = FileType.INCOMPLETE
                elif is_used:
                    kind = None
                else:
                    kind = _type(path)
                is_doubtful = kind is FileType.DISK and (key in closed or not is_use_known)
                if kind and not is_doubtful and (volume := folders.split(path)[0]) in volumes:
                    name = paths.name_of(path)
                    is_cloud_image = kind is FileType.TEMPLATE and CLOUD_IMAGE.search(name) is not None
                    yield StoredFile(path, name, kind, volume, size_mb, cloud_init=is_cloud_image)

    def _unfinished(self, key: str) -> set[str]:
        """Return what an incomplete creation may have written into a folder."""
        folder = paths.MachineFolder(paths.folder_of(key), paths.name_of(key))
        return {path for mark in self._marks(key) for path in (folder.file(mark), *folder.created(mark))}

    def _marks(self, key: str) -> list[str]:
        names = {paths.name_of(path).lower() for path in self._listings.get(key, Listing(0)).sizes}
        return [mark for mark in paths.MARKS if mark in names]

    def _has_all_hosts(self) -> bool:
        facts = self._facts
        return all(facts.of_host(node, "host") is not None for node in facts.nodes if facts.is_in_service(node))

    def _online_volumes(self) -> set[str]:
        online = (DiskState.ONLINE, DiskState.REDIRECTED)
        return {d.id for d in self._facts.draft.all(Disk) if d.use is DiskUse.SHARED_VOLUME and d.state in online}


def _key(path: str) -> str:
    return paths.compared(paths.folder_of(path))


def _type(path: str) -> FileType | None:
    name = paths.name_of(path).lower()
    if name.endswith(paths.PART) or name in paths.SEEDS:
        return None
    if name.endswith(".iso"):
        return FileType.ISO
    return FileType.TEMPLATE if paths.is_template(path) else FileType.DISK
