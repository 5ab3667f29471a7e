"""The controller carries out each operation once, and stores its result."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

import pytest
from channels.db import database_sync_to_async as in_thread
from django.contrib.auth.models import User

from clusters.contract.backend import Observation
from clusters.domain.commands import Command, MoveRole, PauseNode, ShutDownNode
from clusters.domain.messages import say
from clusters.domain.operations import Phase, Status
from clusters.domain.state import State
from clusters.ledger import lease, ledger, notify, snapshots
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.lease import LeaseLost
from clusters.models import Claim, Cluster, Ledger, Operation, Source, Transition
from clusters.operations import services
from clusters.operations.controller import Controller
from clusters.operations.decisions import MAX_SILENCE
from clusters.presenters.pages.tree import cluster_item
from tests.fixtures.ledger import NOON
from tests.support.fake_cluster import STEPS_OF_A_MOVE, FakeBackend, FakeCluster

pytestmark = pytest.mark.django_db(transaction=True)

PATIENCE_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer


class ControlledCluster:
    """A cluster, its controller and a clock that the test moves."""

    def __init__(self, cluster: Cluster, user: User) -> None:
        self.cluster, self.user = cluster, user
        self.engine = FakeCluster(owners={"web01": "n1", "web02": "n2"})
        self.backend = FakeBackend(self.engine)
        self.now = NOON
        self.writes = DeferredWrites()
        self.controller = self.new_controller()

    def new_controller(self) -> Controller:
        """Return the controller of the next process, after the lease has expired."""
        self.now += timedelta(minutes=1)
        term = lease.acquire(self.cluster.pk, "test", self.now)
        ledger = Ledger.objects.get(cluster=self.cluster)
        return Controller(
            self.cluster.pk, self.backend, term or 0, ledger.cursor, self.clock, self.writes, self.stopwatch
        )

    def clock(self) -> datetime:
        return self.now

    def stopwatch(self) -> float:
        """Return the same time always: after slow recordings, the next one would be later."""
        return 0.0

    async def steps(self, count: int, seconds: float = 1) -> None:
        """Observe that many times, one second apart."""
        for _ in range(count):
            self.engine.tick(seconds)
            self.now += timedelta(seconds=seconds)
            await self.controller.step()

    async def request(self, command: MoveRole | ShutDownNode) -> Operation:
        return await in_thread(services.request)(self.cluster, command, self.user)

    async def reload(self, operation: Operation) -> Operation:
        return await Operation.objects.aget(pk=operation.pk)


@pytest.fixture
def controlled(cluster: Cluster, alice: User) -> ControlledCluster:
    controlled = ControlledCluster(cluster, alice)
    asyncio.run(controlled.steps(1))
    return controlled


async def test_an_operation_is_carried_out(controlled: ControlledCluster) -> None:
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.steps(STEPS_OF_A_MOVE + 2)
    ended = await controlled.reload(operation)
    assert (ended.status, ended.progress, controlled.engine.owners["web01"]) == (Status.SUCCEEDED, 100, "n3")
    assert ended.ended_at is not None
    assert not await Claim.objects.aexists()


@pytest.mark.thorough
async def test_a_notification_of_progress_leaves_the_tree_as_it_is(controlled, monkeypatch):
    await controlled.request(MoveRole("web01", "n3"))
    trees, same_as_before = [await in_thread(cluster_item)(controlled.cluster)], {True: [], False: []}

    async def note(cluster_id, seq, is_progress):
        trees.append(await in_thread(cluster_item)(controlled.cluster))
        same_as_before[is_progress].append(trees[-1] == trees[-2])

    monkeypatch.setattr(notify, "position_changed", note)
    await controlled.steps(STEPS_OF_A_MOVE + 2)
    assert set(same_as_before[True]) == {True}
    assert False in same_as_before[False]


@pytest.mark.slow
async def test_the_history_names_the_operation_of_a_move(controlled: ControlledCluster) -> None:
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.steps(STEPS_OF_A_MOVE + 2)
    moved = await Transition.objects.select_related("operation").aget()
    assert (moved.before, moved.after, moved.cause, moved.operation) == ("n1", "n3", "user", operation)


async def test_an_unchanged_cluster_needs_no_sequence_numbers(controlled: ControlledCluster) -> None:
    await controlled.steps(5)
    assert (await Ledger.objects.aget()).seq == 1


@pytest.mark.slow
async def test_a_cancellation_is_sent_to_the_cluster(controlled: ControlledCluster) -> None:
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.steps(2)
    await in_thread(services.cancel)(operation, controlled.user)
    await controlled.steps(3)
    assert (await controlled.reload(operation)).status == Status.CANCELLED
    assert controlled.engine.owners["web01"] == "n1"


async def test_an_operation_that_is_cancelled_in_the_queue_never_starts(controlled: ControlledCluster) -> None:
    operation = await controlled.request(MoveRole("web01", "n3"))
    await in_thread(services.cancel)(operation, controlled.user)
    await controlled.steps(2)
    assert (await controlled.reload(operation)).status == Status.CANCELLED
    assert not controlled.engine.received


@pytest.mark.slow
async def test_nodes_that_are_selected_together_are_drained_in_turn(controlled: ControlledCluster) -> None:
    ask = in_thread(services.request)
    drains = [
        await ask(controlled.cluster, PauseNode(node, drain=True), controlled.user, batch="b") for node in ("n1", "n2")
    ]
    await controlled.steps(2)
    assert [(await controlled.reload(drain)).status for drain in drains] == [Status.RUNNING, Status.QUEUED]
    await controlled.steps(STEPS_OF_A_MOVE)
    assert [(await controlled.reload(drain)).status for drain in drains] == [Status.SUCCEEDED, Status.RUNNING]


async def test_a_refused_operation_fails_with_the_reason_of_the_cluster(controlled: ControlledCluster) -> None:
    controlled.backend.refusal = say("no-possible-owner")
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.steps(3)
    ended = await controlled.reload(operation)
    assert (ended.status, ended.message["code"]) == (Status.FAILED, "no-possible-owner")


async def test_operations_and_cancellations_do_not_wait_for_an_observation(controlled: ControlledCluster) -> None:
    await controlled.steps(1)
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.controller.process(None)
    await controlled.steps(1)
    await in_thread(services.cancel)(operation, controlled.user)
    await controlled.controller.process(None)
    await controlled.controller.step()
    assert controlled.engine.works[operation.key].phase is Phase.CANCELLED


@pytest.mark.slow
async def test_another_controller_continues_operations_in_progress(controlled: ControlledCluster) -> None:
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.steps(2)
    controlled.controller = await in_thread(controlled.new_controller)()
    await controlled.steps(STEPS_OF_A_MOVE)
    assert (await controlled.reload(operation)).status == Status.SUCCEEDED
    assert controlled.engine.received == [operation.key]


@pytest.mark.slow
async def test_a_controller_without_the_lease_sends_no_commands(controlled: ControlledCluster) -> None:
    earlier = controlled.controller
    controlled.controller = await in_thread(controlled.new_controller)()
    await controlled.request(MoveRole("web01", "n3"))
    with pytest.raises(LeaseLost):
        await earlier.step()
    assert not controlled.engine.received


@pytest.mark.slow
async def test_a_command_that_must_not_be_repeated_is_not_sent_again(controlled: ControlledCluster) -> None:
    """The earlier controller may have ended between storing and sending the command."""
    operation = await controlled.request(ShutDownNode("n1"))
    await controlled.steps(1)
    controlled.engine.works.clear()
    controlled.controller = await in_thread(controlled.new_controller)()
    await controlled.steps(2)
    ended = await controlled.reload(operation)
    assert (ended.status, ended.message["code"]) == (Status.UNKNOWN, "outcome-unknown")
    assert len(controlled.engine.received) == 1


async def test_the_last_state_of_an_unreachable_cluster_is_kept_and_marked(controlled: ControlledCluster) -> None:
    await controlled.steps(1)
    controlled.backend.is_unreachable = True
    await controlled.steps(1)
    source = await Source.objects.aget()
    snapshot = await in_thread(snapshots.current)(controlled.cluster.pk)
    assert (source.error["code"], source.failing_since) == ("timeout", controlled.now)
    assert len(snapshot.state.nodes()) == 3


@pytest.mark.slow
async def test_the_quorum_of_an_unreachable_cluster_becomes_unknown(controlled: ControlledCluster) -> None:
    await controlled.steps(1)
    controlled.backend.is_unreachable = True
    await controlled.steps(20)
    assert (await in_thread(snapshots.current)(controlled.cluster.pk)).state.cluster.has_quorum is None
    controlled.backend.is_unreachable = False
    await controlled.steps(1)
    assert (await in_thread(snapshots.current)(controlled.cluster.pk)).state.cluster.has_quorum is True
    assert (await Source.objects.aget()).error == {}


@pytest.mark.slow
async def test_operations_on_a_cluster_that_stays_unreachable_are_lost(controlled: ControlledCluster) -> None:
    """The clock of the console decides, also for a controller that has never reached the cluster."""
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.steps(1)
    controlled.backend.is_unreachable = True
    await controlled.steps(1)
    controlled.now += MoveRole.time_limit + MAX_SILENCE - timedelta(minutes=5)
    await controlled.steps(1)
    assert (await controlled.reload(operation)).status == Status.RUNNING
    controlled.now += timedelta(minutes=5)
    controlled.controller = await in_thread(controlled.new_controller)()
    await controlled.steps(1)
    ended = await controlled.reload(operation)
    assert (ended.status, ended.message["code"]) == (Status.LOST, "deadline-passed")


@pytest.mark.slow
async def test_an_operation_can_be_cancelled_before_the_first_observation(controlled: ControlledCluster) -> None:
    operation = await controlled.request(MoveRole("web01", "n3"))
    await in_thread(services.cancel)(operation, controlled.user)
    controlled.backend.is_unreachable = True
    controlled.controller = await in_thread(controlled.new_controller)()
    await controlled.steps(1)
    assert (await controlled.reload(operation)).status == Status.CANCELLED
    assert not controlled.engine.received


@pytest.mark.slow
async def test_operations_continue_while_the_cluster_is_briefly_unreachable(controlled: ControlledCluster) -> None:
    operation = await controlled.request(MoveRole("web01", "n3"))
    await controlled.steps(2)
    controlled.backend.is_unreachable = True
    await controlled.steps(30)
    assert (await controlled.reload(operation)).status == Status.RUNNING
    controlled.backend.is_unreachable = False
    await controlled.steps(1)
    assert (await controlled.reload(operation)).status == Status.SUCCEEDED


class UnchangingBackend(FakeBackend):
    """A backend that always reports the same state, as a simulated cluster does while nothing happens."""

    def __init__(self, engine: FakeCluster) -> None:
        super().__init__(engine)
        self.state: State | None = None
        self.received = asyncio.Event()

    async def submit(self, key: str, command: Command) -> None:
        await super().submit(key, command)
        self.received.set()

    async def observe(self, cursor: str) -> Observation:
        observation = await super().observe(cursor)
        self.state = self.state or observation.state
        return replace(observation, state=self.state, interval_s=0)


@pytest.mark.slow
async def test_without_news_only_the_time_of_the_response_is_stored(
    controlled: ControlledCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    backend = controlled.backend = UnchangingBackend(controlled.engine)
    controlled.controller = await in_thread(controlled.new_controller)()
    await controlled.steps(2)
    with monkeypatch.context() as patch:
        patch.setattr(ledger, "commit", lambda *_: pytest.fail("a commit without news"))
        async with running(controlled.controller):
            controlled.now += timedelta(seconds=3)
            await wait_for_response(controlled.now, controlled.writes)
    async with running(controlled.controller):
        operation = await controlled.request(MoveRole("web01", "n2"))
        controlled.controller.wake()
        async with asyncio.timeout(PATIENCE_SECONDS):
            await backend.received.wait()
    assert controlled.engine.received == [operation.key]


@pytest.mark.slow
async def test_a_request_during_a_commit_is_found(
    controlled: ControlledCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    backend = controlled.backend = UnchangingBackend(controlled.engine)
    controlled.controller = await in_thread(controlled.new_controller)()
    await controlled.steps(2)
    operations: list[Operation] = []

    def commit_after_a_request(*content: Any) -> int | None:
        if not operations:
            operations.append(services.request(controlled.cluster, MoveRole("web01", "n2"), controlled.user))
        return commit(*content)

    commit = ledger.commit
    monkeypatch.setattr(ledger, "commit", commit_after_a_request)
    backend.state, controlled.engine.owners["web02"] = None, "n3"
    async with running(controlled.controller), asyncio.timeout(PATIENCE_SECONDS):
        await backend.received.wait()


@asynccontextmanager
async def running(controller: Controller) -> AsyncIterator[None]:
    """Run the controller during the block."""
    task = asyncio.create_task(controller.run())
    yield
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


async def wait_for_response(at: datetime, writes: DeferredWrites) -> None:
    """Wait until this time is stored as the last response of the cluster."""
    async with asyncio.timeout(PATIENCE_SECONDS):
        while (await Source.objects.aget()).seen_at != at:
            await in_thread(writes.write)()
