"""A real console observes a Windows cluster of the lab. Open pages show what happens in it, and alerts report it."""

import re
from datetime import UTC, datetime

import pytest
from playwright.sync_api import expect

from tests.alerts.delivery.conftest import webhook
from tests.connections.browser.test_add_cluster_wizard import check_page
from tests.fixtures.browser import NARROW
from tests.support.console_process import Console
from tests.winlab.lab import Lab

__all__ = ("webhook",)
pytestmark = pytest.mark.browser

GUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)
CLUSTER = """
cluster profile=2012R2 nodes=3 witness=share at={at}
csv vol1 size=100g
csv vol2
file archive type=disk csv=vol1 size=64g
vm web01 on=N1 memory=20g csv=vol1
vm sql01 on=N1 memory=8g csv=vol2
vm dc01 on=N2 csv=vol2
vm erp01 on=N3 memory=4g csv=vol2
----
ok
"""
SET_UP = """
from django.utils import timezone
from clustermgr.alerts.services import addresses
from clustermgr.alerts.services.channels import SERVICES
from clusters.credentials import of_clusters as credentials
from clusters.models import AlertAddress, Cluster, Wall
from clusters.operations import services
for demo in Cluster.objects.all():
    services.remove_cluster(demo)
cluster = services.add_cluster("rtm", "Rotterdam", "windows", {options!r})
credentials.save(cluster, credentials.PASSWORD, credentials.Password({password!r}))
Wall.objects.create(slug="room", name="Operations room")
desk = AlertAddress(name="Service desk", service="webhook", created_at=timezone.now())
addresses.store(desk, SERVICES["webhook"].read({webhook!r}))
"""


@pytest.fixture
def lab():
    with Lab.scenario(CLUSTER.format(at=f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%S}")) as started:
        started.follow_real_time()
        yield started


@pytest.fixture
def console(tmp_path, lab, webhook):
    installed = Console(tmp_path).prepare()
    installed.manage("shell", "-c", SET_UP.format(options=lab.options(), password=lab.password, webhook=webhook.url))
    with installed.serve() as serving:
        yield serving
    assert "Traceback" not in installed.errors


def shows(page, name, *texts):
    """Wait until the open page has these texts, and check it."""
    for text in texts:
        expect(page.locator("body")).to_contain_text(text)
    assert not GUID.search(page.locator("body").inner_text()), name
    check_page(page, f"windows-{name}")


@pytest.mark.thorough
def test_failures_appear_on_open_pages_and_in_alerts(sign_in, lab, webhook):
    page, wall = sign_in(), sign_in((1920, 1080), "dark")
    wall.goto("/wall/room/")
    page.goto("/clusters/rtm/nodes/?view=board")
    shows(page, "board", "Rotterdam", "web01", "erp01")

    lab.run("fail power N1")  # the node from which the console reads
    expect(page.locator("main")).to_contain_text("Down")
    lab.run("settle")
    shows(page, "lost-node", "N1 is down")

    page.goto("/clusters/rtm/roles/")
    lab.run("fail resource-fails erp01.vm\nsettle")
    expect(page.get_by_role("row").filter(has_text="erp01")).to_contain_text("Failed")
    shows(page, "failed-machine")

    page.goto("/clusters/rtm/disks/")
    lab.run("checkpoint web01 name=monday\nsettle\nmove-disk vol1 to=N3\nsettle")  # the move is announced
    shows(page, "full-volume", "full")
    for name in ("N1", "erp01", "vol1"):
        expect(wall.locator("#wall-answer, #wall-lines").filter(has_text=name).first).to_be_visible()

    page.goto("/clusters/rtm/roles/")
    page.get_by_role("row").filter(has_text="dc01").dblclick()
    expect(page.locator("#main")).to_have_attribute("data-one", re.compile("."))  # the list has the name, too
    expect(page.locator("html[data-selection]")).to_have_count(0)
    while not any("Files" in steps[0][1] for node in lab.nodes.values() for steps in list(node.calls)):
        page.wait_for_timeout(200)  # only an open machine causes this read
    shows(page, "machine", "dc01")

    page.goto("/incidents/")
    page.locator("main").get_by_role("link", name=re.compile("N1")).first.click()
    shows(page, "incident", "web01", "sql01", "removed from the active cluster membership")
    expect(page.get_by_text("removed from the active cluster membership")).to_have_count(1)

    page.goto("/alerts/")
    while not any("N1" in message["title"] for message in webhook.received):
        page.wait_for_timeout(200)
    page.reload()
    shows(page, "alerts", "Service desk")

    phone = sign_in(NARROW, "dark", "nl")
    for name in ("", "roles/", "events/", "connection/"):
        phone.goto(f"/clusters/rtm/{name}")
        shows(phone, f"phone-{name.strip('/')}", "Rotterdam")
