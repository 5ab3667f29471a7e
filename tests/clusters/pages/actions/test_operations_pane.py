import re
from datetime import timedelta

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.messages import say
from clusters.domain.operations import Status
from clusters.domain.text.original_texts import with_original
from clusters.models import Claim, Cluster, Operation
from clusters.operations import services
from clusters.presenters.current_state import load_states_once
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.all_clusters import present_rows


def pane(client: Client) -> str:
    return client.get("/clusters/ams/").content.decode().partition('id="tray"')[2]


def end(cluster: Cluster, status: Status, count: int, minutes_ago: int) -> None:
    at = timezone.now() - timedelta(minutes=minutes_ago)
    for number in range(count):
        name = f"{status}-{minutes_ago}-{number}"
        Operation.objects.create(
            key=name, cluster=cluster, subject_kind="role", subject=name, subject_name=name, action="start-role",
            command={}, status=status, requested_by_name="alice", requested_at=at, ended_at=at, token=name, seq=0,
        )  # fmt: skip


@pytest.fixture
def busy_day(cluster: Cluster) -> None:
    end(cluster, Status.FAILED, 7, minutes_ago=90)
    end(cluster, Status.LOST, 1, minutes_ago=80)
    end(cluster, Status.SUCCEEDED, 50, minutes_ago=10)


def test_failures_are_counted_after_many_successful_operations(alice: Client, busy_day: None) -> None:
    shown = pane(alice)
    assert "Failed 7</button>" in shown
    assert "Done 50</button>" in shown
    assert "Unknown result 1</button>" in shown
    assert shown.count('data-group="failed"') == 7


def test_the_original_message_of_a_failure_is_one_click_away_as_text(alice: Client, cluster: Cluster) -> None:
    end(cluster, Status.FAILED, 2, minutes_ago=1)
    message = with_original(say("windows-refused-locked"), "<b>gesperrt</b>", "N2 21502: Fehler")
    Operation.objects.filter(key="failed-1-0").update(message=codec.encode(message))
    (address,) = re.findall(r'<a href="([^"]+)">Original message</a>', pane(alice))
    assert "&lt;b&gt;gesperrt&lt;/b&gt;\nN2 21502: Fehler" in alice.get(address).content.decode()


def test_the_page_of_operations_shows_the_same_counts(alice: Client, busy_day: None) -> None:
    chips = alice.get("/clusters/ams/operations/").content.decode().partition('id="tray"')[0]
    assert "7 failed" in chips
    assert "1 with unknown result" in chips


def test_the_start_page_reads_open_operations_in_one_query(cluster: Cluster) -> None:
    clusters = [cluster, *(services.add_cluster(slug, slug, "simulator") for slug in ("one", "two"))]
    for other in clusters:
        end(other, Status.QUEUED, 4, minutes_ago=other.pk)
    clusters = load_states_once(Cluster.objects.all())
    assert [bool(summarize(one).work) for one in clusters].count(True) == 1  # which has read who began that
    with CaptureQueriesContext(connection) as queries:
        shown = present_rows(clusters)
    running = Operation.objects.filter(status=Status.RUNNING).count()
    assert sorted(row.operations for row in shown.rows) == [4, 4, 4 + running]
    assert sum('FROM "clusters_operation"' in query["sql"] for query in queries.captured_queries) == 1


def test_operations_of_one_request_are_undone_together(alice: Client, cluster: Cluster) -> None:
    keys = "&".join(f"key={name}" for name in ("app-prod-01", "app-prod-02", "dc-02"))
    fields = {"priority": "1000", "token": "click", "key": ["app-prod-01", "app-prod-02", "dc-02"]}
    alice.post(f"/clusters/ams/do/set-priority?kind=role&{keys}", fields)
    Operation.objects.update(status=Status.SUCCEEDED, ended_at=timezone.now())
    Claim.objects.all().delete()
    shown = pane(alice)
    assert "Undo: settings of 3 virtual machines" in shown
    offer = re.search(r'undo-last.*?hx-post="([^"]+)"', shown)
    assert offer
    assert alice.post(offer[1]).status_code == 204
    undone = Operation.objects.filter(token__startswith="undo-")
    assert {operation.subject for operation in undone} == {"app-prod-01", "app-prod-02", "dc-02"}
    assert len({operation.batch for operation in undone}) == 1


def test_an_operation_on_a_cluster_shows_its_name(alice: Client, cluster: Cluster) -> None:
    end(cluster, Status.SUCCEEDED, 1, minutes_ago=1)
    Operation.objects.filter(key="succeeded-1-0").update(
        subject_kind="cluster", subject="self", subject_name=cluster.name, action="stop-cluster"
    )
    assert re.search(rf"Shut down cluster\b[^•]{{1,200}}\b{cluster.name}\b", pane(alice))


def actions_of(client: Client, key: str) -> str:
    return (
        client.get(f"/clusters/ams/operations/?sel={key}")
        .content.decode()
        .partition('id="actions"')[2]
        .partition("</aside>")[0]
    )


@pytest.mark.slow
def test_an_operation_in_the_list_can_be_cancelled(alice: Client, bob: Client, cluster: Cluster) -> None:
    end(cluster, Status.RUNNING, 1, minutes_ago=0)
    key = "running-0-0"
    address = f'hx-post="/clusters/ams/cancel/{key}"'
    assert address in actions_of(alice, key)
    assert "You have read-only access to this cluster." in actions_of(bob, key)
    assert alice.post(f"/clusters/ams/cancel/{key}").status_code == 204
    assert "already being cancelled" in actions_of(alice, key)
    Operation.objects.filter(key=key).update(cancellable=False, cancel_requested=False)
    assert "It continues to its end." in actions_of(alice, key)


def test_the_heading_offers_to_undo_only_the_last_request_and_only_to_its_user(alice: Client, cluster: Cluster) -> None:
    alice.post("/clusters/ams/do/set-priority?kind=role", {"priority": "1000", "key": "app-prod-01"})
    Operation.objects.update(status=Status.SUCCEEDED, ended_at=timezone.now())
    assert f'data-only-for="{Operation.objects.get().requested_by_id}"' in pane(alice)
    alice.post("/clusters/ams/do/set-priority?kind=role", {"priority": "1000", "key": "app-prod-02"})
    assert "undo-last" not in pane(alice)
