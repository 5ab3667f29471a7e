"""Pages with the same content are updated together. A slow one is updated separately and delays no other."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import replace

import pytest
from asgiref.sync import sync_to_async

from clusters.access import permissions
from clusters.ledger import notify, positions
from clusters.live import page_views, updates, viewers
from clusters.live.frames import local_frames
from clusters.live.hub import local_hub
from clusters.live.regions import View
from clusters.live.updates import Page
from clusters.live.viewers import Viewers, join_viewers
from tests.clusters.live.ledger_writer import LedgerWriter, role

pytestmark = pytest.mark.django_db(transaction=True)

PATIENCE_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer
Commit = Callable[..., Awaitable[int]]


class Reader:
    """A viewer that stores what it receives. A slow one refuses updates that are written immediately."""

    def __init__(self, page: Page, slow: bool = False) -> None:
        self.page, self.slow = page, slow
        self.needs_check = False
        self.received: list[str] = []
        self.written, self.notified = asyncio.Event(), asyncio.Event()

    def write(self, html: str) -> bool:
        if self.slow:
            return False
        self.received.append(html)
        self.written.set()
        return True

    def is_check_due(self) -> bool:
        return self.needs_check

    def wake(self) -> None:
        self.notified.set()


async def wait_for(event: asyncio.Event) -> None:
    async with asyncio.timeout(PATIENCE_SECONDS):
        await event.wait()
    event.clear()


@pytest.fixture
def ledger() -> LedgerWriter:
    return LedgerWriter("lab", role("alpha"))


@pytest.fixture
async def view(ledger: LedgerWriter) -> View:
    found = await sync_to_async(page_views.view_of)("/clusters/lab/roles/", permissions.EVERYTHING, "en")
    assert found is not None
    return found


@pytest.fixture
async def page(view: View) -> Page:
    return updates.restore_page(view, await sync_to_async(positions.now)(view.clusters), "")


@pytest.fixture
async def group(view: View) -> AsyncIterator[Viewers]:
    async with join_viewers(view) as found:
        yield found


@pytest.fixture
def commit(ledger: LedgerWriter) -> Commit:
    async def write(**facts: object) -> int:
        seq = await sync_to_async(ledger.write)(role("alpha", **facts))
        await notify.position_changed(ledger.id, seq)
        return seq

    return write


async def test_one_rendering_updates_all_equal_pages(group: Viewers, page: Page, commit: Commit) -> None:
    readers, rendered = [Reader(page) for _ in range(50)], local_frames().rendered
    for reader in readers:
        group.add(reader, list_pending=False)
    seq = await commit(status="failed", severity=4)
    await wait_for(readers[-1].written)
    assert {reader.page.position[0].seq for reader in readers} == {seq}
    assert local_frames().rendered == rendered + 1
    assert not any(reader.notified.is_set() for reader in readers)


@pytest.mark.slow
async def test_pages_that_connected_at_different_moments_share_their_frames(
    group: Viewers, page: Page, commit: Commit
) -> None:
    early = Reader(page)
    group.add(early, list_pending=False)
    await commit(status="failed", severity=4)
    await wait_for(early.written)
    late = Reader(replace(early.page, digests=frozenset()))
    assert late.page != early.page
    group.add(late, list_pending=False)
    await commit(status="running")
    await wait_for(late.written)
    assert late.page is early.page
    assert late.received[-1] is early.received[-1]


@pytest.mark.slow_variants
@pytest.mark.parametrize("hangs", [False, True])
async def test_pages_learn_that_the_console_waits_for_its_database(view, page, settings, monkeypatch, hangs):
    hub, is_asked, is_back = local_hub(), asyncio.Event(), asyncio.Event()
    read, settings.HEARTBEAT_SECONDS = hub._read_heads, 0.01

    async def read_when_back(clusters):
        is_asked.set()
        if not hangs and not is_back.is_set():
            raise ConnectionError("no database")
        await is_back.wait()
        return await read(clusters)

    monkeypatch.setattr("clusters.live.hub.LATE_SECONDS", 0.01 if hangs else PATIENCE_SECONDS)
    async with join_viewers(view) as group:
        monkeypatch.setattr(hub, "_read_heads", read_when_back)
        await wait_for(is_asked)  # a heartbeat that began earlier has ended
        reader = Reader(page)
        group.add(reader, list_pending=False)
        for _ in range(2):
            await wait_for(reader.written)
        assert set(reader.received) == {"waiting"}
        is_back.set()
        while reader.received[-1] == "waiting":
            await wait_for(reader.written)
        assert 'id="at"' in reader.received[-1]


@pytest.mark.slow
async def test_a_slow_page_is_updated_separately(group: Viewers, page: Page, commit: Commit) -> None:
    slow, quick = Reader(page, slow=True), Reader(page)
    group.add(slow, list_pending=False)
    group.add(quick, list_pending=False)
    await commit(status="failed", severity=4)
    await wait_for(quick.written)
    assert slow.notified.is_set()
    assert slow.page is page
    slow.slow = False
    await commit(status="running")
    await wait_for(quick.written)
    assert not slow.received


async def test_a_page_whose_permissions_changed_gets_no_updates(group: Viewers, page: Page, commit: Commit) -> None:
    changed, other = Reader(page), Reader(page)
    group.add(changed, list_pending=False)
    group.add(other, list_pending=False)
    changed.needs_check = True
    await local_hub().receive({"type": "account", "user": 1})
    assert changed.notified.is_set()
    await commit(status="failed", severity=4)
    await wait_for(other.written)
    assert not changed.received
    assert not other.notified.is_set()


@pytest.mark.slow
async def test_changes_during_the_pause_are_one_update(
    group: Viewers, page: Page, commit: Commit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(viewers, "PACE_SECONDS", 600.0)  # until the test ends the pause
    monkeypatch.setattr(viewers, "BURST_SECONDS", 0.0)
    reader = Reader(page)
    group.add(reader, list_pending=False)
    await commit(memory_mb=1)
    await wait_for(reader.written)
    for size in range(2, 5):
        seq = await commit(memory_mb=size)
    await local_hub().read(page.view.clusters)  # its notifications may still be on their way
    assert len(reader.received) == 1
    assert group._pause is not None
    group._pause.cancel()
    group._end_pause()
    await wait_for(reader.written)
    assert reader.page.position[0].seq == seq
    assert len(reader.received) == 2


@pytest.mark.slow
async def test_only_the_first_changes_after_a_quiet_moment_are_shown_without_a_pause(
    group: Viewers, page: Page, commit: Commit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(viewers, "PACE_SECONDS", 600.0)  # longer than the test waits for an update
    monkeypatch.setattr(viewers, "BURST_SECONDS", 1200.0)
    reader, loop = Reader(page), asyncio.get_running_loop()
    group.add(reader, list_pending=False)
    for size in range(1, 4):
        seq = await commit(memory_mb=size)
        while reader.page.position[0].seq < seq:
            await wait_for(reader.written)
    assert group._pause is not None
    assert group._pause.when() > loop.time() + viewers.PACE_SECONDS / 2


async def test_the_pause_begins_when_the_update_is_requested(
    group: Viewers, page: Page, commit: Commit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(viewers, "PACE_SECONDS", 600.0)  # longer than an update takes on a busy machine
    monkeypatch.setattr(viewers, "BURST_SECONDS", 0.0)
    loop, times = asyncio.get_running_loop(), []

    class TimedReader(Reader):
        def write(self, html: str) -> bool:
            times.append(loop.time())
            return super().write(html)

    reader = TimedReader(page)
    group.add(reader, list_pending=False)
    await commit(memory_mb=1)
    await wait_for(reader.written)
    assert group._pause is not None
    assert group._pause.when() < times[0] + viewers.PACE_SECONDS


@pytest.mark.slow_variants
@pytest.mark.parametrize(("took", "pause"), [(0, 0.08), (0.03, 0.05), (0.1, 0.1), (0.5, 0.15)])
def test_frames_are_requested_at_an_even_pace_unless_they_take_long(took: float, pause: float) -> None:
    assert viewers.PACE_SECONDS == 0.08
    assert viewers.pause_after(took) == pytest.approx(pause)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("took", "pause"), [(0.01, 0.07), (0.05, 0.2), (0.5, 1.0), (3, 3), (9, 5)])
def test_pages_with_several_clusters_leave_most_of_the_time_to_other_work(took: float, pause: float) -> None:
    assert viewers.pause_after(took, is_overview=True) == pytest.approx(pause)


async def test_a_heartbeat_also_reaches_a_page_that_gets_a_frame(
    group: Viewers, page: Page, ledger: LedgerWriter
) -> None:
    seq, reader = await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4)), Reader(page)
    await local_hub().read(page.view.clusters)
    local_hub().heartbeats += 1  # as during a pause of the group
    group.add(reader, list_pending=False)
    await wait_for(reader.written)
    (text,) = reader.received
    assert "Failed" in text
    last = text.rpartition('<i id="at"')[2]
    assert f':{seq}"' in last
    assert 'data-now="20' in last


@pytest.mark.slow
@pytest.mark.parametrize("changes_again", [True, False])
async def test_just_after_a_frame_a_heartbeat_waits_for_the_next_one(group, page, commit, monkeypatch, changes_again):
    monkeypatch.setattr(viewers, "BUSY_SECONDS", 600.0)  # until the test ends that time
    monkeypatch.setattr(viewers, "PENDING_LIST_SECONDS", 600.0)
    monkeypatch.setattr(viewers, "pause_after", lambda *_: 0.0)
    reader = Reader(page)
    group.add(reader, list_pending=False)
    await commit(memory_mb=1)
    await wait_for(reader.written)
    await local_hub().heartbeat()
    assert len(reader.received) == 1
    if changes_again:
        await commit(memory_mb=2)
    else:
        group._busy.cancel()
        group._end_busy()
    await wait_for(reader.written)
    assert len(reader.received) == 2
    assert 'data-now="20' in reader.received[1]


@pytest.mark.slow
async def test_a_page_that_is_behind_is_updated_without_a_notification(
    group: Viewers, page: Page, ledger: LedgerWriter
) -> None:
    seq, reader = await sync_to_async(ledger.write)(role("alpha", status="failed", severity=4)), Reader(page)
    await local_hub().read(page.view.clusters)
    group.add(reader, list_pending=False)
    await wait_for(reader.written)
    assert reader.page.position[0].seq == seq


@pytest.mark.slow
async def test_a_closed_page_gets_no_updates(group: Viewers, page: Page, commit: Commit) -> None:
    gone, stays = Reader(page), Reader(page)
    group.add(gone, list_pending=False)
    group.add(stays, list_pending=False)
    group.remove(gone)
    await commit(status="failed", severity=4)
    await wait_for(stays.written)
    assert not gone.received


async def test_a_heartbeat_sends_the_position_to_all_pages(group: Viewers, page: Page) -> None:
    readers = Reader(page), Reader(page)
    for reader in readers:
        group.add(reader, list_pending=False)
    await local_hub().heartbeat()
    ages = updates.format_ages(local_hub().ages(page.view.clusters))
    for reader in readers:
        (text,) = reader.received
        assert f'data-position="{positions.write(page.position)}"' in text
        assert f'data-seen="{ages}" data-now="20' in text


async def test_a_page_that_cannot_be_updated_is_left_to_its_own_task(
    group: Viewers, page: Page, ledger: LedgerWriter
) -> None:
    reader = Reader(page)
    group.add(reader, list_pending=False)
    await sync_to_async(ledger.begin_again)()
    await local_hub().heartbeat()
    await wait_for(reader.notified)
    assert not reader.received


async def test_a_list_that_was_not_calculated_yet_is_updated_later(
    group: Viewers, page: Page, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(viewers, "PENDING_LIST_SECONDS", 0.01)
    reader = Reader(page)  # the rows of its list are not cached, so the whole list is sent
    group.add(reader, list_pending=True)
    await wait_for(reader.written)
    assert 'id="rows"' in reader.received[0]


async def test_the_subscription_ends_with_the_last_page(view: View) -> None:
    async with join_viewers(view) as first:
        async with join_viewers(view) as second:
            assert first is second
        assert local_hub()._wakes
    assert not local_hub()._wakes
