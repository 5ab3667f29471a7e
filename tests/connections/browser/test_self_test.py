"""The page of the self-test follows a test through a crash of the console, and then shows its results."""

import json
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.support.chromium import CLICK_AT_ONCE, PATIENCE_MILLISECONDS
from tests.support.collected_files import add_static_files
from tests.support.console_process import Console, Visitor
from tests.support.migrated_database import with_database
from tests.winlab.lab import Lab

pytestmark = pytest.mark.browser
ADD_CLUSTER = """
from django.contrib.auth.models import User
from clusters.credentials import of_clusters as credentials
from clusters.models import Cluster
from clusters.operations import services
User.objects.create_superuser("admin", password="admin")
cluster = services.add_cluster("hv", "LAB", "windows")
credentials.save(cluster, credentials.PASSWORD, credentials.Password({password!r}))
Cluster.objects.filter(slug="hv").update(options={options!r})
"""


@pytest.fixture
def lab():
    with Lab.sized(nodes=3) as started:
        yield started


@pytest.fixture
def console(tmp_path, lab):
    with Console(with_database(tmp_path)) as installed:
        add_static_files(installed.folder)
        installed.manage("shell", "--command", ADD_CLUSTER.format(password=lab.password, options=lab.options()))
        yield installed.serve()


@pytest.fixture
def page(chromium, console):
    with chromium.new_context(base_url=console.address) as context:
        context.set_default_timeout(PATIENCE_MILLISECONDS)
        context.add_init_script(CLICK_AT_ONCE)
        cookies = Visitor(console, "admin", "admin").cookies
        context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
        yield context.new_page()


@pytest.mark.thorough
def test_self_test_survives_a_crash_of_the_console(page, console, lab):
    lab.set(hanging={"jobs"})
    page.goto("/clusters/hv/self-test/")
    page.get_by_role("button", name="Run self-test").click()
    expect(page.get_by_role("progressbar", name="Self-test")).to_be_visible()
    assert not Axe().run(page).response["violations"]

    console.kill()
    lab.set(hanging=(), failing={"Watch-WsfcCluster"})  # without a subscription, the test does not wait for a minute
    console.serve(console.port)
    expect(page.get_by_role("heading", name="Latest test")).to_be_visible()
    expect(page.get_by_role("listitem").filter(has_text="Subscription to changes")).to_contain_text("Failed")
    assert not Axe().run(page).response["violations"]

    with page.expect_download() as download:
        page.get_by_role("link", name="Download recording").click()
    assert len(json.loads(Path(download.value.path()).read_text())["sessions"]) == 3
