"""Reads the shared storage: the configurations of the machines, and which machines are saved.

A file system that hangs blocks every program that reads it, although the cluster may be healthy. It is therefore read
in the background: observations wait only a moment for it and otherwise use the previous values. After an error, another
host reads the storage for a while.

A file is read on a host that has its volume mounted. A file that cannot be read keeps its last value.
"""

import asyncio
from collections import Counter
from collections.abc import Callable, Collection, Container, Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from functools import partial
from hashlib import sha256
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt.readings.definition_queries import domain_in
from clustermgr.backends.pacemaker.libvirt.readings.folders import Folders
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clusters.contract.backend import Source
from clusters.contract.ssh.errors import ProgramForbidden, ProgramMissing, TimedOut, TransportError
from clusters.contract.ssh.transport import Transport, query
from clusters.domain.messages import Message, say
from vms.domain.libvirt_rules import READ_ONLY

DEADLINE_SECONDS = 8.0
WAIT_SECONDS = 2.0  # how long an observation waits for the storage
SHORT_WAIT_SECONDS = 0.2  # while an earlier read has not ended yet
RETRY_AFTER = timedelta(seconds=30)  # for a host that could not read the storage
MAX_READERS = 2  # more would probably hang, too
MAX_CONFIGURATIONS = 16  # that one observation reads, each with a program of its own
MAX_COMPARED = 256  # by one program
CONFIGURATION_AGE = timedelta(seconds=60)
UNREAD_AGE = timedelta(seconds=5)  # for a configuration that could not be read
LONG_AGO = datetime.min.replace(tzinfo=UTC)
SAVED = ""  # stands for the list of saved machines among the paths
UNREADABLE = "unreadable"  # stands for the digest of such a file

Files = Callable[[], Collection[str]]
"""Returns the names of the memory files, which depend on the configurations."""
Mounts = Mapping[str, Container[str]]
"""The names of the nodes that have each shared volume mounted, by its folder."""


