"""An administrator controls a Windows cluster of the lab in the browser, through a real console."""

import re
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from playwright.sync_api import expect

from clusters.domain.items import Role
from tests.backends.windows.browser.test_cluster import shows
from tests.fixtures.browser import NARROW
from tests.support.browser.administrator import Administrator
from tests.support.browser.choosing import choose
from tests.support.console_process import Console
from tests.winlab.ids import group_id
from tests.winlab.lab import Lab
from vms.domain.items import OfflineAction, VirtualMachine

pytestmark = pytest.mark.browser

CLUSTER = """
cluster profile=2022 nodes=3 witness=share at={at}
csv vol1 size=900g
vm web01 on=N1 memory=16g csv=vol1
vm sql01 on=N1 memory=8g csv=vol1
vm dc01 on=N1 csv=vol1
vm erp01 on=N3 memory=4g csv=vol1
----
ok
"""
SET_UP = """
from clusters.credentials import of_clusters as credentials
from clusters.models import Cluster
from clusters.operations import services
for demo in Cluster.objects.all():
    services.remove_cluster(demo)
cluster = services.add_cluster("rtm", "Rotterdam", "windows", {options!r})
credentials.save(cluster, credentials.PASSWORD, credentials.Password({password!r}))
"""
ROLES, OPERATIONS = "/clusters/rtm/roles/", "/clusters/rtm/operations/"
SPEED = 20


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


@pytest.fixture
def admin(sign_in, lab):
    lab.follow_real_time(SPEED)
    administrator = Administrator(sign_in(), None)
    administrator.begins_at(ROLES)
    expect(administrator.row("erp01")).to_contain_text("Running")
    return administrator


def wait_until(admin, condition):
    for _ in range(1200):
        if condition():
            return
        admin.page.wait_for_timeout(100)
    raise AssertionError("it never happened")


def wait_for_success(admin, text):
    """Wait on the list of operations until the newest one has succeeded."""
    admin.begins_at(OPERATIONS)
    newest = admin.page.locator("#rows > .row, main tbody tr").first
    expect(newest).to_contain_text(text)
    expect(newest).to_contain_text("Done")


def request_for(admin, machine, action):
    admin.begins_at(f"{ROLES}{group_id(machine)}")
    choose(admin.page, action)


@pytest.mark.thorough
def test_a_live_migration_shows_its_progress(admin, lab):
    lab.follow_real_time(0)
    admin.opens_menu_of("web01")
    admin.menu_item("Move").hover()
    admin.clicks_on(admin.menu_item("Live migration"))
    admin.clicks_on(admin.page.locator("#dialog .node-choice", has_text="N2"))
    shows(admin.page, "migration-dialog", "N2")
    admin.confirms()
    wait_until(admin, lambda: lab.commands.count("Move-ClusterVirtualMachineRole"))
    lab.advance(8)
    expect(admin.row("web01")).to_contain_text(re.compile(r"[1-9]\d?\s?%"))
    shows(admin.page, "migration-progress", "Live migrating")
    lab.follow_real_time(SPEED)
    wait_for_success(admin, "web01")
    assert lab.engine.facts.find(Role, "web01").owner == "N2"


@pytest.mark.thorough
def test_a_refused_migration_names_reason_and_remedy(admin, lab, sign_in):
    lab.commands.refused = {"Move-ClusterVirtualMachineRole": 5957}
    request_for(admin, "erp01", "live-migrate")
    admin.confirms()
    admin.begins_at(OPERATIONS)
    expect(admin.row("erp01")).to_contain_text("Failed")
    admin.clicks_on(admin.row("erp01"))
    admin.sees("The target node has too little", "#details")
    admin.clicks_on(admin.page.locator("#details").get_by_text("Original message"))
    shows(admin.page, "refused", "5957")
    lab.commands.refused = {}
    phone = sign_in(NARROW, "dark", "nl")
    phone.goto(admin.page.url)
    shows(phone, "refused-phone", "erp01")


@pytest.mark.thorough
def test_a_quick_migration_keeps_the_memory(admin, lab):
    before = lab.engine.facts.find(VirtualMachine, "erp01")
    request_for(admin, "erp01", "quick-migrate")
    admin.confirms()
    wait_for_success(admin, "uick migrat")
    after = lab.engine.facts.find(VirtualMachine, "erp01")
    assert (after.owner != before.owner, after.started_at) == (True, before.started_at)


