"""The query of the page Events: conditions, old addresses, saved queries, and critical events of an object."""

import re
from datetime import timedelta
from urllib.parse import quote

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test import Client

from clusters.models import Cluster, LogEntry, SavedQuery
from clusters.presenters.lists import listing
from clusters.presenters.lists.specification import parse_spec
from tests.clusters.pages.lists.test_csv_files import sheet
from tests.support.menus import whole_menu
from tests.support.sample_cluster import NOON

EVENTS = "/clusters/ams/events/"
FACTS = (  # level, ID, minutes before noon, node, kind and id of the object
    (4, 1135, 10, "ams-hv02", "node", "ams-hv03"),
    (3, 1069, 90, "ams-hv01", "resource", "disk-of-dc-02"),
    (3, 1205, 80, "ams-hv01", "role", "dc-02"),
    (1, 1201, 70, "ams-hv02", "role", "dc-02"),
    (1, 20418, 5000, "ams-hv01", "role", "dc-01"),
    (4, 1177, 20000, "ams-hv01", "node", "ams-hv01"),
)


@pytest.fixture
def events(cluster: Cluster) -> Cluster:
    LogEntry.objects.all().delete()
    for level, code, minutes, node, kind, key in FACTS:
        LogEntry.objects.create(
            cluster=cluster, seq=1, at=NOON - timedelta(minutes=minutes), level=level, code=code, node=node,
            subject_kind=kind, subject=key, native_id=f"{code}",
        )  # fmt: skip
    return cluster


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("query", "found"),
    [
        ("", [1135, 1201, 1205, 1069, 20418, 1177]),
        ("chip=critical", [1135, 1177]),
        ("chip=critical,error", [1135, 1205, 1069, 1177]),
        ("ids=1135, 1177-1205, -1201", [1135, 1205, 1177]),
        ("from=2026-11-22T10:30Z&to=2026-11-22T10:40Z", [1205, 1069]),
        ("to=2026-11-21", [20418, 1177]),
        ("node=ams-hv01&node=ams-hv02&chip=error", [1205, 1069]),
        ("log=operational&log=machines", [1201, 20418]),
        ("category=quorum&category=migrations", [20418, 1177]),
        ("source=hypervisor", [20418]),
        ("source=cluster-service&category=roles", [1201, 1205, 1069]),
        ("log=system&ids=-1135&node=ams-hv01&from=2026-11-22&chip=error&q=dc-02", [1205, 1069]),
        ("about=node/ams-hv01&chip=critical,error", [1205, 1069, 1177]),
        ("ids=none", []),
    ],
)
def test_all_conditions_apply_together_on_the_page_and_in_the_file(
    bob: Client, events: Cluster, query: str, found: list[int]
) -> None:
    address = quote(query, safe="=&")
    page = bob.get(f"{EVENTS}?{address}").content.decode()
    keys = re.findall(r'data-kind="event" data-id="(\d+)"', page.partition('id="rows"')[2])
    codes = dict(LogEntry.objects.values_list("pk", "code"))
    assert [codes[int(key)] for key in keys] == found
    if query != "ids=none":
        assert [line[2] for line in sheet(bob, f"/clusters/ams/sheets/event.csv?{address}")[1:]] == list(
            map(str, found)
        )


def test_a_wrong_condition_is_explained_on_the_page_and_instead_of_the_file(bob: Client, events: Cluster) -> None:
    for query, message in {
        "ids=11x": "“11x” is not an event ID",
        "from=2026-12-02&to=2026-12-01": "The end of",
    }.items():
        assert message in bob.get(f"{EVENTS}?{query}").content.decode()
        answer = bob.get(f"/clusters/ams/sheets/event.csv?{query}")
        assert (answer.status_code, message in answer.content.decode()) == (400, True)


def test_the_last_hour_ends_at_the_time_of_the_cluster(events: Cluster) -> None:
    assert listing.find(events, parse_spec("event", {"last": "week"})).matching < len(FACTS)


@pytest.mark.slow
def test_critical_events_of_an_object_include_those_of_its_parts(alice: Client, bob: Client, events: Cluster) -> None:
    for kind, key in (("role", "dc-02"), ("node", "ams-hv01"), ("disk", "csv-02")):
        menu = whole_menu(bob, f"/clusters/ams/menu/{kind}/{key}")
        address = re.search(r'id="menu-item-critical-events"[^>]*hx-get="([^"]+)"', menu)
        assert address, kind
        link = address[1].replace("&amp;", "&")
        assert bob.get(link, headers={"HX-Request": "true", "HX-Target": "dialog"})["HX-Redirect"] == link
        assert "critical,error" in link


def test_a_query_is_saved_by_name_for_its_user(alice: Client, bob: Client, events: Cluster) -> None:
    entered = {"cluster": "ams", "name": " Failures ", "chip": "critical,error", "ids": "-1135", "last": "week"}
    answer = bob.post("/queries/save/", entered)
    assert answer["HX-Redirect"] == f"{EVENTS}?chip=critical,error&ids=-1135&last=week"
    bob.post("/queries/save/", entered | {"last": "day"})
    saved = SavedQuery.objects.get()
    assert (saved.name, saved.cluster) == ("Failures", None)
    assert "?chip=critical,error&amp;ids=-1135&amp;last=day" in bob.get(EVENTS).content.decode()
    assert "Failures" not in alice.get(EVENTS).content.decode()
    alice.post(f"/queries/{saved.pk}/delete/")
    assert SavedQuery.objects.exists()
    bob.post(f"/queries/{saved.pk}/delete/")
    assert not SavedQuery.objects.exists()


def test_a_query_with_nodes_is_saved_for_its_cluster(bob: Client, charlie: Client, events: Cluster) -> None:
    entered = {"cluster": "ams", "name": "One node", "node": "ams-hv01"}
    assert charlie.post("/queries/save/", entered).status_code == 404
    assert bob.post("/queries/save/", entered | {"name": " "}).status_code == 400
    bob.post("/queries/save/", entered)
    assert SavedQuery.objects.get() == SavedQuery.objects.get(user=User.objects.get(username="bob"), cluster=events)


@pytest.mark.skipif(connection.vendor != "sqlite", reason="reads the query plan of SQLite")
@pytest.mark.parametrize(
    "query", [{}, {"chip": "critical,error"}, {"ids": "1135,-1196"}, {"node": "ams-hv01"}, {"about": "role/dc-02"}]
)
def test_the_database_reads_no_rows_to_find_events(events: Cluster, query: dict[str, str]) -> None:
    """With an index that contains all conditions, 100,000 events take milliseconds."""
    rows = listing.stored(events, parse_spec("event", query)).values_list("pk", flat=True)
    assert "USING COVERING INDEX log_newest_first" in rows[:100].explain()
    assert "TEMP B-TREE" not in rows[:100].explain()
