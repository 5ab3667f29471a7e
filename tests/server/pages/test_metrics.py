"""/metrics: what Prometheus reads about each cluster. Unknown is never healthy."""

import shutil
import subprocess
from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.db.models import F
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from prometheus_client.parser import text_string_to_metric_families
from pytest_django.fixtures import Settings

from clustermgr.server.metrics import rendering
from clusters.domain.commands import StopRole
from clusters.domain.items import Disk, Node
from clusters.domain.operations import Status
from clusters.domain.pools.items import StoragePool
from clusters.domain.pools.states import StorageHealth
from clusters.domain.states import DiskState, NodeState
from clusters.domain.values.legible import legible
from clusters.ledger import ledger, snapshots, totals
from clusters.models import Cluster, Incident, Operation, Source
from clusters.operations import services
from clusters.presenters.current_state import clear_caches
from tests.clusters.pages.test_hostile_names import HOSTILE
from tests.support import sample_cluster

TOKEN = "a-token-of-16-letters"
needs_promtool = pytest.mark.skipif(not shutil.which("promtool"), reason="the Debian package prometheus is missing")

Values = dict[tuple[str, ...], float]


@pytest.fixture(autouse=True)
def token(settings: Settings) -> None:
    settings.METRICS_TOKEN = TOKEN
    settings.STALE_AFTER_SECONDS = 50  # a test may take longer than the usual 15 seconds


def page(**headers: str) -> str:
    answer = Client().get("/metrics", headers={"Authorization": f"Bearer {TOKEN}", **headers})
    assert answer.status_code == 200
    return answer.content.decode()


def read(slug: str = "ams") -> dict[str, Values]:
    """Return the values of a cluster by metric and by the other labels."""
    found: dict[str, Values] = {}
    for family in text_string_to_metric_families(page()):
        for sample in family.samples:
            labels = dict(sample.labels)
            if labels.pop("cluster", None) == slug:
                found.setdefault(sample.name.removeprefix("clustermgr_"), {})[tuple(labels.values())] = sample.value
    return found


def fail(cluster: Cluster, code: str = "no-answer") -> None:
    """Let the cluster be unreachable for a minute."""
    ago = timezone.now() - timedelta(minutes=1)
    Source.objects.filter(cluster=cluster).update(seen_at=ago, failing_since=ago, error={"code": code})


def test_the_page_shows_quorum_nodes_and_roles(cluster: Cluster) -> None:
    values = read()
    assert values["cluster_info"] == {("hv-ams",): 1}
    assert values["cluster_responding"] == {(): 1}
    assert [values[name][()] for name in ("quorum", "quorum_margin", "votes", "votes_needed")] == [1, 3, 7, 4]
    assert {state: count for state, count in values["nodes"].items() if count} == {("up",): 5, ("paused",): 1}
    assert values["roles"]["failed",] == 1
    assert values["data_age_seconds"][()] < 60


def test_a_cluster_that_does_not_respond_has_no_healthy_values(cluster: Cluster) -> None:
    healthy = read()
    fail(cluster)
    values = read()
    assert values["cluster_responding"] == {(): 0}
    assert 60 <= values["data_age_seconds"][()] < 120
    assert not {"quorum", "quorum_margin", "votes", "votes_present"} & set(values)
    assert not [name for name in values if name.startswith(("node_", "volume_"))]
    for name in ("nodes", "roles"):
        assert {state: count for state, count in values[name].items() if count} == {
            ("unknown",): sum(healthy[name].values())
        }


def test_the_state_is_not_trusted_if_no_process_controls_the_cluster(cluster: Cluster) -> None:
    Source.objects.filter(cluster=cluster).update(seen_at=timezone.now() - timedelta(minutes=1))
    values = read()
    assert values["cluster_responding"] == {(): 0}
    assert "quorum" not in values
    assert values["nodes"]["up",] == 0


def test_a_cluster_that_never_responded_has_no_age(db: None) -> None:
    services.add_cluster("new", "New", "simulator")
    values = read("new")
    assert values["cluster_responding"] == {(): 0}
    assert not {"data_age_seconds", "quorum"} & set(values)


