"""The page of a status wall: what it shows, and who may see it."""

import json
import re
from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.auth.models import User
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from clustermgr.alerts.models import Silence
from clustermgr.walls.live import find_view, view_of_wall
from clustermgr.walls.models import Wall
from clusters.access.permissions import EVERYTHING, Audience
from clusters.domain.items import Node
from clusters.domain.states import NodeState
from clusters.models import Cluster, Grant, MaskedNumber
from clusters.operations import services
from clusters.presenters.board.names import letters
from clusters.presenters.current_state import clear_caches
from tests.clusters.live.simulated_browser import Element, read
from tests.support import sample_cluster
from tests.walls.live.test_screens import pair

HOSTILE = "<img src=x onerror=alert(1)>"
REAL_NAMES = re.compile(r"hv-ams|ams-hv|gis-01|sql-prod|erp-app|web-prod|csv-0|exch|dc-0|vdi", re.IGNORECASE)


@pytest.fixture
def wall(cluster: Cluster) -> Wall:
    return Wall.objects.create(name="Operations room", slug="room", time_zone="Europe/Amsterdam")


def page(browser: Client, slug: str = "room") -> str:
    answer = browser.get(f"/wall/{slug}/")
    assert answer.status_code == 200
    return answer.content.decode()


def found(html: str, identity: str) -> Element:
    element = read(html).find(identity)
    assert element is not None, identity
    return element


def test_users_who_may_read_all_its_clusters_see_a_wall(wall: Wall, bob: Client, charlie: Client) -> None:
    assert "Operations room" in page(bob)
    assert charlie.get("/wall/room/").status_code == charlie.get("/wall/none/").status_code == 404
    other = services.add_cluster("utr", "hv-utr", "simulator")
    assert bob.get("/wall/room/").status_code == 404
    wall.all_clusters = False
    wall.save()
    wall.clusters.set([other])
    assert bob.get("/wall/room/").status_code == 404
    Grant.objects.create(user=User.objects.get(username="bob"), cluster=other, tier=Grant.Tier.READER)
    assert "hv-utr" in page(bob)
    assert "hv-ams" not in page(bob)


def test_all_users_of_a_wall_share_its_updates(wall: Wall, cluster: Cluster) -> None:
    reader = Audience(frozenset({cluster.pk}), frozenset())
    assert find_view("room", reader) == find_view("room", EVERYTHING) is not None


def test_every_role_stands_on_its_node_and_a_lost_node_keeps_its_place(
    wall: Wall, cluster: Cluster, bob: Client
) -> None:
    sample_cluster.store(cluster, instead=(Node("ams-hv04", "AMS-HV04", NodeState.DOWN),))
    pieces = [one.attrs["data-drawn"] for one in found(page(bob), "wall-map").walk() if one.tag == "li"]
    own, *nodes = map(json.loads, pieces)
    assert [(node["label"], node["look"]) for node in nodes][2:5] == [
        ("HV03", "work"),
        ("HV04", "critical"),
        ("HV05", "calm"),
    ]
    assert (own["roles"], len({role for node in nodes for role in node["roles"].split()})) == (32, 32)


def test_readings_need_the_same_permission_as_the_wall(wall: Wall, bob: Client, charlie: Client) -> None:
    browsers = (bob, charlie, Client(), pair(wall), pair(Wall.objects.create(name="Other", slug="other")))
    assert [one.get("/wall/room/readings/").status_code for one in browsers] == [200, 404, 404, 200, 404]


def test_a_wall_names_planned_maintenance(wall: Wall, cluster: Cluster, bob: Client) -> None:
    now = timezone.now()
    for hours, reason in ((-3, "Old"), (5, "Memory"), (2, "Firmware")):
        begins = now + timedelta(hours=hours)
        Silence.objects.create(
            cluster=cluster, node="ams-hv04", begins_at=begins, ends_at=begins + timedelta(hours=1), reason=reason
        )
    assert re.findall(r"AMS-HV04, (\w+)", found(page(bob), "wall-answer").text()) == ["Firmware", "Memory"]
    Wall.objects.update(masked=True)
    assert "Firmware" not in page(bob)


