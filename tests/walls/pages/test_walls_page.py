"""The administrators' page "Walls": settings of walls, and the list of screens."""

from datetime import timedelta
from typing import Any

import pytest
from django.contrib.admin.models import CHANGE, DELETION, LogEntry
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.walls.models import Screen, Wall
from clustermgr.walls.services.settings import free_slug, new_wall
from clusters.models import Cluster
from clusters.operations import services

HOSTILE = "<img src=x onerror=alert(1)>"
SETTINGS = {
    "slug": "", "name": "Operations room", "all_clusters": "on", "shows_problems": "on", "language": "nl",
    "time_zone": "Europe/Amsterdam", "inches": "55", "metres": "5", "dim_from": "22:00", "dim_until": "07:00",
}  # fmt: skip


@pytest.fixture
def root(cluster: Cluster) -> Client:
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


def save(root: Client, **changed: Any) -> tuple[int, str]:
    """Send the settings, and return the status and the page."""
    answer = root.post("/walls/save/", {name: value for name, value in (SETTINGS | changed).items() if value != "off"})
    return answer.status_code, answer.content.decode()


def screen_of(wall: Wall, **given: Any) -> Screen:
    now = timezone.now()
    times = {"paired_at": now, "seen_at": now, "access_until": now + timedelta(days=90)}
    key = f"digest {Screen.objects.count()}"
    return Screen.objects.create(
        wall=wall, key_digest=key, **{"name": "Door", "paired_by_name": "root", **times, **given}
    )


def test_the_first_page_explains_what_a_wall_is(root: Client) -> None:
    page = root.get("/walls/").content.decode()
    assert "A wall shows the state of your clusters on a display." in page
    assert 'value="Operations room"' in page
    assert 'id="approval"' not in page
    assert 'href="/walls/"' in root.get("/").content.decode()


@pytest.mark.slow
def test_a_new_wall_is_created_with_its_settings(root: Client) -> None:
    page = root.get("/walls/?new").content.decode()
    assert "New wall" in page
    assert "<b>1 role down</b>" in page.partition('class="preview-content"')[2]
    assert save(root) == (302, "")
    wall = Wall.objects.get()
    assert (wall.slug, wall.language, wall.shows_problems, wall.shows_roles) == ("operations-room", "nl", True, False)
    assert root.get("/wall/operations-room/").status_code == 200
    page = root.get("/walls/").content.decode()
    assert "Settings of Operations room" in page
    assert "All clusters (1)" in page


def test_a_wall_keeps_its_address_when_it_gets_another_name(root: Client) -> None:
    save(root)
    assert save(root, slug="operations-room", name="Reception", masked="on")[0] == 302
    wall = Wall.objects.get()
    assert (wall.slug, wall.name, wall.masked) == ("operations-room", "Reception", True)


@pytest.mark.slow
def test_a_wall_can_show_some_clusters(root: Client, cluster: Cluster) -> None:
    other = services.add_cluster("utr", "hv-utr", "simulator")
    assert "Select at least one cluster." in save(root, all_clusters="off")[1]
    assert save(root, all_clusters="off", clusters=[other.pk])[0] == 302
    assert list(Wall.objects.get().clusters.all()) == [other]
    assert "hv-ams" not in root.get("/wall/operations-room/").content.decode()
    services.remove_cluster(other)
    assert not Wall.objects.get().clusters.exists()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("changed", "text"),
    [
        ({"name": " "}, "This field is required"),
        ({"name": "a\u202eb"}, "invisible characters"),
        ({"time_zone": "Moon/Base"}, "Select a valid choice"),
        ({"dim_until": ""}, "Enter both times, or none to never dim the wall."),
        ({"dim_from": "25:00"}, "Enter a valid time"),
        ({"inches": "0"}, "greater than or equal to 10"),
        ({"metres": HOSTILE}, "Enter a whole number"),
    ],
)
def test_wrong_settings_are_explained_and_kept(root: Client, changed: dict[str, str], text: str) -> None:
    status, page = save(root, **changed)
    assert status == 422
    assert text in page
    assert HOSTILE not in page
    assert not Wall.objects.exists()


@pytest.mark.slow
def test_two_walls_never_have_the_same_name_or_address(root: Client) -> None:
    save(root)
    assert "Another wall has this name." in save(root, name="OPERATIONS ROOM")[1]
    assert save(root, name="Operations room!")[0] == 302
    assert save(root, name="作战室")[0] == 302
    assert set(Wall.objects.values_list("slug", flat=True)) == {"operations-room", "operations-room-2", "wall"}
    assert free_slug("x" * 300) == "x" * 90


