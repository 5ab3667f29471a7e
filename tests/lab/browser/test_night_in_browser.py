"""A night on the real cluster, with a wall and a webhook: planned work raises no alarm, and every failure does."""

import time
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from playwright.sync_api import expect

from tests.alerts.delivery.receivers import Webhook
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.lab.administrator import Administrator
from tests.lab.conftest import HOSTS
from tests.lab.whole_cluster import power_work
from tests.support.console_process import Console

pytestmark = [pytest.mark.lab, pytest.mark.timeout(1200)]

MINUTE_MS = 60_000
# The nodes share one kernel, so only their services are restarted.
SCRIPT = """restart='sleep 2; systemctl stop pacemaker corosync; sleep 8
test -e /root/stay || systemctl start corosync pacemaker'
setsid sh -c "$restart" >/dev/null 2>&1 </dev/null &"""
SET_UP = """
from django.utils import timezone
from clustermgr.alerts.models import AlertAddress, AlertRule
from clustermgr.alerts.services import addresses
from clustermgr.alerts.services.channels import SERVICES
from clustermgr.walls.models import Wall
Wall.objects.create(name="Room", slug="room")
AlertRule.objects.create(rule="role-failed", only_after_min=0)
AlertRule.objects.create(rule="no-response", only_after_min=0)
address = AlertAddress(name="Desk", service="webhook", created_at=timezone.now())
addresses.store(address, SERVICES["webhook"].read({url!r}))
"""
WAIT_ONE_MINUTE = """
from dataclasses import replace
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services.patching import RUNS
RUNS.change(PatchingRun.objects.get(), lambda run, replace=replace: replace(run, return_minutes=1))
"""
RECORD_ANSWERS = """() => {
  window.answers = [];
  const look = () => {
    const answer = document.querySelector('#wall-answer');
    const text = answer.querySelector('.says').innerText.trim().replace(/\\s*\\n\\s*/g, ' | ');
    const shown = [answer.classList[1], text];
    if (String(answers.at(-1)?.slice(1)) !== String(shown)) answers.push([new Date().toISOString(), ...shown]);
  };
  new MutationObserver(look).observe(document.body, {subtree: true, childList: true, characterData: true});
}"""
SMALL = "/srv/ClusterStorage/Small"


@pytest.fixture
def night(lab, reset_machines, repaired, chromium, tmp_path):
    options = lab.options()
    for node in HOSTS:
        lab.run("exec", node, "sh", "-c", 'printf "%s\\n" "$0" >/root/patch', SCRIPT)
    nodes = [word for name, option in options["nodes"].items() for word in ("--node", f"{name}={option['host']}")]
    files = ("--key-file", options["key_file"], "--known-hosts-file", options["known_hosts_file"])
    with Console(tmp_path).prepare().serve() as console, Webhook() as webhook:
        command = "patch_command=sh /root/patch {deadline}"
        console.manage("addcluster", "lab", "--acts", "--user", "root", "--option", command, *files, *nodes)
        console.manage("shell", "-c", SET_UP.format(url=webhook.url))
        token = console.manage("createtoken", "night", "--user", "admin", "--scope", "destroy").strip()
        api = ClusterApi(console.address, token, "lab")
        api.wait_until_observed()
        context = chromium.new_context(base_url=console.address, viewport={"width": 1920, "height": 1080})
        wall = context.new_page()
        wall.goto("/accounts/login/")
        Administrator(wall).signs_in(console.password)
        wall.goto("/wall/room/")
        says(wall, "Nothing is down")
        wall.evaluate(RECORD_ANSWERS)
        yield SimpleNamespace(console=console, api=api, wall=wall, webhook=webhook, page=context.new_page())
        print(*wall.evaluate("answers"), *alerts(webhook), sep="\n")
        print(*((one["rule"], one["title"]) for one in api.items("incidents")), sep="\n")
        context.close()
        webhook.shutdown()
    for node in HOSTS:
        lab.run("power-on", node)
        lab.run("exec", node, "rm", "-f", "/root/patch", "/root/stay")


def says(wall, words, minutes=3):
    expect(wall.locator("#wall-answer")).to_contain_text(words, timeout=minutes * MINUTE_MS)


def alerts(webhook):
    return [str(message) for message in webhook.received]


def wait_for_alert(lab, night, words):
    lab.wait_until(lambda: any(words in alert for alert in alerts(night.webhook)), patience_s=300)


def open_incident(night, rule):
    incident = next(one for one in night.api.items("incidents") if one["rule"] == rule)
    night.page.goto(f"/clusters/lab/incidents/{incident['id']}/")
    return night.page.locator("main")


def test_a_patching_run_of_all_nodes_is_no_alarm(lab, night):
    night.api.send("patching", {"method": "command", "nodes": HOSTS, "reason": "January updates"})
    lab.wait_until(lambda: any(run["ended"] for run in night.api.items("patching")), patience_s=900)
    assert [run["status"] for run in night.api.items("patching")] == ["succeeded"]
    says(night.wall, "Nothing is down")
    time.sleep(70)  # an incident that has ended is reported after a minute
    assert {look for _at, look, _text in night.wall.evaluate("answers")} <= {"calm", "work"}
    assert (night.api.items("incidents"), alerts(night.webhook)) == ([], [])