class Storage:
    """The shared storage of one cluster. `now` is wall time."""

    def __init__(self, transports: Mapping[str, Transport], now: Callable[[], datetime]) -> None:
        self._transports = transports
        self._now = now
        self._domains: dict[str, tuple[datetime, Domain | None]] = {}  # by path: when it is due, and its value
        self.owners: Mapping[str, str] = {}  # by the path of a configuration: the host that runs its machine
        self.is_behind = False  # more configurations were due than one observation reads
        self._mounts: Mounts = {}
        self._without: dict[str, set[str]] = {}  # by path: the hosts that could not read it
        self._changed: dict[str, datetime] = {}  # earlier results are invalid
        self._saved: dict[str, bool] = {}
        self._missing: set[str] = set()  # files that do not exist in their folder, which was readable
        self._listed: dict[str, datetime] = {}  # by memory file
        self._digests: dict[str, str] = {}  # by path, of the last text
        self._folders = Folders(now)
        self._failures: Counter[str] = Counter()  # by path, since the last success
        self._reading: dict[str, asyncio.Task[None]] = {}  # by host; late reads continue
        self._troubles: dict[str, tuple[datetime, TransportError]] = {}  # by host
        self._answered: dict[str, datetime] = {}

    def configuration(self, path: str) -> Domain | None:
        """Return the configuration as it was last read, or None if it is unknown."""
        return self._domains.get(path, (LONG_AGO, None))[1]

    def is_saved(self, file: str) -> bool | None:
        """Return whether the memory is saved in that file; None if that is unknown since the machine stopped."""
        return self._saved.get(file)

    def is_missing(self, file: str) -> bool:
        """Return whether a host could read the folder but the file was missing.

        Otherwise the storage may not be mounted, or the console's account may have no permission.
        """
        return file in self._missing

    def is_local(self, folder: str) -> bool:
        """Return whether the folder is known to be on a disk of the node itself."""
        return folder in self._folders.local

    def remarks(self, path: str) -> tuple[Message, ...]:
        """Return that the console's account cannot replace this configuration, if that is known."""
        folder = _folder_of(path) if self._folders.read_only else ""
        return (say(READ_ONLY, folder=folder),) if folder in self._folders.read_only else ()

    def forget(self, path: str, text: str = "") -> None:
        """Read that configuration again, because it was replaced. Until then it is `text`, or unknown."""
        self._domains[path] = LONG_AGO, domain_in(text)
        self._changed[path] = self._now()
        self._digests.pop(path, None)

    async def read(
        self, paths: Collection[str], memory_files: Files, hosts: Sequence[str], mounts: Mounts | None = None
    ) -> None:
        """Read the configurations that are due, and which memory files exist.

        This uses the first of the hosts that has the volume of a file mounted, unless its storage has errors.
        """
        files = memory_files()
        self._mounts = mounts or {}
        self._discard_old(files, hosts)
        due, are_more_due = self._due_among(paths)
        late = bool(self._reading)
        free = [host for host in hosts if host not in self._reading and host not in self._troubles]
        self.is_behind = are_more_due and any(host not in self._troubles for host in hosts)
        free.sort(key=lambda host: sum(host not in nodes for nodes in self._mounts.values()))
        for reader in dict.fromkeys(self._reader(path, free) for path in (*due, *files) if free):
            if len(self._reading) < MAX_READERS:
                own_files = partial(self._share, reader, free, memory_files)
                self._begin(reader, self._share(reader, free, lambda: due), own_files, hosts)
        # A host that had an error is tried again later, in addition: it may work again, or be the only one.
        rested = (host for host, (until, _) in self._troubles.items() if self._now() >= until)
        probed = next(rested, None) if not self._reading.keys() & self._troubles.keys() else None
        if probed and (due or files or paths):
            self._begin(probed, due or list(paths)[:1], memory_files, hosts)
        if self._reading:
            await asyncio.wait(self._reading.values(), timeout=SHORT_WAIT_SECONDS if late or probed else WAIT_SECONDS)

    def sources(self) -> Iterator[Source]:
        """Return the hosts that cannot read the storage, with the reasons."""
        for host, (_, error) in self._troubles.items():
            hangs = isinstance(error, TimedOut)
            reason = say("storage-hangs", node=host) if hangs else error.message
            yield Source(f"storage {host}", self._answered.get(host), reason)

    async def close(self) -> None:
        """Cancel all reads."""
        for task in self._reading.values():
            task.cancel()
        await asyncio.gather(*self._reading.values(), return_exceptions=True)
        self._reading.clear()

    def _discard_old(self, files: Collection[str], hosts: Collection[str]) -> None:
        """Forget hosts that do not respond at all, and the saved memory of machines that have run since."""
        self._saved = {file: exists for file, exists in self._saved.items() if file in files}
        self._listed = {file: at for file, at in self._listed.items() if file in files}
        self._missing.intersection_update(files)
        self._troubles = {host: trouble for host, trouble in self._troubles.items() if host in hosts}
        for host in [host for host, task in self._reading.items() if task.done()]:
            self._reading.pop(host).result()

    def _due_among(self, paths: Collection[str]) -> tuple[list[str], bool]:
        """Return the files for one observation, oldest first, and whether more are due."""
        oldest_first = sorted(dict.fromkeys(paths), key=self._due_at)
        now = self._now()
        new = [path for path in oldest_first if path not in self._digests and now >= self._due_at(path)]
        known = [path for path in oldest_first if path in self._digests]
        due = [path for path in known if now >= self._due_at(path)]
        are_more_due = len(new) > MAX_CONFIGURATIONS or len(due) > MAX_COMPARED
        if any(self._digests[path] != UNREADABLE for path in due):
            # Younger ones are taken along, so that they become due together.
            due = [path for path in known if now + CONFIGURATION_AGE / 2 >= self._due_at(path)]
        return [*new[:MAX_CONFIGURATIONS], *due[:MAX_COMPARED]], are_more_due

    def _due_at(self, path: str) -> datetime:
        return self._domains.get(path, (LONG_AGO, None))[0]

    def _has_volume(self, host: str, path: str) -> bool:
        """Return whether the volume of the file is mounted on the host. Every host can have other files."""
        return all(host in nodes for folder, nodes in self._mounts.items() if path.startswith(f"{folder}/"))

    def _reader(self, path: str, hosts: Sequence[str]) -> str:
        """A file that is on no shared volume may be on one node only, or differ between them."""
        able = [host for host in hosts if self._has_volume(host, path) and host not in self._without.get(path, ())]
        is_local = path in self._without or self.is_local(path.rpartition("/")[0])
        if is_local and self.owners.get(path) in able:
            return self.owners[path]
        return next(iter(able), hosts[0])

    def _share(self, host: str, hosts: Sequence[str], paths: Files) -> list[str]:
        """Return the files that this one of the hosts reads."""
        return [path for path in paths() if self._reader(path, hosts) == host]

    def _begin(self, host: str, due: Sequence[str], files: Files, hosts: Sequence[str]) -> None:
        work = self._read_all(self._transports[host], due, files, host == hosts[0] or bool(self._mounts))
        self._reading[host] = asyncio.create_task(work)

    async def _read_all(self, host: Transport, due: Sequence[str], files: Files, is_trusted: bool) -> None:
        """Read the changed files one after the other until one fails. That one comes last the next time."""
        started_at = self._now()
        path = None
        try:
            changed = await self._changed_among(host, due)
            for path in sorted([*changed[:MAX_CONFIGURATIONS], SAVED], key=lambda path: self._failures[path]):
                if path == SAVED:
                    await self._list(host, tuple(files()), is_trusted)
                else:
                    await self._read(host, path)
                del self._failures[path]
        except TransportError as error:
            if path is not None:
                self._failures[path] += 1
            self._troubles[host.node] = self._now() + RETRY_AFTER, error
            return
        self._troubles.pop(host.node, None)
        self._answered[host.node] = started_at

    async def _changed_among(self, host: Transport, due: Sequence[str]) -> list[str]:
        """Return the files that have to be read. One program finds those that are the same, or still unreadable.

        After an error, each is read alone again, so that one file that hangs does not hold up the others.
        """
        if sum(path in self._digests for path in due) < 2:
            return list(due)
        started_at = self._now()
        digests = {path: self._digests.pop(path) for path in due if path in self._digests}
        try:
            finished = await host.run(query("sha256sum", "--", *digests), DEADLINE_SECONDS)
        except ProgramMissing, ProgramForbidden:
            return list(due)
        lines = set(finished.out.split("\n"))
        current = [path for path in digests if started_at >= self._changed[path]]
        same = [path for path in current if f"{digests[path]}  {path}" in lines]
        unreadable = [path for path in current if digests[path] == UNREADABLE and _is_named(path, finished.err)]
        for path in same:
            self._keep(path, self.configuration(path), digests[path], started_at)
        for path in unreadable:
            self._keep_unreadable(path, host.node, started_at)
        await self._folders.locate(host, map(_folder_of, same))
        return [path for path in due if path not in self._digests]

    async def _read(self, host: Transport, path: str) -> None:
        started_at = self._now()
        self._digests.pop(path, None)
        finished = await host.run(query("cat", "--", path), DEADLINE_SECONDS)
        is_current = started_at >= self._changed.get(path, started_at)
        if finished.code == 0:
            if is_current:
                self._keep(path, domain_in(finished.out), sha256(finished.out.encode()).hexdigest(), started_at)
            await self._folders.locate(host, [_folder_of(path)])
        elif is_current:
            self._keep_unreadable(path, host.node, started_at)

    def _keep(self, path: str, domain: Domain | None, digest: str, read_at: datetime) -> None:
        self._domains[path] = read_at + CONFIGURATION_AGE, domain
        self._digests[path] = digest
        self._changed[path] = read_at
        self._without.get(path, set()).discard(self.owners.get(path, ""))

    def _keep_unreadable(self, path: str, host: str, read_at: datetime) -> None:
        self._domains[path] = read_at + UNREAD_AGE, self.configuration(path)
        self._digests[path] = UNREADABLE
        self._changed[path] = read_at
        tried = self._without.get(path, set())
        self._without[path] = set() if host in tried else tried | {host}

    async def _list(self, host: Transport, files: Sequence[str], is_trusted: bool) -> None:
        if not files:
            return
        started_at = self._now()
        # List the folders too: a missing file means nothing if its folder is not mounted.
        folders = {file: _folder_of(file) for file in files}
        result = await host.run(query("ls", "-d", "--", *dict.fromkeys(folders.values()), *files), DEADLINE_SECONDS)
        existing = frozenset(result.out.splitlines())
        for file in [file for file in files if started_at >= self._listed.get(file, LONG_AGO)]:
            self._listed[file] = started_at
            has_volume = self._has_volume(host.node, file)
            is_readable = has_volume and folders[file] in existing and not _is_refused(folders[file], result.err)
            self._missing.discard(file)
            if file in existing:
                self._saved[file] = True
            elif is_readable:
                self._saved[file] = False
                self._missing.add(file)
            elif has_volume and is_trusted:  # the agent creates the folder when it saves the first machine
                self._saved.setdefault(file, False)


def _is_refused(folder: str, errors: str) -> bool:
    """Return whether `ls` had no permission for that folder."""
    return any(folder in line and "Permission denied" in line for line in errors.splitlines())


def _is_named(path: str, errors: str) -> bool:
    """Return whether `sha256sum` has an error for that file. It quotes unusual names."""
    return f"sha256sum: {path}: " in errors or f"sha256sum: '{path}': " in errors


def _folder_of(path: str) -> str:
    return str(PurePosixPath(path).parent)
