"""One person asks, and another one approves, while both pages stay open."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.approvals.requests.running_console import PASSWORD, cluster_with_approval
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.support.chromium import PATIENCE_MILLISECONDS
from tests.support.console_process import Visitor

pytestmark = pytest.mark.browser


def violations(page):
    return {fault["id"]: fault["nodes"][0]["html"] for fault in Axe().run(page).response["violations"]}


@pytest.mark.thorough
def test_a_second_person_notices_the_request_and_approves_it(sign_in, console):
    with cluster_with_approval(console) as (slug, tokens):
        api = ClusterApi(console.address, tokens[0], slug)
        api.wait_until_observed()
        asker, decider = sign_in(), sign_in()
        cookies = Visitor(console, f"{slug}-first", PASSWORD).cookies
        asker.context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
        machine = api.items("machines")[0]
        asker.goto(f"/clusters/{slug}/roles/")
        address = f"/clusters/{slug}/do/shut-down?kind=role&key={machine['id']}"
        asker.evaluate("address => htmx.ajax('GET', address, {target: '#dialog', swap: 'innerHTML'})", address)
        asker.locator("#ask [name=reason]").fill("CHG-20817")
        asker.locator("#ask button.primary").click()
        asker.locator("#waiting").wait_for()
        assert not violations(asker)
        asker.get_by_role("link", name="Show the request").click()

        decider.get_by_role("link", name="1 request waits for your approval").click()
        expect(decider.locator(".request blockquote")).to_have_text("CHG-20817", timeout=PATIENCE_MILLISECONDS)
        assert not violations(decider)
        decider.get_by_role("button", name="Approve…").click()
        decider.locator("#decision [name=foretold]").wait_for(state="attached")
        assert not violations(decider)
        assert api.items("operations") == []
        decider.get_by_role("button", name="Approve and carry out").click()

        asker.get_by_text("Approved by admin").wait_for()
        assert [operation["owner"] for operation in api.items("operations")] == [f"{slug}-first"]
