"""An open page. It keeps its connection through nginx as `static/clusters/js/live/live.js` does."""

import asyncio
import json
import re
import ssl
import sys
from collections import Counter
from collections.abc import Mapping
from functools import lru_cache
from random import Random
from urllib.parse import urlencode

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, WebSocketException
from websockets.typing import Origin

from tests.processes.installation import ADDRESS

OLD_AFTER, CONNECT_TIMEOUT, RELOAD_TIMEOUT, PROBE_TIMEOUT = 20, 15, 60, 5
MAX_RETRY_DELAY, MAX_CONNECT_DELAY = 1.5, 1.0
REFUSED, TOO_MANY = 4403, 4429
POSITION = re.compile(r'id="at" data-position="([^"]*)" data-token="([^"]*)"')


def live_path(address: str) -> str:
    """Return the address of the websocket for a page."""
    query = {"page": address, "lang": "en", "group": "/".join(address.split("/")[:3])}
    return f"/live/?{urlencode(query)}"


def _first_message(address: str, html: str) -> str:
    """Return the position of a page, or of its last update."""
    position, token = POSITION.findall(html)[-1]
    opened = ""
    if not address.startswith("/clusters/"):  # any cluster of the tree may be open there
        opened = ".".join(mark.partition(":")[0] for mark in position.split())
    return json.dumps({"at": position, "list": token, "open": opened})


def behind(position: str, heads: Mapping[int, int]) -> list[int]:
    """Return the clusters of a position that have not reached these sequence numbers."""
    marks = (mark.split(":") for mark in position.split())
    return [int(cluster) for cluster, _, seq in marks if int(seq) < heads[int(cluster)]]


@lru_cache(maxsize=2048)
def _position_in(text: str) -> str:
    return str(POSITION.findall(text, text.rfind('id="at"'))[0][0])


async def _next_text(socket: ClientConnection) -> str:
    async with asyncio.timeout(OLD_AFTER):
        return str(await socket.recv())


class OpenPage:
    """`texts` are the page as it was last loaded, and all updates since."""

    def __init__(self, address: str, cookie: str, html: str, seed: int) -> None:
        self.address, self.cookie, self.texts = address, cookie, [html]
        self.is_connected = False
        self.trouble = ""  # why the last connection or request has failed
        self.refusal = ""  # why the page has given up
        self.counts = Counter[str]()
        self._attempts = 0
        self._chance = Random(seed)

    @property
    def position(self) -> str:
        return _position_in(self.texts[-1])

    async def stay_open(self, port: int, tls: ssl.SSLContext) -> None:
        """Connect again and again, until the console refuses the page."""
        while not self.refusal:
            received = self.counts["updates"]
            code = await self._follow(port, tls)
            if code == REFUSED and self.counts["updates"] > received:
                continue
            if code in (REFUSED, TOO_MANY):
                self.refusal = f"close code {code}"
                return
            await self._wait_for_answer(port, tls)

    async def _follow(self, port: int, tls: ssl.SSLContext) -> int | None:
        """Receive updates until the connection ends. Return its close code."""
        address = f"wss://{ADDRESS}:{port}{live_path(self.address)}"
        try:
            async with connect(
                address, ssl=tls, origin=Origin(f"https://{ADDRESS}:{port}"), proxy=None, ping_interval=None,
                additional_headers={"Cookie": self.cookie}, open_timeout=CONNECT_TIMEOUT, close_timeout=1,
            ) as socket:  # fmt: skip
                self.counts["connections"] += 1
                await socket.send(_first_message(self.address, self.texts[-1]))
                while "data-resync" not in (text := await _next_text(socket)):
                    if text == "waiting":
                        self.is_connected, self.trouble = False, "the console says that it waits"
                        continue
                    self.texts.append(sys.intern(text))
                    self.is_connected, self._attempts = True, 0
                    self.counts["updates"] += 1
            self.is_connected = False
            await self._reload(port, tls)
        except ConnectionClosed as closed:
            self.trouble = repr(closed)
            return closed.rcvd.code if closed.rcvd else None
        except (OSError, EOFError, WebSocketException) as error:
            self.trouble = repr(error)
        finally:
            self.is_connected = False
        return None

    async def _reload(self, port: int, tls: ssl.SSLContext) -> None:
        status, html = await self._request("GET", self.address, port, tls, RELOAD_TIMEOUT)
        if status == 200 and "</html>" in html:
            self.texts, self._attempts = [html], 0
            self.counts["reloads"] += 1
        elif 200 < status < 500:
            self.refusal = f"status {status}"

    async def _wait_for_answer(self, port: int, tls: ssl.SSLContext) -> None:
        status = 0
        while status != 204:
            await asyncio.sleep(min(MAX_RETRY_DELAY, 0.25 * 2**self._attempts) * self._chance.uniform(0.5, 1))
            self._attempts += 1
            try:
                status, _ = await self._request("HEAD", "/live/", port, tls, PROBE_TIMEOUT)
            except OSError as error:
                self.trouble = f"probe: {error!r}"
            self.counts["failed probes"] += status != 204
        await asyncio.sleep(self._chance.random() * MAX_CONNECT_DELAY if self._attempts > 2 else 0)

    async def _request(self, method: str, path: str, port: int, tls: ssl.SSLContext, seconds: float) -> tuple[int, str]:
        """Return the status and the text of the answer, for which nginx and the console have so many seconds."""
        reader, writer = await asyncio.open_connection(ADDRESS, port, ssl=tls)
        try:
            lines = (f"{method} {path} HTTP/1.0", f"Host: {ADDRESS}:{port}", f"Cookie: {self.cookie}", "", "")
            writer.write("\r\n".join(lines).encode())
            async with asyncio.timeout(seconds):
                head, _, body = (await reader.read()).decode(errors="replace").partition("\r\n\r\n")
        finally:
            writer.transport.abort()
        return int(head.split()[1]) if head else 0, body
