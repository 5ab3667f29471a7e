"""Everyday tasks of administrators: where each begins, and how many clicks it may need."""

import re

import pytest
from playwright.sync_api import expect

from tests.fixtures.browser import WIDE
from tests.support.browser.administrator import Administrator
from tests.support.chromium import CLICK_AT_ONCE, PATIENCE_MILLISECONDS
from tests.support.console_process import Console, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.timeout(1800)]

SIZES = {"patched": (6, 60), "small": (2, 2), "three": (3, 3)}
AMSTERDAM, PATCHED = "/clusters/amsterdam", "/clusters/patched"


def see_health(admin):
    """See whether all clusters are well"""
    admin.begins_at("/")
    admin.sees("AMS-CLUSTER01")
    admin.sees("4 nodes", "#line-amsterdam")
    admin.sees("Limit: memory", "#line-amsterdam")


def patch_six_nodes(admin):
    """Patch six nodes one after the other"""
    admin.begins_at(f"{PATCHED}/nodes/?view=list")
    admin.clicks_on("[data-select-all]")
    admin.uses("pause-drain")
    admin.presses("Start patching")
    admin.page.wait_for_url(re.compile(r"patching/\d"))


def drain_one_node(admin):
    """Drain one node"""
    admin.begins_at(f"{AMSTERDAM}/nodes/?view=list")
    admin.opens_menu_of("AMS-HV06")
    admin.chooses("Pause, drain roles")
    admin.presses("Start draining")
    admin.page.wait_for_url("**/nodes/AMS-HV06**")


def end_a_drain_that_does_not_finish(admin):
    """See why a drain does not finish, and return the roles"""
    admin.has_requested("small", "set-possible-owners", "resource", "VM-0001.vm", possible_owners="SMALL-HV01")
    admin.has_requested("small", "set-clock", "cluster", "self", speed="100")
    admin.has_requested("small", "pause-drain", "node", "SMALL-HV01", accept="owners")
    admin.begins_at("/")
    admin.clicks_on(
        admin.page.locator("#line-small").get_by_role("link", name=re.compile("(?=.*drain).*SMALL-HV01", re.I))
    )
    admin.sees("VM-0001 could not leave, so the drain stopped")
    admin.clicks_on("#drain .buttons button")
    expect(admin.page.locator(".glance-headline")).to_contain_text("Up")


def find_why_a_machine_moved(admin):
    """Find out why a virtual machine moved"""
    admin.has_requested("amsterdam", "quick-migrate-best", "role", "PRINT-01", reason="Test")
    admin.begins_at(f"{AMSTERDAM}/roles/")
    admin.filters("PRINT-01")
    admin.clicks_on(admin.row("PRINT-01"))
    admin.sees("requested by admin. Test", "#details", within_seconds=180)


def migrate_one_machine(admin):
    """Live migrate a virtual machine to a chosen node"""
    admin.begins_at(f"{AMSTERDAM}/roles/")
    admin.opens_menu_of("MON-01")
    admin.menu_item("Move").hover()
    admin.clicks_on(admin.menu_item("Live migration"))
    admin.clicks_on("#dialog .node-choice:not(.off)")
    admin.confirms()


def move_many_machines(admin):
    """Live migrate all virtual machines of an application"""
    admin.begins_at(f"{AMSTERDAM}/roles/")
    admin.filters("VDI")
    admin.clicks_on("[data-select-all]")
    admin.opens_menu_of("VDI")
    admin.menu_item("Move").hover()
    admin.chooses("Live migration")
    admin.confirms()


def see_why_a_migration_waits(admin):
    """See why a live migration is queued"""
    for machine in ("SQL-PROD-02", "WEB-PROD-02"):
        admin.has_requested("amsterdam", "live-migrate", "role", machine, target="AMS-HV01")
    admin.begins_at("/")
    admin.clicks_on("#line-amsterdam a[href$='/operations/']")
    admin.sees("allows 1 at a time")


def change_the_offline_action_of_many(admin):
    """Change the offline action of forty virtual machines"""
    admin.begins_at(f"{AMSTERDAM}/roles/")
    admin.filters("PROD")
    admin.clicks_on("[data-select-all]")
    admin.clicks_on("#act-properties")
    admin.clicks_on("#ask [name=action][value='2']")
    admin.confirms()


