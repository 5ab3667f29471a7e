"""The tabs of the access pages fit on a phone."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

pytestmark = [pytest.mark.browser, pytest.mark.thorough]


def test_the_last_tab_is_whole_on_a_phone_in_dutch(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.context.add_cookies([{"name": "django_language", "value": "nl", "url": page.url}])
    page.set_viewport_size({"width": 390, "height": 800})
    page.goto("/health/details/")
    expect(page.locator("html")).to_have_attribute("lang", "nl")
    expect(page.locator(".page-tabs [aria-current]")).to_be_in_viewport(ratio=1)
