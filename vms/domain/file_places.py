"""Says from its path whether all nodes have a file that is on no known volume."""

import re
from collections.abc import Callable
from enum import StrEnum
from functools import cache

from clusters.domain.items import Disk
from clusters.domain.state import State
from clusters.domain.states import DiskUse

ON_DRIVE = re.compile(r"[a-z]:\\", re.IGNORECASE)


class FilePlace(StrEnum):
    SHARED = "shared"  # a disk of the cluster, a file share, or storage in the network
    LOCAL = "local"
    UNKNOWN = "unknown"  # for example a folder that the nodes mount without the cluster


def file_places(state: State) -> Callable[[str], FilePlace]:
    """Return the function that tells the place of a path."""
    root = dict(state.cluster.properties).get("SharedVolumesRoot") or "C:\\ClusterStorage"
    folders = {disk.path.casefold().rstrip("/\\") for disk in state.all(Disk) if disk.path}
    shared = tuple(folder + separator for folder in folders for separator in "/\\")
    of_volumes = root.casefold().rstrip("\\") + "\\"
    # Windows does not report the drive letter of a disk that is offline. It is never that of the system.
    lacks_letter = any(disk.use is DiskUse.ROLE and not disk.path for disk in state.all(Disk))

    @cache
    def place_of(path: str) -> FilePlace:
        if path.casefold().startswith(shared):
            return FilePlace.SHARED
        if path.casefold().startswith(of_volumes):  # its volume was removed, or has not been read
            return FilePlace.UNKNOWN
        if ON_DRIVE.match(path):
            return FilePlace.UNKNOWN if lacks_letter and path[0].upper() != root[0].upper() else FilePlace.LOCAL
        return FilePlace.UNKNOWN if path.startswith("/") else FilePlace.SHARED

    return place_of
