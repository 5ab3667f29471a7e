"""The files of a Hyper-V machine. The cluster reports its disks, and the path of a share names its server."""

import re
from collections import Counter
from collections.abc import Iterator

from clusters.domain.items import Disk
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from vms.domain.hardware import NeedKind, UnmetNeed
from vms.domain.items import VirtualMachine
from vms.domain.needs.rule import WRITTEN, Provision, Sighting, StartNeed, unmet

ON_DRIVE = re.compile(r"[a-z]:\\", re.IGNORECASE)
ON_SHARE = re.compile(r"\\\\([^\\.]*)")


class PathNeeds:
    """Judges the machines whose backend has not asked the nodes for their files."""

    def __init__(self, state: State) -> None:
        disks = state.all(Disk)
        shared = [disk for disk in disks if disk.use is DiskUse.SHARED_VOLUME]
        self._volumes = {disk.id for disk in shared}
        self._shared = tuple(_as_folder(disk.path) for disk in shared if disk.path)
        self._disks = {_as_folder(disk.path): disk for disk in disks if disk.path and disk.id not in self._volumes}
        self._root = _as_folder(dict(state.cluster.properties).get("SharedVolumesRoot") or "C:\\ClusterStorage")
        # Windows does not report the drive letter of a disk that is offline. It is never that of the system.
        self._lacks_letter = any(disk.use is DiskUse.ROLE and not disk.path for disk in disks)
        self._of_roles = Counter(disk.role for disk in disks if disk.use in (DiskUse.ROLE, DiskUse.AVAILABLE))
        self._nodes = [node.id for node in state.nodes()]
        self._hosts = {"localhost", "?", "", *(node.name.casefold() for node in state.nodes())}

    def is_plainly_shared(self, machine: VirtualMachine) -> bool:
        """Return whether it has only disks and a configuration on shared volumes, as most have. This is fast."""
        if machine.dvd or machine.parent_disks or machine.other_folders:
            return False
        for disk in machine.disks:
            if disk.path and disk.volume not in self._volumes:
                return False
        return not machine.folder or machine.folder.casefold().startswith(self._shared)

    def of(self, machine: VirtualMachine) -> Iterator[UnmetNeed]:
        for kind, name in self._paths(machine):
            path = _as_folder(name)
            if not path.startswith(self._shared):
                need = StartNeed(kind, name)
                yield from unmet(need, self._provision(path, machine), self._sightings(need, path), machine.owner)

    def _paths(self, machine: VirtualMachine) -> Iterator[tuple[NeedKind, str]]:
        for disk in machine.disks:
            if disk.path and disk.volume not in self._volumes:
                yield NeedKind.DISK, disk.path
        if machine.folder:
            yield NeedKind.CONFIGURATION, machine.folder
        if machine.checkpoints:
            for folder in machine.other_folders:
                yield NeedKind.CONFIGURATION, folder
        for parent in machine.parent_disks:
            yield NeedKind.FILE, parent
        if machine.dvd:
            yield NeedKind.FILE, machine.dvd

    def _provision(self, path: str, machine: VirtualMachine) -> Provision | None:
        """A disk of the cluster moves with its role. A machine that becomes a role gets the available ones."""
        for folder, disk in self._disks.items():
            if path.startswith(folder):
                return Provision(disk.name, disk.role in (machine.role, ""), (disk.owner,))
        passed = [_as_folder(disk.path) for disk in machine.disks if not disk.volume and _is_pass_through(disk.path)]
        if path in passed and len(passed) <= self._of_roles[machine.role]:  # Windows does not say which is which
            return Provision(machine.name, is_tied=True)
        return None

    def _sightings(self, need: StartNeed, path: str) -> dict[str, Sighting]:
        share = ON_SHARE.match(path)
        is_on_drive = bool(ON_DRIVE.match(path))
        is_on_other_server = share is not None and share[1] not in self._hosts
        is_only_named = need.type is not NeedKind.DISK and _is_pass_through(path)  # as media are in scenarios
        if is_on_other_server or is_only_named:
            return dict.fromkeys(self._nodes, Sighting(path))
        may_be_clustered = path.startswith(self._root) or (self._lacks_letter and path[0] != self._root[0])
        is_local = is_on_drive and not may_be_clustered and need.type in WRITTEN
        return {node: Sighting(node, is_local) for node in self._nodes}


def _is_pass_through(path: str) -> bool:
    return bool(path) and not ON_DRIVE.match(path) and not path.startswith(("\\", "/"))


def _as_folder(path: str) -> str:
    """Return the path in a form in which it begins with the folders that contain it."""
    return path.casefold().replace("/", "\\").rstrip("\\") + "\\"
