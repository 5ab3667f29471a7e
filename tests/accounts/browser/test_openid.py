"""People sign in at a real OpenID provider, npm's oidc-provider. `.ci/openid` installs it."""

import json
import shutil
import sqlite3
import subprocess
import time
import urllib.request
from contextlib import ExitStack, closing, contextmanager
from urllib.parse import urlencode

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.accounts.factors.steps import code
from tests.support.browser.choosing import choose
from tests.support.chromium import CLICK_AT_ONCE, PATIENCE_MILLISECONDS
from tests.support.console_process import Console, Visitor
from tests.support.free_ports import free_port
from tests.support.source_code import ROOT

FOLDER = ROOT / "tests/accounts/openid/provider"
pytestmark = [
    pytest.mark.browser,
    pytest.mark.skipif(
        not (shutil.which("node") and (FOLDER / "node_modules").exists()), reason="run .ci/openid, which needs npm"
    ),
]

ROLE = "/clusters/amsterdam/roles/MON-02"
NO_ACCESS = "You no longer have access to this page, or you were signed out."
MAP_GROUP = """
from django.contrib.auth.models import Group, User
from clusters.models import DirectoryGroup, GroupGrant
group = Group.objects.create(name="Company operators")
GroupGrant.objects.create(group=group, tier=2)
DirectoryGroup.objects.create(source="openid-1", identifier="operators", group=group)
User.objects.create_user("local", "taken@example.org")
"""


class Company:
    """A console of its own, because a provider changes the sign-in page, and the provider with its people."""

    def __init__(self, chromium, console, stack):
        self.chromium, self.console, self.stack = chromium, console, stack
        self.people, self.port, self.errors = {}, free_port(), []
        self.issuer, self.file = f"http://localhost:{self.port}", console.folder / "people.json"

    def start_provider(self, redirect_url):
        command = ["node", "server.js", str(self.port), redirect_url, str(self.file)]
        server = self.stack.enter_context(subprocess.Popen(command, cwd=FOLDER, text=True, stdout=subprocess.PIPE))
        self.stack.callback(server.kill)
        assert any(line == "listening\n" for line in server.stdout)

    def hire(self, sub, **claims):
        self.people[sub] = {"preferred_username": sub, "email": f"{sub}@example.org", "groups": ["operators"]} | claims
        self.file.write_text(json.dumps(self.people))

    def dismiss(self, sub):
        del self.people[sub]
        self.file.write_text(json.dumps(self.people))

    def browser(self, **options):
        context = self.stack.enter_context(self.chromium.new_context(base_url=self.console.address, **options))
        context.set_default_timeout(PATIENCE_MILLISECONDS)
        context.add_init_script(CLICK_AT_ONCE)
        context.on("console", lambda message: "Content Security" in message.text and self.errors.append(message.text))
        context.on("weberror", lambda error: self.errors.append(str(error.error)))
        return context.new_page()

    def administrator(self, **options):
        page, cookies = self.browser(**options), Visitor(self.console, "admin", self.console.password).cookies
        page.context.add_cookies([{"name": n, "value": v, "url": self.console.address} for n, v in cookies.items()])
        return page

    def sign_in(self, sub, target=ROLE, page=None):
        page = page or self.browser()
        page.goto(f"/accounts/login/?{urlencode({'next': target})}")
        page.get_by_role("button", name="Continue with Company").click()
        if sub:
            self.enter(page, sub)
        page.wait_for_url(lambda url: url.startswith(self.console.address) and not url.endswith("/openid/1/"))
        return page

    def enter(self, page, sub):
        page.fill("[name=person]", sub)
        page.get_by_role("button", name="Sign in").click(no_wait_after=True)

    def ask_provider(self, path):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/{path}", timeout=60) as answer:
            return answer.read().decode()

    def sql(self, statement):
        with closing(sqlite3.connect(self.console.folder / "console.sqlite3", timeout=60)) as database, database:
            database.execute(statement)

    def make_renewals_due(self):
        self.sql("UPDATE clusters_openidrenewal SET tried_at = datetime('now', '-15 minutes')")


@contextmanager
def new_company(chromium, folder):
    """The administrator has set up the provider on its page."""
    with ExitStack() as stack:
        console = Console(folder, DJANGO_SETTINGS_MODULE="tests.support.browser.settings").prepare()
        console.manage("shell", "--command", MAP_GROUP)
        company = Company(chromium, stack.enter_context(console.serve()), stack)
        page = company.administrator()
        page.goto("/access/sign-in/")
        page.get_by_role("link", name="Add provider").click()
        page.fill("#main [name=name]", "Company")
        page.get_by_role("button", name="Add the provider").click()
        company.start_provider(page.inner_text("#redirect-address"))
        for name, value in (("issuer", company.issuer), ("client_id", "console"), ("secret", "secret of the tests")):
            page.fill(f"[name={name}]", value)
        page.check("[name=is_enabled]")
        page.get_by_role("button", name="Save and test").click()
        expect(page.locator(".provider-steps li", has_text="Client secret")).to_contain_text("Passed")
        page.close()
        yield company
        assert not company.errors
        assert "Traceback" not in console.errors


@pytest.fixture(scope="module")
def prepared(chromium, tmp_path_factory):
    with new_company(chromium, tmp_path_factory.mktemp("openid")) as company:
        yield company


@pytest.fixture
def google_company(chromium, tmp_path):
    """Not shared: renewing the sign-in of an earlier person would show that the provider does report the time."""
    with new_company(chromium, tmp_path) as company:
        company.ask_provider("like-google")
        yield company


