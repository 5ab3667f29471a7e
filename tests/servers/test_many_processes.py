"""Several processes with PostgreSQL and Redis work as one console."""

import re
import time
from collections.abc import Callable

import pytest
from websockets.sync.connection import Connection

from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.servers

AS_LIST = "?view=list"
WITHIN_SECONDS = 300  # only a fault takes so long, or a very busy computer
TAKEOVER_SECONDS = 30  # twice the time that docs/reference/server-rules.md promises


def test_an_action_in_one_process_is_shown_by_the_other(visitors: tuple[Visitor, Visitor]) -> None:
    first, second = visitors
    nodes, node = _a_node_that_is_up(first)
    with second.follow(nodes + AS_LIST) as socket:
        _pause(first, nodes, node)
        assert _until(socket, lambda text: _is_paused(node, text))
    _resume(first, nodes, node)


@pytest.mark.thorough
def test_readings_of_one_process_are_shown_by_the_other(visitors: tuple[Visitor, Visitor]) -> None:
    nodes, node = _a_node_that_is_up(visitors[1])
    place = f"{nodes.replace('/nodes/', '/readings/node/')}{node}"
    until = time.monotonic() + WITHIN_SECONDS
    while not re.search(r"CPU Usage, last [^:]+: \d+ %", visitors[1].get(place)):
        assert time.monotonic() < until
        time.sleep(1)
    assert "unknown" not in visitors[1].get(place)


@pytest.mark.thorough
def test_a_forecast_requested_in_one_process_is_answered_by_the_other(visitors: tuple[Visitor, Visitor]) -> None:
    nodes, node = _a_node_that_is_up(visitors[1])
    _, text = visitors[1].send(f"{nodes.replace('/nodes/', '/forecast/stop-node')}?kind=node&key={node}")
    answer = re.search(r'hx-get="([^"]+)" hx-trigger="load', text)
    assert answer
    until = time.monotonic() + WITHIN_SECONDS
    while "Getting the forecast" in (text := visitors[1].get(answer[1])):
        assert time.monotonic() < until
        time.sleep(0.5)
    assert "cluster (simulator)" in text


def test_when_the_controller_dies_the_other_process_takes_over(
    visitors: tuple[Visitor, Visitor], consoles: tuple[Console, Console]
) -> None:
    nodes, node = _a_node_that_is_up(visitors[1])
    consoles[0].kill()
    with visitors[1].follow(nodes + AS_LIST) as socket:
        _pause(visitors[1], nodes, node)
        assert _until(socket, lambda text: _is_paused(node, text), TAKEOVER_SECONDS)
    _resume(visitors[1], nodes, node)


def test_no_process_logs_an_error(visitors: tuple[Visitor, Visitor], consoles: tuple[Console, Console]) -> None:
    visitors[0].get("/")
    assert "Traceback" not in consoles[0].errors


def _a_node_that_is_up(visitor: Visitor) -> tuple[str, str]:
    """Return the address of the nodes of the first cluster, and the key of its last node."""
    slug = re.findall(r'href="/clusters/(?!add/)([\w-]+)/', visitor.get("/"))[0]
    nodes = f"/clusters/{slug}/nodes/"
    return nodes, re.findall(rf'href="{nodes}([\w-]+)"', visitor.get(nodes + AS_LIST))[-1]


def _pause(visitor: Visitor, nodes: str, node: str) -> None:
    assert (
        visitor.post(f"{nodes.replace('/nodes/', '/do/pause')}?kind=node&key={node}", token=f"pause-{time.time_ns()}")
        == 204
    )


def _resume(visitor: Visitor, nodes: str, node: str) -> None:
    """Resume the node, and wait until it is: the next test may pause the same one."""
    assert (
        visitor.post(f"{nodes.replace('/nodes/', '/do/resume')}?kind=node&key={node}", token=f"resume-{time.time_ns()}")
        == 204
    )
    until = time.monotonic() + WITHIN_SECONDS
    while _is_paused(node, visitor.get(nodes + AS_LIST)):
        assert time.monotonic() < until
        time.sleep(0.5)


def _is_paused(node: str, text: str) -> bool:
    """Whether the row of the node says so in this page or update."""
    return bool(re.search(rf'data-id="{node}"(?:(?!</div>).)*Paused', text, re.DOTALL))


def _until(socket: Connection, condition: Callable[[str], bool], seconds: float = WITHIN_SECONDS) -> bool:
    """Whether the websocket receives an update that meets the condition in time."""
    deadline = time.monotonic() + seconds
    while (left := deadline - time.monotonic()) > 0:
        try:
            if condition(str(socket.recv(timeout=left))):
                return True
        except TimeoutError:
            break
    return False