@pytest.mark.parametrize("responds", [True, False])
def test_lost_quorum_is_reported_also_by_nodes_without_quorum(cluster: Cluster, responds: bool) -> None:
    info = replace(sample_cluster.items()[0], has_quorum=False, survives=2)
    sample_cluster.store(cluster, instead=(info,))
    if not responds:
        fail(cluster, "no-view-with-quorum")
    values = read()
    assert values["quorum"] == {(): 0}
    assert values.get("quorum_margin") == ({(): 0} if responds else None)


def test_operations_are_counted_by_result_also_when_they_were_deleted(cluster: Cluster) -> None:
    root = User.objects.create_superuser("root")
    for role in ("dc-01", "dc-02"):
        services.request(cluster, StopRole(role), root)
    Operation.objects.filter(subject="dc-01").update(status=Status.FAILED)
    totals.add(cluster.pk, totals.deleted_operations(Status.FAILED), 5)
    values = read()
    assert values["operations_in_progress"] == {(): 1}
    assert values["operations_total"] == {
        ("succeeded",): 0, ("failed",): 6, ("cancelled",): 0, ("lost",): 0, ("unknown",): 0
    }  # fmt: skip


def test_live_migrations_are_counted_with_their_blackout(cluster: Cluster) -> None:
    assert read()["live_migrations_total"] == {(): 0}
    totals.add(cluster.pk, totals.LIVE_MIGRATIONS, 3, 0.75)
    ledger.next_seq(cluster.pk)
    assert read()["live_migrations_total"] == {(): 3}
    assert read()["live_migration_blackout_seconds_total"] == {(): 0.75}


def test_open_incidents_are_counted_by_level(cluster: Cluster) -> None:
    now = timezone.now()
    times = {"began_at": now, "recorded_at": now, "changed_at": now, "highest_level": 3, "seq": 1}
    for key, level, ended_at in (("a", 3, None), ("b", 3, None), ("c", 2, None), ("d", 3, now)):
        Incident.objects.create(cluster=cluster, kind="node", key=key, level=level, ended_at=ended_at, **times)
    assert read()["incidents"] == {("warning",): 1, ("critical",): 2}


def test_a_missed_patching_window_is_reported(cluster: Cluster) -> None:
    assert read()["patching_missed"] == {(): 0}
    times = dict.fromkeys(("began_at", "recorded_at", "changed_at"), timezone.now())
    Incident.objects.create(cluster=cluster, rule="patching-missed", level=2, highest_level=2, seq=1, **times)
    rendering.forget(cluster.pk)
    assert read()["patching_missed"] == {(): 1}


@pytest.mark.parametrize(
    ("health", "values"), [("healthy", {("Pool",): 1}), ("warning", {("Pool",): 0}), ("unknown", None)]
)
def test_a_pool_of_unknown_health_has_no_value(cluster: Cluster, health, values) -> None:
    sample_cluster.store(cluster, instead=(StoragePool("pool", "Pool", health=StorageHealth(health)),))
    assert read().get("pool_healthy") == values


def test_roles_have_metrics_only_if_the_setting_is_on(cluster: Cluster, settings: Settings) -> None:
    sample_cluster.store(cluster, instead=tuple(sample_cluster.machine("DC-01", "ams-hv01", blackout_ms=120)))
    assert "DC-01" not in page()
    settings.METRICS_PER_ROLE = True
    values = read()
    assert values["role_online"]["DC-01", "dc-01"] == 1
    assert values["role_online"]["GIS-01", "gis-01"] == 0
    assert values["role_last_blackout_seconds"] == {("DC-01", "dc-01"): 0.12}
    fail(cluster)
    assert "role_online" not in read()


def values_with(cluster: Cluster, item: Node | Disk) -> dict[str, float]:
    """Store the object, and return its values by metric."""
    sample_cluster.store(cluster, instead=(item,))
    return {
        metric: value for metric, values in read().items() for labels, value in values.items() if item.name in labels
    }


def test_a_node_has_the_values_that_are_known(cluster: Cluster) -> None:
    node = Node("ams-hv01", "First", paused=True, memory_mb=4096, memory_used_mb=1024)
    values = values_with(cluster, node)
    assert values.pop("node_roles_online") > 0
    assert values == {"node_up": 1, "node_paused": 1, "node_memory_bytes": 2**32, "node_memory_used_bytes": 2**30}
    assert sum(read()["node_roles_online"].values()) == read()["roles"]["online",]
    assert "node_memory_used_bytes" not in values_with(cluster, replace(node, memory_used_mb=None))
    assert values_with(cluster, replace(node, state=NodeState.DOWN)) == {"node_up": 0, "node_paused": 1}
    assert values_with(cluster, replace(node, state=NodeState.UNKNOWN)) == {}


