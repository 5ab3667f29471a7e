"""The folder of a new machine on a shared volume, and which files in it the console has created.

A file in the folder marks it as incomplete until the machine is a role. Only marked folders are continued or discarded.
"""

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import as_result, delete_unneeded
from clustermgr.backends.pacemaker.libvirt.acting.file_users import Kept
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import text_of
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.offer_parsing import INCOMPLETE_MARK
from clustermgr.backends.pacemaker.libvirt.xml.hardware import SEED_FILE
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say
from vms.domain.windows.windows_paths import ANSWER_MEDIUM

COPY_ENDINGS = ("", ".part", ".lock", ".log", ".cancel")
WRITE_ENDINGS = ("", ".console-new")


@dataclass(frozen=True, slots=True)
class MachineFolder:
    """The paths of a machine's files."""

    path: str
    machine: str

    @property
    def mark(self) -> str:
        return f"{self.path}/{INCOMPLETE_MARK}"

    @property
    def definition(self) -> str:
        return f"{self.path}/{self.machine}.xml"

    @property
    def disk(self) -> str:
        return f"{self.path}/{self.machine}.qcow2"

    @property
    def seed(self) -> str:
        return f"{self.path}/{SEED_FILE}"

    @property
    def answer_medium(self) -> str:
        return f"{self.path}/{ANSWER_MEDIUM}"

    @property
    def nvram(self) -> str:
        return f"{self.path}/{self.machine}.nvram"

    def copy_name(self, number: int, kind: str) -> str:
        """Return the name for the copy of a disk in that format, if the machine is a clone. Disks count from 1."""
        name = self.machine if number == 1 else f"{self.machine}-{number}"
        return f"{name}.raw" if kind == "raw" else f"{name}.qcow2"

    def marked_copies(self, mark: str) -> list[str]:
        """Return the names of the copies in the text of a mark. No other name is trusted."""
        return re.findall(rf'"({re.escape(self.machine)}(?:-\d+)?\.(?:raw|qcow2))"', mark)

    def created_files(self, copies: Iterable[str]) -> Iterable[str]:
        """Return all files that the creation of a machine may leave. The mark comes last."""
        disks = [f"{self.path}/{name}" for name in copies] or [self.disk]
        yield from (f"{disk}{ending}" for disk in disks for ending in COPY_ENDINGS)
        yield self.nvram
        yield self.answer_medium
        yield from (f"{path}{ending}" for path in (self.seed, self.definition, self.mark) for ending in WRITE_ENDINGS)


async def open_folder(host: Transport, folder: MachineFolder, disk: object, cluster: ManagedCluster) -> bool:
    """Create the folder, or continue with it. Return False if the machine is complete, or the folder is not ours.

    `disk` describes the disk to create. If an earlier attempt created another one, its files are deleted. Raises
    Refused if they must stay.
    """
    wanted = json.dumps(disk)
    created = await hosts.run(host, ("mkdir", "--", folder.path))
    content = "" if created.code == 0 else await hosts.output_of(host, ("ls", "-A", "--", folder.path))
    if content.strip() in ("", f"{INCOMPLETE_MARK}{hosts.NEW}"):
        await hosts.write_file(host, folder.mark, wanted)
        return True
    marked = await text_of(folder.mark, cluster)
    if marked is None:
        return False
    if marked != wanted:
        require(as_result((await discard(folder, cluster)).messages()))
        return await open_folder(host, folder, disk, cluster)
    return True


async def write_seed(host: Transport, folder: MachineFolder, medium: str) -> None:
    """Write the medium with cloud-init data, which is given in base64. Raises Refused or Unreachable."""
    new = f"{folder.seed}{hosts.NEW}"
    await hosts.output_of(host, ("sh", "-c", 'base64 --decode >"$1" && sync --data -- "$1"', "decode", new), medium)
    await hosts.output_of(host, ("mv", "--no-target-directory", "--", new, folder.seed))


async def discard(folder: MachineFolder, cluster: ManagedCluster) -> Kept:
    """Delete the files of an incomplete machine, and the folder if it is then empty. Return the files that stay.

    Raises Refused if the folder is not marked as incomplete.
    """
    mark = await text_of(folder.mark, cluster)
    if mark is None:
        raise Refused(say("nothing-to-discard", machine=folder.machine))
    kept = await delete_unneeded(folder.created_files(folder.marked_copies(mark)), cluster)
    await hosts.run(cluster.host(folder.path), ("rmdir", "--", folder.path))
    return kept
