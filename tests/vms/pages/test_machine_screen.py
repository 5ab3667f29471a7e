"""The screen of a virtual machine in the browser: tickets, other connected users, and when the connection ends."""

import json
import re
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta
from urllib.parse import urlencode

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.contrib.staticfiles import finders
from django.urls import reverse
from django.utils import timezone

from clustermgr.asgi import application
from clusters.ledger import snapshots
from clusters.models import Cluster, Grant, Operation
from tests.fixtures.pages import _browser
from tests.support import sample_cluster, screen_backend
from tests.support.vnc_server import vnc_server
from vms.domain.items import Power, VirtualMachine
from vms.models import ScreenTicket
from vms.screens import socket

pytestmark = pytest.mark.django_db(transaction=True)
PATIENCE_SECONDS = 20
FORBIDDEN = 4403
MACHINE = "dc-01"


@pytest.fixture(autouse=True)
def quick_checks(cluster, settings, monkeypatch):
    Cluster.objects.update(options={"sample": "amsterdam", "began": "2026-01-05T08:00+00:00"})
    settings.BACKEND_FACTORY = "tests.support.screen_backend.connect"
    monkeypatch.setattr(socket, "CHECK_SECONDS", 0.02)


@pytest.fixture
async def screen(monkeypatch, websockets_return_connections):
    """A machine's VNC server."""
    async with vnc_server() as vnc:
        monkeypatch.setenv(screen_backend.PORT, str(vnc.port))
        yield vnc


def request_ticket(client, role=MACHINE):
    return client.post(reverse("machine-screen-ticket", args=["ams", role])).json()["ticket"]


ticket_of = sync_to_async(request_ticket)


@asynccontextmanager
async def connected(client, ticket, role=MACHINE):
    cookies = "; ".join(f"{name}={cookie.value}" for name, cookie in client.cookies.items())
    headers = [(b"origin", b"http://localhost"), (b"cookie", cookies.encode()), (b"host", b"localhost")]
    query = urlencode({"cluster": "ams", "role": role, "ticket": ticket, "lang": "nl"})
    browser = WebsocketCommunicator(application, f"/screen/?{query}", headers=headers)
    await browser.connect(PATIENCE_SECONDS)
    yield browser
    await browser.disconnect(timeout=PATIENCE_SECONDS)


async def close_code(browser):
    while (message := await browser.receive_output(PATIENCE_SECONDS))["type"] != "websocket.close":
        pass
    return message["code"]


async def test_the_screen_is_carried_in_both_directions_and_recorded(alice, screen):
    async with connected(alice, await ticket_of(alice)) as browser:
        assert await browser.receive_from(PATIENCE_SECONDS) == b"RFB 003.008\n"
        await browser.send_to(bytes_data=b"RFB 003.008\n")
        assert await browser.receive_from(PATIENCE_SECONDS) == b"\x01\x01"
    record = await Operation.objects.aget(action="open-screen")
    assert (record.requested_by_name, record.subject_name, record.status) == ("alice", "DC-01", "succeeded")


@pytest.mark.slow
async def test_a_ticket_is_valid_once(alice, screen):
    ticket = await ticket_of(alice)
    async with connected(alice, ticket) as first:
        assert await first.receive_from(PATIENCE_SECONDS)
        async with connected(alice, ticket) as second:
            assert await close_code(second) == FORBIDDEN


async def test_a_ticket_is_valid_for_a_minute(alice, screen):
    ticket = await ticket_of(alice)
    issued = await ScreenTicket.objects.aget()
    assert timedelta(seconds=50) < issued.valid_until - timezone.now() <= timedelta(minutes=1)
    await ScreenTicket.objects.aupdate(valid_until=timezone.now())
    async with connected(alice, ticket) as browser:
        assert await close_code(browser) == FORBIDDEN