def change_the_priority_of_many(admin):
    """Change the startup priority of many virtual machines"""
    admin.begins_at(f"{AMSTERDAM}/roles/")
    admin.filters("TEST")
    admin.clicks_on("[data-select-all]")
    admin.clicks_on("#act-properties")
    admin.selects("#ask [name=priority]", "3000")
    admin.confirms()


def plan_more_machines(admin):
    """Plan for 20 more virtual machines and the loss of a node"""
    admin.begins_at(AMSTERDAM + "/")
    admin.clicks_on("#what-if")
    admin.enters("[name=count]", "20")
    admin.enters("[name=memory]", "8")
    admin.sees("Yes, everything keeps running.")
    admin.sees("All roles can restart after the loss of any other node.")


def check_a_large_machine(admin):
    """See whether a virtual machine of 128 GB fits"""
    admin.begins_at(AMSTERDAM + "/")
    admin.uses("create-machine")
    admin.enters("[name=memory]", "128")
    admin.sees("128 GB", "#summary")
    admin.sees("Yes, on", "#summary")


def connect_a_wall(admin):
    """Show the state on a screen on the wall"""
    screen = admin.page.context.browser.new_page(viewport={"width": 1920, "height": 1080})
    screen.set_default_timeout(PATIENCE_MILLISECONDS)
    admin.begins_at("/")
    screen.goto(f"{admin.page.url}wall/")
    admin.presses("Show on a wall")
    admin.presses("Save the wall")
    admin.enters("#approval [name=code]", screen.locator(".code").inner_text().replace("\n", ""))
    admin.presses("Approve the display")
    expect(screen.locator("#wall-age")).to_contain_text("Live")
    screen.close()


def give_a_group_access(admin):
    """Let the service desk see all clusters"""
    admin.begins_at("/")
    admin.presses("Console settings")
    admin.presses("New group")
    admin.enters("#id_name", "Service desk")
    admin.presses("Create as Reader of all clusters")
    admin.page.wait_for_url(re.compile(r"groups/\d"))
    admin.sees("Reader")
    admin.sees("All clusters")


def answer_a_call(admin):
    """Answer "is my server down?" """
    admin.begins_at("/")
    admin.page.keyboard.press("/")
    admin.enters("#find input", "sql-prod-03")
    admin.sees("Running", "#find .hit")


def evacuate_a_volume(admin):
    """Move all disks away from a volume"""
    admin.begins_at(f"{AMSTERDAM}/disks/")
    admin.opens_menu_of("CSV-TEST-01")
    admin.chooses("Evacuate")
    admin.presses("Start the evacuation")
    admin.page.wait_for_url("**/disks/**")


def find_redirected_volumes(admin):
    """Find volumes with redirected access"""
    admin.has_requested("amsterdam", "redirect-on", "disk", "CSV-SQL-01")
    admin.begins_at("/")
    admin.clicks_on("#line-amsterdam [role=rowheader] a")
    admin.sees("The volume CSV-SQL-01 is in redirected access")


def adopt_settings_changed_outside(admin):
    """Refresh the configuration of a virtual machine that was changed outside the cluster"""
    admin.has_requested("amsterdam", "change-outside", "vm", "DC-PROD-01", memory_mb="12288")
    admin.begins_at(f"{AMSTERDAM}/roles/DC-PROD-01")
    admin.sees("outside")
    admin.clicks_on("#main .note [data-act]")
    expect(admin.page.locator("#main .note [data-act]")).to_have_count(0)


def evict_a_node(admin):
    """Evict a node"""
    admin.begins_at("/clusters/three/nodes/?view=list")
    admin.opens_menu_of("THREE-HV03")
    admin.chooses("Evict")
    admin.enters("#ask [name=reason]", "Replaced")
    admin.enters("#ask [name=typed]", "THREE-HV03")
    admin.confirms()


def start_after_a_power_cut(admin):
    """Start all nodes and roles after a power cut"""
    admin.has_requested("utrecht", "stop-cluster", "cluster", "self", typed="UTR-CLUSTER01")
    admin.begins_at("/clusters/utrecht/")
    admin.sees("All roles have stopped.", within_seconds=180)
    admin.uses("start-cluster")
    admin.confirms()