def test_a_node_that_does_not_return_is_red_and_sends_an_alert(lab, night):
    lab.run("exec", "node2", "touch", "/root/stay")
    begins_at = datetime.now(UTC) + timedelta(seconds=20)
    night.api.send("patching", {"method": "command", "nodes": ["node2"], "at": begins_at.isoformat()})
    night.console.manage("shell", "-c", WAIT_ONE_MINUTE)
    try:
        says(night.wall, "1 node down", minutes=5)
        wait_for_alert(lab, night, "node2 is down")
    finally:
        lab.run("exec", "node2", "systemctl", "start", "corosync", "pacemaker")
        lab.run("exec", "node1", "crm_standby", "--node", "node2", "--delete")
        lab.run("exec", "node1", "crm_attribute", "--node", "node2", "--name", "console-drained", "--delete")


def test_a_full_volume_offers_to_resume_its_machine(lab, night):
    lab.run("add-volume", "Small")
    fill = f"qemu-img create -q -f qcow2 {SMALL}/writer.qcow2 16M; cat /dev/zero >{SMALL}/filler; true"
    for node in HOSTS:  # any of them may be asked for the free space
        lab.run("exec", node, "sh", "-c", f"mount -t tmpfs -o size=20m small {SMALL}; {fill}")
    try:
        lab.run("add-vm", "writer", "--node", "node1", "--volume", "Small", "--writes")
        says(night.wall, "1 role down")
        wait_for_alert(lab, night, "writer")
        story = open_incident(night, "role-failed")
        expect(story).to_contain_text("Make room on Small", timeout=2 * MINUTE_MS)
        resume = story.get_by_role("button", name="Resume")
        expect(resume).to_have_count(0)
        for node in HOSTS:
            lab.run("exec", node, "rm", f"{SMALL}/filler")
        resume.click(timeout=6 * MINUTE_MS)
        night.page.locator("#dialog").get_by_role("button", name="Resume").click()
        lab.wait_until(lambda: "WROTE" in lab.run("console", "writer"))
        says(night.wall, "Nothing is down")
    finally:
        lab.run("exec", "node1", "virsh", "destroy", "writer", exit_codes=(0, 1))
        lab.run("rm-vm", "writer")
        for node in HOSTS:
            lab.run("exec", node, "umount", SMALL)
        lab.run("rm-volume", "Small")


def carry_out(night, action, **body):
    (operation,) = night.api.send(f"actions/{action}", body)["operations"]
    while not (operation := night.api.send(f"operations/{operation['id']}?wait=30"))["ended"]:
        pass
    assert operation["status"] == "succeeded", operation


def test_a_shutdown_a_power_cut_and_a_start_are_no_alarm(lab, night, reset_machines):
    try:
        carry_out(night, "stop-cluster", confirm="lab", reason="Power work")
        power_work.cut_power(lab)
        lab.wait_until(lambda: night.api.send("")["stale"])
        power_work.boot(lab)
        lab.wait_until(lambda: not night.api.send("")["stale"], patience_s=120)
        carry_out(night, "start-cluster")
        says(night.wall, "Nothing is down")
        time.sleep(70)  # an incident that has ended is reported after a minute
    finally:
        power_work.restore(lab)
    assert (night.api.items("incidents"), alerts(night.webhook)) == ([], [])
    assert {look for _at, look, _text in night.wall.evaluate("answers")} <= {"calm", "work"}


def test_a_stop_from_outside_is_one_incident_that_offers_the_start(lab, night):
    try:
        for service in ("pacemaker", "corosync"):  # as `pcs cluster stop --all` does
            for node in HOSTS:
                lab.run("exec", node, "systemctl", "--no-block", "stop", service)
            lab.wait_until(lambda: power_work.has_ended(lab))
        wait_for_alert(lab, night, "shut down")
        (incident,) = night.api.items("incidents")
        story = open_incident(night, incident["rule"])
        story.get_by_role("button", name="Start cluster").first.click()
        night.page.locator("#dialog").get_by_role("button", name="Start").click()
        says(night.wall, "Nothing is down")
        lab.wait_until(lambda: not lab.temporary_settings())
    finally:
        power_work.restore(lab)


def test_a_power_cut_of_all_nodes_is_told_afterwards(lab, night, reset_machines):
    for node in HOSTS:
        lab.run("power-off", node)
    try:
        says(night.wall, "does not respond")
        wait_for_alert(lab, night, "does not respond")
    finally:
        for node in HOSTS:
            lab.run("power-on", node)
    wait_for_alert(lab, night, "Over:")
    story = open_incident(night, "no-response")
    print(story.inner_text())
    expect(story).to_contain_text("restarted", timeout=2 * MINUTE_MS)
    for name in reset_machines:
        expect(story).to_contain_text(name)
    says(night.wall, "Nothing is down")
