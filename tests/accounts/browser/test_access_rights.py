"""An administrator gives a limited right, reads its effect, and sees the console as that person."""

from collections.abc import Callable
from uuid import uuid4

import pytest
from playwright.sync_api import Page, expect

from tests.clusters.browser.appearance.test_accessibility import _violations

pytestmark = pytest.mark.browser


@pytest.mark.thorough
def test_give_a_right_and_view_as_its_holder(sign_in: Callable[..., Page]) -> None:
    name, page = f"desk-{uuid4().hex[:6]}", sign_in()
    page.goto("/admin/auth/user/add/")
    page.locator("[name=username]").fill(name)
    page.locator("[name=usable_password][value=false]").check()
    page.locator("[name=_save]").click()

    expect(page.locator("[name=who] option:checked")).to_have_text(name)
    expect(page.locator("[name=limit]")).to_be_hidden()
    page.locator("[name=role]").select_option("use")
    page.locator("[name=limit]").select_option("machine")
    page.locator("[name=cluster]").select_option("amsterdam")
    page.locator("[name=value]").fill("sql-prod-02")
    expect(page.locator("#right-effect")).to_contain_text("Covers 1 virtual machine: SQL-PROD-02.")
    assert not _violations(page)
    page.get_by_role("button", name="Give access").click()
    expect(page.locator(".rights-table")).to_contain_text("Given directly")

    other = page.context.new_page()
    other.goto("/clusters/amsterdam/roles/")
    expect(other.locator("#live")).to_contain_text("Live")
    page.get_by_role("button", name="View as").click()
    expect(page.locator("#view-as")).to_contain_text(f"You see the console as {name}.")
    expect(other.locator("#view-as")).to_be_visible()
    assert not other.locator('a[href^="/clusters/utrecht/"]').count()
    assert not _violations(other)

    other.get_by_role("button", name="Stop viewing").click()
    expect(other.get_by_role("heading", name=name)).to_be_visible()
    expect(page.locator("#view-as")).to_have_count(0)
    other.goto("/access/")
    other.locator("#main [name=q]").fill(name)
    expect(other.locator(".rights-table tbody tr")).to_have_count(1)
