"""Many open pages in a process of their own.

In the process of the test, they would wait for the interpreter's lock after each read and write.
"""

import asyncio
import os
import ssl
import threading
from asyncio.sslproto import SSLProtocol
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from multiprocessing import get_context
from multiprocessing.managers import BaseManager
from pathlib import Path

from tests.processes.browsers import OpenPage, behind
from tests.processes.installation import Nginx

TLS_RECORD = 16_384
PRIORITY = -10


class Crowd:
    """Keeps the pages connected until its process ends."""

    def __init__(self, pages: Sequence[OpenPage], port: int, certificate: Path) -> None:
        self._pages = pages
        # Real browsers have a processor each. These must not wait behind the consoles and PostgreSQL.
        with suppress(PermissionError):
            os.setpriority(os.PRIO_PROCESS, 0, PRIORITY)
        # asyncio clears 256 kB for each connection, which takes longer than the console needs to accept it.
        SSLProtocol.max_size = TLS_RECORD
        tls = ssl.create_default_context(cafile=certificate)
        # As fast as what browsers offer first. Some systems prefer P-384, whose handshake takes several times as long.
        tls.set_ecdh_curve("prime256v1")
        self._thread = threading.Thread(target=asyncio.run, args=(self._stay_open(port, tls),), daemon=True)
        self._thread.start()

    def old_pages(self, heads: Mapping[int, int]) -> list[str]:
        """Return the pages that are not connected, or have not reached these sequence numbers."""
        assert self._thread.is_alive()
        assert not (refused := [(page.address, page.refusal) for page in self._pages if page.refusal]), refused
        old = [f"{page.address}: {page.trouble}" for page in self._pages if not page.is_connected]
        positions = {page: page.position for page in self._pages if page.is_connected}
        late = {position for position in {*positions.values()} if behind(position, heads)}
        return old + [page.address for page, position in positions.items() if position in late]

    def counts(self) -> Counter[str]:
        """Return the numbers of connections, updates, reloads and failed probes of all pages."""
        return sum((page.counts.copy() for page in self._pages), Counter())

    def texts(self, number: int) -> list[str]:
        """Return this page as it was last loaded, and all updates since."""
        return list(self._pages[number].texts)

    async def _stay_open(self, port: int, tls: ssl.SSLContext) -> None:
        await asyncio.gather(*(page.stay_open(port, tls) for page in self._pages))


class OwnProcess(BaseManager):
    """Runs a `Crowd`, and passes calls to it."""


OwnProcess.register("Crowd", Crowd)


@contextmanager
def kept_open(pages: Sequence[OpenPage], nginx: Nginx) -> Iterator[Crowd]:
    """Keep copies of the pages connected while the context lasts."""
    with OwnProcess(ctx=get_context("spawn")) as process:
        yield process.Crowd(pages, nginx.port, nginx.certificate)
