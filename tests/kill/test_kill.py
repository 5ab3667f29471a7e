"""A server is killed at random moments during operations. No operation is lost, and none is started twice.

`KILLS` is the number of kills (default 5; 50 in `make full`), and `KILL_SEED` repeats a run. The cluster and its record
are in this process, and the console in another one.
"""

import os
import time
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest
from django.contrib.auth.models import User
from pytest_django.fixtures import Settings

from clusters.domain.commands import Command, MoveRole, ShutDownNode
from clusters.domain.operations import OPEN, Phase, Status
from clusters.ledger import snapshots
from clusters.models import Claim, Cluster, Ledger, Operation, Transition
from clusters.operations import services
from tests.kill.cluster_server import ClusterServer
from tests.kill.console import END_SECONDS, START_SECONDS, Console, wait_until
from tests.support.fake_cluster import FakeCluster

pytestmark = [pytest.mark.kill, pytest.mark.django_db(transaction=True), pytest.mark.timeout(1800)]

KILLS = int(os.environ.get("KILLS", "5"))
SEED = int(os.environ.get("KILL_SEED", str(Random().randrange(10**6))))
MAX_RUN_SECONDS = 2.5
ROLES = tuple(f"vm{number}" for number in range(6))
EXPECTED_PHASES = {Status.SUCCEEDED: Phase.SUCCEEDED, Status.CANCELLED: Phase.CANCELLED}


@pytest.fixture(autouse=True)
def remote(settings: Settings) -> None:
    settings.BACKEND_FACTORY = "tests.kill.remote_backend.connect"


@pytest.fixture
def engine() -> Iterator[ClusterServer]:
    with ClusterServer(FakeCluster(owners=dict.fromkeys(ROLES, "n1")), Random(SEED)) as server:
        yield server


@pytest.fixture
def console(engine: ClusterServer, tmp_path: Path) -> Iterator[Console]:
    console = Console("tests.kill.settings", tmp_path, ENGINE_PORT=str(engine.port))
    yield console
    console.clean_up()


def test_a_console_that_is_killed_repeatedly_loses_no_operation_and_repeats_none(
    engine: ClusterServer, console: Console
) -> None:
    print(f"KILL_SEED={SEED}")
    chance = Random(SEED)
    cluster = services.add_cluster("lab", "Lab", "remote")
    user = User.objects.create_superuser("admin")
    kills_during_operations = 0
    for _ in range(KILLS):
        console.start()
        wait_until(lambda: bool(snapshots.current(cluster.pk).state.nodes()), START_SECONDS)
        until = time.monotonic() + chance.random() * MAX_RUN_SECONDS
        while time.monotonic() < until:
            request_or_cancel(chance, cluster, user)
            time.sleep(0.02)
        console.kill()
        kills_during_operations += Operation.objects.filter(status__in=list(OPEN)).exists()
    console.start()
    wait_until(lambda: not Operation.objects.filter(status__in=list(OPEN)).exists(), END_SECONDS, still_open)
    console.stop()
    print(f"{Operation.objects.count()} operations, {kills_during_operations} of {KILLS} kills with operations open")
    check_results(engine.engine, cluster)
    assert kills_during_operations >= KILLS / 2


def still_open() -> str:
    """Return the operations without a result, and since when."""
    fields = ("key", "action", "status", "message", "requested_at", "submitted_at", "deadline")
    return "\n".join(str(row) for row in Operation.objects.filter(status__in=list(OPEN)).values(*fields))


def request_or_cancel(chance: Random, cluster: Cluster, user: User) -> None:
    """Request an operation, or sometimes cancel one."""
    try:
        if chance.random() < 0.9:
            services.request(cluster, command(chance), user)
        else:
            for operation in Operation.objects.filter(status__in=list(OPEN))[:1]:
                services.cancel(operation, user)
    except services.Refused:
        return  # the object is busy, or the cluster has not been observed yet


def command(chance: Random) -> Command:
    if chance.random() < 0.2:
        return ShutDownNode(chance.choice(("n2", "n3")))
    return MoveRole(chance.choice(ROLES), chance.choice(("n1", "n2", "n3")))


def check_results(engine: FakeCluster, cluster: Cluster) -> None:
    """Compare the record of the cluster with the operations of the console."""
    assert not [key for key, count in engine.starts.items() if count > 1]
    assert set(engine.works) <= set(Operation.objects.values_list("key", flat=True))
    for operation in Operation.objects.all():
        check_result(engine, operation)
    assert not Claim.objects.exists()
    assert Transition.objects.filter(what="owner").count() == len(engine.transitions)
    assert snapshots.current(cluster.pk).state == engine.look("").state
    assert Ledger.objects.get().lease_holder == ""


def check_result(engine: FakeCluster, operation: Operation) -> None:
    """Check that the result is correct, and that a command that must not be repeated was sent once."""
    status, work = Status(operation.status), engine.works.get(operation.key)
    if operation.action == ShutDownNode.name:
        assert engine.received.count(operation.key) <= 1
    if status is Status.UNKNOWN:
        assert operation.action == ShutDownNode.name
    elif operation.submitted_at is None:
        assert status is Status.CANCELLED
        assert work is None
    else:
        assert work is not None
        assert work.phase is EXPECTED_PHASES[status]
