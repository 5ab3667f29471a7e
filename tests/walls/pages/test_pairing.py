"""A new screen shows a code. After an administrator has entered it, the screen can open its wall and nothing else."""

import re
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.http import HttpResponse
from django.test import Client
from django.utils import timezone
from pytest_django.fixtures import Settings

from clustermgr.walls.models import PairingCode, Screen, Wall
from clustermgr.walls.services import pairing, screens
from clusters.models import Cluster
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, SUPERUSER_ADDRESSES, USER_ADDRESSES, address

HOSTILE = "<img src=x onerror=alert(1)>"
INVALID = "This code is not valid. Enter the code that the display shows now."
CHROMIUM = "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 Chrome/130.0 Safari/537.36"


@pytest.fixture
def wall(cluster: Cluster) -> Wall:
    return Wall.objects.create(name="Operations room", slug="room")


@pytest.fixture
def root(wall: Wall) -> Client:
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


@pytest.fixture
def screen() -> Client:
    return Client(headers={"User-Agent": CHROMIUM})


def request_code(screen: Client, resolution: str = "1920 × 1080", address: str = "10.20.4.31") -> HttpResponse:
    return screen.post("/wall/", {"resolution": resolution}, REMOTE_ADDR=address)


def shown_code(screen: Client, **given: str) -> str:
    """Return the code as people read it, such as "482 913"."""
    page = request_code(screen, **given).content.decode()
    return " ".join(re.findall(r"<span>(\d{3})</span>", page))


def approve(root: Client, code: str, name: str = "Door", wall: str = "room") -> HttpResponse:
    return root.post("/walls/approve/", {"code": code, "wall": wall, "name": name})


def pair(root: Client, screen: Client) -> Screen:
    assert approve(root, shown_code(screen)).status_code == 302
    return Screen.objects.get(revoked_at=None)


def test_a_new_screen_shows_its_wall_after_the_approval(root: Client, screen: Client) -> None:
    page = screen.get("/wall/", REMOTE_ADDR="10.20.4.31").content.decode()
    assert "Chrome on Linux" in page
    assert "10.20.4.31" in page
    assert "testserver/walls" in page
    code = shown_code(screen)
    found = root.post("/walls/find/", {"code": code}).content.decode()
    assert "Chrome on Linux, 1920 × 1080" in found
    assert "IP address 10.20.4.31" in found
    assert approve(root, code).status_code == 302
    answer = request_code(screen)
    assert answer.headers["Location"] == "/wall/room/"
    assert "Operations room" in screen.get("/wall/room/").content.decode()
    assert screen.get("/wall/").headers["Location"] == "/wall/room/"
    connected = Screen.objects.get()
    assert (connected.name, connected.resolution, connected.paired_by_name) == ("Door", "1920 × 1080", "root")


def test_the_form_for_a_display_selects_the_wall_that_is_open(root):
    Wall.objects.create(slug="zeta", name="Zeta")
    assert '<option value="zeta" selected>' in root.get("/walls/?wall=zeta").text


def test_the_key_is_stored_only_in_the_browser(root: Client, screen: Client) -> None:
    pair(root, screen)
    assert screen.cookies["screen"]["max-age"] == 3600
    screen.get("/wall/room/")
    cookie = screen.cookies["screen"]
    assert cookie["max-age"] > 365 * 24 * 3600
    assert (cookie["httponly"], cookie["samesite"], cookie["path"]) == (True, "Lax", "/")
    assert len(cookie.value) >= 43
    stored = [str(row) for model in (Screen, PairingCode) for row in model.objects.values()]
    assert not [row for row in stored if cookie.value in row]
    assert not Session.objects.exclude(session_key=root.session.session_key).exists()


def test_behind_https_the_cookie_is_secure_and_only_of_this_server(
    screen: Client, db: None, settings: Settings
) -> None:
    settings.BEHIND_HTTPS = True
    assert request_code(screen).cookies["__Host-screen"]["secure"]


@pytest.mark.slow
def test_the_key_opens_only_its_wall(root: Client, screen: Client) -> None:
    Wall.objects.create(name="Other", slug="other")
    pair(root, screen)
    assert screen.get("/wall/other/").headers["Location"] == "/wall/"
    paths = [address(name) for name in CLUSTER_ADDRESSES] + ["/", "/find/?q=dc", "/walls/", "/admin/", "/sessions/"]
    assert {*USER_ADDRESSES, *SUPERUSER_ADDRESSES}
    for path in paths:
        answer = screen.get(path)
        assert answer.status_code == 405 or "login" in answer.headers["Location"], path
        assert screen.post(path).status_code in (302, 403, 405), path


@pytest.mark.slow_variants
@pytest.mark.parametrize("typed", ["{0}{1}", "{0} {1}", " {0}-{1} ", "{0}\u00a0{1}", "{0}.{1}", "{0}\t{1}\n"])
def test_a_code_is_accepted_as_people_type_it(root: Client, screen: Client, typed: str) -> None:
    assert approve(root, typed.format(*shown_code(screen).split())).status_code == 302


@pytest.mark.slow_variants
@pytest.mark.parametrize("typed", ["000 000", "12345", "1234567", "abcdef", "O12 345", "", HOSTILE, "٣٤٥"])
def test_another_code_finds_no_screen(root: Client, screen: Client, typed: str) -> None:
    shown_code(screen)
    PairingCode.objects.update(code="482913")
    answer = approve(root, typed)
    page = answer.content.decode()
    assert answer.status_code == 422
    assert (INVALID if typed else "This field is required") in page
    assert HOSTILE not in page
    assert not Screen.objects.exists()


