"""Signing in: wrong passwords slow down further attempts without locking out the owner, and sessions expire."""

import re
from datetime import datetime, timedelta
from typing import Any

import pytest
from django.conf import settings
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone
from pytest_django.fixtures import Settings

from clusters.access import signin, throttle
from clusters.access.throttle import CountedBy, SignInAttempt
from clusters.models import WrongTries
from tests.support.responses import text

RIGHT = "a password of hers"


@pytest.fixture(autouse=True)
def erin(db: None) -> User:
    return User.objects.create_user("erin", password=RIGHT)


def sign_in(client: Client, password: str, name: str = "erin", address: str = "192.0.2.7", **more: Any) -> Any:
    return client.post("/accounts/login/", {"username": name, "password": password}, REMOTE_ADDR=address, **more)


def guess(times: int, **values: Any) -> None:
    for _ in range(times):
        sign_in(Client(), "wrong", **values)


def later(**span: float) -> None:
    """Change the counters as if this time had passed."""
    for row in WrongTries.objects.all():
        WrongTries.objects.filter(pk=row.pk).update(last_at=row.last_at - timedelta(**span))


def test_after_five_wrong_passwords_the_correct_one_must_wait() -> None:
    guess(5)
    answer = sign_in(Client(), RIGHT)
    assert re.search(r"Too many wrong passwords\. Try again in (30|2\d) seconds\.", answer.content.decode())
    assert answer.status_code == 429
    assert 20 < int(answer["Retry-After"]) <= 30


def test_signing_in_works_again_after_the_waiting_time() -> None:
    guess(5)
    later(seconds=30)
    assert sign_in(Client(), RIGHT).status_code == 302


@pytest.mark.thorough
def test_more_wrong_passwords_make_the_waiting_time_longer() -> None:
    for _ in range(12):
        guess(1)
        later(minutes=5)
    assert "Try again in 10 minutes." in sign_in(Client(), RIGHT).content.decode()


@pytest.mark.slow
def test_wrong_passwords_from_another_address_do_not_block_a_user() -> None:
    guess(40, address="198.51.100.1")
    assert sign_in(Client(), RIGHT).status_code == 302


@pytest.mark.thorough
def test_wrong_passwords_from_many_addresses_delay_a_user_by_a_minute() -> None:
    for number in range(50):
        guess(1, address=f"198.51.100.{number}")
    # Less than a minute is left, because it began with the last wrong password.
    assert 50 < int(sign_in(Client(), RIGHT)["Retry-After"]) <= 60


@pytest.mark.thorough
def test_a_known_browser_is_not_delayed() -> None:
    browser = Client()
    sign_in(browser, RIGHT)
    browser.post("/accounts/logout/")
    for number in range(50):
        guess(1, address=f"198.51.100.{number}")
    guess(5)
    assert sign_in(browser, RIGHT).status_code == 302


def test_wrong_passwords_in_a_known_browser_are_counted() -> None:
    browser = Client()
    sign_in(browser, RIGHT)
    browser.post("/accounts/logout/")
    for _ in range(5):
        sign_in(browser, "wrong")
    assert sign_in(browser, RIGHT).status_code == 429


def test_a_browser_is_known_for_one_user_only() -> None:
    User.objects.create_user("frank", password="his own long one")
    browser = Client()
    sign_in(browser, RIGHT)
    guess(5, name="frank")
    assert sign_in(browser, "his own long one", name="frank").status_code == 429


@pytest.mark.slow
def test_many_user_names_from_one_address_are_blocked() -> None:
    for number in range(20):
        guess(1, name=f"person{number}")
    assert sign_in(Client(), RIGHT).status_code == 429


def test_addresses_of_one_ipv6_network_are_counted_together() -> None:
    for number in range(5):
        guess(1, address=f"2001:db8::{number}")
    assert sign_in(Client(), RIGHT, address="2001:db8::99").status_code == 429


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["ERIN", "Erin"])
def test_letter_case_of_a_user_name_does_not_matter(name: str) -> None:
    guess(5, name=name)
    assert sign_in(Client(), RIGHT).status_code == 429


@pytest.mark.slow
def test_existing_and_unknown_users_get_the_same_answer() -> None:
    guess(5)
    guess(5, name="nobody")
    one, other = (sign_in(Client(), "wrong", name=name) for name in ("erin", "nobody"))
    assert one.status_code == other.status_code == 429


def test_the_correct_password_resets_the_count() -> None:
    guess(4)
    sign_in(Client(), RIGHT)
    guess(4)
    assert sign_in(Client(), RIGHT).status_code == 302


def test_entered_user_names_are_not_stored() -> None:
    guess(1, name="a password in the wrong field")
    assert not [row for row in WrongTries.objects.values() if "password" in str(row)]


def test_counters_are_deleted_after_an_hour() -> None:
    guess(3)
    later(hours=1, seconds=1)
    guess(1, name="other", address="203.0.113.1")
    assert set(WrongTries.objects.values_list("tries", flat=True)) == {1}


def test_parallel_attempts_are_counted_before_they_are_checked() -> None:
    noon, tried = datetime.fromisoformat("2026-11-22T12:00:00+00:00"), SignInAttempt("erin", "192.0.2.7")
    for _ in range(5):
        throttle.count_attempt(tried, noon)
    with pytest.raises(throttle.MustWait):
        throttle.count_attempt(tried, noon)


