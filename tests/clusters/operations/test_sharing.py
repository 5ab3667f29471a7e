"""Several processes share the clusters evenly, and take over only from processes that have ended."""

from collections import Counter
from datetime import timedelta

import pytest
from django.utils import timezone

from clustermgr.maintenance.models import PatchingRun
from clusters.ledger import processes
from clusters.models import Cluster, Process
from clusters.operations import sharing
from clusters.operations.sharing import Holder, Sharing

FREE = Holder()


def add_process(name: str, age_s: float = 0, *, controls: bool = True) -> Process:
    at = timezone.now() - timedelta(seconds=age_s)
    return Process.objects.create(name=name, pid=1, controls=controls, started_at=at, seen_at=at)


def settle(holders: dict[int, Holder], running: str) -> int:
    """Let each process decide once a second for a minute. Return how many clusters were given away."""
    all_processes, given = {name: Sharing(name) for name in running}, 0
    for second in range(60):
        for name, process in all_processes.items():
            share = process.decide(holders, running, second)
            holders |= dict.fromkeys(share.take, Holder(name))
            if share.has_too_many:
                holders[max(share.take)], given = FREE, given + 1
    return given


@pytest.mark.parametrize(
    ("before", "given"),
    [([FREE] * 50, 0), ([Holder("a")] * 50, 33), ([Holder("a"), Holder("b")] * 25, 16)],
    ids=["at the start", "two are added", "one returns"],
)
def test_three_processes_get_equal_shares_with_few_moves(before: list[Holder], given: int) -> None:
    holders = dict(enumerate(before))
    assert settle(holders, "abc") == given
    assert sorted(Counter(holders.values()).values()) == [16, 17, 17]


def test_the_clusters_of_an_expired_process_are_shared_without_delay() -> None:
    holders = dict(enumerate([Holder("a"), Holder("b"), Holder("c", is_late=True), Holder("c", is_late=True)]))
    assert [Sharing(name).decide(holders, "abc", 0).take for name in "ab"] == [{0, 2}, {1, 3}]


def test_a_cluster_that_no_other_process_takes_returns_and_stays() -> None:
    process, holders = Sharing("a"), {1: Holder("a"), 2: Holder("a")}
    assert process.decide(holders, "ab", 0).has_too_many
    process.note_given(2)
    taken = [2 in process.decide({**holders, 2: FREE}, "ab", second).take for second in range(1, 7)]
    assert taken == [False] * 5 + [True]
    assert not any(process.decide(holders, "ab", second).has_too_many for second in range(7, 66))
    assert process.decide(holders, "ab", 66).has_too_many


def test_after_an_outage_of_the_database_each_process_gets_time_to_renew_its_leases() -> None:
    process = Sharing("a")
    process.decide({1: Holder("a"), 2: Holder("b")}, "ab", 0)
    expired = {1: Holder("a", is_late=True), 2: Holder("b", is_late=True)}
    assert [process.decide(expired, "", second).take for second in range(30, 36)] == [{1}] * 5 + [{1, 2}]


def test_only_running_processes_with_controllers_get_clusters(db: None) -> None:
    add_process("running")
    add_process("only pages", controls=False)
    add_process("absent", age_s=20)
    add_process(f"{processes.own_name().partition('.')[0]}.99999999.1.killed")
    assert sharing.running_controllers() == {"running"}


def test_a_cluster_with_an_open_run_is_at_work(cluster: Cluster) -> None:
    assert not sharing.clusters_at_work()
    PatchingRun.objects.create(cluster=cluster, requested_at=timezone.now(), run={}, seq=1)
    assert sharing.clusters_at_work() == {cluster.pk}
