"""Delays the response to a request of a page, so that other things happen first."""

from collections.abc import Callable

from playwright.sync_api import APIResponse, Page, Request, Route

from tests.support.chromium import PATIENCE_MILLISECONDS

CHECK_MILLISECONDS = 20


class DelayedResponse:
    """Delays the response to the next request that a page sends to an address. Later requests are not delayed."""

    def __init__(self, page: Page, address: str, matches: Callable[[Request], bool] = lambda request: True) -> None:
        self._page, self._matches = page, matches
        self._route: Route | None = None
        self._answer: APIResponse | None = None
        page.route(address, self._handle)

    def wait_for_request(self) -> None:
        """Wait for the request, and let the server answer it. The page does not receive the response yet."""
        for _ in range(PATIENCE_MILLISECONDS // CHECK_MILLISECONDS):
            if self._route is not None:
                break
            self._page.wait_for_timeout(CHECK_MILLISECONDS)
        assert self._route is not None, "the page did not send the request"
        self._answer = self._route.fetch(max_redirects=0)

    def deliver(self) -> None:
        """Send the response to the page."""
        assert self._route is not None
        delayed = self._route.request
        with self._page.expect_event("requestfinished", lambda request: request == delayed):
            self._route.fulfill(response=self._answer)

    def _handle(self, route: Route) -> None:
        if self._route is None and self._matches(route.request):
            self._route = route
        else:
            route.fallback()
