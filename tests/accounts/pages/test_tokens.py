"""The page Tokens: a token is shown once, works as it was ordered, and only its owner and superusers see it."""

import html
import re
import shlex
from datetime import timedelta

import pytest
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clusters.access import permissions, signin, tokens
from clusters.domain.commands import StopRole
from clusters.ledger import ledger
from clusters.models import ApiToken, Cluster, Grant, Operation, Transition
from clusters.operations import services
from tests.clusters.pages.lists.test_csv_files import sheet
from tests.maintenance.pages.test_patching import start

ANSWERS = {"name": "backup", "scope": "read", "days": "90", "all_clusters": "yes"}
PASSWORD = "a password of hers"


@pytest.fixture
def lab(db):
    """A cluster without objects, which is much faster than the sample."""
    cluster = Cluster.objects.create(slug="lab", name="LAB-CLUSTER", backend="simulator")
    ledger.create(cluster)
    return cluster


@pytest.fixture
def erin(lab):
    """The browser of an operator."""
    user = User.objects.create_user("erin", password=PASSWORD)
    Grant.objects.create(user=user, cluster=lab, tier=Grant.Tier.OPERATOR)
    return browser_of(user)


@pytest.fixture
def root(db):
    return browser_of(User.objects.create_superuser("root"))


def browser_of(user):
    browser = Client()
    browser.force_login(user)
    browser.user = user
    return browser


def create(browser, address="/tokens/new/", **answers):
    return browser.post(address, ANSWERS | answers)


def secret_in(response):
    return tokens.FORMAT.search(response.text)[0]


def call(secret, address="127.0.0.1"):
    return Client(REMOTE_ADDR=address).get("/api/v1/me", headers={"Authorization": f"Bearer {secret}"})


def stored(user, name="script", **limits):
    return tokens.create(user, name, ["act"], timezone.now(), **limits)


def test_the_first_call_works_as_copied(erin):
    command = re.search(r'id="call-1"[^>]*>(.*?)</code>', create(erin).text)[1]
    program, url, option, header = shlex.split(html.unescape(command))
    assert (program, url, option) == ("curl", "http://testserver/api/v1/me", "--header")
    assert Client().get(url, headers=dict([header.split(": ")])).status_code == 200


@pytest.mark.slow
def test_the_secret_is_in_one_response_and_nowhere_else(erin, root, caplog):
    caplog.set_level("DEBUG")
    response = create(erin)
    secret, token = secret_in(response)[-64:], ApiToken.objects.get()
    assert "no-store" in response["Cache-Control"]
    rows = (ApiToken.objects.values(), LogEntry.objects.values(), erin.session.items())
    assert secret not in str((response.headers, response.cookies, caplog.text, *map(list, rows)))
    administration = ("/admin/clusters/apitoken/", f"/admin/clusters/apitoken/{token.pk}/change/")
    for page in (erin.get("/tokens/").text, *(root.get(address).text for address in administration)):
        assert "backup" in page
        assert secret not in page
        assert token.digest not in page


def test_a_token_has_what_was_entered(erin, lab):
    networks = " 10.20.0.5/24;10.30.0.8 "
    create(erin, name="  night \t job ", scope="act", days="365", all_clusters="no", clusters="lab", networks=networks)
    token = ApiToken.objects.get()
    assert (token.name, token.scopes, token.clusters) == ("night job", ["read", "act"], [lab.pk])
    assert token.expires_at - token.created_at == timedelta(days=365)
    assert "Only from 10.20.0.0/24, 10.30.0.8" in erin.get("/tokens/").text
    form = erin.get(f"/tokens/{token.pk}/renew/").text
    for entry in ('"night job"', '"act" checked', '"365" selected', '"lab" checked', '"10.20.0.0/24, 10.30.0.8"'):
        assert f"value={entry}" in form


@pytest.mark.slow
def test_wrong_entries_create_nothing_and_name_the_cause(erin):
    Cluster.objects.create(slug="other", name="SECRET-CLUSTER", backend="simulator")
    for answers, message in (
        ({"name": " "}, "This field is required"),
        ({"name": "x" * 101}, "at most 100 characters"),
        ({"days": "366"}, "1 to 365 days"),
        ({"days": "0"}, "1 to 365 days"),
        ({"scope": "admin"}, "not a superuser"),
        ({"all_clusters": "no"}, "Select at least one cluster"),
        ({"all_clusters": "no", "clusters": "other"}, "Select a valid choice"),
        ({"networks": "10.0.0.1, <b>office"}, "“&lt;b&gt;office” is not an IP address"),
        ({"networks": ","}, "“,” is not an IP address"),
    ):
        response = create(erin, **answers)
        assert response.status_code == 422, answers
        assert re.search(f'role="alert">[^“]*?{message}', response.text), answers
        assert "SECRET-CLUSTER" not in response.text
    assert not ApiToken.objects.exists()


def test_scopes_that_would_not_work_are_refused(root, erin):
    assert "needs all clusters" in create(root, scope="admin", all_clusters="no", clusters="lab").text
    Grant.objects.update(tier=Grant.Tier.READER)
    assert create(erin, scope="act").status_code == 422
    assert not ApiToken.objects.exists()


def test_an_old_session_needs_the_password(erin):
    session = erin.session
    session[signin.PROVED_AT] -= 16 * 60
    session.save()
    assert 'type="password"' in erin.get("/tokens/new/").text
    assert create(erin).status_code == 422
    wrong = create(erin, password="not her password").text
    assert "The password is wrong." in wrong
    assert 'value="backup"' in wrong
    assert not ApiToken.objects.exists()
    assert call(secret_in(create(erin, password=PASSWORD))).status_code == 200


