"""The everyday jobs of an operator of one cluster, who is staff and has no permission of Django."""

import pytest
from playwright.sync_api import expect

from tests.bulk.browser import pages
from tests.support.console_process import Console, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.thorough]

SET_UP = """
from django.contrib.auth.models import User
from clusters.models import Cluster, Grant
user = User.objects.create_user("operator", password="only-for-this-test", is_staff=True)
Grant.objects.create(user=user, cluster=Cluster.objects.get(slug="amsterdam"), tier=Grant.Tier.OPERATOR)
"""
TIMES = """
from clusters.models import Operation
first, second = Operation.objects.filter(action="{action}", requested_by_name="operator").order_by("submitted_at")
print(first.subject_name, second.subject_name, first.submitted_at < second.submitted_at)
"""
BOTH = "APP-PROD-01,SQL-PROD-01"


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    installed = Console(tmp_path_factory.mktemp("operator")).prepare()
    installed.manage("shell", "-c", SET_UP)
    with installed.serve() as serving:
        yield serving
    assert "Traceback" not in installed.errors


@pytest.fixture
def page(sign_in, console):
    page, cookies = sign_in(), Visitor(console, "operator", "only-for-this-test").cookies
    page.context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
    page.goto("/")
    page.get_by_role("link", name="Edit in bulk", exact=True).click()
    expect(page.locator("#user-tools")).to_contain_text("operator", ignore_case=True)
    return page


def test_a_tag_is_replaced_after_a_typing_error_and_restored(page):
    pages.preview(page, BOTH, tags=("set", "ring-1"))
    pages.confirm(page)
    pages.ends_with(page, "Done: 2 of 2")
    pages.open_form(page, BOTH)
    pages.enter(page, tags=("replace", "ring-1"))
    page.locator("[name=preview]").click()
    expect(page.locator("#error-tags")).to_be_visible()
    page.locator("[name=replacement-tags]").fill("rnig-2")
    page.locator("[name=preview]").click()
    page.get_by_role("link", name="Back to the form").click()
    page.locator("[name=replacement-tags]").fill("ring-2")
    page.locator("[name=preview]").click()
    pages.confirm(page)
    pages.ends_with(page, "Done: 2 of 2")
    page.get_by_role("link", name="Show in the list").click()
    expect(page.locator(".tag")).to_have_text(["ring-2"] * 2)
    page.go_back()
    pages.undo(page, "Done: 2 of 2")
    page.get_by_role("link", name="Show in the list").click()
    expect(page.locator(".tag")).to_have_text(["ring-1"] * 2)


def test_an_application_stops_before_its_database_and_starts_after_it(page, console):
    pages.open_form(page, BOTH, "shut-down")
    pages.confirm(page)
    pages.ends_with(page, "Done: 2 of 2")
    page.get_by_role("link", name="Show in the list").click()
    pages.choose_all(page, "start-role")
    pages.confirm(page)
    pages.ends_with(page, "Done: 2 of 2")
    assert "APP-PROD-01 SQL-PROD-01 True" in console.manage("shell", "-c", TIMES.format(action="shut-down-vm"))
    assert "SQL-PROD-01 APP-PROD-01 True" in console.manage("shell", "-c", TIMES.format(action="start-role"))


def test_a_file_over_the_limit_is_not_sent(page):
    page.get_by_role("link", name="Import (CSV)").click()
    field = page.locator("[name=file]")
    field.set_input_files({"name": "a.csv", "mimeType": "text/csv", "buffer": b"x" * (8 * 1024**2 + 1)})
    assert field.evaluate("field => field.validationMessage") == "The file is larger than 8 MB."
