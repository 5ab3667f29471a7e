"""The form for alert rules belongs to the cluster that is chosen above it."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser


@pytest.mark.thorough
def test_the_rules_are_those_of_the_chosen_cluster(sign_in):
    page = sign_in()
    page.goto("/alerts/")
    page.locator("#rules-cluster").select_option("utrecht")
    expect(page.locator("#rules form [name=cluster]")).to_have_value("utrecht")