def test_the_list_shows_the_last_use_and_marks_a_new_address(erin):
    _token, secret = stored(erin.user)
    call(secret, "192.0.2.7")
    call(secret, "::ffff:192.0.2.7")
    page = erin.get("/tokens/").text
    assert "from 192.0.2.7" in page
    assert "New address" not in page
    call(secret, "198.51.100.9")
    call(secret, "192.0.2.7")
    assert "New address: 198.51.100.9" in erin.get("/tokens/").text
    ApiToken.objects.update(new_address_at=timezone.now() - timedelta(days=8))
    assert "New address" not in erin.get("/tokens/").text


def test_a_token_ends_after_the_confirmation(erin):
    token, secret = stored(erin.user)
    assert "Revoke the token script" in erin.get(f"/tokens/{token.pk}/end/").text
    assert call(secret).status_code == 200
    assert "Revoked" in erin.post(f"/tokens/{token.pk}/end/", follow=True).text
    assert call(secret).status_code == 401


def test_only_superusers_see_and_end_tokens_of_others(erin, root):
    (own, secret), (foreign, _secret) = stored(erin.user, "of-erin"), stored(root.user, "of-root")
    assert "of-root" not in erin.get("/tokens/").text
    for address in (f"{foreign.pk}/end", f"{foreign.pk}/renew", f"{10**30}/end", f"programs/{root.user.pk}/token"):
        assert create(erin, f"/tokens/{address}/").status_code == 404, address
    assert "of-erin" in root.get("/tokens/").text
    root.post(f"/tokens/{own.pk}/end/")
    assert call(secret).status_code == 401
    assert LogEntry.objects.get().user == root.user


def test_a_superuser_cannot_create_a_token_of_another_person(erin, root):
    token, _secret = stored(erin.user)
    for address in (f"/tokens/{token.pk}/renew/", f"/tokens/programs/{erin.user.pk}/token/"):
        assert create(root, address).status_code == 404
    assert ApiToken.objects.count() == 1


def test_the_pages_need_a_sign_in(db):
    for address in ("/tokens/", "/tokens/new/", "/tokens/1/renew/", "/tokens/1/end/", "/tokens/programs/1/token/"):
        assert Client().get(address)["Location"].startswith("/accounts/login/")


def test_the_administration_ends_tokens_and_deletes_them_only_with_their_owner(erin, root):
    token, secret = stored(erin.user)
    root.post("/admin/clusters/apitoken/", {"action": "end", "_selected_action": token.pk})
    assert call(secret).status_code == 401
    assert root.post(f"/admin/clusters/apitoken/{token.pk}/delete/", {"post": "yes"}).status_code == 403
    root.post(f"/admin/auth/user/{erin.user.pk}/delete/", {"post": "yes"})
    assert not ApiToken.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("choice", "status"), [({}, 200), ({"end_tokens": "on"}, 401)])
def test_a_new_password_ends_tokens_only_on_request(erin, root, choice, status):
    (_own, secret), (_other, other_secret) = stored(erin.user), stored(root.user)
    assert "Also revoke my token" in erin.get("/accounts/password_change/").text
    new = dict.fromkeys(("new_password1", "new_password2"), "another long password")
    done = erin.post("/accounts/password_change/", {"old_password": PASSWORD, **new, **choice}, follow=True)
    assert ("Your tokens keep working" in done.text) is (status == 200)
    assert (call(secret).status_code, call(other_secret).status_code) == (status, 200)


def test_the_settings_and_the_search_lead_to_the_page(erin):
    assert 'href="/tokens/"' in erin.get("/access/").text
    assert 'href="/tokens/"' in erin.get("/find/?q=api+key").text


@pytest.mark.slow
def test_operations_show_token_and_owner(alice, cluster):
    token, _secret = stored(User.objects.get(username="alice"), "<night>")
    operation = services.request(cluster, StopRole("dc-01"), permissions.limited_to(token))
    services.request(cluster, StopRole("dc-02"), token.owner)
    Transition.objects.create(
        cluster=cluster, seq=1, at=token.created_at, recorded_at=token.created_at, kind="role", key="dc-01",
        what="owner", before="ams-hv04", after="ams-hv01", cause="user", operation=operation,
    )  # fmt: skip
    for page in ("operations/", "audit/", "roles/dc-01?tab=history"):
        content = alice.get(f"/clusters/ams/{page}").text.partition("<main")[2].partition("</main>")[0]
        assert "alice (token &lt;night&gt;)" in content, page
    heads, *lines = sheet(alice, "/clusters/ams/sheets/operation.csv?q=night")
    assert [(line[4], line[-1]) for line in (heads, *lines)] == [("Who", "Token"), ("alice", "<night>")]
    moves = sheet(alice, reverse("move-sheet", args=["ams", "role", "dc-01"]))
    assert [(line[6], line[-1]) for line in moves] == [("Who", "Token"), ("alice", "<night>")]


def test_the_steps_of_a_patching_run_show_the_token_that_started_it(alice, cluster):
    token, _secret = stored(User.objects.get(username="alice"), "nightly")
    run = patching.run_of(start(alice, ["ams-hv01"]))
    PatchingRun.objects.all().delete()
    patching.start(cluster, run, permissions.limited_to(token), "", timezone.now())
    patching.step(PatchingRun.objects.get())
    assert Operation.objects.get().token_name == "nightly"
    assert "alice (token nightly)" in alice.get("/clusters/ams/patching/").text