@pytest.fixture
def company(prepared):
    """Close the browsers of each test, whose pages would continue to load updates."""
    with ExitStack() as prepared.stack:
        yield prepared


def test_a_person_signs_in_confirms_an_action_and_is_removed(company):
    company.hire("anna")
    page = company.sign_in("anna")
    expect(page).to_have_url(company.console.address + ROLE)
    page.goto("/tokens/new/")
    page.fill("#new-token [name=name]", "script")
    page.get_by_role("button", name="Create token").click()
    bearer = {"Authorization": f"Bearer {page.inner_text('#secret')}"}

    shell = "from django.contrib.sessions.backends.db import SessionStore as S\n"
    key = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "sessionid")
    company.console.manage("shell", "--command", f"{shell}s = S({key!r}); s['proved_at'] -= 3600; s.save()")
    page.goto(ROLE)
    choose(page, "turn-off")
    page.fill("#dialog [name=typed]", "MON-02")
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="Confirm in a new tab").click()
    with opened.value.expect_event("close"):
        company.enter(opened.value, "anna")
    expect(page.locator("#dialog")).to_contain_text("You have confirmed that it is you.")
    expect(page.locator("#dialog [name=typed]")).to_have_value("MON-02")
    for reason in page.locator("#dialog [name=reason]").all():
        reason.fill("test")
    page.locator("#dialog .btn.danger").click()
    expect(page.locator("#dialog")).to_be_hidden()

    assert page.request.get("/api/v1/me", headers=bearer).status == 200
    company.dismiss("anna")
    company.make_renewals_due()
    expect(page.get_by_text(NO_ACCESS)).to_be_visible(timeout=PATIENCE_MILLISECONDS)
    assert page.request.get("/api/v1/me", headers=bearer).status == 401


@pytest.mark.thorough
def test_the_provider_gives_no_more_than_its_mapped_groups(company):
    company.hire("bob", groups=["others"])
    expect(company.sign_in("bob").get_by_role("alert")).to_contain_text("None of your groups")
    company.hire("other", preferred_username="admin")
    page = company.sign_in("other", "https://elsewhere.example/")
    expect(page).to_have_url(f"{company.console.address}/")
    assert page.goto("/access/sign-in/").status == 403
    assert page.goto("/accounts/signup/").status == 404


@pytest.mark.thorough
def test_a_superuser_tests_a_sign_in_and_links_accounts(company):
    company.hire("carol", email="taken@example.org", amr=["pwd", "otp"])
    admin = company.administrator()
    admin.goto("/access/sign-in/openid/1/")
    admin.get_by_role("button", name="Test a sign-in").click()
    company.enter(admin, "carol")
    expect(admin.locator(".provider-steps li", has_text="Resulting rights")).to_contain_text("Company operators")
    expect(admin.locator(".provider-steps .tone-good")).to_have_count(7)
    assert not Axe().run(admin).response["violations"]
    page = company.sign_in("carol")
    expect(page.get_by_role("alert")).to_contain_text("A superuser of this console can link")
    assert not Axe().run(page).response["violations"]
    admin.goto("/access/sign-in/")
    admin.get_by_role("link", name="Decide whether carol").click()
    admin.get_by_label("Link to the account local").check()
    assert not Axe().run(admin).response["violations"]
    admin.get_by_role("button", name="Save the decision").click()
    admin.wait_for_url("**/access/sign-in/")
    expect(company.sign_in("", page=page).locator("[popovertarget=person]")).to_contain_text("local")


@pytest.mark.thorough
def test_renewals_follow_the_groups_and_a_sign_out_message_closes_open_pages(company):
    company.hire("dave")
    company.hire("erin")
    dave, erin = company.sign_in("dave"), company.sign_in("erin")
    company.hire("erin", groups=[])
    company.make_renewals_due()
    expect(erin.get_by_text(NO_ACCESS)).to_be_visible(timeout=PATIENCE_MILLISECONDS)
    dave.reload()
    expect(dave.locator("[data-live-word]")).to_have_text("Live")
    message = {"logout_token": company.ask_provider("sign-out-message?sub=dave")}
    assert erin.request.post("/accounts/openid/1/sign-out/", form=message).status == 200
    expect(dave.get_by_text(NO_ACCESS)).to_be_visible()


@pytest.mark.thorough
def test_the_provider_revokes_the_token_of_a_refused_person(company):
    company.hire("fred", groups=["others"])
    page, until = company.sign_in("fred"), time.monotonic() + PATIENCE_MILLISECONDS / 1000
    while "fred" not in company.ask_provider("revoked"):
        assert time.monotonic() < until
        page.wait_for_timeout(200)


@pytest.mark.thorough
def test_with_a_provider_like_google_an_overdue_person_sets_up_a_factor_and_confirms_with_it(google_company):
    company = google_company
    company.sql("INSERT INTO clusters_factorrule (id, required_for) VALUES (1, 'operators')")
    company.hire("gina")
    page = company.sign_in("gina")
    company.sql("UPDATE clusters_factornotice SET since = datetime('now', '-8 days')")
    page.goto(ROLE)
    page.get_by_role("button", name="Set up an app").click()
    secret = page.input_value("[name=secret]").partition(":")[0]
    page.fill("[name=code]", code(secret=secret))
    page.press("[name=code]", "Enter")
    expect(page.get_by_role("heading", name="recovery codes")).to_be_visible()
    page.goto("/tokens/new/")
    page.fill("#new-token [name=name]", "script")
    page.get_by_label("Code of your authenticator app").fill(code(1, secret))
    assert not Axe().run(page).response["violations"]
    page.get_by_role("button", name="Create token").click()
    expect(page.locator("#secret")).to_be_visible()
