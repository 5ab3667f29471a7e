"""Codes of an authenticator app, and recovery codes."""

import re
from datetime import timedelta
from io import StringIO

import pytest
from allauth.mfa.models import Authenticator
from django.conf import settings
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.core.cache import cache
from django.core.management import CommandError, call_command
from django.test import Client
from django.utils import timezone

from clustermgr.accounts.services.factors import codes
from clusters.models import ApiToken, AuditEntry, Secret, WrongTries
from tests.accounts.factors.steps import (
    PASSWORD,
    SECRET,
    code,
    create_token,
    enter_password,
    give_app,
    is_signed_in,
    make_old,
    set_up_app,
)

FACTOR = "/accounts/factor/"


@pytest.fixture
def recovery_codes(erin: User) -> list[str]:
    return give_app(erin)


def with_code(entered: str, name: str = "erin") -> Client:
    client = enter_password(name)
    client.post(FACTOR, {"code": entered})
    return client


def test_an_app_is_set_up_and_then_asked_for(erin: User) -> None:
    answer = set_up_app(enter_password())
    assert len(set(re.findall(r"<code>([-\w]{19})</code>", answer.text))) == 10
    assert "no-store" in answer["Cache-Control"]
    assert not is_signed_in(enter_password())
    assert AuditEntry.objects.filter(event="factor-added", details__kind="totp").count() == 1


@pytest.mark.slow
def test_an_app_with_a_wrong_code_is_not_stored_and_keeps_its_key(erin: User) -> None:
    client = enter_password()
    signed = re.search(r'name="secret" value="([^"]+)"', client.post("/accounts/factors/app/").text)[1]
    answer = client.post("/accounts/factors/app/", {"secret": signed, "code": "12345"})
    assert answer.status_code == 422
    assert signed.partition(":")[0] in answer.text
    assert client.post("/accounts/factors/app/", {"secret": SECRET, "code": code()}).status_code == 422
    assert not Authenticator.objects.exists()


def test_the_first_factor_ends_the_other_sessions(erin: User) -> None:
    here, elsewhere = enter_password(), enter_password()
    set_up_app(here)
    assert (is_signed_in(here), is_signed_in(elsewhere)) == (True, False)


def test_without_the_code_no_page_opens(root: User) -> None:
    give_app(root)
    client = enter_password("root")
    for address in ("/", "/admin/", "/tokens/new/", "/accounts/factors/", "/accounts/password_change/"):
        assert "/login/" in client.get(address)["Location"], address
    assert "/login/" in client.post("/accounts/factors/app/")["Location"]


def test_the_code_leads_to_the_requested_page(recovery_codes: list[str]) -> None:
    spaced = f" {code()[:3]} {code()[3:]} "
    assert enter_password(next="/tokens/").post(FACTOR, {"code": spaced})["Location"] == "/tokens/"


def test_a_code_works_once_also_in_another_process(recovery_codes: list[str]) -> None:
    entered = code()
    assert is_signed_in(with_code(entered))
    cache.clear()
    assert not is_signed_in(with_code(entered))


