"""A websocket is refused without access, and closed when the access or the session ends."""

import asyncio
from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone

from clusters.access import sessions
from clusters.ledger import notify
from clusters.live import consumers
from clusters.live.hub import local_hub
from clusters.models import Grant
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.clusters.live.simulated_browser import Browser
from tests.clusters.live.socket_messages import PATIENCE_SECONDS, closed, next_message, writable
from tests.clusters.live.test_sockets import Connect, browser, connect, ledger, reader

__all__ = ["browser", "connect", "ledger", "reader"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.slow
async def test_a_user_who_is_not_signed_in_is_refused(ledger: LedgerWriter, browser: Browser, connect: Connect) -> None:
    browser.client = Client()
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_a_user_without_access_is_refused(browser: Browser, connect: Connect, reader: User) -> None:
    await Grant.objects.all().adelete()
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    assert await closed(socket) == consumers.FORBIDDEN


async def test_withdrawing_access_closes_the_websocket_immediately(
    ledger: LedgerWriter, browser: Browser, connect: Connect
) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await Grant.objects.all().adelete()
    await notify.permissions_changed(ledger.id)
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_withdrawing_access_during_an_update_closes_the_websocket_before_the_next_heartbeat(
    ledger: LedgerWriter, browser: Browser, connect: Connect
) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    beats, seq = local_hub().heartbeats, await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4))
    await notify.position_changed(ledger.id, seq)
    await next_message(socket, "data-name")
    await Grant.objects.all().adelete()
    await notify.permissions_changed(ledger.id)
    assert await closed(socket) == consumers.FORBIDDEN
    assert local_hub().heartbeats == beats


@pytest.mark.slow
async def test_a_lost_notification_does_not_keep_the_websocket_open(
    browser: Browser, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(consumers, "CHECK_SECONDS", 0)
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await Grant.objects.all().adelete()
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_changes_of_other_accounts_do_not_check_the_permissions_again(
    ledger: LedgerWriter, browser: Browser, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    socket = await connect(browser)
    written = writable(socket)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    monkeypatch.setattr(consumers, "find_view", None)
    await sync_to_async(User.objects.create_user)("carol")
    seq = await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4))
    await notify.position_changed(ledger.id, seq)
    async with asyncio.timeout(PATIENCE_SECONDS):
        while f':{seq}"' not in await written.get():
            pass


@pytest.mark.slow
async def test_signing_out_closes_the_websocket(ledger: LedgerWriter, browser: Browser, connect: Connect) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await sync_to_async(browser.client.logout)()
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_ending_a_session_in_another_browser_closes_its_websockets(
    browser: Browser, connect: Connect, reader: User
) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await sync_to_async(sessions.end_others)(reader, "the key of another")
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_changing_the_password_closes_the_websockets_of_other_sessions(
    ledger: LedgerWriter, browser: Browser, connect: Connect, reader: User
) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    reader.set_password("another one entirely")
    await reader.asave()
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_disabling_a_user_closes_the_websockets_immediately(
    browser: Browser, connect: Connect, reader: User
) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    reader.is_active = False
    await reader.asave()
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_an_expired_session_closes_the_websocket(
    ledger: LedgerWriter, browser: Browser, connect: Connect
) -> None:
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    await Session.objects.aupdate(expire_date=timezone.now())
    await notify.permissions_changed(ledger.id)
    assert await closed(socket) == consumers.FORBIDDEN


@pytest.mark.slow
async def test_an_open_websocket_does_not_extend_the_session(browser: Browser, connect: Connect) -> None:
    soon = timezone.now() + timedelta(minutes=5)
    await Session.objects.aupdate(expire_date=soon)
    socket = await connect(browser)
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    assert (await Session.objects.aget()).expire_date == soon
