"""The demo is killed during live migrations, and the simulated cluster continues.

The cluster runs in the killed process; its state is in the database."""

import os
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest
from django.contrib.auth.models import User
from django.core.management import call_command

from clusters.domain.items import Role
from clusters.domain.operations import OPEN, Status
from clusters.ledger import snapshots
from clusters.models import Blob, Cluster, Operation, Transition
from clusters.operations import services
from tests.kill.console import END_SECONDS, START_SECONDS, Console, wait_until
from vms.domain.commands import LiveMigrate

pytestmark = [pytest.mark.kill, pytest.mark.django_db(transaction=True), pytest.mark.timeout(1800)]

KILLS = int(os.environ.get("KILLS", "5"))
SEED = int(os.environ.get("KILL_SEED", str(Random().randrange(10**6))))
MAX_RUN_SECONDS = 6.0
MACHINES = tuple(f"WEB-PROD-{number:02}" for number in range(1, 9))
NODES = tuple(f"AMS-HV{number:02}" for number in range(1, 7))


@pytest.fixture
def console(tmp_path: Path) -> Iterator[Console]:
    console = Console("tests.settings", tmp_path)
    yield console
    console.clean_up()


@pytest.mark.thorough
def test_a_simulated_cluster_continues_its_migrations_after_a_kill(console: Console) -> None:
    print(f"KILL_SEED={SEED}")
    chance = Random(SEED)
    call_command("loaddemo")
    cluster = Cluster.objects.get(slug="amsterdam")
    user = User.objects.create_superuser("admin")
    kills_during_operations = 0
    for _ in range(KILLS):
        console.start()
        wait_until(lambda: bool(snapshots.current(cluster.pk).state.nodes()), START_SECONDS)
        until = time.monotonic() + 1 + chance.random() * MAX_RUN_SECONDS
        while time.monotonic() < until:
            request_migration(chance, cluster, user)
            time.sleep(0.2)
        console.kill()
        kills_during_operations += Operation.objects.filter(status__in=list(OPEN)).exists()
    console.start()
    wait_until(lambda: not Operation.objects.filter(status__in=list(OPEN)).exists(), END_SECONDS)
    time.sleep(
        1
    )  # the last command must have reached the cluster, because only then the server stores a checkpoint when it stops
    console.stop()
    print(f"{Operation.objects.count()} migrations, {kills_during_operations} of {KILLS} kills in the middle of some")
    check_results(cluster)
    assert kills_during_operations


def request_migration(chance: Random, cluster: Cluster, user: User) -> None:
    """Request the migration of another machine, if it is allowed."""
    try:
        services.request(cluster, LiveMigrate(chance.choice(MACHINES), chance.choice(NODES)), user)
    except services.Refused:
        return


def check_results(cluster: Cluster) -> None:
    """Check that every migration has ended, and that every machine is on the target of its last migration."""
    assert Operation.objects.filter(requested_by_name="admin").exists()
    moves = Counter(Transition.objects.filter(kind="role", what="owner").values_list("operation__key", flat=True))
    state = snapshots.current(cluster.pk).state
    places: dict[str, str] = {}
    for operation in Operation.objects.filter(requested_by_name="admin").order_by("id"):  # not those of the demo
        assert operation.status in (Status.SUCCEEDED, Status.FAILED), operation.message
        assert moves[operation.key] == (1 if operation.status == Status.SUCCEEDED else 0)
        if operation.status == Status.SUCCEEDED:
            places[operation.subject] = operation.command["target"]
    for machine, place in places.items():
        role = state.find(Role, machine)
        assert role is not None
        assert role.owner == place
    assert Blob.objects.filter(cluster=cluster, name="checkpoint").exists()
