"""The websocket of a page through the whole ASGI application: origin, heartbeats, updates and closing."""

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import suppress
from urllib.parse import urlencode

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.contrib.auth.models import User
from django.test import Client
from pytest_django.fixtures import Settings

from clustermgr.asgi import application
from clusters.domain.items import ClusterInfo
from clusters.ledger import notify
from clusters.live import consumers
from clusters.live.hub import local_hub
from clusters.live.viewers import BURST_SECONDS, PACE_SECONDS, PENDING_LIST_SECONDS
from clusters.models import Cluster, Grant
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.clusters.live.simulated_browser import Browser
from tests.clusters.live.socket_messages import PATIENCE_SECONDS, closed, next_message, writable

ROLES = "/clusters/lab/roles/"
pytestmark = pytest.mark.django_db(transaction=True)

Connect = Callable[..., Awaitable[WebsocketCommunicator]]


class PageCommunicator(WebsocketCommunicator):
    """Sends its first message as soon as it is connected, as a page does."""

    def __init__(self, path, headers, message):
        super().__init__(application, path, headers=headers)
        self._message = message

    async def connect(self, *arguments):
        answer = await super().connect(*arguments)
        if answer[0]:
            await self.send_input({"type": "websocket.receive", "text": self._message})
        return answer


@pytest.fixture
def ledger() -> LedgerWriter:
    return LedgerWriter("lab", role("alpha"))


@pytest.fixture
def reader(ledger: LedgerWriter) -> User:
    bob = User.objects.create_user("bob")
    Grant.objects.create(user=bob, cluster=ledger.cluster, tier=Grant.Tier.READER)
    return bob


@pytest.fixture
def browser(reader: User) -> Browser:
    client = Client()
    client.force_login(reader)
    return Browser(client, ROLES)


@pytest.fixture
async def connect(websockets_return_connections: None) -> AsyncIterator[Connect]:
    opened: list[WebsocketCommunicator] = []

    async def open_socket(browser: Browser, origin: str = "http://localhost", **changes: str) -> WebsocketCommunicator:
        query = {"page": browser.address, "lang": "en", "at": browser.position, "list": browser.token, "open": ""}
        query |= changes
        shown = {name: query.pop(name) for name in consumers.IN_MESSAGE}
        message = query.pop("message", json.dumps(shown))
        cookies = "; ".join(f"{name}={cookie.value}" for name, cookie in browser.client.cookies.items())
        headers = [(b"origin", origin.encode()), (b"cookie", cookies.encode()), (b"host", b"localhost")]
        socket = PageCommunicator(f"/live/?{urlencode(query)}", headers, message)
        opened.append(socket)
        return socket

    yield open_socket
    for socket in opened:
        with suppress(asyncio.CancelledError):  # otherwise a failed test would stop the clean-up, and others would fail
            await socket.disconnect()


@pytest.mark.slow
async def test_a_current_page_gets_only_its_position(browser: Browser, connect: Connect) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    assert str(await socket.receive_from(PATIENCE_SECONDS)).startswith('<i id="at"')
    assert await socket.receive_nothing(timeout=0.3)


@pytest.mark.slow_variants
@pytest.mark.parametrize("message", ["", "[]", '{"at": ""}'])
async def test_a_first_message_without_a_position_closes_the_page(browser, connect, message):
    socket = await connect(browser, message=message)
    await socket.connect(PATIENCE_SECONDS)
    assert await closed(socket) == consumers.FAILED


async def test_a_page_with_too_many_clusters_is_told_so(browser, connect, monkeypatch):
    monkeypatch.setattr(consumers, "MAX_CLUSTERS", 0)
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    assert await closed(socket) == consumers.TOO_MANY_CLUSTERS


