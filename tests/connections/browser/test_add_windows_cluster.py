"""A Windows cluster of the lab is added in Chromium, with the usual failures on the way. Every page is accessible."""

import json

import pytest
from playwright.sync_api import expect

from tests.connections.browser.test_add_cluster_wizard import WORDS, WizardPages
from tests.connections.windows.wizard import thumbprint
from tests.fixtures.browser import NARROW, WIDE
from tests.support.console_process import Console
from tests.winlab.lab import USER, Lab

pytestmark = pytest.mark.browser


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    """A console that knows only the names of the lab."""
    folder = tmp_path_factory.mktemp("windows")
    with Console(folder, DJANGO_SETTINGS_MODULE="tests.connections.windows.lab_settings").prepare().serve() as serving:
        yield serving


@pytest.fixture
def lab(console):
    """A cluster of four nodes. The name of the last one is not known."""
    with Lab.sized("2022", nodes=4) as started:
        started.follow_real_time()
        known = {node.full_name.lower(): node.address for node in list(started.nodes.values())[:3]}
        (console.folder / "hosts.json").write_text(json.dumps(known))
        yield started


class WindowsPages(WizardPages):
    def fails(self, name, words):
        self.next_page()
        expect(self.page.get_by_role("alert")).to_contain_text(words)
        self.check(f"windows-failure-{name}")

    def enter_node(self, node):
        self.page.goto("/clusters/add/")
        self.page.check("[value=windows]")
        self.check("windows-1-type")
        self.next_page()
        self.page.fill("[name=address]", node.full_name)
        self.check("windows-2-node")
        node.stop_service()
        self.fails("winrm-stopped", "Start-Service WinRM")
        node.start_service([5985])
        self.fails("no-https", "winrm quickconfig")
        node.start_service()
        node.renew_certificate(valid_days=-3)
        self.page.press("[name=address]", "Enter")  # which must not select "Use HTTP"
        expect(self.page.get_by_role("alert")).to_contain_text(str(node.certificate.public.not_valid_after_utc.year))
        self.check("windows-failure-certificate-expired")
        node.renew_certificate()
        self.next_page()
        self.page.fill("[name=thumbprint]", thumbprint(node))
        self.check("windows-3-certificate")
        self.next_page()

    def log_on(self, lab, wrong_password):
        self.page.check("[value=endpoint]")
        self.page.fill("[name=user]", USER)
        self.page.fill("[name=password]", wrong_password)
        self.check("windows-4-access")
        self.page.check("[value=ordinary]")
        self.fails("wrong-password", USER)
        lab.set(powershell="4.0")
        self.page.fill("[name=password]", lab.password)
        self.fails("old-powershell", "KB3191564")
        lab.set(powershell="5.1.20348.2849")
        self.next_page()

    def confirm_members(self, lab):
        self.page.check("[name=confirm-N2]")
        self.check("windows-5-members")
        self.page.check("[name=confirm-N3]")
        self.page.fill("[name=address-N4]", lab.nodes["N4"].address)
        self.next_page()
        self.page.check("[name=confirm-N4]")
        lab.nodes["N2"].denied, lab.nodes["N4"].clock_offset_s = {"hyperv"}, 300
        self.next_page()

    def run_tests(self, lab, passed):
        expect(self.page.locator("#findings")).to_contain_text("Add-LocalGroupMember", timeout=120_000)
        self.check("windows-failure-right-missing")
        lab.set(denied=(), clock_offset_s=0)
        self.page.locator("main button[hx-post]").click()
        expect(self.page.locator(".test-summary")).to_contain_text(passed, timeout=120_000)
        self.check("windows-6-tests")
        self.next_page()


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("size", "scheme", "language"),
    [
        pytest.param(WIDE, "light", "en", id="wide", marks=pytest.mark.thorough),
        pytest.param(NARROW, "dark", "nl", id="narrow"),
    ],
)
def test_a_windows_cluster_is_added_step_by_step(sign_in, console, lab, size, scheme, language):
    forward, add, passed, _read_only = WORDS[language]
    page, slug = sign_in(size, scheme, language), f"windows-{language}"
    wizard = WindowsPages(page, f"{size[0]}-{scheme}-{language}", forward)
    wizard.enter_node(lab.nodes["N1"])
    wizard.log_on(lab, f"wrong {language}")
    wizard.confirm_members(lab)
    wizard.run_tests(lab, passed)
    wizard.check("windows-7-finish")
    page.fill("[name=name]", slug)
    wizard.next_page(add)
    page.wait_for_url(f"**/clusters/{slug}/")
    page.goto(f"/clusters/{slug}/connection/")
    wizard.check("windows-8-connection")
    page.locator("form[action$='/protocol/'] button").click()
    expect(page.locator("[name=port]")).to_be_visible()
    wizard.check("windows-9-protocol")
    assert lab.total("refused_logons") == 1
    assert lab.password not in console.errors
