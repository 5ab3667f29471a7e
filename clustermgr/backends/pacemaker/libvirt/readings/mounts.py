"""The file systems of a node, from /proc/self/mountinfo, and how one is recognized on another node. Pure."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass

from clustermgr.backends.pacemaker.libvirt.obstacles import SHARED_FILE_SYSTEMS

LOCAL_FILE_SYSTEMS = frozenset({"ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "tmpfs", "overlay", "vfat"})
ESCAPE = re.compile(r"\\([0-7]{3})")


@dataclass(frozen=True, slots=True)
class Mount:
    """Mounts of the same folder of the same file system have the same `identity` on all nodes."""

    folder: str
    type: str
    source: str
    identity: str
    is_writable: bool

    @property
    def is_shared(self) -> bool:
        return self.type in SHARED_FILE_SYSTEMS and self.is_writable


def read_mounts(text: str, kernel: str, nodes: Collection[str]) -> dict[str, Mount]:
    """Return the mounts by folder; of several in one folder, the last counts. `kernel` is the id of the node's boot."""
    mounts = {}
    for line in text.splitlines():
        own, _, of_file_system = (part.split(" ") for part in line.partition(" - "))
        if len(own) < 6 or len(of_file_system) < 3:
            continue
        device, root, folder = (ESCAPE.sub(lambda code: chr(int(code[1], 8)), word) for word in own[2:5])
        kind, source, options = of_file_system[:3]
        identity = _on_server(kind, source, nodes) or f"{kernel} {device} "
        is_writable = "rw" in own[5].split(",") and "ro" not in options.split(",")
        folder = folder.rstrip("/")
        mounts[folder] = Mount(folder, kind, source, identity + root.rstrip("/"), is_writable)
    return mounts


def mount_of(path: str, mounts: Mapping[str, Mount]) -> Mount | None:
    while path and path not in mounts:
        path = path.rpartition("/")[0]
    return mounts.get(path)


def _on_server(kind: str, source: str, nodes: Collection[str]) -> str:
    """Return the name of a shared file system, without what differs between its clients; "" for other ones."""
    server, _, export = source.rpartition(":")
    if kind not in SHARED_FILE_SYSTEMS:
        return ""
    if kind.startswith("nfs"):
        if server.partition(".")[0] in {"localhost", "127", *(node.partition(".")[0] for node in nodes)}:
            return ""  # it fails with that node
        return f"nfs {server.lower()} {export.rstrip('/')}"
    if kind in ("gfs2", "ocfs2"):  # each node has its own name for the device
        return kind
    return f"{kind} {export.strip('/')}"  # Ceph and Gluster can be mounted from any of their servers
