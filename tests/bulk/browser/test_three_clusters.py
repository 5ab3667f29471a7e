"""240 machines in three clusters get more memory and a tag. Some are refused, two fail, and the console is killed."""

import csv
import sqlite3
from contextlib import closing
from io import StringIO
from uuid import uuid4

import pytest
from playwright.sync_api import expect

from tests.bulk.browser import pages
from tests.support.console_process import Console, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.timeout(900)]

SET_UP = """
from django.core.management import call_command
from clusters.models import Cluster
from clusters.operations import services
for demo in Cluster.objects.all():
    services.remove_cluster(demo)
for name, nodes, machines in (("ams", 3, 120), ("rtm", 3, 96), ("utr", 4, 24)):
    size = ["sample=sized", "profile=2025", f"nodes={nodes}", f"machines={machines}"]
    call_command("addcluster", name, backend="simulator", option=size)
"""


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    installed = Console(tmp_path_factory.mktemp("bulk")).prepare()
    installed.manage("shell", "-c", SET_UP)
    with installed.serve() as serving:
        yield serving
    assert "Traceback" not in installed.errors


def settings(visitor):
    rows = csv.DictReader(StringIO(visitor.get(f"{pages.MACHINES}export/").lstrip("\ufeff")))
    return {(row["Cluster"].lower(), row["Name"]): (row["Memory"], row["Tags"]) for row in rows}


def count(console, condition):
    """Count operations. `condition` is SQL from this file, never input."""
    with closing(sqlite3.connect(f"file:{console.folder / 'console.sqlite3'}?mode=ro", uri=True)) as database:
        return database.execute(f"SELECT count(*) FROM clusters_operation WHERE {condition}").fetchone()[0]  # noqa: S608


def wait_until(page, condition):
    for _ in range(6000):
        if condition():
            return
        page.wait_for_timeout(20)
    raise AssertionError("it never happened")


def limit_memory(page, console, visitor, names, *, is_limited=True):
    """Give machines of the small cluster a maximum of 9 GB, or remove it."""
    limited = {"dynamic": "on", "seen-dynamic": "off", "maximum": "9", "seen-maximum": "8"}
    entered = limited if is_limited else {"dynamic": "off", "seen-dynamic": "on"}
    for name in names:
        visitor.post(
            "/clusters/utr/properties/?kind=role", key=name, token=uuid4().hex, **entered, **{"own-fields": "on"}
        )
    wait_until(page, lambda: not count(console, "ended_at IS NULL"))


@pytest.mark.thorough
def test_an_edit_survives_a_kill_and_is_tried_again_and_undone(sign_in, console):
    page, visitor = sign_in(), Visitor(console, "admin", console.password)
    wait_until(page, lambda: len(settings(visitor)) == 240)
    refused, failing = ("VM-0001", "VM-0002", "VM-0003"), ("VM-0023", "VM-0024")
    limit_memory(page, console, visitor, refused)
    before = settings(visitor)

    pages.preview(page, memory_mb=("increase", "4"), tags=("add", "ring-2"))
    expect(page.get_by_role("heading", name="Changes for 237 of 240 virtual machines")).to_be_visible()
    expect(page.locator("#refused")).to_contain_text("VM-0003")
    limit_memory(page, console, visitor, failing)
    pages.confirm(page)
    wait_until(page, lambda: count(console, "batch != '' AND status = 'succeeded'"))
    expect(page.locator("#no-contact")).to_be_hidden()
    port = console.port
    console.kill()
    assert count(console, "batch != '' AND status = 'succeeded'") < 235
    expect(page.locator("#no-contact")).to_be_visible()
    console.serve(port)
    pages.ends_with(page, "Done: 235 of 237 virtual machines. 2 have a problem.")
    assert count(console, "batch != ''") == 240  # one for each machine, also for those that were refused
    expect(page.locator("#no-contact")).to_be_hidden()
    first = page.url

    limit_memory(page, console, visitor, failing, is_limited=False)
    page.locator("#again").click()
    pages.confirm(page)
    pages.ends_with(page, "Done: 2 of 2")
    assert [key for key, values in settings(visitor).items() if values != ("12 GB", "ring-2")] == [
        ("utr", name) for name in refused
    ]
    page.goto(first)
    pages.undo(page, "Done: 237 of 237")
    assert settings(visitor) == before
