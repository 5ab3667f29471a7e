"""A proxy signs people in, and only the proxy does."""

import os
from dataclasses import replace
from ipaddress import ip_network
from unittest.mock import patch

import pytest
from django.contrib.auth import SESSION_KEY
from django.contrib.auth.models import Group, User
from django.test import Client

from clustermgr.accounts.domain.proxy_sign_in import Flaw, ProxyPerson, ProxySettings, read_person
from clustermgr.server.configuration.environment import SettingError
from clustermgr.server.configuration.proxy_settings import read_proxy_settings
from clusters.access.signin import PROVED_AT
from clusters.models import DirectoryGroup, Grant, GroupGrant
from tests.accounts.factors.steps import code, give_app, make_old
from tests.support.api_client import ApiClient
from tests.support.dialog_posts import send_dialog

PROXY = ProxySettings((ip_network("127.0.0.0/30"),), mail_header="Remote-Email", groups_header="Remote-Groups")
ELSEWHERE = "192.0.2.7"
PAGE = "/clusters/ams/roles/"


@pytest.fixture
def browser(cluster, settings):
    settings.SIGN_IN_PROXY, settings.PEER_ADDRESS_IS_REAL = PROXY, True
    for name, tier in (("ops", Grant.Tier.OPERATOR), ("readers", Grant.Tier.READER)):
        group = Group.objects.create(name=name)
        GroupGrant.objects.create(group=group, cluster=cluster, tier=tier)
        DirectoryGroup.objects.create(source="proxy", identifier=name, group=group)
    return Client()


def named(name="anna", groups="ops", **more):
    return {"headers": {"Remote-User": name, "Remote-Groups": groups, "Remote-Email": "a@example.org", **more}}


def visit(browser, name="anna", groups="ops", page=PAGE, **more):
    return browser.get(page, follow=True, **named(name, groups), **more)


def signed_in_as(browser):
    user = User.objects.filter(pk=browser.session.get(SESSION_KEY)).first()
    return user and user.username


def test_a_person_with_a_mapped_group_gets_the_requested_page(browser):
    answer = visit(browser, groups="staff, ops", page=f"{PAGE}?q=hv")
    assert (answer.status_code, answer.redirect_chain) == (200, [(f"{PAGE}?q=hv", 302)])
    user = User.objects.get(username=signed_in_as(browser))
    assert (user.username, user.email, user.groups.get().name) == ("anna", "a@example.org", "ops")


def test_a_person_without_a_mapped_group_is_refused_unless_everybody_is_mapped(browser):
    assert visit(browser, groups="staff").status_code == 403
    assert not User.objects.exists()
    DirectoryGroup.objects.filter(identifier="readers").update(identifier="*")
    assert visit(browser, groups="").status_code == 200


def test_the_header_counts_for_nothing_from_other_addresses(browser):
    request = {**named(**{"X-Forwarded-For": "127.0.0.1"}), "REMOTE_ADDR": ELSEWHERE}
    assert browser.get(PAGE, **request)["Location"].startswith("/accounts/login/")
    assert browser.post("/accounts/proxy/", **request).status_code == 403
    assert not User.objects.exists()


def test_no_header_counts_with_a_server_that_may_have_replaced_the_address(browser, settings):
    settings.PEER_ADDRESS_IS_REAL = False
    visit(browser)
    assert signed_in_as(browser) is None


@pytest.mark.slow
def test_a_request_without_a_name_is_refused_in_spite_of_its_session(browser):
    visit(browser)
    assert {browser.get(page).status_code for page in (PAGE, "/", "/accounts/login/", "/health/details/")} == {403}
    assert browser.post("/clusters/ams/protections/on/?kind=cluster&key=self").status_code == 403
    assert browser.get("/wall/room/")["Location"].startswith("/accounts/login/")


