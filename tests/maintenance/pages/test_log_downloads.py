"""The download of the logs of all nodes: what the zip file contains, what the page says, and how it ends."""

import asyncio
import codecs
import io
import random
import zipfile
from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clustermgr.maintenance.domain.log_downloads import DownloadStage, file_name
from clustermgr.maintenance.services.logs import collector, downloads, sending
from clusters.contract.backend import Unreachable
from clusters.contract.log_sources import LogPart
from clusters.domain.messages import say
from clusters.ledger import ledger
from clusters.models import Blob, Grant, LogEntry, Operation
from clusters.presenters.current_state import snapshot_of

PAGE, PROGRESS, CANCEL = (f"/clusters/ams/logs/{end}" for end in ("", "progress/", "cancel/"))
NOISE = random.Random(1).randbytes(100_000)
in_threads = pytest.mark.django_db(transaction=True)


class Nodes:
    """A LogSource that follows a script for each node. Other nodes never stop sending."""

    def __init__(self):
        self.scripts, self.reading, self.parts, self.is_closed = {}, set(), 0, False

    async def read(self, node, minutes, received):
        self.reading.add(node)
        try:
            for step in self.scripts.get(node, iter(lambda: LogPart("cluster.log", NOISE), None)):
                if isinstance(step, Exception):
                    raise step
                self.parts += 1
                await (step.wait() if isinstance(step, asyncio.Event) else received(step))
        finally:
            self.reading.remove(node)

    async def close(self):
        self.is_closed = True


@pytest.fixture
def nodes(monkeypatch):
    source = Nodes()
    monkeypatch.setattr(sending, "source_of", lambda cluster, language: source)
    monkeypatch.setattr(sending, "REPORT_SECONDS", 0.01)
    return source


@sync_to_async
def begin(cluster):
    return downloads.begin(cluster, 60, User.objects.get(username="alice"), timezone.now())


@sync_to_async
def latest(cluster):
    return downloads.latest(cluster, timezone.now())


@sync_to_async
def text_of(client):
    return client.get(PAGE).content.decode()


def results():
    return [(row.status, row.message.get("code")) for row in Operation.objects.order_by("pk")]


async def files_of(chunks):
    with zipfile.ZipFile(io.BytesIO(b"".join([chunk async for chunk in chunks]))) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


@in_threads
async def test_a_simulated_cluster_gives_the_events_of_the_period(alice, cluster):
    now = (await sync_to_async(snapshot_of)(cluster)).at
    for text, minutes in (("recent event", 10), ("old event", 20)):
        at = now - timedelta(minutes=minutes)
        await LogEntry.objects.acreate(
            cluster=cluster, seq=1, at=at, level=3, code=1069, node="ams-hv01", text=text, native_id=text
        )
    response = await sync_to_async(alice.post)(PAGE, {"minutes": " 15 "})
    assert response["Content-Disposition"].startswith('attachment; filename="ams-logs-')
    assert response["X-Accel-Buffering"] == "no"  # otherwise the server keeps in memory what the browser has not read
    files = await files_of(response.streaming_content)
    assert b"ERR   [1069] recent event\r\n" in files["AMS-HV01/cluster.log"]
    assert b"old event" not in files["AMS-HV01/cluster.log"]
    assert b"recent event" not in files["AMS-HV02/cluster.log"]
    assert (await Operation.objects.aget(action="download-logs")).requested_by_name == "alice"
    assert await sync_to_async(results)() == [("succeeded", None)]
    assert "The zip file was sent." in await text_of(alice)


@in_threads
async def test_missing_and_cut_logs_are_named_in_the_file_and_on_the_page(alice, cluster, nodes):
    download, lost = await begin(cluster), Unreachable(say("logs-simulated-node-down", node="<i>"))
    names = [logs.node for logs in download.nodes]
    nodes.scripts = {name: [LogPart("../a.log", b"12", 3), LogPart("../a.log", b"3", 3)] for name in names}
    wide = codecs.BOM_UTF16_LE + "begins".encode("utf-16-le")
    nodes.scripts |= {names[1]: [lost], names[2]: [LogPart("a.log", wide, 5000), lost], names[3]: []}
    files = await files_of(sending.chunks(cluster, download, "en"))
    assert files[f"{names[0]}/_a.log"] == b"123"
    assert b"does not respond" in files[f"{names[1]}/MISSING.txt"]
    assert "the logs of this node are incomplete" in files[f"{names[2]}/a.log"].decode("utf-16")
    assert b"Incomplete (1 KB of 5 KB)" in files[f"{names[2]}/INCOMPLETE.txt"]
    assert b"returned no log file" in files[f"{names[3]}/MISSING.txt"]
    result, page = f"missing or incomplete: {', '.join(names[1:4])}.", await text_of(alice)
    assert result in files["SUMMARY.txt"].decode()
    assert result in page
    assert "&lt;i&gt; is down" in page
    assert nodes.is_closed


