"""Finds out from time to time on which file system each folder of a definition is, and whether it is writable."""

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.libvirt.obstacles import SHARED_FILE_SYSTEMS
from clusters.contract.ssh.transport import Transport, query

DEADLINE_SECONDS = 8.0
FOLDER_AGE = timedelta(minutes=10)


class Folders:
    """`read_only` are those in which the account cannot replace a file. `now` is wall time."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        self.read_only: set[str] = set()
        self.local: set[str] = set()  # those that are known to be on a disk of the node itself
        self._read_at: dict[str, datetime] = {}
        self._now = now

    async def locate(self, host: Transport, folders: Iterable[str]) -> None:
        """Ask about the folders that are due, all at once. Raises TransportError."""
        named = list(dict.fromkeys(folders))
        due = [folder for folder in named if self._is_due(folder)]
        # A read-only folder is tested each time, so that its warning ends soon after a repair.
        doubtful = [folder for folder in named if folder in due or folder in self.read_only]
        tested = [folder for folder in doubtful if folder.startswith("/")]  # `find` could take others for options
        if tested:
            await self._test_writing(host, tested)
        if due:
            await self._read_file_systems(host, due)

    def _is_due(self, folder: str) -> bool:
        return folder not in self._read_at or self._now() - self._read_at[folder] > FOLDER_AGE

    async def _test_writing(self, host: Transport, folders: Sequence[str]) -> None:
        found = await host.run(query("find", "-H", *folders, "-maxdepth", "0", "!", "-writable"), DEADLINE_SECONDS)
        if len(folders) == 1:
            refused = [folder for folder in folders if found.out == f"{folder}\n"]
        elif found.code == 0 and all(folder.isprintable() for folder in folders):
            refused = [folder for folder in folders if folder in found.out.split("\n")]
        else:
            for folder in folders:
                await self._test_writing(host, [folder])
            return
        if found.code == 0:
            self.read_only.difference_update(folders)
        self.read_only.update(refused)

    async def _read_file_systems(self, host: Transport, folders: Sequence[str]) -> None:
        result = await host.run(query("df", "--output=fstype", "--", *folders), DEADLINE_SECONDS)
        kinds = result.out.split()[1:] if result.code == 0 else []
        if len(kinds) != len(folders) and len(folders) > 1:
            for folder in folders:
                await self._read_file_systems(host, [folder])
            return
        self._read_at |= dict.fromkeys(folders, self._now())
        self.local.difference_update(folders)
        self.local.update(one for one, kind in zip(folders, kinds, strict=False) if kind not in SHARED_FILE_SYSTEMS)
