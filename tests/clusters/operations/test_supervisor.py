"""The controllers of all clusters in one process: started automatically, and independent of each other."""

import asyncio
import threading
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest
from channels.db import database_sync_to_async as in_thread
from channels.layers import get_channel_layer
from django.contrib.auth.models import User
from django.db import OperationalError
from django.utils import timezone
from pytest_django.fixtures import Settings

from clusters.contract.backend import Answer, Backend, Observation, Question
from clusters.domain.commands import Command, MoveRole
from clusters.domain.operations import OPEN, Status
from clusters.ledger import lease, ledger, notify, processes
from clusters.models import Cluster, Inquiry, Ledger, Node, Operation
from clusters.operations import connections, inquiries, retention, services, sharing, supervisor
from clusters.operations.supervisor import Supervisor
from tests.support.fake_cluster import FakeBackend, FakeCluster

pytestmark = pytest.mark.django_db(transaction=True)

ENGINES: dict[str, FakeCluster] = {}
PATIENCE_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer


class RunningCluster(FakeBackend):
    """A cluster whose time passes with each observation."""

    observation_hangs = asyncio.Event()
    submitted = asyncio.Event()
    forecast_hangs = asyncio.Event()
    forecast_requested = asyncio.Event()

    async def submit(self, key: str, command: Command) -> None:
        await super().submit(key, command)
        self.submitted.set()

    async def ask(self, question: Question) -> Answer:
        self.forecast_requested.set()
        if self.forecast_hangs.is_set():
            await asyncio.Event().wait()
        return await super().ask(question)

    async def observe(self, cursor: str) -> Observation:
        if self.observation_hangs.is_set():
            await asyncio.Event().wait()
        self.engine.tick()
        return replace(await super().observe(cursor), interval_s=0)


def connect(cluster: Cluster) -> Backend:
    """Return one cluster for each name; the cluster named broken has none."""
    if cluster.slug == "broken":
        raise OSError("no such file")
    return RunningCluster(ENGINES.setdefault(cluster.slug, FakeCluster(owners={"web01": "n1"})))


@pytest.fixture(autouse=True)
def fast_controllers(settings: Settings) -> None:
    ENGINES.clear()
    RunningCluster.observation_hangs, RunningCluster.submitted = asyncio.Event(), asyncio.Event()
    RunningCluster.forecast_hangs, RunningCluster.forecast_requested = asyncio.Event(), asyncio.Event()
    settings.BACKEND_FACTORY = "tests.clusters.operations.test_supervisor.connect"
    settings.CONTROLLER_POLL_SECONDS = 0.05


@asynccontextmanager
async def running_supervisor() -> AsyncIterator[Supervisor]:
    """Run a supervisor during the block."""
    controllers = Supervisor()
    running = asyncio.create_task(controllers.run())
    try:
        yield controllers
    finally:
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)


@asynccontextmanager
async def notifications_of(cluster: Cluster) -> AsyncIterator[str]:
    """Return a channel that receives the notifications of this cluster."""
    layer = get_channel_layer()
    assert layer is not None
    channel = await layer.new_channel()
    await layer.group_add(notify.group(cluster.pk), channel)
    yield channel
    await layer.group_discard(notify.group(cluster.pk), channel)


async def wait_for_end(operation: Operation, channel: str) -> Operation:
    """Return the operation when it has ended. Only notifications of the cluster cause another look."""
    layer = get_channel_layer()
    assert layer is not None
    async with asyncio.timeout(PATIENCE_SECONDS):
        while (current := await Operation.objects.aget(pk=operation.pk)).status in OPEN:
            await layer.receive(channel)
    return current