@pytest.mark.thorough
@pytest.mark.parametrize("name", ["SHUT_DOWN", "SHUT_DOWN_FORCED", "TURN_OFF", "SAVE"])
def test_a_move_uses_the_offline_action(admin, lab, name):
    facts, action = lab.engine.facts, OfflineAction[name]
    before = facts.find(VirtualMachine, "erp01")
    request_for(admin, "erp01", "set-offline-action")
    admin.clicks_on(f"#ask [name=action][value='{action.value}']")
    admin.confirms()
    wait_for_success(admin, "ffline action")
    request_for(admin, "erp01", "move-machine")
    expect(admin.page.locator("#ask")).to_be_visible()
    shows(admin.page, f"move-{action.name.lower()}")
    if action is OfflineAction.TURN_OFF:  # data can be lost
        admin.enters("#ask [name=reason]", "A test")
        admin.enters("#ask [name=typed]", "erp01")
    admin.confirms()
    wait_for_success(admin, "Move")
    after = facts.find(VirtualMachine, "erp01")
    assert (after.offline_action, after.owner != before.owner) == (action, True)
    assert (after.started_at == before.started_at) == (action is OfflineAction.SAVE)


@pytest.mark.thorough
def test_a_drain_follows_its_forecast(admin, lab):
    admin.begins_at("/clusters/rtm/nodes/?view=list")
    admin.opens_menu_of("N1")
    admin.chooses("Pause, drain roles")
    shows(admin.page, "drain-forecast", "can leave", "Forecast of", "simulator")
    lab.follow_real_time(0)
    admin.presses("Start draining")
    wait_until(admin, lambda: lab.commands.count("Suspend-ClusterNode"))
    lab.advance(4)
    shows(admin.page, "draining", "Draining")
    lab.follow_real_time(SPEED)
    wait_for_success(admin, "N1")
    assert not [role for role in lab.engine.facts.all(Role) if role.owner == "N1"]


@pytest.mark.thorough
def test_a_new_machine_is_created(admin, lab):
    admin.begins_at("/clusters/rtm/machines/new/")
    admin.enters("[name=name]", "shop01")
    admin.sees("Yes, on", "#summary")
    shows(admin.page, "new-machine")
    admin.presses("Create virtual machine")
    wait_until(admin, lambda: lab.commands.count("Add-ClusterVirtualMachineRole"))
    expect(admin.page.locator("#details h1")).to_have_text("shop01")
    wait_for_success(admin, "shop01")
    admin.begins_at(ROLES)
    expect(admin.row("shop01")).to_contain_text("Running")
    shows(admin.page, "new-machine-running")


@pytest.mark.thorough
def test_a_checkpoint_is_applied(admin, lab):
    request_for(admin, "dc01", "create-checkpoint")
    admin.enters("#ask [name=label]", "Before the update")
    admin.confirms()
    wait_for_success(admin, "dc01")
    admin.begins_at(f"{ROLES}{group_id('dc01')}?tab=checkpoints")
    admin.clicks_on(admin.page.get_by_role("button", name="Apply: Before the update"))
    expect(admin.page.locator("#ask")).to_be_visible()
    shows(admin.page, "apply-checkpoint", "Before the update")
    for field, text in (("reason", "The update failed"), ("typed", "dc01")):
        if admin.page.locator(f"#ask [name={field}]").count():
            admin.enters(f"#ask [name={field}]", text)
    admin.confirms()
    wait_for_success(admin, "Apply")
    shows(admin.page, "operations")
    assert lab.commands.count("Restore-VMSnapshot") == 1


@pytest.mark.thorough
def test_two_clones_are_made_from_the_dialog(admin, lab):
    lab.run("create base size=20g csv=vol1 start=no\nsettle")
    with lab.present():
        base = lab.engine.facts.find(VirtualMachine, "base")
        lab.engine.put(replace(base, disks=(replace(base.disks[0], used_mb=5000),)))
        lab.publish()
    expect(admin.row("base")).to_contain_text("Off")
    request_for(admin, "base", "clone-machine")
    admin.enters("#ask [name=clone_name]", "shop1")
    admin.enters("#ask [name=copies]", "2")
    shows(admin.page, "clone-dialog", "Each clone")
    admin.confirms()
    wait_until(admin, lambda: lab.engine.facts.find(Role, "shop2"))
    wait_for_success(admin, "base")
    shows(admin.page, "cloned", "Clone")
    assert [lab.engine.facts.find(VirtualMachine, name).disks[0].used_mb for name in ("shop1", "shop2")] == [5000] * 2
