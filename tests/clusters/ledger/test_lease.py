"""One process controls a cluster. The term increases with each new one."""

import os
import subprocess
import sys
from datetime import timedelta

from django.utils import timezone

from clusters.ledger import lease, processes
from clusters.models import Cluster, Ledger
from clusters.operations import services
from tests.fixtures.ledger import NOON, after


def test_only_one_process_holds_the_lease(cluster: Cluster) -> None:
    assert lease.acquire(cluster.pk, "one", NOON) == 1
    assert lease.acquire(cluster.pk, "other", after(14)) is None


def test_an_expired_lease_goes_to_another_process_with_a_higher_term(cluster: Cluster) -> None:
    lease.acquire(cluster.pk, "one", NOON)
    assert lease.acquire(cluster.pk, "other", after(16)) == 2
    lease.renew_all("one", (cluster.pk,), after(16))
    assert Ledger.objects.get(cluster=cluster).lease_holder == "other"


def test_a_renewed_lease_does_not_expire(cluster: Cluster) -> None:
    lease.acquire(cluster.pk, "one", NOON)
    lease.renew_all("one", (cluster.pk,), after(10))
    assert lease.acquire(cluster.pk, "other", after(20)) is None


def test_all_leases_of_a_process_are_renewed_and_no_others(cluster: Cluster) -> None:
    clusters = [cluster, *(services.add_cluster(slug, slug, "pretend") for slug in ("second", "third"))]
    for other, holder in zip(clusters, ("one", "one", "other"), strict=True):
        lease.acquire(other.pk, holder, NOON)
    lease.renew_all("one", [other.pk for other in clusters], after(10))
    assert [lease.acquire(other.pk, "new", after(20)) for other in clusters] == [None, None, 2]


def test_the_lease_of_a_failed_controller_expires(cluster: Cluster) -> None:
    """It could not release its lease, because the disk was full."""
    lease.acquire(cluster.pk, "one", NOON)
    lease.renew_all("one", (), after(10))
    assert lease.acquire(cluster.pk, "one", after(16)) == 2


def test_a_lease_from_a_clock_that_was_ahead_is_free(cluster: Cluster) -> None:
    """The computer was restarted meanwhile, so nobody can know whether the process of the lease is still running."""
    lease.acquire(cluster.pk, "one", after(3600))
    assert lease.held(NOON) == frozenset()
    assert lease.acquire(cluster.pk, "other", NOON) == 2


def test_a_running_controller_keeps_its_lease_when_the_clock_is_corrected(cluster: Cluster) -> None:
    lease.acquire(cluster.pk, "one", after(3600))
    lease.renew_all("one", (cluster.pk,), NOON)
    assert lease.acquire(cluster.pk, "other", after(14)) is None
    assert Ledger.objects.get(cluster=cluster).lease_until == after(15)


def test_a_lease_that_was_revoked_is_not_renewed(cluster: Cluster) -> None:
    lease.acquire(cluster.pk, "one", NOON)
    lease.revoke(cluster.pk)
    lease.renew_all("one", (cluster.pk,), after(10))
    assert lease.acquire(cluster.pk, "other", after(11)) == 3


def test_a_released_lease_is_free_immediately(cluster: Cluster) -> None:
    lease.acquire(cluster.pk, "one", NOON)
    lease.release(cluster.pk, 1)
    assert lease.acquire(cluster.pk, "other", NOON) == 2


def test_an_earlier_holder_cannot_release_the_lease(cluster: Cluster) -> None:
    lease.acquire(cluster.pk, "one", NOON)
    lease.acquire(cluster.pk, "other", after(16))
    lease.release(cluster.pk, 1)
    assert lease.acquire(cluster.pk, "third", after(16)) is None


def test_the_lease_of_an_ended_process_on_this_computer_is_free_immediately(cluster: Cluster) -> None:
    lease.acquire(cluster.pk, _name_of_a_dead_process(), NOON)
    assert lease.acquire(cluster.pk, "other", NOON) == 2


def test_running_processes_and_those_of_other_computers_count_as_running() -> None:
    assert not processes.is_dead(processes.own_name())
    assert not processes.is_dead("another-machine.1.2.3")
    assert not processes.is_dead("")


def test_a_reused_process_id_is_recognized() -> None:
    machine, _, started, chance = processes.own_name().split(".")
    assert processes.is_dead(f"{machine}.{os.getpid()}.{int(started) - 1}.{chance}")


def _name_of_a_dead_process() -> str:
    code = "from clusters.ledger import processes; print(processes.own_name())"
    result = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=120, check=True)
    return result.stdout.strip()


def test_leases_are_compared_with_one_clock(db: None) -> None:
    # On PostgreSQL this is the server's clock, with its time zone.
    assert abs(lease.clock() - timezone.now()) < timedelta(minutes=1)
