"""Asks several nodes for their logs at the same time, and writes them into the zip file one after the other."""

import asyncio
import logging
import math
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import UTC
from functools import partial
from typing import Any

from clustermgr.maintenance.domain.log_downloads import DownloadStage, LogDownload, file_name
from clustermgr.maintenance.services.logs.archive import Archive
from clustermgr.maintenance.words import log_notes
from clusters.contract.backend import BackendError
from clusters.contract.log_sources import LogPart, LogSource
from clusters.domain.messages import NOTHING, Message, say

log = logging.getLogger(__name__)

MAX_NODES = 8  # at the same time: Windows needs minutes to write a log, and a node that waits keeps one part in memory
ABOUT = "README.txt"
SUMMARY = "SUMMARY.txt"
INCOMPLETE = "INCOMPLETE.txt"
MISSING = "MISSING.txt"


@dataclass
class _Folder:
    """The files of one node. `open_file` is the name that the node has for the last one."""

    place: int
    name: str
    files: list[str] = field(default_factory=list)
    open_file: str | None = None


class Collector:
    """`send` gets the bytes of the zip file, and the nodes wait while it runs. `download` has the progress."""

    def __init__(
        self, cluster: str, download: LogDownload, source: LogSource, send: Callable[[bytes], Awaitable[None]]
    ) -> None:
        self.download = download
        self._cluster = cluster
        self._source = source
        self._send = send
        self._archive = Archive(download.began_at.astimezone(UTC))
        self._slots = asyncio.Semaphore(MAX_NODES)
        self._turn = asyncio.Lock()
        self._writer: _Folder | None = None  # has the turn
        self._began = time.monotonic()

    async def run(self) -> None:
        """Send the whole zip file. The failure of a node is noted in it, and does not end it."""
        names = [ABOUT, SUMMARY]
        try:
            self._archive.add_text(ABOUT, log_notes.about(self._cluster, self.download, SUMMARY))
            await self._send(self._archive.take())
            async with asyncio.TaskGroup() as tasks:
                for place, logs in enumerate(self.download.nodes):
                    names.append(file_name(logs.node, names))
                    tasks.create_task(self._collect(_Folder(place, names[-1])))
            self._archive.add_text(SUMMARY, log_notes.summary(self.download))
        finally:
            self._archive.close()
        await self._send(self._archive.take())

    async def _collect(self, folder: _Folder) -> None:
        async with self._slots:
            self._update(folder, stage=DownloadStage.PREPARING)
            reason = await self._read(folder)
        if not folder.files:
            stage = DownloadStage.MISSING
        elif reason:
            stage = DownloadStage.INCOMPLETE
        else:
            stage = DownloadStage.WHOLE
        self._update(folder, stage=stage, reason=reason)
        if reason:
            await self._take_turn(folder)
            self._note(folder, reason)
        self._writer = None
        try:
            await self._send(self._archive.take())
        finally:
            self._turn.release()

    async def _read(self, folder: _Folder) -> Message:
        """Return why the logs are not whole, or NOTHING."""
        node = self.download.nodes[folder.place].node
        # The period has the same beginning for a node that is asked later.
        minutes = self.download.minutes + math.ceil(int(time.monotonic() - self._began) / 60)
        try:
            await self._source.read(node, minutes, partial(self._write, folder))
        except BackendError as error:
            return error.message
        except Exception:
            log.exception("the logs of the node %r could not be read", node)
            return say("logs-internal-error")
        return NOTHING if folder.files else say("logs-none-returned", node=node)

    async def _write(self, folder: _Folder, part: LogPart) -> None:
        if self._writer is not folder:
            self._update(folder, stage=DownloadStage.READY)
            await self._take_turn(folder)
        sent = self.download.nodes[folder.place].sent
        if part.name != folder.open_file:
            folder.open_file = part.name
            folder.files.append(file_name(part.name, [*folder.files, INCOMPLETE, MISSING]))
            self._archive.begin_file(f"{folder.name}/{folder.files[-1]}", part.size)
            self._update(folder, stage=DownloadStage.SENDING, size=None if part.size is None else sent + part.size)
        await asyncio.to_thread(self._archive.write, part.data)
        await self._send(self._archive.take())
        self._update(folder, sent=sent + len(part.data))

    async def _take_turn(self, folder: _Folder) -> None:
        if self._writer is not folder:
            await self._turn.acquire()
            self._writer = folder

    def _note(self, folder: _Folder, reason: Message) -> None:
        """Say it in the last file too, which may be passed on alone. Its name is sent already, and cannot change."""
        if folder.files:
            self._archive.append_line(log_notes.last_line(reason))
        note = log_notes.node_line(self.download.nodes[folder.place])
        self._archive.add_text(f"{folder.name}/{INCOMPLETE if folder.files else MISSING}", f"{note}\n")

    def _update(self, folder: _Folder, **changes: Any) -> None:
        nodes = list(self.download.nodes)
        nodes[folder.place] = replace(nodes[folder.place], **changes)
        self.download = replace(self.download, nodes=tuple(nodes))