@pytest.mark.slow
async def test_a_ticket_is_valid_for_one_user_and_one_machine(alice, cluster, screen):
    ticket = await ticket_of(alice)
    dave = await sync_to_async(_browser)("dave", cluster, Grant.Tier.OPERATOR)
    async with connected(dave, ticket) as browser:
        assert await close_code(browser) == FORBIDDEN
    async with connected(alice, ticket, "dc-02") as browser:
        assert await close_code(browser) == FORBIDDEN


def test_readers_get_no_ticket(bob):
    answer = bob.post(reverse("machine-screen-ticket", args=["ams", MACHINE]))
    assert answer.status_code == 403
    assert "read-only access" in answer.json()["reason"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("end", ["permission", "session"])
async def test_the_screen_closes_when_the_permission_or_the_session_ends(alice, screen, end):
    async with connected(alice, await ticket_of(alice)) as browser:
        assert await browser.receive_from(PATIENCE_SECONDS)
        if end == "permission":
            await Grant.objects.filter(user__username="alice").aupdate(tier=Grant.Tier.READER)
        else:
            await sync_to_async(alice.session.flush)()
        assert await close_code(browser) == FORBIDDEN


@pytest.mark.slow
async def test_two_users_see_who_else_is_connected(alice, cluster, screen):
    dave = await sync_to_async(_browser)("dave", cluster, Grant.Tier.OPERATOR)
    async with connected(alice, await ticket_of(alice)) as first, connected(dave, await ticket_of(dave)) as second:
        for browser, other in ((first, "dave"), (second, "alice")):
            while not isinstance(text := await browser.receive_from(PATIENCE_SECONDS), str):
                pass
            assert json.loads(text) == {"viewers": [other]}


async def test_a_refusal_is_explained_in_the_language_of_the_page(alice, screen, settings):
    settings.BACKEND_FACTORY = "clustermgr.server.backend_table.connect"
    async with connected(alice, await ticket_of(alice)) as browser:
        assert "gesimuleerde" in json.loads(await browser.receive_from(PATIENCE_SECONDS))["reason"].lower()
        assert await close_code(browser) == socket.ENDED


def page_of(client, role=MACHINE):
    return client.get(reverse("machine-screen", args=["ams", role])).content.decode()


@pytest.mark.slow
def test_menus_and_the_page_say_why_a_reader_cannot_connect(alice, bob):
    menus = [client.get(reverse("menu", args=["ams", "role", MACHINE])).content.decode() for client in (alice, bob)]
    links = [re.search(r'<button[^>]*id="menu-item-open-screen"[^>]*>', menu)[0] for menu in menus]
    assert reverse("machine-screen", args=["ams", MACHINE]) in links[0]
    assert 'aria-disabled="true"' in links[1]
    assert 'data-state="refused"' in page_of(bob)
    assert "You cannot connect to this VM console" in page_of(bob)


def test_other_roles_have_no_screen(alice):
    assert "menu-item-open-screen" not in alice.get(reverse("menu", args=["ams", "node", "ams-hv01"])).content.decode()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("power", "shown"),
    [("running", "Press Ctrl+Alt+Delete"), ("paused", "DC-01 is paused"), ("saved", "DC-01 is saved"), ("off", "off")],
)
def test_simulated_machines_show_a_picture_of_their_state(cluster, alice, power, shown):
    machine = snapshots.current(cluster.pk).state.find(VirtualMachine, MACHINE)
    sample_cluster.store(cluster, instead=(replace(machine, power=Power(power)),))
    page = page_of(alice)
    assert 'data-state="simulated"' in page
    assert shown in page


@pytest.mark.slow
def test_the_page_names_the_command_that_installs_novnc(cluster, alice, monkeypatch):
    info = snapshots.current(cluster.pk).state.cluster
    sample_cluster.store(cluster, instead=(replace(info, traits=()),))
    monkeypatch.setattr(finders, "find", lambda name: None)
    assert "installnovnc</code>" in page_of(alice)
    assert "machinescreen.js" not in page_of(alice)