def test_the_wall_is_not_dimmed_without_times(root: Client) -> None:
    assert save(root, dim_from="", dim_until="")[0] == 302
    assert Wall.objects.get().dim_from is None


@pytest.mark.slow
def test_screens_show_whether_they_are_in_use(root: Client) -> None:
    wall = Wall.objects.create(name="Room", slug="room")
    screen_of(wall, name="Left", resolution="1920 × 1080")
    page = root.get("/walls/").content.decode()
    assert "1 wall, 1 display." in page
    assert "Live" in page
    assert "55 inch, 1920 × 1080" in page
    screen_of(wall, name="Right", seen_at=timezone.now() - timedelta(days=3))
    screen_of(wall, name="Gone", revoked_at=timezone.now())
    page = root.get("/walls/").content.decode()
    assert "1 wall, 2 displays. 1 display does not show its wall now." in page
    assert "Not seen" in page
    assert "Gone" not in page


def test_names_are_escaped_on_the_page(root: Client, cluster: Cluster) -> None:
    Cluster.objects.update(name=HOSTILE)
    wall = Wall.objects.create(name=HOSTILE, slug="room", all_clusters=False)
    wall.clusters.add(cluster)
    connected = screen_of(wall, name=HOSTILE, address=HOSTILE, paired_by_name=HOSTILE)
    for place in ("/walls/", "/walls/delete/?wall=room", f"/walls/revoke/?screen={connected.pk}"):
        page = root.get(place).content.decode()
        assert HOSTILE not in page
        assert "&lt;img src=x" in page


@pytest.mark.parametrize("identity", ["", "x", "-1", "9" * 40, "²"])
def test_an_unknown_screen_is_not_found(root: Client, identity: str) -> None:
    assert root.get("/walls/revoke/", {"screen": identity}).status_code == 404


def test_the_administration_records_who_changed_what(root: Client) -> None:
    save(root)
    save(root, slug="operations-room", inches="75")
    connected = screen_of(Wall.objects.get())
    root.post(f"/walls/revoke/?screen={connected.pk}")
    root.post("/walls/delete/?wall=operations-room")
    recorded = LogEntry.objects.order_by("pk").values_list("object_repr", "action_flag", "change_message")
    changes = [("Door", CHANGE, "revoked_at"), ("Operations room", DELETION, "")]
    assert list(recorded)[1:] == [("Operations room", CHANGE, "inches"), *changes]


@pytest.mark.slow
def test_the_administration_changes_many_walls_at_a_time(root: Client) -> None:
    for name in ("one", "two"):
        Wall.objects.create(name=name, slug=name)
    rows = {"form-TOTAL_FORMS": 2, "form-INITIAL_FORMS": 2, "_save": "Save"}
    for number, wall in enumerate(Wall.objects.order_by("-pk")):
        of_row = {"id": wall.pk, "masked": "on", "language": "nl", "time_zone": "Europe/Amsterdam"}
        rows |= {f"form-{number}-{field}": value for field, value in of_row.items()}
    assert root.post("/admin/clusters/wall/", rows).status_code == 302
    assert Wall.objects.filter(masked=True, language="nl", time_zone="Europe/Amsterdam").count() == 2
    assert (
        "Select a valid choice" in root.post("/admin/clusters/wall/", rows | {"form-0-language": "xx"}).content.decode()
    )


@pytest.mark.slow
def test_the_administration_checks_a_wall_as_the_page_does(root: Client) -> None:
    place = "/admin/clusters/wall/add/"
    assert root.get(place).status_code == 200
    assert "greater than or equal to 10" in root.post(place, SETTINGS | {"inches": "0"}).content.decode()
    assert root.post(place, SETTINGS).status_code == 302
    wall = Wall.objects.get()
    assert wall.slug == "operations-room"
    connected = screen_of(wall)
    assert root.post(f"/admin/clusters/screen/{connected.pk}/delete/", {"post": "yes"}).status_code == 302
    assert root.post(f"/admin/clusters/wall/{wall.pk}/delete/", {"post": "yes"}).status_code == 302
    assert not Wall.objects.exists()
    assert not Screen.objects.exists()


def test_a_new_wall_has_the_time_zone_of_the_clusters(cluster):
    cluster.time_zone = "Asia/Tokyo"
    cluster.save(update_fields=["time_zone"])
    assert new_wall("en").time_zone == "Asia/Tokyo"