def test_masked_names_never_reach_the_page(wall: Wall, cluster: Cluster, bob: Client) -> None:
    assert REAL_NAMES.search(page(bob))
    Wall.objects.update(masked=True)
    html = page(bob)
    assert not REAL_NAMES.findall(html)
    assert f"Cluster {letters(cluster.pk)}" in html


def test_masked_names_are_given_when_objects_are_observed_and_never_change(cluster: Cluster) -> None:
    stored = dict(MaskedNumber.objects.filter(kind="node").values_list("key", "number"))
    assert stored == {f"ams-hv0{number}": number for number in range(1, 7)}
    sample_cluster.store(cluster, instead=(Node("ams-hv00", "AMS-HV00", NodeState.UP),))
    assert dict(numbers_of(cluster.pk, "node", ["ams-hv00", *stored])) == {**stored, "ams-hv00": 7}


def test_opening_a_wall_with_masked_names_stores_nothing(wall: Wall, bob: Client) -> None:
    Wall.objects.update(masked=True)
    page(bob)
    clear_caches()
    with CaptureQueriesContext(connection) as queries:
        page(bob)
    # PostgreSQL puts combined queries in brackets.
    assert not [query["sql"] for query in queries if not query["sql"].lstrip("(").startswith("SELECT")]


def test_a_migration_gives_masked_names_to_objects_that_have_none(cluster: Cluster) -> None:
    MaskedNumber.objects.exclude(key="ams-hv04").delete()
    import_module("clusters.migrations.0030_numbers_of_masked_names").add_numbers(apps, None)
    numbers = numbers_of(cluster.pk, "node", [f"ams-hv0{number}" for number in range(1, 7)])
    assert [numbers[key] for key in sorted(numbers)] == [5, 6, 7, 4, 8, 9]
    assert MaskedNumber.objects.filter(kind="role").exists()


@pytest.mark.slow
def test_the_search_finds_masked_names(wall: Wall, cluster: Cluster, alice: Client, charlie: Client) -> None:
    letter = letters(cluster.pk)
    number = numbers_of(cluster.pk, "role", ["sql-prod-01"])["sql-prod-01"]
    searches = {
        f"Role {letter}{number}": "SQL-PROD-01",
        f" rol  {letter.lower()}{number} ": "SQL-PROD-01",
        f"{letter}1": "AMS-HV01",
        f"Cluster {letter}": "hv-ams",
    }
    for masked in (False, True):
        Wall.objects.update(masked=masked)
        for query, name in searches.items():
            shown = alice.get("/find/", {"q": query}, headers={"hx-request": "true"}).content.decode()
            assert ("Names on walls" in shown) is masked, query
            assert not masked or name in re.sub(r"</?mark>", "", shown), query
            assert name not in charlie.get("/find/", {"q": query}).content.decode(), query


def test_names_are_escaped_on_a_wall(wall: Wall, cluster: Cluster, bob: Client) -> None:
    sample_cluster.store(cluster, hostile=HOSTILE)
    Wall.objects.update(name=HOSTILE)
    Cluster.objects.update(name=HOSTILE)
    html = page(bob)
    assert HOSTILE not in html
    assert "&lt;img src=x" in html


def test_a_wall_has_its_own_language(wall: Wall, bob: Client) -> None:
    Wall.objects.update(language="nl")
    html = page(bob)
    assert '<html lang="nl"' in html
    assert "1 rol uitgevallen" in found(html, "wall-answer").text()


def test_walls_share_all_parts_that_look_the_same(wall: Wall) -> None:
    other = Wall.objects.create(name="Entrance", slug="entrance", dim_from=None, dim_until=None)
    smaller = Wall.objects.create(name="Office", slug="office", inches=24)
    first, same, changed = (set(view_of_wall(wall).regions) for wall in (wall, other, smaller))
    assert {region.region for region in first - same} == {"wall-counts"}
    assert {region.region for region in first - changed} == {"wall-counts", "wall-lines"}


def numbers_of(cluster_id, kind, keys):
    return dict(
        MaskedNumber.objects.filter(cluster_id=cluster_id, kind=kind, key__in=keys).values_list("key", "number")
    )