def test_a_code_expires_and_the_screen_takes_a_new_one(root: Client, screen: Client) -> None:
    old = shown_code(screen)
    assert shown_code(screen) == old
    PairingCode.objects.update(created_at=timezone.now() - pairing.VALID_FOR, code="482913")
    assert INVALID in approve(root, "482913").content.decode()
    new = shown_code(screen)
    assert new != "482 913"
    assert approve(root, new).status_code == 302


def test_a_code_works_once(root: Client, screen: Client) -> None:
    code = shown_code(screen)
    waiting = PairingCode.objects.get()
    assert approve(root, code).status_code == 302
    assert INVALID in approve(root, code).content.decode()
    with pytest.raises(pairing.UnknownCode):
        pairing.approve(waiting, Wall.objects.get(), "Again", User.objects.get(), timezone.now())
    assert Screen.objects.count() == 1


def test_another_browser_with_the_same_code_gets_no_access(root: Client, screen: Client) -> None:
    other_browser = Client()
    approve(root, shown_code(screen))
    assert other_browser.post("/wall/", {"code": "482913"}).status_code == 200
    assert other_browser.get("/wall/room/").headers["Location"] == "/wall/"
    assert Client().get("/wall/room/").headers["Location"].startswith("/accounts/login/")


@pytest.mark.slow
def test_a_network_can_show_only_some_codes(screen: Client, db: None) -> None:
    for _ in range(pairing.MAX_CODES_PER_NETWORK):
        assert shown_code(Client())[3] == " "
    assert "A new code appears in 10 minutes." in request_code(screen).content.decode()
    assert shown_code(screen, address="10.20.4.32")
    PairingCode.objects.update(created_at=timezone.now() - pairing.VALID_FOR)
    assert shown_code(screen)


def test_codes_cannot_be_guessed(root: Client, screen: Client) -> None:
    code = shown_code(screen)
    wrong = "000000" if code != "000 000" else "000001"
    answers = [root.post("/walls/find/", {"code": wrong}).content.decode() for _ in range(6)]
    assert INVALID in answers[0]
    assert re.search(r"Too many wrong codes\. Try again in (30|2\d) seconds\.", answers[-1])
    assert "Too many wrong codes" in approve(root, code).content.decode()
    assert not Screen.objects.exists()


def test_an_incomplete_code_is_no_attempt(root: Client, screen: Client) -> None:
    shown_code(screen)
    for typed in ("4", "48", "482", "482 ", "482 9", "482 91", "", "4829"):
        assert "Compare browser and IP address" in root.post("/walls/find/", {"code": typed}).content.decode()
    assert "Display found" in root.post("/walls/find/", {"code": PairingCode.objects.get().code}).content.decode()


@pytest.mark.slow
def test_waiting_screens_are_not_listed(root: Client, screen: Client) -> None:
    code = shown_code(screen)
    for path in ("/walls/", "/admin/clusters/pairingcode/"):
        page = root.get(path).content.decode()
        assert "10.20.4.31" not in page
        assert code not in page
        assert code.replace(" ", "") not in page


@pytest.mark.slow
def test_a_revoked_screen_says_so_and_can_be_connected_again(root: Client, screen: Client) -> None:
    connected, key = pair(root, screen), screen.cookies["screen"].value
    path = f"/walls/revoke/?screen={connected.pk}"
    assert "Revoke the access of Door" in root.get(path).content.decode()
    assert root.post(path).status_code == 302
    assert root.post(path).status_code == 404
    assert screen.get("/wall/room/").headers["Location"] == "/wall/"
    for _ in range(2):
        assert "This display was disconnected by an administrator." in screen.get("/wall/").content.decode()
        code = shown_code(screen)
    assert screen.cookies["screen"].value != key
    assert approve(root, code).status_code == 302
    assert screen.get("/wall/room/").status_code == 200
    former = Client()
    former.cookies["screen"] = key
    assert former.get("/wall/room/").headers["Location"] == "/wall/"


def test_access_is_renewed_by_use_and_ends_without(root: Client, screen: Client) -> None:
    pair(root, screen)
    long_ago = timezone.now() - timedelta(days=80)
    Screen.objects.update(seen_at=long_ago, access_until=long_ago + screens.ACCESS_WITHOUT_USE)
    answer = screen.get("/wall/room/")
    assert answer.cookies["screen"]["max-age"] > 90 * 24 * 3600
    assert Screen.objects.get().access_until > timezone.now() + timedelta(days=89)
    Screen.objects.update(access_until=timezone.now())
    assert screen.get("/wall/room/").headers["Location"] == "/wall/"


def test_a_screen_without_its_wall_shows_a_code(root: Client, screen: Client) -> None:
    pair(root, screen)
    assert "Door" in root.get("/walls/delete/?wall=room").content.decode()
    assert root.post("/walls/delete/?wall=room").status_code == 302
    assert screen.get("/wall/room/").headers["Location"] == "/wall/"
    assert shown_code(screen)


def test_the_description_of_a_screen_is_escaped(root: Client) -> None:
    screen = Client(headers={"User-Agent": HOSTILE * 20})
    code = shown_code(screen, resolution=HOSTILE)
    assert PairingCode.objects.get().resolution == ""
    approve(root, code, name=HOSTILE)
    page = root.get("/walls/").content.decode()
    assert HOSTILE not in page
    assert "&lt;img src=x" in page


@pytest.mark.slow_variants
@pytest.mark.parametrize("person", ["alice", "charlie"])
def test_only_administrators_approve_screens(
    root: Client, screen: Client, person: str, request: pytest.FixtureRequest
) -> None:
    other: Client = request.getfixturevalue(person)
    code = shown_code(screen)
    assert approve(other, code).status_code == other.post("/walls/find/", {"code": code}).status_code == 403
    assert not Screen.objects.exists()