@pytest.mark.parametrize("kind", CountedBy)
def test_the_waiting_time_is_at_most_15_minutes(kind: CountedBy) -> None:
    now = timezone.now()
    assert 0 < throttle.seconds_to_wait(kind, 10_000, now, now) <= 900


def test_behind_a_proxy_the_address_of_the_client_counts(settings: Settings) -> None:
    settings.PROXIES = 1
    guess(5, headers={"X-Forwarded-For": "10.0.0.1, 198.51.100.9"})
    assert sign_in(Client(), RIGHT, headers={"X-Forwarded-For": "203.0.113.5"}).status_code == 302
    assert sign_in(Client(), RIGHT, headers={"X-Forwarded-For": "1.2.3.4, 198.51.100.9"}).status_code == 429


def test_without_a_proxy_the_forwarded_address_is_ignored() -> None:
    for number in range(5):
        guess(1, headers={"X-Forwarded-For": f"198.51.100.{number}"})
    assert sign_in(Client(), RIGHT).status_code == 429


# Signing in to the administration


def test_the_administration_uses_the_same_sign_in_page() -> None:
    assert Client().get("/admin/login/?next=/admin/vms/")["Location"] == "/accounts/login/?next=/admin/vms/"
    assert Client().post("/admin/login/", {"username": "erin", "password": RIGHT}).status_code == 405


def test_other_users_get_an_explanation_in_the_administration(erin: User) -> None:
    browser = Client()
    browser.force_login(erin)
    answer = browser.get("/admin/", follow=True)
    assert answer.status_code == 403
    assert "You do not have access to the Django admin" in answer.content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["/accounts/password_change/", "/admin/password_change/"])
def test_wrong_old_passwords_are_limited_when_changing_the_password(erin: User, path: str) -> None:
    browser = Client()
    browser.force_login(erin)
    fields = {"new_password1": "another long one", "new_password2": "another long one"}
    for _ in range(5):
        browser.post(path, {**fields, "old_password": "wrong"})
    browser.post(path, {**fields, "old_password": RIGHT})
    erin.refresh_from_db()
    assert erin.check_password(RIGHT)


# Duration of sessions


def ends_in(browser: Client) -> timedelta:
    return Session.objects.get(pk=browser.cookies["sessionid"].value).expire_date - timezone.now()


def make_idle(browser: Client, **span: float) -> None:
    """Change the session as if it had been idle for this time."""
    session = browser.session
    session["seen_at"] -= timedelta(**span).total_seconds()
    session[signin.PROVED_AT] -= timedelta(**span).total_seconds()
    session.save()
    expires = timezone.now() + timedelta(seconds=settings.SESSION_COOKIE_AGE) - timedelta(**span)
    Session.objects.filter(pk=session.session_key).update(expire_date=expires)


@pytest.fixture
def browser() -> Client:
    client = Client()
    sign_in(client, RIGHT)
    client.get("/")
    return client


def test_an_idle_session_expires_after_12_hours(browser: Client) -> None:
    assert timedelta(hours=11.9) < ends_in(browser) <= timedelta(hours=12)
    make_idle(browser, hours=12, seconds=1)
    assert browser.get("/")["Location"] == "/accounts/login/?next=/"


def test_activity_extends_a_session(browser: Client) -> None:
    make_idle(browser, hours=11)
    browser.get("/")
    assert ends_in(browser) > timedelta(hours=11)


def test_a_session_expires_after_a_week(browser: Client) -> None:
    session = browser.session
    session[signin.PROVED_AT] -= 7 * 24 * 3600 + 1
    session.save()
    assert browser.get("/")["Location"] == "/accounts/login/?next=/"
    assert not Session.objects.exists()


def test_automatic_updates_do_not_extend_a_session(browser: Client) -> None:
    make_idle(browser, hours=11)
    browser.get("/", headers={"X-Requested-With": "live"})
    assert ends_in(browser) < timedelta(hours=2)


def test_a_session_is_not_stored_at_every_request(browser: Client) -> None:
    make_idle(browser, minutes=5)
    before = Session.objects.get().expire_date
    browser.get("/")
    assert Session.objects.get().expire_date == before


def test_expired_sessions_are_deleted(browser: Client) -> None:
    make_idle(browser, hours=13)
    sign_in(Client(), RIGHT)
    assert Session.objects.count() == 1


# Changing the password


def change_password(browser: Client, **changed: str) -> str:
    values = {
        "old_password": RIGHT,
        "new_password1": "another long one",
        "new_password2": "another long one",
        **changed,
    }
    return text(browser.post("/accounts/password_change/", values, follow=True))


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["", "done/"])
@pytest.mark.parametrize("site", ["accounts", "admin"])
def test_the_password_pages_belong_to_the_console(browser: Client, site: str, path: str) -> None:
    page = text(browser.get(f"/{site}/password_change/{path}"))
    assert 'id="top"' in page
    assert 'href="/sessions/"' in page


def test_a_changed_password_is_confirmed(browser: Client, erin: User) -> None:
    assert "Password changed" in change_password(browser)
    erin.refresh_from_db()
    assert erin.check_password("another long one")


def test_an_error_of_a_password_is_shown_at_its_field(browser: Client) -> None:
    page = change_password(browser, new_password2="something else")
    assert 'class="wrong"' in page.partition('name="new_password2"')[2]
    assert "something else" not in page


def test_the_rules_for_passwords_are_shown(browser: Client) -> None:
    assert "at least 12 characters" in text(browser.get("/accounts/password_change/"))
