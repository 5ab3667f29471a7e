"""The file shares of a file server, and the disk that contains a path."""

from collections.abc import Iterable

from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import Group
from clustermgr.backends.windows.state.records import Record
from clusters.domain.items import Disk
from clusters.domain.values.file_shares import FileShare

MAX_PATH = 1024
NAMES = ("network name", "distributed network name")


class Folders:
    """Finds the disk of a path: the one whose own path is its longest beginning."""

    def __init__(self, disks: Iterable[Disk]) -> None:
        self.ids = {disk.path.casefold().rstrip("\\"): disk.id for disk in disks if disk.path}

    def split(self, path: str) -> tuple[str, str]:
        """Return the id of the disk and the path on it; or "" and the whole path."""
        folder = path
        while folder and folder.casefold() not in self.ids:
            folder = folder.rpartition("\\")[0]
        return (self.ids[folder.casefold()], path[len(folder) :] or "\\") if folder else ("", path)


def shares_of(facts: Facts, group: Group, owner: str, old: tuple[FileShare, ...]) -> tuple[FileShare, ...]:
    """Return the shares of a role. Only its owner lists them, and only while it is online."""
    names = [member for member in group.members if member.type in NAMES]
    if not names:
        return ()
    rows = facts.hosts.get(facts.host_of(owner), {}).get("shares")
    if rows is None or rows.order < group.changed or group.row.code("State") not in (0, 3):
        return old
    scopes = {member.parameters.lookup("Setting") or member.row.lookup("Name") for member in names}
    folders = Folders(facts.draft.all(Disk))
    shares = (_share(row, folders) for row in rows.records if row.lookup("ScopeName") in scopes and row.text("Name"))
    return tuple(sorted(shares, key=lambda share: share.name.casefold()))


def _share(row: Record, folders: Folders) -> FileShare:
    return FileShare(row.text("Name"), *folders.split(row.text("Path", MAX_PATH)))
