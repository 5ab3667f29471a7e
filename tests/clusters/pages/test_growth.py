"""Pages need no more queries when there are more clusters, events, incidents or users."""

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from pytest_django.fixtures import Settings

from benchmarks.bench_growth import PAGES
from benchmarks.support.stored_records import add_events, add_incidents, add_users
from clustermgr.walls.models import Wall
from clusters.access import tokens
from clusters.domain.items import ClusterInfo, Node
from clusters.live import updates
from clusters.models import Cluster
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.support.sample_cluster import NOON

OCCASIONAL = 5  # queries that depend on the time, such as those for the last use of a session


def grow(cluster: Cluster, numbers: range) -> None:
    for number in numbers:
        LedgerWriter(f"c{number}", ClusterInfo("self", f"C{number}"), Node("n1", "N1"), role("VM-0012", owner="n1"))
    add_events(cluster, numbers, NOON)
    add_incidents(cluster, numbers, NOON)
    add_incidents(cluster, numbers, NOON, is_open=True)
    add_users(cluster, numbers)


@pytest.mark.slow
def test_the_number_of_queries_does_not_grow(cluster: Cluster, client: Client, settings: Settings) -> None:
    administrator = User.objects.create_superuser("administrator")
    client.force_login(administrator)
    _, settings.METRICS_TOKEN = tokens.create(administrator, "test", ["read"], timezone.now())
    program = Client(headers={"Authorization": f"Bearer {settings.METRICS_TOKEN}"})
    Wall.objects.create(name="Wall", slug="wall")

    def queries_of(path: str) -> int:
        visitor = program if path.startswith(("/api/", "/metrics")) else client
        visitor.get(path)  # what pages show of a cluster is read once after each change
        with CaptureQueriesContext(connection) as queries:
            assert visitor.get(path).status_code == 200
        return len(queries)

    def queries_after(numbers: range) -> dict[str, int]:
        grow(cluster, numbers)
        updates.clear_caches()
        return {name: queries_of(path.replace("bench001", cluster.slug)) for name, path in PAGES.items()}

    few, many = queries_after(range(2)), queries_after(range(2, 12))
    assert {name: (few[name], count) for name, count in many.items() if count > few[name] + OCCASIONAL} == {}
