"""What a running process does with a database, a static file, a page or a notification of another version."""

import asyncio
from datetime import timedelta
from io import BytesIO
from types import SimpleNamespace

import pytest
from django.utils import timezone

from clustermgr.server.metrics.rendering import render
from clustermgr.server.middleware.versions import OTHER_VERSION, SameVersionOnly
from clustermgr.server.upgrades import registry, shared_files, stored_format, watch
from clustermgr.server.upgrades.stored_format import Difference
from clustermgr.server.upgrades.version import own_version
from clusters.ledger import lease
from clusters.live.hub import Hub
from clusters.models import StaticFile
from clusters.operations import services
from tests.clusters.pages.test_hostile_names import HOSTILE, dangerous_markup
from tests.server.upgrades.conftest import other_process

NEWER = Difference(unknown=("clusters.0003_third",))
SHEET = "clusters/css/frame/base.0123456789ab.css"


@pytest.fixture(autouse=True)
def slow_computer(monkeypatch, settings):
    monkeypatch.setattr(registry, "ALIVE", timedelta(minutes=5))
    settings.LEASE_SECONDS = 600


async def test_work_is_suspended_while_the_database_has_another_format(monkeypatch):
    found, events, reports = [Difference()], asyncio.Queue(), []
    monkeypatch.setattr(watch, "WATCH_SECONDS", 0)
    monkeypatch.setattr(watch, "_mismatch", Difference())
    monkeypatch.setattr(watch, "difference", lambda: found[0])
    monkeypatch.setattr(registry, "report_alive", lambda address, controls: reports.append(controls))
    monkeypatch.setattr(registry, "report_stopped", lambda: reports.append("stopped"))

    async def work():
        events.put_nowait("began")
        try:
            await asyncio.Event().wait()
        finally:
            events.put_nowait("ended")

    pages_ended = asyncio.Event()
    running = asyncio.create_task(watch.Watch(work, pages_ended.set).run())
    async with asyncio.timeout(120):
        assert await events.get() == "began"
        found[0] = NEWER
        assert await events.get() == "ended"
        await pages_ended.wait()
        assert reports[-1] is False
        found[0] = Difference()
        assert await events.get() == "began"
        running.cancel()
        await asyncio.wait({running})
    assert (events.get_nowait(), reports[-1]) == ("ended", "stopped")


def test_a_process_with_a_newer_database_says_so_everywhere(admin_client, monkeypatch):
    assert admin_client.get("/health/").status_code == 200
    monkeypatch.setattr(watch, "_mismatch", NEWER)
    assert admin_client.get("/health/").text == "not ok\n"
    for response in (admin_client.get("/"), admin_client.post("/accounts/logout/"), admin_client.get("/api/v1/me")):
        assert response.status_code == 503
        assert "The database was upgraded for a newer version." in response.text
    assert response.json()["code"] == "api-unavailable"


@pytest.mark.parametrize(
    ("query", "mismatch", "expected"),
    [
        ("page=/", Difference(), ["passed on"]),
        ("version=OWN", Difference(), ["passed on"]),
        ("version=0.9", Difference(), ["websocket.accept", OTHER_VERSION]),
        ("version=OWN", NEWER, [OTHER_VERSION]),
    ],
)
async def test_only_pages_of_the_same_version_get_updates(monkeypatch, query, mismatch, expected):
    monkeypatch.setattr(watch, "_mismatch", mismatch)
    sent = []

    async def inner(*_):
        sent.append("passed on")

    async def send(message):
        sent.append(message.get("code", message["type"]))

    scope = {"query_string": query.replace("OWN", own_version().replace("+", "%2B")).encode()}
    await SameVersionOnly(inner)(scope, lambda: asyncio.sleep(0), send)
    assert sent == expected


async def test_notifications_of_a_newer_version_are_ignored():
    hub = Hub()
    await hub.receive({"type": "of-a-newer-version"})
    assert hub.permissions_version(1) == Hub().permissions_version(1)
    await hub.receive({"type": "account", "user": 1, "new-field": True})
    assert hub.permissions_version(1) != Hub().permissions_version(1)


def test_a_shared_file_is_served_until_a_week_after_its_version(db, client, settings, monkeypatch):
    settings.REDIS_URL = "redis://127.0.0.1"
    storage = SimpleNamespace(hashed_files={"clusters/css/frame/base.css": SHEET}, open=lambda name: BytesIO(b"p{}"))
    monkeypatch.setattr(shared_files, "staticfiles_storage", storage)
    shared_files.share()
    response = client.get(f"/static/{SHEET}")
    assert (response.content, response["Content-Type"]) == (b"p{}", "text/css; charset=utf-8")
    assert "immutable" in response["Cache-Control"]
    for hashed_files, status in (({"clusters/css/frame/base.css": SHEET}, 200), ({}, 404)):
        StaticFile.objects.update(used_at=timezone.now() - timedelta(days=8))
        storage.hashed_files = hashed_files
        shared_files.share()
        assert client.get(f"/static/{SHEET}").status_code == status


@pytest.mark.slow
def test_superusers_see_each_process_with_its_version_and_clusters(admin_client):
    own = stored_format.own_format()
    controller = other_process(stored_format=own, computer=HOSTILE)
    lease.acquire(services.add_cluster("ams", HOSTILE, "simulator").pk, controller.name, lease.clock())
    other_process(name="pages", stored_format=own, version="1.0+new", controls=False, address="http://a/")
    other_process(seconds_ago=301, name="restarted", version="0.1+gone", address="http://a/")
    other_process(seconds_ago=301, name="failed", computer="web-3")
    other_process(name="outdated", computer="web-4")
    page = admin_client.get("/health/details/").text
    texts = ("Controls 1 cluster: ", "Only serves pages.", "Not responding", "Replace it.", "Several versions")
    assert [page.count(text) for text in (*texts, "Version 1.0+new", "0.1+gone")] == [1, 1, 1, 1, 1, 1, 0]
    assert dangerous_markup(page) == []


def test_the_metric_counts_running_processes_by_version(db):
    for name, seconds_ago in (("one", 0), ("two", 0), ("failed", 301)):
        other_process(seconds_ago, name=name, computer=name)
    line = 'clustermgr_processes{stored_format="1-old",version="0.9+abc"} 2.0'
    assert line in render(timezone.now(), with_roles=False).splitlines()
