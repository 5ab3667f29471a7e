"""The hub: one subscription for each process, which notifies its websockets."""

import asyncio
from collections.abc import AsyncIterator, Iterable

import pytest
from channels.layers import InMemoryChannelLayer, get_channel_layer
from pytest_django import Settings

from clusters.ledger import notify
from clusters.ledger.positions import LedgerMark
from clusters.live.hub import Heads, Hub

PATIENCE_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer


class CountedPositions:
    """The positions of clusters. Records which of them the hub reads."""

    def __init__(self) -> None:
        self.marks = {7: LedgerMark(7, "first", 1042), 8: LedgerMark(8, "first", 5)}
        self.reads: list[tuple[int, ...]] = []

    async def read(self, clusters: Iterable[int]) -> Heads:
        requested = tuple(clusters)
        self.reads.append(requested)
        return {cluster: self.marks[cluster] for cluster in requested}, {}


class Socket:
    """A websocket that waits for notifications."""

    def __init__(self) -> None:
        self.notified = asyncio.Event()

    async def wait(self) -> None:
        async with asyncio.timeout(PATIENCE_SECONDS):
            await self.notified.wait()
        self.notified.clear()


@pytest.fixture(autouse=True)
def same_history(monkeypatch: pytest.MonkeyPatch) -> None:
    """Clear the histories: clusters of other tests have the same ids."""
    monkeypatch.setattr("clusters.ledger.snapshots.epoch", lambda cluster_id: "first")


@pytest.fixture
def stored() -> CountedPositions:
    return CountedPositions()


@pytest.fixture
async def hub(stored: CountedPositions) -> AsyncIterator[Hub]:
    hub = Hub(stored.read)
    yield hub
    for wake in tuple(hub._wakes):
        await hub.unwatch(wake)


async def test_the_current_positions_are_known_from_the_beginning(hub: Hub) -> None:
    await hub.watch((8, 7), Socket().notified.set)
    assert hub.position((8, 7)) == (LedgerMark(8, "first", 5), LedgerMark(7, "first", 1042))


async def test_a_notification_reaches_only_pages_of_that_cluster(hub: Hub) -> None:
    seven, eight = Socket(), Socket()
    await hub.watch((7,), seven.notified.set)
    await hub.watch((8,), eight.notified.set)
    await notify.position_changed(7, 1043)
    await seven.wait()
    assert hub.position((7,)) == (LedgerMark(7, "first", 1043),)
    assert not eight.notified.is_set()


async def test_a_change_while_a_page_connects_is_noticed(hub: Hub, stored: CountedPositions) -> None:
    """Its notification arrives when the old position was read from the database, but is not known to the hub yet."""
    read = hub._read_heads

    async def read_slowly(clusters: Iterable[int]) -> Heads:
        heads = await read(clusters)
        hub._read_heads = read
        stored.marks[7] = LedgerMark(7, "first", 1043)
        await hub.receive({"type": "advanced", "cluster": 7, "seq": 1043, "epoch": "first"})
        return heads

    hub._read_heads = read_slowly
    await hub.watch((7,), Socket().notified.set)
    assert hub.position((7,)) == (LedgerMark(7, "first", 1043),)


async def test_many_websockets_need_one_subscription(hub: Hub, settings: Settings) -> None:
    settings.CHANNEL_LAYERS = {"default": {"BACKEND": "channels.layers.InMemoryChannelLayer"}}
    for _ in range(500):
        await hub.watch((7,), Socket().notified.set)
    layer = get_channel_layer()
    assert isinstance(layer, InMemoryChannelLayer)
    assert len(layer.groups[notify.group(7)]) == 1


async def test_repeated_notifications_need_no_queries(hub: Hub, stored: CountedPositions) -> None:
    await hub.watch((7,), Socket().notified.set)
    requested = len(stored.reads)
    for _ in range(1000):
        await hub.receive({"type": "advanced", "cluster": 7, "seq": 1042})
    assert len(stored.reads) == requested


async def test_late_notifications_do_not_decrease_a_position(hub: Hub) -> None:
    await hub.watch((7,), Socket().notified.set)
    await hub.receive({"type": "advanced", "cluster": 7, "seq": 1050})
    await hub.receive({"type": "advanced", "cluster": 7, "seq": 1049})
    assert hub.position((7,)) == (LedgerMark(7, "first", 1050),)


async def test_the_heartbeat_finds_missed_changes_with_one_query(hub: Hub, stored: CountedPositions) -> None:
    sockets = [Socket() for _ in range(20)]
    for socket in sockets:
        await hub.watch((7, 8), socket.notified.set)
    stored.marks[7], stored.reads = LedgerMark(7, "first", 1099), []
    await hub.heartbeat()
    assert hub.position((7, 8))[0].seq == 1099
    assert stored.reads == [(7, 8)]


async def test_a_new_history_replaces_a_higher_position(hub: Hub, stored: CountedPositions) -> None:
    await hub.watch((7,), Socket().notified.set)
    stored.marks[7] = LedgerMark(7, "second", 3)
    await hub.heartbeat()
    assert hub.position((7,)) == (LedgerMark(7, "second", 3),)