@pytest.mark.slow
async def test_a_change_is_sent(ledger: LedgerWriter, browser: Browser, connect: Connect) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    seq = await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4))
    await notify.position_changed(ledger.id, seq)
    browser.apply(await next_message(socket, "data-name"))
    assert "Failed" in browser.rows[0].text()
    assert browser.position.endswith(f":{seq}")


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("is_open", [False, True])
async def test_lines_below_closed_clusters_are_not_sent(reader: User, browser: Browser, connect, is_open):
    other = await sync_to_async(LedgerWriter)("other", role("alpha"))
    await Grant.objects.acreate(user=reader, cluster=other.cluster, tier=Grant.Tier.READER)
    await sync_to_async(browser.load)()
    await sync_to_async(other.write)(ClusterInfo("self", "other"), role("alpha", status="failed", severity=4))
    socket = await connect(browser, open=str(other.id) if is_open else "")
    await socket.connect(PATIENCE_SECONDS)
    html = await next_message(socket, 'id="tree-other"')
    assert ("tone-crit" in html, 'id="tree-other-roles"' in html) == (True, is_open)


@pytest.mark.slow
async def test_a_page_is_updated_when_it_connects(ledger: LedgerWriter, browser: Browser, connect: Connect) -> None:
    await sync_to_async(ledger.write)(role("beta"))
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    browser.apply(await next_message(socket, "data-append"))
    assert browser.names == ["alpha", "beta"]


@pytest.mark.slow
async def test_a_page_that_is_behind_gets_the_processor_use(ledger, browser, connect):
    await sync_to_async(ledger.write)(role("beta"))
    socket = await connect(browser, use="1")
    written = writable(socket)
    await socket.connect(PATIENCE_SECONDS)
    texts = [await asyncio.wait_for(written.get(), consumers.CHECK_SECONDS / 2) for _ in range(2)]
    assert [text.startswith("use ") for text in sorted(texts)] == [False, True]


@pytest.mark.slow
async def test_a_page_that_is_behind_is_updated_by_its_group(
    ledger: LedgerWriter, browser: Browser, connect: Connect
) -> None:
    await sync_to_async(ledger.write)(role("beta"))
    socket = await connect(browser)
    written = writable(socket)  # only the group writes in this way
    await socket.connect(PATIENCE_SECONDS)
    while "beta" not in browser.names:
        browser.apply(await asyncio.wait_for(written.get(), PATIENCE_SECONDS))
    assert browser.names == ["alpha", "beta"]


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("is_behind", [False, True])
async def test_the_first_message_says_whether_the_page_is_behind(ledger, browser, connect, is_behind):
    if is_behind:
        await sync_to_async(ledger.write)(role("beta"))
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    assert ("data-behind" in await socket.receive_from(PATIENCE_SECONDS)) is is_behind


@pytest.mark.slow
async def test_many_changes_are_a_few_updates(ledger: LedgerWriter, browser: Browser, connect: Connect) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    began = asyncio.get_running_loop().time()
    for number in range(50):
        seq = await sync_to_async(ledger.write)(role("alpha", memory_mb=1024 * number))
        await notify.position_changed(ledger.id, seq)
    frames = 0
    while not browser.position.endswith(f":{seq}"):
        browser.apply(str(await socket.receive_from(timeout=PATIENCE_SECONDS)))
        frames += 1
    assert "49" in browser.rows[0].text()
    took = asyncio.get_running_loop().time() - began
    # As many as the pace allows, however slow the commits are. Lists that were not calculated yet have their own pace.
    assert frames <= 2 + (took + BURST_SECONDS) / PACE_SECONDS + took / PENDING_LIST_SECONDS


@pytest.mark.slow
async def test_a_page_with_an_unknown_position_must_reload(browser: Browser, connect: Connect) -> None:
    for at in ("", "nonsense", "7:first:1", browser.position.replace("first", "other")):
        socket = await connect(browser, at=at)
        await socket.connect(PATIENCE_SECONDS)
        assert await next_message(socket, "data-resync")
        assert await closed(socket) == consumers.LOAD_AGAIN


@pytest.mark.slow
async def test_every_heartbeat_repeats_the_position(browser: Browser, connect: Connect) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    first = await next_message(socket, "at")
    await local_hub().heartbeat()
    # Only the time of the server differs.
    assert (await next_message(socket, "at")).partition(" data-now")[0] == first.partition(" data-now")[0]


