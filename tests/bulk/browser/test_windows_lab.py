"""A bulk edit and its undo on a Windows cluster of the lab, checked on its nodes."""

from datetime import UTC, datetime

import pytest
from playwright.sync_api import expect

from clusters.domain.items import Role
from tests.backends.windows.browser.test_actions import SET_UP, SPEED
from tests.bulk.browser import pages
from tests.support.console_process import Console
from tests.winlab.lab import Lab
from vms.domain.items import OfflineAction, StartAction, VirtualMachine

pytestmark = [pytest.mark.browser, pytest.mark.thorough, pytest.mark.timeout(900)]

CLUSTER = """
cluster profile=2022 nodes=3 witness=share at={at}
csv vol1 size=900g
vm web01 on=N1 memory=4g csv=vol1
vm web02 on=N2 memory=8g csv=vol1 priority=low
----
ok
"""


@pytest.fixture(scope="module")
def lab():
    with Lab.scenario(CLUSTER.format(at=f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%S}")) as started:
        yield started


@pytest.fixture(scope="module")
def console(tmp_path_factory, lab):
    installed = Console(tmp_path_factory.mktemp("windows")).prepare()
    installed.manage("shell", "-c", SET_UP.format(options=lab.options(acts=True), password=lab.password))
    with installed.serve() as serving:
        yield serving
    assert "Traceback" not in installed.errors


def on_nodes(lab):
    facts = lab.engine.facts
    machines = sorted(facts.all(VirtualMachine), key=lambda vm: vm.name)
    return [(vm.memory_mb, vm.offline_action, vm.notes, facts.find(Role, vm.role).priority) for vm in machines]


def test_machines_are_changed_and_changed_back(sign_in, lab):
    lab.follow_real_time(SPEED)
    page, before = sign_in(), on_nodes(lab)
    page.goto("/clusters/rtm/roles/")
    expect(page.locator("#list")).to_contain_text("web02")
    pages.preview(page, memory_mb=("increase", "2"), offline_action="=2", notes=("add", "May"), priority="=3000")
    pages.confirm(page)
    pages.ends_with(page, "Done: 2 of 2")
    assert on_nodes(lab) == [(size, OfflineAction.SHUT_DOWN, "May", 3000) for size in (6144, 10240)]
    pages.undo(page, "Done: 2 of 2")
    assert on_nodes(lab) == before


def test_the_preview_reads_what_was_changed_outside_the_console(sign_in, lab):
    lab.follow_real_time(SPEED)
    page = sign_in()
    page.goto("/clusters/rtm/roles/")
    expect(page.locator("#list")).to_contain_text("web02")
    pages.preview(page, "web01", tags=("add", "read"))
    machine = lab.engine.facts.find(VirtualMachine, "web01")
    lab.engine.change(machine, start_action=StartAction.ALWAYS)
    pages.open_form(page, "web01")
    expect(page.locator("#now-start_action")).not_to_contain_text("Always")
    page.locator("details:has(#change-start_action) summary").click()
    pages.enter(page, start_action=f"={machine.start_action}")
    page.locator("[name=preview]").click()
    expect(page.locator("#changed .quiet")).to_contain_text("Always")
    expect(page.locator("#answer")).not_to_contain_text("not read again")
