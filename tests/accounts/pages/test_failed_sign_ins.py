"""The record of refused sign-ins: user, address and number, never a password, and with a limit."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clusters.access import failed_logins
from clusters.access.throttle import SignInAttempt
from clusters.ledger import retentions
from clusters.models import RefusedSignIn

RIGHT, WRONG = "a password of hers", "hunter2 is wrong"


@pytest.fixture(autouse=True)
def erin(db: None) -> User:
    return User.objects.create_superuser("erin", password=RIGHT)


def sign_in(password: str = WRONG, name: str = "erin", address: str = "192.0.2.7") -> None:
    Client().post("/accounts/login/", {"username": name, "password": password}, REMOTE_ADDR=address)


def recorded_attempts() -> list[tuple[str, str, int]]:
    return list(RefusedSignIn.objects.order_by("name", "address").values_list("name", "address", "tries"))


def test_a_wrong_password_is_recorded() -> None:
    sign_in()
    assert recorded_attempts() == [("erin", "192.0.2.7", 1)]


def test_a_successful_sign_in_is_not_recorded() -> None:
    sign_in(RIGHT)
    assert not recorded_attempts()


def test_blocked_attempts_are_counted_in_the_same_row() -> None:
    for _ in range(9):
        sign_in()
    assert recorded_attempts() == [("erin", "192.0.2.7", 9)]


def test_an_unknown_user_name_is_not_recorded() -> None:
    """Somebody may have typed a password in the wrong field."""
    sign_in(name=RIGHT)
    assert recorded_attempts() == [("", "192.0.2.7", 1)]
    assert not [row for row in RefusedSignIn.objects.values_list() if RIGHT in str(row) or WRONG in str(row)]


def test_a_wrong_old_password_is_recorded_when_changing_the_password() -> None:
    browser = Client()
    browser.force_login(User.objects.get())
    browser.post("/accounts/password_change/", {"old_password": WRONG, "new_password1": "x", "new_password2": "x"})
    assert recorded_attempts() == [("erin", "127.0.0.1", 1)]


@pytest.mark.slow
def test_attempts_from_many_addresses_are_recorded_up_to_a_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(failed_logins, "MAX_ROWS_PER_HOUR", 3)
    for number in range(8):
        sign_in(address=f"198.51.100.{number}")
    assert recorded_attempts() == [("", "", 5), *(("erin", f"198.51.100.{number}", 1) for number in range(3))]


def test_old_records_are_deleted() -> None:
    now = timezone.now()
    for days in (retentions.history_days() + 1, 0):
        failed_logins.record(SignInAttempt("erin", "192.0.2.7"), now - timedelta(days=days))
    failed_logins.delete_before(now - timedelta(days=retentions.history_days()))
    assert RefusedSignIn.objects.count() == 1


def test_superusers_can_read_the_record_and_nobody_can_delete_it() -> None:
    sign_in()
    browser = Client()
    browser.force_login(User.objects.get())
    assert "192.0.2.7" in browser.get("/admin/clusters/refusedsignin/").content.decode()
    row = RefusedSignIn.objects.get()
    assert browser.post(f"/admin/clusters/refusedsignin/{row.pk}/delete/", {"post": "yes"}).status_code == 403