@in_threads
async def test_nodes_wait_for_a_slow_browser_and_stop_when_it_has_gone(alice, cluster, nodes, monkeypatch):
    monkeypatch.setattr(collector, "MAX_NODES", 2)
    chunks = sending.chunks(cluster, await begin(cluster), "en")
    for _ in range(4):
        await anext(chunks)
    while DownloadStage.SENDING not in {logs.stage for logs in (await latest(cluster)).nodes}:
        pass
    assert (len(nodes.reading), nodes.parts) == (2, 4)
    await chunks.aclose()
    assert (nodes.reading, nodes.is_closed) == (set(), True)
    assert "cancelled in the browser" in await text_of(alice)
    assert await sync_to_async(results)() == [("cancelled", "logs-browser-gone")]


@pytest.mark.slow_variants
@in_threads
@pytest.mark.parametrize(
    "code", ["logs-cancelled", "cancelled-by-user", "logs-permission-ended", "logs-browser-stalled"]
)
async def test_a_download_ends_although_the_browser_does_not_read(alice, cluster, nodes, code, monkeypatch):
    download = await begin(cluster)
    chunks = sending.chunks(cluster, download, "en")
    await anext(chunks), await anext(chunks)
    if code == "logs-cancelled":
        await sync_to_async(alice.post)(CANCEL, {"download": download.token})
    elif code == "cancelled-by-user":
        await sync_to_async(alice.post)(reverse("cancel", args=["ams", (await Operation.objects.aget()).key]))
    elif code == "logs-permission-ended":
        await Grant.objects.aupdate(tier=Grant.Tier.READER)
    else:
        monkeypatch.setattr(sending, "STALLED_SECONDS", 0)
    while not nodes.is_closed:
        await latest(cluster)
    with pytest.raises(sending.Interrupted, match=code):
        await files_of(chunks)
    assert ((await latest(cluster)).failure.code, nodes.reading) == (code, set())
    assert await sync_to_async(results)() == [("cancelled" if "cancelled" in code else "failed", code)]


@in_threads
async def test_a_proxy_gets_bytes_while_all_nodes_prepare_their_logs(alice, cluster, nodes, monkeypatch):
    monkeypatch.setattr(sending, "SILENCE_SECONDS", 0.001)
    download, is_ready = await begin(cluster), asyncio.Event()
    nodes.scripts = {logs.node: [is_ready, LogPart("a.log", b"123")] for logs in download.nodes}

    async def after_three_single_bytes():
        single = 0
        async for chunk in sending.chunks(cluster, download, "en"):
            single += len(chunk) == 1
            if single == 3:
                is_ready.set()
            yield chunk

    assert (await files_of(after_three_single_bytes()))["AMS-HV01/a.log"] == b"123"


def test_a_second_download_waits_until_the_first_has_ended_with_its_console(alice, cluster):
    downloads.begin(cluster, 60, User.objects.get(username="alice"), timezone.now() + timedelta(seconds=20))
    assert b"alice is already downloading" in alice.post(PAGE, {"minutes": "60"}).content
    assert Operation.objects.filter(action="download-logs").count() == 1
    Blob.objects.update(at=timezone.now() - downloads.SEEN_FOR)
    assert b"The console stopped during the download." in alice.get(PAGE).content
    assert alice.post(PAGE, {"minutes": "60"}).streaming
    assert results() == [("failed", "logs-console-stopped"), ("running", None)]


def test_the_operation_runs_without_the_controller_until_the_download_is_abandoned(alice, cluster):
    now = timezone.now()
    downloads.begin(cluster, 60, User.objects.get(username="alice"), now)
    downloads.end_abandoned(now + downloads.SEEN_FOR / 2)
    assert (ledger.open_operations(cluster.pk), results()) == ((), [("running", None)])
    assert "Request cluster logs" in alice.get("/clusters/ams/operations/").content.decode()
    downloads.end_abandoned(now + downloads.SEEN_FOR)
    assert results() == [("failed", "logs-console-stopped")]
    assert "The console stopped during the download." in alice.get("/clusters/ams/operations/").content.decode()


def test_an_operation_ends_if_its_download_is_no_longer_stored(alice, cluster):
    downloads.begin(cluster, 60, User.objects.get(username="alice"), timezone.now())
    Blob.objects.filter(name=downloads.NAME).delete()
    downloads.end_abandoned(timezone.now())
    assert results() == [("failed", "logs-console-stopped")]


def test_wrong_periods_and_readers_get_no_logs(alice, bob, cluster):
    for minutes in ("", "0", "-5", "soon", "43201"):
        assert b"The period is not valid." in alice.post(PAGE, {"minutes": minutes}).content
    assert not Operation.objects.filter(action="download-logs").exists()
    download = downloads.begin(cluster, 60, User.objects.get(username="alice"), timezone.now())
    answers = bob.post(PAGE, {"minutes": "60"}), bob.get(PROGRESS), bob.post(CANCEL, {"download": download.token})
    assert [answer.status_code for answer in answers] == [403] * 3
    assert download.token not in bob.get(PAGE).content.decode()


@pytest.mark.parametrize(
    ("name", "taken", "expected"),
    [
        ("N1", [], "N1"), ("..", [], "_"), ("C:\\a/b\n", [], "C__a_b_"), ("nul.log", [], "_nul.log"),
        ("Knöten", [], "Knöten"), ("n1", ["N1", "2-n1"], "3-n1"),
    ],
)  # fmt: skip
def test_names_from_nodes_are_no_paths(name, taken, expected):
    assert file_name(name, taken) == expected
