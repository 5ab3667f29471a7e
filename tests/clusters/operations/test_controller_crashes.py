"""Controllers that are killed at any moment, with a connection that fails: no command starts twice, and every result
is correct."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from random import Random
from typing import Any

import pytest
from channels.db import database_sync_to_async as in_thread
from django.contrib.auth.models import User

from clusters.domain.commands import Command, MoveRole, ShutDownNode
from clusters.domain.operations import OPEN, Phase, Status
from clusters.ledger import lease, ledger, notify, snapshots
from clusters.models import Change, Claim, Ledger, Operation, Transition
from clusters.operations import services
from clusters.operations.controller import Controller
from clusters.operations.services import Refused
from tests.fixtures.ledger import NOON
from tests.support.fake_cluster import Crash, FakeCluster, FaultyBackend

pytestmark = pytest.mark.django_db(transaction=True)

PHASES = {
    Status.SUCCEEDED: Phase.SUCCEEDED,
    Status.CANCELLED: Phase.CANCELLED,
}
ROLES = ("web01", "web02", "web03")
FAILING_STEPS, RELIABLE_STEPS = 25, 30


class CrashRun:
    """One run: a cluster, a user who keeps requesting operations, and a process that is killed repeatedly."""

    def __init__(self, seed: int, user: User) -> None:
        self.chance = Random(seed)
        self.cluster = services.add_cluster(f"storm-{seed}", f"Storm {seed}", "pretend")
        self.user = user
        self.engine = FakeCluster(owners=dict.fromkeys(ROLES, "n1"))
        self.backend = FaultyBackend(self.engine, self.chance)
        self.now = NOON
        self.crashes = 0
        self.controller = self.next_controller()

    def next_controller(self) -> Controller:
        """Start the next process after the lease has expired."""
        self.now += timedelta(seconds=60)
        term = lease.acquire(self.cluster.pk, "test", self.now)
        assert term is not None
        cursor = Ledger.objects.get(cluster=self.cluster).cursor
        return Controller(self.cluster.pk, self.backend, term, cursor, self.clock)

    def clock(self) -> datetime:
        return self.now

    async def run(self) -> None:
        """Request, observe and crash. Then stop failing, so that all operations can end."""
        for count in range(FAILING_STEPS + RELIABLE_STEPS):
            self.backend.is_reliable = count >= FAILING_STEPS
            self.engine.tick(self.chance.choice((0, 1, 1, 2)))
            self.now += timedelta(seconds=1)
            try:
                if not self.backend.is_reliable:
                    await in_thread(self.request_or_cancel)()
                await self.controller.step()
            except Crash:
                self.crashes += 1
                self.controller = await in_thread(self.next_controller)()

    def request_or_cancel(self) -> None:
        """Request or cancel an operation, sometimes."""
        if self.chance.random() < 0.4:
            try:
                services.request(self.cluster, self.command(), self.user)
            except Refused:  # the role is busy, or was not observed yet
                return
        if self.chance.random() < 0.1:
            for operation in Operation.objects.filter(cluster=self.cluster, status__in=list(OPEN))[:1]:
                services.cancel(operation, self.user)

    def command(self) -> Command:
        if self.chance.random() < 0.25:
            return ShutDownNode(self.chance.choice(("n2", "n3")))
        return MoveRole(self.chance.choice(ROLES), self.chance.choice(("n1", "n2", "n3")))

    def check_results(self) -> None:
        """Check what must be true after every run."""
        assert not [key for key, count in self.engine.starts.items() if count > 1]
        for operation in Operation.objects.filter(cluster=self.cluster):
            self.check_result(operation)
        assert not Claim.objects.filter(cluster=self.cluster).exists()
        assert Transition.objects.filter(cluster=self.cluster).count() == len(self.engine.transitions)
        assert snapshots.current(self.cluster.pk).state == self.engine.look("").state
        numbers = Change.objects.filter(cluster=self.cluster).values_list("seq", flat=True)
        assert max(numbers) <= Ledger.objects.get(cluster=self.cluster).seq

    def check_result(self, operation: Operation) -> None:
        """Check that the result agrees with the record of the cluster."""
        status, work = Status(operation.status), self.engine.works.get(operation.key)
        assert status not in OPEN, operation
        if operation.action == ShutDownNode.name:
            assert self.engine.received.count(operation.key) <= 2  # twice only if the connection repeated the command
        if status is Status.UNKNOWN:
            assert operation.action == ShutDownNode.name
        elif status is Status.CANCELLED and operation.submitted_at is None:
            assert work is None
        else:
            assert work is not None
            assert work.phase is PHASES[status]


@contextmanager
def crashing_commits(run: CrashRun, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Kill the process before, during or after a commit, or while browsers are notified."""
    write, commit, notify_browsers = ledger._write, ledger.commit, notify.position_changed

    def crash_after_write(*args: Any) -> None:
        write(*args)
        run.backend.maybe_crash()

    def crash_around_commit(*args: Any) -> int | None:
        run.backend.maybe_crash()
        number = commit(*args)
        run.backend.maybe_crash()
        return number

    async def crash_before_notification(cluster_id: int, seq: int, is_progress: bool = False) -> None:
        run.backend.maybe_crash()
        await notify_browsers(cluster_id, seq, is_progress)

    with monkeypatch.context() as patch:
        patch.setattr(ledger, "_write", crash_after_write)
        patch.setattr(ledger, "commit", crash_around_commit)
        patch.setattr(notify, "position_changed", crash_before_notification)
        yield


def run_seed(seed: int, user: User, monkeypatch: pytest.MonkeyPatch) -> int:
    """Run one seed; return how often the process was killed."""
    run = CrashRun(seed, user)
    with crashing_commits(run, monkeypatch):
        asyncio.run(run.run())
    try:
        run.check_results()
    except AssertionError as error:
        error.add_note(f"seed {seed}")
        raise
    return run.crashes


@pytest.mark.thorough
def test_no_operation_is_lost_or_started_twice(monkeypatch: pytest.MonkeyPatch) -> None:
    user = User.objects.create_superuser("admin")
    assert sum(run_seed(seed, user, monkeypatch) for seed in range(8)) > 8


@pytest.mark.thorough
@pytest.mark.timeout(1800)
@pytest.mark.parametrize("batch", range(5))
def test_no_operation_is_lost_in_hundreds_of_runs(batch: int, monkeypatch: pytest.MonkeyPatch) -> None:
    user = User.objects.create_superuser("admin")
    for seed in range(1000 + batch * 100, 1100 + batch * 100):
        run_seed(seed, user, monkeypatch)
