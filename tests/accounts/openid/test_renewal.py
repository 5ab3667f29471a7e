"""People who are removed at the provider, or sign out there, lose their access."""

import time
from datetime import timedelta

import pytest
import requests
from django.contrib.auth.models import Group, User
from django.contrib.sessions.models import Session
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.models import OpenIdRenewal
from clustermgr.accounts.services.openid import renewal
from clustermgr.maintenance.models import PatchingRun
from clusters.access import tokens
from clusters.models import DirectoryGroup, Secret
from clusters.operations import services


class Access:
    """A session and an API token of one person."""

    def __init__(self, signer):
        self.browser = signer.signed_in()
        self.user = User.objects.get(username="anna")
        self.token = tokens.create(self.user, "script", ["read"], timezone.now())[0]

    def works(self):
        self.token.refresh_from_db()
        return is_signed_in(self.browser), not tokens.refusal(self.token, "127.0.0.1", timezone.now()).code


def is_signed_in(browser):
    return browser.get(reverse("sessions")).status_code == 200


def renew_after(**time_passed):
    now, outages = timezone.now() + timedelta(**time_passed), {}
    for due in renewal.due(now):
        renewal.renew(due, now, outages)


def test_renewals_happen_every_15_minutes_with_the_newest_refresh_token(signer):
    access, used = Access(signer), set()
    for minutes in (14, 15, 29, 31):
        renew_after(minutes=minutes)
        used.add(signer.refresh_token)
    assert len(used) == 3
    assert access.works() == (True, True)
    assert not [secret for secret in Secret.objects.all() if signer.refresh_token.encode() in bytes(secret.ciphertext)]


def test_only_one_process_uses_a_refresh_token(signer):
    access, now = Access(signer), timezone.now() + timedelta(minutes=15)
    (first,), (second,) = renewal.due(now), renewal.due(now)
    renewal.renew(first, now, {})
    signer.requests.clear()
    renewal.renew(second, now, {})
    assert not signer.requests
    assert access.works() == (True, True)


@pytest.mark.slow
@pytest.mark.parametrize("change", ["refused", ["others"], None], ids=["removed", "left the group", "no claim"])
def test_a_removed_person_loses_sessions_and_tokens_until_the_next_sign_in(signer, change):
    access = Access(signer)
    if change == "refused":
        signer.refresh_token = "withdrawn"
    else:
        signer.claims["groups"] = change
    renew_after(minutes=15)
    assert access.works() == (False, False)
    assert Secret.objects.count() == 1
    signer.claims["groups"] = ["operators"]
    signer.signed_in()
    assert access.works() == (False, True)


def test_changed_groups_apply_also_without_an_id_token_and_others_stay(signer):
    access = Access(signer)
    access.user.groups.add(Group.objects.create(name="Manual"))
    DirectoryGroup.objects.create(source=signer.provider.source, identifier="b", group=Group.objects.create(name="B"))
    signer.gives_id_token, signer.userinfo = False, {"groups": ["b"]}
    renew_after(minutes=15)
    assert {group.name for group in access.user.groups.all()} == {"B", "Manual"}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    "failure", [requests.ConnectionError(), (503, {"error": "invalid_grant"}), (401, {"error": "invalid_client"})]
)
def test_access_continues_for_12_hours_while_the_provider_is_down(signer, root, failure):
    access, signer.failure = Access(signer), failure
    renew_after(hours=11)
    assert access.works() == (True, True)
    assert "Sign-ins are not renewed" in root.get(reverse("access-sign-in")).text
    renew_after(hours=12)
    assert access.works() == (False, False)
    signer.failure = None
    renew_after(hours=12, minutes=1)
    assert access.works() == (False, True)
    assert "Sign-ins are not renewed" not in root.get(reverse("access-sign-in")).text


@pytest.mark.slow
def test_without_a_refresh_token_access_ends_12_hours_after_the_sign_in(signer, root):
    signer.gives_refresh_token = False
    access = Access(signer)
    assert "gives no refresh token" in root.get(reverse("access-sign-in")).text
    renew_after(hours=11)
    assert access.works() == (True, True)
    renew_after(hours=12)
    assert access.works() == (False, False)


def test_an_answer_about_another_person_confirms_no_one(signer):
    access = Access(signer)
    signer.claims["sub"] = "b-2"
    renew_after(hours=12)
    assert access.works() == (False, False)
    assert User.objects.count() == 1


def test_the_refresh_token_of_a_person_without_session_and_token_is_deleted(signer):
    signer.signed_in()
    Session.objects.all().delete()
    renew_after(minutes=16)
    assert (OpenIdRenewal.objects.count(), Secret.objects.count()) == (0, 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("names", "remaining"),
    [({}, [False, False]), ({"sid": "one"}, [False, True]), ({"sid": "two", "sub": None}, [True, False])],
)
def test_a_sign_out_message_ends_the_named_sessions(signer, root, names, remaining):
    browsers = []
    for sid in ("one", "two"):
        signer.claims["sid"] = sid
        browsers.append(signer.signed_in())
    signer.claims |= {"sub": "b-2", "email": "b@example.org", "sid": "three"}
    other = signer.signed_in()
    assert signer.sign_out(**names).status_code == 200
    assert [is_signed_in(browser) for browser in (*browsers, other, root)] == [*remaining, True, True]


def test_a_sign_out_message_brings_the_renewal_forward(signer):
    access, signer.refresh_token = Access(signer), "withdrawn"
    signer.sign_out()
    assert access.works() == (False, True)
    renew_after(seconds=1)
    assert access.works() == (False, False)


def test_a_repeated_sign_out_message_does_not_end_a_later_session(signer):
    browser = signer.signed_in()
    assert signer.sign_out(iat=int(time.time()) - 30).status_code == 200
    assert is_signed_in(browser)


@pytest.mark.slow
def test_wrong_sign_out_messages_end_nothing(signer):
    browser = signer.signed_in()
    wrong = [{"events": None}, {"nonce": "n"}, {"aud": "other"}, {"iss": "x"}, {"sub": None}, {"jti": None}, {"iat": 5}]
    assert {signer.sign_out(**claims).status_code for claims in wrong} == {400}
    signer.signs_with = "stranger"
    assert signer.sign_out().status_code == 400
    assert browser.post(reverse("openid-sign-out", args=[signer.provider.pk])).status_code == 400
    assert is_signed_in(browser)


def test_a_token_that_is_created_on_the_server_needs_a_confirmed_owner(signer):
    signer.signed_in().post(reverse("logout"))
    renew_after(minutes=15)
    anna = User.objects.get(username="anna")
    tokens.create(anna, "script", ["read"], timezone.now())
    renew_after(hours=13)
    anna.refresh_from_db()
    assert not anna.is_active


def test_a_person_is_checked_after_signing_out_while_their_patching_run_is_open(signer):
    signer.signed_in().post(reverse("logout"))
    anna, cluster = User.objects.get(username="anna"), services.add_cluster("ams", "hv-ams", "simulator")
    PatchingRun.objects.create(cluster=cluster, run={}, requested_by=anna, requested_at=timezone.now(), seq=1)
    signer.refresh_token = "withdrawn"
    renew_after(minutes=15)
    anna.refresh_from_db()
    assert not anna.is_active
