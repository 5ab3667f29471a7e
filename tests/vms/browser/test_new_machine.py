"""The page "New virtual machine" in Chromium."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.console_process import Console

pytestmark = pytest.mark.browser
PAGE = "/clusters/amsterdam/machines/new/"


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    """An installation of its own, because other tests count the machines of the demo."""
    own = Console(tmp_path_factory.mktemp("new"), DJANGO_SETTINGS_MODULE="tests.support.browser.settings")
    with own.prepare().serve() as serving:
        yield serving


def choose_medium(page, name):
    page.check("[name=source][value=empty]")
    page.select_option("#id_medium", page.locator("#id_medium option", has_text=name).first.get_attribute("value"))


@pytest.mark.thorough
def test_a_windows_medium_gets_its_secure_boot_and_create_leads_to_the_machine(sign_in):
    page = sign_in()
    page.goto(PAGE)
    choose_medium(page, "debian")
    expect(page.locator("#summary")).to_contain_text("On, for Linux")
    choose_medium(page, "windows-server")
    expect(page.locator("#id_system")).to_have_value("windows")
    expect(page.locator("#summary")).to_contain_text("On, for Microsoft Windows")
    page.fill("#id_name", "NEW-01")
    page.fill("#id_vlan", "20")
    page.get_by_role("button", name="Create virtual machine").click()
    page.wait_for_url("**/roles/NEW-01")
    expect(page.locator("#details")).to_contain_text("VLAN 20")
    expect(page.get_by_text("Connect…").first).to_be_visible()


def test_a_chosen_system_stays(sign_in):
    page = sign_in()
    page.goto(PAGE)
    page.select_option("#id_system", "windows")
    choose_medium(page, "debian")
    expect(page.locator("#id_system")).to_have_value("windows")
    expect(page.locator("#summary")).to_contain_text("does not seem to contain Windows")


@pytest.mark.thorough
def test_a_name_is_enough(sign_in):
    page = sign_in()
    page.goto(PAGE)
    page.fill("#id_name", "NEW-03")
    page.get_by_role("button", name="Create virtual machine").click()
    page.wait_for_url("**/roles/NEW-03")
    expect(page.locator("#details h1")).to_have_text("NEW-03")


@pytest.mark.thorough
def test_the_template_follows_the_system_and_the_missing_key_gets_the_focus(sign_in):
    page = sign_in((1366, 768))
    page.goto(PAGE)
    template = page.locator("#id_template option:checked")
    page.select_option("#id_system", "")
    expect(template).to_contain_text("debian")
    page.fill("#id_name", "NEW-04")
    page.get_by_role("button", name="Create virtual machine").click()
    expect(page.locator("#id_ssh_key")).to_be_focused()
    expect(page.locator("#wrong-ssh_key")).to_be_in_viewport(ratio=1)
    expect(page.locator("#id_ssh_key")).to_have_accessible_description(re.compile("Enter an SSH public key"))
    page.select_option("#id_system", "windows")
    expect(template).to_contain_text("windows")


@pytest.mark.thorough
def test_a_chosen_template_stays(sign_in):
    page = sign_in()
    page.goto(PAGE)
    ubuntu = page.locator("#id_template option", has_text="ubuntu").first
    page.select_option("#id_template", ubuntu.get_attribute("value"))
    page.select_option("#id_system", "windows")
    expect(page.locator("#id_template option:checked")).to_contain_text("ubuntu")


@pytest.mark.thorough
def test_a_system_without_a_template_gets_its_medium(sign_in):
    page = sign_in()
    page.goto(PAGE)
    page.locator("#id_template option[data-cloud-image]").evaluate_all("all => all.forEach(one => one.remove())")
    page.select_option("#id_system", "")
    expect(page.locator("[name=source][value=empty]")).to_be_checked()
    expect(page.locator("#summary")).to_contain_text("debian-12-amd64.iso")


@pytest.mark.thorough
def test_the_input_outlasts_a_change_of_the_list_of_clusters(sign_in, console):
    page = sign_in()
    page.goto(PAGE)
    page.fill("#id_name", "NEW-02")
    choose_medium(page, "windows-server")
    page.fill("#id_vlan", "12e")
    add = "from clusters.operations.services import add_cluster; add_cluster('later', 'Added later', 'simulator')"
    console.manage("shell", "--no-imports", "--command", add)
    expect(page.get_by_text("Added later").first).to_be_attached(timeout=90_000)
    expect(page.locator("#id_name")).to_have_value("NEW-02")
    expect(page.locator("[name=source][value=empty]")).to_be_checked()
    expect(page.locator("a[href='#id_vlan']")).to_be_visible()