async def test_withdrawn_permissions_are_notified_immediately(hub: Hub) -> None:
    socket, before = Socket(), hub.permission_changes
    await hub.watch((7,), socket.notified.set)
    await notify.permissions_changed(7)
    await socket.wait()
    assert hub.permission_changes == before + 1


async def test_the_subscription_ends_with_the_last_page(hub: Hub, settings: Settings) -> None:
    settings.CHANNEL_LAYERS = {"default": {"BACKEND": "channels.layers.InMemoryChannelLayer"}}
    socket = Socket()
    await hub.watch((7,), socket.notified.set)
    await hub.unwatch(socket.notified.set)
    layer = get_channel_layer()
    assert isinstance(layer, InMemoryChannelLayer)
    assert notify.group(7) not in layer.groups
    assert not hub._tasks


async def test_added_and_removed_clusters_are_notified_to_all_pages(hub: Hub) -> None:
    seven, none, before = Socket(), Socket(), hub.permission_changes
    await hub.watch((7,), seven.notified.set)
    await hub.watch((), none.notified.set)
    await notify.clusters_changed()
    await seven.wait()
    await none.wait()
    assert hub.permission_changes == before + 1


async def test_a_notification_of_another_history_is_checked_in_the_database(hub: Hub, stored: CountedPositions) -> None:
    await hub.watch((7,), Socket().notified.set)
    await hub.receive({"type": "advanced", "cluster": 7, "seq": 90000, "epoch": "of another console"})
    assert hub.position((7,)) == (LedgerMark(7, "first", 1042),)
    await hub.receive({"type": "advanced", "cluster": 7, "seq": 1043, "epoch": "first"})
    assert hub.position((7,)) == (LedgerMark(7, "first", 1043),)


class UnreachableLayer(InMemoryChannelLayer):
    """A Redis server that refuses connections, or accepts them and does not respond."""

    hangs = False

    async def group_add(self, group: str, channel: str) -> None:
        await self._fail()

    async def group_send(self, group: str, message: object) -> None:
        await self._fail()

    async def _fail(self) -> None:
        if self.hangs:
            await asyncio.Event().wait()
        raise ConnectionError("no Redis")


@pytest.mark.parametrize("hangs", [False, True])
async def test_pages_connect_while_redis_is_unreachable(
    hub: Hub, stored: CountedPositions, settings: Settings, monkeypatch: pytest.MonkeyPatch, hangs: bool
) -> None:
    monkeypatch.setattr(UnreachableLayer, "hangs", hangs)
    monkeypatch.setattr("clusters.live.hub.JOIN_SECONDS", 0.01)
    settings.CHANNEL_LAYERS = {"default": {"BACKEND": "tests.clusters.live.test_hub.UnreachableLayer"}}
    await hub.watch((7,), Socket().notified.set)
    stored.marks[7] = LedgerMark(7, "first", 1050)
    await hub.heartbeat()
    assert hub.position((7,)) == (LedgerMark(7, "first", 1050),)


class SlowLayer(InMemoryChannelLayer):
    """A Redis server that is unreachable at first, and later responds when the test allows it."""

    def __init__(self, **options: object) -> None:
        super().__init__(**options)
        self.is_unreachable, self.requested, self.may_respond = True, asyncio.Event(), asyncio.Event()

    async def group_add(self, group: str, channel: str) -> None:
        if self.is_unreachable:
            raise ConnectionError("no Redis")
        self.requested.set()
        await self.may_respond.wait()
        await super().group_add(group, channel)


async def test_a_page_that_connects_while_redis_returns_is_updated(
    hub: Hub, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("clusters.live.hub.JOIN_SECONDS", PATIENCE_SECONDS)
    settings.HEARTBEAT_SECONDS = 0.001
    settings.CHANNEL_LAYERS = {"default": {"BACKEND": "tests.clusters.live.test_hub.SlowLayer"}}
    await hub.watch((7,), Socket().notified.set)
    layer = get_channel_layer()
    layer.is_unreachable = False
    async with asyncio.timeout(PATIENCE_SECONDS):
        await layer.requested.wait()
        connecting = asyncio.ensure_future(hub.watch((8,), Socket().notified.set))
        await asyncio.sleep(0)
        layer.may_respond.set()
        await connecting
    assert {notify.group(7), notify.group(8)} <= layer.groups.keys()


async def test_an_unreachable_redis_delays_a_request_only_briefly(
    settings: Settings, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(UnreachableLayer, "hangs", True)
    monkeypatch.setattr("clusters.ledger.notify.SEND_SECONDS", 0.01)
    settings.CHANNEL_LAYERS = {"default": {"BACKEND": "tests.clusters.live.test_hub.UnreachableLayer"}}
    async with asyncio.timeout(PATIENCE_SECONDS):
        for _ in range(1000):
            await notify.position_changed(7, 1043)
    assert len([line for line in caplog.messages if "does not answer" in line]) <= 2