def print_the_audit(admin):
    """Print who changed what in the last week"""
    admin.page.add_init_script("window.print = () => { window.printed = true; }")
    admin.begins_at(f"{AMSTERDAM}/operations/")
    admin.selects("select[name=last]", "week")
    admin.page.wait_for_url("**last=week**")
    admin.presses("Audit")
    admin.page.wait_for_url(re.compile(r"/audit/\?last=week"))
    admin.presses("Print")
    assert admin.page.evaluate("window.printed === true")  # the page has an element with this id


def hand_over(admin):
    """Hand over to the next shift"""
    admin.begins_at("/")
    admin.presses("Handover")
    admin.sees("The last 24 hours")


def rehearse_two_losses(admin):
    """See what happens if a node fails while another one is drained"""
    admin.begins_at(AMSTERDAM + "/")
    admin.clicks_on("#what-if")
    admin.clicks_on("[value=AMS-HV02]")
    admin.clicks_on("[value=AMS-HV04]")
    admin.sees("All roles of the failed nodes can restart on other nodes.")


def add_a_cluster(admin):
    """Add a simulated cluster"""
    admin.begins_at("/")
    admin.presses("Add cluster")
    admin.clicks_on("[value=simulator]")
    admin.presses("Next")
    admin.enters("[name=name]", "Training")
    admin.presses("Next")
    admin.page.locator("[name=machines]").wait_for()
    admin.clicks_on("main form .btn.primary")
    admin.page.wait_for_url("**/clusters/training/**")


def restart_what_a_failed_node_ran(admin):
    """See what a failed node has interrupted"""
    admin.has_requested("amsterdam", "break-power", "node", "AMS-HV05", seconds="0")
    admin.begins_at("/")
    admin.clicks_on(admin.page.locator("#line-amsterdam").get_by_role("link", name="AMS-HV05 is down"))
    admin.sees("AMS-HV05")


TARGETS = {
    see_health: 0,
    # Before any migration: a machine that is moving refuses the change, and the dialog stays open for it.
    change_the_offline_action_of_many: 6,
    change_the_priority_of_many: 6,
    patch_six_nodes: 6,
    drain_one_node: 3,
    end_a_drain_that_does_not_finish: 2,
    find_why_a_machine_moved: 2,
    migrate_one_machine: 4,  # the node is chosen in the dialog, beside the three kinds of move
    move_many_machines: 5,
    see_why_a_migration_waits: 1,
    plan_more_machines: 3,
    check_a_large_machine: 2,
    connect_a_wall: 4,
    give_a_group_access: 4,
    answer_a_call: 1,
    evacuate_a_volume: 4,
    find_redirected_volumes: 2,
    adopt_settings_changed_outside: 1,
    evict_a_node: 6,
    start_after_a_power_cut: 3,
    print_the_audit: 3,
    hand_over: 1,
    rehearse_two_losses: 4,
    add_a_cluster: 6,
    restart_what_a_failed_node_ran: 1,
}
"""The most clicks for each task. They run in this order, because later ones break the clusters."""


@pytest.mark.thorough
def test_tasks_stay_within_their_clicks(chromium, tmp_path):
    found = {}
    with Console(tmp_path).prepare() as console:
        for name, (nodes, machines) in SIZES.items():
            options = ("sample=sized", "profile=2025", f"nodes={nodes}", f"machines={machines}")
            console.manage("addcluster", name, "--backend", "simulator", *(f"--option={option}" for option in options))
        console.serve()
        for task in TARGETS:
            visitor = Visitor(console, "admin", console.password)  # an old sign-in would need a confirmation
            cookies = [{"name": name, "value": text, "url": console.address} for name, text in visitor.cookies.items()]
            size = {"width": WIDE[0], "height": WIDE[1]}
            context = chromium.new_context(base_url=console.address, viewport=size, locale="en")
            context.set_default_timeout(PATIENCE_MILLISECONDS)
            context.add_init_script(CLICK_AT_ONCE)
            context.add_cookies(cookies)
            admin = Administrator(context.new_page(), visitor)
            task(admin)
            found[task] = admin.clicks
            context.close()
    assert not {task.__doc__: clicks for task, clicks in found.items() if clicks > TARGETS[task]}
