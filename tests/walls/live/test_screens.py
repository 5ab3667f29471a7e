"""The websocket of a screen: its key opens only its wall, and revoking it closes the page."""

from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone
from pytest_django.fixtures import Settings

from clustermgr.alerts.models import Silence
from clustermgr.walls.models import Screen, Wall
from clustermgr.walls.services import pairing, screens, settings
from clusters.ledger import notify
from clusters.live import consumers
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.clusters.live.simulated_browser import Browser
from tests.clusters.live.test_sockets import PATIENCE_SECONDS, Connect, closed, connect, next_message

pytestmark = pytest.mark.django_db(transaction=True)
__all__ = ("connect",)


@pytest.fixture
def ledger() -> LedgerWriter:
    return LedgerWriter("lab", role("alpha"))


@pytest.fixture
def wall(ledger: LedgerWriter) -> Wall:
    return Wall.objects.create(name="Room", slug="room")


@pytest.fixture
def screen(wall: Wall) -> Browser:
    return Browser(pair(wall), "/wall/room/")


def pair(wall: Wall) -> Client:
    client = Client()
    client.post("/wall/")
    code = pairing.find(pairing.PairingCode.objects.get().code, "192.0.2.1", timezone.now())
    root, _ = User.objects.get_or_create(username="root", is_superuser=True)
    pairing.approve(code, wall, "Door", root, timezone.now())
    return client


async def opened(connect: Connect, browser: Browser) -> WebsocketCommunicator:
    """Connect the page of a screen, and wait until it shows that."""
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    return socket


async def test_a_screen_receives_changes_of_its_wall(ledger: LedgerWriter, screen: Browser, connect: Connect) -> None:
    socket = await connect(screen)
    await socket.connect(PATIENCE_SECONDS)
    seq = await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4))
    await notify.position_changed(ledger.id, seq)
    assert "wall-" in await next_message(socket, f':{seq}"')


@pytest.mark.slow
async def test_revoking_a_screen_closes_its_page(screen: Browser, connect: Connect) -> None:
    socket = await opened(connect, screen)
    await sync_to_async(screens.revoke)(await Screen.objects.aget(), timezone.now())
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_deleting_a_wall_closes_its_pages(wall: Wall, screen: Browser, connect: Connect) -> None:
    socket = await opened(connect, screen)
    await sync_to_async(settings.delete)(wall)
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_new_settings_load_the_wall_again(wall: Wall, screen: Browser, connect: Connect) -> None:
    socket = await opened(connect, screen)
    await Wall.objects.aupdate(masked=True)
    await sync_to_async(settings.update_screens)(wall)
    assert await next_message(socket, "resync") == consumers.RESYNC


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("page", ["/clusters/lab/roles/", "/", "/wall/other/", "/clusters/lab/"])
async def test_the_key_of_a_screen_opens_no_other_page(screen: Browser, connect: Connect, page: str) -> None:
    await Wall.objects.acreate(name="Other", slug="other")
    socket = await connect(screen, page=page)
    await socket.connect(PATIENCE_SECONDS)
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_each_screen_has_its_own_limit_of_open_pages(
    wall: Wall, screen: Browser, connect: Connect, settings: Settings
) -> None:
    settings.SOCKETS_PER_PERSON = 1
    other = await sync_to_async(lambda: Browser(pair(wall), "/wall/room/"))()
    for browser in (screen, other):
        socket = await connect(browser)
        await socket.connect(PATIENCE_SECONDS)
        assert 'id="at"' in await next_message(socket, "at")
    socket = await connect(screen)
    await socket.connect(PATIENCE_SECONDS)
    assert await closed(socket) == consumers.TOO_MANY_PAGES


@pytest.mark.slow
async def test_an_open_wall_shows_planned_work_until_it_is_removed(
    ledger: LedgerWriter, screen: Browser, connect: Connect
) -> None:
    socket = await opened(connect, screen)
    end = timezone.now() + timedelta(hours=1)
    silence = await Silence.objects.acreate(cluster=ledger.cluster, begins_at=end, ends_at=end, reason="New firmware")
    assert "New firmware" in await next_message(socket, "wall-answer")
    await silence.adelete()
    assert "New firmware" not in await next_message(socket, "wall-answer")


@pytest.mark.slow
async def test_all_open_screens_share_the_write_of_when_they_were_last_seen(
    wall: Wall, screen: Browser, connect: Connect
) -> None:
    others = [await sync_to_async(lambda: Browser(pair(wall), "/wall/room/"))() for _ in range(2)]
    for browser in others:
        await opened(connect, browser)
    first, second, expired = [row async for row in Screen.objects.order_by("pk")]
    before = timezone.now()
    await Screen.objects.aupdate(seen_at=before - timedelta(minutes=2))
    await Screen.objects.filter(pk=expired.pk).aupdate(access_until=before)
    await opened(connect, screen)
    assert [row.pk async for row in Screen.objects.filter(seen_at__gte=before)] == [first.pk, second.pk]
    assert (await Screen.objects.aget(pk=expired.pk)).access_until == before