def test_a_volume_has_the_values_that_are_known(cluster: Cluster) -> None:
    disk = Disk("csv-01", "First", DiskState.REDIRECTED, capacity_mb=4096, used_mb=3072)
    online = {"volume_online": 1, "volume_failed": 0, "volume_size_bytes": 2**32}
    assert values_with(cluster, disk) == {**online, "volume_free_bytes": 2**30}
    assert values_with(cluster, replace(disk, used_mb=None)) == online
    assert values_with(cluster, replace(disk, state=DiskState.FAILED)) == {"volume_online": 0, "volume_failed": 1}
    assert values_with(cluster, replace(disk, state=DiskState.UNKNOWN)) == {}


def test_a_disabled_cluster_is_left_out(cluster: Cluster) -> None:
    Cluster.objects.update(enabled=False)
    assert read() == {}


def test_changed_values_are_shown_at_once(cluster: Cluster) -> None:
    assert read()["cluster_info"] == {("hv-ams",): 1}
    Cluster.objects.update(name="Amsterdam", slug="amsterdam")
    assert read("amsterdam")["cluster_info"] == {("Amsterdam",): 1}
    assert not read("ams")


def test_another_process_shows_the_same(cluster: Cluster) -> None:
    def without_age() -> list[str]:
        return [line for line in page().splitlines() if "data_age" not in line]

    first = without_age()
    snapshots._snapshots.clear()
    clear_caches()
    rendering._texts.clear()
    assert without_age() == first


@pytest.mark.slow
def test_more_clusters_need_no_more_queries(cluster: Cluster) -> None:
    def count_queries() -> int:
        page()
        Cluster.objects.update(description=F("name"), name=F("description"))  # all have changed
        with CaptureQueriesContext(connection) as queries:
            page()
        return len(queries)

    few = count_queries()
    for number in range(5):
        sample_cluster.store(services.add_cluster(f"c{number}", "Another", "simulator"))
    assert count_queries() == few


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "name", [HOSTILE[:255], 'a"} 1\nb\\', "tab\tand\1control\r\u2028", "\N{RIGHT-TO-LEFT OVERRIDE}é 日本"]
)
def test_a_hostile_name_stays_one_label(cluster: Cluster, settings: Settings, name: str) -> None:
    settings.METRICS_PER_ROLE = True
    sample_cluster.store(cluster, hostile=name)
    Cluster.objects.update(name=name)
    values = read()
    assert values["cluster_info"] == {(legible(name),): 1}
    assert legible(name) in {shown for shown, _role in values["role_online"]}
    if shutil.which("promtool"):
        check(page())


@needs_promtool
def test_promtool_accepts_the_page(cluster: Cluster, settings: Settings) -> None:
    settings.METRICS_PER_ROLE = True
    check(page())


def check(text: str) -> None:
    """Prometheus' own parser, which also knows its rules for names."""
    checked = subprocess.run(["promtool", "check", "metrics"], input=text.encode(), capture_output=True, timeout=30)
    assert (checked.returncode, checked.stdout, checked.stderr) == (0, b"", b"")


@pytest.mark.parametrize(
    "authorization", ["", "Bearer", f"Bearer {TOKEN}x", f"Basic {TOKEN}", TOKEN, "Bearer é", f"Bearer {TOKEN[:-1]}"]
)
def test_a_request_without_the_token_is_refused(
    cluster: Cluster, caplog: pytest.LogCaptureFixture, authorization: str
) -> None:
    answer = Client().get(f"/metrics?token={TOKEN}", headers={"Authorization": authorization})
    assert (answer.status_code, answer["WWW-Authenticate"]) == (401, "Bearer")
    assert b"hv-ams" not in answer.content
    assert "refused" in caplog.text
    assert TOKEN[:-1] not in caplog.text


def test_a_signed_in_user_needs_the_token_too(alice: Client) -> None:
    assert alice.get("/metrics").status_code == 401


def test_without_a_token_in_the_settings_the_address_does_not_exist(db: None, settings: Settings) -> None:
    settings.METRICS_TOKEN = ""
    for authorization in ("", "Bearer ", f"Bearer {TOKEN}"):
        assert Client().get("/metrics", headers={"Authorization": authorization}).status_code == 404