@pytest.mark.slow
async def test_adding_a_cluster_reloads_the_page(
    ledger: LedgerWriter, browser: Browser, connect: Connect, reader: User
) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    other = await Cluster.objects.acreate(slug="other", name="OTHER", backend="simulator")
    await Grant.objects.acreate(user=reader, cluster=other, tier=Grant.Tier.READER)
    await notify.permissions_changed(ledger.id)
    assert await next_message(socket, "data-resync")


@pytest.mark.slow
async def test_a_page_of_another_site_is_refused(browser: Browser, connect: Connect) -> None:
    socket = await connect(browser, origin="http://evil.example")
    connected, _ = await socket.connect(PATIENCE_SECONDS)
    assert not connected


@pytest.mark.slow
async def test_a_page_of_another_port_is_refused(browser: Browser, connect: Connect) -> None:
    socket = await connect(browser, origin="http://localhost:9999")
    connected, _ = await socket.connect(PATIENCE_SECONDS)
    assert not connected


@pytest.mark.slow
async def test_a_page_of_a_trusted_origin_is_accepted(browser: Browser, connect: Connect, settings: Settings) -> None:
    settings.CSRF_TRUSTED_ORIGINS = ["https://localhost:8443"]
    socket = await connect(browser, origin="https://localhost:8443")
    connected, _ = await socket.connect(PATIENCE_SECONDS)
    assert connected


@pytest.mark.slow
async def test_an_address_without_live_updates_is_refused(browser: Browser, connect: Connect) -> None:
    socket = await connect(browser, page="/admin/")
    await socket.connect(PATIENCE_SECONDS)
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_messages_of_a_browser_are_ignored(browser: Browser, connect: Connect) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await socket.send_to(text_data='{"do": "live-migrate"}')
    assert await socket.receive_nothing(timeout=0.2)


async def test_a_closed_websocket_frees_its_memory(browser: Browser, connect: Connect) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await socket.disconnect()
    assert not local_hub()._wakes


@pytest.mark.slow
async def test_an_update_is_rendered_once_for_equal_pages(
    ledger: LedgerWriter, browser: Browser, connect: Connect
) -> None:
    from clusters.live.frames import local_frames

    sockets = [await connect(browser) for _ in range(5)]
    for socket in sockets:
        await socket.connect(PATIENCE_SECONDS)
        await next_message(socket, "at")
    rendered = local_frames().rendered
    seq = await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4))
    await notify.position_changed(ledger.id, seq)
    frames = {await next_message(socket, "data-name") for socket in sockets}
    assert len(frames) == 1
    assert local_frames().rendered == rendered + 1


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("is_fast", [True, False])
async def test_updates_are_written_immediately_to_a_fast_browser(
    is_fast: bool, ledger: LedgerWriter, browser: Browser, connect: Connect
) -> None:
    socket = await connect(browser)
    written = writable(socket, is_fast)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    seq = await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4))
    await notify.position_changed(ledger.id, seq)
    async with asyncio.timeout(PATIENCE_SECONDS):
        browser.apply(await written.get() if is_fast else await next_message(socket, "data-name"))
    assert browser.position.endswith(f":{seq}")


@pytest.mark.slow
async def test_no_update_is_written_after_access_was_withdrawn(
    ledger: LedgerWriter, browser: Browser, connect: Connect
) -> None:
    socket = await connect(browser)
    written = writable(socket)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await Grant.objects.all().adelete()
    await notify.permissions_changed(ledger.id)
    assert await closed(socket) == consumers.FORBIDDEN
    assert written.empty()


@pytest.mark.slow
async def test_the_number_of_websockets_per_user_is_limited(
    browser: Browser, connect: Connect, settings: Settings
) -> None:
    settings.SOCKETS_PER_PERSON = 2
    sockets = [await connect(browser) for _ in range(3)]
    for socket in sockets:
        await socket.connect(PATIENCE_SECONDS)
    for socket in sockets[:2]:
        await next_message(socket, "at")
    assert await closed(sockets[2]) == consumers.TOO_MANY_PAGES
    await sockets[0].disconnect()
    another = await connect(browser)
    await another.connect(PATIENCE_SECONDS)
    assert await next_message(another, "at")
