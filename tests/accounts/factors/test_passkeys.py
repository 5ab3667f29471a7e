"""Passkeys as a second factor, as a sign-in, and as a confirmation. ../browser has those with Chromium."""

from datetime import timedelta

import pytest
from allauth.mfa.models import Authenticator
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone
from fido2.utils import websafe_decode

from clustermgr.accounts.services.factors import passkeys
from clusters.models import ApiToken
from tests.accounts.factors.steps import (
    PASSWORD,
    WITH_PASSKEYS,
    Device,
    create_token,
    enter_password,
    is_signed_in,
    make_old,
)

pytestmark = WITH_PASSKEYS

ALONE, SECOND, CONFIRM = "/accounts/login/passkey/", "/accounts/factor/passkey/", "/accounts/confirm/passkey/"
FLAWS = [{"verifies": False}, {"origin": "https://elsewhere.example"}, {"host": "elsewhere.example"}]


def device_of(user: User, name: str = "laptop") -> Device:
    device = Device()
    assert "Save your recovery codes" in device.add(enter_password(user.username), name).text
    return device


def test_a_passkey_is_needed_after_the_password(erin: User) -> None:
    device, client = device_of(erin), enter_password(next="/tokens/")
    assert not is_signed_in(client)
    assert "Use your passkey" in client.get("/accounts/factor/").text
    assert device.use(client, SECOND).json() == {"location": "/tokens/"}
    assert is_signed_in(client)


def test_a_passkey_alone_signs_in_and_leads_only_to_own_pages(erin: User) -> None:
    client = Client()
    assert device_of(erin).use(client, ALONE, next="https://elsewhere.example/").json() == {"location": "/"}
    assert (is_signed_in(client), client.session["way"]) == (True, "passkey")


@pytest.mark.slow_variants
@pytest.mark.parametrize("flaw", [*FLAWS, {"key": Device().key}])
@pytest.mark.parametrize("address", [ALONE, SECOND])
def test_a_wrong_answer_is_refused(erin: User, address: str, flaw: dict[str, object]) -> None:
    device, client = device_of(erin), enter_password()
    vars(device).update(flaw)
    assert device.use(client, address).status_code == 422
    assert not is_signed_in(client)


@pytest.mark.parametrize("flaw", FLAWS)
def test_a_wrongly_created_passkey_is_not_stored(erin: User, flaw: dict[str, object]) -> None:
    device = Device()
    vars(device).update(flaw)
    assert device.add(enter_password()).status_code == 422
    assert not Authenticator.objects.exists()


def test_the_person_and_the_console_keep_the_names_that_devices_have_stored(db: None) -> None:
    """The number of the user in base 36, and the host without its port."""
    device = device_of(User.objects.create_user("erin", password=PASSWORD, pk=1295))
    assert websafe_decode(device.owner) == b"zz"
    assert device.use(Client(), ALONE).status_code == 200
    assert Client().post(ALONE, headers={"host": "localhost:8000"}).json()["publicKey"]["rpId"] == "localhost"


def test_only_the_passkey_that_has_answered_counts_as_used(erin: User) -> None:
    client, second = enter_password(), Device()
    Device().add(client, "laptop")
    second.add(client, "phone")
    second.use(Client(), ALONE)
    found = Authenticator.objects.filter(type="webauthn")
    assert {row.data["name"]: bool(row.last_used_at) for row in found} == {"laptop": False, "phone": True}


def test_the_passkey_of_another_person_is_refused(erin: User, root: User) -> None:
    own, other = device_of(erin), device_of(root)
    assert own.use(enter_password("root"), SECOND).status_code == 422
    own.owner = other.owner
    assert own.use(Client(), ALONE).status_code == 422


def test_an_answer_works_once_in_its_own_browser_and_not_late(erin: User) -> None:
    device, client, other = device_of(erin), Client(), Client()
    answer = device.sign(client, ALONE)
    other.post(ALONE)
    assert other.post(ALONE, {"answer": answer}).status_code == 422
    assert client.post(ALONE, {"answer": answer}).status_code == 200
    assert client.post(CONFIRM, {"answer": answer}).status_code == 422
    answer, session = device.sign(other, ALONE), other.session
    session[passkeys.ASKED_AT] = (timezone.now() - timedelta(minutes=6)).isoformat()
    session.save()
    assert other.post(ALONE, {"answer": answer}).status_code == 422


@pytest.mark.slow_variants
@pytest.mark.parametrize("answer", ["", "[]", "null", "{}", '{"response": 1}', '{"response": {"userHandle": "MQ"}}'])
def test_a_malformed_answer_is_refused(erin: User, answer: str) -> None:
    client = enter_password()
    for address in (ALONE, CONFIRM, "/accounts/factors/passkey/"):
        client.post(address)
        assert client.post(address, {"answer": answer}).status_code == 422


@pytest.mark.slow
def test_a_passkey_alone_opens_no_disabled_account_and_no_company_account(erin: User, anna: User) -> None:
    devices = device_of(erin), device_of(anna)
    User.objects.filter(pk=erin.pk).update(is_active=False)
    assert [device.use(Client(), ALONE).status_code for device in devices] == [422, 422]
    assert devices[1].use(enter_password("anna"), SECOND).json() == {"location": "/"}


@pytest.mark.slow
def test_people_who_signed_in_with_a_passkey_confirm_with_it(erin: User, root: User) -> None:
    device, client = device_of(erin), Client()
    device.use(client, ALONE)
    make_old(client)
    assert CONFIRM in client.get("/tokens/new/").text
    device_of(root).use(client, CONFIRM)
    assert "Confirm that it is you first." in create_token(client).text
    device.use(client, CONFIRM)
    create_token(client)
    assert ApiToken.objects.count() == 1


def test_the_name_of_a_passkey_stays_text_and_a_removed_one_is_refused(erin: User) -> None:
    device, client = device_of(erin, "<i>mine</i>"), Client()
    device.use(client, ALONE)
    assert "&lt;i&gt;mine" in client.get("/accounts/factors/").text
    client.post(f"/accounts/factors/{Authenticator.objects.get(type='webauthn').pk}/remove/")
    assert device.use(Client(), ALONE).status_code == 422


@pytest.mark.slow_variants
@pytest.mark.parametrize(("host", "is_address"), [("127.0.0.1:8000", True), ("[::1]:8000", True), ("localhost", False)])
def test_pages_say_that_passkeys_need_a_host_name(erin: User, host: str, is_address: bool) -> None:
    client = enter_password()
    Device().add(client)
    for page in ("/accounts/login/", "/accounts/factors/"):
        assert ("do not work with an IP address" in client.get(page, headers={"host": host}).text) == is_address
