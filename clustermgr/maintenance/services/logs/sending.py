"""The bytes of a download, as fast as the browser takes them. The process that serves the request does all the work."""

import asyncio
import logging
import time
from collections.abc import AsyncGenerator
from dataclasses import replace

from django.utils import timezone, translation

from clustermgr.maintenance.domain.log_downloads import LogDownload
from clustermgr.maintenance.services.logs import downloads
from clustermgr.maintenance.services.logs.collector import Collector
from clustermgr.maintenance.services.logs.sources import source_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.ledger.database.faults import ERRORS
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Cluster

log = logging.getLogger(__name__)

REPORT_SECONDS = 1.0
STALLED_SECONDS = 600.0  # the nodes keep their sessions and temporary files while the browser does not read
SILENCE_SECONDS = 20.0
RESERVE_BYTES = 128
"""Proxies end a response that is silent for a minute, and Windows needs longer to write a log. So the last bytes are
held back, and one of them is sent after each silence."""


class Interrupted(Exception):
    """The zip file is not complete. The caller must break the connection, so that the browser keeps no file."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


def archive_name(cluster: Cluster, download: LogDownload) -> str:
    return f"{cluster.slug}-logs-{download.began_at:%Y-%m-%d-%H%M}.zip"


async def chunks(cluster: Cluster, download: LogDownload, language: str) -> AsyncGenerator[bytes]:
    """Yield the zip file of a download that `downloads.begin` has returned. Raises Interrupted.

    The work ends when the generator is closed, or when the task that reads it ends.
    """
    transfer = _Transfer(cluster, download, language)
    work = asyncio.create_task(transfer.run())
    work.add_done_callback(lambda _: transfer.outbox.put_nowait(None))
    if reader := asyncio.current_task():  # Django does not close the generator after the browser has gone
        reader.add_done_callback(lambda _: transfer.stop())
    try:
        while (chunk := await transfer.next_chunk()) is not None:
            yield chunk
            transfer.confirm()
    finally:
        transfer.stop()
        await asyncio.shield(work)
    if failure := work.result():
        raise Interrupted(failure)


class _Transfer:
    """Collects the logs, and meanwhile stores the progress and looks for a reason to stop."""

    def __init__(self, cluster: Cluster, download: LogDownload, language: str) -> None:
        self.outbox = asyncio.Queue[bytes | None]()
        self._cluster = cluster
        self._download = download
        self._language = language
        self._reserve = b""
        self._taken = asyncio.Event()
        self._read_at = time.monotonic()
        self._is_reading = True
        self._stopped = asyncio.get_running_loop().create_future()

    async def next_chunk(self) -> bytes | None:
        """Return None at the end."""
        self._is_reading = True
        try:
            async with asyncio.timeout(SILENCE_SECONDS):
                return await self.outbox.get()
        except TimeoutError:
            if not self.outbox.empty():
                return self.outbox.get_nowait()
            first = self._reserve[:1]
            self._reserve = self._reserve[1:]
            return first
        finally:
            self._is_reading = False
            self._read_at = time.monotonic()

    def confirm(self) -> None:
        """Note that the last chunk is sent."""
        if self.outbox.empty():
            self._taken.set()

    def stop(self) -> None:
        if not self._stopped.done():
            self._stopped.set_result(None)

    async def run(self) -> Message:
        """Return why the zip file is not complete, or NOTHING."""
        try:
            failure = await self._collect()
        except Exception:
            log.exception("the download of the logs of %s failed", self._cluster.slug)
            failure = say("logs-internal-error")
        await self._report(replace(self._download, is_sent=not failure, failure=failure))
        return failure

    async def _collect(self) -> Message:
        source = await in_database_thread(source_of, self._cluster, self._language)
        collector = Collector(self._cluster.name, self._download, source, self._send)
        collecting = asyncio.create_task(self._send_all(collector))
        try:
            return await self._watch(collector, collecting)
        finally:
            self._download = collector.download
            collecting.cancel()
            await asyncio.gather(collecting, return_exceptions=True)
            await source.close()

    async def _watch(self, collector: Collector, collecting: asyncio.Task[None]) -> Message:
        while True:
            await asyncio.wait([collecting, self._stopped], timeout=REPORT_SECONDS, return_when=asyncio.FIRST_COMPLETED)
            if collecting.done():
                collecting.result()
                return NOTHING
            if self._stopped.done():
                return say("logs-browser-gone")
            if not self._is_reading and time.monotonic() - self._read_at > STALLED_SECONDS:
                return say("logs-browser-stalled", seconds=STALLED_SECONDS)
            if failure := await self._report(collector.download):
                return failure

    async def _send_all(self, collector: Collector) -> None:
        with translation.override(self._language):
            await collector.run()
        rest = self._reserve
        self._reserve = b""
        await self._hand_over(rest)

    async def _send(self, data: bytes) -> None:
        data = self._reserve + data
        data, self._reserve = data[:-RESERVE_BYTES], data[-RESERVE_BYTES:]
        await self._hand_over(data)

    async def _hand_over(self, data: bytes) -> None:
        if data:
            self._taken.clear()
            self.outbox.put_nowait(data)
            await self._taken.wait()

    async def _report(self, download: LogDownload) -> Message:
        try:
            return await in_database_thread(downloads.report, self._cluster, download, timezone.now())
        except ERRORS as error:  # the next report tries again
            log.warning("the progress of the logs of %s could not be stored: %s", self._cluster.slug, error)
            return NOTHING
