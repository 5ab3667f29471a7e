"""With a version of allauth that has other inner parts, nobody passes by the second factor, and all others sign in."""

import sys

import pytest
from allauth.account import stages
from django.test import Client

from clustermgr.accounts.services import factors
from clustermgr.accounts.services.factors import stage
from tests.accounts.factors.steps import PASSWORD, WITH_PASSKEYS, Device, enter_password, give_app, is_signed_in

REFUSAL = "The console cannot ask for your second factor"


@pytest.fixture(autouse=True)
def checked_again():
    assert stage.allauth_difference() == ""
    stage.allauth_difference.cache_clear()
    yield
    stage.allauth_difference.cache_clear()


@pytest.fixture(params=["a module has moved", "steps are ignored"])
def changed(request, monkeypatch):
    if request.param == "steps are ignored":
        monkeypatch.setattr(stages.LoginStageController, "get_stages", lambda self: [])
    else:
        monkeypatch.setitem(sys.modules, "allauth.account.stages", None)
        monkeypatch.delitem(sys.modules, f"{factors.__name__}.allauth_internals")
        monkeypatch.delattr(factors, "allauth_internals")
        not_loaded = {}
        exec(f"lazy from {factors.__name__} import allauth_internals", not_loaded)  # noqa: S102
        monkeypatch.setitem(vars(stage), "allauth_internals", not_loaded["allauth_internals"])


def is_refused_with_the_reason():
    client = Client()
    page = client.post("/accounts/login/", {"username": "erin", "password": PASSWORD}, follow=True)
    client.get("/accounts/factor/")
    return REFUSAL in page.text and not is_signed_in(client)


@pytest.mark.slow_variants
def test_a_sign_in_that_needs_a_second_factor_is_refused(erin, changed, caplog):
    give_app(erin)
    assert is_refused_with_the_reason()
    assert "django-allauth has changed" in caplog.text


def test_a_change_that_the_check_misses_does_not_skip_the_second_factor(erin, monkeypatch):
    give_app(erin)
    monkeypatch.setattr(stages.LoginStageController, "handle", lambda self: None)
    assert stage.allauth_difference() == ""
    assert is_refused_with_the_reason()


def test_a_person_without_a_second_factor_signs_in_and_reaches_the_wanted_page(erin, changed):
    client = Client()
    response = client.post("/accounts/login/", {"username": "erin", "password": PASSWORD, "next": "/tokens/"})
    assert response["Location"] == "/tokens/"
    assert client.get("/tokens/").status_code == 200


@pytest.mark.slow
@WITH_PASSKEYS
def test_a_passkey_alone_signs_in_and_the_health_page_names_the_library(root, changed):
    device, client = Device(), Client()
    device.add(enter_password("root"))
    assert device.use(client, "/accounts/login/passkey/").json() == {"location": "/"}
    page = client.get("/health/details/").text
    assert "Sign-ins that need a second factor are refused" in page
    assert "django-allauth " in page
