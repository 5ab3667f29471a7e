"""The page with the user's sessions: users see and end only their own."""

import pytest
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.test import Client

from clustermgr.accounts.presenters.sessions import line
from clusters.access import sessions
from clusters.access.sessions import SignedInSession

PASSWORD = "a password of hers"
FIREFOX = "Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:140.0) Gecko/20100101 Firefox/140.0"
PHONE = "Mozilla/5.0 (iPhone) AppleWebKit/605.1.15 Version/18.5 Mobile/15E148 Safari/604.1"
EDGE = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/139.0.0.0 Safari/537.36 Edg/139.0.0.0"


@pytest.fixture
def erin(db: None) -> User:
    return User.objects.create_user("erin", password=PASSWORD)


def signed_in(agent: str = FIREFOX, name: str = "erin", address: str = "192.0.2.7") -> Client:
    browser = Client(HTTP_USER_AGENT=agent, REMOTE_ADDR=address)
    assert browser.post("/accounts/login/", {"username": name, "password": PASSWORD}).status_code == 302
    return browser


def page(browser: Client) -> str:
    return browser.get("/sessions/").content.decode()


def is_signed_in(browser: Client) -> bool:
    return browser.get("/sessions/").status_code == 200


def sessions_of(user: User, browser: Client) -> dict[str, SignedInSession]:
    """Return the person's sessions by browser."""
    return {session.agent: session for session in sessions.list_sessions(user, browser.session.session_key)}


def test_all_sessions_are_listed_with_the_current_one_first(erin: User) -> None:
    signed_in(PHONE, address="2001:db8::7")
    shown = page(signed_in(FIREFOX))
    assert shown.index("Firefox on Windows") < shown.index("this browser") < shown.index("Safari on iPhone")
    assert "from 192.0.2.7" in shown
    assert "from 2001:db8::7" in shown


def test_a_session_can_be_ended_from_another_browser(erin: User) -> None:
    current, phone = signed_in(FIREFOX), signed_in(PHONE)
    current.post("/sessions/end/", {"session": sessions_of(erin, current)[PHONE].id})
    assert is_signed_in(current)
    assert not is_signed_in(phone)


def test_all_other_sessions_can_be_ended_at_once(erin: User) -> None:
    current, *others = signed_in(), signed_in(PHONE), signed_in(EDGE)
    current.post("/sessions/end/", {"others": "1"})
    assert is_signed_in(current)
    assert not any(map(is_signed_in, others))


def test_sessions_of_other_users_are_not_accessible(erin: User) -> None:
    User.objects.create_user("mallory", password=PASSWORD)
    browser, other_browser = signed_in(PHONE), signed_in(EDGE, "mallory")
    assert "iPhone" not in page(other_browser)
    other_browser.post("/sessions/end/", {"session": sessions_of(erin, browser)[PHONE].id})
    other_browser.post("/sessions/end/", {"others": "1"})
    assert is_signed_in(browser)


def test_a_superuser_sees_only_own_sessions(erin: User) -> None:
    User.objects.create_superuser("root", password=PASSWORD)
    signed_in(PHONE)
    assert "iPhone" not in page(signed_in(EDGE, "root"))


@pytest.mark.parametrize("method", ["get", "post"])
def test_the_page_needs_a_signed_in_user(db: None, method: str) -> None:
    answer = getattr(Client(), method)("/sessions/" if method == "get" else "/sessions/end/")
    assert answer.headers["Location"].startswith("/accounts/login/")


def test_a_get_request_ends_no_session(erin: User) -> None:
    assert signed_in().get("/sessions/end/").status_code == 405


def test_the_page_contains_no_session_key(erin: User) -> None:
    browser = signed_in()
    signed_in(PHONE)
    assert not [
        session for session in Session.objects.values_list("session_key", flat=True) if session in page(browser)
    ]


def test_sessions_that_a_new_password_ended_are_not_listed(erin: User) -> None:
    signed_in(PHONE)
    erin.set_password(PASSWORD)
    erin.save()
    assert "iPhone" not in page(signed_in(FIREFOX))


def test_the_name_of_a_browser_is_escaped(erin: User) -> None:
    shown = page(signed_in("<script>alert(1)</script>" * 40))
    assert "<script>alert" not in shown
    assert "Unknown browser" in shown


@pytest.mark.parametrize(
    ("agent", "expected"),
    [(FIREFOX, "Firefox on Windows"), (PHONE, "Safari on iPhone"), (EDGE, "Edge on Windows"), ("curl/8.5", "curl")],
)
def test_browsers_have_their_common_names(agent: str, expected: str) -> None:
    assert line(SignedInSession("", agent, "", None, None, False)).browser == expected


def test_a_session_does_not_return_when_its_account_is_enabled_again(erin):
    User.objects.create_user("finn", password=PASSWORD)
    own, other = signed_in(), signed_in(name="finn")
    erin.save()
    assert is_signed_in(own)
    for is_active in (False, True):
        erin.is_active = is_active
        erin.save()
    assert not is_signed_in(own)
    assert is_signed_in(other)


@pytest.mark.parametrize("fields", [None, ["is_active"]])
def test_enabling_ends_the_sessions_that_an_earlier_version_kept(erin, fields):
    User.objects.create_user("finn", password=PASSWORD)
    own, other = signed_in(), signed_in(name="finn")
    User.objects.filter(pk=erin.pk).update(is_active=False)
    erin.save(update_fields=fields)
    assert not is_signed_in(own)
    assert is_signed_in(other)
