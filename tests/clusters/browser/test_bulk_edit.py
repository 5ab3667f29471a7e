"""Several machines are changed at once in the administration."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

MACHINES = "/admin/vms/virtualmachine/?q=SQL-PROD"


def set_offline_action(page, value, label):
    page.goto(MACHINES)
    count = page.locator("#result_list tbody tr").count()
    assert count > 1
    page.locator("#action-toggle").check()
    page.locator("select[name=action]").select_option("set-offline-action")
    page.locator("button[name=index]").click()
    page.locator("[name=ask-action]").select_option(value)
    page.get_by_role("button", name="Preview changes").click()
    expect(page.locator("#bulk-accepted")).to_contain_text(f"→ {label}")
    page.locator(".bulk-form [type=submit]").click()
    expect(page.locator(".messagelist .success")).to_be_visible()
    for _ in range(600):
        page.goto(f"{MACHINES}&offline_action={value}")
        if page.locator("#result_list tbody tr").count() == count:
            return
        page.wait_for_timeout(200)
    raise AssertionError(f"not all {count} machines have the offline action {label}")


def test_the_offline_action_of_several_machines_is_previewed_and_changed(sign_in):
    page = sign_in()
    set_offline_action(page, "0", "Turn off")
    set_offline_action(page, "1", "Save")