def test_programs_and_screens_need_no_name(browser, settings):
    settings.METRICS_TOKEN = "0123456789abcdef"
    assert browser.get("/metrics", headers={"Authorization": "Bearer 0123456789abcdef"}).status_code == 200
    assert (browser.get("/wall/").status_code, browser.get("/health/").status_code) == (200, 200)
    assert ApiClient(User.objects.create_superuser("root")).get("clusters").status_code == 200
    assert browser.get("/api/v1/clusters", **named()).status_code == 401


@pytest.mark.slow
def test_another_name_ends_the_session(browser):
    visit(browser)
    key = browser.session.session_key
    assert browser.post("/clusters/ams/protections/on/?kind=cluster&key=self", **named("ben")).status_code == 302
    assert not browser.session.exists(key)
    visit(browser, "ben")
    assert signed_in_as(browser) == "ben"


@pytest.mark.slow
def test_a_session_of_the_proxy_ends_without_the_proxy(browser, settings):
    visit(browser)
    visit(browser, REMOTE_ADDR=ELSEWHERE)
    assert signed_in_as(browser) is None
    visit(browser)
    settings.SIGN_IN_PROXY = ProxySettings()
    visit(browser)
    assert signed_in_as(browser) is None


@pytest.mark.slow
def test_changed_groups_apply_to_the_next_request(browser):
    visit(browser)
    key, address = browser.session.session_key, "/clusters/ams/protections/on/?kind=cluster&key=self"
    assert browser.post(address, **named(groups="readers")).status_code == 403
    assert visit(browser, groups="readers").status_code == 200
    assert (signed_in_as(browser), browser.session.session_key != key) == ("anna", True)
    assert visit(browser, groups="staff").status_code == 403
    assert not User.objects.get(username="anna").is_active


def test_a_disabled_account_stays_out(browser):
    visit(browser)
    User.objects.update(is_active=False)
    assert visit(browser).status_code == 403


def test_a_local_account_is_never_taken_over(browser):
    User.objects.create_superuser("admin", "a@example.org")
    visit(browser, "admin")
    assert signed_in_as(browser) == "admin-2"
    assert visit(browser, "admin", page="/access/sign-in/").status_code == 403


@pytest.mark.parametrize("way", [{"REMOTE_ADDR": ELSEWHERE}, named(groups="staff")])
def test_the_local_administrator_signs_in_directly_and_through_the_proxy(browser, way):
    User.objects.create_superuser("admin", password="a long password")
    browser.post("/accounts/login/", {"username": "admin", "password": "a long password"}, **way)
    assert b"only from 127.0.0.0/30" in browser.get("/access/sign-in/", **way).content


@pytest.mark.slow
def test_a_local_session_also_ends_with_another_name(browser):
    browser.force_login(User.objects.create_superuser("admin"))
    visit(browser)
    assert signed_in_as(browser) == "admin"
    visit(browser, "ben")
    assert signed_in_as(browser) == "ben"


def test_the_button_of_the_sign_in_page_stays_on_this_site(browser):
    assert b'action="/accounts/proxy/"' in browser.get("/accounts/login/", **named()).content
    assert browser.post("/accounts/proxy/", {"next": "https://elsewhere.example/"}, **named())["Location"] == "/"
    assert signed_in_as(browser) == "anna"


def test_sign_out_continues_at_the_proxy(browser, settings):
    settings.SIGN_IN_PROXY = replace(PROXY, sign_out_url="https://sso.example.org/out")
    visit(browser)
    answer = browser.post("/accounts/logout/", follow=True, **named())
    assert (answer["Refresh"], signed_in_as(browser)) == ("0; url=https://sso.example.org/out", None)


def test_people_confirm_with_their_user_name(browser):
    visit(browser)
    session = browser.session
    session[PROVED_AT] -= 3600
    session.save()
    address = "/clusters/ams/do/turn-off?kind=role&key=dc-02"
    assert b'name="own_name"' in browser.get(address, **named()).content
    answers = (
        send_dialog(browser, address, {"typed": "DC-02", "own_name": name}, **named()) for name in ("", "ben", " Anna")
    )
    assert [answer.status_code for answer in answers] == [422, 422, 204]