async def test_pages_check_their_clusters_when_one_is_added_but_not_when_a_process_starts(cluster, monkeypatch):
    monkeypatch.setattr(notify, "clusters_changed", told := AsyncMock())
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        told.assert_not_called()
        added = await in_thread(services.add_cluster)("second", "Second", "pretend")
        async with notifications_of(added) as channel:
            await wait_for_commit(added, channel)
        told.assert_called_once()


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("holder", "polls"), [("another", False), (processes.own_name(), True), ("", True)], ids=["other", "own", "free"]
)
async def test_a_request_for_a_cluster_of_another_process_causes_no_poll(monkeypatch, holder: str, polls: bool) -> None:
    layer, watched = AsyncMock(), Supervisor()
    layer.receive.side_effect = [{"type": "work", "cluster": 7}, TimeoutError]  # which ends its hour
    monkeypatch.setattr(supervisor, "get_channel_layer", lambda: layer)
    await watched._share({7: sharing.Holder(holder)})
    await watched._receive()
    assert watched._notified.is_set() == polls


@pytest.mark.slow
async def test_a_new_cluster_is_controlled_automatically(cluster: Cluster, alice: User) -> None:
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        operation = await in_thread(services.request)(cluster, MoveRole("web01", "n2"), alice)
        assert (await wait_for_end(operation, channel)).status == Status.SUCCEEDED
    assert ENGINES["lab"].owners["web01"] == "n2"


async def test_an_error_of_one_cluster_does_not_affect_others(cluster: Cluster) -> None:
    await in_thread(services.add_cluster)("broken", "Broken", "pretend")
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
    assert await Node.objects.filter(cluster=cluster).aexists()


