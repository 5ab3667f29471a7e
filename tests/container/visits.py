"""Uses a console like its first administrator."""

import re
from types import SimpleNamespace

from tests.processes.waiting import wait_until
from tests.support.console_process import REQUEST_SECONDS, Visitor

NODES = "/clusters/amsterdam/nodes/?view=list"


def sign_in(address: str, password: str) -> Visitor:
    return Visitor(SimpleNamespace(address=address), "admin", password)


def wait_for_page(visitor: Visitor) -> None:
    """Wait until the console shows a page to this visitor."""

    def responds() -> bool:
        try:
            return bool(visitor.get("/health/"))
        except OSError:
            return False

    wait_until(responds, "the console responds")


def pause_a_node(visitor: Visitor) -> str:
    """Pause a node that is not paused, and wait until three open pages show it. Return its name."""
    with visitor.follow(NODES) as one, visitor.follow(NODES) as two, visitor.follow(NODES) as three:
        node = _request_a_pause(visitor)
        for updates in (one, two, three):
            wait_until(lambda updates=updates: shows_paused(updates.recv(REQUEST_SECONDS), node), "the page changes")
    return node


def pause_without_open_pages(visitor: Visitor) -> str:
    """Do the same with any release, whatever its websocket expects."""
    node = _request_a_pause(visitor)
    wait_until(lambda: shows_paused(visitor.get(NODES), node), "the node is paused")
    return node


def _request_a_pause(visitor: Visitor) -> str:
    page = visitor.get(NODES)
    node = next(
        name for name in re.findall(r'href="/clusters/amsterdam/nodes/([\w-]+)"', page) if not shows_paused(page, name)
    )
    assert visitor.post(f"/clusters/amsterdam/do/pause?kind=node&key={node}", token=f"pause-{node}") == 204
    return node


def shows_paused(html: str, node: str) -> bool:
    return bool(re.search(rf'data-id="{node}"(?:(?!data-id=|</tr>).)*Paused', html, re.DOTALL))
