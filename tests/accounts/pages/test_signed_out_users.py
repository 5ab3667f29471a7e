"""Users see on the page or in the open dialog that their session has ended. Errors reveal no details."""

import pytest
from django.test import Client

from clusters.models import Operation

TURN_OFF = "/clusters/ams/do/turn-off?kind=role&key=dc-02"
SCRIPT = {"HX-Request": "true", "HX-Target": "dialog", "HX-Current-URL": "http://testserver/clusters/ams/roles/?q=dc"}


@pytest.mark.parametrize("method", ["get", "post"])
def test_a_dialog_says_that_the_user_was_signed_out(method: str) -> None:
    answer = getattr(Client(), method)(TURN_OFF, headers=SCRIPT)
    page = answer.content.decode()
    assert answer.status_code == 401
    assert 'id="signedout"' in page
    assert "/accounts/login/?next=/clusters/ams/roles/%3Fq%3Ddc" in page


def test_the_return_address_is_never_another_site() -> None:
    headers = {**SCRIPT, "HX-Current-URL": "https://evil.example/lure"}
    page = Client().get(TURN_OFF, headers=headers).content.decode()
    assert "evil" not in page


def test_a_fragment_reloads_the_whole_page() -> None:
    answer = Client().get("/clusters/ams/roles/?q=dc", headers={"HX-Request": "true", "HX-Target": "list-body"})
    assert (answer.status_code, answer["HX-Refresh"], answer.content) == (401, "true", b"")


@pytest.mark.parametrize("path", ["/", "/find/?q=dc", "/clusters/ams/"])
def test_automatic_requests_get_an_error_instead_of_the_sign_in_page(path: str) -> None:
    assert Client().get(path, headers={"X-Requested-With": "live"}).status_code == 401


def test_an_outdated_form_gives_an_explanation_in_its_dialog(alice: Client) -> None:
    strict = Client(enforce_csrf_checks=True)
    strict.cookies = alice.cookies
    answer = strict.post(TURN_OFF, {"typed": "DC-02", "token": "x"}, headers=SCRIPT)
    assert answer.status_code == 403
    assert 'id="refused"' in answer.content.decode()
    assert not Operation.objects.exists()


def test_an_outdated_form_gives_an_explanation_without_javascript(db: None) -> None:
    answer = Client(enforce_csrf_checks=True).post("/accounts/login/", {"username": "alice"})
    assert answer.status_code == 403
    assert "This page was opened before you signed in" in answer.content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize("language", ["en", "nl"])
def test_an_error_page_is_translated_and_contains_no_details(language: str, db: None) -> None:
    client = Client(headers={"Accept-Language": language})
    page = client.get("/nothing/here").content.decode()
    assert f'<html lang="{language}"' in page
    assert "Traceback" not in page
    assert "nothing/here" not in page


def test_an_internal_error_reveals_no_details(alice: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("clusters.views.frame.present_start", lambda shown: 1 / 0)
    alice.raise_request_exception = False
    answer = alice.get("/")
    assert answer.status_code == 500
    assert "An error occurred in the console" in answer.content.decode()
    assert "ZeroDivision" not in answer.content.decode()