async def test_a_failed_round_is_repeated(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    errors = iter([OperationalError("the database is away")] * 2)
    read_clusters = supervisor._read_clusters

    def fail_at_first() -> dict[int, supervisor.Head]:
        for error in errors:
            raise error
        return read_clusters()

    monkeypatch.setattr(supervisor, "_read_clusters", fail_at_first)
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
    assert next(errors, None) is None


@pytest.mark.slow
async def test_a_failed_clean_up_does_not_end_the_controller(
    cluster: Cluster, alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fails(cluster_id: int, now: object) -> None:
        raise OperationalError("the disk is full")

    monkeypatch.setattr(retention, "delete_old_records", fails)
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        operation = await in_thread(services.request)(cluster, MoveRole("web01", "n2"), alice)
        assert (await wait_for_end(operation, channel)).status == Status.SUCCEEDED
        assert (await Ledger.objects.aget(cluster=cluster)).term == 1


@pytest.mark.slow
async def test_a_cluster_is_controlled_again_after_the_disk_was_full(
    cluster: Cluster, alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The controller fails, and cannot even release its lease."""
    loop, is_full, has_failed = asyncio.get_running_loop(), threading.Event(), asyncio.Event()
    release, commit = lease.release, ledger.commit

    def release_if_possible(cluster_id: int, term: int) -> None:
        if is_full.is_set():
            loop.call_soon_threadsafe(has_failed.set)
            raise OperationalError("database or disk is full")
        release(cluster_id, term)

    def commit_if_possible(*arguments: Any) -> int | None:
        if is_full.is_set():
            raise OperationalError("database or disk is full")
        return commit(*arguments)

    monkeypatch.setattr(lease, "release", release_if_possible)
    monkeypatch.setattr(ledger, "commit", commit_if_possible)
    monkeypatch.setattr(supervisor, "RETRY_SECONDS_AFTER_ERROR", 0.01)
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        is_full.set()
        operation = await in_thread(services.request)(cluster, MoveRole("web01", "n2"), alice)
        async with asyncio.timeout(PATIENCE_SECONDS):
            await has_failed.wait()
        is_full.clear()
        assert (await wait_for_end(operation, channel)).status == Status.SUCCEEDED
        assert (await Ledger.objects.aget(cluster=cluster)).term == 2


async def test_leases_are_released_at_the_end(cluster: Cluster) -> None:
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        assert (await Ledger.objects.aget(cluster=cluster)).lease_holder
    assert not (await Ledger.objects.aget(cluster=cluster)).lease_holder


async def test_two_processes_do_not_control_the_same_cluster(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    acquire, terms = lease.acquire, []
    loop, both_tried = asyncio.get_running_loop(), asyncio.Event()

    def record(*arguments: Any) -> int | None:
        terms.append(acquire(*arguments))
        if len(terms) == 2:
            loop.call_soon_threadsafe(both_tried.set)
        return terms[-1]

    monkeypatch.setattr(lease, "acquire", record)
    async with running_supervisor(), running_supervisor(), asyncio.timeout(PATIENCE_SECONDS):
        await both_tried.wait()
        # Before one of them ends, because the other one then takes over.
        assert set(terms) == {1, None}


@pytest.mark.slow
async def test_a_lost_lease_restarts_the_controller_of_its_cluster_alone(cluster: Cluster) -> None:
    other = await in_thread(services.add_cluster)("other", "Other", "pretend")
    async with notifications_of(cluster) as channel, notifications_of(other) as second, running_supervisor():
        await wait_for_commit(cluster, channel)
        await wait_for_commit(other, second)
        await in_thread(lease.revoke)(cluster.pk)
        async with asyncio.timeout(PATIENCE_SECONDS):
            while not (await Ledger.objects.aget(cluster=cluster)).lease_holder:
                pass
        assert [ledger.term async for ledger in Ledger.objects.order_by("cluster")] == [3, 1]


async def test_a_forecast_is_answered_by_another_process(cluster: Cluster, alice: User) -> None:
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        await in_thread(inquiries.request_forecast)(cluster, (MoveRole("web01", "n2"),), alice, timezone.now())
        async with asyncio.timeout(PATIENCE_SECONDS):
            while not (inquiry := await Inquiry.objects.aget()).error:
                pass
    reason = inquiries.failure_reason(inquiry, timezone.now())
    assert reason.code == "request-not-supported"


@pytest.mark.slow
async def test_a_forecast_that_hangs_delays_no_operation(cluster: Cluster, alice: User) -> None:
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        RunningCluster.forecast_hangs.set()
        await in_thread(inquiries.request_forecast)(cluster, (MoveRole("web01", "n2"),), alice, timezone.now())
        async with asyncio.timeout(PATIENCE_SECONDS):
            await RunningCluster.forecast_requested.wait()
        operation = await in_thread(services.request)(cluster, MoveRole("web01", "n2"), alice)
        assert (await wait_for_end(operation, channel)).status == Status.SUCCEEDED


async def wait_for_commit(cluster: Cluster, channel: str) -> None:
    """Wait until the first commit is notified."""
    layer = get_channel_layer()
    assert layer is not None
    async with asyncio.timeout(PATIENCE_SECONDS):
        while not (await Ledger.objects.aget(cluster=cluster)).seq:
            await layer.receive(channel)


@pytest.mark.slow
async def test_an_operation_does_not_wait_for_an_observation_that_hangs(cluster: Cluster, alice: User) -> None:
    async with notifications_of(cluster) as channel, running_supervisor():
        await wait_for_commit(cluster, channel)
        RunningCluster.observation_hangs.set()
        operation = await in_thread(services.request)(cluster, MoveRole("web01", "n2"), alice)
        async with asyncio.timeout(PATIENCE_SECONDS):
            await RunningCluster.submitted.wait()
    assert ENGINES["lab"].received == [operation.key]


@pytest.mark.slow
async def test_an_idle_cluster_is_given_to_a_process_that_has_fewer(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(supervisor, "READ_PROCESSES_SECONDS", 0)
    monkeypatch.setattr(sharing, "WAIT_SECONDS", PATIENCE_SECONDS)
    watched = await in_thread(services.add_cluster)("watched", "Watched", "pretend")
    loop, release, is_released = asyncio.get_running_loop(), lease.release, asyncio.Event()

    def note_release(cluster_id: int, term: int) -> None:
        release(cluster_id, term)
        loop.call_soon_threadsafe(is_released.set)

    monkeypatch.setattr(lease, "release", note_release)
    async with notifications_of(cluster) as one, notifications_of(watched) as other, running_supervisor():
        await wait_for_commit(cluster, one)
        await wait_for_commit(watched, other)
        async with connections.shared_backend(watched), asyncio.timeout(PATIENCE_SECONDS):
            monkeypatch.setattr(sharing, "running_controllers", lambda: frozenset({"another"}))
            await is_released.wait()
            assert connections.CONTROLLED.keys() == {watched.pk}
