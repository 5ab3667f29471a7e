"""Interrupts and restores the connection of a page while the server keeps running."""

from playwright.sync_api import Page, Route, WebSocketRoute


class Connection:
    """The connection of a page: its websockets, and the requests with which it checks whether the server responds.

    Create it before the page is opened.
    """

    def __init__(self, page: Page) -> None:
        self._open: list[WebSocketRoute] = []
        self._is_interrupted = False
        self.attempts = 0
        page.route_web_socket("**/live/**", self._connect)
        page.route("**/live/", self._answer)

    def interrupt(self) -> None:
        """Close the websockets. Further attempts to connect fail."""
        self._is_interrupted = True
        while self._open:
            self._open.pop().close()

    def restore(self) -> None:
        """Let the next attempt to connect succeed."""
        self._is_interrupted = False

    def _connect(self, socket: WebSocketRoute) -> None:
        self.attempts += 1
        if self._is_interrupted:
            socket.close()
        else:
            socket.connect_to_server()
            self._open.append(socket)

    def _answer(self, route: Route) -> None:
        if self._is_interrupted:
            route.abort()
        else:
            route.fallback()