@pytest.mark.parametrize(("seconds", "works"), [(-60, True), (60, True), (-90, False), (90, False)])
def test_clocks_may_differ_by_a_minute(erin: User, recovery_codes: list[str], seconds: int, works: bool) -> None:
    now = timezone.now()
    assert codes.use(erin, codes.code_at(SECRET, (int(now.timestamp()) + seconds) // 30), now) == works


def test_codes_agree_with_rfc_6238() -> None:
    assert codes.code_at("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", 1111111109 // 30) == "081804"


@pytest.mark.slow
def test_after_five_wrong_codes_the_right_one_must_wait(recovery_codes: list[str]) -> None:
    for number in range(5):
        enter_password().post(FACTOR, {"code": "wrong"}, REMOTE_ADDR=f"192.0.2.{number}")
    cache.clear()
    client = enter_password()
    assert "Too many wrong codes" in client.post(FACTOR, {"code": code()}).text
    assert not is_signed_in(client)
    WrongTries.objects.update(last_at=timezone.now() - timedelta(seconds=30))
    assert is_signed_in(with_code(code()))


def test_a_wrong_code_is_in_the_audit_log(recovery_codes: list[str]) -> None:
    with_code("wrong")
    assert AuditEntry.objects.get(event="sign-in-refused").details == {"reason": "wrong code"}
    assert not AuditEntry.objects.filter(event="signed-in").exists()


@pytest.mark.slow
def test_a_recovery_code_works_once_also_while_codes_must_wait(recovery_codes: list[str]) -> None:
    for _ in range(5):
        with_code("wrong")
    assert is_signed_in(with_code(recovery_codes[3].upper().replace("-", " ")))
    assert not is_signed_in(with_code(recovery_codes[3]))


def test_recovery_codes_of_others_and_replaced_ones_do_not_work(recovery_codes: list[str], root: User) -> None:
    assert not is_signed_in(with_code(give_app(root)[0]))
    with_code(code()).post("/accounts/factors/recovery/")
    assert not is_signed_in(with_code(recovery_codes[0]))


def test_the_session_key_changes_at_the_password_and_at_the_code(recovery_codes: list[str]) -> None:
    client = Client()
    keys = [client.session.session_key]
    client.post("/accounts/login/", {"username": "erin", "password": PASSWORD})
    keys.append(client.session.session_key)
    client.post(FACTOR, {"code": code()})
    assert client.session.session_key not in keys
    assert len(set(keys)) == 2
    assert Session.objects.count() == 1


@pytest.mark.parametrize("change", ["disabled", "new password", "too late"])
def test_a_sign_in_that_waits_for_its_code_can_end(erin: User, recovery_codes: list[str], change: str) -> None:
    client = enter_password()
    if change == "too late":
        session = client.session
        session["account_login"]["initiated_at"] -= 601
        session.save()
    else:
        User.objects.update(**({"is_active": False} if change == "disabled" else {"password": "other"}))
    assert "not completed in time" in client.post(FACTOR, {"code": code()}, follow=True).text
    assert not is_signed_in(client)


def test_the_factor_of_an_earlier_user_of_the_browser_does_not_count(recovery_codes: list[str], root: User) -> None:
    give_app(root)
    client = with_code(code())
    client.post("/accounts/login/", {"username": "root", "password": PASSWORD})
    assert not is_signed_in(client)


def test_secrets_are_encrypted_and_survive_new_keys(erin: User, recovery_codes: list[str]) -> None:
    stored = repr(
        [*Authenticator.objects.values(), bytes(Secret.objects.get().ciphertext), *AuditEntry.objects.values()]
    )
    assert SECRET not in stored
    assert recovery_codes[0].replace("-", "") not in stored.replace("-", "")
    before = Secret.objects.get().key_id
    call_command("rotatekeys", stdout=StringIO())
    assert Secret.objects.get().key_id != before
    assert is_signed_in(with_code(code()))
    erin.delete()
    assert not Secret.objects.exists()


def test_without_the_encryption_key_only_recovery_codes_work(recovery_codes: list[str]) -> None:
    settings.CREDENTIAL_KEYS_FILE.unlink()
    assert "encryption key is missing" in enter_password().post(FACTOR, {"code": code()}).text
    assert is_signed_in(with_code(recovery_codes[0]))


@pytest.mark.slow
def test_people_who_signed_in_with_a_code_confirm_with_one(recovery_codes: list[str]) -> None:
    used = code()
    client = with_code(used)
    make_old(client)
    assert 'name="confirmation_code"' in client.get("/tokens/new/").text
    assert [create_token(client, confirmation_code=wrong).status_code for wrong in ("", "1", used)] == [422] * 3
    create_token(client, confirmation_code=code(1))
    assert ApiToken.objects.count() == 1


def test_factors_change_only_after_a_confirmation(recovery_codes: list[str]) -> None:
    client, before = with_code(recovery_codes[0]), list(Authenticator.objects.order_by("pk").values())
    make_old(client)
    remove = f"{Authenticator.objects.get(type='totp').pk}/remove"
    for end in ("app", "passkey", "recovery", remove):
        assert client.post(f"/accounts/factors/{end}/")["Location"] == "/accounts/factors/"
    assert list(Authenticator.objects.order_by("pk").values()) == before
    client.post("/accounts/factors/", {"password": PASSWORD})
    client.post(f"/accounts/factors/{remove}/")
    assert not Authenticator.objects.exists()


def test_factors_of_others_cannot_be_removed(recovery_codes: list[str], root: User) -> None:
    client, factor = enter_password("root"), Authenticator.objects.get(type="totp")
    assert client.post(f"/accounts/factors/{factor.pk}/remove/").status_code == 404
    assert client.get("/admin/mfa/authenticator/").status_code == 404


def test_resetfactor_removes_the_factors_and_ends_the_sessions(recovery_codes: list[str]) -> None:
    client, output = with_code(code()), StringIO()
    call_command("resetfactor", " Erin", stdout=output)
    assert "erin removed: 1" in output.getvalue()
    assert not is_signed_in(client)
    assert is_signed_in(enter_password())
    assert AuditEntry.objects.filter(event="factor-removed", subject="erin").exists()
    with pytest.raises(CommandError, match="no user with the name frank"):
        call_command("resetfactor", "frank")


def test_the_audit_log_says_which_second_factor_was_used(recovery_codes):
    with_code(code())
    client = with_code(recovery_codes[0])
    make_old(client)
    client.post("/accounts/factors/", {"confirmation_code": recovery_codes[1]})
    entries = AuditEntry.objects.filter(event__in=("signed-in", "identity-confirmed")).order_by("pk")
    assert [entry.details["second_factor"] for entry in entries] == ["code", "recovery code", "recovery code"]


def test_a_reload_of_the_first_recovery_codes_adds_nothing(erin):
    client = enter_password()
    signed = re.search(r'name="secret" value="([^"]+)"', client.post("/accounts/factors/app/").text)[1]
    fields = {"secret": signed, "code": code(secret=signed.partition(":")[0])}
    client.post("/accounts/factors/app/", fields)
    before = AuditEntry.objects.count(), list(Authenticator.objects.values())
    assert client.post("/accounts/factors/app/", fields)["Location"] == "/accounts/factors/"
    assert (AuditEntry.objects.count(), list(Authenticator.objects.values())) == before
