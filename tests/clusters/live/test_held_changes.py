"""Pages get the changes of other clusters together, and those of their own cluster immediately."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator

import pytest

from clusters.ledger.positions import LedgerMark
from clusters.live import held_changes
from clusters.live.hub import Hub
from tests.clusters.live.test_hub import CountedPositions, Socket

OWN, OTHER = 7, 8
LOADED = (LedgerMark(OWN, "first", 1042), LedgerMark(OTHER, "first", 5))


class Watching:
    """A hub, and a page of one cluster that has the other one in its tree."""

    def __init__(self) -> None:
        self.stored, self.wakes = CountedPositions(), 0
        self.hub = Hub(self.stored.read)

    def wake(self) -> None:
        self.wakes += 1

    async def commit(self, cluster: int, seq: int, **more: bool) -> None:
        await self.hub.receive({"type": "advanced", "cluster": cluster, "seq": seq, "epoch": "first", **more})

    def next_numbers(self, at: tuple[LedgerMark, ...] = LOADED) -> list[int]:
        return [mark.seq for mark in self.hub.next_position(at, {OTHER})]


@pytest.fixture
async def page(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Watching]:
    monkeypatch.setattr(held_changes, "HOLD_SECONDS", 3600)
    page = Watching()
    await page.hub.watch((OWN, OTHER), page.wake, {OTHER})
    yield page
    for wake in tuple(page.hub._wakes):
        await page.hub.unwatch(wake)


async def test_only_the_first_change_of_another_cluster_is_shown_immediately(page: Watching) -> None:
    for seq in (6, 7, 8):
        await page.commit(OTHER, seq)
    assert (page.wakes, page.next_numbers()) == (1, [1042, 6])


async def test_changes_of_the_own_cluster_are_never_held(page: Watching) -> None:
    for cluster, seq in ((OTHER, 6), (OTHER, 7), (OWN, 1043), (OWN, 1044)):
        await page.commit(cluster, seq)
    assert (page.wakes, page.next_numbers()) == (3, [1044, 6])


async def test_held_changes_follow_without_a_further_notification(
    page: Watching, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(held_changes, "HOLD_SECONDS", 0.01)
    socket = Socket()
    await page.hub.watch((OWN, OTHER), socket.notified.set, {OTHER})
    await page.commit(OTHER, 6)
    await page.commit(OTHER, 7)
    socket.notified.clear()
    await socket.wait()
    assert page.next_numbers() == [1042, 7]


async def test_progress_of_another_cluster_waits_for_its_next_other_change(page: Watching) -> None:
    for seq in (6, 7):
        await page.commit(OTHER, seq, progress=True)
    assert (page.wakes, page.next_numbers()) == (0, [1042, 5])
    await page.commit(OTHER, 8)
    assert (page.wakes, page.next_numbers()) == (1, [1042, 8])


async def test_progress_of_the_own_cluster_is_shown_immediately(page: Watching) -> None:
    await page.commit(OWN, 1043, progress=True)
    assert (page.wakes, page.next_numbers()) == (1, [1043, 5])


async def test_progress_after_a_lost_notification_does_not_wait(page: Watching) -> None:
    await page.commit(OTHER, 7, progress=True)
    assert (page.wakes, page.next_numbers()) == (1, [1042, 7])


async def test_a_heartbeat_releases_progress(page: Watching) -> None:
    await page.commit(OTHER, 6, progress=True)
    page.stored.marks[OTHER] = LedgerMark(OTHER, "first", 6)
    await page.hub.heartbeat()
    assert page.next_numbers() == [1042, 6]


async def test_a_heartbeat_releases_all_changes(page: Watching) -> None:
    await page.commit(OTHER, 6)
    page.stored.marks[OTHER] = LedgerMark(OTHER, "first", 9)  # its notification was lost
    await page.hub.heartbeat()
    assert page.next_numbers() == [1042, 9]


@pytest.mark.parametrize("mark", [LedgerMark(OTHER, "first", 7), LedgerMark(OTHER, "second", 1)])
async def test_a_page_that_was_loaded_meanwhile_does_not_go_back(page: Watching, mark: LedgerMark) -> None:
    for seq in (6, 7, 8):
        await page.commit(OTHER, seq)
    assert page.next_numbers((LOADED[0], mark)) == [1042, 8]


async def test_a_notification_arrives_while_a_page_leaves(page: Watching, monkeypatch: pytest.MonkeyPatch) -> None:
    wakes = Counter[str]()
    await page.hub.watch((OTHER,), lambda: wakes.update(["stays"]))

    async def leave_slowly(name: str) -> None:
        await asyncio.sleep(0)
        await page.commit(OTHER, 6)

    monkeypatch.setattr(page.hub, "_leave_group", leave_slowly)
    await page.hub.unwatch(page.wake)
    assert (page.wakes, wakes["stays"]) == (0, 1)
