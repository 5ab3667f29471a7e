"""An action test in a served console, which is killed after calls have reached the lab."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.connections.browser.test_self_test import ADD_CLUSTER
from tests.kill.console import END_SECONDS, wait_until
from tests.support.collected_files import add_static_files
from tests.support.console_process import Console, Visitor
from tests.support.migrated_database import with_database
from tests.winlab.lab import Lab
from vms.domain.items import StoredFile, UnclusteredMachine, VirtualMachine

pytestmark = [pytest.mark.browser, pytest.mark.thorough, pytest.mark.timeout(900)]
CLUSTER = "cluster profile=2022 nodes=2 witness=share\ncsv vol1 size=900g\nvm web on=N1 csv=vol1\n----\nok\n"
PAGE = "/clusters/hv/self-test/"
KILLED_AFTER = ("New-VM", "Add-ClusterVirtualMachineRole", "Move-ClusterVirtualMachineRole", "Remove-VM")


@pytest.fixture
def lab():
    with Lab.scenario(CLUSTER) as started:
        yield started


@pytest.fixture
def console(tmp_path, lab):
    with Console(with_database(tmp_path)) as installed:
        add_static_files(installed.folder)
        script = ADD_CLUSTER.format(password=lab.password, options=lab.options(acts=True))
        installed.manage("shell", "--command", script)
        yield installed.serve()


@pytest.fixture
def page(chromium, console):
    with chromium.new_context(base_url=console.address) as context:
        cookies = Visitor(console, "admin", "admin").cookies
        context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
        yield context.new_page()


def contents(lab):
    state = lab.engine.state()
    return {(kind, item.id) for kind in (VirtualMachine, UnclusteredMachine, StoredFile) for item in state.all(kind)}


def start(page):
    panel = page.locator("#action-test")
    wait_until(lambda: "Run action test" in page.goto(PAGE).text(), END_SECONDS, panel.inner_text)
    panel.get_by_role("checkbox").check()
    panel.get_by_role("button", name="Run action test").click()
    expect(panel.get_by_role("progressbar")).to_be_visible()
    return panel


def test_nothing_is_left_after_kills(page, console, lab):
    before = contents(lab)
    panel = start(page)
    lab.follow_real_time(50)
    for cmdlet in KILLED_AFTER:
        wait_until(lambda cmdlet=cmdlet: lab.commands.count(cmdlet), END_SECONDS, panel.inner_text)
        console.kill()
        console.serve(console.port)
    expect(panel.get_by_role("progressbar")).to_have_count(0, timeout=END_SECONDS * 1000)
    expect(panel).to_contain_text("The test has left no machine and no disk.")
    assert contents(lab) == before
    assert lab.commands.count("New-VM") == 1
    assert not Axe().run(page).response["violations"]


def test_a_restore_ends_the_test_and_names_its_machine(page, console, lab, tmp_path):
    panel = start(page)
    lab.follow_real_time(1)
    wait_until(lambda: lab.commands.count("Add-ClusterVirtualMachineRole"), END_SECONDS, panel.inner_text)
    console.kill()
    backup = str(tmp_path / "backup")
    console.manage("backup", backup)
    assert "the action test is cancelled. Delete selftest-" in console.manage("restore", backup)
    console.serve(console.port)
    cookies = Visitor(console, "admin", "admin").cookies
    page.context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
    page.goto(PAGE)
    expect(panel).to_contain_text("restored from a backup")
    expect(panel).to_contain_text("may be left")
    assert not lab.commands.count("Remove-VM")