def test_the_user_name_does_not_replace_a_second_factor(browser):
    visit(browser)
    give_app(User.objects.get(username="anna"))
    make_old(browser)
    address = "/clusters/ams/do/turn-off?kind=role&key=dc-02"
    page = browser.get(address, **named()).text
    assert ('name="own_name"' in page, 'name="confirmation_code"' in page) == (False, True)
    assert browser.post("/accounts/factors/", {"own_name": "anna"}, **named()).status_code == 422
    entered = ({"own_name": "anna"}, {"confirmation_code": code()})
    assert [send_dialog(browser, address, {"typed": "DC-02", **own}, **named()).status_code for own in entered] == [
        422,
        204,
    ]


def test_signing_out_and_in_again_does_not_replace_a_second_factor(browser, settings):
    settings.SIGN_IN_PROXY = replace(PROXY, has_second_factor=True)
    visit(browser)
    give_app(User.objects.get(username="anna"))
    browser.post("/accounts/logout/", **named())
    visit(browser)
    assert signed_in_as(browser) == "anna"
    assert browser.post("/accounts/factors/app/", **named()).url == "/accounts/factors/"


@pytest.mark.parametrize(
    ("headers", "expected"),
    [
        ([(b"remote-user", " jörg ".encode()), (b"remote-groups", b"b, a,")], ProxyPerson("jörg", "", ("*", "a", "b"))),
        ([(b"remote_user", b"anna")], Flaw.NO_NAME),
        ([(b"remote-user", b" ")], Flaw.NO_NAME),
        ([(b"remote-user", b"anna"), (b"remote-user", b"ben")], Flaw.UNREADABLE),
        ([(b"remote-user", b"anna"), (b"remote-groups", b"a"), (b"remote-groups", b"b")], Flaw.UNREADABLE),
        *(([(b"remote-user", name)], Flaw.UNREADABLE) for name in (b"a, b", b"\xff", b"a\0", b"(null)", b"a" * 256)),
    ],
)
def test_headers_are_read_exactly(headers, expected):
    assert read_person(PROXY, headers) == expected


def test_a_secret_must_match():
    proxy = replace(PROXY, secret="0123456789abcdef")
    found = [
        read_person(proxy, [(b"remote-user", b"anna"), (b"console-proxy-secret", sent)])
        for sent in (b"", "é".encode(), b"0123456789abcdef")
    ]
    assert found == [Flaw.WRONG_SECRET, Flaw.WRONG_SECRET, ProxyPerson("anna", "", ("*",))]


def test_addresses_are_read_as_people_write_them():
    with patch.dict(os.environ, CLUSTERMGR_SIGN_IN_PROXY=" 10.0.5.0/28; [::1], 127.0.0.2"):
        proxy = read_proxy_settings()
    assert all(map(proxy.is_proxy, ("10.0.5.3", "::1", "::ffff:127.0.0.2")))
    assert not any(map(proxy.is_proxy, ("10.0.5.16", "127.0.0.1", "")))


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        *(("CLUSTERMGR_SIGN_IN_PROXY", value) for value in ("0.0.0.0/0", "::/0", "proxy.example.org", "10.0.5.3/8")),
        ("CLUSTERMGR_SIGN_IN_NAME_HEADER", "REMOTE_USER"),
        ("CLUSTERMGR_SIGN_IN_SECRET", "short"),
        ("CLUSTERMGR_SIGN_OUT_URL", "javascript:out()"),
    ],
)
def test_an_unsafe_setting_is_refused_by_name(variable, value):
    with patch.dict(os.environ, {variable: value}), pytest.raises(SettingError, match=variable):
        read_proxy_settings()
