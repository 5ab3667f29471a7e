"""The history of a role begins with the cause of the last move, and shows the method of each move."""

import re
from datetime import timedelta

from django.test import Client

from clusters.models import Cluster, Transition
from tests.support.sample_cluster import NOON


def history(browser: Client, role: str) -> str:
    page = browser.get(f"/clusters/ams/roles/{role}?tab=history").content.decode()
    return " ".join(re.sub(r"<[^>]+>", " ", page.partition('id="history"')[2]).split())


def changed(cluster: Cluster, role: str, what: str, after: str, cause: str, minutes: int) -> None:
    at = NOON - timedelta(minutes=minutes)
    Transition.objects.create(
        cluster=cluster, seq=1, at=at, recorded_at=at, kind="role", key=role, what=what, before="ams-hv01",
        after=after, cause=cause,
    )  # fmt: skip


def test_a_role_without_moves_says_so(alice: Client) -> None:
    assert "No moves since the console started monitoring this role." in history(alice, "dc-02")


def test_the_cause_of_the_last_move_comes_first(alice: Client, cluster: Cluster) -> None:
    changed(cluster, "dc-02", "owner", "ams-hv03", "balancer", 5)
    assert "Last move: load balancing. 1 move recorded." in history(alice, "dc-02")


def test_the_cause_of_a_move_in_progress_comes_first(alice: Client, cluster: Cluster) -> None:
    changed(cluster, "sql-prod-02", "status", "live-migrating", "drain", 1)
    assert "Moving: the node is being drained." in history(alice, "sql-prod-02")


def test_cause_and_method_are_shown_separately(alice: Client, cluster: Cluster) -> None:
    changed(cluster, "dc-02", "status", "live-migrating", "drain", 6)
    changed(cluster, "dc-02", "owner", "ams-hv03", "drain", 5)
    assert "AMS-HV01 → AMS-HV03 Live migration Drain" in history(alice, "dc-02")


def test_a_failover_is_a_restart_even_during_a_live_migration(alice: Client, cluster: Cluster) -> None:
    changed(cluster, "dc-02", "status", "live-migrating", "user", 6)
    changed(cluster, "dc-02", "owner", "ams-hv03", "failover", 5)
    assert "AMS-HV01 → AMS-HV03 Restart Failover" in history(alice, "dc-02")


def test_the_method_of_an_earlier_move_is_not_used(alice: Client, cluster: Cluster) -> None:
    changed(cluster, "dc-02", "status", "live-migrating", "user", 600)
    changed(cluster, "dc-02", "owner", "ams-hv03", "balancer", 5)
    assert "AMS-HV01 → AMS-HV03 – Load balancing" in history(alice, "dc-02")


def test_the_method_of_a_finished_migration_is_not_used_for_the_next_move(alice: Client, cluster: Cluster) -> None:
    changed(cluster, "dc-02", "status", "live-migrating", "user", 20)
    changed(cluster, "dc-02", "owner", "ams-hv02", "user", 19)
    changed(cluster, "dc-02", "status", "running", "user", 19)
    Transition.objects.filter(what="status", after="running").update(before="live-migrating")
    changed(cluster, "dc-02", "owner", "ams-hv03", "balancer", 5)
    page = history(alice, "dc-02")
    assert "AMS-HV01 → AMS-HV03 – Load balancing" in page
    assert "AMS-HV01 → AMS-HV02 Live migration" in page
